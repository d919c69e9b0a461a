//! Formats the output of a script's lines: the rules that fired with their guards, the messages sent, and `show`.

use super::condition::log_of;
use super::resolve::bare_frame;
use super::statement::Shown;
use crate::base::id::{NodeId, OperationId};
use crate::base::member::MemberKind;
use crate::base::value::Phrase;
use crate::run::session::{Answers, Session};
use crate::view::{CellState, DiskState, Fact, FlightFrame, Frame, Lens, NodeFrame, Panel, Status};

/// Describes the last step: the rules that fired, their guards, and the messages sent.
pub(super) fn last_step(session: &Session) -> String {
    let frame = bare_frame(session);
    let Some(step) = &frame.last else { return String::new() };
    let mut text = String::new();
    for why in step.shown_whys(session.meta().is_built_in_program()) {
        text += &format!("{} — {}\n", why.sentence.plain(), why.section);
        for guard in &why.guards {
            text += &format!("  {} {}\n", if guard.holds { "✓" } else { "✗" }, guard.text);
        }
    }
    let sent = frame.flights.iter().filter(|flight| step.sent.contains(&flight.id));
    text + &sent.map(|flight| format!("  {}\n", line(session, &frame, flight))).collect::<String>()
}

/// Describes a message that was just delivered and the rules that it fired, without guards. `before` is the frame before
/// delivery.
pub(super) fn delivery(session: &Session, before: &Frame, flight: &FlightFrame) -> String {
    let whys = last_step(session);
    let whys = whys.lines().filter(|line| !line.starts_with(' ')).map(|line| format!("  {line}\n"));
    line(session, before, flight) + "\n" + &whys.collect::<String>()
}

/// Describes the last answer at each node of a program. Each line comes with the id of its request.
pub(super) fn answers(session: &Session) -> Vec<(OperationId, String)> {
    let answers = Answers::of(session);
    let members = session.names.roster.iter().enumerate();
    members
        .filter_map(|(index, member)| {
            let (id, text) = session.last_answer(NodeId::at(index))?;
            // An indefinite error leaves its request open, and a later request may be open too.
            let state = if answers.is_answered(NodeId::at(index)) {
                "is answered"
            } else {
                "has a reply, but a request's outcome is still unknown"
            };
            Some((id, format!("{} {state}: {text}\n", member.name)))
        })
        .collect()
}

/// Formats a message: `n1->n2 RV: term 1, last entry (0,0)`.
fn line(session: &Session, frame: &Frame, flight: &FlightFrame) -> String {
    let name = |node: NodeId| &frame.nodes[node.index()].name;
    let code = session.meta().messages[usize::from(flight.kind)].code;
    format!("{}->{} {code}: {}", name(flight.from), name(flight.to), flight.summary)
}

/// Lists up to 12 of the messages in flight, in one line.
pub(super) fn in_flight(session: &Session) -> String {
    let frame = bare_frame(session);
    let named = |flight| line(session, &frame, flight).split(':').next().unwrap_or_default().to_owned();
    let text: Vec<_> = frame.flights.iter().take(12).map(named).collect();
    match frame.flights.len() {
        0 => "there is none".into(),
        count if count > text.len() => {
            format!("there are {}, and {} more", text.join(", "), count - text.len())
        }
        _ => format!("there are {}", text.join(", ")),
    }
}

/// Returns the output of a `show` line.
///
/// `nodes` are those that the line names.
pub(super) fn show(session: &mut Session, shown: &Shown, nodes: &[NodeId]) -> String {
    let mut frame = session.frame(&Lens { log_entries_max: 64, log_from: Some(1), panels: true });
    for node in nodes {
        if matches!(shown, Shown::Nodes(_)) {
            session.inspect(&mut frame.nodes[node.index()]);
        }
        frame.nodes[node.index()].view.panels.extend(session.answer_panel(*node));
    }
    let nodes = nodes.iter().map(|node| &frame.nodes[node.index()]);
    let is_program = session.meta().is_program();
    match shown {
        Shown::Logs => logs(&frame),
        Shown::LogsOf(_) => nodes.map(|node| log_line(node) + "\n").collect(),
        Shown::Nodes(selector) if selector.is_one_name() => {
            nodes.map(|node| state(node, is_program)).collect()
        }
        Shown::Nodes(_) => nodes.map(|node| format!("{} {}", node.name, state(node, is_program))).collect(),
        Shown::Messages if frame.flights.is_empty() => "no message is in flight\n".into(),
        Shown::Messages => frame.flights.iter().map(|flight| line(session, &frame, flight) + "\n").collect(),
        Shown::Sent(since) => sent(session, since.unwrap_or(0)),
        Shown::Properties => findings(session),
        Shown::Figures => figures(session),
    }
}

/// Formats the number of messages that were sent after step `since`, and below it the number of each kind.
fn sent(session: &Session, since: u64) -> String {
    let (meta, counts) = (session.meta(), session.sent_since(since));
    let mut text = format!("messages sent since step {since}: {}\n", counts.iter().sum::<u64>());
    for (kind, count) in meta.messages.iter().zip(counts).filter(|(_, count)| *count > 0) {
        text += &format!("  {}: {count}\n", meta.shown_name(kind.name));
    }
    text
}

/// Formats each figure's title, with its description and its conclusion indented below.
fn figures(session: &mut Session) -> String {
    let mut text = String::new();
    for figure in session.figures() {
        text += &format!("{}\n", figure.title);
        for line in figure.describe().iter().chain([&figure.conclusion]).filter(|line| !line.is_empty()) {
            text += &format!("  {line}\n");
        }
    }
    if text.is_empty() { "there is no figure at this step\n".into() } else { text }
}

/// Formats each server's role, term and log. `?` marks an entry that it does not know to be decided, `!` one that conflicts with
/// the decided log.
fn logs(frame: &Frame) -> String {
    let servers = frame.nodes.iter().filter(|node| node.kind == MemberKind::Server);
    servers.map(|node| log_line(node) + "\n").collect()
}

/// Returns a node's role, marked if the node is crashed or paused and the role does not say so.
pub(super) fn role(node: &NodeFrame) -> String {
    role_text(&node.view.role, node.status)
}

/// Formats a role, with the status unless the node is up.
pub(super) fn role_text(role: &str, status: Status) -> String {
    match status {
        Status::Paused => format!("{role} (paused)"),
        Status::Crashed if role != "crashed" => format!("{role} (crashed)"),
        Status::Up | Status::Crashed => role.into(),
    }
}

/// Replaces each node's name in a text by the name that `call` has given it. `name_owners` holds, for each name, the node that
/// has it.
pub(super) fn renamed(session: &Session, name_owners: &[NodeId], text: &str) -> String {
    if name_owners.is_empty() {
        return text.into();
    }
    let roster = &session.names.roster;
    let pieces = text.split_inclusive(|letter: char| !letter.is_ascii_alphanumeric());
    pieces
        .flat_map(|piece| {
            let word = piece.trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric());
            let name = name_owners.iter().position(|node| roster[node.index()].name == word);
            [name.map_or(word, |at| &roster[at].name), &piece[word.len()..]]
        })
        .collect()
}

fn log_line(node: &NodeFrame) -> String {
    let term = node.view.headline.as_ref().map_or(String::new(), |fact| labelled(node, fact));
    let Some(log) = log_of(&node.view) else { return format!("{} {}: {term}", node.name, role(node)) };
    let cells = log.cells.iter().map(|cell| {
        let state = match cell.state {
            CellState::Committed => "",
            CellState::Uncommitted | CellState::Unaware => "?",
            CellState::Doomed | CellState::Betrayed => "!",
            CellState::Gap => return " [gap]".into(),
        };
        format!(" [{} {}]{state}", cell.term, cell.text)
    });
    format!("{} {} in {term}:{}", node.name, role(node), cells.collect::<String>())
}

/// Formats a node's role and panels, except its log.
fn state(node: &NodeFrame, is_program: bool) -> String {
    let panels = node.view.panels.iter().map(|panel| match panel {
        Panel::Facts { title, facts, .. } => {
            let facts: Vec<_> = facts.iter().map(|fact| labelled(node, fact)).collect();
            format!("{title}: {}\n", facts.join(", "))
        }
        Panel::Table { title, columns, rows, .. } => {
            // A program's cells are free text, so a space may not be enough to tell the columns apart.
            let has_spaces = is_program && rows.iter().flatten().any(|cell| node.say(cell).contains(' '));
            let cell_gap = if has_spaces { " | " } else { " " };
            let row_gap = if has_spaces { "; " } else { ", " };
            let row =
                |row: &Vec<Phrase>| row.iter().map(|cell| node.say(cell)).collect::<Vec<_>>().join(cell_gap);
            let rows: Vec<_> = rows.iter().map(row).collect();
            format!("{title} ({}): {}\n", columns.join(cell_gap), rows.join(row_gap))
        }
        Panel::Quorum(ring) => format!("{}: {}\n", ring.purpose, ring.told()),
        Panel::Log(_) => String::new(),
        Panel::Series(series) => lines(series.title, series.told()),
        Panel::Spans(spans) => lines(spans.title, spans.told()),
        Panel::Graph(graph) => lines(graph.title, graph.told()),
    });
    let disk = match node.disk {
        DiskState::Works => String::new(),
        state => format!("Its disk {}: what is meant for it may not be there.\n", state.words()),
    };
    format!("{}\n{disk}", role(node)) + &panels.collect::<String>()
}

fn labelled(node: &NodeFrame, fact: &Fact) -> String {
    format!("{} {}", fact.label, node.say(&fact.value))
}

fn lines(title: &str, text: Vec<String>) -> String {
    format!("{title}: {}\n", text.join("; "))
}

/// Formats a line for each property that is violated, not guaranteed or undecided, for each anomaly, and for unanswered requests.
fn findings(session: &Session) -> String {
    let findings = session.findings();
    let mut lines = vec![];
    for property in &findings.properties {
        let id = property.id;
        lines.extend(match (property.caveat(), &property.failure) {
            (None, None) => match session.why_undecided(property) {
                Some(why) => Some(format!("{id} is undecided: {why}")),
                None => session.any_world().pending_goal(id).map(|state| format!("{id} goal: {state}")),
            },
            (None, Some(failure)) => Some(format!("{id} is broken: {}", failure.text)),
            (Some(caveat), None) => Some(format!("{id} is not guaranteed here: {caveat}")),
            (Some(caveat), Some(failure)) => {
                Some(format!("{id} is not guaranteed here: {caveat}. It did fail: {failure}"))
            }
        });
    }
    for anomaly in &findings.anomalies {
        lines.push(format!("anomaly, {}: {}. {}", anomaly.spec.title(), anomaly.first, anomaly.note));
    }
    let unanswered = session.describe_unanswered();
    lines.extend(unanswered.map(|text| format!("{}: {text}", Session::UNANSWERED)));
    if findings.properties.iter().all(|property| property.failure.is_none()) {
        lines.push(if lines.is_empty() { "all properties hold" } else { "no property has failed" }.into());
    }
    lines.join("\n") + "\n"
}
