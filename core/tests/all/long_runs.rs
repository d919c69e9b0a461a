//! A long run costs no more than a short one: a step near its end, a step back, its memory; and it can be opened in slices.

use crate::support::{LoopBound, open_scenario, recipe_with};
use all_systems::find;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::{LENGTH_MAX, Recipe};
use playground_core::registry::{OpenError, catalogue};
use playground_core::session::{
    CHECKPOINT_BYTES_MAX, CHECKPOINTS_MAX, MARKS_MAX, Ran, Refusal, Session, TRACED_STEPS_MAX,
};
use playground_core::time::{MS, Time};
use playground_core::trace::{Mark, MarkKind, MarkSet};
use playground_core::view::{Idle, Lens};

/// Raft under the load of three clients.
fn busy(length: u64) -> Recipe {
    Recipe { length, ..recipe_with("raft", &[("clients", 3), ("client-load-ms", 20)]) }
}

fn opened(recipe: &Recipe) -> Session {
    find(&recipe.protocol).unwrap().open(recipe).unwrap()
}

/// Steps taken again for something.
fn replayed(session: &mut Session, what: impl FnOnce(&mut Session)) -> u64 {
    let before = session.stats().replayed_steps;
    what(session);
    session.stats().replayed_steps - before
}

#[test]
fn a_step_near_the_end_costs_the_same_after_ten_steps_and_after_three_hundred_thousand() {
    let mut session = opened(&busy(300_000));
    assert!(session.stats().checkpoint_every > 4_096, "the snapshots of the whole run lie far apart");
    for step in [10, 299_990] {
        session.seek(step);
        // Whatever was run again for the first look at a place is there for the next.
        session.back();
        for _ in 0..8 {
            let back = replayed(&mut session, |session| assert!(session.back()));
            assert!(back <= 2_048, "a step back from about {step} ran {back} steps again");
            let now = session.now();
            let window = (Time(now.us().saturating_sub(80 * MS)), now.after(160 * MS));
            session.space_time(window.0, window.1, 1_500);
            let lanes = replayed(&mut session, |session| {
                session.space_time(window.0, window.1, 1_500);
            });
            assert_eq!(lanes, 0, "the lanes of {step} are there");
        }
    }
    session.seek(300_000);
    let now = session.now();
    let on = replayed(&mut session, |session| {
        assert!(session.step());
        session.space_time(Time(now.us() - 80 * MS), now.after(160 * MS), 1_500);
    });
    assert_eq!(on, 0, "a new step runs nothing again");
}

#[test]
fn a_run_opened_in_slices_is_the_run_opened_at_once() {
    for entry in catalogue() {
        for scenario in entry.scenarios.iter().take(3) {
            let recipe = entry.scenario(scenario.id).unwrap().session.recipe();
            let mut whole = entry.open(&recipe).unwrap();
            let mut sliced = entry.begin(&recipe).unwrap();
            assert_eq!((sliced.present(), sliced.length()), (0, recipe.length));
            while sliced.present() < recipe.length {
                let before = sliced.present();
                assert_eq!(sliced.recipe(), recipe, "while it is opened its link is the whole one");
                let reached = sliced.approach(recipe.length, 7).unwrap();
                assert_eq!(reached, recipe.length.min(before + 7));
            }
            assert_eq!(sliced.recipe(), whole.recipe(), "{} {}", entry.meta.slug, scenario.id);
            assert_eq!(sliced.marks(), whole.marks());
            assert_eq!(sliced.fingerprint(), whole.fingerprint());
            assert_eq!(sliced.frame(&Default::default()), whole.frame(&Default::default()));
            whole.seek(recipe.length / 2);
            let mut bound = LoopBound::default();
            while sliced.approach(recipe.length / 2, 5).unwrap() != recipe.length / 2 {
                bound.count();
            }
            assert_eq!(sliced.fingerprint(), whole.fingerprint());
        }
    }
}

/// Twenty steps, a crash, twenty steps, a command, sixty steps.
fn with_hands(second: Command) -> Recipe {
    Recipe { commands: vec![(20, Command::Crash(NodeId(1))), (41, second)], length: 100, ..busy(0) }
}

#[test]
fn a_run_that_is_stopped_while_it_is_opened_ends_there() {
    let recipe = with_hands(Command::Restart(NodeId(1)));
    let mut session = find("raft").unwrap().begin(&recipe).unwrap();
    assert_eq!(session.approach(recipe.length, 30), Ok(30));
    session.end_here();
    assert_eq!(
        session.recipe(),
        Recipe { length: 30, commands: recipe.commands[..1].to_vec(), ..recipe.clone() }
    );
    // Steps from here on are another run: the node stays down.
    session.seek(100);
    assert_eq!(session.length(), 100);
    assert!(session.check(&Command::Restart(NodeId(1))).is_ok());
    // A command ends it, too.
    let mut session = find("raft").unwrap().begin(&recipe).unwrap();
    session.approach(recipe.length, 30).unwrap();
    session.command(Command::Crash(NodeId(2))).unwrap();
    assert_eq!(session.recipe().commands, [recipe.commands[0].clone(), (30, Command::Crash(NodeId(2)))]);
    assert_eq!(session.length(), 31);
}

#[test]
fn a_command_that_cannot_be_done_is_told_when_it_comes_and_the_run_stands_before_it() {
    let recipe = with_hands(Command::Crash(NodeId(1)));
    let error = find("raft").unwrap().open(&recipe).err().expect("a node can't crash twice");
    assert_eq!(error.to_string(), "command 2, at step 41: n2 is crashed: restart it first");
    let mut session = find("raft").unwrap().begin(&recipe).unwrap();
    assert_eq!(session.approach(100, 41), Ok(41));
    let told = session.approach(100, 41);
    assert_eq!(told, Err(error));
    assert!(matches!(told, Err(OpenError::Command { position: 2, step: 41, .. })));
    assert_eq!((session.present(), session.length()), (41, 41));
    assert!(session.step(), "it can be led on from there");
}

#[test]
fn a_way_beyond_the_end_of_a_run_ends_there() {
    let mut session = open_scenario("paxos", "normal-case");
    let end = session.approach(u64::MAX, 10_000).unwrap();
    assert!(session.next_at().is_none(), "nothing is pending after a decision");
    assert_eq!(session.approach(u64::MAX, 10_000), Ok(end));
    assert_eq!((session.present(), session.length()), (end, end));
}

#[test]
fn marks_cover_the_whole_of_a_long_run_and_none_is_passed_over() {
    let mut session = opened(&busy(700_000));
    let head = session.length();
    let marks = session.marks().to_vec();
    assert!(marks.len() <= MARKS_MAX && marks.len() > MARKS_MAX / 4, "{} marks", marks.len());
    let of = |kind| marks.iter().filter(move |mark: &&Mark| mark.kind == kind);
    let in_tenth = |tenth: u64| of(MarkKind::Operation).filter(|mark| mark.step * 10 / head == tenth).count();
    let tenths: Vec<usize> = (0..10).map(in_tenth).collect();
    let (least, most) = (tenths.iter().min().unwrap(), tenths.iter().max().unwrap());
    assert!(*least * 10 > *most * 8, "as many in each tenth: {tenths:?}");
    // Marks that were left out are found, forwards and back: none lies between two that follow each other.
    let operations = MarkSet::of(&[MarkKind::Operation]);
    for start in [head / 3, head - 5_000] {
        session.seek(start);
        let there: Vec<u64> =
            (0..50).map(|_| session.next_mark(operations, 20_000).expect("clients are busy").step).collect();
        assert!(there.windows(2).all(|pair| pair[0] < pair[1]));
        let seen: Vec<u64> = (session.steps(start + 1..there[49] + 1).iter())
            .filter(|step| step.marks.contains(&MarkKind::Operation))
            .map(|step| step.step)
            .collect();
        assert_eq!(there, seen, "from {start}");
        let is_left_out = |step: &u64| marks.binary_search_by_key(step, |mark| mark.step).is_err();
        assert!(there.iter().any(is_left_out), "some of them are not among the marks of the whole run");
        let back: Vec<u64> =
            (0..49).map(|_| session.previous_mark(operations).expect("it was there").step).collect();
        assert!(back.iter().eq(there[..49].iter().rev()), "{back:?} is the way back");
    }
}

#[test]
fn the_memory_of_a_long_run_is_bounded() {
    let params = [("n", 15), ("clients", 5), ("client-load-ms", 20)];
    let session = opened(&Recipe { length: 300_000, ..recipe_with("raft", &params) });
    let stats = session.stats();
    assert!(stats.checkpoints <= CHECKPOINTS_MAX && stats.traced_steps <= TRACED_STEPS_MAX, "{stats:?}");
    assert!(stats.checkpoint_bytes <= CHECKPOINT_BYTES_MAX * 5 / 4, "{stats:?}");
    assert!(stats.trace_bytes <= 32 << 20, "{stats:?}");
    // Logs are shared, and counted as shared: so there is room for snapshots close enough to go anywhere soon.
    assert!(stats.checkpoints > CHECKPOINTS_MAX / 3, "{stats:?}");
}

#[test]
fn servers_with_the_same_log_take_the_room_of_one() {
    let params = [("n", 15), ("clients", 5), ("client-load-ms", 10)];
    let session = opened(&Recipe { length: 250_000, ..recipe_with("raft", &params) });
    let (bytes, answered) = (session.stats().checkpoint_bytes, session.operations().len());
    // Fifteen logs of their own would take more than twice as much.
    assert!(answered > 5_000 && bytes < 5 << 20, "{answered} commands, {bytes} bytes");
}

/// Steps beyond the longest link could not be shared, and a reload would lose them.
#[test]
fn a_run_ends_where_a_link_can_hold_no_more() {
    let mut session = opened(&Recipe { length: LENGTH_MAX - 1, ..Recipe::new("ping-pong") });
    assert_eq!(session.frame(&Lens::default()).idle, None);
    assert!(session.step());
    let frame = session.frame(&Lens::default());
    assert_eq!((frame.step, frame.next_at, frame.idle), (LENGTH_MAX, None, Some(Idle::Full)));
    assert!(!session.step());
    assert_eq!(session.run_until(Time(u64::MAX), 10), Ran::Idle);
    assert_eq!(session.command(Command::Crash(NodeId(0))), Err(Refusal::Full("steps")));
    assert!(session.back(), "one can go back");
    assert_eq!(session.command(Command::Crash(NodeId(0))), Ok(()), "and do something there");
}
