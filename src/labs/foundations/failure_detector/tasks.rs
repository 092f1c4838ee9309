//! The lab's challenges and predictions.

use super::params::DetectorKind;
use super::{Metric, params};
use hb_sim::{Challenge, Micros, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[Challenge::new("calm-phi", "Stop φ’s false alarms")
    .task("One heartbeat in ten is lost, and Akka’s φ detector mistakes that for a crash. Without changing the detector or the network, eliminate false alarms and detect the crash within 4 s.")
    .start("scenario=phi-loss")
    .hint("How much does the timeout grow when you raise the threshold from 8 to 16? How much does it need to grow?")
    .solution("scenario=phi-loss;margin=1s")
    .lesson("When delays are steady, the threshold barely changes the timeout. The margin is what tolerates loss, and a margin is just another fixed timeout.")
    .follow_up("pause")
    .check(check_no_false_alarms)];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("longer-than-the-pause", Metric::FalseAlarms.id())
        .question("n2 sends a heartbeat every second, and none are lost. It pauses for 5 s and skips the heartbeats that were due. The timeout is 5.5 s. Is n2 falsely suspected?")
        .run("scenario=pause;timeout=5500ms;at=29s")
        .answers(&[(0, "No: the timeout is longer than the pause"), (1, "Yes, once"), (5, "Yes, five times")])
        .explanation("The gap runs from the last heartbeat before the pause to the first one after it. Five are skipped, so it lasts 6 s."),
    Prediction::new("the-same-eight", Metric::FinalTimeout.id())
        .question("Heartbeats arrive exactly once per second. With no margin, Akka’s φ reaches 8 after 1.5 s of silence. When does Cassandra’s?")
        .run("scenario=cassandra;delay=0ms;pause=0ms;at=50s")
        .answers(&[(1_500, "Also after 1.5 s"), (8_000, "After 8 s"), (18_420, "After 18.4 s")])
        .explanation("Cassandra assumes exponentially distributed gaps, no matter how regular they are. In that model, every 2.3 mean intervals of silence add 1 to φ."),
];

fn check_no_false_alarms(run: &Outcome<'_>) -> Result<(), String> {
    if run.value(params::DETECTOR) != DetectorKind::Akka
        || run.value(params::LOSS) < 10
        || run.value(params::DELAY) != Micros::from_millis(20)
    {
        return Err("Don’t change the detector or the network.".to_owned());
    }
    match (run.metric(Metric::FalseAlarms)?, run.metric(Metric::DetectionTime)) {
        (1.., _) => Err("n2 is still suspected while alive.".to_owned()),
        (_, Ok(..=4_000)) => Ok(()),
        _ => Err("Detecting the crash takes more than 4 s.".to_owned()),
    }
}
