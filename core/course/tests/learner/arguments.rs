//! The arguments with which a button offers an operation.

use crate::catalogue;
use crate::{attempt, open, tasks};
use expect_test::expect_file;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::{Lens, Rank, Status};
use playground_course::arguments::{default_arguments, story_operation, task_arguments};
use playground_course::lesson::Grader;
use std::fmt::Write;

/// Presses the button of an operation at a node, and returns the call.
fn press(session: &mut Session, name: &str, id: &str) -> String {
    let node = NodeId::at(session.members().iter().position(|own| own.name == name).unwrap());
    let (operation, _) = (0..).zip(session.meta().operations).find(|(_, spec)| spec.id == id).unwrap();
    let args = default_arguments(session, node, operation);
    session.command(Command::Operate { node, operation, args }).unwrap();
    session.operations().pop().unwrap().call
}

#[test]
fn the_buttons_alone_produce_a_stale_read() {
    for (file, cut, writer, reader, call) in [
        ("quorums.md", "cut n1, n4, n5, c1 | others", "c1", "c2", "put x 21"),
        ("challenge-raft.md", "cut n1, c1 | others\nuntil one of n2, n3 is leader", "c2", "c1", "put x 2"),
    ] {
        let task = &tasks(file)[0];
        let session = &mut attempt(task, cut);
        assert_eq!(press(session, writer, "put"), call);
        play_on(session, &format!("until {writer} is answered")).unwrap();
        press(session, reader, "get");
        play_on(session, &format!("until {reader} is answered")).unwrap();
        assert!(Grader::new(catalogue(), task).unwrap().grade(&session.recipe()).passes(), "{file}");
    }
}

#[test]
fn the_second_proposer_offers_the_value_that_the_tasks_ask_for() {
    for file in ["paxos.md", "challenge-paxos.md"] {
        assert_eq!(press(&mut attempt(&tasks(file)[0], ""), "p2", "propose"), "propose banana");
    }
}

#[test]
fn a_sum_that_nobody_wrote_is_not_written_again_even_in_a_long_run() {
    for steps in [10, 11_000] {
        let session = &mut open("raft");
        play_on(session, "c1 puts x 1\nuntil c1 is answered\nc1 adds x 1\nuntil c1 is answered").unwrap();
        session.seek(session.present() + steps);
        assert_eq!(["cas", "put"].map(|id| press(session, "c1", id)), ["cas x 2 3", "put x 4"]);
    }
}

/// Each button is pressed twice at once, and a third time after the answers, at the end of the system's first scenario.
#[test]
fn every_operation_of_every_system_gets_useful_arguments() {
    let mut text = String::new();
    for entry in catalogue().protocols {
        for spec in entry.meta.operations.iter().filter(|spec| !spec.args.is_empty()) {
            let session = &mut entry.scenario(entry.scenarios[0].id).unwrap().session;
            session.seek(session.length());
            let nodes = session.frame(&Lens::BARE).nodes;
            let able = nodes.iter().filter(|node| node.kind == spec.on && node.status == Status::Up);
            let name = &able.min_by_key(|node| node.view.rank != Rank::Leads).unwrap().name;
            let calls = [0, 0, 100].map(|steps| {
                session.seek(session.present() + steps);
                press(session, name, spec.id)
            });
            writeln!(text, "{} {name}: {}", entry.meta.slug, calls.join("; ")).unwrap();
        }
    }
    expect_file!["arguments.txt"].assert_eq(&text);
}

#[test]
fn a_task_has_a_button_for_each_of_a_few_choices() {
    let source =
        "export default { requests: { few: { key: ['x', 'y'] }, many: { key: [...'abcde'] }, none: {} },
        on: { few() {}, many() {}, none() {} } }";
    let session = open(catalogue().load(source).unwrap().entry.meta.slug);
    let buttons = |operation| task_arguments(&session, NodeId::at(0), operation);
    assert_eq!(buttons(0), [[0], [1]]);
    assert_eq!(buttons(1), [[0]]);
    assert_eq!(buttons(2), [Vec::<u64>::new()]);
}

#[test]
fn the_operation_of_a_story_replaces_the_statements_while_the_cards_tell_that_story() {
    for (lines, expected) in [
        ("", None),
        ("with doctors on", Some("sign off")),
        ("c1 leaves x", Some("sign off")),
        ("with doctors on\nr1(x)", None),
    ] {
        let markdown = format!("# Story\n~~~run\nprotocol transactions\n{lines}\n~~~\nThe end.");
        let run = crate::checked(&markdown).lesson.unwrap().pages.remove(0).run;
        let mut session = all_systems::open(&run).unwrap();
        session.seek(run.length);
        let mut frame = session.frame(&Lens::BARE);
        let operations = session.meta().operations;
        session.illustrate(&mut frame);
        let operation = story_operation(operations, &frame);
        let verb = operation.and_then(|index| operations[usize::from(index)].verb);
        assert_eq!(verb, expected, "{lines}");
    }
}

#[test]
fn a_leader_that_refuses_every_change_is_still_asked_to_remove_a_member() {
    let repair = &tasks("failure-raft-membership.md")[1];
    let session = &attempt(repair, "");
    let (change, spec) = (0..).zip(session.meta().operations).find(|(_, spec)| spec.id == "change").unwrap();
    let args = default_arguments(session, NodeId(1), change);
    assert_eq!([0, 1].map(|at| spec.args[at].show(args[at])), ["remove", "n1"]);
}
