//! Review questions.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("the-slowest-of-sixteen", Metric::LeftMax.id())
    .question("Sixteen requests arrive, one every 25 ms, and are routed by {policy}. Each of four servers handles one request at a time: three take 60 ms per request, and the fourth takes {own} ms. What is the latency of the slowest request?")
    .run("top={top};slow={slow}")
    .draws(&[
        Draw::new(
            &["slow", "own", "queued", "all"],
            &[&["5", "300", "900", "1200"], &["6", "360", "1140", "1440"], &["10", "600", "2100", "2400"]],
        ),
        Draw::new(
            &["policy", "top"],
            &[&["round robin", "round-robin"], &["least connections", "least-connections"]],
        ),
    ])
    .answers(&[
        ("{own}", "{own} ms", "Round robin sends the slow server another request every 100 ms, even if it’s still busy."),
        ("{queued}", "{queued} ms", "Least connections skips the slow server while it has a request in flight."),
        ("{all}", "{all} ms", "That’s the total service time for four requests, but they don’t arrive at the same time."),
    ])
    .explanation("With round robin, the slow server gets four requests, and the last arrives 300 ms after the first: 4 × {own} ms − 300 ms. With least connections, it gets only one, and no request waits.")];
