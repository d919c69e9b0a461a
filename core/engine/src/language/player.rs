//! Plays lines on a session. Every intervention is an ordinary user command, which the recipe records.

use super::links::LinkSetting;
use super::notes::{self, Note};
use super::resolve::{Resolver, bare_frame};
use super::selector::Selector;
use super::statement::{Arg, Line, MessageVerb, Moment, NodeVerb, Shown, Statement, TimerName};
use super::words::{Place, quoted};
use super::{Aliases, Doubts, ParseError, STEPS_MAX, WAIT_STEPS_MAX, describe};
use crate::base::action::{Command, CutFate, Ways};
use crate::base::id::{MessageId, NodeId};
use crate::base::suggest::{did_you_mean, folded};
use crate::base::time::Time;
use crate::run::session::Session;
use crate::stored::renamed_labels::is_earlier_name;
use crate::view::Status;

/// Maximum number of messages that `settle` handles.
const SETTLE_MAX: usize = 1_000;

/// A callback that observes the session while a script plays.
pub type Watch<'a> = dyn FnMut(&Session) + 'a;

/// A session and the state of the script that is playing on it.
pub(crate) struct Player<'a> {
    pub(crate) session: &'a mut Session,
    pub(crate) aliases: Aliases,
    pub(crate) opens_at: Option<u64>,
    /// Number of steps after which a wait fails.
    pub(super) wait_steps_max: u64,
    /// The step that no line may go beyond.
    pub(crate) steps_max: u64,
    /// Text that describes the effects of the commands; `None` if it is not collected.
    pub(crate) output: Option<String>,
    /// The notes so far; `None` if they are not collected.
    pub(crate) notes: Option<Vec<Note>>,
    pub(super) doubts: Doubts,
    /// Whether the last line that took a step ran the simulation, rather than giving a command.
    pub(super) has_run: bool,
    /// A callback that observes the session periodically.
    pub(crate) watch: Option<&'a mut Watch<'a>>,
}

pub(super) type Done = Result<(), ParseError>;

impl<'a> Player<'a> {
    pub(crate) fn new(session: &'a mut Session) -> Self {
        Self {
            session,
            aliases: Aliases::default(),
            opens_at: None,
            wait_steps_max: WAIT_STEPS_MAX,
            steps_max: STEPS_MAX,
            output: None,
            notes: None,
            doubts: Doubts::default(),
            has_run: false,
            watch: None,
        }
    }

    /// Calls the `watch` callback, if there is one.
    pub(crate) fn look_up(&mut self) {
        if let Some(watch) = &mut self.watch {
            watch(self.session);
        }
    }

    /// Plays one line.
    pub(crate) fn play(&mut self, line: &Line) -> Done {
        let step = self.session.present();
        match line.moment {
            Some(Moment::At(us)) => self.run_to_moment(line.place, Time(us))?,
            Some(Moment::After(us)) => self.run_to_moment(line.place, self.session.now().after(us))?,
            None => {}
        }
        self.statement(line.place, &line.statement)?;
        if self.session.present() > step {
            self.has_run = line.statement.runs();
        }
        Ok(())
    }

    fn statement(&mut self, place: Place, statement: &Statement) -> Done {
        match statement {
            Statement::Call { selector, name } => {
                let nodes = self.resolve(selector)?;
                self.aliases.called.push((name.clone(), nodes));
            }
            Statement::Rename { selector, name, named } => self.rename(place, selector, *name, named)?,
            Statement::Invoke { selector, operation, args } => {
                self.invoke(place, selector, *operation, args)?
            }
            Statement::Node { verb, selector } => self.command_nodes(place, verb, selector)?,
            Statement::Cut { sides, ways, fate } => self.cut(place, sides, *ways, *fate)?,
            Statement::HealAll => self.command(place, Command::HealAll)?,
            Statement::Reseed(seed) => self.command(place, Command::Reseed(*seed))?,
            Statement::Wait(by_us) => self.command(place, Command::Wait { by_us: *by_us })?,
            Statement::Link { from, to, ways, setting } => {
                self.link(place, from.as_ref(), to.as_ref(), setting)?;
                if *ways == Ways::Both {
                    self.link(place, to.as_ref(), from.as_ref(), setting)?;
                }
            }
            Statement::Fire { selector, at, timer } => {
                for node in self.targets(place, selector)? {
                    let timer = self.timer(*at, node, timer)?;
                    self.command(place, Command::Fire { node, timer })?;
                }
            }
            Statement::Messages { verb, messages } => {
                let found = messages.find(&self.resolver())?;
                if found.is_empty() && !messages.is_all {
                    return Err(messages.place.error(format!(
                        "no such message is in flight: {}",
                        describe::in_flight(self.session)
                    )));
                }
                if found.is_empty() {
                    self.note(place, |_| Some("no such message is in flight, so nothing changed".into()));
                }
                for id in found {
                    self.command(place, message_command(*verb, id))?;
                }
            }
            Statement::Manual(manual) => self.command(place, Command::Manual(*manual))?,
            Statement::Run(us, stop) => self.pass(place, self.session.now().after(*us), *stop)?,
            Statement::RunTo(us, stop) => self.pass(place, Time(*us), *stop)?,
            Statement::Steps(steps) => self.step_to(place, self.session.present() + steps)?,
            Statement::StepTo(step) => self.step_to(place, *step)?,
            Statement::Until(until) => self.printing_answers(|player| player.wait(until))?,
            Statement::Inexact(error) => self.refuse(error.clone())?,
            Statement::Settle => self.settle(place)?,
            Statement::Schedule { statements, note } => {
                self.note(place, |_| note.clone());
                for statement in statements {
                    self.statement(place, statement)?;
                    if self.oldest_message().is_some() {
                        self.settle(place)?;
                    }
                }
            }
            Statement::OpenHere => self.opens_at = Some(self.session.present()),
            Statement::Show(Shown::Sent(Some(step))) if *step > self.session.present() => {
                let present = self.session.present();
                return Err(
                    place.error(format!("step {step} is still to come: the run is at step {present}"))
                );
            }
            Statement::Show(Shown::Sent(since)) => self.show(&Shown::Sent(since.or(self.opens_at)), &[]),
            Statement::Show(shown) => {
                let nodes = if let Shown::Nodes(selector) | Shown::LogsOf(selector) = shown {
                    self.targets(place, selector)?
                } else {
                    vec![]
                };
                self.show(shown, &nodes);
            }
        }
        Ok(())
    }

    pub(super) fn resolver(&self) -> Resolver<'_> {
        Resolver::of(self.session, &self.aliases)
    }

    fn resolve(&self, selector: &Selector) -> Result<Vec<NodeId>, ParseError> {
        self.resolver().one(selector)
    }

    /// Resolves the nodes that a line acts on, and adds a note if there are none.
    fn targets(&mut self, place: Place, selector: &Selector) -> Result<Vec<NodeId>, ParseError> {
        let nodes = self
            .resolve(selector)
            .or_else(|error| self.resolve(&selector.clone().by_kind()).map_err(|_| error))?;
        self.note(place, |_| {
            nodes.is_empty().then(|| "these words mean no node, so nothing was done".into())
        });
        Ok(nodes)
    }

    pub(crate) fn show(&mut self, shown: &Shown, nodes: &[NodeId]) {
        if self.output.is_some() {
            let text = describe::show(self.session, shown, nodes);
            self.print(&text);
        }
    }

    fn print(&mut self, text: &str) {
        if let Some(output) = &mut self.output {
            output.push_str(&describe::renamed(self.session, &self.aliases.name_owners, text));
        }
    }

    /// Calls `play`, and then prints each node's last answer if that answer is new.
    fn printing_answers(&mut self, play: impl FnOnce(&mut Self) -> Done) -> Done {
        if self.output.is_none() {
            return play(self);
        }
        let earlier = describe::answers(self.session);
        play(self)?;
        for answer in describe::answers(self.session) {
            if earlier.iter().all(|(id, _)| *id != answer.0) {
                self.print(&answer.1);
            }
        }
        Ok(())
    }

    /// Adds a note to a line, unless it repeats the last one. `text` is called only if notes are collected.
    pub(super) fn note(&mut self, place: Place, text: impl FnOnce(&Session) -> Option<String>) {
        let Some(notes) = &mut self.notes else { return };
        let Some(text) = text(self.session) else { return };
        let note = Note {
            line: place.line,
            text: describe::renamed(self.session, &self.aliases.name_owners, &text),
        };
        if notes.last() != Some(&note) {
            notes.push(note);
        }
    }

    /// Applies a command, and collects its notes and the description of its effects.
    fn command(&mut self, place: Place, command: Command) -> Done {
        if self.session.present() >= self.steps_max {
            return Err(too_long(place, self.steps_max));
        }
        self.note(place, |session| notes::before_command(session, &command));
        self.do_command(place, command)?;
        if self.output.is_some() {
            let description = describe::last_step(self.session);
            self.print(&description);
        }
        Ok(())
    }

    pub(super) fn do_command(&mut self, place: Place, command: Command) -> Done {
        let done = self.session.command(command);
        done.map_err(|refusal| {
            let frame = bare_frame(self.session);
            let name = |node: NodeId| {
                frame.nodes.get(node.index()).map_or_else(|| node.to_string(), |node| node.name.clone())
            };
            let why = describe::renamed(self.session, &self.aliases.name_owners, &refusal.told(&name));
            place.error(format!("this can't be done: {why}"))
        })
    }

    fn command_nodes(&mut self, place: Place, verb: &NodeVerb, selector: &Selector) -> Done {
        let mut nodes = self.targets(place, selector)?;
        // `restart everybody` applies only to the crashed nodes.
        let is_possible = |node: &NodeId| self.session.check(&node_command(verb, *node)).is_ok();
        let changes_status =
            matches!(verb, NodeVerb::Crash | NodeVerb::Restart | NodeVerb::Pause | NodeVerb::Resume);
        if changes_status
            && selector.is_group()
            && nodes.iter().any(is_possible)
            && !nodes.iter().all(is_possible)
        {
            nodes.retain(is_possible);
            self.note(place, |session| {
                let names: Vec<_> = nodes.iter().map(|node| session.name(*node)).collect();
                Some(format!("this applies only to {}", names.join(", ")))
            });
        }
        nodes.into_iter().try_for_each(|node| self.command(place, node_command(verb, node)))
    }

    /// Cuts or heals the links between each side and all later ones.
    fn cut(&mut self, place: Place, sides: &[Selector], ways: Ways, fate: Option<CutFate>) -> Done {
        let sides = self.resolver().each(&sides.iter().collect::<Vec<_>>())?;
        for later in 1..sides.len() {
            let (from, to) = (sides[later - 1].clone(), sides[later..].concat());
            let command = match fate {
                Some(fate) => Command::Cut { from, to, ways, fate },
                None => Command::Heal { from, to, ways },
            };
            self.command(place, command)?;
        }
        Ok(())
    }

    fn invoke(&mut self, place: Place, selector: &Selector, operation: u8, args: &[Arg]) -> Done {
        let spec = &self.session.meta().operations[usize::from(operation)];
        self.note(place, |session| notes::on_arguments(session, spec, args));
        let resolver = self.resolver();
        let value = |arg: &Arg| match arg {
            Arg::Value(value) => Ok(*value),
            Arg::Member { selector, words } => {
                let members = resolver.one(selector)?;
                let name = members.first().map_or("nobody", |node| resolver.name(*node));
                let id = members.first().map_or(name, |node| &resolver.roster()[node.index()].name);
                let value = words.iter().position(|word| *word == id);
                value.map(|at| at as u64).ok_or_else(|| place.error(format!("{name} can't be named here")))
            }
        };
        let groups = args.iter().filter_map(|arg| match arg {
            Arg::Member { selector, .. } => resolver.one(selector).ok(),
            Arg::Value(_) => None,
        });
        let groups: Vec<Vec<NodeId>> = groups.collect();
        let args = args.iter().map(value).collect::<Result<Vec<u64>, _>>()?;
        for group in groups {
            self.note(place, |session| notes::on_first_of(session, &group));
        }
        for node in self.targets(place, selector)? {
            self.command(place, Command::Operate { node, operation, args: args.clone() })?;
        }
        Ok(())
    }

    /// Swaps names so that the first selected node is called `name` in the rest of the script.
    fn rename(&mut self, place: Place, selector: &Selector, name: NodeId, named: &[NodeId]) -> Done {
        let frame = bare_frame(self.session);
        let group = self.resolve(selector)?;
        self.note(place, |session| notes::on_first_of(session, &group));
        let node = group.first().copied().unwrap_or(name);
        if self.aliases.name_owners.is_empty() {
            self.aliases.name_owners = frame.nodes.iter().map(|node| node.id).collect();
        }
        let own = self
            .aliases
            .name_owners
            .iter()
            .position(|name_owner| *name_owner == node)
            .map_or(name, NodeId::at);
        if own == name {
            return Ok(());
        }
        if let Some(known) = [own, name].iter().find(|name| named.contains(name)) {
            let known = &frame.nodes[known.index()].name;
            return Err(place.error(format!("{known} keeps its name: a line before has named it")));
        }
        if let Some(notes) = &mut self.notes {
            let [own, name] = [own, name].map(|node| &frame.nodes[node.index()].name);
            let text = format!(
                "{own} and {name} swap names in this text from here on; the page, links and JSON keep the original names"
            );
            notes.push(Note { line: place.line, text });
        }
        self.aliases.name_owners.swap(own.index(), name.index());
        Ok(())
    }

    fn link(
        &mut self,
        place: Place,
        from: Option<&Selector>,
        to: Option<&Selector>,
        setting: &LinkSetting,
    ) -> Done {
        let ends = |selector: Option<&Selector>| match selector {
            Some(selector) => Ok(self.resolve(selector)?.into_iter().map(Some).collect()),
            None => Ok(vec![None]),
        };
        let (from, to): (Vec<_>, Vec<_>) = (ends(from)?, ends(to)?);
        self.note(place, |session| {
            let every = || (0..session.any_world().roster().len()).map(NodeId::at);
            let sender = from.first()?.or_else(|| every().find(|node| !to.contains(&Some(*node))))?;
            let receiver = to.first()?.or_else(|| every().find(|node| *node != sender))?;
            let reset = setting.resets(session.link(sender, receiver)).join(", ");
            (!reset.is_empty()).then(|| {
                format!("“{reset}” no longer applies: a “links” line replaces the whole behaviour. To keep it, repeat it here")
            })
        });
        for from in from {
            for to in &to {
                self.command(place, Command::Link { from, to: *to, profile: setting.profile.clone() })?;
            }
        }
        Ok(())
    }

    fn timer(&self, place: Place, node: NodeId, timer: &TimerName) -> Result<u8, ParseError> {
        let label = match timer {
            TimerName::Number(number) => return Ok(*number),
            TimerName::Label(label) => label,
        };
        let frame = bare_frame(self.session);
        let node = &frame.nodes[node.index()];
        let timer = node.timers.iter().position(|timer| timer.label.eq_ignore_ascii_case(label));
        let timer =
            timer.or_else(|| node.timers.iter().position(|timer| folded(timer.label) == folded(label)));
        let timer =
            timer.or_else(|| node.timers.iter().position(|timer| is_earlier_name(label, timer.label)));
        timer.map(|at| at as u8).ok_or_else(|| {
            let running: Vec<_> = node.timers.iter().map(|timer| timer.label).collect();
            let hint = did_you_mean(label, running.iter().copied());
            let running = if running.is_empty() { "none".into() } else { running.join(", ") };
            place.error(format!("{} has no running timer {}, but {running}{hint}", node.name, quoted(label)))
        })
    }

    /// Returns the oldest message in flight, and the status of its receiver.
    fn oldest_message(&self) -> Option<(MessageId, Status)> {
        let kernel = self.session.any_world().kernel();
        let (_, flight) = kernel.flights().min_by_key(|(_, flight)| flight.id)?;
        Some((flight.id, kernel.status(flight.to)))
    }

    /// Delivers messages, oldest first, until none is in flight. Messages to crashed nodes are dropped.
    fn settle(&mut self, place: Place) -> Done {
        if self.oldest_message().is_none() {
            self.note(place, |_| Some("no message is in flight, so nothing changed".into()));
        }
        for _ in 0..SETTLE_MAX {
            let Some((message, receiver_status)) = self.oldest_message() else { return Ok(()) };
            if receiver_status == Status::Crashed {
                self.do_command(place, Command::Drop(message))?;
                continue;
            }
            // A frame formats the state of every node, so it is built only for the output.
            let before = self.output.is_some().then(|| bare_frame(self.session));
            self.do_command(place, Command::Deliver(message))?;
            if let Some(before) = before {
                let description = describe::delivery(self.session, &before, &before.flights[0]);
                self.print(&description);
            }
        }
        Err(place.error(format!("this does not settle: messages go on after {SETTLE_MAX} of them")))
    }
}

pub(super) fn too_long(place: Place, steps_max: u64) -> ParseError {
    place.error(format!("the run takes more than {steps_max} steps"))
}

fn node_command(verb: &NodeVerb, node: NodeId) -> Command {
    match verb {
        NodeVerb::Crash => Command::Crash(node),
        NodeVerb::Restart => Command::Restart(node),
        NodeVerb::Pause => Command::Pause(node),
        NodeVerb::Resume => Command::Resume(node),
        NodeVerb::Jump { by_us } => Command::ClockJump { node, by_us: *by_us },
        NodeVerb::Speed { percent } => Command::ClockSpeed { node, percent: *percent },
        NodeVerb::Drift { ppm } => Command::ClockDrift { node, ppm: *ppm },
        NodeVerb::Behave(behaviour) => Command::Byzantine { node, behaviour: *behaviour },
        NodeVerb::Disk(action) => Command::Disk { node, action: *action },
        NodeVerb::Choose(answers) => Command::Answer { node, answers: answers.clone() },
    }
}

fn message_command(verb: MessageVerb, message: MessageId) -> Command {
    match verb {
        MessageVerb::Deliver => Command::Deliver(message),
        MessageVerb::Drop => Command::Drop(message),
        MessageVerb::Copy => Command::Duplicate(message),
        MessageVerb::Delay { by_us } => Command::Delay { message, by_us },
    }
}
