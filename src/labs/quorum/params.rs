//! Validated settings for a run.

use hb_sim::protocol::network::{DELAY, JITTER};
use hb_sim::{Config, Micros};
use hb_theory::pbs::{self, Delay, DelayShape, Delays, MODELS};

/// The settings for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The number of replicas, from 1 to 7.
    pub n: u8,
    /// The number of acks a write waits for, from 1 to N.
    pub w: u8,
    /// The number of responses a read waits for, from 1 to N.
    pub r: u8,
    /// The requested W and R, which may exceed N.
    pub requested: (u8, u8),
    /// The number of scripted writes.
    pub writes: u32,
    /// The time between the starts of consecutive scripted writes.
    pub write_interval: Micros,
    /// The number of readers notified of each scripted write, from 0 to 2.
    pub readers: u8,
    /// The delay between a write's acknowledgment and the readers' notification.
    pub read_delay: Micros,
    /// The latency model.
    pub model: LatencyModel,
    /// The slow replica, numbered from 1, or 0 for none.
    pub slow_replica: u8,
    /// The extra latency on every message to or from the slow replica.
    pub extra_latency: Micros,
    /// Whether a replica keeps the newest version rather than the last to arrive.
    pub compare_versions: bool,
    /// Whether a read repairs replicas that responded with an older version.
    pub read_repair: bool,
    /// Whether a read writes its result to W replicas before returning.
    pub write_back: bool,
    /// Whether spares stand in for unresponsive replicas.
    pub sloppy: bool,
    /// How long a client waits for a replica before falling back to a spare.
    pub fallback_timeout: Micros,
    /// The interval between a spare's handoff attempts.
    pub handoff_interval: Micros,
    /// The anti-entropy interval: at least 1 ms, or zero to disable.
    pub anti_entropy: Micros,
    /// The operation timeout, or zero to disable.
    pub timeout: Micros,
}

/// The distribution of message delays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LatencyModel {
    /// Uniform between two bounds, in microseconds.
    Uniform(u64, u64),
    /// An index into [`MODELS`].
    Fitted(usize),
}

impl Settings {
    /// Reads the settings from `config`, clamping W and R to N.
    pub fn from_config(config: &Config) -> Self {
        let n = config.count("n");
        let requested: (u8, u8) = (config.count("w"), config.count("r"));
        Self {
            n,
            w: requested.0.clamp(1, n),
            r: requested.1.clamp(1, n),
            requested,
            writes: config.count("writes"),
            write_interval: config.time("gap"),
            readers: config.count("reads"),
            read_delay: config.time("after"),
            model: LatencyModel::from_config(config),
            slow_replica: config.count("slow"),
            extra_latency: config.time("slow-by"),
            compare_versions: config.is_on("compare"),
            read_repair: config.is_on("repair"),
            write_back: config.is_on("write-back"),
            sloppy: config.is_on("sloppy"),
            fallback_timeout: config.time("patience"),
            handoff_interval: config.time("hand-off"),
            anti_entropy: match config.time("anti-entropy") {
                Micros::ZERO => Micros::ZERO,
                interval => interval.max(Micros::from_millis(1)),
            },
            timeout: config.time("timeout"),
        }
    }

    /// Returns whether every read quorum intersects every write quorum, that is, W + R > N.
    pub fn quorums_overlap(&self) -> bool {
        self.w + self.r > self.n
    }
}

impl LatencyModel {
    fn from_config(config: &Config) -> Self {
        let id = config.choice("model");
        match MODELS.iter().position(|model| model.id == id) {
            Some(index) => Self::Fitted(index),
            None => {
                let (delay, percent): (u64, u64) =
                    (config.count(DELAY.id), config.count(JITTER.id));
                let spread = delay.saturating_mul(percent) / 100;
                Self::Uniform(delay - spread.min(delay), delay.saturating_add(spread))
            }
        }
    }

    /// Returns the distributions of the four message delays.
    pub fn delays(self) -> Delays {
        match self {
            Self::Fitted(index) => MODELS
                .get(index)
                .map_or_else(|| uniform(0, 0), pbs::Model::delays),
            Self::Uniform(low, high) => uniform(low, high),
        }
    }
}

fn uniform(low: u64, high: u64) -> Delays {
    let delay = uniform_delay(low, high);
    Delays::new(delay.clone(), delay.clone(), delay.clone(), delay, 0.0)
}

/// Returns a uniform distribution between `low` and `high` microseconds.
pub(super) fn uniform_delay(low: u64, high: u64) -> Delay {
    Delay::from_shape(DelayShape::Uniform {
        low: low as f64 / 1_000.0,
        high: high as f64 / 1_000.0,
    })
}
