//! How the second side of a pair repeats the commands of the first.

use all_systems::catalogue;
use playground_core::action::Command;
use playground_core::protocol::MainEffect;
use playground_core::recipe::{OtherSide, Recipe};
use playground_core::registry::Systems as _;
use playground_core::script::{play_on, write};
use playground_core::session::Session;
use playground_core::view::{Lens, Status};
use playground_course::live;
use playground_course::pair::{Follower, choices, guarantee, titles};

const STORES: [&str; 6] = ["raft", "multi-paxos", "quorum", "primary-backup", "chain", "pbft"];

struct Pair {
    first: Session,
    second: Session,
    follower: Follower,
}

impl Pair {
    fn new(first: Session) -> Self {
        let (follower, second) = Follower::open(catalogue(), &first).unwrap().unwrap();
        let mut pair = Self { first, second, follower };
        pair.follow();
        pair
    }

    /// Plays a run text whose lines are separated by semicolons.
    fn of(text: &str) -> Self {
        let mut first = catalogue().parse_script(&text.replace("; ", "\n")).unwrap().play().unwrap().session;
        first.seek(first.length());
        Self::new(first)
    }

    fn follow(&mut self) {
        let now = self.first.now();
        self.follower.follow(&mut self.first, &mut self.second, now);
    }

    fn play(&mut self, lines: &str) {
        play_on(&mut self.first, &lines.replace("; ", "\n")).unwrap();
        self.follow();
    }

    fn reasons(&self) -> Vec<&str> {
        self.follower.skipped(u64::MAX).into_iter().map(|own| own.why.as_str()).collect()
    }
}

fn names(session: &Session, is_wanted: impl Fn(Status, &str) -> bool) -> Vec<String> {
    let nodes = session.frame(&Lens::BARE).nodes.into_iter();
    nodes.filter(|node| is_wanted(node.status, &node.view.role)).map(|node| node.name).collect()
}

fn crashed(session: &Session) -> Vec<String> {
    names(session, |status, _| status == Status::Crashed)
}

fn last_cut(session: &Session) -> String {
    let from = session.recipe().commands.into_iter().rev().find_map(|(_, command)| match command {
        Command::Cut { from, .. } => Some(from),
        _ => None,
    });
    Vec::from_iter(from.unwrap().into_iter().map(|node| session.name(node))).join(" ")
}

#[test]
fn a_second_side_without_a_difference_repeats_each_scenario_exactly() {
    for entry in playground_core::registry::catalogue() {
        for scenario in entry.scenarios.iter().take(4) {
            let run = entry.scenario(scenario.id).unwrap().session.recipe();
            let pair =
                Pair::new(entry.open(&Recipe { other_side: Some(OtherSide::new(None, "")), ..run }).unwrap());
            let given = |session: &Session| {
                let commands = session.recipe().commands.into_iter().map(|(_, mut command)| {
                    // A recipe may leave out the last arguments if they are 0.
                    if let Command::Operate { args, .. } = &mut command {
                        while args.pop_if(|last| *last == 0).is_some() {}
                    }
                    command
                });
                Vec::from_iter(commands.filter(|command| !matches!(command, Command::Wait { .. })))
            };
            assert_eq!(given(&pair.second), given(&pair.first), "{}/{}", entry.meta.slug, scenario.id);
        }
    }
}

#[test]
fn the_crash_of_the_leader_and_its_repair_hit_the_leader_of_each_side() {
    let mut pair = Pair::of("protocol raft; compare with primary-backup; run 1 s");
    let leaders = [(&pair.first, "leader"), (&pair.second, "primary")]
        .map(|(side, own)| names(side, |_, role| role == own));
    assert_eq!(leaders, [["n2"], ["n1"]]);
    pair.play("crash leader");
    assert_eq!([crashed(&pair.first), crashed(&pair.second)], leaders);
    pair.play("run 2 s; restart n2");
    assert_eq!((crashed(&pair.second), pair.reasons()), (vec![], vec![]));
}

#[test]
fn a_side_without_a_leader_skips_the_crash_of_the_leader() {
    let mut pair = Pair::of("protocol primary-backup; compare with raft; until there is a primary; crash n1");
    assert_eq!(pair.reasons(), ["there was no leader at that moment"]);
    pair.play("restart n1");
    assert_eq!(pair.reasons().len(), 1, "there is nothing to repair");
}

#[test]
fn a_region_is_the_same_place_on_both_sides_and_no_further_node_bridges_its_cut() {
    let start = "protocol raft; regions North, West, East; compare with primary-backup; fire n3 election timeout; run 1 s";
    let mut pair = Pair::of(start);
    pair.play("isolate North");
    assert_eq!([last_cut(&pair.first), last_cut(&pair.second)], ["n1 n2 c1", "n1 n2 c1 m1"]);
    // The leader n3 is in West, and its crash comes first.
    let mut pair = Pair::of(start);
    pair.play("crash n3");
    assert_eq!(crashed(&pair.second), ["n1"]);
    pair.play("crash n4");
    assert_eq!(crashed(&pair.second), ["n3", "n4"]);
}

#[test]
fn the_second_side_depends_only_on_the_recipe_and_the_step() {
    let mut pair = Pair::of(
        "protocol raft; compare with multi-paxos; run 1 s; c1 puts x 1; run 1 s; crash leader; run 1 s",
    );
    let end = pair.first.present();
    for (step, lines) in
        [(end / 2, ""), (end, ""), (5, ""), (end / 2, "crash n1; run 500 ms"), (10, "c1 puts y 2; run 1 s")]
    {
        pair.first.seek(step);
        pair.follow();
        pair.play(lines);
        let fresh = Pair::new(all_systems::open(&pair.first.recipe_here()).unwrap());
        assert_eq!(pair.second.fingerprint(), fresh.second.fingerprint(), "step {step}, “{lines}”");
    }
}

#[test]
fn each_main_action_of_a_store_applies_to_every_other_store() {
    for (slug, other) in
        STORES.into_iter().flat_map(|slug| STORES.map(|other| (slug, other))).filter(|(a, b)| a != b)
    {
        let entry = catalogue().find(slug).unwrap();
        let start = Recipe { other_side: Some(OtherSide::new(Some(other), "")), ..live::recipe(entry) };
        let mut pair = Pair::new(live::open(entry, &start).unwrap());
        pair.play("run 1 s");
        assert!(pair.second.operations()[0].returned.is_some(), "{slug}, {other}");
        for action in live::offered_actions(entry, &pair.first)
            .into_iter()
            .filter(|own| !matches!(own.effect, MainEffect::Lie(_)))
        {
            for command in live::commands(entry, action, &pair.first).unwrap() {
                pair.first.command(command).unwrap();
            }
            pair.play("run 2 s");
        }
        assert_eq!((pair.reasons(), crashed(&pair.second)), (vec![], vec![]), "{slug}, {other}");
        assert!(pair.second.frame(&Lens::BARE).cuts.is_empty(), "{slug}, {other}");
    }
}

#[test]
fn every_offered_side_opens_with_another_title_and_keeps_its_link_and_its_text() {
    for (slug, _) in catalogue().names() {
        let entry = catalogue().find(slug).unwrap();
        let start = live::recipe(entry);
        let offered = choices(catalogue(), &entry.open(&start).unwrap());
        assert!(
            offered.variants.iter().all(|own| !own.side.settings.contains(',')),
            "{slug}: one difference"
        );
        for choice in [offered.settings, offered.variants, offered.systems].concat() {
            let name = format!("{slug}: {}", choice.label);
            let first = entry.open(&Recipe { other_side: Some(choice.side), ..start.clone() }).unwrap();
            let run = first.recipe();
            let (_, second) = Follower::open(catalogue(), &first)
                .unwrap_or_else(|error| panic!("{name}: {error}"))
                .unwrap();
            let [own, other] = titles([&first, &second]);
            assert_ne!(own, other, "{name}");
            assert_eq!(Recipe::from_link(&run.to_link()).as_ref(), Ok(&run), "{name}");
            let text = write(entry, &run, 0).unwrap();
            let side = catalogue().parse_script(&text).unwrap().begins().other_side.clone();
            let reread = Pair::new(entry.open(&Recipe { other_side: side, ..run }).unwrap());
            assert_eq!(reread.second.params(), second.params(), "{name}");
        }
    }
}

#[test]
fn a_store_that_can_return_stale_data_says_so() {
    let promise =
        |side: &str| guarantee(&Pair::of(&format!("protocol raft; compare with {side}")).second).unwrap();
    for side in ["quorum, r 2", "primary-backup with mode async", "chain"] {
        assert!(promise(side).contains("can return stale data"), "{side}");
    }
    assert!(promise("quorum").contains("not linearizable"));
    for side in ["multi-paxos", "protocol pbft", "quorum, versions abd"] {
        assert!(promise(side).starts_with("Linearizable"), "{side}");
    }
    assert_eq!(promise("primary-backup"), "Reads see every acknowledged write.");
}

#[test]
fn a_mistake_in_the_second_side_is_refused_with_its_cause() {
    for (line, words) in [
        ("compare with", "wanted a setting or a system"),
        ("compare with raft", "both sides would be the same"),
        ("compare with quorom", "did you mean “quorum”?"),
        ("compare with quorum, pre-vote on", "there is no parameter “pre-vote”"),
        ("compare with n 3\ncompare with n 7", "wanted only one line"),
    ] {
        let error = catalogue().parse_script(&format!("protocol raft\n{line}")).err().unwrap();
        assert!(error.text.contains(words), "{line}: {error}");
    }
    let loaded =
        catalogue().parse_script("protocol raft\nwith client-load-ms 200\ncompare with chain").unwrap();
    let error = Follower::open(catalogue(), &loaded.play().unwrap().session).err().unwrap();
    assert!(error.to_string().starts_with("both sides must have the same load"), "{error}");
}
