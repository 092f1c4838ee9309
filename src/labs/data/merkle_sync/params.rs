//! The lab's parameters.

use super::replicas::KEYS;
use hb_sim::{Config, Parameter, Unit, choices, parameters};

parameters! {
    DIFFERENCES: u32 = Parameter::stops("differences", "Differing keys", Unit::Count, 10)
        .with_stops(&[0, 1, 2, 3, 5, 10, 20, 30, 50, 100, 150, 200, 300, 500, 1_024])
        .help("Number of keys, out of 1,024, for which the second replica missed a write.");
    LEVELS: u32 = Parameter::count("levels", "Tree depth", (1, 10), 10)
        .help("Levels below the root. At 10, each key has its own leaf. Each level you remove doubles the keys per leaf.");
    DISTRIBUTION: Distribution = Parameter::choice("distribution", "Distribution", Distribution::Scattered.as_default()).help("How the differing keys are spread across the key space.");
    KEY: u32 = Parameter::count("key", "Selected key", (0, 1_023), 700)
        .help("One of the differing keys. A contiguous range starts here if it fits.");
    SIZE: u32 = Parameter::stops("size", "Entry size (bytes)", Unit::Count, 100)
        .with_stops(&[20, 50, 100, 200, 500])
        .help("Bytes needed to send one key and its value. A hash is 32 bytes.");
}

choices! {
    /// The options for “Distribution”.
    pub enum Distribution {
        /// At random positions, as in a store that orders keys by hash.
        Scattered = ("scattered", "scattered"),
        /// In a single range, like the most recent keys in a time-ordered store.
        Contiguous = ("contiguous", "contiguous"),
    }
}

/// The parameters of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Params {
    /// The number of keys on which the replicas differ.
    pub differences: u32,
    /// Whether the differing keys are adjacent.
    pub contiguous: bool,
    /// The index of one differing key, or of the first if they are contiguous.
    pub selected_key: u32,
    /// The number of levels below the root. With 10, each key has its own leaf.
    pub levels: u32,
    /// The size of a key and its value, in bytes.
    pub entry_size: u32,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn from_config(config: &Config) -> Self {
        Self {
            differences: config.get(DIFFERENCES),
            contiguous: config.get(DISTRIBUTION) == Distribution::Contiguous,
            selected_key: config.get(KEY),
            levels: config.get(LEVELS),
            entry_size: config.get(SIZE),
        }
    }

    /// Returns the number of keys in each leaf.
    pub fn keys_per_leaf(&self) -> u32 {
        KEYS >> self.levels
    }

    /// Returns the expected number of hashes compared when `differences` random keys differ: the
    /// root, plus two for each internal node above a difference.
    pub fn expected_hashes(&self, differences: u32) -> f64 {
        let differing = |level: u32| {
            // The probability that each successive key under a node matches.
            let match_probabilities = (0..KEYS >> level).map(|checked| {
                f64::from((KEYS - checked).saturating_sub(differences)) / f64::from(KEYS - checked)
            });
            f64::from(1_u32 << level) * (1.0 - match_probabilities.product::<f64>())
        };
        1.0 + 2.0 * (0..self.levels).map(differing).sum::<f64>()
    }
}
