//! Plays a comparison script on one protocol by translating it to the run language.

use super::script::{Contestant, Script};
use playground_engine::entry::{Entry, OpenError};
use playground_engine::internal::{operation_text, time_text};
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::script::play_what_fits;
use playground_engine::session::Session;

/// A request to execute one command of the script.
pub(super) struct Request {
    /// When the request is submitted, in microseconds.
    pub(super) at_us: u64,
    /// Index of the receiving node among those that accept commands.
    pub(super) receiver: u64,
    /// Index of the command in the script.
    pub(super) command: u64,
}

/// Plays a script to its end with the given requests. A request to a node that is down is skipped.
pub(super) fn play(
    entry: &Entry,
    script: &Script,
    system: &Contestant,
    begins: &Recipe,
    requests: &[Request],
) -> Result<Session, OpenError> {
    let mut session = entry.open(begins)?;
    let text = text(session.meta(), script, system, requests);
    // If the run exceeds the step limit, the part that was played is compared.
    let _ = play_what_fits(&mut session, &text);
    Ok(session)
}

/// Returns the script in the run language. A fault comes before a command that has the same time.
fn text(meta: &Meta, script: &Script, system: &Contestant, requests: &[Request]) -> String {
    let mut text = String::new();
    let mut line = |at_us: u64, line: &str| text.extend(["at ", &time_text(at_us), " ", line, "\n"]);
    let mut faults = script.faults.iter().peekable();
    let requests = requests.iter().map(|request| {
        let Request { at_us, receiver, command } = request;
        (*at_us, format!("{}{} {}", system.asked, receiver + 1, command_text(meta, *command)))
    });
    for (at_us, command) in requests.chain([(script.ends_us, "open here".into())]) {
        while let Some((fault_us, fault)) = faults.next_if(|(fault_us, _)| *fault_us <= at_us) {
            let fault = fault.replace("LEADER", system.leader).replace("FOLLOWER", system.follower);
            line(*fault_us, &fault);
        }
        line(at_us, &command);
    }
    text
}

/// Returns the text of command `number`. Each command writes a new value, and the keys rotate.
fn command_text(meta: &Meta, number: u64) -> String {
    // Only protocols in Rust are compared, and their operations have no details.
    let operations = meta.operations;
    let Some(spec) = operations.iter().find(|spec| matches!(spec.id, "put" | "propose")) else {
        return String::new();
    };
    let args = spec.args.iter().map_while(|arg| match arg.id {
        "key" => Some(number % (arg.max + 1)),
        "value" => Some((number + 1).min(arg.max)),
        _ => None,
    });
    operation_text(spec, &args.collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::super::{CONTESTANTS, SCRIPTS};
    use super::*;
    use playground_core::protocols::paxos::Paxos;
    use playground_core::protocols::raft::Raft;
    use playground_engine::protocol::Protocol;

    fn text_of(meta: &Meta, requests: &[Request]) -> String {
        let script = SCRIPTS.iter().find(|script| script.id == "leader-cut-off").expect("it is there");
        let system = CONTESTANTS.iter().find(|system| system.slug == meta.slug).expect("it is there");
        text(meta, script, system, requests)
    }

    #[test]
    fn a_script_is_translated_for_each_protocol() {
        let requests = [(2_000_000, 0, 1), (2_100_000, 0, 2)];
        let requests = requests.map(|(at_us, receiver, command)| Request { at_us, receiver, command });
        let raft = "at 2 s cut leader | others\nat 2 s c1 puts y 2\nat 2.1 s c1 puts z 3\nat 4 s heal\nat 9 s open here\n";
        assert_eq!(text_of(&Raft::META, &requests), raft);
        let paxos = "at 2 s cut p1, a1, l1 | others\nat 4 s heal\nat 9 s open here\n";
        assert_eq!(text_of(&Paxos::META, &[]), paxos);
    }
}
