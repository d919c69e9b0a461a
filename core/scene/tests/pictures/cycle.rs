//! Cycles of transactions.

use crate::support::{faults, texts};
use playground_scene::cycle::draw;
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Form, Picture, Shape};
use playground_transactions::Dependency::{Process, ReadWrite, RealTime, WriteRead, WriteWrite};
use playground_transactions::{Cycle, CycleStep};

/// A phone of 320 px without its margins, a larger phone, and a desktop's side panel.
const WIDTHS: [f64; 3] = [260.0, 358.0, 630.0];

/// Returns a cycle in which each transaction's last micro-operation conflicts with the first of the next.
fn cycle(count: usize, micro_operations: &[&str]) -> Cycle {
    let step = |index: usize| CycleStep {
        operation: index as u32,
        name: format!("T{}", index + 1),
        micro_operations: micro_operations.iter().map(|&text| text.into()).collect(),
        dependency: [ReadWrite, WriteRead, WriteWrite, RealTime, Process][index % 5],
        cause: (index % 5 < 3).then_some((micro_operations.len() - 1, 0)),
        reason: String::new(),
    };
    Cycle { steps: (0..count).map(step).collect() }
}

fn contents(picture: &Picture) -> String {
    texts(picture).iter().map(|(text, _)| text.content.as_str()).collect::<Vec<_>>().join("|")
}

/// Returns the area of a transaction's box.
fn box_area(shape: &Shape) -> Option<Rect> {
    let (Form::Rect(area, _), Some(_)) = (&shape.form, shape.style.stroke) else { return None };
    Some(Rect { x: area.x + shape.offset.x, y: area.y + shape.offset.y, ..*area })
}

/// Returns the points of an arrow's shaft, as small squares.
fn shaft(shape: &Shape) -> Option<Vec<Rect>> {
    let Form::Group(parts) = &shape.form else { return None };
    let Form::Path(data) = &parts[0].form else { return None };
    let numbers: Vec<f64> = data.split(['M', 'L', 'Q', ' ']).flat_map(str::parse).collect();
    Some(numbers.chunks(2).map(|pair| Rect::around(Point::new(pair[0], pair[1]), 2.0, 2.0)).collect())
}

/// Asserts that each arrow leads from its box to the next, and touches nothing on its way.
fn check_arrows(name: &str, picture: &Picture, count: usize) {
    let boxes: Vec<_> = picture.shapes.iter().filter_map(box_area).collect();
    let shafts: Vec<_> = picture.shapes.iter().filter_map(shaft).collect();
    assert_eq!((boxes.len(), shafts.len()), (count, count), "{name}");
    let box_at = |end: &Rect| boxes.iter().position(|area| area.grown(5.0).overlaps(end));
    let mut taken: Vec<_> = texts(picture).into_iter().map(|(_, area)| area).chain(boxes.clone()).collect();
    for (index, points) in shafts.iter().enumerate() {
        let ends = [points.first(), points.last()].map(|end| end.and_then(box_at));
        assert_eq!(ends, [Some(index), Some((index + 1) % count)], "{name}");
        let segments: Vec<_> = points.windows(2).map(|pair| pair[0].union(&pair[1])).collect();
        for segment in &segments {
            assert!(segment.is_inside(picture.width, picture.height), "{name}: arrow {index} is clipped");
            assert!(
                !taken.iter().any(|area| area.overlaps(segment)),
                "{name}: arrow {index} crosses something"
            );
        }
        taken.extend(segments);
    }
}

#[test]
fn cycles_of_any_length_fit_their_width_and_can_be_followed() {
    let long = format!("read [{}] from key {}", "1234 ".repeat(20), "k".repeat(70));
    let transactions: [&[&str]; 3] =
        [&["w"], &["append 3 to key 9", "read [1 2] from key 8"], &[&long, "w", &long]];
    for count in [2, 3, 4, 5, 6, 7, 100] {
        for micro_operations in transactions {
            for width in WIDTHS {
                let name = format!("cycle {count} {} {width}", micro_operations.len());
                let picture = draw(&cycle(count, micro_operations), width);
                assert!(picture.width.round() <= width, "{name} is too wide");
                assert_eq!(faults(&name, &picture).join("\n"), "");
                check_arrows(&name, &picture, count);
            }
        }
    }
}

#[test]
fn an_arrows_number_marks_both_of_its_causes() {
    assert_eq!(
        contents(&draw(&cycle(4, &["a", "b"]), 630.0)),
        "T1|a|b|1|T2|a|1|b|2|T3|a|2|b|3|T4|a|3|b|1|rw|2|wr|3|ww|4|real time"
    );
    assert_eq!(contents(&draw(&cycle(2, &["a"]), 630.0)), "T1|a|2|1|T2|a|1|2|1|rw|2|wr");
}

#[test]
fn a_long_transaction_keeps_its_causes_and_counts_the_rest() {
    assert_eq!(
        contents(&draw(&cycle(2, &["a"; 30]), 630.0)),
        "T1|a|2|(28 other reads or writes)|a|1|T2|a|1|(28 other reads or writes)|a|2|1|rw|2|wr"
    );
}
