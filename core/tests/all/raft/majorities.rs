//! Which sets of servers are a majority, and which index a majority has.

use playground_consensus::raft::majority_match;
use playground_consensus::raft::state::{Config, Index, Progress, ServerSet};
use playground_core::id::NodeId;

fn set(numbers: &[u16]) -> ServerSet {
    numbers.iter().fold(ServerSet::default(), |set, number| set.with(NodeId(number - 1)))
}

#[test]
fn a_joint_configuration_needs_a_majority_of_either() {
    let joint = Config { old: set(&[1, 2, 3]), voters: set(&[3, 4, 5]), learners: set(&[6]) };
    let cases: [(&[u16], bool, usize); 8] = [
        (&[], false, 3),
        (&[3], false, 2),
        (&[1, 2], false, 2),
        (&[1, 2, 3], false, 1),
        (&[1, 3, 4], true, 0),
        (&[1, 2, 4, 5], true, 0),
        (&[3, 4, 5, 6], false, 1),
        (&[1, 2, 3, 6], false, 1),
    ];
    for (numbers, enough, missing) in cases {
        let set = set(numbers);
        assert_eq!((joint.has_majority(set), joint.missing(set)), (enough, missing), "{numbers:?}");
    }
}

#[test]
fn who_is_no_voter_does_not_count() {
    let config = Config { voters: set(&[1, 2, 3, 4]), learners: set(&[5]), ..Config::default() };
    assert!(!config.has_majority(set(&[1, 2, 5])), "two of four and a learner");
    assert!(config.has_majority(set(&[1, 2, 4])));
    assert_eq!(config.to_string(), "n1 n2 n3 n4, learning n5");
}

#[test]
fn an_index_counts_once_a_majority_has_it() {
    let cases: [(&[Index], Index); 6] = [
        (&[7], 7),
        (&[7, 3], 3),
        (&[7, 3, 5], 5),
        (&[9, 0, 0, 9, 4], 4),
        (&[9, 9, 9, 0, 0], 9),
        (&[4, 3, 2, 1], 2),
    ];
    for (matches, index) in cases {
        let progress: Vec<_> =
            matches.iter().map(|at| Progress { match_index: *at, ..Progress::default() }).collect();
        assert_eq!(majority_match(&progress, ServerSet::range(0, matches.len())), index, "{matches:?}");
        assert_eq!(majority_match(&progress, ServerSet::range(0, 1)), matches[0], "only the first counts");
    }
}
