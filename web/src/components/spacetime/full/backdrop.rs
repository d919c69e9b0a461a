//! What lies behind and around the events: phase bands, rows, downtimes and the time axis.

use super::page::{GUTTER, Page};
use crate::components::highlight::Subject;
use playground_core::time::{MS, Time};
use playground_core::view::{Frame, PhaseInterval, RunExcerpt, Status};
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px};
use playground_scene::time_scale::TimeScale;
use playground_scene::words::{estimated_width, grouped};
use yew::prelude::*;

/// The height of a line of phase bands, and of the time axis with its title, in pixels.
pub(super) const BAND_HEIGHT: f64 = 22.0;
pub(super) const AXIS_HEIGHT: f64 = 38.0;
/// The least distance between two time labels, in pixels.
const TICK_PITCH: f64 = 84.0;

/// Assigns the phases to at most `lines_max` lines, so that an instance stays in its line. Instances without room are left out.
pub(super) fn phase_lines(excerpt: &RunExcerpt, lines_max: usize) -> Vec<Vec<&PhaseInterval>> {
    let mut lines: Vec<Vec<&PhaseInterval>> = vec![];
    for phase in &excerpt.phases {
        let is_free = |line: &Vec<&PhaseInterval>| {
            line.last().and_then(|last| last.until).is_some_and(|end| end <= phase.from)
        };
        let is_own =
            |line: &Vec<&PhaseInterval>| line.last().is_some_and(|last| last.instance == phase.instance);
        let own = lines.iter().position(|line| is_free(line) && is_own(line));
        match own.or_else(|| lines.iter().position(is_free)) {
            Some(index) => lines[index].push(phase),
            None if lines.len() < lines_max => lines.push(vec![phase]),
            None => {}
        }
    }
    lines
}

/// Renders the phase bands over the rows. Those of a single line also shade the rows.
pub(super) fn phases(page: &Page<'_>, lines: &[Vec<&PhaseInterval>]) -> Html {
    let mut bands = vec![];
    for (number, line) in lines.iter().enumerate() {
        let (y, mut named) = (BAND_HEIGHT * number as f64, "");
        for (index, phase) in line.iter().enumerate().filter(|(_, phase)| page.shows(phase.from, phase.until))
        {
            let (left, right) = page.span(phase.from, phase.until);
            let (width, full) = (right - left, format!("{}: {}", phase.instance, phase.phase));
            // Where there are several lines, a band must say whose it is, even if an earlier one had no room for that.
            let wants_name = named != phase.instance;
            let has_name = wants_name && estimated_width(&full) + 6.0 <= width;
            if has_name || lines.len() == 1 {
                named = &phase.instance;
            }
            let label = if has_name { full.clone() } else { shortened(phase.phase, width - 4.0) };
            bands.push(html! {
                <g class={classes!("full-phase", (index % 2 == 1).then_some("is-odd"))}>
                    <title>{ full }</title>
                    if lines.len() == 1 && index % 2 == 0 {
                        <rect class="full-phase-shade" x={px(left)} y={px(page.area.y)} width={px(width)} height={px(page.area.h)} />
                    }
                    <rect class="full-phase-band" x={px(left)} y={px(y + 1.0)} width={px(width)} height={px(BAND_HEIGHT - 2.0)} />
                    <text x={px(left + width / 2.0)} y={px(y + 15.5)}>{ label }</text>
                </g>
            });
        }
    }
    bands.into_iter().collect()
}

/// Returns a text that fits `width`: whole, cut to at least four letters and an ellipsis, or empty.
fn shortened(text: &str, width: f64) -> String {
    match (width / estimated_width("x")) as usize {
        room if text.chars().count() <= room => text.into(),
        0..=4 => String::new(),
        room => text.chars().take(room - 1).chain(['…']).collect(),
    }
}

/// Returns the ends of a row's line.
pub(super) fn row_line(page: &Page<'_>, row: usize) -> [Point; 2] {
    [page.area.x, page.area.x + page.area.w].map(|x| Point::new(x, page.y(row)))
}

/// Renders the name and the line of each node, and a bar wherever it was crashed or paused.
pub(super) fn rows(page: &Page<'_>, frame: &Frame) -> Html {
    let rows = frame.nodes.iter().enumerate().map(|(row, node)| {
        html! {
            <g class="full-row">
                <path d={PathData::polyline(&row_line(page, row)).0} />
                <text x={px(GUTTER - 6.0)} y={px(page.y(row) + 4.5)} data-lit={Subject::Node(node.id).attribute()}>{ &node.name }</text>
            </g>
        }
    });
    let downtimes = page.ordered.excerpt.downtimes.iter().filter(|down| page.shows(down.from, down.until));
    let bars = downtimes.map(|down| {
        let ((left, right), y) = (page.span(down.from, down.until), page.y(down.node.index()));
        html! { <rect class={downtime_class(down.status)} x={px(left)} y={px(y - 6.0)} width={px((right - left).max(2.0))} height="12" /> }
    });
    rows.chain(bars).collect()
}

/// Returns the class of the bar of a crashed or paused node.
pub(super) fn downtime_class(status: Status) -> &'static str {
    if status == Status::Crashed { "full-down is-crashed" } else { "full-down is-paused" }
}

/// Renders the time axis under the rows. Its title says which steps of a run of `head` steps are shown.
pub(super) fn axis(page: &Page<'_>, head: u64) -> Html {
    let (top, (first, last)) = (page.area.y + page.area.h, page.steps);
    let mut ticks: Vec<(f64, Time)> = if page.is_to_scale {
        let scale =
            TimeScale::new((page.ordered.time(first), page.ordered.time(last)), page.ends.0, page.ends.1);
        scale.ticks(TICK_PITCH).into_iter().map(|time| (scale.x(time.us() as f64), time)).collect()
    } else {
        let every = (TICK_PITCH / (page.column_x(1) - page.column_x(0)).max(1.0)).ceil() as usize;
        let times =
            page.ordered.column_times.iter().enumerate().skip(page.columns.first).take(page.columns.count);
        times
            .step_by(every.max(1))
            .map(|(column, at)| (page.column_x(column), Time((at.us() + MS / 2) / MS * MS)))
            .collect()
    };
    ticks.dedup_by_key(|(_, time)| *time);
    let right = page.area.x + page.area.w;
    let ticks = ticks.into_iter().filter_map(|(x, time)| {
        let label = if time == Time(0) { "0".into() } else { time.to_string() };
        (x + estimated_width(&label) / 2.0 <= right).then(|| {
            html! {
                <>
                    <path d={format!("M{} {}v4", px(x), px(top))} />
                    <text x={px(x)} y={px(top + 17.0)}>{ label }</text>
                </>
            }
        })
    });
    let shown = if first <= 1 && last >= head {
        "whole run".into()
    } else {
        format!("steps {}–{} of {}", grouped(first), grouped(last), grouped(head))
    };
    let title = if page.is_to_scale { "time" } else { "time, not to scale" };
    html! {
        <g class="full-axis">
            <path d={format!("M{} {}H{}", px(page.area.x), px(top), px(right))} />
            { for ticks }
            <text x={px(page.area.x + page.area.w / 2.0)} y={px(top + 33.0)}>{ format!("{title} · {shown}") }</text>
        </g>
    }
}
