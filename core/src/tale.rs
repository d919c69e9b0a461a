//! A tale: a first run for somebody who has heard nothing yet, who leads it themselves at its turns.
//!
//! It is an ordinary run on the real engine. The tale only watches: each beat comes once the run is so far, whoever brought it
//! there. What its own hands do and what it asks of the viewer are commands that anybody could give.

use crate::action::{Command, CutFate, Ways};
use crate::id::NodeId;
use crate::protocol::Dial;
use crate::session::Session;
use crate::value::{Phrase, fill};
use crate::view::{Frame, Lens, MemberKind, NodeFrame, Panel, QuorumView, Rank, Status};

/// A tale.
#[derive(Debug)]
pub struct Tale {
    /// Parameters over the defaults.
    pub params: &'static [(&'static str, u64)],
    /// The seed.
    pub seed: u64,
    /// How fast time runs between two beats: simulated milliseconds in a second.
    pub tempo: u64,
    /// Whether a ring of a node is drawn. One that the tale does not speak of would be taken for one that it does.
    pub shows_ring: fn(&NodeFrame, &QuorumView) -> bool,
    /// The beats, in the order in which they are told.
    pub beats: &'static [Beat],
    /// Headings of the charts that stand beside the stage: of the whole run, or of the first node that has one.
    pub charts: &'static [&'static str],
    /// Beats for a run that the viewer has led elsewhere, each with a turn that leads back. While one of them is true, it is told and
    /// the tale waits.
    pub detours: &'static [Beat],
}

impl Tale {
    /// A tale of these beats, to be filled in: `Tale { seed: 3, ..Tale::of(BEATS) }`.
    pub const fn of(beats: &'static [Beat]) -> Self {
        Self { params: &[], seed: 1, tempo: 60, shows_ring: |_, _| true, beats, charts: &[], detours: &[] }
    }

    /// Its charts in a picture, as far as that has them yet.
    pub fn charts_in<'a>(&self, frame: &'a Frame) -> impl Iterator<Item = &'a Panel> + use<'a> {
        let all = move || frame.overview.iter().chain(frame.nodes.iter().flat_map(|node| &node.view.panels));
        self.charts.iter().filter_map(move |title| all().find(|panel| panel.chart_title() == Some(title)))
    }
}

/// One thought, told once the run is so far.
#[derive(Debug)]
pub struct Beat {
    /// The node it is about, as soon as its time has come; `None` until then.
    pub when: fn(&Seen<'_>) -> Option<NodeId>,
    /// One or two short sentences. `{who}` is the name of the one it is about.
    pub says: &'static str,
    /// The commands that the tale itself gives then.
    pub does: fn(&Seen<'_>) -> Vec<Command>,
    /// The viewer's turn after it, if it is theirs.
    pub turn: Option<Turn>,
    /// A slider of the node it is about, to be played with meanwhile.
    pub dial: Option<&'static Dial>,
}

/// The least and the most that reading a sentence takes, in milliseconds.
pub const READING_MS: (u32, u32) = (2_500, 6_000);

/// How long so many words take to read, in milliseconds: a moment to find them, and then each word.
pub fn reading_ms(words: usize) -> u32 {
    (900 + 260 * words as u32).clamp(READING_MS.0, READING_MS.1)
}

impl Beat {
    /// How long it takes to read, in milliseconds.
    pub fn reading_ms(&self) -> u32 {
        reading_ms(self.says.split(' ').count())
    }
}

/// Something that the viewer is to do. They may do it with their own hands; the button does it for them.
#[derive(Debug)]
pub struct Turn {
    /// On the button: `Crash {who}`.
    pub verb: &'static str,
    /// The sentence once it is done, until the next beat comes; empty if that comes at once.
    pub then: &'static str,
    /// The commands of the button.
    pub does: fn(&Seen<'_>) -> Vec<Command>,
}

/// Declares what a tale tells, beat by beat:
///
/// ```
/// use playground_core::{action::Command, beats, id::NodeId};
///
/// beats! { list BEATS;
///     |_| Some(NodeId(0)) =>
///         "{who} knows that it rains. Your turn: crash it.",
///         turn "Crash {who}" then "{who} is gone.", |seen| vec![Command::Crash(seen.who(0))];
///     |seen| seen.leader() =>
///         "{who} leads now, and asks n2.", does |_| vec![];
/// }
/// assert_eq!(BEATS[0].turn.as_ref().map(|turn| turn.verb), Some("Crash {who}"));
/// ```
///
/// | part | says |
/// |---|---|
/// | `\|seen\| seen.leader() =>` | when its time has come: it gives the node that the beat is about, or `None` as long as it is too early ([`Seen`]) |
/// | `"{who} leads now …"` | the sentence. `{who}` is that node, `{old}` the one of the beat before |
/// | `does \|seen\| vec![…]` | commands that the tale itself gives then |
/// | `turn "Crash {who}"` | the viewer is to do something: the words on the button that does it for them |
/// | `then "{who} is gone."` | the sentence once it is done, if the next beat takes a while to come |
/// | `, \|seen\| vec![…]` | the commands of that button |
/// | `, dial JITTER` | a slider of that node, to be played with meanwhile ([`Dial`]) |
#[macro_export]
macro_rules! beats {
    (list $list:ident; $(
        $when:expr => $says:literal $(, does $does:expr)? $(, turn $verb:literal $(then $then:literal)?, $act:expr)?
            $(, dial $dial:expr)?;
    )*) => {
        #[allow(unreachable_pub, missing_docs, reason = "a tale may be a module's own")]
        pub const $list: &[$crate::tale::Beat] = &[$($crate::tale::Beat {
            when: $when,
            says: $says,
            does: $crate::beats!(@does $($does)?),
            turn: $crate::beats!(@turn $($verb $(then $then)?, $act)?),
            dial: $crate::beats!(@dial $($dial)?),
        }),*];
    };
    (@does) => { $crate::tale::nothing };
    (@does $does:expr) => { $does };
    (@dial) => { None };
    (@dial $dial:expr) => { Some(&$dial) };
    (@turn) => { None };
    (@turn $verb:literal, $act:expr) => { $crate::beats!(@turn $verb then "", $act) };
    (@turn $verb:literal then $then:literal, $act:expr) => {
        Some($crate::tale::Turn { verb: $verb, then: $then, does: $act })
    };
}

/// The run as a tale sees it.
pub struct Seen<'a> {
    /// The run.
    pub session: &'a dyn Session,
    /// Its picture.
    pub frame: &'a Frame,
    /// The nodes that the beats so far were about.
    pub told: &'a [NodeId],
}

impl Seen<'_> {
    /// The servers that run.
    pub fn servers(&self) -> impl Iterator<Item = &NodeFrame> {
        self.frame.nodes.iter().filter(|node| node.kind == MemberKind::Server && node.status == Status::Up)
    }

    /// The server that leads, and is not wrong about that.
    pub fn leader(&self) -> Option<NodeId> {
        let leads = |node: &&NodeFrame| node.view.rank == Rank::Leads && node.view.belief.is_none();
        self.servers().find(leads).map(|node| node.id)
    }

    /// The node that a beat was about. Beats count from 0.
    pub fn who(&self, beat: usize) -> NodeId {
        self.told.get(beat).copied().unwrap_or(NodeId(0))
    }

    /// The picture of a node.
    pub fn node(&self, id: NodeId) -> Option<&NodeFrame> {
        self.frame.nodes.get(id.index())
    }

    /// Whether messages get from one to the other and back.
    pub fn are_joined(&self, a: NodeId, b: NodeId) -> bool {
        !self.frame.cuts.iter().any(|cut| [(a, b), (b, a)].contains(&(cut.from, cut.to)))
    }

    /// The first client that reaches a node.
    pub fn client_of(&self, id: NodeId) -> Option<NodeId> {
        let clients = self.frame.nodes.iter().filter(|node| node.kind == MemberKind::Client);
        clients.map(|node| node.id).find(|client| self.are_joined(*client, id))
    }

    /// Whether the last thing that a node asked for was done.
    pub fn is_answered(&self, id: NodeId) -> bool {
        let operations = self.session.operations();
        operations
            .iter()
            .rfind(|own| own.node == id)
            .is_some_and(|own| own.returned.is_some() && !own.is_refused)
    }

    /// Whether this stands in a node's disc, or in its place where there is no room.
    pub fn shows(&self, id: NodeId, value: &str) -> bool {
        self.node(id).is_some_and(|node| node.headline().split(" ·").next() == Some(value))
    }

    /// The rows of a node's table, by its heading.
    pub fn rows(&self, id: NodeId, heading: &str) -> &[Vec<Phrase>] {
        let rows = |panel| match panel {
            &Panel::Table { title, ref rows, .. } if title == heading => Some(&rows[..]),
            _ => None,
        };
        self.node(id).and_then(|node| node.view.panels.iter().find_map(rows)).unwrap_or_default()
    }
}

/// Asks a node for an operation.
pub fn ask(node: NodeId, operation: u8, args: &[u64]) -> Command {
    Command::Operate { node, operation, args: args.into() }
}

/// Cuts some nodes off from all others.
pub fn cut_off(frame: &Frame, some: &[NodeId]) -> Vec<Command> {
    let to = frame.nodes.iter().map(|node| node.id).filter(|id| !some.contains(id)).collect();
    vec![Command::HealAll, Command::Cut { from: some.into(), to, ways: Ways::Both, fate: CutFate::Lose }]
}

/// For a beat at which the tale itself does nothing.
pub fn nothing(_: &Seen<'_>) -> Vec<Command> {
    vec![]
}

/// How far a tale is told.
#[derive(Debug, Clone)]
pub struct Telling {
    tale: &'static Tale,
    told: Vec<NodeId>,
    /// The detour that it is on, by position, and the node which that is about.
    detour: Option<(usize, NodeId)>,
}

impl Telling {
    /// A tale of which nothing is told yet.
    pub fn new(tale: &'static Tale) -> Self {
        Self { tale, told: vec![], detour: None }
    }

    /// The tale.
    pub fn tale(&self) -> &'static Tale {
        self.tale
    }

    /// How far a tale is told that leads through a run: goes through the run once more, up to its present step, and comes back there.
    /// At its beginning nothing is told yet.
    pub fn resumed(tale: &'static Tale, session: &mut dyn Session) -> Self {
        let mut telling = Self::new(tale);
        let present = session.present();
        for step in (0..=present).filter(|_| present > 0) {
            session.seek(step);
            let frame = session.frame(&Lens::default());
            // Where the tale's own hand does something, the next beat comes after that.
            while telling.go_on(session, &frame).is_some_and(|commands| commands.is_empty()) {}
        }
        telling
    }

    fn seen<'a>(&'a self, session: &'a dyn Session, frame: &'a Frame) -> Seen<'a> {
        Seen { session, frame, told: &self.told }
    }

    /// Goes on to the next beat if its time has come; then it says what the tale's own hand does.
    pub fn go_on(&mut self, session: &dyn Session, frame: &Frame) -> Option<Vec<Command>> {
        let next = self.tale.beats.get(self.told.len())?;
        let seen = self.seen(session, frame);
        let detour =
            self.tale.detours.iter().enumerate().find_map(|(at, beat)| Some((at, (beat.when)(&seen)?)));
        let before = std::mem::replace(&mut self.detour, detour);
        if detour.is_some() {
            return (detour != before).then(Vec::new);
        }
        let who = (next.when)(&self.seen(session, frame))?;
        self.told.push(who);
        Some((next.does)(&self.seen(session, frame)))
    }

    /// The beat now told; `None` before the first.
    pub fn beat(&self) -> Option<&'static Beat> {
        match self.detour {
            Some((at, _)) => self.tale.detours.get(at),
            None => self.tale.beats.get(self.told.len().checked_sub(1)?),
        }
    }

    /// Whether that beat is a detour.
    pub fn is_on_detour(&self) -> bool {
        self.detour.is_some()
    }

    /// The node it is about.
    pub fn who(&self) -> NodeId {
        self.detour.map(|(_, who)| who).or(self.told.last().copied()).unwrap_or(NodeId(0))
    }

    /// Which beat that is, from 1, and of how many.
    pub fn place(&self) -> (usize, usize) {
        (self.told.len(), self.tale.beats.len())
    }

    /// A sentence of a beat, or the verb of the viewer's turn, with names.
    pub fn words(&self, text: &str, frame: &Frame) -> String {
        let name = |who: &NodeId| frame.nodes.get(who.index()).map(|node| node.name.clone());
        let names = [name(&self.who()), self.told.iter().nth_back(1).and_then(name)];
        fill(text, &["who", "old"], &names.map(Option::unwrap_or_default))
    }

    /// The commands of the button of the viewer's turn.
    pub fn take_turn(&self, session: &dyn Session, frame: &Frame) -> Vec<Command> {
        let turn = self.beat().and_then(|beat| beat.turn.as_ref());
        turn.map_or(vec![], |turn| (turn.does)(&self.seen(session, frame)))
    }
}
