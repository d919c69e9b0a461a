//! Scenarios: named runs with a caption, in the language of [`crate::script`]. Played, a scenario leaves a recipe behind; it
//! can do nothing a viewer could not do, so no picture is ever posed. [`Director`] plays the few runs that need loops.

use crate::action::Command;
use crate::id::{MessageId, NodeId};
use crate::protocol::Twin;
use crate::recipe::Recipe;
use crate::registry::Entry;
use crate::script::{ScriptError, play_on};
use crate::session::Session;
use crate::view::{FlightFrame, Frame, Lens};

/// A named run.
#[derive(Debug, Clone, Copy)]
pub struct Scenario {
    /// Stable name: `first-election`.
    pub id: &'static str,
    /// For a reader.
    pub title: &'static str,
    /// One or two sentences: what to watch for.
    pub caption: &'static str,
    /// A last sentence for its end: what it comes to. Empty where the most important mark says enough.
    pub ends: &'static str,
    /// Parameters over the defaults.
    pub params: &'static [(&'static str, u64)],
    /// The seed.
    pub seed: u64,
    /// The script: its lines after the header.
    pub text: &'static str,
}

impl Scenario {
    /// How it begins, of the protocol of a name.
    pub fn begins(&self, slug: &str) -> Recipe {
        let params = self.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        Recipe { params, seed: self.seed, ..Recipe::new(slug) }
    }
}

/// Declares the scenarios of a protocol, the one to open with first:
///
/// ```
/// use playground_core::scenarios;
///
/// scenarios! { list ALL;
///     "rain" = "It rains, and one node knows", [("begin", 0)],
///         "g1 hears that it rains, and tells the others.", "
///         open here
///         g1 hears weather rain
///         run 1 s
///     ";
///     "busy" = "A busy second", [] seed 7, "Each does as it likes.", "run 1 s";
/// }
/// assert_eq!((ALL[0].id, ALL[0].seed, ALL[1].seed), ("rain", 1, 7));
/// ```
///
/// | part | says |
/// |---|---|
/// | `list ALL;` | the name of the list, for `Protocol::SCENARIOS` |
/// | `"rain" = "It rains, …"` | its stable name, which stands in addresses (`#gossip/rain`), and its title |
/// | `[("begin", 0)]` | parameters over the defaults, as links store them: flags are 0 and 1, words count from 0 |
/// | `seed 7` | another seed than 1 |
/// | `"g1 hears …"` | its caption: one or two sentences of what to watch for |
/// | `ends "Nobody is tired."` | after the caption, if its marks do not say it: what the run comes to |
/// | `"open here …"` | the run, in the [language for runs](crate::script), without its header |
///
/// Names in `Protocol::GROUPS` put it among those to start with or about members; one that switches on a twin stands with the broken
/// ones.
#[macro_export]
macro_rules! scenarios {
    (list $list:ident; $($id:literal = $title:literal, $params:tt $(seed $seed:literal)?, $caption:literal $(ends $ends:literal)?, $text:expr;)*) => {
        /// The scenarios, the one to open with first.
        #[allow(unreachable_pub, reason = "scenarios may be a module's own")]
        pub const $list: &[$crate::scenario::Scenario] = &[$($crate::scenario::Scenario {
            id: $id,
            title: $title,
            caption: $caption,
            ends: concat!($($ends)?),
            params: &$params,
            seed: [$($seed,)? 1][0],
            text: $text,
        }),*];
    };
}

/// The groups of a protocol's scenarios, in the order of a list.
pub const GROUPS: [&str; 4] = ["Start here", "Faults", "Members", "Broken on purpose"];

impl Entry {
    /// In which of the [`GROUPS`] a scenario stands.
    pub fn group(&self, scenario: &Scenario) -> usize {
        let goes_by = |twin: &Twin| twin.params.iter().all(|param| scenario.params.contains(param));
        let [basics, members] = self.named.map(|names| names.contains(&scenario.id));
        match () {
            () if self.meta.twins.iter().any(goes_by) => 3,
            () if members => 2,
            () => usize::from(!basics && !self.named[0].is_empty()),
        }
    }
}

/// Plays a session from Rust, for a run that needs loops. Each method panics with a sentence when the run does not go as it
/// says.
pub struct Director<'a> {
    session: &'a mut dyn Session,
}

/// Steps any wait of a script may take.
const WAIT_STEPS_MAX: u64 = 200_000;

impl<'a> Director<'a> {
    /// Takes over a session at its present step.
    pub fn new(session: &'a mut dyn Session) -> Self {
        Self { session }
    }

    /// Plays lines of a script.
    ///
    /// # Errors
    /// The line and what is wrong with it.
    pub fn play(&mut self, text: &str) -> Result<(), ScriptError> {
        play_on(self.session, text).map(|_| ())
    }

    /// The picture now.
    pub fn frame(&self) -> Frame {
        self.session.frame(&Lens::default())
    }

    /// The session itself.
    pub fn session(&mut self) -> &mut dyn Session {
        self.session
    }

    /// Takes one step.
    pub fn step(&mut self) {
        assert!(
            self.session.step(),
            "the script wants a step, but nothing can happen: {:?}",
            self.frame().idle
        );
    }

    /// Runs for so many microseconds of simulated time, to the last step within them.
    pub fn run_for(&mut self, us: u64) {
        let until = self.frame().now.after(us);
        self.session.run_until(until, WAIT_STEPS_MAX);
    }

    /// Steps until the picture is as wanted; `wish` says in words what is waited for.
    pub fn until(&mut self, wish: &str, mut seen: impl FnMut(&Frame) -> bool) {
        for _ in 0..WAIT_STEPS_MAX {
            if seen(&self.frame()) {
                return;
            }
            assert!(self.session.step(), "the script waits for {wish}, but nothing can happen");
        }
        panic!("the script waited {WAIT_STEPS_MAX} steps in vain for {wish}");
    }

    /// Does something, as a viewer would.
    pub fn command(&mut self, command: Command) {
        if let Err(refusal) = self.session.command(command.clone()) {
            panic!("the script's {command:?} after step {} was refused: {refusal}", self.session.present());
        }
    }

    /// Asks a node for an operation.
    pub fn operate(&mut self, node: NodeId, operation: u8, args: &[u64]) {
        self.command(Command::Operate { node, operation, args: args.to_vec() });
    }

    /// Fires a timer of a node by its label.
    pub fn fire(&mut self, node: NodeId, label: &str) {
        let frame = self.frame();
        let timers = &frame.nodes[node.index()].timers;
        let timer = timers.iter().position(|timer| timer.label == label);
        let timer = timer.unwrap_or_else(|| panic!("{node} has no timer “{label}”, only {timers:?}"));
        self.command(Command::Fire { node, timer: timer as u8 });
    }

    /// Messages in flight that a test picks out, by number.
    pub fn flights(&self, mut wanted: impl FnMut(&FlightFrame) -> bool) -> Vec<MessageId> {
        self.frame().flights.iter().filter(|flight| wanted(flight)).map(|flight| flight.id).collect()
    }

    /// Delivers every message now in flight that is wanted, by number; answers they cause are not among them.
    pub fn deliver(&mut self, wanted: impl FnMut(&FlightFrame) -> bool) -> usize {
        let ids = self.flights(wanted);
        for id in &ids {
            self.command(Command::Deliver(*id));
        }
        ids.len()
    }

    /// Loses every message now in flight that is not wanted any more.
    pub fn drop_messages(&mut self, unwanted: impl FnMut(&FlightFrame) -> bool) -> usize {
        let ids = self.flights(unwanted);
        for id in &ids {
            self.command(Command::Drop(*id));
        }
        ids.len()
    }
}
