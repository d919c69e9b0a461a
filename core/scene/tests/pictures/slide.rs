//! What a slide shows where only one picture fits.

use playground_core::recipe::Recipe;
use playground_core::{registry, script};
use playground_engine::view::Lens;
use playground_scene::slide::{Room, Survey};

const SMALL: Room = Room::new(900.0, 420.0);
const COMMITTED: &str = "until there is a leader\nuntil entry 1 committed everywhere";

/// Returns whether the slide that plays `lines` on Raft shows the topology, and the number of figures that the slide shows.
fn parts(lines: &str, room: Room) -> (bool, usize) {
    let mut session = registry::open(&Recipe::new("raft")).unwrap();
    script::play_on(&mut *session, lines).unwrap();
    let end = session.present();
    let layout = Survey::of(&mut *session, Some(0)).layout(&room);
    assert_eq!(session.present(), end);
    let frame = session.frame(&Lens::default());
    (layout.has_topology(), layout.shown(&frame, &session.figures()).len())
}

#[test]
fn an_election_and_a_partition_show_the_topology_and_replication_shows_the_logs() {
    assert_eq!(parts("until there is a leader", SMALL), (true, 0));
    assert_eq!(parts(COMMITTED, SMALL), (false, 1));
    assert_eq!(parts(&format!("{COMMITTED}\ncut n1 | others"), SMALL), (true, 0));
}

#[test]
fn a_large_room_has_both_pictures() {
    assert_eq!(parts(COMMITTED, Room::new(2400.0, 900.0)), (true, 1));
}

#[test]
fn swapping_shows_the_other_picture_but_never_hides_a_needed_topology() {
    let swapped = Room { is_swapped: true, ..SMALL };
    assert_eq!(parts("until there is a leader", swapped), (false, 1));
    assert_eq!(parts(COMMITTED, swapped), (true, 0));
    assert_eq!(parts(COMMITTED, Room { needs_topology: true, ..SMALL }), (true, 0));
    assert_eq!(parts(COMMITTED, Room { needs_topology: true, ..swapped }), (true, 1));
}

#[test]
fn a_cut_from_before_the_slide_does_not_hide_the_logs() {
    let mut session = registry::open(&Recipe::new("raft")).unwrap();
    script::play_on(&mut *session, &format!("{COMMITTED}\ncut n1 | n2")).unwrap();
    assert!(!Survey::of(&mut *session, None).layout(&SMALL).has_topology());
}

#[test]
fn a_figure_alone_lists_the_standing_faults_but_does_not_show_a_fault_happening() {
    let mut session = registry::open(&Recipe::new("raft")).unwrap();
    script::play_on(&mut *session, &format!("{COMMITTED}\ncut n1 | n2 n3 n4 n5\ncrash n2")).unwrap();
    let layout = Survey::of(&mut *session, None).layout(&SMALL);
    let frame = session.frame(&Lens::default());
    let figures = session.figures();
    assert_eq!(
        layout.shown(&frame, &figures)[0].title,
        "The log of each server · partition: n1 | n2, n3, n4, n5 · crashed: n2"
    );
    assert!(!layout.shows_step(session.meta(), &frame, &figures));
}

#[test]
fn a_ballot_of_paxos_fits_beside_the_topology() {
    let mut session = registry::open(&Recipe::new("paxos")).unwrap();
    script::play_on(&mut *session, "run 8 steps").unwrap();
    let layout = Survey::of(&mut *session, Some(0)).layout(&Room::new(1248.0, 560.0));
    let frame = session.frame(&Lens::default());
    assert!(layout.has_topology());
    assert_eq!(layout.shown(&frame, &session.figures()).len(), 1);
}
