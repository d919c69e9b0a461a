//! How a protocol is drawn, besides the view of each node.

use super::{Gauge, Member, Message, Nodes, Observation, Past, Protocol, SoFar};
use crate::base::quantity::Milli;
use crate::run::measure::Disturbances;
use crate::view::figure::Figure;
use crate::view::{
    ExampleDetails, ExampleSource, Fact, Frame, MessageLook, NodeView, Panel, PhaseTrack, StepSubject,
};

/// The figures, labels, phases and charts of a protocol. Set those that the protocol has: `Views { figures: figure::draw, ..Views::DEFAULT }`.
///
/// Each function gets the protocol as its first argument. None of them affects a run.
#[allow(clippy::type_complexity, reason = "a function's signature is clearest at its field")]
pub struct Views<P: Protocol> {
    /// Returns the system's own pictures, the main one first. They cost a run nothing until a front end asks for them.
    pub figures: fn(&P, &Past<'_, P>) -> Vec<Figure>,
    /// Returns how many recent steps [`Self::figures`] needs. Each costs a replay and a copy of one node's state.
    /// If `annotate` is called, at least the current step is provided.
    pub figure_steps: fn(&P) -> u64,
    /// Returns the request, round or operation that the current step's main rule ([`Past::reason`]) concerns. Figures and annotations
    /// receive it as [`Past::subject`], and must either show it or state which other one they show.
    pub subject: fn(&P, &Past<'_, P>) -> StepSubject,
    /// Customises the cards of the frame's nodes, the labels of its messages, and [`Frame::annotations`]. They initially hold the
    /// defaults. Not called for a cluster of more than [`crate::view::Annotations::NODES_MAX`] nodes.
    pub annotate: fn(&P, &Past<'_, P>, &mut Frame),
    /// Declares the nodes and the subject of a finding, which figures later get from [`Past::example`]. Called in the step in which a
    /// property first fails or an anomaly begins. By default, the nodes are the nodes that the finding's text names.
    pub example: fn(&P, &Observation<'_, P>, ExampleSource) -> Option<ExampleDetails>,
    /// Returns the phases, with one track for each instance in progress.
    pub phases: fn(&P, &Nodes<P>) -> Vec<PhaseTrack>,
    /// Returns a label of about 16 characters for `msg` in diagrams, such as `vote yes` or `write 25`. If `None`, the name of its kind is shown.
    pub message_label: fn(&P, &P::Msg, &[Member]) -> Option<String>,
    /// Returns the look of `msg` in the topology. If `None`, the message has the colour of its kind, unless a card has a tone.
    ///
    /// A protocol whose colours stand for values should return a look for every message.
    pub message_look: fn(&P, &P::Msg) -> Option<MessageLook>,
    /// Returns a one-line summary of a message. The default is [`Message::summary`].
    pub message_summary: fn(&P, &P::Msg, &[Member]) -> String,
    /// Returns a message's fields. The default is [`Message::fields`].
    pub message_fields: fn(&P, &P::Msg) -> Vec<Fact>,
    /// Adds to a view what only the ghost knows, such as a commit that no running node remembers.
    pub ghost_view: fn(&P, &P::Ghost, &mut NodeView),
    /// Returns a panel built from the ghost, to be shown with the [`Self::overview`].
    pub ghost_panel: fn(&P, &P::Ghost) -> Option<Panel>,
    /// Returns panels about the whole run, for what nodes and messages alone do not show. Facts are drawn above the stage,
    /// charts beside it.
    pub overview: fn(&P, &Nodes<P>, SoFar<'_>) -> Vec<Panel>,
    /// Returns a number whose history the overview can plot with [`SoFar::curve`] or [`SoFar::spans`]. Called after every
    /// new step, so keep it cheap.
    pub level: fn(&P, &Nodes<P>) -> u64,
    /// Values to plot over simulated time, such as a replica's lag or a server's load.
    pub gauges: &'static [Gauge<P>],
    /// Returns the theoretical value of a gauge with this id, so many microseconds after it first exceeded 0. It is plotted with the
    /// measured curve.
    pub expected_gauge: fn(&P, &str, u64) -> Option<Milli>,
    /// Returns whether the formula of a measure, or the expected curve of a gauge, is valid under the run's disturbances. If
    /// not, no theoretical value is shown.
    pub theory_applies: fn(&P, &str, &Disturbances) -> bool,
}

impl<P: Protocol> Views<P> {
    /// The defaults, for the fields that a protocol does not set.
    pub const DEFAULT: Self = Self {
        figures: |_, _| Vec::new(),
        figure_steps: |_| 0,
        subject: |_, _| StepSubject::default(),
        annotate: |_, _, _| (),
        example: |_, _, _| None,
        phases: |_, _| Vec::new(),
        message_label: |_, _, _| None,
        message_look: |_, _| None,
        message_summary: |_, msg, roster| msg.summary(roster),
        message_fields: |_, msg| msg.fields(),
        ghost_view: |_, _, _| (),
        ghost_panel: |_, _| None,
        overview: |_, _, _| Vec::new(),
        level: |_, _| 0,
        gauges: &[],
        expected_gauge: |_, _, _| None,
        theory_applies: |_, _, _| true,
    };
}
