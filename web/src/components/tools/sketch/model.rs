//! The state of the sketch, and the marking of an exercise.

use playground_analysis::drawing::{Drawing, Drawn, ROWS, Spot};
use playground_engine::id::NodeId;
use playground_scene::words::counted;
use std::rc::Rc;
use yew::Reducible;

/// A drawing, and how it is being edited or solved.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Sketch {
    /// The events and messages.
    pub(super) drawing: Drawing,
    /// Where the message that is being drawn starts.
    pub(super) message_start: Option<Spot>,
    /// Feedback on the last action.
    pub(super) hint: Option<String>,
    /// Whether the user is to fill in the clocks. The drawing cannot be edited then.
    pub(super) is_exercise: bool,
    /// Whether each event's answer is correct; empty until the answers are checked.
    pub(super) results: Vec<bool>,
    /// The seed of the latest exercise.
    pub(super) seed: u64,
    /// Whether the clocks are Lamport clocks, and not vector clocks.
    pub(super) is_lamport: bool,
}

/// A change of the [`Sketch`].
pub(super) enum SketchAction {
    /// The pointer was pressed at a spot.
    PointerDown(Spot),
    /// The pointer was released: toggles an event if it has not moved, and else draws a message.
    PointerUp(Spot),
    /// Adds or removes an event, by keyboard.
    ToggleEvent(Spot),
    /// Chooses the start of a message, or its end if the start is chosen, by keyboard.
    ChooseMessageEnd(Spot),
    /// Replaces the drawing with the next exercise.
    NewExercise,
    /// Checks these answers, which are in the order of the events.
    Check(Vec<String>),
    /// Empties the drawing, and ends an exercise.
    Clear,
    /// Switches to vector clocks, or to Lamport clocks.
    UseVectorClocks(bool),
    /// Shows a text in place of the instructions.
    ShowHint(String),
}

impl Sketch {
    /// Returns the feedback on the last action, or else the instructions.
    pub(super) fn status(&self) -> &str {
        match &self.hint {
            Some(hint) => hint,
            None if self.is_exercise => "Fill in each event’s timestamp, then press Check.",
            None => {
                "Click a line to add an event, and drag between lines to add a message. Click again to remove it."
            }
        }
    }

    /// Returns an event's clock as text: `2,0,1` or `3`.
    pub(super) fn clock(&self, event: &Drawn) -> String {
        if self.is_lamport {
            return event.lamport.to_string();
        }
        let entries = (0..ROWS).map(|row| event.vector.get(NodeId(row.into())).to_string());
        entries.collect::<Vec<_>>().join(",")
    }

    /// Draws a message between two spots, or toggles an event if they are the same.
    fn draw(&mut self, from: Spot, to: Spot) {
        if self.is_exercise {
            self.hint = Some("This is an exercise: clear it to draw a run of your own.".into());
            return;
        }
        self.message_start = None;
        self.hint = if from == to {
            self.drawing.toggle(to);
            None
        } else {
            self.drawing.connect(from, to).err().map(Into::into)
        };
    }

    /// Marks the answers, and explains the first wrong one.
    fn check(&mut self, answers: &[String]) {
        let events = self.drawing.events();
        let numbers = |index: usize| answers.get(index).map_or_else(Vec::new, |answer| numbers_in(answer));
        self.results = events
            .iter()
            .enumerate()
            .map(|(index, event)| numbers(index).join(",") == self.clock(event))
            .collect();
        let Some(wrong) = self.results.iter().position(|is_correct| !is_correct) else {
            self.hint = Some("All correct.".into());
            return;
        };
        let rule = self.explain(&events, wrong);
        let expected = if self.is_lamport { 1 } else { usize::from(ROWS) };
        self.hint = Some(match numbers(wrong).len() {
            0 => format!("An answer is missing. {rule}"),
            given if given == expected => rule,
            given => {
                format!("An answer has {}, and this clock has {expected}. {rule}", counted(given, "number"))
            }
        });
    }

    /// Returns the rule that gives the clock of the event at `index`.
    fn explain(&self, events: &[Drawn], index: usize) -> String {
        let event = &events[index];
        let process = event.at.row + 1;
        let ordinal = events[..index].iter().filter(|other| other.at.row == event.at.row).count() + 1;
        let name = format!("Event {ordinal} of p{process}");
        let is_receive = event.heard.is_some();
        match (is_receive, self.is_lamport) {
            (false, _) if ordinal == 1 => {
                format!("{name}: no event happened before it, so it counts only itself.")
            }
            (false, true) => format!("{name}: add 1 to the timestamp of the previous event in its process."),
            (true, true) => format!(
                "{name}: take the maximum of the previous event’s timestamp and the message’s, then add 1."
            ),
            (false, false) => {
                format!("{name}: copy the previous event’s vector, and add 1 to the entry of p{process}.")
            }
            (true, false) => format!(
                "{name}: take the entry-wise maximum of the previous event’s vector and the message’s, then add 1 to the \
                    entry of p{process}."
            ),
        }
    }
}

impl Reducible for Sketch {
    type Action = SketchAction;

    fn reduce(self: Rc<Self>, action: SketchAction) -> Rc<Self> {
        let mut sketch = (*self).clone();
        let empty = Self { seed: self.seed, is_lamport: self.is_lamport, ..Self::default() };
        match (action, self.message_start) {
            (SketchAction::PointerDown(spot), _) => sketch.message_start = Some(spot),
            (SketchAction::PointerUp(to) | SketchAction::ChooseMessageEnd(to), Some(from)) => {
                sketch.draw(from, to)
            }
            (SketchAction::PointerUp(_), None) => return self,
            (SketchAction::ChooseMessageEnd(spot), None) => {
                sketch.message_start = Some(spot);
                sketch.hint =
                    Some("Now press Shift+Enter on another line, where the message should arrive.".into());
            }
            (SketchAction::ToggleEvent(spot), _) => sketch.draw(spot, spot),
            (SketchAction::NewExercise, _) => {
                let seed = self.seed.wrapping_add(1);
                sketch = Self { drawing: Drawing::exercise(seed), is_exercise: true, seed, ..empty };
            }
            (SketchAction::Check(answers), _) => sketch.check(&answers),
            (SketchAction::Clear, _) => sketch = empty,
            (SketchAction::UseVectorClocks(is_vector), _) => {
                sketch.is_lamport = !is_vector;
                sketch.results.clear();
            }
            (SketchAction::ShowHint(hint), _) => sketch.hint = Some(hint),
        }
        Rc::new(sketch)
    }
}

/// Returns the numbers in an answer, whatever separates them: `(2, 0, 1)` is as good as `2 0 1`.
fn numbers_in(answer: &str) -> Vec<&str> {
    answer.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty()).collect()
}
