//! Compares protocols under the same commands and faults: messages, latency and availability.
//!
//! A [`Script`] gives the simulated times of client commands and faults. A [`Contestant`] gives a protocol and its cluster size.
//! All clusters tolerate the same number of faulty servers: they have `2f + 1` servers for crash faults, `3f + 1` for Byzantine
//! faults, and `f + 1` nodes of a role of which one is enough. Each result comes from ordinary runs, and a [`Row`] links to one.

mod play;
mod script;

pub use script::{CONTESTANTS, Contestant, SCRIPTS, Script};

pub use playground_engine::measure::PATIENCE_US;

use play::{Request, play};
use playground_engine::entry::Entry;
use playground_engine::entry::OpenError;
use playground_engine::measure::Milli;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::time::MS;
use playground_engine::view::{Lens, OperationView};
use script::REQUEST_TIMEOUT_MS;

/// Maximum number of faulty servers that a comparison can be sized for.
pub const FAULTY_MAX: u64 = 3;

/// The results of one system for one script.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// The system's title.
    pub title: &'static str,
    /// Number of servers.
    pub servers: u64,
    /// Number of commands in the script.
    pub asked: u64,
    /// Number of commands answered, however late. Refused commands do not count.
    pub answered: u64,
    /// Share of the commands that were answered within [`PATIENCE_US`].
    pub in_time: Option<Milli>,
    /// Messages per answered command, including background traffic such as heartbeats.
    pub messages: Option<Milli>,
    /// Messages per answered command, after subtracting those of the same run without commands.
    pub own_messages: Option<Milli>,
    /// Median latency, in microseconds. A command without an answer counts until the end of the script.
    pub latency_p50_us: Option<u64>,
    /// 99th percentile of the latency, in microseconds.
    pub latency_p99_us: Option<u64>,
    /// The longest time without an answer, in microseconds: before the first answer, between two answers, or until the end of the
    /// script if a command was never answered.
    pub silence_us: Option<u64>,
    /// Id of a property that failed, if any.
    pub broken: Option<&'static str>,
    /// Link to the run. If each client command was measured in a separate run, links to the slowest of them.
    pub link: String,
}

/// Plays a script for one system.
///
/// `entry` is its protocol, and `faulty` how many faulty servers it is to tolerate, 1 to [`FAULTY_MAX`].
///
/// # Errors
/// Fails if the protocol rejects the system's parameters.
pub fn compare(
    entry: &Entry,
    script: &Script,
    system: &Contestant,
    faulty: u64,
    seed: u64,
) -> Result<Row, OpenError> {
    let faulty = faulty.clamp(1, FAULTY_MAX);
    let servers = system.servers_per_fault * faulty + 1;
    let mut recipe = Recipe { seed, ..Recipe::new(system.slug) };
    recipe.params.push(("n".into(), servers));
    recipe.params.extend(system.params.iter().map(|(id, value)| ((*id).into(), *value)));
    recipe.params.extend(system.redundant_roles.iter().map(|id| ((*id).into(), faulty + 1)));
    let mut sum = Totals::default();
    let wanted_us = |command| script.first_us + command * script.every_us;
    if system.run_per_command {
        let mut client = StandInClient { servers: faulty + 1, ..StandInClient::default() };
        for command in 0..script.commands {
            let begins = Recipe { seed: seed.wrapping_add(command), ..recipe.clone() };
            let play = |requests: &[Request]| play(entry, script, system, &begins, requests);
            let (session, answered_us) = client.ask(command, wanted_us(command), script.ends_us, &play)?;
            sum.add(&session, &play(&[])?, &[(wanted_us(command), answered_us)]);
        }
    } else {
        let requests =
            (0..script.commands).map(|command| Request { at_us: wanted_us(command), receiver: 0, command });
        let session = play(entry, script, system, &recipe, &requests.collect::<Vec<_>>())?;
        let answers = session.operations().iter().map(asked_and_answered).collect::<Vec<_>>();
        sum.add(&session, &play(entry, script, system, &recipe, &[])?, &answers);
    }
    Ok(sum.row(system.title, servers, script))
}

/// Stands in for the client of a protocol that has none. It submits one command at a time to the server that answered last, and
/// tries the next server after a timeout.
#[derive(Default)]
struct StandInClient {
    /// Number of servers that accept commands.
    servers: u64,
    /// Index of the server to try first.
    first: u64,
    /// When the previous command was answered, in microseconds.
    free_at_us: u64,
}

/// A function that plays the script with the given requests.
type Play<'a> = dyn Fn(&[Request]) -> Result<Session, OpenError> + 'a;

impl StandInClient {
    /// Submits a command once it is due and the previous one is answered. Returns its run and the time of its answer.
    fn ask(
        &mut self,
        command: u64,
        wanted_us: u64,
        ends_us: u64,
        play: &Play<'_>,
    ) -> Result<(Session, Option<u64>), OpenError> {
        let mut at_us = wanted_us.max(self.free_at_us);
        let (mut requests, mut session, mut answer) = (vec![], play(&[])?, None);
        // Each server is asked only once, because it keeps retrying by itself.
        for nth in 0..self.servers {
            if at_us >= ends_us || answer.is_some_and(|(answered_us, _)| answered_us <= at_us) {
                break;
            }
            requests.push(Request { at_us, receiver: (self.first + nth) % self.servers, command });
            session = play(&requests)?;
            let answers = session.operations().into_iter().filter_map(|operation| {
                let (asked_us, answered_us) = asked_and_answered(&operation);
                let request = requests.iter().find(|request| request.at_us == asked_us)?;
                Some((answered_us?, request.receiver))
            });
            answer = answers.min();
            at_us += REQUEST_TIMEOUT_MS * MS;
        }
        let answered_us = answer.map(|(answered_us, _)| answered_us);
        self.free_at_us = answered_us.unwrap_or(ends_us);
        self.first = answer.map_or(0, |(_, receiver)| receiver);
        Ok((session, answered_us))
    }
}

/// The times of a command's request and of its answer, if any, in microseconds.
type AskedAndAnswered = (u64, Option<u64>);

/// Returns the times of an operation. A refused operation counts as unanswered.
fn asked_and_answered(operation: &OperationView) -> AskedAndAnswered {
    let answer = operation.returned.as_ref().filter(|_| !operation.is_refused);
    (operation.invoked_at.us(), answer.map(|(at, ..)| at.us()))
}

/// Totals over several runs.
#[derive(Default)]
struct Totals {
    sent: u64,
    sent_idle: u64,
    latencies_us: Vec<u64>,
    answered_at_us: Vec<u64>,
    unanswered_since_us: Vec<u64>,
    broken: Option<&'static str>,
    link: String,
    slowest_us: u64,
}

impl Totals {
    fn add(&mut self, session: &Session, idle: &Session, answers: &[AskedAndAnswered]) {
        self.sent += session.messages_sent();
        self.sent_idle += idle.messages_sent();
        let mut slowest_us = 0;
        for (asked_us, answered_us) in answers {
            let Some(answered_us) = answered_us else {
                slowest_us = u64::MAX;
                self.unanswered_since_us.push(*asked_us);
                continue;
            };
            let latency_us = answered_us - asked_us;
            slowest_us = slowest_us.max(latency_us);
            self.latencies_us.push(latency_us);
            self.answered_at_us.push(*answered_us);
        }
        let verdicts = session.frame(&Lens::BARE).verdicts;
        self.broken =
            self.broken.or(verdicts.iter().find(|verdict| !verdict.holds).map(|verdict| verdict.id));
        if self.link.is_empty() || slowest_us > self.slowest_us {
            (self.link, self.slowest_us) = (session.recipe().to_link(), slowest_us);
        }
    }

    fn row(mut self, title: &'static str, servers: u64, script: &Script) -> Row {
        self.answered_at_us.sort_unstable();
        let answered = self.latencies_us.len() as u64;
        let in_time = self.latencies_us.iter().filter(|us| **us <= PATIENCE_US).count() as u64;
        self.latencies_us
            .extend(self.unanswered_since_us.iter().map(|us| script.ends_us.saturating_sub(*us)));
        self.latencies_us.sort_unstable();
        let rank = |per_cent: usize| (self.latencies_us.len() * per_cent).div_ceil(100).max(1) - 1;
        let silence_us = silence_us(&self.answered_at_us, answered < script.commands, script);
        Row {
            title,
            servers,
            asked: script.commands,
            answered,
            in_time: Milli::ratio(in_time, script.commands),
            messages: Milli::ratio(self.sent, answered),
            own_messages: Milli::ratio(self.sent.saturating_sub(self.sent_idle), answered),
            latency_p50_us: self.latencies_us.get(rank(50)).copied(),
            latency_p99_us: self.latencies_us.get(rank(99)).copied(),
            silence_us,
            broken: self.broken,
            link: self.link,
        }
    }
}

/// Returns the longest time without an answer. `answered_at_us` must be sorted.
fn silence_us(answered_at_us: &[u64], has_unanswered: bool, script: &Script) -> Option<u64> {
    let end = has_unanswered.then_some(script.ends_us);
    let times: Vec<u64> =
        [script.first_us].into_iter().chain(answered_at_us.iter().copied()).chain(end).collect();
    times.windows(2).map(|pair| pair[1].saturating_sub(pair[0])).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unanswered_command_extends_the_silence_to_the_end() {
        let script = &Script { first_us: 100, ends_us: 1_000, ..SCRIPTS[0] };
        assert_eq!(silence_us(&[150, 200, 240], false, script), Some(50));
        assert_eq!(silence_us(&[180, 200, 240], false, script), Some(80), "nobody was answered before");
        assert_eq!(silence_us(&[150, 200, 240], true, script), Some(760));
        assert_eq!(silence_us(&[], true, script), Some(900));
    }
}
