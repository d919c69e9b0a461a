//! The nodes that can be selected in a figure.

use crate::support::texts;
use playground_core::registry::catalogue;
use playground_core::view::{Frame, Lens, NodeFrame};
use playground_course::live;
use playground_scene::figures::{Canvas, draw, node_targets, shown_nodes, with_captions};
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Anchor, Font, Picture, Shape};

/// Returns the first figure of a system's first scenario on a phone, its frame, and the names of the nodes that it shows.
fn first_figure(slug: &str, step: u64) -> (Picture, Frame, String) {
    let catalogue = playground_quickjs::catalogue(catalogue());
    let entry = catalogue.all().find(|entry| entry.meta.slug == slug).unwrap();
    let mut session = entry.scenario(entry.scenarios[0].id).unwrap().session;
    session.seek(step);
    let figures = session.figures();
    let frame = session.frame(&Lens::BARE);
    let picture = draw(&figures[0], &Canvas { width: 366.0, height: 280.0, meta: entry.meta, frame: &frame });
    let shown = shown_nodes(&figures[..1], entry.meta, &frame);
    let names = Vec::from_iter(shown.iter().map(|id| frame.nodes[id.index()].name.as_str())).join(" ");
    (picture, frame, names)
}

/// Returns the node that a tap on a text selects.
fn tapped<'a>(picture: &Picture, frame: &'a Frame, content: &str) -> Option<&'a str> {
    let (_, area) = texts(picture).into_iter().find(|(text, _)| text.content == content).unwrap();
    let target =
        node_targets(picture, 1.0, frame, &[]).into_iter().find(|own| own.reach.contains(area.center()))?;
    Some(&frame.nodes[target.node.index()].name)
}

/// Returns a line for each node that a figure names but has no target for, and for each target that a tap could miss.
pub(crate) fn target_faults(name: &str, picture: &Picture, frame: &Frame) -> Vec<String> {
    let targets = node_targets(picture, 1.0, frame, &[]);
    let texts = texts(picture);
    let mut faults = vec![];
    for node in frame.nodes.iter() {
        let own = Vec::from_iter(targets.iter().filter(|target| target.node == node.id));
        if own.is_empty() && texts.iter().any(|(text, _)| text.content == node.name) {
            faults.push(format!("{name}: {} cannot be selected", node.name));
        }
        for target in own {
            let mut hits =
                targets.iter().filter(|other| other.reach.contains(target.outline.center())).peekable();
            if hits.peek().is_none() || hits.any(|hit| hit.node != node.id) {
                faults.push(format!("{name}: a tap on {} misses the node", node.name));
            }
        }
    }
    faults
}

#[test]
fn a_figure_shows_the_nodes_of_its_rows_and_cards_but_not_the_nodes_that_it_mentions() {
    for (slug, step, names) in [
        ("raft", 174, "n1 n2 n3 n4 n5"),
        ("paxos", 26, "a1 a2 a3"),
        ("quorum", 23, "n1 n2 n3"),
        ("anti-entropy", 17, "r1 r2"),
        ("crdt", 16, "r1 r2"),
        ("clocks", 8, "p1 p2 p3"),
        ("hash-ring", 0, "s1 s2 s3"),
    ] {
        assert_eq!(first_figure(slug, step).2, names, "{slug}");
    }
}

#[test]
fn a_disc_on_chords_ring_selects_its_node_and_a_key_with_the_same_number_does_not() {
    let (ring, frame, _) = first_figure("chord", 0);
    assert_eq!(tapped(&ring, &frame, "32"), Some("n32"));
    for key in ["32", "key 32", "+32"] {
        let label = Shape::label(Point::new(50.0, 50.0), Anchor::Middle, Font::SMALL, key).stands_for(key);
        assert_eq!(tapped(&Picture::new(100.0, 100.0, [label]), &frame, key), None);
    }
}

#[test]
fn a_target_has_the_size_of_a_finger_and_ends_halfway_to_the_next_node() {
    let (_, frame, _) = first_figure("raft", 174);
    let discs = [("n1", 50.0), ("n2", 80.0), ("n3", 150.0)]
        .map(|(name, y)| Shape::circle(Point::new(5.0, y), 5.0).stands_for(name));
    let targets = node_targets(&Picture::new(200.0, 200.0, discs), 1.0, &frame, &[]);
    let expected = [(28.0, 37.0), (65.0, 37.0), (128.0, 44.0)].map(|(y, h)| Rect { x: 0.0, y, w: 44.0, h });
    assert_eq!(Vec::from_iter(targets.iter().map(|target| target.reach)), expected);
}

#[test]
fn a_nickname_selects_its_node_unless_the_name_is_shared_or_an_ordinary_word() {
    let (_, frame, _) = first_figure("raft", 174);
    let names = ["post", "Alice", "Bob", "Bob", ""];
    for (text, expected) in
        [("Alice reads the post", vec![1]), ("post", vec![0]), ("Bob", vec![]), ("", vec![])]
    {
        let label = Shape::label(Point::new(100.0, 50.0), Anchor::Middle, Font::SMALL, text);
        let targets = node_targets(&Picture::new(200.0, 100.0, [label]), 1.0, &frame, &names);
        assert_eq!(Vec::from_iter(targets.iter().map(|target| target.node.index())), expected, "{text}");
    }
}

#[test]
fn on_a_phone_the_modulo_table_shows_the_spares_and_stays_in_one_block_after_a_join() {
    let catalogue = playground_quickjs::catalogue(catalogue());
    let entry = catalogue.all().find(|entry| entry.meta.slug == "hash-ring").unwrap();
    let mut session = entry.scenario("modulo").unwrap().session;
    for (step, heading) in [(8, "s4"), (8, "s5"), (12, "from s1"), (23, "from s1")] {
        session.seek(step);
        let figures = session.figures();
        let frame = session.frame(&Lens::BARE);
        let picture =
            draw(&figures[0], &Canvas { width: 366.0, height: 280.0, meta: entry.meta, frame: &frame });
        let count = texts(&picture).iter().filter(|(text, _)| text.content == heading).count();
        assert_eq!(count, 1, "{heading} at step {step}");
    }
}

#[test]
fn in_a_large_cluster_a_figure_has_a_row_for_each_server_of_a_group_or_counts_those_without_one() {
    let mut partial = vec![];
    for entry in playground_quickjs::catalogue(catalogue()).all() {
        for n in [7, 10] {
            let mut recipe = live::recipe(entry);
            recipe.params.retain(|(id, _)| id != "n");
            recipe.params.push(("n".into(), n));
            let Ok(mut session) = live::open(entry, &recipe) else { continue };
            for command in live::commands(entry, live::main_actions(entry)[0], &session).unwrap_or_default() {
                session.command(command).unwrap();
            }
            session.seek(session.present() + 150);
            let (frame, figures) = (session.frame(&Lens::BARE), session.figures());
            let shown = shown_nodes(&figures, entry.meta, &frame);
            let canvas = Canvas { width: 366.0, height: 280.0, meta: entry.meta, frame: &frame };
            let pictures = Vec::from_iter(figures.iter().map(|figure| with_captions(figure, &canvas)));
            let text = Vec::from_iter(pictures.iter().flat_map(texts).map(|(text, _)| text.content.as_str()))
                .join(" ");
            let members = Vec::from_iter(frame.nodes.iter().filter(|node| node.view.role != "spare"));
            let prefix = |node: &NodeFrame| node.name.trim_end_matches(char::is_numeric).to_owned();
            for group in members.chunk_by(|one, next| prefix(one) == prefix(next)) {
                let count = group.iter().filter(|node| shown.contains(&node.id)).count();
                let missing = group.len() - count;
                let is_counted =
                    text.contains(&format!("{missing} more")) || text.contains(&format!("{count} of "));
                if count > 1 && missing > 0 {
                    partial.push((entry.meta.slug, n, is_counted));
                }
            }
        }
    }
    let wanted =
        [("pbft", 10), ("failure-detector", 7), ("byzantine-generals", 7), ("byzantine-generals", 10)];
    assert_eq!(partial, wanted.map(|(slug, n)| (slug, n, true)));
}
