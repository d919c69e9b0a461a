//! Tours: guided first runs that introduce a protocol to a newcomer.
//!
//! A tour is an ordinary run. Each tour step appears once its condition holds, no matter who brought that about. The tour's own
//! actions, and those that it asks of the user, are ordinary commands.

pub use super::notation::Notation;
use super::session::Session;
use super::slider::Slider;
use crate::base::action::{Command, CutFate, Ways};
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::base::value::{Phrase, fill};
use crate::view::figure::Figure;
use crate::view::{Frame, Lens, NodeFrame, Panel, Rank, Status};

/// A guided run of a protocol.
#[derive(Debug)]
pub struct Tour {
    /// Parameters that override the defaults.
    pub params: &'static [(&'static str, u64)],
    /// The seed.
    pub seed: u64,
    /// Playback speed between two tour steps, in simulated milliseconds per second.
    pub tempo: u64,
    /// The tour steps, in order.
    pub steps: &'static [TourStep],
    /// The parts of the picture that the tour hides, each until the tour's text has contained the given term.
    pub notation: &'static [(Notation, &'static str)],
    /// Titles of the charts shown beside the stage. Each is looked up in the overview, then in each node's panels.
    pub charts: &'static [&'static str],
    /// Recovery steps, for a run that the user has taken off course. While the condition of one holds, it is shown and the tour
    /// waits. Its [`Turn`] leads back.
    pub recovery_steps: &'static [TourStep],
}

impl Tour {
    /// Creates a tour with these steps and default settings: `Tour { seed: 3, ..Tour::of(STEPS) }`.
    pub const fn of(steps: &'static [TourStep]) -> Self {
        Self { params: &[], seed: 1, tempo: 60, steps, notation: &[], charts: &[], recovery_steps: &[] }
    }

    /// Returns whether the tour has notation that a live cluster shows only on request.
    pub fn has_fine_notation(&self) -> bool {
        self.notation.iter().any(|(part, _)| part.is_fine())
    }

    /// Removes that notation from the pictures of one step.
    pub fn hide_fine_notation(&self, figures: &mut Vec<Figure>, frame: &mut Frame) {
        for (part, term) in self.notation.iter().filter(|(part, _)| part.is_fine()) {
            part.hide(term, figures, frame);
        }
    }

    /// Returns those of the tour's charts that `frame` contains.
    pub fn charts_in<'a>(&self, frame: &'a Frame) -> impl Iterator<Item = &'a Panel> + use<'a> {
        let all = move || frame.overview.iter().chain(frame.nodes.iter().flat_map(|node| &node.view.panels));
        self.charts.iter().filter_map(move |title| all().find(|panel| panel.chart_title() == Some(title)))
    }
}

/// One step of a tour: a short text, shown once a condition holds.
#[derive(Debug)]
pub struct TourStep {
    /// Returns the node that the step is about, or `None` while the step is not due.
    pub when: fn(&TourContext<'_>) -> Option<NodeId>,
    /// One or two short sentences. `{who}` stands for the name of that node.
    pub text: &'static str,
    /// Returns the commands that the tour issues when the step begins.
    pub does: fn(&TourContext<'_>) -> Vec<Command>,
    /// The action that the step asks of the user, if any.
    pub turn: Option<Turn>,
    /// A slider for the step's node, which the user can move during the step.
    pub slider: Option<&'static Slider>,
}

/// The minimum and maximum reading time of a text, in milliseconds.
pub const READING_MS: (u32, u32) = (2_500, 6_000);

/// Returns the time to read `words` words, in milliseconds: a fixed time plus a time per word, clamped to [`READING_MS`].
pub fn reading_ms(words: usize) -> u32 {
    (900 + 260 * words as u32).clamp(READING_MS.0, READING_MS.1)
}

impl TourStep {
    /// Returns the time to read the step's text, in milliseconds.
    pub fn reading_ms(&self) -> u32 {
        reading_ms(self.text.split(' ').count())
    }
}

/// An action that a tour asks of the user, who can perform it directly or press a button.
#[derive(Debug)]
pub struct Turn {
    /// The button's label: `Crash {who}`.
    pub verb: &'static str,
    /// The text shown after the action, until the next tour step. Empty if that step follows at once.
    pub then: &'static str,
    /// Returns the commands that the button issues.
    pub does: fn(&TourContext<'_>) -> Vec<Command>,
}

/// Declares the steps of a tour:
///
/// ```
/// use playground_core::{action::Command, id::NodeId, tour_steps};
///
/// tour_steps! { list STEPS;
///     |_| Some(NodeId(0)) =>
///         "{who} knows that it rains. Your turn: crash it.",
///         turn "Crash {who}" then "{who} is gone.", |seen| vec![Command::Crash(seen.who(0))];
///     |seen| seen.leader() =>
///         "{who} leads now, and asks n2.", does |_| vec![];
/// }
/// assert_eq!(STEPS[0].turn.as_ref().map(|turn| turn.verb), Some("Crash {who}"));
/// ```
///
/// | part | meaning |
/// |---|---|
/// | `\|seen\| seen.leader() =>` | the condition: returns the step's node, or `None` until the step is due ([`TourContext`]) |
/// | `"{who} leads now …"` | the text. `{who}` is that node, and `{old}` is the node of the previous step |
/// | `does \|seen\| vec![…]` | commands that the tour issues when the step begins |
/// | `turn "Crash {who}"` | asks the user to act: the label of the button that performs the action |
/// | `then "{who} is gone."` | the text shown after the action, if the next step does not follow at once |
/// | `, \|seen\| vec![…]` | the commands of that button |
/// | `, slider JITTER` | a slider for that node, which the user can move during the step ([`Slider`]) |
#[macro_export]
macro_rules! tour_steps {
    (list $list:ident; $(
        $when:expr => $text:literal $(, does $does:expr)? $(, turn $verb:literal $(then $then:literal)?, $act:expr)?
            $(, slider $slider:expr)?;
    )*) => {
        #[allow(unreachable_pub, missing_docs, reason = "a tour may be a module's own")]
        pub const $list: &[$crate::tour::TourStep] = &[$($crate::tour::TourStep {
            when: $when,
            text: $text,
            does: $crate::tour_steps!(@does $($does)?),
            turn: $crate::tour_steps!(@turn $($verb $(then $then)?, $act)?),
            slider: $crate::tour_steps!(@slider $($slider)?),
        }),*];
    };
    (@does) => { $crate::tour::nothing };
    (@does $does:expr) => { $does };
    (@slider) => { None };
    (@slider $slider:expr) => { Some(&$slider) };
    (@turn) => { None };
    (@turn $verb:literal, $act:expr) => { $crate::tour_steps!(@turn $verb then "", $act) };
    (@turn $verb:literal then $then:literal, $act:expr) => {
        Some($crate::tour::Turn { verb: $verb, then: $then, does: $act })
    };
}

/// The state of the run that a tour step's functions can read.
pub struct TourContext<'a> {
    /// The run.
    pub session: &'a Session,
    /// The current frame.
    pub frame: &'a Frame,
    /// The node of each tour step shown so far.
    pub told: &'a [NodeId],
}

impl TourContext<'_> {
    /// Returns the servers that are up.
    pub fn servers(&self) -> impl Iterator<Item = &NodeFrame> {
        self.frame.nodes.iter().filter(|node| node.kind == MemberKind::Server && node.status == Status::Up)
    }

    /// Returns the first running server that is a leader, ignoring any that only believes it is.
    pub fn leader(&self) -> Option<NodeId> {
        let leads = |node: &&NodeFrame| node.view.rank == Rank::Leads && node.view.belief.is_none();
        self.servers().find(leads).map(|node| node.id)
    }

    /// Returns the node of a tour step, by index from 0. Returns the first node if that step has not been shown.
    pub fn who(&self, step: usize) -> NodeId {
        self.told.get(step).copied().unwrap_or(NodeId(0))
    }

    /// Returns the frame of a node.
    pub fn node(&self, id: NodeId) -> Option<&NodeFrame> {
        self.frame.nodes.get(id.index())
    }

    /// Returns whether the links between two nodes are uncut in both directions.
    pub fn are_joined(&self, a: NodeId, b: NodeId) -> bool {
        !self.frame.cuts.iter().any(|cut| [(a, b), (b, a)].contains(&(cut.from, cut.to)))
    }

    /// Returns the first client that is connected to a node.
    pub fn client_of(&self, id: NodeId) -> Option<NodeId> {
        let clients = self.frame.nodes.iter().filter(|node| node.kind == MemberKind::Client);
        clients.map(|node| node.id).find(|client| self.are_joined(*client, id))
    }

    /// Returns whether the last operation invoked at a node has succeeded.
    pub fn is_answered(&self, id: NodeId) -> bool {
        let operations = self.session.operations();
        operations
            .iter()
            .rfind(|own| own.node == id)
            .is_some_and(|own| own.returned.is_some() && !own.is_refused)
    }

    /// Returns whether a node's [headline](NodeFrame::headline), up to its first ` ·`, equals `value`.
    pub fn shows(&self, id: NodeId, value: &str) -> bool {
        self.node(id).is_some_and(|node| node.headline().split(" ·").next() == Some(value))
    }

    /// Returns the rows of the node's table with this heading; empty if there is no such table.
    pub fn rows(&self, id: NodeId, heading: &str) -> &[Vec<Phrase>] {
        let mut panels = self.node(id).into_iter().flat_map(|node| &node.view.panels);
        let rows = panels.find_map(|panel| match panel {
            Panel::Table { title, rows, .. } if title == heading => Some(&rows[..]),
            _ => None,
        });
        rows.unwrap_or_default()
    }
}

/// Returns the command that invokes an operation at a node.
pub fn ask(node: NodeId, operation: u8, args: &[u64]) -> Command {
    Command::Operate { node, operation, args: args.into() }
}

/// Returns the commands that heal all links and then partition the nodes in `some` from the others.
pub fn cut_off(frame: &Frame, some: &[NodeId]) -> Vec<Command> {
    let to = frame.nodes.iter().map(|node| node.id).filter(|id| !some.contains(id)).collect();
    vec![Command::HealAll, Command::Cut { from: some.into(), to, ways: Ways::Both, fate: CutFate::Lose }]
}

/// Returns no commands: the default of [`TourStep::does`].
pub fn nothing(_: &TourContext<'_>) -> Vec<Command> {
    vec![]
}

/// The progress of a tour through its steps.
#[derive(Debug, Clone)]
pub struct TourProgress {
    tour: &'static Tour,
    told: Vec<NodeId>,
    /// The index and the node of the active recovery step.
    recovery: Option<(usize, NodeId)>,
}

impl TourProgress {
    /// Creates the progress of a tour that has not begun.
    pub fn new(tour: &'static Tour) -> Self {
        Self { tour, told: vec![], recovery: None }
    }

    /// Returns the tour.
    pub fn tour(&self) -> &'static Tour {
        self.tour
    }

    /// Reconstructs a tour's progress by replaying the run up to its current step, where the session is left.
    ///
    /// Several tour steps can stand at one step of the run, so `last` is the number of the tour step that was being read, from 1.
    /// Whenever a tour step begins, this calls `on_step` with the progress and with the step of the run after the tour step's commands.
    pub fn resumed(
        tour: &'static Tour,
        session: &mut Session,
        last: usize,
        mut on_step: impl FnMut(&Self, u64),
    ) -> Self {
        let (mut progress, present) = (Self::new(tour), session.present());
        let mut step = 0;
        while step <= present {
            session.seek(step);
            let mut next = progress.clone();
            let commands = next.advance(session, &session.frame(&Lens::default()));
            let end = step + commands.as_ref().map_or(0, Vec::len) as u64;
            // A tour step has not begun if the run lacks its commands.
            let is_possible = next.told.len() <= last && end <= present;
            if is_possible {
                progress = next;
            }
            if is_possible && commands.is_some() {
                on_step(&progress, end);
                step = end;
            } else {
                step += 1;
            }
        }
        progress
    }

    fn context<'a>(&'a self, session: &'a Session, frame: &'a Frame) -> TourContext<'a> {
        TourContext { session, frame, told: &self.told }
    }

    /// Moves to the next tour step if it is due, and returns the commands that the step issues.
    ///
    /// A recovery step whose condition holds takes precedence, and issues no commands. Returns `None` if no step begins.
    pub fn advance(&mut self, session: &Session, frame: &Frame) -> Option<Vec<Command>> {
        let next = self.tour.steps.get(self.told.len())?;
        let context = self.context(session, frame);
        let recovery = self
            .tour
            .recovery_steps
            .iter()
            .enumerate()
            .find_map(|(at, step)| Some((at, (step.when)(&context)?)));
        let before = std::mem::replace(&mut self.recovery, recovery);
        if recovery.is_some() {
            return (recovery != before).then(Vec::new);
        }
        let who = (next.when)(&self.context(session, frame))?;
        self.told.push(who);
        Some((next.does)(&self.context(session, frame)))
    }

    /// Returns the current tour step or recovery step, or `None` before the first.
    pub fn step(&self) -> Option<&'static TourStep> {
        match self.recovery {
            Some((at, _)) => self.tour.recovery_steps.get(at),
            None => self.tour.steps.get(self.told.len().checked_sub(1)?),
        }
    }

    /// Returns whether the current step is a recovery step.
    pub fn is_recovering(&self) -> bool {
        self.recovery.is_some()
    }

    /// Returns the node that the current step is about.
    pub fn who(&self) -> NodeId {
        self.recovery.map(|(_, who)| who).or(self.told.last().copied()).unwrap_or(NodeId(0))
    }

    /// Returns the number of the current tour step, counted from 1, and the total number of steps.
    pub fn place(&self) -> (usize, usize) {
        (self.told.len(), self.tour.steps.len())
    }

    /// Returns `text` with `{who}` and `{old}` replaced by node names.
    pub fn words(&self, text: &str, frame: &Frame) -> String {
        let name = |who: &NodeId| frame.nodes.get(who.index()).map(|node| node.name.clone());
        let names = [name(&self.who()), self.told.iter().nth_back(1).and_then(name)];
        fill(text, &["who", "old"], &names.map(Option::unwrap_or_default))
    }

    /// Removes from the pictures each part of the tour's notation whose term no tour step so far has contained.
    ///
    /// The figures also lose their conclusions, unless those report harm, because a tour has its own sentence.
    pub fn simplify(&self, figures: &mut Vec<Figure>, frame: &mut Frame) {
        figures.iter_mut().filter(|figure| !figure.is_harmful).for_each(|figure| figure.conclusion.clear());
        for (part, term) in self.tour.notation {
            if !self.tour.steps[..self.told.len()].iter().any(|step| step.text.contains(term)) {
                part.hide(term, figures, frame);
            }
        }
    }

    /// Returns the commands of the current step's button; none if the step asks nothing of the user.
    pub fn take_turn(&self, session: &Session, frame: &Frame) -> Vec<Command> {
        let turn = self.step().and_then(|step| step.turn.as_ref());
        turn.map_or(vec![], |turn| (turn.does)(&self.context(session, frame)))
    }
}
