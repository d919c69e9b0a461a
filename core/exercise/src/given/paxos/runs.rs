//! The run texts that play an answer about some acceptors.

use super::{Acceptor, Acceptors, Ballot};
use crate::given::distinct;
use crate::given::run_rows::given_lines;
use playground_engine::protocol::given::{NUMBER_MAX, Row};

/// The limits of a run of Paxos. It has eight values, and the new proposer needs one of its own.
const VALUES_MAX: usize = 7;
const PROPOSERS_MAX: u64 = 8;
const ROUND_MAX: u64 = NUMBER_MAX as u64;
/// The last of the values of a run of Paxos, which no given value replaces.
const NEW_VALUE: &str = "olive";

impl Acceptors {
    /// Returns the run in which a new proposer reaches only `members`, and wants `wish`. `None` stands for a value that no acceptor has.
    ///
    /// Returns `None` unless the state of every acceptor is known, has no flaw, and fits into a run.
    pub(super) fn proposal_run(&self, members: &[usize], wish: Option<&String>) -> Option<String> {
        let values = distinct(self.proposals().map(|(.., value)| value));
        let are_values_plain =
            values.len() <= VALUES_MAX && values.iter().all(|own| Row::is_name(own) && *own != NEW_VALUE);
        if self.are_replies
            || self.all.iter().any(|own| own.is_unknown)
            || self.flaw().is_some()
            || !are_values_plain
        {
            return None;
        }
        let ballots = self
            .all
            .iter()
            .flat_map(|own| own.promised.iter().chain(own.accepted.as_ref().map(|(ballot, _)| ballot)));
        let proposers = ballots.map(Ballot::proposer).try_fold(1, |highest, own| Some(own?.max(highest)))?;
        let names = Vec::from_iter(self.all.iter().map(|own| own.name.clone()));
        let given = given_lines("a", &names, &Vec::from_iter(self.all.iter().map(row)))?;
        let mut lines = vec![format!(
            "protocol paxos\nwith proposers {proposers}, propose-within-ms 0\n{}",
            given.trim_end()
        )];
        let others = Vec::from_iter(
            (0..self.all.len()).filter(|own| !members.contains(own)).map(|own| format!("a{}", own + 1)),
        );
        lines.extend((!others.is_empty()).then(|| format!("cut p1 | {}", others.join(", "))));
        lines.push(format!("p1 proposes {}", wish.map_or(NEW_VALUE, String::as_str)));
        // A proposer goes on after the first majority, which must include the promise that binds it.
        if let Some(first) = self.binding(members).filter(|_| members.len() > self.majority()) {
            lines.push(format!("deliver p1 -> a{0}\ndeliver a{0} -> p1", first + 1));
        }
        Some(lines.join("\n") + "\nuntil p1 is answered\n")
    }
}

impl Ballot {
    /// Returns the number of the ballot's proposer, or 1 if it names none. Returns `None` if a run has no such ballot.
    fn proposer(&self) -> Option<u64> {
        match self.0[..] {
            [..=ROUND_MAX] => Some(1),
            [..=ROUND_MAX, proposer @ 1..=PROPOSERS_MAX] => Some(proposer),
            _ => None,
        }
    }
}

fn row(acceptor: &Acceptor) -> String {
    let promised = acceptor.promised.as_ref().map(|ballot| format!("promised {ballot}"));
    let accepted = acceptor.accepted.as_ref().map(|(ballot, value)| format!("accepted ({ballot}, {value})"));
    promised
        .into_iter()
        .chain(accepted)
        .reduce(|one, other| format!("{one}, {other}"))
        .unwrap_or("empty".into())
}
