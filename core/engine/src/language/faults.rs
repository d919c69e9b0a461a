//! Parses the lines that change clocks, disks and links.

use super::links;
use super::parse::{Parser, Read};
use super::selector::{Selector, SelectorItem};
use super::statement::{NodeVerb, Statement};
use super::words::{ARROWS, Words};
use crate::base::action::{CLOCK_SPEED_MAX_PERCENT, CutFate, DiskAction, Ways};
use crate::base::suggest::did_you_mean;

/// The disk commands, as written after `disk of n1`.
pub(super) const DISK_COMMANDS: [(&str, DiskAction); 6] = [
    ("hangs", DiskAction::Hang),
    ("forgets in a crash", DiskAction::Forget),
    ("works", DiskAction::Mend),
    ("is wiped", DiskAction::Wipe),
    ("is copied", DiskAction::Copy),
    ("is restored", DiskAction::Restore),
];

/// Maximum number of sides in a partition.
const SIDES_MAX: usize = 32;

impl Parser {
    /// Parses the rest of `clock of n1 jumps back 1 s` or `clock of n1 runs 500 ppm fast`.
    pub(super) fn clock(&self, words: &mut Words<'_>) -> Read<Statement> {
        const BACK: [&str; 3] = ["back", "backward", "backwards"];
        const AHEAD: [&str; 3] = ["ahead", "forward", "forwards"];
        let selector = self.actor(words)?;
        let verb = if words.takes("jumps") {
            let direction = |words: &mut Words<'_>| {
                if words.takes_any(&BACK) { Some(-1) } else { words.takes_any(&AHEAD).then_some(1) }
            };
            let sign = direction(words);
            words.takes("by");
            let by_us = i64::try_from(words.time()?).unwrap_or(i64::MAX);
            NodeVerb::Jump { by_us: by_us * sign.or_else(|| direction(words)).unwrap_or(1) }
        } else if words.takes("runs right") {
            NodeVerb::Drift { ppm: 0 }
        } else if words.takes("runs at") {
            let percent = words.peek().trim_end_matches('%').parse().ok();
            let percent = percent.filter(|percent| *percent <= CLOCK_SPEED_MAX_PERCENT).ok_or_else(|| {
                words.wanted(&format!("per cent, a whole number from 0 to {CLOCK_SPEED_MAX_PERCENT}"))
            })?;
            if !words.take().ends_with('%') && !words.takes_any(&links::PERCENT) {
                return Err(words.wanted("“%”"));
            }
            NodeVerb::Speed { percent }
        } else if words.takes("runs") {
            let hint = "; a speed is written “runs at 110 %”";
            let ppm = words
                .number("parts per million", 0, i32::MAX as u64)
                .map_err(|error| error.with_hint(hint))? as i32;
            let is_slow = words.takes_any(&["ppm slow", "ppm slower"]);
            if !is_slow && !words.takes_any(&["ppm fast", "ppm faster"]) {
                return Err(words.wanted("“ppm fast” or “ppm slow”").with_hint(hint));
            }
            NodeVerb::Drift { ppm: if is_slow { -ppm } else { ppm } }
        } else {
            let error = words.wanted("jumps and a time, runs at and per cent, or runs and parts per million");
            return Err(error.with_hint(&did_you_mean(words.peek(), ["jumps", "runs"])));
        };
        Ok(Statement::Node { verb, selector })
    }

    /// Parses the rest of `disk of n1 hangs`.
    pub(super) fn disk(&self, words: &mut Words<'_>) -> Read<Statement> {
        let selector = self.actor(words)?;
        match DISK_COMMANDS.iter().find(|(text, _)| words.takes(text)) {
            Some((_, action)) => Ok(Statement::Node { verb: NodeVerb::Disk(*action), selector }),
            None => {
                let known = DISK_COMMANDS.map(|(text, _)| text);
                Err(words.wanted(&known.join(", ")).with_hint(&did_you_mean(words.peek(), known)))
            }
        }
    }

    /// Parses the sides of a partition: `n1, n2 | n3 | others` in both directions, `n1 -> n2` in one. A single side is separated
    /// from all other nodes; it may list several items only if `may_stand_alone`.
    fn sides(&self, words: &mut Words<'_>, may_stand_alone: bool) -> Read<(Vec<Selector>, Ways)> {
        if words.takes_any(&["between", "the link between", "link between"]) {
            let mut selector = self.actor(words)?;
            if selector.items.len() != 2 || !selector.but.is_empty() {
                return Err(selector
                    .place
                    .error("wanted two nodes after “between”; larger sides are written “n1, n2 | n3”"));
            }
            let other = Selector { items: selector.items.split_off(1), ..selector.clone() };
            return Ok((vec![selector, other], Ways::Both));
        }
        let mut sides = vec![self.cast.actors(words)?];
        if words.takes_any(&ARROWS) {
            sides.push(self.cast.actors(words)?);
            return Ok((sides, Ways::Forth));
        }
        while words.takes_any(&["|", "/", "from", "off from", "<->", "↔", "vs"])
            || words.is_at(0, &["{", "["])
        {
            if sides.len() == SIDES_MAX {
                return Err(words.place().error(format!("a cut has at most {SIDES_MAX} sides")));
            }
            sides.push(self.cast.actors(words)?);
        }
        if let [side] = &sides[..] {
            // `cut n1, n2` is ambiguous: it could mean the link between the two, or both against the others.
            let is_over = words.is_at(0, &["", "holding"]) || words.has_moment();
            if !is_over || !(may_stand_alone || side.items.len() == 1) {
                return Err(
                    words.wanted("“|” and the other side, such as “| others”, or “->” for one way only")
                );
            }
            sides.push(Selector { place: side.place, items: vec![SelectorItem::Others(None)], but: vec![] });
        }
        Ok((sides, Ways::Both))
    }

    pub(super) fn cut(&self, words: &mut Words<'_>, may_stand_alone: bool) -> Read<Statement> {
        if self.cast.called(words.peek()).is_none() {
            words.takes_any(&["off", "the network into"]);
        }
        let (sides, ways) = self.sides(words, may_stand_alone)?;
        let fate = if words.takes("holding messages") { CutFate::Hold } else { CutFate::Lose };
        Ok(Statement::Cut { sides, ways, fate: Some(fate) })
    }

    pub(super) fn heal(&self, words: &mut Words<'_>) -> Read<Statement> {
        let everything = |words: &mut Words<'_>| {
            words.takes_any(&["the", "all"]);
            words.takes_any(&[
                "everything",
                "everybody",
                "network",
                "partition",
                "partitions",
                "cut",
                "cuts",
                "links",
            ]);
            (words.is_at_end() || words.has_moment()).then_some(())
        };
        if words.attempt(everything).is_some() {
            return Ok(Statement::HealAll);
        }
        let (sides, ways) = self.sides(words, false)?;
        Ok(Statement::Cut { sides, ways, fate: None })
    }

    pub(super) fn links(&self, words: &mut Words<'_>) -> Read<Statement> {
        if words.is_next("between") {
            let mut sides = self.sides(words, false)?.0.into_iter();
            let (from, to) = (sides.next(), sides.next());
            return Ok(Statement::Link { from, to, ways: Ways::Both, setting: links::read(words)? });
        }
        let from = if words.takes("from") { Some(self.actor(words)?) } else { None };
        let to = if words.takes("to") { Some(self.actor(words)?) } else { None };
        Ok(Statement::Link { from, to, ways: Ways::Forth, setting: links::read(words)? })
    }
}
