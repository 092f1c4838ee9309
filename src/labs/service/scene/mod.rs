//! The parts that the scenes of service labs share.
//!
//! A [`Snapshot`] says where each request is at one time, and a [`Station`] draws a server with its
//! queue. A small run is traced, so that each request is a dot that keeps its key from the wire to
//! the queue and the server. A large one has only its interval statistics, which fill the same
//! queues, and a [`Stream`] stands in for the requests on a wire. [`sampling`] decides which it is.

mod snapshot;
mod station;
#[cfg(test)]
mod tests;

use hb_diagram::scene::{Dot, Route, Scene, Tone};
use hb_service_sim::Sampling;
use hb_sim::Micros;

pub use self::snapshot::{Attempt, Instance, Snapshot, Stage};
pub use self::station::{Station, crosses, crowd};

/// The most requests to trace. Tracing is repeated on every step of a slider, and a run with more
/// than this plays too fast to follow one request anyway.
const MAX_TRACED: f64 = 2_000.0;

/// Returns the sampling for a [`Setup`](crate::Setup) whose traffic has about `rate` requests per
/// second for `length`: every request of a small run, and none of a large one.
pub fn sampling(rate: f64, length: Micros) -> Sampling {
    let requests = rate * length.0 as f64 / 1e6;
    if requests <= MAX_TRACED { Sampling::OneIn(1) } else { Sampling::Off }
}

/// Dots that flow along a wire, for a run that knows its rates but not its requests.
#[derive(Clone, Copy, Debug)]
pub struct Stream {
    /// The wire.
    pub route: Route,
    /// How full the wire is, from 0 to 1. Use one scale for all the wires of a scene.
    pub density: f64,
    /// The radius of a dot.
    pub radius: f64,
    /// The color of the dots.
    pub tone: Tone,
}

impl Stream {
    /// The number of dots on a full wire.
    const SLOTS: u64 = 6;
    /// How many times the dots cross the wire in a run. A lesson plays a run in six seconds.
    const CROSSINGS: u64 = 6;

    /// Adds the dots, with keys that start with `key`.
    pub fn draw(self, scene: &mut Scene, key: &str, snapshot: &Snapshot<'_>) {
        let duration = snapshot.recording.setup.workload.duration;
        let spacing = (duration.0 / (Self::SLOTS * Self::CROSSINGS)).max(1);
        let newest = snapshot.at.0 / spacing + Self::SLOTS;
        let phase = (snapshot.at.0 % spacing) as f64 / spacing as f64;

        // The wire is a conveyor belt of numbered slots, and the filled ones are evenly spread.
        let filled_before = |slot: u64| (slot as f64 * self.density.min(1.0)).floor();
        for position in 0..Self::SLOTS {
            let slot = newest - position;
            if filled_before(slot + 1) > filled_before(slot) {
                let center = self.route.point_at((position as f64 + phase) / Self::SLOTS as f64);
                let dot = Dot::new(center, self.radius, self.tone).moving();
                scene.add(format!("{key}/{slot}"), dot);
            }
        }
    }
}
