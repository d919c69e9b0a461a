//! Forecasts, shown beside a button before it is pressed: the protocol's own words, tried on a copy of the present.

use crate::support::{first_scenario, open_scenario};
use all_systems::open;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::session::{Forecast, Session};
use playground_core::view::{Lens, Rank};

/// An operation by its id, with all arguments but the given ones at their defaults.
fn operation(session: &Session, node: usize, id: &str, first: &[u64]) -> Command {
    let at = session.meta().operations.iter().position(|spec| spec.id == id).expect("the operation is known");
    let spec = &session.meta().operations[at];
    let mut args: Vec<u64> = spec.args.iter().map(|arg| arg.default).collect();
    args[..first.len()].copy_from_slice(first);
    Command::Operate { node: NodeId::at(node), operation: at as u8, args }
}

#[test]
fn a_follower_is_foretold_to_refuse_and_a_leader_to_act() {
    let mut session = open_scenario("raft", "partitioned-leader");
    session.seek(174);
    let nodes = session.frame(&Lens::default()).nodes;
    let (mut leaders, mut followers) = (0, 0);
    for node in nodes.iter().filter(|node| node.name.starts_with('n')) {
        let at = node.id.index();
        let to = if at == 1 { 2 } else { 1 };
        match session.forecast(&operation(&session, at, "transfer", &[to])) {
            Forecast::Fails(why) => {
                assert_eq!(
                    why,
                    format!("{} refuses to transfer leadership to n{} (does not lead)", node.name, to + 1)
                );
                followers += 1;
            }
            other => {
                assert_eq!((other, node.view.rank), (Forecast::Acts, Rank::Leads));
                leaders += 1;
            }
        }
    }
    assert_eq!((leaders, followers), (2, 3));
}

#[test]
fn a_busy_client_is_foretold_to_wait() {
    let mut session = open_scenario("raft", "partitioned-leader");
    session.seek(174);
    let clients = session.frame(&Lens::default()).nodes.iter().position(|node| node.name == "c1");
    let put = operation(&session, clients.expect("there is a client"), "put", &[]);
    let is_waiting = |session: &Session| match session.forecast(&put) {
        Forecast::Waits(why) => why.contains("queues the request"),
        _ => false,
    };
    session.command(put.clone()).expect("a client can be asked");
    assert!(is_waiting(&session), "{:?}", session.forecast(&put));
}

#[test]
fn only_proposers_are_foretold_to_take_a_proposal() {
    let mut session = first_scenario("paxos");
    session.seek(0);
    for node in session.frame(&Lens::default()).nodes {
        let forecast = session.forecast(&operation(&session, node.id.index(), "propose", &[]));
        assert_eq!(
            matches!(forecast, Forecast::Fails(_)),
            !node.name.starts_with('p'),
            "{}: {forecast:?}",
            node.name
        );
    }
}

#[test]
fn to_foretell_changes_nothing() {
    for entry in catalogue().iter() {
        let Some(scenario) = entry.scenarios.first() else { continue };
        let session = open_scenario(entry.meta.slug, scenario.id);
        let before = (session.fingerprint(), session.recipe());
        for node in session.frame(&Lens::default()).nodes {
            for spec in entry.meta.operations.iter().filter(|spec| spec.on == node.kind) {
                session.forecast(&operation(&session, node.id.index(), spec.id, &[]));
            }
        }
        assert_eq!((session.fingerprint(), session.recipe()), before, "{}", entry.meta.slug);
    }
}

#[test]
fn an_operation_that_the_parameters_exclude_is_none_of_the_run() {
    let misfit = |slug, node, operation, args: &[u64]| {
        let command = Command::Operate { node: NodeId(node), operation, args: args.into() };
        open(&Recipe::new(slug)).unwrap().misfit(&command)
    };
    let meant = |call: &str| Some(["in this run that would be “", call, "”"].concat());
    assert_eq!(misfit("crdt", 0, 2, &[]), meant("adds milk"), "a list does not count");
    assert_eq!(misfit("crdt", 0, 0, &[2]), None);
    assert_eq!(misfit("quorum", 3, 2, &[9, 0]), meant("turn 3 1"), "of three replicas");
    assert_eq!(misfit("quorum", 3, 2, &[3, 1]), None);
}
