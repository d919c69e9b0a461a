//! Tests of the layout of regions.

use super::geometry::Geometry;
use crate::topology::Placement;
use playground_core::registry::open;
use playground_engine::recipe::Recipe;
use playground_engine::regions::{REGIONS_MAX, Regions};
use playground_engine::view::{Lens, TopologyPlace};

#[test]
fn each_node_is_inside_its_region_and_each_round_trip_is_written_once() {
    const NAMES: [&str; REGIONS_MAX] = ["North", "West", "East", "South", "Centre", "Overseas"];
    let stages = [(1_100.0, 620.0), (600.0, 440.0), (1_100.0, 200.0), (366.0, 290.0), (300.0, 520.0)];
    for (count, servers) in (1..=REGIONS_MAX).flat_map(|count| [3, 5, 9].map(|servers| (count, servers))) {
        let mut regions = Regions::named(&NAMES[..count]);
        regions.pairs().zip(100..).for_each(|((one, other), ms)| regions.set_round_trip_ms(one, other, ms));
        let params = vec![("n".into(), servers), ("clients".into(), 3)];
        let frame = open(&Recipe { params, regions, ..Recipe::new("raft") }).unwrap().frame(&Lens::BARE);
        let map = frame.regions.as_ref().unwrap();
        for (w, h) in stages {
            let geometry = Geometry::of(&frame, TopologyPlace::default(), Placement::Ring, w, h);
            let (layout, case) =
                (&geometry.regions, format!("{count} regions, {servers} servers, {w} × {h}"));
            for (node, spot) in frame.nodes.iter().zip(&geometry.spots) {
                let (area, _) = layout.areas[map.region_of(node.id)];
                assert!(spot.outer().corners().iter().all(|corner| area.contains(*corner)), "{case}");
                assert_eq!(
                    geometry.spots.iter().filter(|other| other.outer().overlaps(&spot.outer())).count(),
                    1,
                    "{case}"
                );
                assert!(
                    layout.text_boxes().all(|text| !text.overlaps(&spot.outer()) && text.is_inside(w, h)),
                    "{case}"
                );
            }
            let labels = layout
                .connectors
                .iter()
                .map(|own| &own.label)
                .chain(layout.caption.iter().map(|(_, line)| line));
            let text = Vec::from_iter(labels.cloned()).join(" ");
            assert!(
                map.regions.pairs().zip(100..).all(|(_, ms)| text.matches(&format!("{ms} ms")).count() == 1),
                "{case}: {text}"
            );
        }
    }
}
