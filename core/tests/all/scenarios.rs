//! The catalogue's scenarios: their groups, lengths, wording and key steps.

use crate::support::{LoopBound, Play, all_systems, broken, first_scenario, open_scenario, recipe_of};
use all_systems::find;
use playground_core::scenario::Group;
use playground_core::script::write;
use playground_core::view::Lens;

#[test]
fn the_stories_of_raft_stand_in_four_groups() {
    let raft = find("raft").expect("it is there");
    let group = |at| {
        let own = raft.scenarios.iter().filter(|scenario| raft.group(scenario) == at);
        own.map(|scenario| scenario.id).collect::<Vec<_>>()
    };
    assert_eq!(group(Group::Start), ["first-election", "split-vote", "leader-crash"]);
    assert_eq!(group(Group::Faults).len(), 13);
    assert_eq!(group(Group::Membership)[..2], ["transfer", "add-server"]);
    assert!(
        group(Group::Variants).contains(&"figure-8-twin") && group(Group::Variants).len() == 10,
        "{:?}",
        group(Group::Variants)
    );
}

#[test]
fn whoever_begins_finds_a_short_list() {
    for entry in all_systems() {
        let slug = entry.meta.slug;
        let basics = entry.scenarios.iter().filter(|scenario| entry.group(scenario) == Group::Start).count();
        assert!((1..=6).contains(&basics), "{slug}: {basics}");
    }
}

/// Unlike `every_protocol/scenarios.rs`, this test does not allow a property to fail even after one of its assumptions is violated.
#[test]
fn scenarios_of_replicated_logs_are_short_and_no_property_fails_without_a_twin() {
    for (slug, steps_max, after_opening_min) in
        [("raft", 600, 20), ("multi-paxos", 300, 15), ("pbft", 400, 0)]
    {
        for scenario in find(slug).unwrap().scenarios {
            let name = format!("{slug}/{}", scenario.id);
            let mut play = Play::new(slug, scenario.id, Lens::default());
            assert!(play.length < steps_max, "{name} takes {} steps", play.length);
            assert!(play.length >= play.opens_at + after_opening_min, "{name} ends as soon as it opens");
            let has_twin = scenario.params.iter().any(|(id, value)| id.starts_with("twin-") && *value == 1);
            if !has_twin && name != "pbft/too-many-traitors" {
                assert_eq!(broken(&play.end()), [""; 0], "{name}");
            }
        }
    }
}

#[test]
fn next_stops_where_the_old_leader_can_not_reach_three() {
    let mut session = open_scenario("raft", "partitioned-leader");
    session.seek(0);
    let mut told = vec![];
    let mut bound = LoopBound::default();
    while let Some(mark) = session.next_mark(playground_core::trace::MarkSet::ALL, 300) {
        bound.count();
        let whys = session.steps(mark.step..mark.step + 1).remove(0).whys;
        told.extend(whys.iter().filter(|why| why.rule == "stuck").map(|why| why.summary.plain()));
    }
    assert_eq!(told, ["n1 can’t commit x ← 7: only 2 of 5 confirmed it"]);
}

#[test]
fn a_new_leader_is_stuck_at_its_own_entry_and_not_at_a_committed_one() {
    let text = "protocol raft\nwith n 3\nfire n1 election timeout\nuntil n1 is leader\nlinks take 10 ms\nuntil committed everywhere\n\
                c1 puts x 2\nuntil commitIndex of n1 is 2\ncrash n1\nfire n2 election timeout\nuntil n2 is leader\n\
                crash n3\nrun 300 ms";
    let mut session = all_systems::parse(text).unwrap().play().unwrap().session;
    let whys = session.steps(1..session.length() + 1).into_iter().flat_map(|step| step.whys);
    let told: Vec<_> = whys.filter(|why| why.rule == "stuck").map(|why| why.summary.plain()).collect();
    assert_eq!(told, ["n2 can’t commit a no-op: only 1 of 3 confirmed it"]);
}

#[test]
fn a_majority_is_drawn_at_the_step_that_reaches_it() {
    for (slug, step, purpose) in [
        ("raft", 7, "votes"),
        ("paxos", 23, "promises"),
        ("multi-paxos", 36, "promises"),
        ("multi-paxos", 45, "slot 3"),
        ("quorum", 23, "replies"),
        ("pbft", 28, "replies"),
    ] {
        let mut session = first_scenario(slug);
        session.seek(step);
        let frame = session.frame(&Lens::default());
        let ring = frame.nodes[frame.last.unwrap().node.unwrap().index()].view.quorum.as_ref().expect(slug);
        assert!(ring.is_reached() && ring.purpose.starts_with(purpose), "{slug}: {ring:?}");
    }
}

#[test]
fn readers_never_meet_the_word_twin() {
    for entry in all_systems() {
        let scenarios = entry.scenarios.iter().flat_map(|own| [own.title, own.caption, own.ends]);
        let params = entry.meta.params.iter().flat_map(|own| [own.title, own.help]);
        for text in scenarios.chain(params).chain(entry.meta.simplifications.iter().copied()) {
            assert!(!text.to_lowercase().contains("twin"), "{}: {text}", entry.meta.slug);
        }
    }
}

#[test]
fn the_presumed_leader_is_also_read_under_its_stored_name() {
    let stored = recipe_of("protocol raft\nc1 puts x 2 via who leads");
    let text = write(find("raft").unwrap(), &stored, 0).unwrap();
    assert!(text.contains("c1 puts x 2 via the presumed leader"), "{text}");
    assert_eq!(recipe_of(&text), stored);
}
