//! A lab's text, for the student and for the editor's preview.

use crate::components::prose::{lesson_line, prose_html};
use crate::ui::Fold;
use playground_course::lesson::{Lab, Prose, Stage, Tag};
use playground_service::text::counted;
use yew::prelude::*;

/// Renders the task and each stage. `base` and `language` are those of [`prose_html`].
pub fn lab_html(lab: &Lab, base: Option<&str>, language: Option<&str>) -> Html {
    html! {
        <div class="prose">
            { prose_html(&lab.prose, base, language) }
            for (index, stage) in lab.stages.iter().enumerate() {
                { stage_html(index + 1, stage, base, language) }
            }
            if !lab.last_prose.is_empty() {
                <hr />
            }
            { prose_html(&lab.last_prose, base, language) }
        </div>
    }
}

/// Renders a stage's card and then its prose. Headings that open the prose stay above the card.
fn stage_html(number: usize, stage: &Stage, base: Option<&str>, language: Option<&str>) -> Html {
    let is_heading = |part: &&Prose| matches!(part, Prose::Element(Tag::Heading(_), _));
    let (headings, body) = stage.prose.split_at(stage.prose.iter().take_while(is_heading).count());
    html! {
        <>
            { prose_html(headings, base, language) }
            <div class="lab-stage">
                <b>{ format!("Stage {number}: ") }{ lesson_line(&stage.title, language) }</b>
                <small>{ counted(stage.points.into(), "point") }</small>
                <Fold title="What is tested">{ test_html(stage) }</Fold>
            </div>
            { prose_html(body, base, language) }
        </>
    }
}

fn test_html(stage: &Stage) -> Html {
    let mut parts = vec![counted(stage.runs.into(), "random run")];
    parts.extend(stage.rate.map(|rate| format!("at {} a second", counted(rate.into(), "request"))));
    parts.extend(
        stage
            .messages_max
            .map(|most| format!("with at most {} per request", counted(most.into(), "message"))),
    );
    parts.extend(stage.bounds.as_ref().map(|_| "and a model check".into()));
    let (settings, specs) = stage.settings_and_specs();
    html! {
        <>
            <p>{ parts.join(" ") }{ ", with these settings:" }</p>
            <pre translate="no" class="specs">{ settings }</pre>
            if !stage.script.trim().is_empty() {
                <p>{ script_lead(stage) }</p>
                <pre translate="no" class="specs">{ stage.script.trim() }</pre>
            }
            if !specs.is_empty() {
                <p>{ "These specs apply too:" }</p>
                <pre translate="no" class="specs">{ specs }</pre>
            }
        </>
    }
}

/// Returns the sentence that introduces a lab stage's script, such as "The first 3 runs begin with these lines, most with other nodes:".
fn script_lead(stage: &Stage) -> String {
    let runs = match stage.runs - stage.unscripted_runs {
        all if all == stage.runs => "Each run begins".into(),
        1 => "The first run begins".into(),
        scripted => format!("The first {scripted} runs begin"),
    };
    let renamable = &stage.renamable;
    let renamed = match (renamable.all_nodes || !renamable.nodes.is_empty(), renamable.values) {
        (true, true) => ", most with other nodes and values",
        (true, false) => ", most with other nodes",
        (false, true) => ", most with other values",
        (false, false) => "",
    };
    format!("{runs} with these lines{renamed}:")
}
