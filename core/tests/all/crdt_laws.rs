//! The laws of each replicated data type, under random changes.

use playground_core::id::NodeId;
use playground_core::toolkit::crdt::Join;
use playground_engine::internal::Stream;
use playground_replication::crdt::data::{Change, Data, Kind, Word};

fn any_change(random: &mut Stream) -> Change {
    let (word, place) = (Word::ALL[random.below(5) as usize], random.below(4) as usize);
    match random.below(8) {
        0 => Change::Add(word),
        1 => Change::Remove(word),
        2 => Change::Up,
        3 => Change::Down,
        4 => Change::Write(word),
        5 => Change::Map(Word::ALL[place], word),
        6 => Change::Insert(word, place),
        _ => Change::Erase(place),
    }
}

fn joined(a: &Data, b: &Data) -> Data {
    let mut both = a.clone();
    both.join(b);
    both
}

/// Checks the join laws and the deltas of every CRDT type, by randomly updating and merging three replicas.
#[test]
fn every_type_keeps_the_laws_and_a_delta_tells_what_was_done() {
    for kind in Kind::ALL {
        let mut random = Stream::new(11, *kind as u64);
        let (mut copies, mut counts) = (vec![Data::of(*kind); 3], [0; 3]);
        for round in 0..600 {
            let (at, other) = (random.below(3) as usize, random.below(3) as usize);
            let node = NodeId::at(at);
            let change = any_change(&mut random);
            match copies[at].operation(change, node, counts[at] + 1, round / 7) {
                Some(op) => {
                    counts[at] += 1;
                    let before = copies[at].clone();
                    copies[at].take(&op, node);
                    assert_eq!(
                        joined(&before, &copies[at].delta(*kind, &op, node)),
                        copies[at],
                        "{kind:?} {op:?}"
                    );
                }
                None => copies[at] = joined(&copies[at], &copies[other]),
            }
            let [a, b, c] = &copies[..] else { unreachable!("there are three") };
            assert_eq!(joined(a, a), *a, "{kind:?}");
            assert_eq!(joined(a, b), joined(b, a), "{kind:?}");
            assert_eq!(joined(&joined(a, b), c), joined(a, &joined(b, c)), "{kind:?}");
        }
        assert!(counts.iter().sum::<u32>() >= 5, "{kind:?}: {counts:?}");
    }
}
