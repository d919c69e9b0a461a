//! The figure of `partition`.

use super::figures_at;

#[test]
fn both_sides_of_a_split_brain_accept_a_write() {
    let figure = &figures_at("partition", "every-side", 87)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "Side A, cut off from B: Accepts writes. Its leader n1 needs no quorum.",
            "Writes: pizza (from c1; accepted)",
            "Nodes and stored values: n1 (pizza; leader), n2 (–), c1 (client)",
            "The network is cut here.",
            "Side B, cut off from A: Accepts writes. Its leader n3 needs no quorum.",
            "Writes: sushi (from c2; accepted)",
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
    assert_eq!(super::annotations_at("partition", "twin-half", 116).cards[4].value, "writing pizza…");
}
