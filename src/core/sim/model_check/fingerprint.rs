//! 128-bit fingerprints of states and their parts.

use std::hash::{Hash, Hasher};

use hb_theory::cast;

/// A 128-bit hash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Fingerprint(u64, u64);

impl Fingerprint {
    /// The fingerprint that sorts last.
    pub(super) const MAX: Self = Self(u64::MAX, u64::MAX);

    pub(super) const fn new(h1: u64, h2: u64) -> Self {
        Self(h1, h2)
    }

    /// Hashes a value. The result is the same on every platform.
    pub(super) fn from_value(value: &impl Hash) -> Self {
        let mut hasher = StableHasher::SEEDED;
        value.hash(&mut hasher);
        hasher.fingerprint()
    }

    /// Combines two fingerprints. The operation is commutative.
    pub(super) const fn plus(self, other: Self) -> Self {
        Self(self.0.wrapping_add(other.0), self.1.wrapping_add(other.1))
    }

    /// Removes a fingerprint that was added with [`Self::plus`].
    pub(super) const fn minus(self, other: Self) -> Self {
        Self(self.0.wrapping_sub(other.0), self.1.wrapping_sub(other.1))
    }

    /// Derives a fingerprint for a position in a sequence. The results repeat every 64 positions.
    pub(super) const fn rotated(self, position: u32) -> Self {
        Self(self.0.rotate_left(position), self.1.rotate_left(position))
    }

    /// Returns the first slot to probe in a table whose size is a power of two.
    pub(super) fn bucket(self, capacity: usize) -> usize {
        let index = self.0 & (capacity as u64).wrapping_sub(1);
        cast::<usize>(index)
    }
}

/// A platform-independent hasher. Words are mixed alternately into each half, as in 128-bit
/// MurmurHash3 (Appleby 2011), whose multipliers and rotations it uses.
#[derive(Debug)]
struct StableHasher {
    /// The half that the next word is mixed into.
    h1: u64,
    /// The half that the previous word was mixed into.
    h2: u64,
}

impl StableHasher {
    /// The initial state. The seeds are arbitrary.
    const SEEDED: Self = Self { h1: 0x9E37_79B9_7F4A_7C15, h2: 0xC2B2_AE3D_27D4_EB4F };

    /// Mixes a word into `h1`, as in the first half of a MurmurHash3 round, and swaps the halves.
    fn mix(&mut self, word: u64) {
        // The multipliers, as named in the reference implementation.
        const C1: u64 = 0x87C3_7B91_1142_53D5;
        const C2: u64 = 0x4CF5_AD43_2745_937F;

        let word = word.wrapping_mul(C1).rotate_left(31).wrapping_mul(C2);
        let mixed = (self.h1 ^ word)
            .rotate_left(27)
            .wrapping_add(self.h2)
            .wrapping_mul(5)
            .wrapping_add(0x52DC_E729);
        *self = Self { h1: self.h2, h2: mixed };
    }

    fn fingerprint(&self) -> Fingerprint {
        let sum = self.h1.wrapping_add(self.h2);
        let h1 = fmix64(sum);
        let h2 = fmix64(sum.wrapping_add(self.h2));

        let h1 = h1.wrapping_add(h2);
        Fingerprint(h1, h1.wrapping_add(h2))
    }
}

/// MurmurHash3's finalizer, which makes every output bit depend on every input bit.
const fn fmix64(word: u64) -> u64 {
    let word = (word ^ word >> 33).wrapping_mul(0xFF51_AFD7_ED55_8CCD);
    let word = (word ^ word >> 33).wrapping_mul(0xC4CE_B9FE_1A85_EC53);
    word ^ word >> 33
}

impl Hasher for StableHasher {
    fn finish(&self) -> u64 {
        self.fingerprint().0
    }

    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.mix(u64::from_le_bytes(*word));
        }

        let rest = rest.iter().rev();
        self.mix(rest.fold(0, |word, byte| word << 8 | u64::from(*byte)));
    }

    fn write_u8(&mut self, word: u8) {
        self.mix(u64::from(word));
    }

    fn write_u16(&mut self, word: u16) {
        self.mix(u64::from(word));
    }

    fn write_u32(&mut self, word: u32) {
        self.mix(u64::from(word));
    }

    fn write_u64(&mut self, word: u64) {
        self.mix(word);
    }

    // Lengths are pointer-sized, which differs between native and WebAssembly builds.
    fn write_usize(&mut self, word: usize) {
        self.mix(word as u64);
    }

    fn write_isize(&mut self, word: isize) {
        self.mix((word as i64).cast_unsigned());
    }
}
