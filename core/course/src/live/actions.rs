//! The few actions that a live cluster always offers. They follow from a system's operations, roles and Byzantine behaviours.

use crate::arguments::default_arguments;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Meta, OperationKind};
use playground_engine::session::{Forecast, Session};
use playground_engine::view::{Frame, Lens, MarkKind, MemberKind, NodeFrame, Status};

/// The roles of a node that the others depend on. If a system has several, the first in this list counts.
const LEADING_ROLES: [&str; 5] = ["leader", "primary", "coordinator", "head", "commander"];
/// The Byzantine behaviour that is chosen if the system has it.
const COMMON_LIE: &str = "equivocates";
/// Maximum number of nodes at which a request is tried.
const PERFORMERS_MAX: usize = 16;

/// An action that needs no selection: it chooses its own nodes and arguments.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MainAction {
    /// Invokes the operation with this index.
    Request(u8),
    /// Makes the leader, or else a server, Byzantine.
    Lie,
    /// Crashes the leader, or else a server.
    Crash,
    /// Separates the leader, a minority of the servers and the first client from the other nodes.
    Partition,
    /// Undoes all crashes, pauses, lies and partitions.
    Repair,
}

impl MainAction {
    /// Returns the three to five main actions of a system.
    pub fn of(meta: &Meta) -> Vec<Self> {
        let first = |kind| (0..).zip(meta.operations).find(|(_, spec)| spec.kind == kind).map(|(at, _)| at);
        let mut requests =
            Vec::from_iter([OperationKind::Write, OperationKind::Read].into_iter().filter_map(first));
        if requests.is_empty() {
            requests.extend(first(OperationKind::Steer));
        }
        let can_lie = !meta.behaviours.is_empty();
        let requests = requests.into_iter().take(if can_lie { 1 } else { 2 }).map(Self::Request);
        requests
            .chain(can_lie.then_some(Self::Lie))
            .chain([Self::Crash, Self::Partition, Self::Repair])
            .collect()
    }

    /// Returns the text of the action's button.
    pub fn label(self, meta: &Meta) -> String {
        let target = leading_role(meta).map_or("a server".into(), |role| format!("the {role}"));
        match self {
            // A Byzantine protocol orders reads and writes alike, so one button stands for both.
            Self::Request(_) if !meta.behaviours.is_empty() => "Send a request".into(),
            Self::Request(operation) => match &meta.operations[usize::from(operation)] {
                spec if matches!(spec.id, "put" | "puts") && spec.title == "Put" => "Write".into(),
                spec if spec.id == "get" => "Read".into(),
                // The button has no argument to follow the preposition.
                spec => spec.title.trim_end_matches(" of").into(),
            },
            Self::Lie => format!("Make {target} lie"),
            Self::Crash => format!("Crash {target}"),
            Self::Partition => "Partition".into(),
            Self::Repair => "Repair".into(),
        }
    }

    /// Returns whether the action is offered in `frame`. *Repair* is offered only while something is broken.
    pub fn is_offered(self, frame: &Frame) -> bool {
        self != Self::Repair || !repairs(frame).is_empty()
    }

    /// Returns the action's commands at the current step.
    ///
    /// # Errors
    /// The action is not possible now. The error is the reason, as a clause.
    pub fn commands(self, session: &dyn Session) -> Result<Vec<Command>, String> {
        let frame = session.frame(&Lens::BARE);
        let fault = match self {
            Self::Request(operation) => return Ok(vec![request(session, &frame, operation)?]),
            Self::Partition => return Ok(vec![partition(session, &frame)?]),
            Self::Repair => return Ok(repairs(&frame)),
            Self::Crash => Command::Crash(target(session, &frame)?.id),
            Self::Lie => lie(session.meta(), target(session, &frame)?)?,
        };
        // In an idle cluster or a Byzantine protocol, the servers notice a faulty leader only during a request.
        let is_unnoticed = frame.next_at.is_none() || !session.meta().behaviours.is_empty();
        let needs_request = is_unnoticed && leading_role(session.meta()).is_some();
        let first_request = match Self::of(session.meta())[0] {
            Self::Request(operation) if needs_request => request(session, &frame, operation).ok(),
            _ => None,
        };
        // A coordinator must start its transaction before it crashes.
        Ok(match (&fault, first_request) {
            (Command::Crash(crashed), Some(own @ Command::Operate { node, .. })) if node == *crashed => {
                vec![own, fault]
            }
            (_, first_request) => [fault].into_iter().chain(first_request).collect(),
        })
    }
}

fn leading_role(meta: &Meta) -> Option<&'static str> {
    LEADING_ROLES.into_iter().find(|role| meta.roles.contains(role))
}

/// Returns the running leader that was elected last. In a system without that role, returns a running replica.
fn target<'a>(session: &dyn Session, frame: &'a Frame) -> Result<&'a NodeFrame, String> {
    let is_running = |node: &&NodeFrame| node.status == Status::Up;
    let Some(role) = leading_role(session.meta()) else {
        return replicas(frame).into_iter().find(is_running).ok_or_else(|| "no server is running".into());
    };
    let elections =
        session.marks().iter().filter(|mark| mark.kind == MarkKind::Elected && mark.step <= frame.step);
    let elected_at =
        |node: &&NodeFrame| elections.clone().rfind(|mark| mark.node == Some(node.id)).map(|mark| mark.step);
    let leaders = frame.nodes.iter().filter(is_running).filter(|node| node.view.role == role);
    leaders.max_by_key(elected_at).ok_or_else(|| format!("there was no {role} at that moment"))
}

/// Returns the largest group of servers, such as the acceptors of Paxos.
fn replicas(frame: &Frame) -> Vec<&NodeFrame> {
    let mut servers = Vec::from_iter(frame.nodes.iter().filter(|node| node.kind == MemberKind::Server));
    servers.sort_by_key(|node| node.band);
    let groups = servers.chunk_by(|one, other| one.band == other.band);
    groups.max_by_key(|group| group.len()).unwrap_or_default().to_vec()
}

/// Returns an operation with useful arguments, at a node that can start it at once if such a node exists.
///
/// The first client writes and the last client reads, so a [partition] separates the two.
/// Among servers the leader comes first. In a system without a leader, the servers take turns.
fn request(session: &dyn Session, frame: &Frame, operation: u8) -> Result<Command, String> {
    let spec = &session.meta().operations[usize::from(operation)];
    let mut nodes =
        Vec::from_iter(frame.nodes.iter().filter(|node| node.kind == spec.on && node.status == Status::Up));
    let leader = leading_role(session.meta());
    if spec.kind == OperationKind::Read {
        nodes.reverse();
    } else if leader.is_some() {
        nodes.sort_by_key(|node| Some(node.view.role) != leader);
    } else if spec.on == MemberKind::Server && !nodes.is_empty() {
        let commands = session.recipe_here().commands;
        let requests = commands.iter().filter(|(_, command)| matches!(command, Command::Operate { .. }));
        let turn = requests.count() % nodes.len();
        nodes.rotate_left(turn);
    }
    let (mut queued, mut first_reason) = (None, None);
    for node in nodes.into_iter().take(PERFORMERS_MAX).map(|node| node.id) {
        let mut args = default_arguments(session, node, operation);
        // The client may not know its leader yet, and would spend its timeouts on servers that it cannot reach.
        let is_near =
            |other: &&NodeFrame| frame.cuts.iter().all(|cut| (cut.from, cut.to) != (node, other.id));
        let near_leader = frame.nodes.iter().filter(is_near).find(|other| Some(other.view.role) == leader);
        if let Some((index, value)) =
            near_leader.filter(|_| !frame.cuts.is_empty()).and_then(|own| spec.at(&own.name))
        {
            args[index] = value;
        }
        let command = Command::Operate { node, operation, args };
        match forecast(session, &command) {
            Forecast::Acts => return Ok(command),
            Forecast::Waits(_) => queued = queued.or(Some(command)),
            Forecast::Fails(reason) => first_reason = first_reason.or(Some(reason)),
        }
    }
    // Without a leader, the first refusal comes from a server that the user has not chosen.
    let no_leader =
        leader.filter(|_| spec.on == MemberKind::Server).and_then(|_| target(session, frame).err());
    queued.ok_or_else(|| {
        no_leader.or(first_reason).unwrap_or_else(|| "no node that could start it is running".into())
    })
}

fn forecast(session: &dyn Session, command: &Command) -> Forecast {
    let refusal = match session.check(command) {
        Ok(()) => session.timeline().misfit(command),
        Err(refusal) => Some(refusal.told(&|id| session.name(id))),
    };
    refusal.map_or_else(|| session.forecast(command), Forecast::Fails)
}

fn lie(meta: &Meta, node: &NodeFrame) -> Result<Command, String> {
    if node.behaviour.is_some() {
        return Err(format!("{} is lying already", node.name));
    }
    let common = (1..).zip(meta.behaviours).find(|(_, behaviour)| behaviour.name == COMMON_LIE);
    Ok(Command::Byzantine { node: node.id, behaviour: common.map_or(1, |(number, _)| number) })
}

fn partition(session: &dyn Session, frame: &Frame) -> Result<Command, String> {
    if !frame.cuts.is_empty() {
        return Err("the network is partitioned already".into());
    }
    let replicas = replicas(frame);
    let first_server = frame.nodes.iter().find(|node| node.kind == MemberKind::Server);
    let leader = leading_role(session.meta()).and_then(|_| target(session, frame).ok()).or(first_server);
    let mut minority = Vec::from_iter(leader.map(|node| node.id));
    // Neighbours of the leader keep the partition's line short.
    let start = replicas.iter().position(|node| minority.contains(&node.id)).unwrap_or(0);
    let count = replicas.len().saturating_sub(1) / 2;
    minority.extend(replicas.iter().cycle().skip(start).take(count).map(|node| node.id));
    minority.extend(frame.nodes.iter().find(|node| node.kind == MemberKind::Client).map(|node| node.id));
    let (from, to): (Vec<NodeId>, Vec<NodeId>) =
        frame.nodes.iter().map(|node| node.id).partition(|id| minority.contains(id));
    // A single server is separated from its clients.
    let (from, to) = if to.is_empty() { (from[..1].to_vec(), from[1..].to_vec()) } else { (from, to) };
    Ok(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose })
}

/// Returns the commands that heal the network, and make every node run and follow the protocol.
fn repairs(frame: &Frame) -> Vec<Command> {
    let mut commands = Vec::from_iter((!frame.cuts.is_empty()).then_some(Command::HealAll));
    for node in &frame.nodes {
        match node.status {
            Status::Crashed => commands.push(Command::Restart(node.id)),
            Status::Paused => commands.push(Command::Resume(node.id)),
            Status::Up => {}
        }
        commands.extend(node.behaviour.map(|_| Command::Byzantine { node: node.id, behaviour: 0 }));
    }
    commands
}
