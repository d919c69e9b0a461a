//! Formats commands and operations as text, on demand.

use crate::base::action::{Command, CutFate, DiskAction, Ways};
use crate::base::id::NodeId;
use crate::base::link::{Latency, LinkProfile, Shape};
use crate::base::member::Member;
use crate::base::operation::Outcome;
use crate::base::sentence::{Sentence, SentenceBuilder, name};
use crate::base::time::Time;
use crate::spec::operation::{AT, ArgSpec, OperationSpec};

/// Maximum number of nodes that are listed by name.
const NAMED_MAX: usize = 12;

/// Formats a list of nodes. A long list becomes a count: `500 nodes (g1 to g500)`.
pub(super) fn names(roster: &[Member], nodes: &[NodeId]) -> String {
    if let [first, .., last] = nodes
        && nodes.len() > NAMED_MAX
    {
        let is_row = nodes.windows(2).all(|pair| pair[0].index() + 1 == pair[1].index());
        let count = nodes.len();
        return if is_row {
            format!("{count} nodes ({} to {})", name(roster, *first), name(roster, *last))
        } else {
            format!("{count} nodes")
        };
    }
    let names: Vec<_> = nodes.iter().map(|node| name(roster, *node)).collect();
    names.join(", ")
}

/// Formats a command as a branch title: `crash n2`, `drop RequestVote from n1 to n2`. `about` describes the message that the
/// command acts on, if any.
pub(super) fn command_title(
    command: &Command,
    about: &str,
    roster: &[Member],
    operations: &'static [OperationSpec],
) -> String {
    let n = |node: &NodeId| name(roster, *node);
    let side = |nodes: &[NodeId]| names(roster, nodes);
    match command {
        Command::Deliver(_) => format!("deliver {about}"),
        Command::Drop(_) => format!("drop {about}"),
        Command::Duplicate(_) => format!("duplicate {about}"),
        Command::Delay { by_us, .. } => format!("delay {about} by {}", Time(*by_us)),
        Command::Fire { node, .. } => format!("fire a timer of {}", n(node)),
        Command::Crash(node) => format!("crash {}", n(node)),
        Command::Restart(node) => format!("restart {}", n(node)),
        Command::Pause(node) => format!("pause {}", n(node)),
        Command::Resume(node) => format!("resume {}", n(node)),
        Command::Cut { from, to, ways, fate } => {
            let arrow = if *ways == Ways::Both { "↔" } else { "→" };
            let held = if *fate == CutFate::Hold { ", messages held" } else { "" };
            format!("cut {} {arrow} {}{held}", side(from), side(to))
        }
        Command::Heal { from, to, .. } => format!("heal {} ↔ {}", side(from), side(to)),
        Command::HealAll => "heal all".into(),
        Command::Wait { by_us } => format!("wait {}", Time(*by_us)),
        Command::Link { from, to, profile } => {
            format!("let {} take {}", between(from, to, roster), latency(&profile.latency))
        }
        Command::ClockJump { node, by_us } => format!("set {}", clock_jump(&n(node), *by_us)),
        Command::ClockSpeed { node, percent } => format!("let {}", clock_speed(&n(node), "", *percent)),
        Command::ClockDrift { node, ppm } => format!("let {}", clock_drift(&n(node), "run", *ppm)),
        Command::Byzantine { node, behaviour: 0 } => format!("make {} honest", n(node)),
        Command::Byzantine { node, .. } => format!("make {} Byzantine", n(node)),
        Command::Manual(true) => "hold every message".into(),
        Command::Manual(false) => "resume automatic delivery".into(),
        Command::Reseed(seed) => format!("continue with seed {seed}"),
        Command::Answer { node, answers } => format!("let {} choose {answers:?}", n(node)),
        Command::Disk { node, action } => format!("{} of {}", disk_title(*action), n(node)),
        Command::Operate { node, operation, args } => {
            format!("{} at {}", titled_call(*operation, args, operations), n(node))
        }
    }
}

/// Returns the label for `command` in the cluster diagram; `None` if its effect is already visible there, as for a crash or a cut link.
pub(super) fn command_label(command: &Command, operations: &'static [OperationSpec]) -> Option<String> {
    Some(match command {
        Command::Operate { operation, args, .. } => {
            let spec = operations.get(usize::from(*operation))?;
            // Several bare numbers need their names.
            let numbers = spec.args.iter().zip(args).filter(|(arg, _)| arg.id != AT && arg.words.is_empty());
            let named: Vec<String> = numbers.map(|(arg, value)| format!("{} {value}", arg.id)).collect();
            if named.len() > 1 && named.len() == args.len() {
                format!("user: {} {}", spec.verb.unwrap_or(spec.id), named.join(", "))
            } else {
                format!("user: {}", titled_call(*operation, args, operations))
            }
        }
        Command::Restart(_) => "restarted".into(),
        Command::Resume(_) => "resumed".into(),
        Command::Heal { .. } | Command::HealAll => "links healed".into(),
        Command::Link { .. } => "network changed".into(),
        Command::ClockJump { .. } => "clock jumped".into(),
        Command::ClockDrift { .. } | Command::ClockSpeed { .. } => "clock rate changed".into(),
        Command::Byzantine { behaviour: 0, .. } => "honest again".into(),
        Command::Disk { action, .. } => disk_title(*action).into(),
        _ => return None,
    })
}

/// Describes a user command and its effect: `n2 crashes: it loses its memory and keeps its disk`. Commands that act on a
/// message are described by the caller, which knows the message.
pub(super) fn command_sentence<'a>(
    command: &Command,
    roster: &[Member],
    operations: &'static [OperationSpec],
    crash_effect: impl Fn(NodeId) -> Option<&'a str>,
) -> Sentence {
    let of = |node: &NodeId, text: &str| SentenceBuilder::default().node(roster, *node).text(text);
    let plain = |text: &str| SentenceBuilder::default().text(text);
    // Without braces, `a, b and c` would read as one list.
    let side = |nodes: &[NodeId]| match names(roster, nodes) {
        list if list.contains(',') => format!("{{{list}}}"),
        name => name,
    };
    let cut = |fate: &CutFate| if *fate == CutFate::Hold { "are held" } else { "are lost" };
    let words = match command {
        Command::Crash(node) => match crash_effect(*node) {
            Some(effect) => of(node, &format!(" crashes, and {effect}")),
            None => of(node, " crashes: it loses its memory and keeps its disk"),
        },
        Command::Restart(node) if crash_effect(*node).is_some() => of(node, " restarts"),
        Command::Restart(node) => of(node, " restarts from the state on its disk"),
        Command::Pause(node) => {
            of(node, " is paused: incoming messages queue up, and its timers are delayed")
        }
        Command::Resume(node) => of(node, " resumes, and will handle what has waited"),
        Command::Cut { from, to, ways: Ways::Both, fate } => {
            plain(&format!("Messages between {} and {} {} from now on", side(from), side(to), cut(fate)))
        }
        Command::Cut { from, to, fate, .. } => {
            plain(&format!("Messages from {} to {} {} from now on", side(from), side(to), cut(fate)))
        }
        Command::Heal { from, to, .. } => plain(&format!(
            "The partition between {} and {} heals: messages get through again",
            side(from),
            side(to)
        )),
        Command::HealAll => plain("All partitions heal: messages get through again"),
        Command::Byzantine { node, behaviour: 0 } => of(node, " is honest again"),
        Command::Byzantine { node, .. } => of(node, " turns Byzantine: it may deviate from the protocol"),
        Command::Link { from, to, profile } => {
            plain(&format!("From now on {} {}", between(from, to, roster), link_profile(profile)))
        }
        Command::ClockJump { node, by_us } => {
            plain(&format!("A clock jump sets {}", clock_jump(&name(roster, *node), *by_us)))
        }
        Command::ClockSpeed { node, percent } => {
            plain(&format!("From now on {}", clock_speed(&name(roster, *node), "s", *percent)))
        }
        Command::ClockDrift { node, ppm } => {
            plain(&format!("From now on {}", clock_drift(&name(roster, *node), "runs", *ppm)))
        }
        Command::Disk { node, action } => {
            SentenceBuilder::default().text("The disk of ").node(roster, *node).text(disk_effect(*action))
        }
        Command::Manual(true) => plain("From now on every message is held until it is chosen for delivery"),
        Command::Manual(false) => plain("Messages are delivered automatically again"),
        _ => plain(&command_title(command, "", roster, operations)),
    };
    words.capital()
}

/// Returns the title of a disk command, to be followed by `of n1`.
const fn disk_title(action: DiskAction) -> &'static str {
    match action {
        DiskAction::Hang => "hang the disk",
        DiskAction::Forget => "lose writes on the disk",
        DiskAction::Mend => "repair the disk",
        DiskAction::Wipe => "wipe the disk",
        DiskAction::Copy => "back up the disk",
        DiskAction::Restore => "restore the disk",
    }
}

/// Describes the effect of a disk command, to follow `The disk of n1`.
const fn disk_effect(action: DiskAction) -> &'static str {
    match action {
        DiskAction::Hang => " hangs: writes stall, and so do the messages that depend on them",
        DiskAction::Forget => " stops syncing: a crash will lose every write from now on",
        DiskAction::Mend => " works again and completes its pending writes",
        DiskAction::Wipe => " is replaced by an empty one",
        DiskAction::Copy => " is backed up",
        DiskAction::Restore => " is restored from its backup",
    }
}

/// Describes the messages on a set of links: `messages from n1 to n2`.
fn between(from: &Option<NodeId>, to: &Option<NodeId>, roster: &[Member]) -> String {
    let end = |word: &str, node: &Option<NodeId>| {
        node.map_or_else(String::new, |node| format!(" {word} {}", name(roster, node)))
    };
    format!("messages{}{}", end("from", from), end("to", to))
}

/// Describes a link profile: `take 10 ms to 20 ms, 5 % are lost, 1 % arrive twice`.
fn link_profile(profile: &LinkProfile) -> String {
    let share = |permille: u16, what: &str| match permille {
        0 => String::new(),
        _ if permille.is_multiple_of(10) => format!(", {} % {what}", permille / 10),
        _ => format!(", {}.{} % {what}", permille / 10, permille % 10),
    };
    let spacing = match profile.spacing_us {
        0 => String::new(),
        us => format!(", one every {}", Time(us.into())),
    };
    let order = if profile.fifo { ", in the order they were sent" } else { "" };
    let lost = share(profile.loss_permille, "are lost");
    let duplicated = share(profile.duplicate_permille, "arrive twice");
    format!("take {}{order}{spacing}{lost}{duplicated}", latency(&profile.latency))
}

/// Describes a latency: `10 ms to 20 ms`. For a mixture, describes the component with the greatest weight.
fn latency(Latency(parts): &Latency) -> String {
    let time = |us: u32| Time(us.into()).to_string();
    let Some((_, shape)) = parts.iter().rev().max_by_key(|(weight, _)| *weight) else {
        return "no time".into();
    };
    let text = match *shape {
        Shape::Constant { us } => time(us),
        Shape::Uniform { min_us, max_us } => format!("{} to {}", time(min_us), time(max_us)),
        Shape::Normal { mean_us, .. } => format!("about {}", time(mean_us)),
        Shape::Exponential { floor_us, mean_us } => {
            format!("{} or more, {} on average", time(floor_us), time(floor_us.saturating_add(mean_us)))
        }
        Shape::Pareto { scale_us, .. } => format!("{} or more, with a heavy tail", time(scale_us)),
    };
    if parts.len() > 1 { format!("mostly {text}") } else { text }
}

/// Describes a clock jump: `the clock of n1 ahead by 5 ms`.
fn clock_jump(node: &str, by_us: i64) -> String {
    let way = if by_us < 0 { "back" } else { "ahead" };
    format!("the clock of {node} {way} by {}", Time(by_us.unsigned_abs()))
}

/// Describes a clock drift: `the clock of n1 runs 5 % fast`.
fn clock_drift(node: &str, runs: &str, ppm: i32) -> String {
    let part = ppm.unsigned_abs();
    let share =
        if part.is_multiple_of(10_000) { format!("{} %", part / 10_000) } else { format!("{part} ppm") };
    let how = match ppm {
        0 => "at the correct rate".into(),
        1.. => format!("{share} fast"),
        _ => format!("{share} slow"),
    };
    format!("the clock of {node} {runs} {how}")
}

/// Describes a clock speed: `the clock of n2 runs at 70 % of the true speed`. `ending` is the verb's suffix.
fn clock_speed(node: &str, ending: &str, percent: u8) -> String {
    match percent.min(crate::base::action::CLOCK_SPEED_MAX_PERCENT) {
        0 => format!("the clock of {node} stand{ending} still"),
        percent => format!("the clock of {node} run{ending} at {} % of the true speed", u32::from(percent)),
    }
}

/// Formats an operation with its arguments: `put x 3`.
pub(super) fn call(operation: u8, args: &[u64], operations: &'static [OperationSpec]) -> String {
    let declared = operations.get(usize::from(operation)).and_then(|spec| spec.declared_phrase(args));
    declared.unwrap_or_else(|| plain_call(operation, args, operations))
}

/// Like [`call`], but begins with the verb of the operation's button if that is one word: `write x 1` for `put x 1`.
fn titled_call(operation: u8, args: &[u64], operations: &'static [OperationSpec]) -> String {
    let text = call(operation, args, operations);
    let spec = operations
        .get(usize::from(operation))
        .filter(|spec| !spec.title.contains(' ') && spec.verb.is_none());
    match spec.and_then(|spec| Some((spec.title, text.strip_prefix(spec.id)?))) {
        Some((title, arguments)) => title.to_lowercase() + arguments,
        None => text,
    }
}

/// Like [`call`], but ignores a program's verb and words, so that the text starts with the operation's id.
pub(super) fn plain_call(operation: u8, args: &[u64], operations: &[OperationSpec]) -> String {
    let Some(spec) = operations.get(usize::from(operation)) else { return "operation".into() };
    let args = spec.args.iter().zip(args).map(|(arg, value)| match (arg.id, value) {
        (AT, 0) => String::new(),
        (AT, _) => format!(" via {}", arg.show_plain(*value)),
        _ => format!(" {}", arg.show_plain(*value)),
    });
    spec.id.to_owned() + &args.collect::<String>()
}

/// Returns the argument that formats an operation's result: its own `value`, or else the first free-form `value` of any
/// operation.
pub(super) fn answer_spec(
    spec: &OperationSpec,
    operations: &'static [OperationSpec],
) -> Option<&'static ArgSpec> {
    let value = |args: &'static [ArgSpec]| args.iter().find(|arg| arg.id == "value");
    let written = || operations.iter().filter_map(|spec| value(spec.args)).find(|arg| arg.is_written());
    value(spec.args).or_else(written)
}

/// Formats an operation's outcome: `ok 3`, `failed`.
pub(super) fn outcome(outcome: &Outcome, operation: u8, operations: &'static [OperationSpec]) -> String {
    let value = operations.get(usize::from(operation)).and_then(|spec| answer_spec(spec, operations));
    let show = |answer: &u64| value.map_or_else(|| answer.to_string(), |arg| arg.show_plain(*answer));
    match outcome {
        Outcome::Fail => "failed".into(),
        Outcome::Ok(values) => {
            let values = values.iter().map(|answer| format!(" {}", show(answer)));
            "ok".to_owned() + &values.collect::<String>()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(command: &Command) -> [String; 2] {
        let roster = ["n1", "n2"].map(Member::server);
        let none = &[];
        [
            command_sentence(command, &roster, none, |_| None).plain(),
            command_title(command, "", &roster, none),
        ]
    }

    #[test]
    fn the_label_of_an_operation_names_several_numbers() {
        use crate::base::member::MemberKind;
        use crate::spec::operation::OperationKind;
        const ARGS: &[ArgSpec] = &[ArgSpec::number("key", 9, 0), ArgSpec::number("value", 9, 0)];
        const WRITE: OperationSpec = OperationSpec {
            id: "write",
            title: "Write",
            on: MemberKind::Server,
            kind: OperationKind::Write,
            args: ARGS,
            ..OperationSpec::DEFAULT
        };
        let command = Command::Operate { node: NodeId(0), operation: 0, args: vec![0, 1] };
        assert_eq!(command_label(&command, &[WRITE]).unwrap(), "user: write key 0, value 1");
    }

    #[test]
    fn a_link_command_describes_the_new_profile() {
        let (n1, n2) = (Some(NodeId(0)), Some(NodeId(1)));
        let link = |from, to, profile| texts(&Command::Link { from, to, profile });
        assert_eq!(
            link(None, None, LinkProfile::constant(15_000)),
            ["From now on messages take 15 ms", "let messages take 15 ms"]
        );
        let poor = LinkProfile {
            latency: Latency(vec![(1, Shape::Uniform { min_us: 10_000, max_us: 20_500 })]),
            loss_permille: 50,
            duplicate_permille: 15,
            fifo: true,
            spacing_us: 0,
        };
        assert_eq!(
            link(n1, n2, poor)[0],
            "From now on messages from n1 to n2 take 10 ms to 20.5 ms, in the order they were sent, 5 % are lost, 1.5 % arrive twice"
        );
    }

    #[test]
    fn a_clock_command_describes_the_amount() {
        let node = NodeId(1);
        assert_eq!(
            texts(&Command::ClockJump { node, by_us: -5_000 })[0],
            "A clock jump sets the clock of n2 back by 5 ms"
        );
        assert_eq!(
            texts(&Command::ClockDrift { node, ppm: 50_000 })[0],
            "From now on the clock of n2 runs 5 % fast"
        );
        assert_eq!(
            texts(&Command::ClockDrift { node, ppm: 0 })[1],
            "let the clock of n2 run at the correct rate"
        );
    }
}
