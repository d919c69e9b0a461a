//! What the pictures of the built-in programs say at their turning points.

use crate::play_system;
use crate::topology::describe;
use expect_test::expect;
use playground_core::view::Lens;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::grid::Look;

/// Plays the run `text`, and returns a text description of the cluster diagram and the first figure at its last step.
fn screen(text: &str) -> String {
    let mut session = play_system(text);
    let figure = session.figures().remove(0);
    let body = Vec::from_iter(figure.body.describe().iter().map(|line| line.trim_end().to_owned()));
    [describe(&mut session), figure.title, body.join("\n"), figure.conclusion].join("\n")
}

#[test]
fn the_cut_passes_through_a_recording_and_not_through_a_process_that_has_not_recorded() {
    expect![[r#"
        Ring [] about “”
        p1 | recorded $100 | has $90 now | markers 0 of 1
        p2 | not recorded | has $100 now
        [marker; transfer $10]
        The cut and its money
        Circle: balance. Filled: recorded. Shaded: before the cut. Thin arrow: marker. Dashed: in flight.
        p1 100: (on the cut)
        p1 90:
        message from p1 100 to p2, in flight
        $10 from p1 90 to p2, in flight
        events of p1 before the cut: 0
        recorded so far: $100 + ? + ? in transit = ?
        The snapshot is under way: not all markers have reached p1, p2."#]]
    .assert_eq(&screen("snapshot; with n 2, trades 0; p1 snapshots; p1 pays p2 10"));
}

#[test]
fn a_traitor_is_marked_and_its_orders_can_be_read() {
    expect![[r#"
        Ring [] about “lieutenant g2”
        g1 | commander | ordered attack | leads
        g2 | lieutenant | undecided | values 1 of 3
        g3 | lieutenant | undecided | values 0 of 3
        g4 | lieutenant | traitor | Byzantine
        [order: attack; g1 said retreat; g1 said retreat; g1 said attack; g1 said attack]
        OM(1): what each loyal lieutenant is told
        g2 waits: attack (from g1); ? (from g3); ? (traitor g4)
        g3 waits: ? (from g1); ? (from g2); ? (traitor g4)
        Values are missing at g2, g3."#]]
    .assert_eq(&screen(
        "byzantine-generals; with lies opposite; step; deliver g1 -> g4 order; deliver g1 -> g2 order",
    ));
}

#[test]
fn an_order_was_sent_for_the_reasons_that_the_program_gives() {
    let mut session =
        play_system("byzantine-generals; with commander traitor, lies split; step; deliver g1 -> g3 order");
    let flights = session.frame(&Lens::BARE).flights;
    let reasons =
        [0, 2].map(|index| session.message(flights[index].id).unwrap().why.unwrap().sentence.plain());
    expect![[r#"
        g1 tells g2 “attack”, g3 “retreat”, g4 “attack”
        g3 notes that g1 says “retreat”. g3 tells g2 “retreat”, g4 “retreat”"#]]
    .assert_eq(&reasons.join("\n"));
}

#[test]
fn under_modulo_each_owner_is_named() {
    expect![[r#"
        Above(n1) [] about “view 2”
        d1 | directory | lists 4 members | view 2
        s1 | member | holds 9 keys | view 1 (old)
        s2 | member | holds 5 keys | view 1 (old)
        s3 | member | holds 10 keys | view 1 (old)
        s4 | spare in view 1 | holds 0 keys | view 1 (old)
        s5 | spare | holds 0 keys | view 2
        [view 2; view 2; view 2; view 2]
        View 2: a key belongs to the server at position hash mod 4
        from s1: to s1 2 keys (kept); to s2 3 keys (needless, 3 absent); to s3 1 key (needless, 1 absent); to s4 3 keys (3 absent)
        from s2: to s1 1 key (needless, 1 absent); to s2 2 keys (kept); to s4 2 keys (2 absent)
        from s3: to s1 1 key (needless, 1 absent); to s2 3 keys (needless, 3 absent); to s3 3 keys (kept); to s4 3 keys (3 absent)
        The owner changes for 17 of 24 keys, for 9 needlessly. For example, key 0 moves from s3 to s2, although both stay. Now 17 keys are not at their owner."#]].assert_eq(&screen("hash-ring; with modulo on; seed 20; settle; s4 joins; step; step"));
}

#[test]
fn a_chain_links_its_members_and_shows_a_stale_read() {
    let cut = "chain; s1 writes 0 1; run 100 ms; cut s3 | others holding messages; until s2 is tail";
    expect![[r#"
        Above(n1) [(1, 2)] about “update 3”
        m1 | master | chain of 2
        s1 | head | k0 = 2, k1 = 3 | leads
        s2 | tail | k0 = 2
        s3 | old tail | k0 = 1
        [ping; ping; update 3: k1 ← 3]
        The chain s1 → s2
        s1 (head): update 1 k0 ← 1 (acknowledged); update 2 k0 ← 2 (acknowledged); update 3 k1 ← 3 (in the list Sent: kept until acknowledged)
        s2 (tail): update 1 k0 ← 1 (acknowledged); update 2 k0 ← 2 (acknowledged); update 3 not received
        s3 (old tail): update 1 k0 ← 1 (acknowledged); update 2 not received; update 3 not received; update read k0 = 1 (stale)
        At step 22: a read at s3 returned the stale k0 = 1, which does not fit the requests at s1. s3 is removed, but believes that it is the tail."#]].assert_eq(&screen(&format!("{cut}; s1 writes 0 2; run 100 ms; s3 reads 0; s1 writes 1 3")));
}

#[test]
fn a_paused_member_is_in_fact_paused() {
    expect![[r#"
        Ring [] about “”
        n1 | member | suspects n4 | incarnation 0
        n2 | member | suspects n4 | incarnation 0
        n3 | member | suspects n4 | incarnation 0
        n4 | member | suspects nobody | incarnation 0
        [ping; indirect ping; indirect ping]
        Who believes what of whom, and in which incarnation (inc)
        in fact: n1 up (inc 0); n2 up (inc 0); n3 up (inc 0); n4 paused (inc 0)
        n1 (believes): n1 alive (inc 0); n2 alive (inc 0); n3 alive (inc 0); n4 suspect (inc 0, 4 s left, suspected; any time left is rounded up)
        n2 (believes): n1 alive (inc 0); n2 alive (inc 0); n3 alive (inc 0); n4 suspect (inc 0, 4 s left, suspected; any time left is rounded up)
        n3 (believes): n1 alive (inc 0); n2 alive (inc 0); n3 alive (inc 0); n4 suspect (inc 0, 4 s left, suspected; any time left is rounded up)
        n4 (paused): n1 alive (inc 0); n2 alive (inc 0); n3 alive (inc 0); n4 alive (inc 0)
        Suspected: n4."#]]
    .assert_eq(&screen("swim; pause n4; run 2500 ms"));
}

#[test]
fn the_figure_follows_an_indirect_probe() {
    let conclusion =
        |step| play_system(&format!("swim; cut n1 | n2; until step {step}")).figures().remove(0).conclusion;
    expect![[r#"
        n2 has no direct ack from n1. Nobody is suspected.
        An indirect probe of n1: n2 → n4. Nobody is suspected.
        An indirect probe of n1: n2 → n4 → n1. Nobody is suspected.
        An indirect probe of n1: n2 → n4 → n1 → n4. Nobody is suspected.
        An indirect probe of n1: n2 → n4 → n1 → n4 → n2. Nobody is suspected."#]]
    .assert_eq(&[13, 14, 16, 18, 19].map(conclusion).join("\n"));
}

#[test]
fn the_phase_strip_follows_the_subject() {
    let runs = [
        "snapshot; with trades 0; p1 snapshots; settle",
        "byzantine-generals; run at most 1 s",
        "chain; s1 writes 0 1; run 100 ms",
        "swim; cut n1 | n2; until step 19",
    ];
    let mut lines = vec![];
    for mut session in runs.map(play_system) {
        let mut strips = Vec::from_iter((0..=session.length()).map(|step| {
            session.seek(step);
            let mut frame = session.frame(&Lens::BARE);
            session.illustrate(&mut frame);
            let track = frame.annotations.phases.unwrap();
            (step, format!("{}: {}", track.title, track.current.map_or("none", |index| &track.phases[index])))
        }));
        strips.dedup_by(|a, b| a.1 == b.1);
        lines.extend(strips.iter().map(|(step, strip)| format!("@{step} {strip}")));
    }
    expect![[r#"
        @0 snapshot: none
        @1 snapshot: markers spread
        @3 snapshot: last markers awaited
        @7 snapshot: complete
        @0 OM(1): order
        @3 OM(1) at g2: order
        @4 OM(1) at g3: order
        @5 OM(1) at g2: relay
        @6 OM(1) at g3: relay
        @7 OM(1) at g3: decide
        @8 OM(1): relay
        @9 OM(1) at g2: decide
        @10 OM(1): decide
        @0 update: none
        @1 update 1: to the tail
        @3 update 1: acks to the head
        @5 update 1: done
        @0 probe: none
        @2 probe by n1: direct ping
        @3 probe by n2: direct ping
        @4 probe by n3: direct ping
        @5 probe by n4: direct ping
        @6 probe: none
        @7 probe by n3: direct ping
        @8 probe by n1: direct ping
        @9 probe by n4: direct ping
        @10 probe by n1: direct ping
        @11 probe by n3: direct ping
        @12 probe by n4: direct ping
        @13 probe by n2: indirect ping"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn before_a_snapshot_the_figure_explains_no_cut_and_adds_nothing_up() {
    expect![[r#"
        Ring [] about “”
        p1 | not recorded | has $90 now
        p2 | not recorded | has $100 now
        [transfer $10]
        Transfers and balances
        Circle: balance. Dashed: in flight.
        p1 90:
        $10 from p1 90 to p2, in flight
        No snapshot has begun."#]]
    .assert_eq(&screen("snapshot; with n 2, trades 0; p1 pays p2 10"));
}

#[test]
fn a_lookup_emphasises_only_its_key() {
    let FigureBody::Ring(ring) = play_system("hash-ring; settle; s1 lookup 7").figures().remove(0).body
    else {
        panic!("no ring")
    };
    let solid = ring.items.iter().filter(|(_, cell)| cell.look == Look::Solid);
    assert_eq!(Vec::from_iter(solid.map(|(_, cell)| &cell.text)), ["7"]);
}

#[test]
fn chord_shows_fingers_before_a_lookup_and_a_hop_that_was_lost() {
    let edges = |text| {
        let FigureBody::Graph(graph) = play_system(text).figures().remove(0).body else {
            panic!("not a graph")
        };
        let labelled = graph.edges.iter().filter(|edge| !edge.cell.text.is_empty());
        Vec::from_iter(
            labelled.map(|edge| format!("{} to {}", edge.cell.text, graph.nodes[edge.to].cell.text)),
        )
    };
    assert_eq!(edges("chord; with n 11"), ["+1…+4 to 14", "+8 to 21", "+16 to 32", "+32 to 42"]);
    let detour = edges("chord; with n 11; crash n42; n8 lookup 54; until n8 answers");
    assert_eq!(detour, ["hop 1 to 32", "hop 2 to 48", "hop 3 to 51", "lost to 42"]);
}

#[test]
fn a_time_axis_leaves_out_the_time_whose_steps_it_lacks() {
    let mut session = play_system("mapreduce; with keepMaps on, n 2; run 250 ms; crash w2; run 7 s");
    let starts = [400, 401].map(|step| {
        session.seek(step);
        let FigureBody::Intervals(intervals) = session.figures().remove(1).body else {
            panic!("no time axis")
        };
        intervals.from.0
    });
    assert!(starts[0] == 0 && starts[1] > 0, "{starts:?}");
}
