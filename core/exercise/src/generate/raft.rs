//! Random Raft logs. They come from a run of elections and replications, so Raft can reach them.

use super::{Dice, Level};
use crate::given::raft::{Fate, Logs};

pub(super) fn text(level: Level, dice: &mut Dice) -> String {
    // As in Figure 8 of the paper, an entry on a majority may still be overwritten.
    let has_unsafe_majority = dice.toss();
    // A bare majority of the servers can always win. More can win only if the logs in the middle are equally up to date.
    let has_more_winners = dice.below(3) == 0;
    let logs = dice.until(|dice| {
        let logs = any_logs(level, dice);
        let count = logs.terms.len();
        let winners = (0..count).filter(|server| logs.can_win(*server)).count();
        let fits = (winners > count / 2 + 1) == has_more_winners
            && is_worth_asking(&logs, level)
            && can_lose_majority(&logs) == has_unsafe_majority;
        fits.then_some(logs)
    });
    let row = |(name, log): (&String, &Vec<u64>)| {
        format!("{name}:{}\n", String::from_iter(log.iter().map(|term| format!(" {term}"))))
    };
    logs.names.iter().zip(&logs.terms).map(row).collect()
}

/// Returns the number of servers, the number of leaders and the length of the longest log.
const fn size(level: Level) -> (usize, u64, usize) {
    level.among([(5, 4, 3), (5, 5, 5), (7, 6, 6)])
}

/// Plays one term after another. A server that can win becomes leader, appends entries, and copies some of its log to some followers.
fn any_logs(level: Level, dice: &mut Dice) -> Logs {
    let (count, leaders, length_max) = size(level);
    let names = (1..=count).map(|number| format!("S{number}")).collect();
    let mut logs = Logs {
        names,
        terms: vec![vec![]; count],
        first_index: 1,
        commands: None,
        down: vec![],
        notes: vec![],
    };
    for term in 1..=leaders {
        let leader = dice
            .pick((0..count).filter(|server| logs.can_win(*server)))
            .expect("the most up-to-date log wins");
        let length = (logs.terms[leader].len() + dice.between(1, 2)).min(length_max);
        logs.terms[leader].resize(length, term);
        let log = logs.terms[leader].clone();
        for follower in &mut logs.terms {
            let sent = &log[..dice.between(1, length)];
            // A follower keeps a longer log unless the entries conflict with it.
            if (term == 1 || dice.below(3) == 0) && !follower.starts_with(sent) {
                *follower = sent.into();
            }
        }
    }
    logs
}

/// Returns whether the logs have the level's size and known answers, and whether length alone would predict a wrong winner.
fn is_worth_asking(logs: &Logs, level: Level) -> bool {
    let (count, _, length_max) = size(level);
    let lengths = |wins: bool| {
        (0..count).filter(move |server| logs.can_win(*server) == wins).map(|server| logs.terms[server].len())
    };
    lengths(true).max().max(lengths(false).max()) == Some(length_max)
        && lengths(false).max() >= lengths(true).min()
        && logs.is_decided()
}

fn can_lose_majority(logs: &Logs) -> bool {
    logs.terms.iter().enumerate().any(|(server, log)| {
        (0..log.len()).any(|position| {
            let holders = logs.terms.iter().filter(|other| other.get(position) == log.get(position));
            2 * holders.count() > logs.terms.len() && logs.fate(server, position) != Fate::Survives
        })
    })
}
