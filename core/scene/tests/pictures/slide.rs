//! What a slide shows of a run.

use playground_core::recipe::Recipe;
use playground_core::script;
use playground_engine::view::Lens;
use playground_scene::slide::{Room, Survey};

const SMALL: Room = Room::new(900.0, 420.0);
const LARGE: Room = Room::new(2400.0, 900.0);
const ELECTED: &str = "until there is a leader";
const COMMITTED: &str = "until there is a leader\nuntil entry 1 committed everywhere";

/// Returns whether the slide that plays `lines` on Raft shows the topology, and the title of its figure.
fn shown(lines: &str, room: Room) -> (bool, Option<String>) {
    let mut session = all_systems::open(&Recipe::new("raft")).unwrap();
    script::play_on(&mut session, lines).unwrap();
    let end = session.present();
    let layout = Survey::of(&mut session, Some(0)).layout(&room);
    assert_eq!(session.present(), end);
    let frame = session.frame(&Lens::default());
    (layout.has_topology(), layout.shown(&frame, &session.figures()).map(|figure| figure.title))
}

/// Returns whether that slide shows the topology, and whether it shows a figure.
fn parts(lines: &str, room: Room) -> (bool, bool) {
    let (has_topology, title) = shown(lines, room);
    (has_topology, title.is_some())
}

#[test]
fn by_default_the_figure_is_shown_unless_it_is_blank_and_the_topology_if_it_fits() {
    assert_eq!(parts(ELECTED, SMALL), (true, false));
    assert_eq!(parts(COMMITTED, SMALL), (false, true));
    assert_eq!(parts(COMMITTED, LARGE), (true, true));
}

#[test]
fn stated_parts_are_shown_in_any_room() {
    for room in [SMALL, LARGE] {
        let topology = Room { needs_topology: true, shows_more: false, ..room };
        assert_eq!(parts(COMMITTED, topology), (true, false));
        assert_eq!(
            parts(ELECTED, Room { needs_topology: false, needed_figure: Some(0), ..topology }),
            (false, true)
        );
        assert_eq!(parts(COMMITTED, Room { needed_figure: Some(0), ..topology }), (true, true));
    }
}

#[test]
fn swapping_shows_the_other_picture() {
    let swapped = Room { is_swapped: true, ..SMALL };
    assert_eq!(parts(ELECTED, swapped), (false, true));
    assert_eq!(parts(COMMITTED, swapped), (true, false));
}

#[test]
fn a_figure_alone_lists_the_standing_faults() {
    let (_, title) = shown(&format!("{COMMITTED}\ncut n1 | n2 n3 n4 n5\ncrash n2"), SMALL);
    assert_eq!(title.unwrap(), "The log of each server · partition: n1 | n2, n3, n4, n5 · crashed: n2");
}

#[test]
fn the_last_message_is_highlighted_only_for_a_text_about_its_step() {
    let mut session = all_systems::open(&Recipe::new("raft")).unwrap();
    script::play_on(&mut session, ELECTED).unwrap();
    let survey = Survey::of(&mut session, None);
    let [plain, told] = [false, true].map(|tells_step| survey.still(&Room { tells_step, ..SMALL }).picture);
    assert_ne!(plain, told);
}
