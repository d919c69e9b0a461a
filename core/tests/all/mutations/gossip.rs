//! Each property of gossip can fail.

use playground_engine::mutation::Mutant;
use playground_replication::gossip::Gossip;

#[test]
fn a_lower_version_breaks_never_older() {
    let mutant = Mutant::<Gossip>::after("g1 hears weather sun").mutate("g1", |node| {
        (node.known[0].version, node.claims[0]) = (1, 1);
    });
    assert_eq!(mutant.broken(), ["never-older: g1 has older news about weather than before"]);
}

#[test]
fn a_claim_without_the_news_breaks_claims_what_it_has() {
    let mutant = Mutant::<Gossip>::after("").mutate("g2", |node| node.claims[0] = 1);
    assert_eq!(
        mutant.broken(),
        ["claims-what-it-has: g2 claims to have news about weather that it never got"]
    );
}

#[test]
fn losing_interest_without_a_reason_breaks_stops_by_rule() {
    let stopped =
        |run| Mutant::<Gossip>::after(run).mutate("g1", |node| node.known[0].is_hot = false).broken();
    assert_eq!(stopped(""), ["stops-by-rule: g1 lost interest, though the mode is not rumour mongering"]);
    assert_eq!(
        stopped("with mode rumour mongering"),
        ["stops-by-rule: g1 lost interest with its counter at 0 of 3"]
    );
}
