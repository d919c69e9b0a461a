use super::counter::Sums;
use super::set::{Elements, Read, Surplus};

#[test]
fn sums_are_those_of_all_subsets() {
    for deltas in [[0, 0, 0, 0], [4, 4, -5, 1], [2, 2, 2, 2], [9, -1, 3, 1]] {
        let sum = |subset: usize| (0..4).filter(|at| subset >> at & 1 == 1).map(|at| deltas[at]).sum::<i64>();
        let sums = Sums::new(10, deltas).unwrap();
        for value in -10..40 {
            assert_eq!(sums.contains(value.into()), (0..16).any(|subset| 10 + sum(subset) == value));
        }
    }
}

#[test]
fn many_small_deltas_are_summed_and_a_hard_case_is_given_up() {
    let sums = Sums::new(0, (0..50_000).map(|number| number % 5)).unwrap();
    assert_eq!([-1, 0, 100_000, 100_001].map(|value| sums.contains(value)), [false, true, true, false]);
    assert_eq!(Sums::new(0, (1..60).map(|power| 1 << power)), None);
}

#[test]
fn a_read_holds_each_value_as_often_as_it_was_added() {
    let (elements, mut read) = (Elements::from_iter([7, 0, 7, 3]), Read::default());
    read.fill(&elements, [Some(7), Some(7), None, Some(1), Some(0), Some(0)]);
    assert_eq!(
        Vec::from_iter(read.surplus(|index| [1, 1, 2][index])),
        [(2, Surplus::Invented), (3, Surplus::Invented), (4, Surplus::Duplicated), (5, Surplus::Duplicated)]
    );
    read.fill(&elements, [Some(3)]);
    assert_eq!([0, 1, 2].map(|index| read.contains(index)), [false, true, false]);
}
