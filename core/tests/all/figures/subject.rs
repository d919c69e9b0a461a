//! At every step of every scenario, the sentence, the figures, the counters and the phase strip have one subject.
//!
//! `every_protocol/scenarios.rs` runs this check.

use super::example::misplaced_blame;
use super::screen::ScreenCheck;
use playground_core::session::Session;
use playground_core::value::Say;
use playground_core::view::figure::Figure;
use playground_core::view::{Annotations, Frame, Lens, Status, StepSubject, main_reason};

/// Maximum number of characters that fit on one line of a node or message label.
const LETTERS_MAX: usize = 20;

/// Returns the numeric words that follow `label` in `text`. For example, the label `view` in `leaves view 2 for view 3` gives `2` and `3`.
fn values_after(label: &str, text: &str) -> Vec<String> {
    let text = format!(" {}", text.to_lowercase().replace('(', " "));
    let words = text
        .split(&format!(" {} ", label.to_lowercase()))
        .skip(1)
        .map(|rest| {
            let word = rest.split([' ', ',', ':', ';', ')', '’']).next().unwrap();
            word.trim_end_matches('.').to_owned()
        })
        .collect::<Vec<_>>();
    words
        .into_iter()
        .filter(|word| word.contains(|letter: char| letter.is_ascii_digit()) && !word.contains('–'))
        .collect()
}

/// Returns whether `text` contradicts `subject` (what the step is about), for example by mentioning only view 3 in a step about view 2.
fn contradicts(text: &str, subject: &StepSubject, frame: &Frame) -> bool {
    subject.parts().iter().any(|(label, value)| {
        let named = values_after(label, text);
        !named.is_empty() && !named.contains(&value.say(frame.roster()).to_lowercase())
    })
}

/// Returns a message for each inconsistency between a step's explanation, figures and node labels, and for each label that is too long.
pub(super) fn disagreements(frame: &Frame, figures: &[Figure]) -> Vec<String> {
    let subject = &frame.annotations.subject;
    let sentence = frame.last.as_ref().and_then(main_reason).map(|why| why.summary.plain());
    let strip = frame.annotations.phases.as_ref().map(|track| track.title.clone());
    let mut found: Vec<_> =
        sentence.into_iter().chain(strip).filter(|text| contradicts(text, subject, frame)).collect();
    for figure in figures {
        let other = figure.subject.differences(subject);
        let is_named =
            other.parts().iter().all(|(_, value)| figure.title.contains(&value.say(frame.roster())));
        if !is_named || contradicts(&figure.title, &figure.subject, frame) {
            found.push(format!("the figure “{}” shows {}", figure.title, figure.subject.say(frame.roster())));
        }
        // A figure of many rounds may conclude about any of them.
        let shows_one_round =
            figure.subject.parts().iter().any(|(label, _)| !values_after(label, &figure.title).is_empty());
        if shows_one_round && contradicts(&figure.conclusion, &figure.subject, frame) {
            found.push(format!("the figure “{}” concludes “{}”", figure.title, figure.conclusion));
        }
    }
    let shows_it =
        |figure: &Figure| !figure.subject.is_empty() && figure.subject.differences(subject).is_empty();
    if !subject.is_empty() && !figures.is_empty() && !figures.iter().any(shows_it) {
        found.push("no figure shows it".into());
    }
    for (node, card) in frame.nodes.iter().zip(frame.cards()) {
        let has_acted = frame.last.as_ref().is_some_and(|step| step.node == Some(node.id));
        let is_open = card.counters.iter().any(|counter| counter.count < counter.needed);
        for counter in &card.counters {
            let is_consistent = counter.voters.is_empty() || counter.voters.len() == counter.count;
            let is_named = !counter.what.is_empty() && (subject.is_empty() || !counter.subject.is_empty());
            if !(is_consistent && is_named && (is_open || has_acted) && node.status != Status::Crashed) {
                found.push(format!(
                    "{} counts {counter} for “{}”",
                    node.name,
                    counter.subject.say(frame.roster())
                ));
            }
        }
    }
    let texts = frame
        .cards()
        .flat_map(|card| [&card.role, &card.value])
        .chain(frame.flights.iter().flat_map(|flight| &flight.label));
    found.extend(
        texts.filter(|text| text.chars().count() > LETTERS_MAX).map(|text| format!("“{text}” is too long")),
    );
    found
}

/// Returns a complaint about the first step whose screen contradicts itself, and each distinct result of [`misplaced_blame`].
///
/// So that no step is drawn twice, it also passes each step's figures to `check`.
pub(crate) fn every_step_has_one_subject(
    session: &mut Session,
    name: &str,
    check: impl Fn(&mut Session, &[Figure]),
) -> Vec<String> {
    // A large cluster has no subject, cards or labels.
    if session.members().len() > Annotations::NODES_MAX {
        return vec![];
    }
    let mut offenders: Vec<String> = vec![];
    let (mut arrangement, mut screens) = (None, ScreenCheck::default());
    for step in 0..=session.length() {
        session.seek(step);
        let mut frame = session.frame(&Lens::BARE);
        let figures = session.illustrate(&mut frame);
        assert_eq!(
            *arrangement.get_or_insert(frame.annotations.arrangement),
            frame.annotations.arrangement,
            "{name}@{step}"
        );
        let found = screens.contradictions(session, &frame, &figures);
        if !found.is_empty() && offenders.is_empty() {
            let subject = frame.annotations.subject.say(frame.roster());
            offenders.push(format!("{name}@{step} is about “{subject}”, but: {}", found.join("; ")));
        }
        if let Some(why) = misplaced_blame(session, &frame, &figures)
            && !offenders.iter().any(|known| known.ends_with(&why))
        {
            offenders.push(format!("{name}@{step}: {why}"));
        }
        check(session, &figures);
    }
    offenders
}

#[test]
fn a_text_about_another_round_contradicts_the_subject() {
    let subject = StepSubject::new("view", 1_u64).and("sequence number", 2_u64);
    let texts = [
        "Sequence number 1 (n = 4)",
        "n2 has prepared sequence number 2.",
        "n2 leaves view 0 for view 1",
        "a view change",
    ];
    assert_eq!(texts.map(|text| contradicts(text, &subject, &Frame::default())), [true, false, false, false]);
}
