//! The run texts that play an answer about some logs.

use super::Logs;
use crate::given::run_rows::given_lines;
use playground_engine::protocol::given::NUMBER_MAX;

impl Logs {
    /// Returns the run in which `candidate` stands for election while the servers `down` are crashed. A winner then repairs the other logs.
    ///
    /// Returns `None` unless the logs are whole, have terms and have no flaw, and the candidate is up.
    pub(super) fn election_run(&self, candidate: usize, down: &[usize]) -> Option<String> {
        let has_terms = self.commands.is_none()
            && self.terms.iter().flatten().all(|term| (1..=NUMBER_MAX.into()).contains(term));
        if !has_terms || self.first_index != 1 || self.flaw().is_some() || down.contains(&candidate) {
            return None;
        }
        let row = |log: &Vec<u64>| match log[..] {
            [] => "empty".into(),
            _ => Vec::from_iter(log.iter().map(u64::to_string)).join(" "),
        };
        let given = given_lines("n", &self.names, &Vec::from_iter(self.terms.iter().map(row)))?;
        let crashes = String::from_iter(down.iter().map(|server| format!("crash n{}\n", server + 1)));
        let voters = self.voters(candidate).into_iter().filter(|voter| !down.contains(voter));
        // A refused election is over before any other server times out.
        let end = if 2 * voters.count() > self.terms.len() {
            "until committed everywhere"
        } else {
            "run at most 100 ms"
        };
        Some(format!("protocol raft\n{given}{crashes}fire n{} election timeout\n{end}\n", candidate + 1))
    }
}
