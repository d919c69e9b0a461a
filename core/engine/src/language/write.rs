//! Formats a recipe as text. The output of [`write_recipe`] plays back to the same recipe, whatever commands it has.

use super::faults::DISK_COMMANDS;
use super::messages::ordinal_text;
use super::operations::{preposition, verb};
use super::resolve::{Resolver, bare_frame};
use super::selector::Cast;
use super::{Aliases, links, regions};
use crate::base::action::{CLOCK_SPEED_MAX_PERCENT, Command, CutFate, Ways};
use crate::base::duration::time_text;
use crate::base::id::{MessageId, NodeId};
use crate::run::meta::{Meta, Origin};
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::session::Session;
use crate::spec::operation::OperationSpec;
use crate::spec::param::node_numbers;
use crate::spec::verb::third_person;
use crate::view::Lens;

/// Writes a recipe as a whole run text. `session` is the same run at step 0, without commands.
pub(crate) fn write_recipe(
    mut session: Session,
    recipe: &Recipe,
    opens_at: u64,
) -> Result<String, OpenError> {
    let begins = session.recipe();
    let mut writer = Writer::new(&session);
    writer.line(&format!("protocol {}", begins.protocol));
    let params = session.meta().params.iter().filter_map(|spec| {
        let changed = begins.params.iter().find(|(id, _)| id == spec.id).map(|(_, value)| *value);
        // The number of given rows takes the place of the default size.
        let value = match begins.given.len() as u64 {
            rows @ 1.. if spec.id == node_numbers::SIZE => {
                Some(changed.unwrap_or(spec.default_value())).filter(|size| *size != rows)?
            }
            _ => changed?,
        };
        Some(spec.setting(value))
    });
    let nodes =
        node_numbers::text_of(&begins.node_numbers).map(|list| format!("{} {list}", node_numbers::NAME));
    let params: Vec<_> = params.chain(nodes).collect();
    if !params.is_empty() {
        writer.line(&format!("with {}", params.join(", ")));
    }
    if let Some(side) = &begins.other_side {
        let parts = side.protocol.iter().chain([&side.settings]).filter(|part| !part.is_empty());
        writer.line(&format!("compare with {}", Vec::from_iter(parts.cloned()).join(", ")));
    }
    if begins.seed != 1 {
        writer.line(&format!("seed {}", begins.seed));
    }
    let row_nodes = writer.given_state(session.meta(), &begins);
    let unnamed = writer.cast.story.pairs.iter().filter(|[original, _]| !row_nodes.contains(original));
    let names = Vec::from_iter(unnamed.map(|[original, name]| {
        let quote = if writer.cast.node_with_original_name(original).is_some() { "" } else { "\"" };
        format!("{quote}{original}{quote} {name}")
    }));
    if !names.is_empty() {
        writer.line(&format!("name {}", names.join(", ")));
    }
    regions::lines(&begins.regions, &writer.cast).iter().for_each(|line| writer.line(line));
    let mut opens_at = Some(opens_at).filter(|step| *step > 0 && *step <= recipe.length);
    for (at, (step, command)) in recipe.commands.iter().enumerate() {
        if let Some(opens_at) = opens_at.take_if(|opens_at| *opens_at <= *step) {
            writer.run_to(&mut session, opens_at);
            writer.line("open here");
        }
        writer.run_to(&mut session, *step);
        let line = writer.command(&session, command);
        writer.line(&line);
        repeat(&mut session, at, command)?;
    }
    if let Some(opens_at) = opens_at {
        writer.run_to(&mut session, opens_at);
        writer.line("open here");
    }
    writer.run_to(&mut session, recipe.length);
    Ok(writer.text)
}

/// Writes each command of a recipe with its time, which makes waits redundant. `session` is the same run at step 0, without commands.
pub(crate) fn write_timed_commands(mut session: Session, recipe: &Recipe) -> Result<String, OpenError> {
    let mut writer = Writer::new(&session);
    for (at, (step, command)) in recipe.commands.iter().enumerate() {
        while session.present() < *step && session.step() {}
        if !matches!(command, Command::Wait { .. }) {
            let now = time_text(session.now().us());
            // Nodes in regions cannot swap names: the nodes of a region that is cut off would no longer be that region.
            let leader = Resolver::of(&session, &Aliases::default()).leader();
            if let Some(leader) = leader.filter(|_| session.regions().is_none()) {
                writer.line(&format!("at {now} call the leader {}", writer.cast.name(leader)));
            }
            writer.line(&format!("at {now} {}", writer.command(&session, command)));
        }
        repeat(&mut session, at, command)?;
    }
    while session.present() < recipe.length && session.step() {}
    writer.line(&format!("until at most {}", time_text(session.now().us())));
    Ok(writer.text)
}

/// Applies the command at index `at` of a recipe.
fn repeat(session: &mut Session, at: usize, command: &Command) -> Result<(), OpenError> {
    let step = session.present();
    let done = session.command(command.clone());
    done.map_err(|refusal| OpenError::Command { position: at + 1, step, why: refusal.to_string() })
}

/// Returns whether `run` with a duration would do nothing but wait.
fn is_idle_for(session: &Session, duration_us: u64) -> bool {
    let is_idle = session.next_at().is_none_or(|next| next.since(session.now()) > duration_us);
    is_idle && duration_us > 0 && !session.frame(&Lens::BARE).manual
}

struct Writer {
    cast: Cast,
    text: String,
}

impl Writer {
    fn new(session: &Session) -> Self {
        Self { cast: Cast::new(session), text: String::new() }
    }

    fn line(&mut self, line: &str) {
        self.text += line;
        self.text += "\n";
    }

    /// Writes the given state, if there is one. Returns the original names of the rows' nodes, which need no `name` line.
    fn given_state(&mut self, meta: &Meta, begins: &Recipe) -> Vec<String> {
        let Some(spec) = meta.given.filter(|_| !begins.given.is_empty()) else { return vec![] };
        let nodes = Vec::from_iter((1..=begins.given.len()).map(|number| format!("{}{number}", spec.prefix)));
        self.line("given");
        for (node, row) in nodes.iter().zip(&begins.given) {
            self.line(format!("{}: {row}", self.cast.story.rename_text(node)).trim_end());
        }
        nodes
    }

    /// Runs to a step and writes an `until` line. It gives the time, which is easier to read, unless that is ambiguous.
    fn run_to(&mut self, session: &mut Session, step: u64) {
        if session.present() >= step {
            return;
        }
        while session.present() < step && session.step() {}
        let now = session.now();
        let is_last_then = session.next_at().is_none_or(|next| now < next);
        self.line(&if is_last_then {
            format!("until {}", time_text(now.us()))
        } else {
            format!("until step {step}")
        });
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<_> = nodes.iter().map(|node| self.cast.name(*node)).collect();
        if names.is_empty() { "nobody".into() } else { names.join(", ") }
    }

    fn command(&self, session: &Session, command: &Command) -> String {
        let name = |node: &NodeId| self.cast.name(*node);
        match command {
            Command::Deliver(id) => format!("deliver {}", self.message(session, *id)),
            Command::Drop(id) => format!("drop {}", self.message(session, *id)),
            Command::Duplicate(id) => format!("copy {}", self.message(session, *id)),
            Command::Delay { message, by_us } => {
                format!("delay {} by {}", self.message(session, *message), time_text(*by_us))
            }
            Command::Fire { node, timer } => {
                let frame = bare_frame(session);
                let timers = frame.nodes.get(node.index()).map_or(&[][..], |node| &node.timers);
                let label = timers.get(usize::from(*timer)).map(|timer| timer.label);
                let first = timers.iter().position(|timer| Some(timer.label) == label);
                match label.filter(|_| first == Some(usize::from(*timer))) {
                    Some(label) => format!("fire {} {label}", name(node)),
                    None => format!("fire {} timer {}", name(node), u16::from(*timer) + 1),
                }
            }
            Command::Crash(node) => format!("crash {}", name(node)),
            Command::Restart(node) => format!("restart {}", name(node)),
            Command::Pause(node) => format!("pause {}", name(node)),
            Command::Resume(node) => format!("resume {}", name(node)),
            Command::Cut { from, to, ways, fate } => {
                let holding = if *fate == CutFate::Hold { " holding messages" } else { "" };
                format!("cut {}{holding}", self.sides(from, to, *ways))
            }
            Command::Heal { from, to, ways } => format!("heal {}", self.sides(from, to, *ways)),
            Command::HealAll => "heal".into(),
            // A `wait` would end at the first timer that an edit adds to the program.
            Command::Wait { by_us }
                if session.meta().origin == Origin::UserProgram && is_idle_for(session, *by_us) =>
            {
                format!("run {}", time_text(*by_us))
            }
            Command::Wait { by_us } => format!("wait {}", time_text(*by_us)),
            Command::Link { from, to, profile } => {
                let end = |word: &str, node: &Option<NodeId>| {
                    node.map(|node| format!("{word} {} ", self.cast.name(node))).unwrap_or_default()
                };
                format!("links {}{}{}", end("from", from), end("to", to), links::text(profile))
            }
            Command::ClockJump { node, by_us } => {
                let back = if *by_us < 0 { "back " } else { "" };
                format!("clock of {} jumps {back}{}", name(node), time_text(by_us.unsigned_abs()))
            }
            // The kernel clamps a higher speed, which the parser would refuse.
            Command::ClockSpeed { node, percent } => {
                format!("clock of {} runs at {} %", name(node), CLOCK_SPEED_MAX_PERCENT.min(*percent))
            }
            Command::ClockDrift { node, ppm: 0 } => format!("clock of {} runs right", name(node)),
            Command::ClockDrift { node, ppm } => {
                let how = if *ppm < 0 { "slow" } else { "fast" };
                format!("clock of {} runs {} ppm {how}", name(node), ppm.saturating_abs())
            }
            Command::Byzantine { node, behaviour } => {
                let behaviours = session.meta().behaviours;
                let behaviour = usize::from(*behaviour).checked_sub(1).and_then(|at| behaviours.get(at));
                format!("{} now {}", name(node), behaviour.map_or("honest", |behaviour| behaviour.name))
            }
            Command::Disk { node, action } => {
                let text =
                    DISK_COMMANDS.iter().find(|(_, known)| known == action).map_or("", |(text, _)| text);
                format!("disk of {} {text}", name(node))
            }
            Command::Manual(true) => "by hand".into(),
            Command::Manual(false) => "by itself".into(),
            Command::Operate { node, operation, args } => {
                let spec = self.cast.operations.get(usize::from(*operation));
                spec.map(|spec| format!("{} {}", name(node), operation_text(spec, args))).unwrap_or_default()
            }
            Command::Reseed(seed) => format!("reseed {seed}"),
            Command::Answer { node, answers } => {
                let answers: Vec<_> = answers.iter().map(u32::to_string).collect();
                format!("{} will choose {}", name(node), answers.join(", ")).trim_end().into()
            }
        }
    }

    fn sides(&self, from: &[NodeId], to: &[NodeId], ways: Ways) -> String {
        let arrow = if ways == Ways::Both { "|" } else { "->" };
        format!("{} {arrow} {}", self.names(from), self.names(to))
    }

    /// Formats a message in flight by its link and kind, with an ordinal if it is not the oldest such message.
    fn message(&self, session: &Session, id: MessageId) -> String {
        let frame = bare_frame(session);
        let Some(flight) = frame.flights.iter().find(|flight| flight.id == id) else {
            return format!("message {}", id.0);
        };
        let what = (flight.from, flight.to, flight.kind);
        let alike = frame.flights.iter().filter(|other| (other.from, other.to, other.kind) == what);
        let place = match alike.take_while(|other| other.id != id).count() {
            0 => String::new(),
            nth => ordinal_text(nth) + " ",
        };
        let kind = session.meta().messages[usize::from(flight.kind)].code;
        format!("{place}{} -> {} {kind}", self.cast.name(flight.from), self.cast.name(flight.to))
    }
}

/// Formats an operation with its arguments: `puts x 3 via n2`.
fn operation_text(spec: &'static OperationSpec, args: &[u64]) -> String {
    if let Some(phrase) = spec.declared_phrase(args).filter(|_| spec.verb.is_some()) {
        return third_person(&phrase);
    }
    let args = spec.args.iter().zip(args).map(|(arg, value)| {
        let name = preposition(arg);
        // Other argument names would not read as a sentence.
        let name = if ["via", "to", "by"].contains(&name) { format!("{name} ") } else { String::new() };
        format!(" {name}{}", arg.show(*value))
    });
    verb(spec) + &args.collect::<String>()
}
