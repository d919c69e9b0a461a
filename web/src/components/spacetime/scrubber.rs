//! The scrubber: a slider over all steps of the run, with its marks.

use crate::components::step_slider::StepSlider;
use crate::components::tools::likelihood::ScrubberCurve;
use crate::state::{RunAction, use_run, use_scene};
use playground_engine::action::{Command, DiskDeed};
use playground_engine::trace::{Mark, MarkKind};
use playground_scene::geometry::Point;
use std::rc::Rc;
use yew::prelude::*;

/// A slider from step 0 to the last computed step.
#[component]
pub fn Scrubber() -> Html {
    let (scene, marks) = (use_scene(), use_run().marks.clone());
    let (meta, frame) = (scene.meta, &scene.frame);
    // The memo holds the marks, so that no other marks get their address.
    let memo = use_memo(Rc::as_ptr(&marks), |_| (scene.session.borrow().recipe().commands, marks.clone()));
    let name = Callback::from(move |mark: Mark| {
        let (commands, _) = &*memo;
        match commands.binary_search_by_key(&mark.step, |(after, _)| after + 1) {
            Ok(index) if mark.kind == MarkKind::Fault => fault_name(&commands[index].1),
            // No other fault happens without a command.
            Err(_) if mark.kind == MarkKind::Fault => "lie",
            _ => meta.mark_words(mark.kind)[0],
        }
    });
    let describe = {
        let name = name.clone();
        Callback::from(move |mark: Mark| format!("{}: step {}, {}", name.emit(mark), mark.step, mark.at))
    };
    let backdrop = Callback::from(
        |(origin, step_width): (Point, f64)| html! { <ScrubberCurve {origin} {step_width} /> },
    );
    html! {
        <StepSlider step={frame.step} head={frame.head} time={frame.now.to_string()} {marks} {name} {describe} {backdrop}
            on_seek={scene.dispatcher.reform(RunAction::Seek)} />
    }
}

/// Returns a one-word label for a fault or repair command, such as "crash" or "heal".
fn fault_name(command: &Command) -> &'static str {
    match command {
        Command::Crash(_) => "crash",
        Command::Restart(_) => "restart",
        Command::Pause(_) => "pause",
        Command::Resume(_) => "resume",
        Command::Cut { .. } => "partition",
        Command::Heal { .. } | Command::HealAll => "heal",
        Command::Drop(_) => "loss",
        Command::Duplicate(_) => "duplicate",
        Command::Delay { .. } => "delay",
        Command::Link { .. } => "network",
        Command::ClockJump { .. } | Command::ClockDrift { .. } => "clock",
        Command::Byzantine { behaviour: 0, .. } => "honest",
        Command::Byzantine { .. } => "Byzantine",
        Command::Disk { deed: DiskDeed::Mend, .. } => "repair",
        Command::Disk { .. } => "disk",
        _ => "fault",
    }
}
