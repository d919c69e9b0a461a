//! The choices of an export.

use crate::state::{MainPicture, RunState};
use crate::ui::{Checkbox, CorrectionOutput, NumberField, Select, SelectProps, edit};
use playground_export::{Format, Options, PICTURES_MAX, Steps, Subject, WIDTH};
use yew::prelude::*;

const SUBJECTS: [(Subject, &str); 3] =
    [(Subject::Figure, "Protocol view"), (Subject::Topology, "Topology"), (Subject::SpaceTime, "Space-time")];
/// The last two are only for the space-time diagram.
const FORMATS: [(Format, &str); 6] = [
    (Format::Png, "PNG"),
    (Format::Svg, "SVG"),
    (Format::Pdf, "PDF"),
    (Format::Gif, "Animated GIF"),
    (Format::Mermaid, "Mermaid"),
    (Format::Shiviz, "ShiViz"),
];
const SERIES: [(Option<Steps>, &str); 3] =
    [(None, "One picture"), (Some(Steps::All), "Every step"), (Some(Steps::Key), "Key steps")];
/// The width of a picture with large text, in pixels.
const NARROW_WIDTH: u32 = 600;

/// What the user has chosen. A choice that does not apply is kept for when it does again.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Choices {
    subject: Subject,
    format: Format,
    series: Option<Steps>,
    first: u64,
    last: u64,
    is_grey: bool,
    has_heading: bool,
    has_large_text: bool,
}

impl Choices {
    /// Returns the picture on the screen. A range leads up to its step or, from the start of a run, onwards.
    pub(super) fn on_screen(run: &RunState, picture: MainPicture) -> Self {
        let subject = match picture {
            MainPicture::Figure | MainPicture::Debugger if !run.figures.is_empty() => Subject::Figure,
            MainPicture::Figure | MainPicture::Debugger | MainPicture::Topology => Subject::Topology,
            MainPicture::SpaceTime => Subject::SpaceTime,
        };
        let (step, steps_max) = (run.frame.step, PICTURES_MAX as u64);
        let last = if step > 1 { step } else { run.session.borrow().length().min(steps_max) };
        let first = last.saturating_sub(steps_max) + 1;
        Self {
            subject,
            format: Format::Png,
            series: None,
            first,
            last,
            is_grey: false,
            has_heading: true,
            has_large_text: false,
        }
    }

    /// Returns the choices that apply.
    pub(super) fn options(self, run: &RunState) -> Options {
        let is_offered = self.format.is_picture() || self.subject == Subject::SpaceTime;
        let format = if is_offered { self.format } else { Format::Png };
        let options = Options {
            first: Some(self.first),
            series: self.series.filter(|_| format.is_picture()),
            is_grey: self.is_grey,
            width: if self.has_large_text { NARROW_WIDTH } else { WIDTH },
            title: Some(if self.has_heading { run.title() } else { String::new() }),
            ..Options::new(self.subject, format)
        };
        Options { last: Some(if options.has_range() { self.last } else { run.frame.step }), ..options }
    }
}

/// Renders the fields that apply.
pub(super) fn form(choices: &UseStateHandle<Choices>, run: &RunState) -> Html {
    let (options, length) = (choices.options(run), run.session.borrow().length());
    let subjects = &SUBJECTS[usize::from(run.figures.is_empty())..];
    let formats = if options.subject == Subject::SpaceTime { &FORMATS[..] } else { &FORMATS[..4] };
    let series = &SERIES[usize::from(options.format == Format::Gif)..];
    html! {
        <div class="export-form">
            { select("Picture", subjects, options.subject, setter(choices, |it, value| it.subject = value)) }
            { select("Format", formats, options.format, setter(choices, |it, value| it.format = value)) }
            if options.format.is_picture() {
                { select("Steps", series, options.pictured_steps(), setter(choices, |it, value| it.series = value)) }
            }
            if options.has_range() {
                <div class="row">
                    { "From step" }
                    <NumberField id="export-first" label="From step" value={choices.first} range={0..=length}
                        on_change={setter::<u64>(choices, |it, step| it.first = step)} />
                    { "to" }
                    <NumberField id="export-last" label="To step" value={choices.last} range={0..=length}
                        on_change={setter::<u64>(choices, |it, step| it.last = step)} />
                    <CorrectionOutput />
                </div>
            }
            if options.format.is_picture() {
                <div class="row">
                    <Checkbox label="Heading" checked={choices.has_heading}
                        on_change={setter::<bool>(choices, |it, is_on| it.has_heading = is_on)} />
                    <Checkbox label="Black and white" checked={choices.is_grey}
                        on_change={setter::<bool>(choices, |it, is_on| it.is_grey = is_on)} />
                    <Checkbox label="Large text" checked={choices.has_large_text}
                        on_change={setter::<bool>(choices, |it, is_on| it.has_large_text = is_on)} />
                </div>
            }
        </div>
    }
}

/// Returns a callback that changes one choice.
fn setter<T: 'static>(choices: &UseStateHandle<Choices>, set: fn(&mut Choices, T)) -> Callback<T> {
    edit(&**choices, &Callback::from(choices.setter()), set)
}

fn select<T: Copy + PartialEq>(
    label: &'static str,
    offered: &'static [(T, &'static str)],
    chosen: T,
    on_choose: Callback<T>,
) -> Html {
    let list = SelectProps::of(label, offered.iter().copied(), chosen, on_choose);
    html! { <label>{ label }<Select ..list /></label> }
}
