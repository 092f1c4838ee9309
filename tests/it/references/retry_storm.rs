//! Validates retry amplification and client-side throttling in `retry-storm`.

use hb_labs::retry_storm::LAB;
use hb_sim::link;

use super::assert_near;

references! { LAB: layered_retry_amplification, mean_attempts, throttled_arrival_rate }

fn metric(run: &str, metric: &str) -> i32 {
    let run = link::decode_strict(&LAB, run).unwrap();
    i32::try_from(LAB.engine.metric(&run, metric).unwrap()).unwrap()
}

/// SRE book, chapter 22: 4³ = 64 for three layers.
fn layered_retry_amplification() -> String {
    let [.., three_layers] = [(1, 4), (2, 16), (3, 64)].map(|(layers, expected)| {
        let run = format!(
            "asked=0;crowd=100;trouble=0ms;failing=100%;can=2000;patience=5s;tries=4;layers={layers}"
        );
        // The metric counts attempts per 100 requests.
        let sent = metric(&run, "sent");
        assert_eq!(sent, expected * 100, "{layers} layers");
        sent / 100
    });
    three_layers.to_string()
}

/// (1 − p³) / (1 − p) for p = 0.5.
fn mean_attempts() -> String {
    let sent = f64::from(metric(
        "trouble=0ms;failing=50%;can=2000;length=60s",
        "sent",
    ));
    assert_near("attempts per 100 requests", sent, 175.0, 1.75);
    format!("{:.2}", sent / 100.0)
}

/// SRE book, chapter 21: the backend receives K times what it accepts, here with K = 2.
fn throttled_arrival_rate() -> String {
    let ratios = [50, 100, 200].map(|capacity| {
        let run = format!(
            "asked=2000;can={capacity};tries=1;trouble=0ms;throttle=on;limit=50;patience=5s;length=60s"
        );
        let arrivals = f64::from(metric(&run, "arriving"));
        let capacity = f64::from(capacity);
        assert_near(&run, arrivals, 2.0 * capacity, 6.0 * capacity / 100.0);
        format!("{:.2} at {capacity}/s", arrivals / capacity)
    });
    ratios.join("; ")
}
