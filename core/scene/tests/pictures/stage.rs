//! The division of the stage, and how the figures fill their part.

use crate::support::faults;
use all_systems::find;
use playground_core::session::Session;
use playground_engine::view::figure::graph::{Graph, Table};
use playground_engine::view::figure::{Figure, FigureBody};
use playground_engine::view::{Lens, TopologyPlace};
use playground_scene::figures::Canvas;
use playground_scene::stage::{Arrangement, Division};

/// The least share of their room that the figures cover with their captions.
const COVERED_MIN: f64 = 0.5;

/// Returns the size of the figures' room in a window of 1440 by 900 pixels.
fn desktop_room(division: Division) -> (f64, f64) {
    match division {
        Division::Beside => (610.0, 630.0),
        Division::Narrow => (780.0, 630.0),
        Division::Above => (1090.0, 425.0),
    }
}

fn ring() -> Figure {
    Figure::new("Ring", FigureBody::Graph(Graph::default()))
}

fn table(rows: usize) -> Figure {
    let mut graph = Graph::default();
    graph.table =
        Some(Table { heading: String::new(), columns: vec!["1".into()], rows: vec!["row".into(); rows] });
    Figure::new("Table", FigureBody::Graph(graph))
}

#[test]
fn few_nodes_give_their_room_to_wide_figures_unless_a_hint_decides() {
    use TopologyPlace::{Above, Auto, Beside, Narrow};
    assert_eq!(Division::choose(Auto, 3, &[table(2)]), Division::Above);
    assert_eq!(Division::choose(Auto, 3, &[table(2)]).place(), Above);
    assert_eq!(Division::choose(Auto, 4, &[table(2)]), Division::Beside);
    assert_eq!(Division::choose(Auto, 2, &[ring()]), Division::Beside);
    assert_eq!(Division::choose(Auto, 2, &[table(2), table(2)]), Division::Narrow);
    assert_eq!(Division::choose(Beside, 2, &[table(2)]), Division::Beside);
    assert_eq!(Division::choose(Narrow, 9, &[ring()]), Division::Narrow);
    assert_eq!(Division::choose(Above, 5, &[ring()]), Division::Above);
    assert_eq!(Division::choose(Above, 5, &[]), Division::Beside);
}

/// Calls `check` with the room beside a narrow topology.
fn in_wide_room(check: impl Fn(&Canvas<'_>)) {
    let session = find("quorum").unwrap().scenario("one-in-common").unwrap().session;
    let (width, height) = desktop_room(Division::Narrow);
    check(&Canvas { width, height, meta: session.meta(), frame: &session.frame(&Lens::BARE) });
}

#[test]
fn a_figure_that_has_outgrown_its_magnification_is_not_magnified_again() {
    in_wide_room(|room| {
        let mut arrangement = Arrangement::new(&[table(2)], room);
        assert_eq!([2, 30, 2].map(|rows| arrangement.draw(&[table(rows)], room)[0].zoom), [1.5, 1.0, 1.0]);
    });
}

#[test]
fn a_table_stands_beside_a_ring_in_a_wide_room() {
    in_wide_room(|room| {
        assert!(Arrangement::new(&[ring(), table(2)], room).is_side_by_side);
        assert!(!Arrangement::new(&[table(2), table(2)], room).is_side_by_side);
        assert!(!Arrangement::new(&[ring(), table(2)], &Canvas { width: 610.0, ..*room }).is_side_by_side);
    });
}

#[test]
fn a_laptop_has_room_for_a_ring_beside_its_table_but_not_for_two_long_tables() {
    in_wide_room(|room| {
        let laptop = Canvas { width: 715.0, height: 500.0, ..*room };
        let fits = |figures: &[Figure]| {
            Arrangement::new(figures, &laptop).draw_if_fitting(figures, &laptop).is_some()
        };
        assert!(fits(&[ring(), table(6)]));
        assert!(!fits(&[table(12), table(12)]));
    });
}

/// Returns what keeps the figures of the current step from filling a desktop without scrolling.
///
/// `figures.rs` runs this check at the end of every scenario.
pub(crate) fn desktop_faults(scenario: &str, session: &mut Session) -> Vec<String> {
    let mut found = vec![];
    let frame = &mut session.frame(&Lens::default());
    let figures = session.illustrate(frame);
    if figures.is_empty() {
        return found;
    }
    let division = Division::choose(frame.annotations.topology_place, frame.nodes.len(), &figures);
    let (width, height) = desktop_room(division);
    let room = Canvas { width, height, meta: session.meta(), frame };
    let mut arrangement = Arrangement::new(&figures, &room);
    let drawn = arrangement.draw(&figures, &room);

    let name = format!("stage {scenario} {division:?}");
    let widths = drawn.iter().map(|drawn| drawn.picture.width * drawn.zoom);
    let used_width: f64 = if arrangement.is_side_by_side { widths.sum() } else { widths.fold(0.0, f64::max) };
    let used_height = arrangement.height(&figures, &drawn);
    if used_width * used_height < COVERED_MIN * width * height || used_height > height + 2.0 {
        found.push(format!("{name}: {used_width:.0} × {used_height:.0} in {width} × {height}"));
    }
    for (index, drawn) in drawn.iter().enumerate() {
        found.extend(faults(&format!("{name} {index}"), &drawn.picture));
    }
    found
}
