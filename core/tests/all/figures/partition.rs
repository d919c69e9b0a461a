//! The figure of `partition`.

use super::figures_at;
use crate::support::play_to_end;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::cards::{Card, Look};

fn sides_at(scenario: &str, step: u64) -> Vec<Card> {
    let FigureBody::Cards(body) = figures_at("partition", scenario, step).remove(0).body else {
        panic!("not cards")
    };
    body.cards
}

#[test]
fn both_sides_of_a_split_brain_accept_a_write() {
    let figure = &figures_at("partition", "every-side", 87)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "Side A, cut off from B: Accepts writes. Its leader n1 needs no quorum.",
            "Writes: pizza (from c1; accepted by n1)",
            "Nodes and stored values: n1 (pizza; leader), n2 (–), c1 (client)",
            "The network is cut here.",
            "Side B, cut off from A: Accepts writes. Its leader n3 needs no quorum.",
            "Writes: sushi (from c2; accepted by n3)",
            "Nodes and stored values: n3 (sushi; leader), n4 (–), c2 (client)",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "Split brain: n1 and n3 each lead and accept writes; sushi and pizza are in conflict."
    );
    assert!(!figure.is_harmful, "the policy allows it, and nothing is lost yet");
}

#[test]
fn after_healing_a_write_is_lost_at_the_side_that_accepted_it() {
    let figure = &figures_at("partition", "every-side", 152)[0];
    assert_eq!(
        figure.body.describe()[3..5],
        [
            "Side B, reconnected: Accepts writes. Its leader n3 needs no quorum.",
            "Writes: sushi (from c2; accepted, lost)",
        ]
    );
    assert_eq!(figure.conclusion, "Not consistent: the acknowledged write of sushi is lost.");
    assert!(figure.is_harmful);
}

#[test]
fn a_write_is_accepted_before_its_client_has_the_reply() {
    let figure = &figures_at("partition", "twin-half", 116)[0];
    assert_eq!(figure.body.describe()[1], "Writes: pizza (from c1; accepted, lost, reply on its way)");
    assert!(figure.is_harmful);
    assert_eq!(super::cards_at("partition", "twin-half", 116)[4].value, "writing pizza…");
}

#[test]
fn a_one_way_partition_has_a_direction_and_no_wall() {
    let sides = sides_at("one-way", 114);
    assert_eq!([&sides[0].badge, &sides[1].badge], ["no server link to B", "no server link from A"]);
    assert_eq!((&*sides[1].divider.sign, sides[1].divider.is_cut), ("←", false));
    assert_eq!(
        figures_at("partition", "one-way", 114)[0].title,
        "CAP in a one-way partition: aiming for consistency"
    );
}

#[test]
fn a_write_stands_out_while_the_sentence_names_it() {
    let [asked, accepted] = [114, 120].map(|step| sides_at("one-way", step)[1].rows[0].items[0].clone());
    assert_eq!((asked.look, &*asked.remark, accepted.look), (Look::Arrived, "pending", Look::Arrived));
    assert_eq!(sides_at("majority", 261)[1].rows[0].items[0].look, Look::Good);
    assert_eq!(super::cards_at("partition", "one-way", 120)[1].value, "lunch: sushi");
}

#[test]
fn a_replaced_leader_is_an_old_leader() {
    let sides = sides_at("fencing", 134);
    assert_eq!([0, 1].map(|side| &sides[side].rows[1].items[0].remark), ["old leader", "leader"]);
}

#[test]
fn a_value_that_its_server_still_holds_is_overwritten_only_elsewhere() {
    let run = "protocol partition\nwith n 5, local-writes on\nrun 190 ms\nc1 puts soup\nrun 200 ms\n\
               cut n1, n2, c1 | others\nrun 100 ms\nc2 puts sushi\nrun 500 ms";
    let mut session = play_to_end(run);
    assert_eq!(session.figures()[0].body.describe()[1], "Writes: soup (from c1; overwritten elsewhere)");
}

#[test]
fn an_epoch_without_a_tie_is_a_plain_number() {
    let cards = super::cards_at("partition", "local-writes", 34);
    assert_eq!(cards[1].epoch.as_ref().unwrap().text, "epoch 1");
}

#[test]
fn a_server_with_a_wiped_disk_is_not_called_a_client() {
    let mut session = play_to_end("protocol partition\nrun 190 ms\ncrash n2\ndisk of n2 is wiped");
    assert_eq!(
        session.figures()[0].body.describe()[2],
        "Nodes and stored values: n1 (–; leader), n2 (–; crashed), n3 (–), n4 (–), c1 (client), c2 (client)"
    );
}

#[test]
fn two_leaders_that_can_both_commit_are_not_safe() {
    assert_eq!(
        figures_at("partition", "twin-no-fencing", 134)[0].conclusion,
        "Split brain: n1 and n3 each lead and accept writes, which is not safe."
    );
}

#[test]
fn the_server_that_follows_a_former_leader_is_named() {
    assert_eq!(sides_at("majority", 114)[0].note, "n2 still follows n1, which has stepped down.");
}

#[test]
fn a_client_without_cut_links_is_on_the_side_of_the_bridge_and_its_write_is_forwarded() {
    let lines = figures_at("partition", "bridge", 212)[0].body.describe();
    assert_eq!(
        lines[..6],
        [
            "Side A, cut off from C: Forwards writes. Its leader n3 accepts them.",
            "Writes: pizza (from c1; forwarded)",
            "Nodes and stored values: n1 (pizza), n2 (pizza)",
            "Side B, linked to all sides: Accepts writes. n3 can get 5 of 5 votes, 3 needed.",
            "Writes: pizza (from c1; accepted by n3)",
            "Nodes and stored values: n3 (pizza; leader), c1 (client), c2 (client)",
        ]
    );
}

#[test]
fn a_client_that_reaches_both_sides_is_not_cut_off_with_its_side() {
    let mut session = play_to_end("protocol partition\nrun 190 ms\ncut n1, n2 | n3, n4");
    assert_eq!(
        session.figures()[0].body.describe()[2],
        "Nodes and stored values: n1 (–; leader), n2 (–), c1 (client; not cut off)"
    );
}

#[test]
fn every_follower_of_a_crashed_leader_is_named() {
    let figure = play_to_end("protocol partition\nrun 190 ms\ncrash n1").figures().remove(0);
    assert_eq!(figure.title, "CAP: aiming for availability");
    assert_eq!(
        figure.body.describe()[0],
        "All servers, connected: Cannot write. n2, n3 and n4 still follow n1, which has crashed."
    );
}

#[test]
fn a_candidate_is_not_said_to_follow_a_leader() {
    assert_eq!(sides_at("twin-half", 161)[0].note, "Here, only n2 follows n3, which accepts them.");
}
