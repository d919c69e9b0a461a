//! The sketch as SVG, with its pointer and keyboard input.

use super::draft;
use super::model::{Sketch, SketchAction};
use crate::state::{Drafts, use_drafts};
use crate::ui::{focus, paint};
use playground_analysis::drawing::{COLUMNS, Drawn, ROWS, Spot};
use playground_scene::arrows::Arrow;
use playground_scene::geometry::{Point, Rect};
use playground_scene::space_time::{self, End, Label, Lane, Message, Sign, ring};
use playground_scene::{Color, Font, Shape};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The distance between two spots on a process line, in pixels.
const COLUMN_WIDTH: f64 = 84.0;
/// The distance between two process lines, in pixels.
const ROW_HEIGHT: f64 = 64.0;
/// The room for the processes' names, in pixels.
const NAME_WIDTH: f64 = 40.0;
const WIDTH: f64 = NAME_WIDTH + COLUMN_WIDTH * COLUMNS as f64;
const HEIGHT: f64 = ROW_HEIGHT * ROWS as f64;

/// Properties of [`Diagram`].
#[derive(Properties, PartialEq)]
pub(super) struct DiagramProps {
    /// What to draw.
    pub(super) sketch: Sketch,
    /// Called with the user's edits.
    pub(super) on_action: Callback<SketchAction>,
}

/// One line for each process, with the events, the messages, and each event's clock or a field for it.
#[component]
pub(super) fn Diagram(DiagramProps { sketch, on_action }: &DiagramProps) -> Html {
    let drafts = use_drafts();
    let events = sketch.drawing.events();
    html! {
        // The key makes a new exercise start with new fields, scrolled to its beginning.
        <div class="sketch-frame" key={sketch.seed}>
            <svg width={WIDTH.to_string()} height={HEIGHT.to_string()}>
                <g role="grid" aria-label="Process timelines">
                    for row in 0..ROWS {
                        <g role="row">
                            { for (0..COLUMNS).map(|column| cell(Spot { column, row }, sketch, &events, on_action)) }
                        </g>
                    }
                </g>
                <g class="sketch-drawing" aria-hidden="true">{ paint::shapes(&shapes(sketch, &events)) }</g>
                if sketch.is_exercise {
                    for (index, event) in events.iter().enumerate() {
                        { answer_field(index, event.at, sketch, &drafts) }
                    }
                }
            </svg>
        </div>
    }
}

fn shapes(sketch: &Sketch, events: &[Drawn]) -> Vec<Shape> {
    let point = |spot: Spot| Point::new(x(spot.column), y(spot.row));
    let centers: Vec<_> = events.iter().map(|event| point(event.at)).collect();
    let messages = sketch.drawing.messages().iter().map(|&(from, to)| {
        Message::new(Arrow::avoiding(point(from), point(to), 7.0, &centers, 10.0), End::Delivered, Color::Ink)
    });
    let events = events.iter().zip(&centers).map(|(event, &at)| {
        let clock = Label::new(&[sketch.clock(event)], Font::new(13.0)).at(Point::new(at.x, at.y + 21.0));
        space_time::Event {
            at,
            sign: Sign::Dot(6.0, None),
            label: if sketch.is_exercise { Label::NONE } else { clock },
        }
    });
    let diagram = space_time::Diagram {
        area: Rect { x: NAME_WIDTH, y: 0.0, w: WIDTH - NAME_WIDTH, h: HEIGHT },
        lanes: (0..ROWS).map(|row| Lane::new(&format!("p{}", row + 1), y(row))).collect(),
        messages: messages.collect(),
        events: events.collect(),
        ..Default::default()
    };
    diagram.layers().into_iter().chain(sketch.message_start.map(|start| ring(point(start), 10.0))).collect()
}

/// Renders the area that takes input for a spot. Only the first is a tab stop: the arrow keys reach the others.
fn cell(spot: Spot, sketch: &Sketch, events: &[Drawn], on_action: &Callback<SketchAction>) -> Html {
    let content = match events.iter().find(|event| event.at == spot) {
        Some(_) if sketch.is_exercise => "an event".into(),
        Some(event) => sketch.clock(event),
        None => "nothing".into(),
    };
    let onpointerdown = on_action.reform(move |event: PointerEvent| {
        // A touch is captured by the cell where it starts, which would then get the `pointerup` too.
        if let Some(cell) = event.target_dyn_into::<Element>() {
            let _ = cell.release_pointer_capture(event.pointer_id());
        }
        SketchAction::PointerDown(spot)
    });
    let onkeydown = {
        let on_action = on_action.clone();
        move |event| on_key(&event, spot, &on_action)
    };
    html! {
        <rect
            class="sketch-cell"
            id={cell_id(spot)}
            role="gridcell"
            tabindex={if (spot.column, spot.row) == (0, 0) { "0" } else { "-1" }}
            aria-label={format!("p{}, time {}: {content}", spot.row + 1, spot.column + 1)}
            x={(x(spot.column) - COLUMN_WIDTH / 2.0).to_string()}
            y={(y(spot.row) - 22.0).to_string()}
            width={COLUMN_WIDTH.to_string()}
            height="32"
            {onpointerdown}
            onpointerup={on_action.reform(move |_| SketchAction::PointerUp(spot))}
            {onkeydown}
        />
    }
}

/// Handles a key on a cell: arrows move the focus, Enter toggles an event, and Shift+Enter chooses an end of a message.
fn on_key(event: &KeyboardEvent, spot: Spot, on_action: &Callback<SketchAction>) {
    let move_focus = |columns: i8, rows: i8| {
        let column = spot.column.saturating_add_signed(columns).min(COLUMNS - 1);
        let row = spot.row.saturating_add_signed(rows).min(ROWS - 1);
        focus::focus_id(&cell_id(Spot { column, row }));
    };
    match event.key().as_str() {
        "ArrowLeft" => move_focus(-1, 0),
        "ArrowRight" => move_focus(1, 0),
        "ArrowUp" => move_focus(0, -1),
        "ArrowDown" => move_focus(0, 1),
        "Enter" if event.shift_key() => on_action.emit(SketchAction::ChooseMessageEnd(spot)),
        "Enter" => on_action.emit(SketchAction::ToggleEvent(spot)),
        _ => return,
    }
    event.prevent_default();
}

/// Renders the field for the clock of the event at `index`. Its draft holds its text.
fn answer_field(index: usize, spot: Spot, sketch: &Sketch, drafts: &Drafts) -> Html {
    let name = AttrValue::from(draft::answer_name(index));
    let is_correct = sketch.results.get(index).copied();
    let oninput = {
        let (drafts, name) = (drafts.clone(), name.clone());
        move |event: InputEvent| drafts.set(&name, &event.target_unchecked_into::<HtmlInputElement>().value())
    };
    html! {
        <foreignObject x={(x(spot.column) - 36.0).to_string()} y={(y(spot.row) + 12.0).to_string()} width="72" height="28">
            // Without `xmlns`, Yew would create the input in its parent's SVG namespace.
            <input
                xmlns="http://www.w3.org/1999/xhtml"
                class={is_correct.map(|is_correct| if is_correct { "is-right" } else { "is-wrong" })}
                id={&name}
                data-draft={&name}
                value={drafts.get(&name)}
                aria-label={format!("Clock of the event of p{} at time {}", spot.row + 1, spot.column + 1)}
                aria-invalid={(is_correct == Some(false)).to_string()}
                placeholder={if sketch.is_lamport { "?" } else { "?,?,?" }}
                autocomplete="off"
                {oninput}
            />
        </foreignObject>
    }
}

fn cell_id(spot: Spot) -> String {
    format!("spot-{}-{}", spot.row, spot.column)
}

/// Returns the horizontal centre of a column, in pixels.
fn x(column: u8) -> f64 {
    NAME_WIDTH + COLUMN_WIDTH * (f64::from(column) + 0.5)
}

/// Returns the vertical position of a process line, in pixels.
fn y(row: u8) -> f64 {
    ROW_HEIGHT * (f64::from(row) + 0.4)
}
