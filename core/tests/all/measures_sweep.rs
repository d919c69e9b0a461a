//! The commands of a run, repeated under other seeds.

use crate::support::{recipe_of, recipe_with};
use all_systems::find;
use playground_core::recipe::Recipe;
use playground_core::sweep::Interventions;
use playground_core::view::{Lens, Rank};

/// A message is the one of its kind between the same two. Where there can be none, it is counted.
#[test]
fn what_was_done_to_single_messages_is_done_under_other_seeds() {
    let text = "protocol raft\nwith n 3, clients 0\nby hand\nfire n1 election timeout\ndrop n1 -> n3 RV\n\
                deliver n1 -> n2 RV\ndeliver n2 -> n1 VOTE\n";
    let recipe = recipe_of(text);
    let raft = find("raft").unwrap();
    let commands = Interventions::of(raft, &recipe).unwrap();
    let play = |n: u64, seed| {
        let start = Recipe { seed, ..recipe_with("raft", &[("n", n), ("clients", 0)]) };
        let played = commands.play(raft, &start).unwrap();
        (played.session.frame(&Lens::default()).nodes[0].view.rank, played.left_out)
    };
    for seed in 0..20 {
        assert_eq!(play(3, seed), (Rank::Leads, 0));
        assert_eq!(play(2, seed), (Rank::Leads, 1), "nobody is called n3");
    }
}
