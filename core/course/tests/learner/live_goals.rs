//! What a viewer of a live cluster sees: its start, the screens between its steps, and the result of its suggestion.

use crate::catalogue;
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::Systems as _;
use playground_core::session::Session;
use playground_core::view::{Frame, Lens};
use playground_course::live::{self, CauseFinder, Playback, front};
use playground_engine::entry::Entry;

/// The buttons of a suggestion, each with the seconds for which the viewer then watches.
type Presses = &'static [(&'static str, u32)];

/// For each system, what its suggestion says to press, and words that the page must show afterwards.
const GOALS: [(&str, Presses, &str); 32] = [
    ("raft", &[("Partition", 1), ("Write", 10), ("Repair", 5)], "drops x ← 2"),
    ("paxos", &[("Propose", 2), ("Propose", 8)], "p2 must propose apple"),
    ("multi-paxos", &[("Crash the leader", 8), ("Write", 20)], "Slots 1 to 2 are chosen"),
    ("two-phase-commit", &[("Crash the coordinator", 5)], "Blocked"),
    ("pbft", &[("Make the primary lie", 25)], "n2 started view 1"),
    ("primary-backup", &[("Crash the primary", 12), ("Read", 5)], "c1 receives the result: 1"),
    ("quorum", &[("Crash a replica", 1), ("Write", 2), ("Read", 3)], "c1 reads 20"),
    ("partition", &[("Partition", 8), ("Write", 2), ("Write", 3)], "are in conflict"),
    ("anti-entropy", &[("Partition", 1), ("Write", 2), ("Repair", 20)], "In sync: this comparison took"),
    ("gossip", &[("Start an update", 28)], "The news “sun” has reached 16 of the 16 nodes"),
    ("crdt", &[("Update", 1), ("Update", 1), ("Repair", 10)], "keep the concurrent writes as siblings"),
    ("clocks", &[("Add a local event", 1)], "[3,0,0] at p1 and [2,2,0] at p2 are concurrent"),
    ("clock-sync", &[("Ask for the time", 6)], "n1 rejects s1: the majority agrees"),
    ("failure-detector", &[("Pause a node", 10)], "False suspicion"),
    ("leader-election", &[("Pause the leader", 10), ("Repair", 3)], "is the only leader"),
    ("lock", &[("Crash the holder", 1), ("Lock", 20)], "granted to c2 with token 2"),
    ("retry", &[("Slow the server down", 20)], "wasted work"),
    ("circuit-breaker", &[("Make the server fail", 20)], "An open breaker makes calls fail fast"),
    ("snapshot", &[("Take a snapshot", 2), ("Repair", 4)], "in channel p2 → p1"),
    ("byzantine-generals", &[("Play", 4)], "All loyal lieutenants attack"),
    ("hash-ring", &[("Add a server", 4)], "the owner changes for 9 of 24 keys"),
    ("chain", &[("Crash the head", 10), ("Write", 4)], "Update 2 has reached the tail"),
    ("swim", &[("Crash a member", 29)], "Suspected: n1"),
    (
        "transactions",
        &[("Run a transaction", 1), ("Run a transaction", 10)],
        "T1 has committed. T2 has aborted",
    ),
    ("spanner", &[("Write", 4), ("Read", 3)], "Bob removed"),
    ("nakamoto", &[("Partition", 15), ("Repair", 14)], "switches to another branch"),
    ("two-generals", &[("Partition", 4)], "g1 attacks alone"),
    ("broadcast", &[("Add", 1), ("Double", 2), ("Repair", 3)], "violates total order"),
    ("mapreduce", &[("Crash a worker", 25)], "starts M1"),
    ("chord", &[("Look up a key", 4)], "n21 → n42 → n51"),
    ("gfs", &[("Crash a chunkserver", 1), ("Append", 20)], "s2 has reported success for B"),
    ("cache-leases", &[("Read", 2), ("Write", 4)], "A write waits until"),
];

/// The number of times in a second that the viewer looks at the page.
const LOOKS: u32 = 5;

/// Watches a live cluster, and presses its buttons.
struct Viewer {
    entry: &'static Entry,
    shown: Playback,
}

impl Viewer {
    fn new(slug: &str) -> Self {
        let entry = catalogue().find(slug).unwrap();
        Self { entry, shown: Playback::new(live::open(entry, &live::recipe(entry)).unwrap()) }
    }

    /// Returns the sentence and the causes.
    fn read(&mut self) -> Vec<String> {
        let narration = self.shown.screen().narration;
        [narration.present]
            .into_iter()
            .chain(narration.causes.into_iter().map(|cause| cause.sentence))
            .collect()
    }

    /// Lets the time until the next look pass.
    fn wait(&mut self) {
        self.shown.advance(1_000 / LOOKS);
    }

    fn press(&mut self, label: &str) {
        let offered = live::offered_actions(self.entry, &self.shown.session);
        let action = offered.into_iter().find(|action| action.label == label).unwrap();
        let by_us = (self.shown.now_us as u64).saturating_sub(self.shown.session.now().us());
        let wait = (by_us > 0 && self.shown.session.next_at().is_some()).then_some(Command::Wait { by_us });
        let commands = live::commands(self.entry, action, &self.shown.session);
        for command in wait.into_iter().chain(commands.unwrap_or_else(|reason| panic!("{label}: {reason}"))) {
            self.shown.session.command(command).unwrap();
        }
        self.shown.now_us = self.shown.session.now().us() as f64;
    }
}

#[test]
fn each_live_cluster_opens_after_its_start_with_a_sentence() {
    for (slug, ..) in GOALS {
        let mut viewer = Viewer::new(slug);
        assert_eq!(viewer.shown.session.present() == 0, viewer.entry.meta.live_start.is_empty(), "{slug}");
        assert!(live::suggestion(viewer.entry, &viewer.shown.session.recipe()).is_some(), "{slug}");
        assert_ne!(viewer.read()[0], "", "{slug}");
    }
    assert_eq!(all_systems::catalogue().names().len(), GOALS.len() + 1, "only ping-pong has no goal");
}

#[test]
fn each_suggestion_shows_its_point_within_three_presses_whenever_the_viewer_begins() {
    let mut missed = vec![];
    for (slug, presses, point) in GOALS {
        for delay in [0, 1, 5] {
            let mut viewer = Viewer::new(slug);
            if !live::waits_for_user(viewer.entry) {
                (0..delay * LOOKS).for_each(|_| viewer.wait());
            }
            assert!(
                presses.len() <= 3 && presses.iter().map(|(_, seconds)| seconds).sum::<u32>() <= 30,
                "{slug}"
            );
            let mut looks = 0;
            for (label, seconds) in presses {
                assert!(viewer.entry.meta.live_suggestion.contains(&format!("“{label}”")), "{slug}: {label}");
                (0..looks).for_each(|_| viewer.wait());
                if *label != "Play" {
                    viewer.press(label);
                }
                looks = seconds * LOOKS;
            }
            let is_shown = (0..looks).any(|_| {
                viewer.wait();
                viewer.read().iter().any(|text| text.contains(point))
            });
            missed.extend((!is_shown).then(|| format!("{slug}, after {delay} s: {:?}", viewer.read())));
        }
    }
    assert_eq!(missed, [""; 0]);
}

#[test]
fn the_front_page_elects_a_leader_and_commits_a_write_without_being_asked() {
    let entry = catalogue().find(front::SLUG).unwrap();
    let mut playback = front::open(entry, 0).unwrap();
    let mut told = String::new();
    for ms in (0..front::RECORDED_MS).step_by(front::TICK_MS as usize) {
        let screen = playback.screen();
        let line = front::sentence(&screen.narration, &screen.frame) + "\n";
        if !told.ends_with(&line) {
            told += &format!("{ms} ms: {line}");
        }
        playback.advance(front::TICK_MS);
    }
    expect_test::expect![[r#"
        0 ms: The logs are empty, and there is no leader yet.
        650 ms: n5 becomes a candidate and asks for votes.
        1600 ms: n5 wins the election.
        3350 ms: n5 commits a no-op: 3 of 5 have confirmed it.
        3450 ms: c1 asks n5 to write x ← 1.
        3800 ms: n5 appends c1’s request to its log.
        4800 ms: n5 commits x ← 1: 3 of 5 have confirmed it.
        5450 ms: c1 learns that its request is done.
        8900 ms: The leader sends heartbeats, so no follower times out.
    "#]]
    .assert_eq(&told);
    assert_eq!(front::open(entry, front::RECORDED_MS).unwrap().now(), playback.now());
    let labels = Vec::from_iter(front::actions(entry).iter().map(|action| action.label));
    assert_eq!(labels, ["Crash the leader", "Write", "Partition", "Repair"]);
}

#[test]
fn the_front_page_says_when_no_majority_is_left() {
    let entry = catalogue().find(front::SLUG).unwrap();
    let mut viewer = Viewer { entry, shown: front::open(entry, front::STILL_MS).unwrap() };
    let told = [(); 3].map(|()| {
        viewer.press("Crash the leader");
        (0..15 * LOOKS).for_each(|_| viewer.wait());
        let screen = viewer.shown.screen();
        front::sentence(&screen.narration, &screen.frame).starts_with("Only 2 of 5 servers run")
    });
    assert_eq!(told, [false, false, true]);
}

#[test]
fn between_steps_the_sentence_reports_no_harm_that_the_verdicts_lack() {
    let mut unfounded = vec![];
    for (slug, presses, _) in GOALS {
        let mut viewer = Viewer::new(slug);
        for (label, seconds) in presses {
            if *label != "Play" {
                viewer.press(label);
            }
            for _ in 0..seconds * LOOKS {
                viewer.wait();
                let (narration, findings) =
                    (viewer.shown.screen().narration, viewer.shown.session.findings());
                let has_failed = findings.properties.iter().any(|property| property.failure.is_some());
                if narration.is_harmful && !has_failed && findings.anomalies.is_empty() {
                    unfounded.push(format!("{slug}: {}", narration.present));
                }
            }
        }
    }
    assert_eq!(unfounded, [""; 0]);
}

#[test]
fn the_traitor_lies_to_each_lieutenant() {
    let session = &mut Viewer::new("byzantine-generals").shown.session;
    session.seek(100);
    let steps = session.steps(1..100);
    let sentences = steps.iter().map(|step| playground_course::stops::sentence(step).plain());
    assert_eq!(sentences.filter(|text| text.ends_with("g4 says g1 says “retreat”")).count(), 2);
}

#[test]
fn spanner_says_why_a_commit_waits() {
    let mut viewer = Viewer::new("spanner");
    viewer.press("Write");
    (0..LOOKS + 1).for_each(|_| viewer.wait());
    assert!(viewer.read()[0].ends_with("has surely passed."), "{:?}", viewer.read());
}

#[test]
fn a_start_that_the_changed_settings_rule_out_gives_an_empty_cluster() {
    let entry = catalogue().find("quorum").unwrap();
    let without_c2 = Recipe { params: vec![("clients".into(), 1)], ..live::recipe(entry) };
    assert_eq!(live::open(entry, &without_c2).unwrap().length(), 0);
}

#[test]
fn a_suggestion_is_withdrawn_under_other_settings() {
    let run = all_systems::parse("protocol crdt\nwith type G-set, change-ms 0")
        .unwrap()
        .play()
        .unwrap()
        .session
        .recipe();
    assert_eq!(live::suggestion(catalogue().find("crdt").unwrap(), &run), None);
}

#[test]
fn a_request_and_its_redirect_stay_among_the_causes_while_the_servers_replicate() {
    let session = &mut crate::open("raft");
    playground_core::script::play_on(
        session,
        "until n2 is leader\nrun 100 ms\nc1 puts x 1\nuntil n2 has 2 entries\nrun 15 ms",
    )
    .unwrap();
    let causes = CauseFinder::default().causes(session);
    assert!(causes.iter().any(|cause| cause.sentence == "n1 redirects c1 to n2"), "{causes:?}");
    assert!(causes.is_sorted_by(|later, earlier| later.step > earlier.step));
}

/// Returns what the page draws of a frame, apart from what it says about the frame's step.
fn screen(session: &mut Session, mut frame: Frame) -> String {
    let figures = session.illustrate(&mut frame);
    format!("{:#?}", (frame.now, frame.nodes, frame.flights, frame.overview, figures))
}

/// Goes half of the way to the next step, and returns the first difference between the screens with and without a wait.
fn difference_of_a_wait(session: &mut Session) -> Option<String> {
    let by_us = session.next_at()?.since(session.now()) / 2;
    // Both screens follow a wait, so that they tell the same kind of step.
    session.command(Command::Wait { by_us: by_us.min(1) }).ok().filter(|_| by_us > 0)?;
    let frame = session.frame_at(session.now().after(by_us), &Lens::default());
    let between = screen(session, frame);
    session.command(Command::Wait { by_us }).unwrap();
    let frame = session.frame(&Lens::default());
    let after_wait = screen(session, frame);
    let first = between.lines().zip(after_wait.lines()).find(|(one, other)| one != other)?;
    Some(format!("step {}: {first:?}", session.present()))
}

#[test]
fn the_screen_between_two_steps_is_the_screen_after_a_wait_until_that_time() {
    let mut different = vec![];
    for (slug, presses, _) in GOALS {
        let mut viewer = Viewer::new(slug);
        for (label, seconds) in presses {
            if *label != "Play" {
                viewer.press(label);
            }
            for look in 0..seconds * LOOKS {
                // The first moments after a press change most.
                if look.is_power_of_two() {
                    different.extend(
                        difference_of_a_wait(&mut viewer.shown.session).map(|text| format!("{slug}, {text}")),
                    );
                    viewer.shown.now_us = viewer.shown.session.now().us() as f64;
                }
                viewer.wait();
            }
        }
    }
    assert_eq!(different, [""; 0]);
}
