//! Repeating a run's commands under other parameters.

use crate::support::{first_scenario, recipe_of};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::replay::{self, ByStep, ByTime, Ties};
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::trace::MarkKind;

fn params(values: &[(&str, u64)]) -> Vec<(String, u64)> {
    values.iter().map(|(id, value)| ((*id).into(), *value)).collect()
}

fn by_step(run: &Recipe, values: &[(&str, u64)]) -> ByStep {
    let settings = Recipe { params: params(values), ..run.start() };
    replay::by_step(find(&run.protocol).unwrap(), &open(run).unwrap(), &settings).unwrap()
}

fn by_time(run: &Recipe, params: &[(String, u64)], ties: Ties) -> ByTime {
    let settings = Recipe { params: params.into(), ..run.start() };
    replay::by_time(find(&run.protocol).unwrap(), run, &settings, ties, 20_000).unwrap()
}

/// A list becomes a counter that only grows: what was added counts, what was removed is left out.
#[test]
fn under_another_data_type_operations_become_their_equivalents() {
    let ask =
        |operation: u8, args: &[u64]| Command::Operate { node: NodeId(0), operation, args: args.into() };
    let crash = Command::Crash(NodeId(1));
    let commands = vec![(3, ask(0, &[2])), (9, ask(1, &[2])), (12, crash.clone()), (13, ask(2, &[]))];
    let list = Recipe { params: params(&[("type", 0)]), commands, length: 40, ..Recipe::new("crdt") };
    let [same, counter, text] = [0, 3, 8].map(|kind| by_step(&list, &[("type", kind)]));
    assert_eq!((same.recipe, same.left_out), (list.clone(), 0));
    assert_eq!(counter.recipe.commands, [(3, ask(2, &[])), (11, crash), (12, ask(2, &[]))]);
    assert_eq!((counter.recipe.length, counter.left_out, text.left_out), (39, 1, 0));
    assert_eq!(text.recipe.commands[..2], [(3, ask(6, &[2, 0])), (9, ask(7, &[0]))]);
    assert_eq!(text.recipe.commands[3], list.commands[3], "a list can't count, and was not asked to");
}

#[test]
fn in_another_cluster_commands_keep_their_node_names() {
    let ask = |node| Command::Operate { node: NodeId(node), operation: 0, args: vec![] };
    let size = |n| [("n", n), ("clients", 1)];
    let raft = |n, commands| Recipe { params: params(&size(n)), commands, length: 40, ..Recipe::new("raft") };
    let grown = by_step(&raft(3, vec![(3, Command::Crash(NodeId(1))), (9, ask(3))]), &size(5));
    assert_eq!(grown.recipe, raft(5, vec![(3, Command::Crash(NodeId(1))), (9, ask(5))]));
    assert_eq!(grown.missing_node, None);
    let shrunk = by_step(&raft(5, vec![(3, ask(5)), (9, Command::Crash(NodeId(4))), (12, ask(5))]), &size(3));
    assert_eq!(shrunk.recipe, Recipe { length: 9, ..raft(3, vec![(3, ask(3))]) });
    assert_eq!(shrunk.missing_node.as_deref(), Some("n5"));
}

/// Returns the first scenario of a protocol at its end, and its replay with a parameter at another value.
fn switched(slug: &str, param: &str, value: u64) -> [Session; 2] {
    let original = first_scenario(slug).recipe();
    let mut params = original.params.clone();
    params.retain(|(id, _)| id != param);
    params.push((param.into(), value));
    let replayed = by_time(&original, &params, Ties::After);
    assert_eq!((replayed.left_out, replayed.session.present()), (0, replayed.session.length()));
    [original, replayed.session.recipe()].map(|recipe| open(&recipe).unwrap())
}

fn times(session: &Session, kind: MarkKind) -> Vec<Time> {
    session.marks().iter().filter(|mark| mark.kind == kind).map(|mark| mark.at).collect()
}

#[test]
fn under_each_design_the_same_faults_come_at_the_same_times_and_lose_nothing() {
    for (slug, param, values) in [("partition", "policy", 1..=3), ("primary-backup", "mode", 0..=1)] {
        for value in values {
            let [original, other] = switched(slug, param, value);
            assert_eq!(times(&other, MarkKind::Fault), times(&original, MarkKind::Fault), "{slug} {value}");
            let loses = [original, other].map(|run| !times(&run, MarkKind::Lost).is_empty());
            assert_eq!(loses, [true, false], "{slug} {value}");
        }
    }
}

#[test]
fn without_fencing_the_same_late_write_lands() {
    let runs = switched("lock", "twin-no-fencing", 1);
    assert_eq!(runs.map(|run| times(&run, MarkKind::Violation).len()), [0, 1]);
}

#[test]
fn a_command_between_simultaneous_events_can_keep_its_place() {
    let run = recipe_of("protocol raft\nlinks take 10 ms\nrun 2 steps\ncrash n1");
    let original = open(&run).unwrap();
    assert_eq!(original.next_at(), Some(original.now()), "another vote request arrives at the same time");
    let commands = |ties| by_time(&run, &params(&[("twin-forget-vote", 1)]), ties).session.recipe().commands;
    assert_eq!(commands(Ties::Kept), run.commands);
    assert_ne!(commands(Ties::After), run.commands);
}

#[test]
fn by_time_a_message_is_found_under_another_id_and_commands_for_a_missing_node_are_counted() {
    let text = |n: u64, lines: &str| {
        format!(
            "protocol raft\nwith n {n}, clients 0\nby hand\nfire n1 election timeout\n{lines}deliver n1 -> n2 RV\ndrop n2 -> n1 VOTE"
        )
    };
    let original = recipe_of(&text(5, "drop n1 -> n5 RV\ncrash n4\n"));
    let replayed = by_time(&original, &params(&[("n", 3), ("clients", 0)]), Ties::Kept);
    assert_eq!(
        (replayed.session.recipe().commands, replayed.left_out),
        (recipe_of(&text(3, "")).commands, 2)
    );
}

#[test]
fn by_time_gives_up_if_either_run_is_too_long() {
    let run = recipe_of("protocol raft\nwith n 3\nrun 1 s");
    let fits = |n, steps_max| {
        replay::by_time(
            find("raft").unwrap(),
            &run,
            &Recipe { params: params(&[("n", n)]), ..run.start() },
            Ties::Kept,
            steps_max,
        )
        .is_some()
    };
    assert_eq!([fits(3, run.length + 1), fits(3, run.length), fits(9, run.length + 1)], [true, false, false]);
}
