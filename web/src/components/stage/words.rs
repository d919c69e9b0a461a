//! The words of the stage: what stands beside a node and what a screen reader hears of a node or a message.

use crate::decode::has;
use crate::scene::Scene;
use playground_core::id::NodeId;
use playground_core::view::{FlightFate, FlightFrame, LogView, MemberKind, NodeFrame, Panel, Status};

/// A node's name; its number if there is no such node.
pub fn name(scene: &Scene, id: NodeId) -> String {
    scene.frame.nodes.get(id.index()).map_or_else(|| id.to_string(), |node| node.name.clone())
}

/// The log drawn beside a node: its first.
pub fn log(node: &NodeFrame) -> Option<&LogView> {
    node.view.panels.iter().find_map(|panel| match panel {
        Panel::Log(log) => Some(log),
        _ => None,
    })
}

/// A log's commit index, if it flies such a flag; of slots one says that they are chosen.
pub fn committed(log: &LogView) -> Option<u64> {
    let says = |label: &str| label.starts_with("commit") || label == "chosen";
    log.flags.iter().find(|flag| says(flag.label)).map(|flag| flag.index)
}

/// A log in a word: how many entries, and up to where they are committed.
pub fn log_word(log: &LogView) -> String {
    match committed(log) {
        Some(index) => format!("{} ✓{index}", log.last_index),
        // A number alone could mean anything.
        None => format!("log {}", log.last_index),
    }
}

/// The line under a node, of at most so many letters: its role, what is unusual about it, and its count of answers.
pub fn role_line(node: &NodeFrame, letters_max: usize) -> String {
    let role = node.view.role;
    // Wrong about itself: it says what it takes for true.
    if let Some(belief) = node.view.belief.as_ref().filter(|_| node.status == Status::Up) {
        return ["“", &node.say(&belief.thinks), "”"].concat();
    }
    let mut line = match node.status {
        Status::Crashed => return "crashed".into(),
        Status::Paused if node.waiting > 0 => format!("{role}, paused, {} wait", node.waiting),
        Status::Paused => format!("{role}, paused"),
        Status::Up => match node.behaviour {
            Some(_) => format!("{role}, lies"),
            None => role.to_string(),
        },
    };
    if line.chars().count() > letters_max && node.status == Status::Paused {
        line = if node.waiting > 0 { format!("paused, {} wait", node.waiting) } else { "paused".into() };
    }
    if let Some(quorum) = &node.view.quorum {
        let short = [&line, " · ", &quorum.short()].concat();
        let long = if has(&short, '+') { short.clone() } else { short.replace('/', " of ") };
        let tight = [&line, " ", &quorum.short()].concat();
        // That a square is a client is said elsewhere, its count of replies is not.
        let alone = if node.kind == MemberKind::Client { quorum.short() } else { tight.clone() };
        if let Some(fits) =
            [long, short, tight, alone].into_iter().find(|text| text.chars().count() <= letters_max)
        {
            line = fits;
        }
    }
    line
}

/// The label of a node for screen readers: `n3, leader, term 3, 5 log entries, 4 committed`.
pub fn describe_node(node: &NodeFrame) -> String {
    // A protocol may call what has crashed by its role, or just crashed.
    let role = if node.status == Status::Crashed { "crashed" } else { node.view.role };
    let mut parts = vec![node.name.clone(), role.to_string()];
    if node.status == Status::Paused {
        parts.push("paused".into());
    }
    if let Some(behaviour) = node.behaviour {
        parts.push(format!("Byzantine: {behaviour}"));
    }
    if let Some(headline) = &node.view.headline {
        parts.push([headline.label, " ", &node.headline()].concat());
    }
    if let Some(quorum) = &node.view.quorum {
        parts.push([&quorum.purpose, ": ", &quorum.told()].concat());
    }
    if let Some(log) = log(node) {
        parts.push(counted(log.last_index as usize, "log entry"));
        if let Some(index) = committed(log) {
            parts.push(format!("{index} committed"));
        }
    }
    if node.waiting > 0 {
        let wait = if node.waiting == 1 { " waits" } else { " wait" };
        parts.push([&counted(node.waiting, "message"), wait, " at its door"].concat());
    }
    if let Some(belief) = &node.view.belief {
        let [thinks, truth] = [&belief.thinks, &belief.truth].map(|value| node.say(value));
        parts.push(["wrongly believes “", &thinks, "”: ", &truth].concat());
    }
    parts.join(", ")
}

/// The label of a message for screen readers: `RequestVote #17 from n1 to n2, term 2, will be lost`.
pub fn describe_flight(scene: &Scene, flight: &FlightFrame) -> String {
    let kind = scene.meta.messages.get(usize::from(flight.kind)).map_or("message", |kind| kind.name);
    let fate = match flight.fate {
        FlightFate::Arrives => "",
        FlightFate::Dies { at_cut: true, .. } => ", is lost at the cut",
        FlightFate::Dies { .. } => ", is lost on the way",
        FlightFate::HeldByHand => ", waits for a hand",
        FlightFate::HeldAtCut => ", waits at the cut",
        FlightFate::HeldAtDoor => ", waits at the door",
        FlightFate::HeldAtDisk => ", waits for the disk",
    };
    let (from, to) = (name(scene, flight.from), name(scene, flight.to));
    let copy = flight.copy_of.map_or_else(String::new, |id| format!(", a copy of {id}"));
    let forged = if flight.forged { ", forged" } else { "" };
    format!("{kind} {} from {from} to {to}, {}{forged}{copy}{fate}", flight.id, flight.summary)
}

/// A number with its noun: `1 step`, `2 steps`, `3 entries`.
pub fn counted(count: usize, noun: &str) -> String {
    let noun = match noun.strip_suffix('y') {
        _ if count == 1 => noun.to_owned(),
        Some(stem) => [stem, "ies"].concat(),
        None => [noun, "s"].concat(),
    };
    [&count.to_string(), " ", &noun].concat()
}

/// About how wide a text of 13 pixels is.
pub fn width(text: &str) -> f64 {
    text.chars().count() as f64 * 7.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::action::Command;
    use playground_core::id::NodeId;
    use playground_core::registry::catalogue;
    use playground_core::view::Lens;

    #[test]
    fn nouns_agree_with_their_number() {
        let counts = [0, 1, 2].map(|count| [counted(count, "step"), counted(count, "log entry")].join(", "));
        assert_eq!(counts, ["0 steps, 0 log entries", "1 step, 1 log entry", "2 steps, 2 log entries"]);
    }

    #[test]
    fn what_has_crashed_is_called_so_once() {
        for entry in catalogue() {
            let mut session = entry.scenario(entry.scenarios[0].id).unwrap().session;
            let command = Command::Crash(NodeId(0));
            if session.command(command).is_ok() {
                let told = describe_node(&session.frame(&Lens::default()).nodes[0]);
                assert_eq!(told.matches("crashed").count(), 1, "{}: {told}", entry.meta.slug);
            }
        }
    }
}
