//! The probability of stale reads: Bailis et al., *Probabilistically bounded staleness for practical partial quorums* (2012).

use crate::base::link::Latency;
use crate::base::random::Stream;

/// Returns the probability that a read of `r` random replicas misses a version that `have` of `n` replicas hold: C(n − have, r) /
/// C(n, r).
///
/// With `have` = W this is the probability that the read and write quorums do not intersect (equation 1). With the current number
/// of holders it applies to a write that is still propagating (equation 4).
pub fn missed(n: usize, have: usize, r: usize) -> f64 {
    (0..r.min(n)).map(|drawn| n.saturating_sub(have + drawn) as f64 / (n - drawn) as f64).product()
}

/// Returns the probability that a read misses the last `k` versions, each written to `w` independently chosen replicas (equation
/// 2).
pub fn missed_all(n: usize, w: usize, r: usize, k: usize) -> f64 {
    (0..k).map(|_| missed(n, w, r)).product()
}

/// Estimates from `draws` samples the probability that a read of `r` replicas misses a write that `w` of `n` replicas acknowledged
/// `after_us` microseconds before the read began. This is the *WARS* model (§5.1): `legs` holds the latencies of the write, its
/// acknowledgement, the read and its response.
pub fn missed_after([n, r, w]: [usize; 3], after_us: u64, legs: [&Latency; 4], draws: u32) -> f64 {
    let mut random = Stream::new(2012, after_us);
    let mut is_missed = || {
        let mut twice = |there: usize| {
            let arrives = legs[there].sample(&mut random);
            (arrives + legs[there + 1].sample(&mut random), arrives)
        };
        let writes: Vec<(u64, u64)> = (0..n).map(|_| twice(0)).collect();
        let reads: Vec<(u64, u64)> = writes.iter().map(|_| twice(2)).collect();
        let mut acknowledged: Vec<u64> = writes.iter().map(|(back, _)| *back).collect();
        acknowledged.sort_unstable();
        // The replicas in the order in which their responses arrive.
        let mut responders: Vec<usize> = (0..n).collect();
        responders.sort_by_key(|at| reads[*at].0);
        let begins = acknowledged[w.clamp(1, n) - 1] + after_us;
        responders.into_iter().take(r).all(|at| begins + reads[at].1 < writes[at].1)
    };
    let missed = (0..draws).filter(|_| is_missed()).count();
    missed as f64 / f64::from(draws)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Cases small enough to enumerate, and the paper's figure for N = 100.
    #[test]
    fn the_staleness_probability_matches_known_values() {
        for (n, r, w, k, expected) in [
            (3, 2, 2, 1, "0.00000000"),
            (3, 1, 3, 1, "0.00000000"),
            (3, 1, 1, 1, "0.66666667"),
            (3, 1, 1, 3, "0.29629630"),
            (3, 1, 2, 1, "0.33333333"),
            (3, 2, 1, 2, "0.11111111"),
            (5, 2, 2, 1, "0.30000000"),
            (100, 30, 30, 1, "0.00000188"),
        ] {
            assert_eq!(format!("{:.8}", missed_all(n, w, r, k)), expected, "N {n}, R {r}, W {w}, k {k}");
        }
    }
}
