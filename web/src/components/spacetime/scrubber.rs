//! The scrubber: a slider over all steps of the run, with its marks.

use crate::components::lazy::Lazy;
use crate::components::step_slider::StepSlider;
use crate::components::tools::likelihood::{ScrubberCurve, use_has_likelihood};
use crate::playback::marks::{first_harms, insert_anomaly, is_anomaly};
use crate::state::{RunAction, use_run, use_scene};
use playground_engine::action::{Command, DiskAction};
use playground_engine::trace::{Mark, MarkKind};
use playground_scene::geometry::Point;
use std::rc::Rc;
use yew::prelude::*;

/// The scrubber's marks, and the sources of their labels.
struct Events {
    commands: Vec<(u64, Command)>,
    harms: Vec<(u64, &'static str)>,
    /// The run's marks, with a mark for each of `harms`.
    marks: Rc<Vec<Mark>>,
    /// Keeps the run's marks alive, so that their memory address cannot be reused for other marks.
    _run_marks: Rc<Vec<Mark>>,
}

/// A slider from step 0 to the last computed step.
#[component]
pub fn Scrubber() -> Html {
    let scene = use_scene();
    let run = use_run();
    let (meta, frame) = (scene.meta, &scene.frame);
    let memo = use_memo((Rc::as_ptr(&run.marks), run.branch, run.findings.harms().count()), |_| {
        let mut session = scene.session.borrow_mut();
        let harms = first_harms(&mut session, frame.head);
        let mut marks = run.marks.to_vec();
        for (step, _) in &harms {
            insert_anomaly(&mut marks, *step);
        }
        Events {
            commands: session.recipe().commands,
            harms,
            marks: Rc::new(marks),
            _run_marks: run.marks.clone(),
        }
    });
    let marks = memo.marks.clone();
    let name = Callback::from(move |mark: Mark| {
        let Events { commands, harms, .. } = &*memo;
        // As in the step's sentence, a harm names the violation of its step.
        let harm = harms.iter().find(|(step, _)| mark.kind == MarkKind::Violation && *step == mark.step);
        if let Some(&(_, title)) = harm {
            return title.to_owned();
        }
        let name = match commands.binary_search_by_key(&mark.step, |(after, _)| after + 1) {
            Ok(index) if mark.kind == MarkKind::Fault => fault_name(&commands[index].1),
            // Only a Byzantine node causes a fault without a command. It may lie, delay or stay silent.
            Err(_) if mark.kind == MarkKind::Fault => "misbehaves",
            _ => mark.label.as_ref().map_or(meta.mark_words(mark.kind)[0], |label| &*label.name),
        };
        name.to_owned()
    });
    let describe = {
        let name = name.clone();
        Callback::from(move |mark: Mark| {
            let text = format!("{}: step {}", name.emit(mark.clone()), mark.step);
            if is_anomaly(&mark) { text } else { format!("{text}, {}", mark.at) }
        })
    };
    let has_likelihood = use_has_likelihood();
    let backdrop = Callback::from(move |(origin, step_width): (Point, f64)| {
        html! { if has_likelihood { <Lazy<ScrubberCurve> {origin} {step_width} /> } }
    });
    html! {
        <StepSlider step={frame.step} head={frame.head} time={frame.now.to_string()} {marks} {name} {describe} {backdrop}
            on_seek={scene.dispatcher.reform(RunAction::Seek)} />
    }
}

/// Returns a short label for a fault or repair command, such as "crash" or "heal".
fn fault_name(command: &Command) -> &'static str {
    match command {
        Command::Crash(_) => "crash",
        Command::Restart(_) => "restart",
        Command::Pause(_) => "pause",
        Command::Resume(_) => "resume",
        // Only the links that remain decide whether the picture shows a partition.
        Command::Cut { .. } => "cut",
        Command::Heal { .. } | Command::HealAll => "heal",
        Command::Drop(_) => "loss",
        Command::Duplicate(_) => "duplicate",
        Command::Delay { .. } => "delay",
        Command::Link { .. } => "network",
        Command::ClockJump { .. } | Command::ClockDrift { .. } => "clock",
        Command::Byzantine { behaviour: 0, .. } => "honest",
        Command::Byzantine { .. } => "Byzantine",
        Command::Disk { action: DiskAction::Mend, .. } => "repair",
        Command::Disk { .. } => "disk",
        _ => "fault",
    }
}
