//! Clients of Multi-Paxos: their histories are linearizable under faults, bad input is told, and the same script plays
//! on Raft as well.

use crate::support::{open_with, recipe_with, run_clean, seeds};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::chaos::{self, Plan};
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::time::{MS, S};
use playground_core::view::Lens;

#[test]
fn what_busy_clients_see_is_linearizable_whatever_fails() {
    let plan = Plan { commands: 60, gap_max_us: 150 * MS, ..Plan::default() };
    for seed in seeds(150) {
        let n = [3, 5, 2, 4][(seed % 4) as usize];
        let params = [("n", n), ("clients", 5), ("window", 1 + seed % 5), ("entries-max", 1 + seed % 7)];
        run_clean("multi-paxos", &params, seed, &plan);
    }
}

#[test]
fn random_faults_expose_a_leader_that_applies_over_gaps() {
    let entry = find("multi-paxos").unwrap();
    let plan = Plan { commands: 60, gap_max_us: 60 * MS, ..Plan::default() };
    let params = [("clients", 5), ("twin-apply-over-gap", 1)];
    let broken = (0..100).find(|seed| !chaos::run(entry, &params, *seed, &plan).unwrap().is_clean());
    assert!(broken.is_some(), "nobody finds the twin");
}

fn fresh(params: &[(&str, u64)]) -> Result<Session, String> {
    open(&recipe_with("multi-paxos", params)).map_err(|error| error.to_string())
}

#[test]
fn parameters_out_of_range_are_told() {
    let told = |params: &[(&str, u64)]| fresh(params).err().unwrap_or_default();
    assert_eq!(told(&[("n", 16)]), "parameter “n” can't be “16”: wanted a whole number from 1 to 15");
    assert_eq!(told(&[("window", 0)]), "parameter “window” can't be “0”: wanted a whole number from 1 to 64");
    assert_eq!(
        told(&[("clients", 6)]),
        "parameter “clients” can't be “6”: wanted a whole number from 0 to 5"
    );
    assert_eq!(told(&[("windows", 4)]), "there is no parameter “windows”");
}

#[test]
fn operations_that_make_no_sense_are_refused_and_change_nothing() {
    let mut session = fresh(&[("clients", 1)]).unwrap();
    let client = NodeId(3);
    let before = session.fingerprint();
    for (args, said) in [
        (vec![0, 1_000], "this operation wants value from 0 to 999"),
        (vec![9, 1], "this operation wants key from x to z"),
        (vec![0; 40], "this operation wants key from x to z, value from 0 to 999"),
    ] {
        let put = Command::Operate { node: client, operation: 0, args };
        let told = session.command(put).unwrap_err().to_string();
        assert!(told.contains(said), "{told}");
    }
    assert_eq!(session.fingerprint(), before);
}

#[test]
fn a_client_that_is_asked_too_much_refuses() {
    let mut session = fresh(&[("clients", 1)]).unwrap();
    for value in 0..20 {
        session.command(Command::Operate { node: NodeId(3), operation: 0, args: vec![0, value] }).unwrap();
    }
    let failed = session
        .operations()
        .into_iter()
        .filter(|entry| entry.returned.as_ref().is_some_and(|(_, _, outcome)| outcome == "failed"));
    // One is under way, sixteen wait.
    assert_eq!(failed.count(), 3);
}

/// The same script on a protocol of the same family: what a client asks, a crash, and what it asks then.
fn script(slug: &str) -> Vec<String> {
    let mut session = open_with(slug, &[("n", 3), ("clients", 2)]);
    let session = &mut session;
    let run_for = |session: &mut Session, us| {
        let until = session.now().after(us);
        session.run_until(until, 100_000);
    };
    let ask = |session: &mut Session, client, operation, args: &[u64]| {
        session.command(Command::Operate { node: NodeId(client), operation, args: args.to_vec() }).unwrap();
        run_for(session, S);
    };
    ask(session, 3, 0, &[0, 5]);
    ask(session, 4, 2, &[0, 7]);
    let frame = session.frame(&Lens::default());
    let leader = frame.nodes.iter().find(|node| node.view.role == "leader").unwrap().id;
    session.command(Command::Crash(leader)).unwrap();
    ask(session, 3, 3, &[0, 12, 1]);
    session.command(Command::Restart(leader)).unwrap();
    ask(session, 4, 4, &[leader.0.into()]);
    ask(session, 4, 1, &[0]);
    let shown = session.operations().into_iter().map(|entry| {
        let (_, _, outcome) = entry.returned.unwrap();
        format!("{} {outcome}", entry.call)
    });
    shown.filter(|line| !line.starts_with("turn")).collect()
}

#[test]
fn the_same_script_plays_on_raft_with_the_same_answers() {
    assert_eq!(script("multi-paxos"), ["put x 5 ok", "add x 7 ok 12", "cas x 12 1 ok 1", "get x ok 1"]);
    assert_eq!(script("raft"), script("multi-paxos"));
}
