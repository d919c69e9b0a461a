//! The main actions of a live cluster.

use crate::{catalogue, open};
use expect_test::expect_file;
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::Systems as _;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::{Lens, MarkKind, Status};
use playground_course::live::{self, is_broken};
use playground_engine::entry::Entry;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::id::NodeId;
use playground_engine::protocol::{MainAction, MainEffect};
use std::fmt::Write;

/// Presses the button with this label, and returns the titles of its steps.
fn press(session: &mut Session, label: &str) -> Result<String, String> {
    let meta = session.meta();
    let entry = catalogue().find(meta.slug).unwrap();
    let offered = live::offered_actions(entry, session);
    let action = offered.into_iter().find(|action| action.label == label).unwrap();
    let mut titles = vec![];
    for command in live::commands(entry, action, session)? {
        session.command(command).unwrap_or_else(|refusal| panic!("{}, {label}: {refusal}", meta.slug));
        titles.push(session.frame(&Lens::BARE).last.unwrap().title.plain());
    }
    Ok(titles.join("; "))
}

/// Presses each button, and plays the line after it.
fn play(session: &mut Session, story: &[(&str, &str)]) {
    for (label, line) in story {
        press(session, label).unwrap();
        play_on(session, line).unwrap();
    }
}

fn has_mark(session: &Session, kind: MarkKind) -> bool {
    session.marks().iter().any(|mark| mark.kind == kind)
}

#[test]
fn each_system_has_three_to_five_main_actions_and_repair_undoes_their_faults() {
    let mut text = String::new();
    for (slug, _) in all_systems::catalogue().names().iter() {
        let entry = catalogue().find(slug).unwrap();
        let session = &mut entry.open(&live::recipe(entry)).unwrap();
        let actions = live::offered_actions(entry, session);
        assert_eq!(entry.meta.main_actions.is_empty(), *slug == "ping-pong", "{slug} declares its actions");
        assert!((3..=5).contains(&actions.len()), "{slug}");
        let awaited = live::awaited_role(entry, &session.frame(&Lens::BARE));
        writeln!(text, "{slug}{}", awaited.map(|role| format!(", with no {role} yet")).unwrap_or_default())
            .unwrap();
        for action in actions.into_iter().filter(|action| action.effect != MainEffect::StartAgain) {
            session.seek(session.present() + 60);
            let label = action.label;
            let outcome = press(session, label).unwrap_or_else(|reason| panic!("{slug}, {label}: {reason}"));
            let caveat = action.caveat().map(|caveat| format!(", {caveat}")).unwrap_or_default();
            writeln!(text, "  {label}{caveat}: {outcome}").unwrap();
        }
        assert!(!is_broken(&session.frame(&Lens::BARE)), "{slug}");
    }
    expect_file!["main_actions.txt"].assert_eq(&text);
}

#[test]
fn no_main_action_breaks_a_guarantee_unless_its_name_says_so() {
    let mut complaints = vec![];
    for (slug, _) in all_systems::catalogue().names().iter() {
        let entry = catalogue().find(slug).unwrap();
        let open = || entry.open(&live::recipe(entry)).unwrap();
        let mut actions = live::offered_actions(entry, &open());
        actions.retain(|action| !action.exceeds_model && action.effect != MainEffect::StartAgain);
        for seed in 0..12 {
            let (session, mut story) = (&mut open(), vec![]);
            for turn in 0..6 {
                let random = Fingerprint::of(&(*slug, seed, turn)) as usize;
                let action = actions[random % actions.len()];
                for command in live::commands(entry, action, session).unwrap_or_default() {
                    session.command(command).unwrap();
                }
                story.push(action.label);
                session.seek(session.present() + [2, 15, 80][random / actions.len() % 3]);
            }
            for property in session.findings().properties {
                let violation = property.violated_assumption().map(|(_, own)| own).filter(|own| own.step > 0);
                let harm = violation.or(property.failure.as_ref());
                complaints
                    .extend(harm.map(|harm| format!("{slug}, {}: {harm} after {story:?}", property.id)));
            }
        }
    }
    assert_eq!(complaints, [""; 0]);
}

/// Presses a fault's button, and returns what its name or its sentences say that is not so. `None` if the button is refused.
fn untrue_claims(entry: &Entry, action: MainAction, session: &mut Session) -> Option<Vec<String>> {
    let mut untrue = vec![];
    for command in live::commands(entry, action, session).ok()? {
        let before = session.frame(&Lens::BARE);
        session.command(command.clone()).unwrap();
        let after = session.frame(&Lens::BARE);
        let title = after.last.as_ref().unwrap().title.plain();
        let is_up = |id: &NodeId| before.nodes[id.index()].status == Status::Up;
        let names = |id: &NodeId| title.contains(&before.nodes[id.index()].name);
        let has_role = |id: &NodeId| {
            let role = &before.nodes[id.index()].view.role;
            role != "spare" && (role == action.nodes || !entry.meta.roles.contains(&action.nodes))
        };
        let is_true = match &command {
            Command::Crash(id) | Command::Pause(id) => {
                is_up(id) && names(id) && has_role(id) && after.nodes[id.index()].status != Status::Up
            }
            Command::Byzantine { node, behaviour } => {
                names(node) && before.nodes[node.index()].behaviour.is_some() == (*behaviour == 0)
            }
            Command::Restart(id) | Command::Resume(id) => !is_up(id) && names(id),
            Command::Cut { from, to, .. } => {
                before.cuts.is_empty()
                    && after.cuts.len() == 2 * from.len() * to.len()
                    && from.iter().chain(to).all(names)
            }
            Command::HealAll => !before.cuts.is_empty() && after.cuts.is_empty(),
            // A request only makes the others notice the fault, so it must not add or remove a server.
            _ => before
                .nodes
                .iter()
                .zip(after.nodes.iter())
                .all(|(old, new)| (old.view.role == "spare") == (new.view.role == "spare")),
        };
        untrue.extend((!is_true).then_some(title));
    }
    Some(untrue)
}

#[test]
fn after_any_other_main_action_a_fault_does_what_its_name_and_its_sentence_say() {
    let (mut pairs, mut complaints) = (0, vec![]);
    for (slug, _) in all_systems::catalogue().names().iter() {
        let entry = catalogue().find(slug).unwrap();
        let session = &mut live::open(entry, &live::recipe(entry)).unwrap();
        let (start, actions) = (session.present(), live::offered_actions(entry, session));
        for fault in actions.iter().filter(|action| !matches!(action.effect, MainEffect::Request(_))) {
            for first in &actions {
                session.rewind(start);
                let _ = press(session, first.label);
                session.seek(session.present() + 40);
                let Some(untrue) = untrue_claims(entry, *fault, session) else { continue };
                complaints.extend(
                    untrue
                        .iter()
                        .map(|title| format!("{slug}, {} after {}: {title}", fault.label, first.label)),
                );
                pairs += 1;
            }
        }
    }
    assert_eq!(complaints, [""; 0]);
    assert!(pairs > 300, "{pairs}");
}

#[test]
fn a_second_liar_of_pbft_is_refused_with_the_assumption() {
    let session = &mut open("pbft");
    play(session, &[("Make the primary lie", "run 2 s")]);
    assert_eq!(
        press(session, "Make the primary lie").unwrap_err(),
        "the system assumes that at most f replicas are Byzantine. To go beyond that, select a node"
    );
}

#[test]
fn an_action_that_the_parameters_rule_out_is_not_offered() {
    let entry = catalogue().find("crdt").unwrap();
    let offers_remove = |kind: &str| {
        let session =
            all_systems::parse(&format!("protocol crdt\nwith type {kind}")).unwrap().play().unwrap().session;
        live::offered_actions(entry, &session).iter().any(|action| action.label == "Remove")
    };
    assert_eq!(["G-set", "2P-set"].map(offers_remove), [false, true]);
}

#[test]
fn three_clicks_lose_a_write_of_raft_in_a_partition() {
    let session = &mut open("raft");
    assert_eq!(press(session, "Crash the leader"), Err("there was no leader at that moment".into()));
    play_on(session, "until n2 is leader\nrun 100 ms").unwrap();
    play(session, &[("Partition", "run 20 ms"), ("Write", "")]);
    let request = session.frame(&Lens::BARE).flights.into_iter().max_by_key(|flight| flight.id).unwrap();
    assert_eq!(session.name(request.to), "n2", "the client has never heard from its leader");
    play_on(session, "run 1 s").unwrap();
    let before = session.present();
    play(session, &[("Repair", "run 1 s")]);
    let mut later = session.marks().iter().filter(|mark| mark.step > before);
    assert!(later.any(|mark| mark.kind == MarkKind::Lost));
    assert!(!has_mark(session, MarkKind::Violation));
}

#[test]
fn one_click_causes_a_view_change_in_an_idle_pbft() {
    for label in ["Make the primary lie", "Crash the primary"] {
        let session = &mut open("pbft");
        play(session, &[(label, "run 2 s")]);
        assert!(has_mark(session, MarkKind::Elected), "{label}");
    }
}

#[test]
fn three_clicks_give_a_stale_read_of_quorums_that_do_not_intersect() {
    let entry = catalogue().find("quorum").unwrap();
    let mut recipe = live::recipe(entry);
    recipe.params.push(("r".into(), 1));
    let session = &mut entry.open(&recipe).unwrap();
    play(session, &[("Partition", ""), ("Write", "until c2 is answered"), ("Read", "until stale read")]);
}

#[test]
fn two_clicks_make_the_proposers_of_paxos_compete() {
    let entry = catalogue().find("paxos").unwrap();
    let session = &mut entry.open(&live::recipe(entry)).unwrap();
    play_on(session, "run 500 ms").unwrap();
    assert!(session.marks().is_empty(), "nothing is proposed without the user");
    let titles = ["Propose"; 2].map(|label| press(session, label).unwrap());
    assert_eq!(titles, ["Propose apple at p1", "Propose banana at p2"]);
}

#[test]
fn an_hour_of_live_raft_at_the_highest_speed_has_a_short_link_that_opens_again() {
    let session = &mut open("raft");
    let seconds = (3_600.0 * 10.0 * live::speed(session)) as u64;
    play_on(session, "until there is a leader").unwrap();
    play(session, &[("Write", &format!("run {seconds} s")), ("Crash the leader", "run 1 s")]);
    let link = session.recipe().to_link();
    assert!(session.present() > 100_000 && link.len() < 100, "{} steps: {link}", session.present());
    let reopened = catalogue().find("raft").unwrap().open(&Recipe::from_link(&link).unwrap()).unwrap();
    assert_eq!(reopened.fingerprint(), session.fingerprint());
}

#[test]
fn a_partition_after_a_crash_leaves_a_majority_that_can_elect() {
    let session = &mut open("raft");
    play_on(session, "until there is a leader").unwrap();
    play(session, &[("Crash the leader", "run 1 s")]);
    let before = session.present();
    play(session, &[("Partition", "run 2 s")]);
    assert!(session.marks().iter().any(|mark| mark.step > before && mark.kind == MarkKind::Elected));
}
