//! Random questions: they are fair, they stay the same, and their keys agree with brute force that reads the texts by itself.

use crate::{brute_force, raft};
use expect_test::expect_file;
use playground_engine::fingerprint::Fingerprint;
use playground_exercise::generate::{self, Level};
use playground_exercise::history::{self, Model};
use playground_exercise::question::{Form, Question};
use playground_exercise::{Exercise, Kind};
use std::collections::{BTreeMap, BTreeSet};

/// The size of a class.
const SEEDS: u64 = 150;

/// Returns the text and the answers of each variant, with all topics that can be random.
fn variants(kind: Kind, level: Level, count: u64) -> impl Iterator<Item = (String, Vec<String>)> {
    let topics =
        Vec::from_iter(kind.topics().iter().map(|(word, _)| *word).filter(|word| *word != "possible"));
    (0..count).map(move |seed| {
        let text = generate::question(kind, level, &format!("ask: {}", topics.join(", ")), seed).unwrap();
        let answers =
            Question::read(kind, &text).unwrap().parts.into_iter().map(|part| part.answer).collect();
        (text, answers)
    })
}

fn all_variants(kind: Kind, count: u64) -> impl Iterator<Item = (String, Vec<String>)> {
    Level::ALL.into_iter().flat_map(move |level| variants(kind, level, count))
}

fn yes_or_no(holds: bool) -> String {
    if holds { "yes" } else { "no" }.into()
}

fn numbers(text: &str) -> Vec<usize> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect()
}

fn subsets(count: usize) -> impl Iterator<Item = Vec<usize>> + Clone {
    (0..1_usize << count).map(move |bits| (0..count).filter(|index| bits >> index & 1 == 1).collect())
}

/// Returns what must be equal in all variants: the numbers of rows and of things in them.
fn size(exercise: &Exercise) -> [usize; 3] {
    match exercise {
        Exercise::History(own) => [own.processes.len(), own.operations.len(), own.objects.len()],
        Exercise::Diagram(own) => [own.processes.len(), own.events.len(), own.messages.len()],
        Exercise::Given(own) => [own.table.len(), own.headings.len(), 0],
        other => panic!("{other:?}"),
    }
}

/// The hash covers the texts, the order of the parts and their answers. **It must never change**: sheets are marked long after printing.
#[test]
fn a_class_gets_questions_of_one_size_with_different_answers_that_never_change() {
    let mut table = String::new();
    for (kind, level) in Kind::ALL.into_iter().flat_map(|kind| Level::ALL.map(|level| (kind, level))) {
        let texts = Vec::from_iter((0..SEEDS).map(|seed| generate::question(kind, level, "", seed).unwrap()));
        let questions = Vec::from_iter(texts.iter().map(|text| Question::read(kind, text).unwrap()));
        let sizes = BTreeSet::from_iter(questions.iter().map(|own| (size(&own.exercise), own.parts.len())));
        assert_eq!(sizes.len(), 1, "{kind:?} {level:?}");
        let keys = Vec::from_iter(
            questions.iter().map(|own| Vec::from_iter(own.parts.iter().map(|part| &part.answer))),
        );
        let hash =
            Fingerprint::of(&format!("{texts:?} {keys:?} {:?}", Vec::from_iter(variants(kind, level, 10))));
        let (text_count, key_count) = (BTreeSet::from_iter(&texts).len(), BTreeSet::from_iter(&keys).len());
        table += &format!(
            "{} {}: {} answers, {text_count} texts, {key_count} keys, hash {hash:016x}\n",
            kind.id(),
            level.id(),
            keys[0].len()
        );
        for (word, topic) in kind.topics() {
            let mut counts = BTreeMap::<String, usize>::new();
            let parts = Vec::from_iter(
                questions.iter().flat_map(|own| &own.parts).filter(|part| part.topic == *topic),
            );
            for part in &parts {
                let answer = match &part.form {
                    Form::Choice(options) if part.answer.contains('→') => {
                        ["first", "second"][usize::from(part.answer == options[1])].into()
                    }
                    _ => part.answer.clone(),
                };
                *counts.entry(answer).or_default() += 1;
            }
            let shares = Vec::from_iter(
                counts.iter().map(|(answer, count)| format!("{answer}: {} %", 100 * count / parts.len())),
            );
            table += &match counts.values().max() {
                None => continue,
                Some(_) if counts.len() <= 6 => format!("  {word}: {}\n", shares.join(", ")),
                Some(most) => format!(
                    "  {word}: {} different answers, the commonest {} %\n",
                    counts.len(),
                    100 * most / parts.len()
                ),
            };
        }
    }
    expect_file!["generated.txt"].assert_eq(&table);
}

#[test]
fn each_topic_alone_has_different_answers() {
    for (kind, level) in Kind::ALL.into_iter().flat_map(|kind| Level::ALL.map(|level| (kind, level))) {
        for (word, _) in kind.topics().iter().filter(|(word, _)| *word != "possible") {
            let key = |seed| {
                let question = Question::read(
                    kind,
                    &generate::question(kind, level, &format!("ask: {word}"), seed).unwrap(),
                )
                .unwrap();
                Vec::from_iter(question.parts.into_iter().map(|part| part.answer))
            };
            let keys = BTreeSet::from_iter((0..30).map(key));
            assert!(
                keys.len() > 1 && BTreeSet::from_iter(keys.iter().map(Vec::len)).len() == 1,
                "{kind:?} {level:?} {word}"
            );
        }
    }
}

#[test]
fn the_keys_of_histories_are_those_of_all_permutations() {
    for (text, answers) in Level::ALL
        .into_iter()
        .zip([40, 40, 10])
        .flat_map(|(level, count)| variants(Kind::History, level, count))
    {
        let history = history::read(text.split("ask:").next().unwrap()).unwrap();
        let all = Vec::from_iter(0..history.operations.len());
        let models = [Model::Linearizable, Model::Sequential, Model::Causal, Model::Pram];
        assert_eq!(
            answers,
            models.map(|model| yes_or_no(brute_force::holds(&history, &all, model, &[]))),
            "{text}"
        );
    }
}

#[test]
fn the_keys_of_diagrams_follow_from_the_paths_between_their_events() {
    for (text, answers) in all_variants(Kind::Diagram, 100) {
        let event = |name: &str| usize::from(name.trim().as_bytes()[0] - b'a');
        let name = |event: usize| char::from(b'a' + event as u8).to_string();
        let rows =
            text.lines().take_while(|line| line.contains(':')).map(|line| line.split(' ').skip(1).count());
        let owners = Vec::from_iter(rows.enumerate().flat_map(|(process, count)| vec![process; count]));
        let pairs = |sign| {
            Vec::from_iter(
                text.lines()
                    .filter_map(|line| line.split_once(sign))
                    .map(|(one, other)| (event(one), event(other))),
            )
        };
        let (messages, events, processes) = (pairs(" -> "), 0..owners.len(), 0..=owners[owners.len() - 1]);
        let links = Vec::from_iter(
            (1..owners.len())
                .filter(|to| owners[to - 1] == owners[*to])
                .map(|to| (to - 1, to))
                .chain(messages.clone()),
        );
        let paths_to = |to: usize| {
            let extend = |paths: &Vec<Vec<usize>>| {
                let longer = paths.iter().flat_map(|path| {
                    links.iter().filter(|link| link.1 == path[0]).map(|link| [&[link.0], &path[..]].concat())
                });
                Some(Vec::from_iter(longer)).filter(|paths| !paths.is_empty())
            };
            Vec::from_iter(std::iter::successors(Some(vec![vec![to]]), extend).flatten())
        };
        let reaches = |from: usize, to: usize| paths_to(to).iter().any(|path| path[0] == from);

        let mut wanted = Vec::from_iter(
            events.clone().map(|to| paths_to(to).iter().map(Vec::len).max().unwrap().to_string()),
        );
        let seen = |to: usize, process: usize| {
            events.clone().filter(|from| owners[*from] == process && reaches(*from, to)).count().to_string()
        };
        wanted.extend(events.clone().map(|to| {
            format!("({})", Vec::from_iter(processes.clone().map(|own| seen(to, own))).join(", "))
        }));
        let (one, other) = pairs(" ? ")[0];
        let ordered = [(one, other), (other, one)].into_iter().find(|(from, to)| reaches(*from, *to));
        wanted
            .push(ordered.map_or("concurrent".into(), |(from, to)| format!("{} → {}", name(from), name(to))));
        let subject = event(text.lines().find(|line| line.ends_with('?')).unwrap());
        let concurrent = Vec::from_iter(
            events.clone().filter(|own| !reaches(*own, subject) && !reaches(subject, *own)).map(name),
        );
        wanted.push(format!(
            "{} and {}",
            concurrent[..concurrent.len() - 1].join(", "),
            concurrent[concurrent.len() - 1]
        ));
        let cut = numbers(text.lines().find(|line| line.starts_with("cut")).unwrap());
        let is_before =
            |own: usize| (0..=own).filter(|other| owners[*other] == owners[own]).count() <= cut[owners[own]];
        wanted.push(yes_or_no(messages.iter().all(|(from, to)| is_before(*from) || !is_before(*to))));
        for needs_one_sender in [true, false] {
            let overtakes = |&(from, to): &(usize, usize), &(later_from, earlier_to): &(usize, usize)| {
                owners[to] == owners[earlier_to]
                    && earlier_to < to
                    && reaches(from, later_from)
                    && (!needs_one_sender || owners[from] == owners[later_from])
            };
            wanted.push(yes_or_no(
                !messages.iter().any(|one| messages.iter().any(|other| overtakes(one, other))),
            ));
        }
        assert_eq!(answers, wanted, "{text}");
    }
}

fn logs_of(text: &str) -> Vec<Vec<u64>> {
    let rows = text.lines().filter(|line| line.starts_with('S'));
    rows.map(|line| numbers(line)[1..].iter().map(|term| *term as u64).collect()).collect()
}

fn may_vote(voter: &[u64], candidate: &[u64]) -> bool {
    candidate.last() > voter.last() || candidate.last() == voter.last() && candidate.len() >= voter.len()
}

#[test]
fn the_keys_of_logs_are_those_of_all_majorities_and_all_futures() {
    for (text, answers) in
        Level::ALL.into_iter().zip([40, 15, 2]).flat_map(|(level, count)| variants(Kind::Raft, level, count))
    {
        let logs = logs_of(&text);
        let majorities = subsets(logs.len()).filter(|members| 2 * members.len() > logs.len());
        let can_win = |log: &Vec<u64>| {
            majorities.clone().any(|members| members.iter().all(|voter| may_vote(&logs[*voter], log)))
        };
        let common_length = |logs: &[&Vec<u64>]| {
            (0..).take_while(|at| logs.iter().all(|log| *at < log.len() && log[*at] == logs[0][*at])).count()
        };
        let mut wanted = Vec::from_iter(logs.iter().map(|log| yes_or_no(can_win(log))));
        let stored = majorities
            .clone()
            .map(|members| common_length(&Vec::from_iter(members.iter().map(|own| &logs[*own]))));
        wanted.push(stored.max().unwrap().to_string());
        wanted.push(common_length(&Vec::from_iter(&raft::future_leaders(&logs))).to_string());
        assert_eq!(answers, wanted, "{text}");
    }
}

/// The other levels come from the same code, and have too many states to list.
#[test]
fn easy_logs_are_among_those_that_raft_can_reach() {
    let mut reachable = BTreeSet::from([vec![vec![]; 5]]);
    for term in 1..=4 {
        // A leader's log, and the logs of the others.
        let mut terms = BTreeSet::<(Vec<u64>, Vec<Vec<u64>>)>::new();
        let elected = reachable.iter().flat_map(|logs: &Vec<Vec<u64>>| {
            let leaders = (0..5)
                .filter(|leader| logs.iter().filter(|voter| may_vote(voter, &logs[*leader])).count() >= 3);
            leaders.map(|leader| (logs[leader].clone(), [&logs[..leader], &logs[leader + 1..]].concat()))
        });
        let mut left = Vec::from_iter(elected);
        while let Some((log, mut others)) = left.pop() {
            others.sort();
            if !terms.insert((log.clone(), others.clone())) {
                continue;
            }
            left.extend((log.len() < 3).then(|| ([&log[..], &[term]].concat(), others.clone())));
            for (follower, length) in
                (0..4).flat_map(|follower| (1..=log.len()).map(move |length| (follower, length)))
            {
                if !others[follower].starts_with(&log[..length]) {
                    left.push((
                        log.clone(),
                        [&others[..follower], &[log[..length].to_vec()], &others[follower + 1..]].concat(),
                    ));
                }
            }
        }
        reachable.extend(terms.into_iter().map(|(log, others)| sorted([others, vec![log]].concat())));
    }
    // The leader of term 4 could not have had three votes.
    assert!(!reachable.contains(&vec![vec![1], vec![1, 2], vec![1, 2], vec![1, 2], vec![1, 4, 4]]));
    for (text, _) in variants(Kind::Raft, Level::Easy, SEEDS) {
        assert!(reachable.contains(&sorted(logs_of(&text))), "{text}");
    }
}

fn sorted(mut logs: Vec<Vec<u64>>) -> Vec<Vec<u64>> {
    logs.sort();
    logs
}

type Proposal = Option<(usize, char)>;

/// Returns the chosen value, if any, of each run that ends with these promises and proposals. A state has the ranks of its ballots.
fn choices_of_runs_to(
    promised: &[usize],
    accepted: &[Proposal],
    values: &BTreeSet<char>,
) -> BTreeSet<Option<char>> {
    let (count, last_ballot) = (promised.len(), |index: usize| accepted[index].map_or(0, |(own, _)| own));
    let mut states = BTreeSet::from([(vec![Proposal::None; count], None)]);
    for ballot in 1..=(0..count).map(last_ballot).max().unwrap() {
        let promisers = Vec::from_iter(
            subsets(count)
                .filter(|own| 2 * own.len() > count && own.iter().all(|index| promised[*index] >= ballot)),
        );
        let fits = |own: &Vec<usize>| {
            (0..count).all(|index| {
                last_ballot(index) > ballot || own.contains(&index) == (last_ballot(index) == ballot)
            })
        };
        let accepters = Vec::from_iter(subsets(count).filter(fits));
        let shown = accepted.iter().flatten().find(|(own, _)| *own == ballot).map(|(_, value)| *value);
        let mut next = if shown.is_some() { BTreeSet::new() } else { states.clone() };
        for (state, chosen) in &states {
            let reports = promisers.iter().map(|own| own.iter().filter_map(|index| state[*index]).max());
            let mut allowed = BTreeSet::from_iter(
                reports.flat_map(|report| report.map_or(values.clone(), |(_, value)| [value].into())),
            );
            allowed.retain(|value| shown.is_none_or(|shown| shown == *value));
            for (value, accepters) in
                allowed.iter().flat_map(|value| accepters.iter().map(move |own| (*value, own)))
            {
                let state = Vec::from_iter((0..count).map(|index| {
                    if accepters.contains(&index) { Some((count, value)) } else { state[index] }
                }));
                let ranked = |own: &Proposal| {
                    own.map(|(ballot, value)| {
                        (state.iter().flatten().filter(|other| other.0 < ballot).count(), value)
                    })
                };
                next.insert((
                    state.iter().map(ranked).collect(),
                    chosen.or((2 * accepters.len() > count).then_some(value)),
                ));
            }
        }
        states = next;
    }
    states.into_iter().map(|(_, chosen)| chosen).collect()
}

#[test]
fn acceptors_can_be_reached_and_their_keys_are_those_of_all_runs_to_them() {
    for (text, answers) in Level::ALL
        .into_iter()
        .zip([SEEDS, 60, 3])
        .flat_map(|(level, count)| variants(Kind::Paxos, level, count))
    {
        let (rows, ask) = text.split_once("ask:").unwrap();
        let promised = Vec::from_iter(rows.lines().map(|line| numbers(line)[1]));
        let accepted: Vec<Proposal> =
            rows.lines().map(|line| Some((*numbers(line).get(2)?, line.chars().nth_back(1)?))).collect();
        let values = BTreeSet::from_iter(accepted.iter().flatten().map(|(_, value)| *value));
        let choices = choices_of_runs_to(&promised, &accepted, &values);
        assert!(!choices.is_empty(), "{text}");

        let forced = |members: &[usize]| {
            members.iter().filter_map(|index| accepted[*index]).max().map(|(_, value)| value)
        };
        let asked = ask
            .split(',')
            .filter(|item| item.contains("propose"))
            .map(|item| Vec::from_iter(numbers(item).iter().map(|own| own - 1)));
        let mut wanted =
            Vec::from_iter(asked.map(|members| forced(&members).map_or("any value".into(), String::from)));
        wanted.extend(values.iter().map(|value| yes_or_no(choices.contains(&Some(*value)))));
        let majorities = subsets(promised.len()).filter(|own| 2 * own.len() > promised.len());
        wanted.extend(values.iter().chain(&['?']).map(|value| {
            yes_or_no(majorities.clone().any(|own| forced(&own).is_none_or(|own| own == *value)))
        }));
        assert_eq!(answers, wanted, "{text}");
    }
}

#[test]
fn the_keys_of_quorums_are_those_of_all_sets_of_replicas() {
    for (text, answers) in all_variants(Kind::Quorums, 20) {
        let lines = Vec::from_iter(text.lines().map(numbers).filter(|own| !own.is_empty()));
        let (count, choices) = (lines[0][0], &lines[1..]);
        // By symmetry, one quorum may be the first replicas. The other is any run of neighbours.
        let overlap = |one: usize, other: usize| {
            (0..=count - other).all(|start| (start..start + other).any(|replica| replica < one))
        };
        let overlaps = choices
            .iter()
            .flat_map(|sizes| sizes.iter().map(|size| yes_or_no(overlap(*size, sizes[sizes.len() - 1]))));
        let smallest = (1..=count).find(|read| overlap(*read, choices[choices.len() - 1][0])).unwrap();
        let failures = choices
            .iter()
            .flatten()
            .map(|size| (0..=count).rfind(|down| (*down..count).count() >= *size).unwrap().to_string());
        assert_eq!(answers, Vec::from_iter(overlaps.chain([smallest.to_string()]).chain(failures)), "{text}");
    }
}
