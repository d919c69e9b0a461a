//! The description of a protocol: its texts, parameters, operations, messages and twins.

use super::advice::Advice;
use super::given::RowSpec;
use super::measure::Measure;
use super::program_source::ProgramSource;
use super::scenario::Scenario;
use super::slider::Slider;
use super::tour::Tour;
use crate::base::suggest::identifier_words;
use crate::history::linearizability::ModelKind;
use crate::spec::main_action::MainAction;
use crate::spec::message::MessageKind;
use crate::spec::operation::OperationSpec;
use crate::spec::param::{ParamSpec, Twin};
use crate::spec::rule::Wording;
use crate::view::{MarkKind, MarkWords};

/// The static description of a protocol, from which the catalogue, parameter form and legend are built.
#[derive(Debug)]
pub struct Meta {
    /// Stable name, in links and on command lines.
    pub slug: &'static str,
    /// Display name.
    pub title: &'static str,
    /// Whether the protocol is written in Rust or is a program.
    pub origin: Origin,
    /// The source of a user's program; `None` for a built-in system.
    pub source: Option<&'static ProgramSource>,
    /// Its section in the catalogue: `Consensus`.
    pub group: &'static str,
    /// The question that the protocol answers, in a newcomer's words: `Who leads?`
    pub question: &'static str,
    /// What goes wrong without the protocol, in one short sentence for a newcomer.
    pub without: &'static str,
    /// One sentence: what it is for.
    pub summary: &'static str,
    /// Definitions of the technical terms in its captions, summaries and phases, which the user can look up in place.
    pub terms: &'static [Term],
    /// The papers it follows.
    pub sources: &'static [Source],
    /// The parameters. By convention the first is `n`.
    pub params: &'static [ParamSpec],
    /// The rows of a given state, if a run can begin from one.
    pub given: Option<RowSpec>,
    /// The ids of the timeouts, in milliseconds, that must grow with the distance between regions. Each has the number of round trips
    /// that it must last.
    pub timeouts: &'static [(&'static str, u64)],
    /// Warnings about parameter values that are valid but unwise.
    pub advice: &'static [Advice],
    /// Ids of the few key parameters, which are shown above the stage. Changing one reruns the same commands at the same times.
    pub switches: &'static [&'static str],
    /// Sliders shown beside each node, which the user can move while the run plays.
    pub sliders: &'static [Slider],
    /// The operations that the user can invoke at nodes. Append only, because links store their indices.
    pub operations: &'static [OperationSpec],
    /// The message kinds. Append only.
    pub messages: &'static [MessageKind],
    /// The rules that explain its steps, in lists made by [`crate::rules!`].
    pub rules: &'static [&'static [&'static Wording]],
    /// The Byzantine behaviours, numbered from 1. Append only.
    pub behaviours: &'static [Behaviour],
    /// The objects that its operations act on, if its client histories can be checked for linearizability.
    pub objects: Option<Objects>,
    /// The twins: variants of the protocol that are broken on purpose.
    pub twins: &'static [Twin],
    /// The id and the declared name of each property whose name has a capital letter: `("fifo-order", "FIFO order")`.
    pub property_names: &'static [(&'static str, &'static str)],
    /// The protocol's own measures, in addition to [`crate::measure::common()`].
    pub measures: &'static [Measure],
    /// Every [role](crate::view::NodeView::role) that a node can show, except `crashed`. The run language rejects any other role
    /// when it parses, and debug builds check the list in every frame. An empty list allows any role.
    pub roles: &'static [&'static str],
    /// The roles that are highlighted in the large-cluster view, where labels are unreadable. Other roles are drawn as idle.
    pub activities: &'static [(&'static str, Activity)],
    /// Whether clients issue requests on their own and the protocol's measures count them. If so, [`crate::measure::common()`] is
    /// empty, because those measures count only invoked operations.
    pub counts_requests: bool,
    /// Names of mark kinds that override [`MarkKind::words`].
    pub marks: &'static [(MarkKind, MarkWords)],
    /// Mark kinds that several nodes emit for the same event, with equal numbers.
    pub shared_marks: &'static [MarkKind],
    /// Whether the space-time diagram is the main view. If so, it is drawn large and the stage gets the remaining space.
    pub has_large_diagram: bool,
    /// A guided run for a user who is new to the protocol.
    pub tour: Option<&'static Tour>,
    /// The prepared pairs, whose ids are addresses like those of scenarios. A pair with another system has the id `beside-SLUG`,
    /// so that the page knows what to download.
    pub pairs: &'static [Scenario],
    /// The two to four actions that the page always offers. By default they are the first write and read, a crash and a partition.
    pub main_actions: &'static [MainAction],
    /// The parameters of a live cluster that differ from the defaults, for example to leave all requests to the user.
    pub live_params: &'static [(&'static str, u64)],
    /// The node numbers of a live cluster, if the protocol chooses any.
    pub live_node_numbers: &'static [u64],
    /// Lines of the run language that a live cluster plays before it is shown, so that it opens with a leader or some data.
    pub live_start: &'static str,
    /// A sentence that suggests what to try with the main actions of a live cluster, under `live_params`. May be empty.
    pub live_suggestion: &'static str,
    /// Where the simulation differs from its sources or from real systems: one or two sentences each, shown on the page.
    pub simplifications: &'static [&'static str],
    /// Terms under which the catalogue's search finds the system: textbook terms, abbreviations, and products that use it.
    pub keywords: &'static [&'static str],
}

/// The forms of a technical term, and its definition: `("entry|entries", "An entry is one command in the log.")`.
///
/// Terms match whole words, ignoring case. If two match at the same offset, the first in the list wins.
pub type Term = (&'static str, &'static str);

impl Meta {
    /// Creates a description with only a slug and a title: `Meta { params: PARAMS, ..Meta::new("x", "X") }`.
    pub const fn new(slug: &'static str, title: &'static str) -> Self {
        Self {
            slug,
            title,
            origin: Origin::Rust,
            source: None,
            group: "",
            question: "",
            without: "",
            summary: "",
            terms: &[],
            sources: &[],
            params: &[],
            given: None,
            timeouts: &[],
            advice: &[],
            switches: &[],
            sliders: &[],
            operations: &[],
            messages: &[],
            rules: &[],
            behaviours: &[],
            objects: None,
            twins: &[],
            property_names: &[],
            measures: &[],
            roles: &[],
            activities: &[],
            counts_requests: false,
            marks: &[],
            shared_marks: &[],
            has_large_diagram: false,
            tour: None,
            pairs: &[],
            main_actions: &[],
            live_params: &[],
            live_node_numbers: &[],
            live_start: "",
            live_suggestion: "",
            simplifications: &[],
            keywords: &[],
        }
    }

    /// Returns whether a node can have this role.
    pub fn has_role(&self, role: &str) -> bool {
        self.roles.is_empty()
            || role == "crashed"
            || self.roles.iter().any(|own| own.eq_ignore_ascii_case(role))
    }

    /// Returns whether the protocol is a JavaScript program, built in or user-written. A program is interpreted, its fields may hold any JSON,
    /// and the names that it defines may clash with keywords of the run language.
    #[doc(hidden)]
    pub fn is_program(&self) -> bool {
        self.origin != Origin::Rust
    }

    /// Returns whether the protocol is a built-in JavaScript program, whose users are not expected to read its source.
    #[doc(hidden)]
    pub fn is_built_in_program(&self) -> bool {
        self.origin == Origin::BuiltInProgram
    }

    /// Returns the name of a message kind, a timer or a field for display. A built-in program's `commitWait` becomes `commit wait`.
    /// A user's program keeps its identifiers, so that its author can find them in the source.
    #[doc(hidden)]
    pub fn shown_name(&self, name: &str) -> String {
        if self.is_built_in_program() { identifier_words(name) } else { name.into() }
    }

    /// Returns the [shown name](Self::shown_name) of the message kind with this index.
    #[doc(hidden)]
    pub fn message_name(&self, kind: u8) -> String {
        self.shown_name(self.messages.get(usize::from(kind)).map_or("message", |kind| kind.name))
    }

    /// Returns whether the protocol is a program that declares no roles, so that its nodes have only a status.
    #[doc(hidden)]
    pub fn lacks_roles(&self) -> bool {
        self.is_program() && matches!(self.roles, ["running"] | ["running", "service"])
    }

    /// Looks up `name` among the roles that a JavaScript program declares, ignoring case.
    /// The default role `running`, shown by a program that declares none, is a status and does not count.
    pub(crate) fn own_role(&self, name: &str) -> Option<&'static str> {
        let roles = if self.is_program() && !self.lacks_roles() { self.roles } else { &[] };
        roles.iter().copied().find(|own| own.eq_ignore_ascii_case(name))
    }

    /// Returns this protocol's names for a kind of mark.
    pub fn mark_words(&self, kind: MarkKind) -> MarkWords {
        self.marks.iter().find(|(own, _)| *own == kind).map_or(kind.words(), |(_, words)| *words)
    }
}

/// Where a protocol's code comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A type that implements `Protocol`.
    Rust,
    /// A JavaScript program of the catalogue.
    BuiltInProgram,
    /// A JavaScript program that a user has loaded.
    UserProgram,
}

/// The objects that a protocol's operations act on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Objects {
    /// The model that histories are checked against.
    pub model: ModelKind,
    /// The initial value of each object.
    pub initial: i64,
}

/// A paper.
#[derive(Debug)]
pub struct Source {
    /// Authors, title, year.
    pub title: &'static str,
    /// Where to read it.
    pub url: &'static str,
}

/// What a node in some role is doing. The front end decides how to draw it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Activity {
    /// The node is waiting for a response.
    Waits,
    /// The node is backing off before a retry.
    BacksOff,
    /// The node has given up.
    GaveUp,
}

/// The name and description of a Byzantine behaviour.
#[derive(Debug)]
pub struct Behaviour {
    /// A word or two, shown after “lies:”, such as `equivocates`.
    pub name: &'static str,
    /// One sentence on what the faulty node does.
    pub text: &'static str,
}
