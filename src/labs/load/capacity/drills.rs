//! Review drill: converting requests per day into servers.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("from-a-day-to-servers", Metric::FirstLoadMachines.id())
    .question("A service gets {said} requests per day, and peak traffic is five times the average. One server handles 5,000 per second. About how many servers does the peak need?")
    .run("clicks={clicks}")
    .draws(&[Draw::new(
        &["clicks", "said", "average", "peak"],
        &[
            &["40", "40 million", "400", "2,000"],
            &["400", "400 million", "4,000", "20,000"],
            &["4000", "4 billion", "40,000", "200,000"],
            &["40000", "40 billion", "400,000", "2 million"],
        ],
    )])
    .answers(&[
        ("1", "One is enough", "The peak is about {peak} per second, which is more than 5,000."),
        ("5", "About 5", "That would handle about 25,000 per second, but the peak is about {peak}."),
        ("50", "About 50", "That would handle about 250,000 per second, but the peak is about {peak}."),
        ("500", "About 500", "That would handle about 2.5 million per second, but the peak is about {peak}."),
    ])
    .explanation("A million per day is about 10 per second. So the average is about {average} per second, and the peak is about {peak}.")];
