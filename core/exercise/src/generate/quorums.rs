//! Random sizes of quorums. The sums lie close to N, on either side, so that each answer needs the rule.

use super::{Dice, Level};
use crate::question::Topic;

pub(super) fn text(level: Level, topics: &[Topic], dice: &mut Dice) -> String {
    let (least, greatest) = level.among([(5, 12), (7, 15), (11, 25)]);
    let (count, pairs) = (dice.between(least, greatest), level.among([1, 1, 2]));
    let mut lines = vec![format!("N = {count}")];
    let mut writes = vec![];
    let mut new_write_size = |dice: &mut Dice| {
        let write = dice.until(|dice| {
            Some(dice.between(count / 2 - 1, count / 2 + 2)).filter(|own| !writes.contains(own))
        });
        writes.push(write);
        write
    };
    for _ in 0..pairs {
        let write = new_write_size(dice);
        let read = dice.until(|dice| {
            Some(dice.between(count - 1, count + 2) - write).filter(|own| (1..=count).contains(own))
        });
        lines.push(format!("R = {read}, W = {write}"));
    }
    if topics.contains(&Topic::Smallest) {
        lines.push(format!("W = {}", new_write_size(dice)));
    }
    lines.join("\n") + "\n"
}
