//! The numbers under the scene.

use hb_diagram::scene::{Stat, Tone};
use hb_sim::protocol::Cluster;
use hb_sim::{History, Micros};

use crate::election::Election;
use crate::election::moment::Moment;

/// Returns how many nodes think they lead as of `at`, and how many of them can save a write.
pub fn stats(history: &History<Cluster<Election>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::read(history, at);
    let tone = if moment.active.len() == 1 { Tone::Ink } else { Tone::Red };

    vec![
        Stat::new("Nodes claiming to lead", moment.leaders.len().to_string(), Tone::Ink),
        Stat::new("Leaders able to save", moment.active.len().to_string(), tone),
    ]
}
