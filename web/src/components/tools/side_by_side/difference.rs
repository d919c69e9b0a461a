//! Explains the first difference of two runs, or says that they have none.

use super::comparison::{Comparison, LETTERS};
use crate::playback::summary::main_reason;
use playground_course::side_by_side::{Difference, DifferenceKind};
use playground_engine::view::StepView;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct DifferenceNoteProps {
    pub(super) comparison: Rc<Comparison>,
}

/// The first difference in a sentence for each run, and which run ends earlier.
#[component]
pub(super) fn DifferenceNote(DifferenceNoteProps { comparison }: &DifferenceNoteProps) -> Html {
    let alignment = &comparison.alignment;
    let ending = alignment
        .ends_first
        .map(|side| format!(" Run {} ends earlier, at {}.", LETTERS[side], alignment.end_times[side]));
    html! {
        <div class="side-by-side-difference">
            <p><b>{ &comparison.report.headline }</b>{ " " }{ &comparison.report.sentence }{ ending }</p>
            if let Some(difference) = &alignment.difference {
                for (side, letter) in LETTERS.into_iter().enumerate() {
                    <p class="side-by-side-event">
                        <span class="side-by-side-letter">{ letter }</span>
                        <span>{ describe_event(difference, side) }</span>
                    </p>
                }
            }
        </div>
    }
}

/// Returns a step in one sentence, without its full stop: its main reason, or its title if no rule fired.
pub(super) fn sentence(step: &StepView) -> String {
    main_reason(step).map_or(&step.title, |reason| &reason.summary).plain()
}

fn describe_event(difference: &Difference, side: usize) -> String {
    let Some(step) = &difference.events[side] else { return "Nothing more happens.".into() };
    let sentences = difference.events.each_ref().map(|event| event.as_ref().map(sentence));
    let is_alike = sentences[0] == sentences[1];
    let text = match &difference.kind {
        // Equal sentences would hide what differs.
        DifferenceKind::Effect(effects) if is_alike => {
            format!("{}. {}", sentence(step), effects[side])
        }
        DifferenceKind::Event if is_alike => step.title.plain(),
        _ => sentence(step),
    };
    format!("Step {}, at {}: {text}.", step.step, step.at)
}
