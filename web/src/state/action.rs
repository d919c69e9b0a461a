//! Requests to the page, from a button, a key, another page or an animation frame.

use crate::layout::Tab;
use crate::scene::Intent;
use crate::stage::Layout;
use crate::tale::Telltale;
use yew::{Callback, MouseEvent};

/// A request.
#[derive(Debug, Clone, PartialEq)]
pub enum Ask {
    /// Something about the run, from the figure or the inspector.
    Intent(Intent),
    /// Play if it rests, rest if it plays.
    Toggle,
    /// Let time run.
    Play,
    /// Stop it.
    Pause,
    /// End a long way through the run where it is: of a run that is still being opened the rest is left out.
    StopHere,
    /// Take one step.
    Step,
    /// Go one step back.
    Back,
    /// Show more time in the lanes, or less.
    Zoom(bool),
    /// Go to step 0.
    Start,
    /// Go on to the next interesting event.
    NextMark,
    /// Go back to the last one.
    PreviousMark,
    /// Choose a speed, by its position.
    Speed(usize),
    /// Open a protocol, by its slug.
    Protocol(String),
    /// Open a scenario of the present protocol, by its id.
    Scenario(String),
    /// Have the present run go by these parameters, over the defaults: the same seed, the same hands.
    Rule(Vec<(String, u64)>),
    /// Begin an empty run with this seed.
    Seed(u64),
    /// Begin an empty run with a seed nobody chose.
    FreshSeed,
    /// Turn to a branch.
    Branch(usize),
    /// Place the nodes otherwise.
    Layout(Layout),
    /// Go on to the next theme.
    Theme,
    /// The request of a single letter or digit, if those are keys.
    Letter(Box<Ask>),
    /// Select a node by its position in the roster.
    Nth(usize),
    /// Do the verb of the selected thing that goes by this letter.
    Verb(&'static str),
    /// Go to the next link of the node.
    Links,
    /// Say how to draw a cut.
    Partition,
    /// Whether single letters are keys.
    Letters(bool),
    /// Open or fold the choice.
    Fold,
    /// Open the lanes under the stage, or fold them.
    Lanes,
    /// Show all controls of the transport, or only back, play, step and next.
    Controls,
    /// Open the inspector or close it.
    Inspect,
    /// Open a panel of the desk or close it: its bit in `late::desk_wire`.
    Panel(u8),
    /// Tell the desk anew how the run stands.
    Tell {
        /// Stop it first.
        at_rest: bool,
    },
    /// Make a branch of what the desk found.
    Follow {
        /// The branch it begins on.
        branch: usize,
        /// The step it begins at.
        step: u64,
        /// The run that goes on from there.
        link: String,
    },
    /// Something about the tale.
    Tale(Telltale),
    /// Go back to where the story began, and play.
    Replay,
    /// Show a part of the page, where there is room for one only.
    Tab(Tab),
    /// Open a dialog, or close it.
    Dialog(Option<Dialog>),
    /// Copy the link to this step.
    CopyLink,
    /// Whether the link could be copied.
    Copied(bool),
    /// Close a notice, by its position.
    CloseNotice(usize),
    /// The hints have been there long enough.
    HintsOver,
    /// An animation frame, at this wall time in milliseconds.
    Beat(f64),
    /// The address has changed.
    Address,
    /// Write the address bar.
    WriteAddress,
    /// Show a run one had before: its number among those kept, and its place, should it be kept no more.
    Bring {
        /// The number.
        number: u32,
        /// The place.
        place: String,
    },
    /// Go on from a step as if no hand had come after it.
    Alone(u64),
    /// Close what was opened last.
    Escape,
    /// Open a run from its link, as the page around asks.
    Load(String),
    /// The protocol of a fragment has come.
    Brought(String),
    /// It could not be loaded.
    Unreached(String),
    /// A part of the program has come, or could not be loaded.
    News,
    /// Whether the reader prefers less motion.
    Still(bool),
    /// Somebody scrolled the list of events.
    Scrolled,
    /// Show a log of the selected node from an entry on: which of its logs, and the entry; nothing for its newest.
    Log(Option<(usize, u64)>),
    /// Whether the page is too narrow for anything beside the figure.
    Narrow(bool),
}

impl Ask {
    /// A callback that asks for this whenever something is pressed.
    pub fn press(to: &Callback<Self>, asked: Self) -> Callback<MouseEvent> {
        to.reform(move |_: MouseEvent| asked.clone())
    }

    /// Whether it wants a part of the page that a tale does not show.
    pub fn wants_all(&self) -> bool {
        matches!(self, Self::Panel(_) | Self::Fold | Self::Inspect | Self::Tab(_))
    }

    /// Whether somebody's hand may have asked for it, rather than a clock.
    pub fn is_by_hand(&self) -> bool {
        !matches!(
            self,
            Self::Beat(_)
                | Self::Scrolled
                | Self::WriteAddress
                | Self::HintsOver
                | Self::Copied(..)
                | Self::Tale(Telltale::Read | Telltale::Left)
                | Self::Dialog(_)
                | Self::Tell { .. }
                | Self::Follow { .. }
                | Self::Brought(_)
                | Self::News
        )
    }
}

/// A dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialog {
    /// The keyboard map.
    Help,
    /// Links to copy, and the run as text, to copy, to change, or to put another in its place.
    Share,
    /// All systems.
    Systems,
}
