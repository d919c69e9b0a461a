//! Raft's formulas, and the settings in which they hold. Those about elections follow chapter 9 of Ongaro's thesis.
//!
//! Timeouts are drawn evenly from a range. The first server that times out asks the others for their votes, and is elected unless
//! too many of them time out as well before its request has reached them. Then the vote is split, and all wait once more.

use super::message::MESSAGES;
use playground_engine::measure::consensus::{Delays, has_busy_clients, has_closed_load};
use playground_engine::measure::{Disturbances, Setting, ratio};
use playground_engine::param::Params;
use playground_engine::protocol::kind_named;
use playground_engine::time::MS;

/// The fixed-point representation of 1, for shares and probabilities.
const ONE: u128 = 1_000_000_000_000;

/// The largest share of split votes for which formulas are shown. The formulas assume that terms are independent. But a server that
/// timed out early in one term tends to do so in the next, which matters if most votes split.
const SPLIT_MAX: u128 = ONE * 2 / 5;

/// Whether a measure's formula allows for the faults of a run: one crash for the time to elect, and none for the others.
pub(super) fn applies(id: &str, disturbances: &Disturbances) -> bool {
    match id {
        "takeover" => {
            disturbances.is_only_crashes() && disturbances.crashes <= 1 && disturbances.restarts == 0
        }
        // The median command goes straight to the leader if most commands were never redirected.
        "command-latency" => {
            let sent = |kind| disturbances.sent(kind_named(MESSAGES, kind));
            let (requests, redirects) = (sent("ClientRequest"), sent("not the leader"));
            disturbances.is_none() && (redirects == 0 || 3 * redirects < requests)
        }
        _ => disturbances.is_none(),
    }
}

/// Returns the number of servers in the first configuration.
fn members(params: &Params) -> u64 {
    let n = params.get("n");
    match params.get("members") {
        0 => n,
        members => members,
    }
}

/// The time from appending a command until it is committed: one round trip, if every waiting command fits into one message.
pub(super) fn commit_latency(setting: &Setting<'_>) -> Option<f64> {
    let delays = Delays::with_stable_leader(setting)?;
    (setting.get("entries-max") >= setting.get("clients"))
        .then(|| delays.times(if members(setting) > 1 { 2 } else { 0 }))
}

/// Returns the latency that a client sees: the commit latency, plus the delays of the request and its answer.
pub(super) fn command_latency(setting: &Setting<'_>) -> Option<f64> {
    let delays = Delays::of(setting)?.within(4, setting, "request-timeout-ms")?;
    has_closed_load(setting).then_some(commit_latency(setting)? + delays.times(2))
}

/// Messages for each command of a single busy client: to every follower and back, and again for each heartbeat that falls into that
/// round trip. The commands of several clients share messages.
pub(super) fn messages_per_command(setting: &Setting<'_>) -> Option<f64> {
    let (delays, beat_us) = (Delays::with_stable_leader(setting)?, setting.get("heartbeat-ms") * MS);
    let messages = 2 * (members(setting) - 1) * (beat_us + 2 * delays.mean_us);
    ratio(messages, beat_us).filter(|_| has_busy_clients(setting) && setting.get("clients") == 1)
}

/// Messages of the first election. The first of n servers to time out is followed by n l − lⁿ others, on the mean, before its request
/// arrives; each asks all others and is answered.
pub(super) fn messages_per_election(setting: &Setting<'_>) -> Option<f64> {
    let n = members(setting);
    let Election { l, split, .. } = Election::of(setting, n)?;
    let candidates = ONE + u128::from(n) * l - power(l, n);
    Some((2 * u128::from(n - 1) * candidates) as f64 / (ONE - split) as f64)
}

/// The mean, over runs with one election, of the share of its terms that split the votes: j splits before a leader make it
/// j / (j + 1). Delays that vary at all split the votes several times as often as the formula says.
pub(super) fn split_votes(setting: &Setting<'_>) -> Option<f64> {
    Delays::of(setting).filter(|delays| delays.are_constant())?;
    let split = Election::of(setting, members(setting))?.exact_split;
    // Later terms of the series add less than a millionth.
    Some((1..16).map(|j| (1.0 - split) * exact_power(split, j) * j as f64 / (j + 1) as f64).sum())
}

/// Returns the mean time from a leader's crash until a new leader is elected (§9.3). Terms pass until one has no split vote. Each
/// term lasts until the first of the n − 1 other servers times out, plus one message delay. The formula adds the delays of the last
/// heartbeat and of the votes, and subtracts the time between that heartbeat and the crash.
pub(super) fn time_to_elect(setting: &Setting<'_>) -> Option<f64> {
    // Commands restart the followers' timers between heartbeats, and with check-quorum a follower may ignore the first candidate.
    // Without a no-op, measured times exceed the formula.
    if has_busy_clients(setting) || setting.is_on("check-quorum") || !setting.is_on("no-op") {
        return None;
    }
    let n = members(setting);
    let [min_us, max_us, beat_us] = ["election-timeout-min-ms", "election-timeout-max-ms", "heartbeat-ms"]
        .map(|id| u128::from(setting.get(id) * MS));
    let delay_us = u128::from(setting.delay_us()?);
    let elects = ONE - Election::of(setting, n - 1)?.split;
    let term_us = min_us + max_us.saturating_sub(min_us) / u128::from(n) + delay_us;
    Some(((term_us * ONE) as f64 / elects as f64 + (2 * delay_us) as f64 - beat_us as f64 / 2.0).max(0.0))
}

/// The model of one election. Shares are fixed-point fractions of [`ONE`].
struct Election {
    /// The message delay, as a fraction of the range of election timeouts.
    l: u128,
    /// The probability that the votes split (§9.2).
    split: u128,
    /// The probability of a split vote as a float from 0 to 1, since it can be too small for the fixed-point `split`.
    exact_split: f64,
}

impl Election {
    /// A term in which `up` of the members are up. `None` where the thesis's model does not hold.
    fn of(setting: &Setting<'_>, up: u64) -> Option<Self> {
        let delays = Delays::with_stable_leader(setting).filter(|_| !setting.is_on("pre-vote"))?;
        // The model has one delay for all messages. Among a few servers, varying delays change an election by less than a tenth.
        if !delays.are_constant() && members(setting) > 5 {
            return None;
        }
        let [min, max] = ["election-timeout-min-ms", "election-timeout-max-ms"].map(|id| setting.get(id));
        let (delay, range) = (u128::from(delays.mean_us), u128::from(max.saturating_sub(min) * MS));
        let l = if delay < range { delay * ONE / range } else { ONE };
        let choose =
            |k: u64| (0..k).fold(1_u128, |product, i| product * u128::from(up - i) / u128::from(i + 1));
        let enough = up.saturating_sub(members(setting) / 2);
        let share = l as f64 / ONE as f64;
        let term = |k| choose(k) as f64 * exact_power(share, k) * exact_power(1.0 - share, up - k);
        let exact_split: f64 = (enough..=up).map(term).sum();
        let split = (enough..=up).map(|k| choose(k) * power(l, k) * power(ONE - l, up - k) / ONE).sum();
        (members(setting) > 1 && split <= SPLIT_MAX).then_some(Self { l, split, exact_split })
    }
}

fn power(of: u128, times: u64) -> u128 {
    (0..times).fold(ONE, |product, _| product * of / ONE)
}

/// Raises `of` to the power `times`. Unlike `powi`, gives the same result on every target.
fn exact_power(of: f64, times: u64) -> f64 {
    (0..times).map(|_| of).product()
}
