//! Five rate limiting algorithms, in exact integer arithmetic.

use std::collections::VecDeque;

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

/// How a limiter counts requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LimiterAlgorithm {
    /// Each request takes a token from a bucket that starts full and refills at a constant rate.
    #[default]
    TokenBucket,
    /// Accepts the same requests as a token bucket, but delays them so they leave evenly spaced.
    LeakyBucket,
    /// Keeps a counter that resets at every multiple of the window.
    FixedWindow,
    /// Keeps the timestamp of each request accepted within the last window.
    SlidingLog,
    /// Estimates the sliding log's count from the current and previous fixed windows.
    SlidingCounter,
}

/// A rate limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LimiterConfig {
    /// How requests are counted.
    pub algorithm: LimiterAlgorithm,
    /// The number of requests allowed per window, at least 1.
    pub limit: u32,
    /// The length of the window, above zero.
    #[serde(with = "crate::duration")]
    pub window: Micros,
    /// The capacity of a token or leaky bucket, in requests. Defaults to `limit`.
    pub burst: Option<u32>,
}

impl Default for LimiterConfig {
    fn default() -> Self {
        Self {
            algorithm: LimiterAlgorithm::default(),
            limit: 100,
            window: Micros::from_secs(1),
            burst: None,
        }
    }
}

/// A rate limiter. Rejected requests don't count toward the limit.
#[derive(Clone, Debug)]
pub struct Limiter {
    config: LimiterConfig,
    updated_at: Micros,
    usage: Usage,
}

/// What an algorithm remembers about the requests that it accepted.
#[derive(Clone, Debug)]
enum Usage {
    /// The capacity in use. A request adds `window` units, and `limit` units drain per microsecond.
    Bucket(u64),
    /// The requests in the last two fixed windows. Only a sliding counter uses the previous one.
    Counters { previous: u64, current: u64 },
    /// The timestamps of the requests in the last window, oldest first.
    Log(VecDeque<Micros>),
}

impl Limiter {
    /// Creates a limiter that has seen no requests.
    pub fn new(config: LimiterConfig) -> Self {
        let usage = match config.algorithm {
            LimiterAlgorithm::TokenBucket | LimiterAlgorithm::LeakyBucket => Usage::Bucket(0),
            LimiterAlgorithm::FixedWindow | LimiterAlgorithm::SlidingCounter => {
                Usage::Counters { previous: 0, current: 0 }
            }
            LimiterAlgorithm::SlidingLog => Usage::Log(VecDeque::new()),
        };
        Self { config, updated_at: Micros::ZERO, usage }
    }

    /// Returns how long a request must wait before it proceeds, or `None` if it's rejected. Only a
    /// leaky bucket makes requests wait.
    pub fn admit(&mut self, now: Micros) -> Option<Micros> {
        let algorithm = self.config.algorithm;
        let limit = u64::from(self.config.limit.max(1));
        let window = self.config.window.0.max(1);
        let last = std::mem::replace(&mut self.updated_at, now);

        match &mut self.usage {
            Usage::Bucket(level) => {
                let drained = now.minus(last).0.saturating_mul(limit);
                *level = level.saturating_sub(drained);

                let capacity = self.config.burst.map_or(limit, u64::from);

                // Times are rounded, so a client at exactly the limit can be under a microsecond
                // early. Only a bucket of one has no room to absorb that.
                let tolerance = if capacity == 1 { limit.min(window) - 1 } else { 0 };
                if level.saturating_sub(tolerance).div_ceil(window) >= capacity {
                    return None;
                }

                let backlog = Micros(level.div_ceil(limit));
                *level = level.saturating_add(window);
                if algorithm == LimiterAlgorithm::LeakyBucket {
                    return Some(backlog);
                }
            }
            Usage::Counters { previous, current } => {
                let windows_passed = (now.0 / window).saturating_sub(last.0 / window);
                if windows_passed > 0 {
                    let carries_over =
                        windows_passed == 1 && algorithm == LimiterAlgorithm::SlidingCounter;
                    *previous = if carries_over { *current } else { 0 };
                    *current = 0;
                }

                // The previous window counts in proportion to its overlap with the sliding window.
                let overlap = window - now.0 % window;
                let estimate = *current + previous.saturating_mul(overlap) / window;
                if estimate >= limit {
                    return None;
                }
                *current += 1;
            }
            Usage::Log(log) => {
                while log.front().is_some_and(|&time| now.minus(time).0 >= window) {
                    log.pop_front();
                }

                if log.len() as u64 >= limit {
                    return None;
                }
                log.push_back(now);
            }
        }
        Some(Micros::ZERO)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::LimiterAlgorithm::*;
    use super::*;
    use crate::policy::ms;

    /// Returns when the accepted requests proceed, in milliseconds, at a limit of 10 per second.
    fn departures(algorithm: LimiterAlgorithm, arrivals: &[u64]) -> Vec<u64> {
        let mut limiter =
            Limiter::new(LimiterConfig { algorithm, limit: 10, ..LimiterConfig::default() });

        let mut times = Vec::new();
        for &at in arrivals {
            if let Some(wait) = limiter.admit(ms(at)) {
                times.push(at + wait.0 / 1_000);
            }
        }
        times
    }

    #[test]
    fn only_a_fixed_window_doubles_the_limit_at_a_boundary() {
        let arrivals = [[900; 20], [1_200; 20]].concat();

        let accepted = [TokenBucket, LeakyBucket, FixedWindow, SlidingLog, SlidingCounter]
            .map(|algorithm| departures(algorithm, &arrivals).len());

        assert_eq!(accepted, [13, 13, 20, 10, 12]);
    }

    #[test]
    fn idle_time_restores_exactly_one_burst() {
        for algorithm in [TokenBucket, LeakyBucket, FixedWindow, SlidingLog, SlidingCounter] {
            assert_eq!(departures(algorithm, &[[0; 50], [3_000; 50]].concat()).len(), 20);
        }
    }

    proptest! {
        #[test]
        fn guarantees_hold_for_any_traffic(
            mut arrivals in prop::collection::vec(0..5_000_u64, 0..200)
        ) {
            arrivals.sort_unstable();

            // Each entry gives the shortest time in which that many requests can pass.
            for (algorithm, count, span) in [
                (SlidingLog, 11, 1_000),
                (LeakyBucket, 2, 100),
                (TokenBucket, 15, 500),
                (FixedWindow, 21, 1_000),
            ] {
                let times = departures(algorithm, &arrivals);
                prop_assert!(times.windows(count).all(|run| run[count - 1] - run[0] >= span));
            }
        }
    }
}
