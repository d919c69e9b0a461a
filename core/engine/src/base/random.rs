//! Seeded random numbers. Each node has its own streams, so that a fork changes only what it touches: dropping one message of
//! `n1` leaves the election timeouts of `n3` as they were.

use super::fingerprint::Fingerprint;
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;
use std::hash::{Hash, Hasher};

/// A stream of random numbers: PCG XSH RR 64/32 (O'Neill 2014).
#[derive(Debug, Clone)]
pub struct Stream {
    pcg: Pcg32,
    /// The number of draws so far. With the seed, it determines the stream's state.
    drawn: u64,
}

impl Hash for Stream {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.drawn.hash(hasher);
    }
}

impl Stream {
    /// Creates the stream for `purpose` under `seed`. Different purposes give independent streams.
    pub fn new(seed: u64, purpose: u64) -> Self {
        Self { pcg: Pcg32::seed_from_u64(Fingerprint::of(&(seed, purpose))), drawn: 0 }
    }

    fn next(&mut self) -> u32 {
        self.drawn += 1;
        self.pcg.next_u32()
    }

    /// Returns a number from 0 to `count - 1`, or 0 if `count` is 0. Uses Lemire's multiplication without rejection: the bias
    /// is below `count / 2^32`, and every call takes exactly one draw.
    pub fn below(&mut self, count: u32) -> u32 {
        ((u64::from(self.next()) * u64::from(count)) >> 32) as u32
    }

    /// Returns a number from `min` to `max`, inclusive. Draws nothing if the range has one value.
    pub fn between(&mut self, min: u64, max: u64) -> u64 {
        let width = max.saturating_sub(min);
        if width == 0 {
            return min;
        }
        match u32::try_from(width + 1) {
            Ok(count) => min + u64::from(self.below(count)),
            Err(_) => min + (self.unit() * (width as f64)) as u64,
        }
    }

    /// Returns a number in the open interval from 0 to 1, on a grid of 2^-32.
    pub fn unit(&mut self) -> f64 {
        (f64::from(self.next()) + 0.5) / 4_294_967_296.0
    }

    /// Returns `true` with a probability of `chance` thousandths. Draws nothing if `chance` is 0.
    pub fn permille(&mut self, chance: u16) -> bool {
        chance > 0 && self.below(1_000) < u32::from(chance)
    }
}
