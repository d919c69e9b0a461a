//! The figure of `pbft`.

use super::{figures_at, frame_at};
use crate::support::{open_with, scenario_at_end};
use all_systems::open;
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::view::figure::grid::Look;
use playground_core::view::figure::sequence::Fate;
use playground_core::view::figure::strip::StripRow;
use playground_core::view::figure::{Figure, FigureBody};
use playground_core::view::{Lens, MarkKind};

fn figure(scenario: &str, step: u64) -> Figure {
    figures_at("pbft", scenario, step).remove(0)
}

fn bands(figure: &Figure) -> Vec<&'static str> {
    let FigureBody::Sequence(body) = &figure.body else { panic!("not a sequence figure") };
    body.bands().map(|band| band.label).collect()
}

/// Describes `step` of `scenario` as text: the current protocol phase, then one line per node with its role, view, value and vote counts.
fn cards(scenario: &str, step: u64) -> String {
    let frame = frame_at("pbft", scenario, step);
    let track = frame.annotations.phases.as_ref().unwrap();
    let mut lines = vec![format!("{}: {}", track.title, track.current_phase().unwrap())];
    for card in frame.cards().cloned() {
        let epoch = card.epoch.map(|epoch| epoch.text + if epoch.is_old { " (old)" } else { "" });
        let parts = [card.role].into_iter().chain(epoch).chain([card.value]);
        lines.push(parts.chain(card.counters.iter().map(ToString::to_string)).collect::<Vec<_>>().join(", "));
    }
    lines.join("\n")
}

/// Describes the figure at `step` of `scenario` as text: one line per row of its log diagram, then its concluding sentence.
fn logs(scenario: &str, step: u64) -> String {
    let figure = figure(scenario, step);
    figure
        .strip
        .unwrap()
        .rows
        .iter()
        .map(StripRow::describe)
        .chain([figure.conclusion])
        .collect::<Vec<_>>()
        .join("\n")
}

/// Returns the title of the figure at `step` of `scenario`, followed by the lines of its description about the protocol phase `label`.
fn phase(scenario: &str, step: u64, label: &str) -> String {
    let figure = figure(scenario, step);
    let lines = figure.describe().into_iter().filter(|line| line.contains(&format!(", {label}: ")));
    [figure.title].into_iter().chain(lines).collect::<Vec<_>>().join("\n")
}

#[test]
fn the_phases_are_there_before_the_first_request() {
    assert_eq!(bands(&figure("normal-request", 0)), ["request", "pre-prepare", "prepare", "commit", "reply"]);
}

#[test]
fn the_normal_case_is_figure_1_of_the_paper() {
    let figure = figure("normal-request", 28);
    assert_eq!(figure.title, "Sequence number 1 (n = 4, f = 1)");
    assert_eq!(
        figure.body.describe(),
        [
            "c1: client, accepted “ok”.",
            "n1: primary, executed x ← 5.",
            "n2: backup, executed x ← 5.",
            "n3: backup, executed x ← 5.",
            "n4: backup, executed x ← 5.",
            "A is c1’s x ← 5, digest 86aa.",
            "view 0, request: c1 to n1.",
            "view 0, pre-prepare: n1 to n2, n3, n4. n1 holds A, n2 holds A, n3 holds A, n4 holds A.",
            "view 0, prepare: n2 to n1, n3, n4; n3 to n1, n2, n4; n4 to n1, n2, n3. \
             n1 has 2 of 2, n2 has 2 of 2, n3 has 2 of 2, n4 has 2 of 2.",
            "view 0, commit: n1 to n2, n3, n4; n2 to n1, n3, n4; n3 to n1, n2, n4; n4 to n1, n2, n3. \
             n1 has 3 of 3, n2 has 3 of 3, n3 has 3 of 3, n4 has 3 of 3.",
            "view 0, reply: n1 to c1; n2 to c1, in flight; n3 to c1; n4 to c1, in flight. c1 has 2 of 2.",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "c1 accepted the result: of f + 1 = 2 matching replies, at least one is from a correct replica."
    );
}

#[test]
fn equivocation_alone_is_not_a_violation() {
    let figure = figure("equivocating-primary", 41);
    assert_eq!(figure.conclusion, "n1 lied (equivocated): it proposed B to n2 but A to n3.");
    assert!(!figure.is_harmful);
}

#[test]
fn a_view_change_has_its_own_phases() {
    assert_eq!(
        bands(&figure("equivocating-primary", 124)),
        [
            "request",
            "pre-prepare",
            "prepare",
            "commit",
            "view-change",
            "new-view",
            "prepare",
            "commit",
            "reply"
        ]
    );
}

#[test]
fn two_byzantine_replicas_of_four_cause_disagreement() {
    let figure = figure("too-many-traitors", 60);
    let forgery = "view 0, pre-prepare: n1 to n3 for B; n1 to n2, n4 for A, a lie. n3 holds B, n4 holds A.";
    assert!(figure.body.describe().iter().any(|line| line == forgery));
    assert_eq!(
        figure.conclusion,
        "n3 executed c2’s x ← 10 and n4 executed c1’s x ← 1 at sequence number 1: two correct replicas disagree."
    );
    assert!(figure.is_harmful);
}

#[test]
fn a_counter_names_the_phase_that_is_open() {
    expect![[r#"
        Sequence number 1: commit
        primary, view 0, x = 0, commits 2 of 3
        backup, view 0, x = 0, commits 1 of 3
        backup, view 0, x = 0, commits 2 of 3
        backup, view 0, x = 0, commits 2 of 3
        client, x ← 5…, replies 0 of 2"#]]
    .assert_eq(&cards("normal-request", 17));
    expect![[r#"
        Sequence number 4: stable
        primary, view 0, x = 4, checkpoints 2 of 3
        backup, view 0, x = 4
        backup, view 0, x = 4, checkpoints 2 of 3
        backup, view 0, x = 4, checkpoints 3 of 3
        client, x ← 4: ok"#]]
    .assert_eq(&cards("checkpoint", 125));
}

#[test]
fn a_replaced_primary_is_old() {
    assert_eq!(figure("silent-primary", 25).describe()[1], "n1: replaced, Byzantine.");
    expect![[r#"
        To view 1: new-view
        primary, view 0 (old), x = 0
        primary, view 1, x = 0, view-changes 3 of 3
        backup, to view 1, x = 0
        backup, to view 1, x = 0
        client, x ← 5…, replies 0 of 2"#]]
    .assert_eq(&cards("silent-primary", 25));
}

#[test]
fn a_stable_checkpoint_moves_the_watermarks() {
    expect![[r#"
        n1: number 1 is x ← 1 (executed); number 2 is x ← 2 (executed); number 3 is x ← 3 (executed); number 4 is x ← 4 (executed); watermarks 0 and 8; x = 4.
        n2: h = 4 (stable checkpoint); watermarks 4 and 12; x = 4.
        n3: number 1 is x ← 1 (executed); number 2 is x ← 2 (executed); number 3 is x ← 3 (executed); number 4 is x ← 4 (executed); watermarks 0 and 8; x = 4.
        n4: h = 4 (stable checkpoint); watermarks 4 and 12; x = 4.
        The checkpoint is stable at 2 of 4 replicas: there, the log up to 4 is discarded and the watermarks have moved."#]].assert_eq(&logs("checkpoint", 125));
}

#[test]
fn a_replica_that_missed_the_votes_is_shown_with_its_proof() {
    expect![[r#"
        Sequence number 6 (n = 4, f = 1)
        view 0, certificate: n2 to n4. n4 has 1 of 1."#]]
    .assert_eq(&phase("catch-up", 162, "certificate"));
    expect![[r#"
        n1: h = 4 (stable checkpoint); number 5 is x ← 5 (executed); number 6 is x ← 6 (executed); watermarks 4 and 12; x = 6.
        n2: h = 4 (stable checkpoint); number 5 is x ← 5 (executed); number 6 is x ← 6 (executed); watermarks 4 and 12; x = 6.
        n3: h = 4 (stable checkpoint); number 5 is x ← 5 (executed); number 6 is x ← 6 (executed); watermarks 4 and 12; x = 6.
        n4: h = 4 (state transferred); number 5 is x ← 5 (executed); number 6 is x ← 6 (executed); watermarks 4 and 12; x = 6.
        c1 accepted the result: of f + 1 = 2 matching replies, at least one is from a correct replica."#]].assert_eq(&logs("catch-up", 162));
}

#[test]
fn diverged_replicas_show_their_states_and_orders() {
    expect![[r#"
        n1: number 1 is 1st: x + 1 (executed); number 2 is 2nd: x ← 10 (executed); watermarks 0 and 16; x = 10.
        n2: number 1 is 1st: x + 1 (executed); number 2 is 2nd: x ← 10 (executed); watermarks 0 and 16; x = 10.
        n3: number 1 is 1st: x + 1 (executed); number 2 is 2nd: x ← 10 (executed); watermarks 0 and 16; x = 10.
        n4: number 1 is 2nd: x + 1 (executed); number 2 is 1st: x ← 10 (executed); watermarks 0 and 16; x = 11.
        n4 executed sequence number 2 before 1: out of order. The diagram shows sequence number 1."#]].assert_eq(&logs("twin-out-of-order", 61));
}

#[test]
fn a_view_change_keeps_what_was_prepared() {
    expect![[r#"
        To view 1: view-change
        primary, view 0, x = 0
        next primary, to view 1, x = 0, view-changes 1 of 3
        backup, to view 1, x = 0
        backup, to view 1, x = 0
        client, x + 1…, replies 0 of 2
        client, x + 10…, replies 0 of 2"#]]
    .assert_eq(&cards("equivocating-primary", 66));
    expect![[r#"
        n1: number 1 is x + 10 (pre-prepared); number 2 is x + 1 (pre-prepared); watermarks 0 and 16; x = 0.
        n2: number 1 is x + 1 (prepared); number 2 is x + 10 (prepared); watermarks 0 and 16; x = 0.
        n3: number 1 is x + 10 (pre-prepared); number 2 is x + 1 (pre-prepared); watermarks 0 and 16; x = 0.
        n4: number 1 is x + 1 (prepared); number 2 is x + 10 (prepared); watermarks 0 and 16; x = 0.
        3 of 3 correct replicas asked for view 1. Its primary, n2, has 1 of the 3 view-change messages that it needs."#]].assert_eq(&logs("equivocating-primary", 66));
}

#[test]
fn replies_from_another_sequence_number_fill_no_counter() {
    assert_eq!(cards("twin-no-certificates", 65).lines().next(), Some("Sequence number 1: prepare"));
    expect![[r#"
        Sequence number 2 (n = 4, f = 1)
        view 1, reply: n2 to c2; n3 to c2; n4 to c2."#]]
    .assert_eq(&phase("twin-no-certificates", 111, "reply"));
    expect![[r#"
        n1: number 1 is x ← 2 (executed); watermarks 0 and 16; x = 2.
        n2: number 1 is x ← 1 (executed); number 2 is x ← 2 (executed); watermarks 0 and 16; x = 2.
        n3: number 1 is x ← 1 (executed); number 2 is x ← 2 (executed); watermarks 0 and 16; x = 2.
        n4: number 1 is x ← 1 (executed); number 2 is x ← 2 (executed); watermarks 0 and 16; x = 2.
        new-view: carries no request over.
        n1 executed c2’s x ← 2 and n2 executed c1’s x ← 1 at sequence number 1: two non-Byzantine replicas disagree. The diagram shows sequence number 2."#]].assert_eq(&logs("twin-no-certificates", 111));
}

#[test]
fn a_rejected_forgery_is_named() {
    expect!["n3 rejected a vote that n1 forged in another replica’s name: it is not counted."]
        .assert_eq(&figure("forged-signatures", 12).conclusion);
}

#[test]
fn the_figure_follows_a_request_that_the_primary_renumbered() {
    let mut session = open_with("pbft", &[]);
    playground_core::script::play_on(&mut session, "n1 now equivocates\nc1 puts x 5\nuntil n2 -> n3 Commit")
        .unwrap();
    let mut frame = session.frame(&Lens::BARE);
    let figures = session.illustrate(&mut frame);
    assert_eq!(figures[0].title, "Sequence number 2 (n = 4, f = 1)");
    assert_eq!(figures[0].describe()[2], "n2: backup, prepared x ← 5.");
    assert_eq!(frame.nodes[1].card().counters[0].to_string(), "prepares 2 of 2");
}

#[test]
fn a_certificate_of_an_earlier_view_is_shown_with_that_view() {
    let link = "v1.BHBiZnQBB2NsaWVudHMCAwQADwACAREEAgMAAQACEQUCAwAKAEIJAQABAwEAVSxl";
    let recipe = Recipe::from_link(link).unwrap();
    let mut session = open(&recipe).unwrap();
    session.seek(85);
    let figure = session.figures().remove(0);
    let rows = figure.strip.unwrap().rows;
    let cells = rows.iter().flat_map(|row| &row.entries).filter(|(seq, _)| *seq == 2);
    let notes = Vec::from_iter(cells.map(|(_, cell)| cell.note.as_str()));
    assert!(figure.conclusion.contains("is prepared at 1 of 3"), "{}", figure.conclusion);
    expect!["pre-prepared, prepared in view 0, prepared, prepared in view 0, carried over"]
        .assert_eq(&notes.join(", "));
}

#[test]
fn prepares_are_not_called_matching_if_digests_are_not_compared() {
    let mut session = open_with("pbft", &[("twin-unmatched-digests", 1)]);
    playground_core::script::play_on(&mut session, "c1 puts x 5\nuntil n1 -> n2 Pre-prepare").unwrap();
    assert_eq!(
        session.figures()[0].conclusion,
        "The pre-prepare for number 1 is logged at 1 of 4 replicas. Preparing also takes 2 prepares for any digest."
    );
}

#[test]
fn each_execution_has_its_own_mark() {
    let session = scenario_at_end("pbft", "too-many-traitors");
    let executions = session.marks().iter().filter(|mark| mark.kind == MarkKind::Decided);
    assert_eq!(executions.count(), 8);
}

#[test]
fn a_repaired_replica_is_marked_on_its_card_as_on_its_lane() {
    let entry = all_systems::find("pbft").unwrap();
    let session = &mut entry.scenario("forged-signatures").unwrap().session;
    session.seek(28);
    playground_core::script::play_on(session, "n1 now honest").unwrap();
    let mut frame = session.frame(&playground_core::view::Lens::BARE);
    let figures = session.illustrate(&mut frame);
    assert_eq!(frame.nodes[0].card().role, "was Byzantine");
    let found = super::screen::ScreenCheck::default().contradictions(session, &frame, &figures);
    assert_eq!(found, [""; 0]);
}

#[test]
fn a_replica_that_has_left_its_view_has_its_next_role() {
    let lanes = figure("equivocating-primary", 72).body.describe();
    assert_eq!(lanes[2], "n1: backup, Byzantine.");
    assert!(lanes[3].starts_with("n2: incoming"), "{}", lanes[3]);
}

#[test]
fn a_genuine_vote_from_a_byzantine_replica_advances_the_phase() {
    assert_eq!(cards("too-many-traitors", 7).lines().next(), Some("Sequence number 2: prepare"));
    assert_eq!(cards("too-many-traitors", 14).lines().next(), Some("Sequence number 1: commit"));
}

#[test]
fn a_commit_certificate_is_not_part_of_a_view_change() {
    assert_eq!(
        phase("forged-signatures", 81, "certificate").lines().nth(1),
        Some("catch-up, certificate: n4 to n1 for A, in flight.")
    );
}

#[test]
fn a_lost_copy_is_drawn_as_lost_although_an_earlier_copy_was_delivered() {
    let FigureBody::Sequence(body) = figure("twin-no-certificates", 35).body else {
        panic!("not a sequence figure")
    };
    let current = body.bands().flat_map(|band| &band.arrows).filter(|arrow| arrow.is_current);
    assert_eq!(Vec::from_iter(current.map(|arrow| arrow.fate)), [Fate::Lost]);
}

#[test]
fn a_forwarded_pre_prepare_does_not_hide_the_one_from_the_primary() {
    let recipe = Recipe::from_link("v1.BHBiZnQAAQIREQQAAwABABIPAAIlxyM").unwrap();
    let mut session = open(&recipe).unwrap();
    session.seek(30);
    assert_eq!(
        session.figures()[0].conclusion,
        "n1 lied (equivocated): it gave one request two sequence numbers, 1 and 2."
    );
}

#[test]
fn a_request_that_is_relayed_again_is_drawn_in_flight() {
    expect![[r#"
        Sequence number 1 (n = 4, f = 1)
        view 0, relay: n2 to n1, in flight; n3 to n1, in flight; n4 to n1, in flight."#]]
    .assert_eq(&phase("silent-primary", 16, "relay"));
}

#[test]
fn a_reply_that_follows_a_commit_certificate_is_drawn_after_it() {
    assert!(bands(&figure("forged-signatures", 120)).ends_with(&["certificate", "reply"]));
    expect![[r#"
        Sequence number 1 (n = 4, f = 1)
        view 0, reply: n2 to c1 for A; n4 to c1 for A. c1 has 2 of 2.
        catch-up, reply: n1 to c1 for A; n3 to c1 for A."#]]
    .assert_eq(&phase("forged-signatures", 120, "reply"));
}

#[test]
fn a_card_counts_no_reply_that_the_diagram_lacks() {
    assert_eq!(cards("twin-no-certificates", 68).lines().last(), Some("client, x ← 2…"));
}

fn figure_of_link(link: &str, step: u64) -> Figure {
    let mut session = open(&Recipe::from_link(link).unwrap()).unwrap();
    session.seek(step);
    session.figures().remove(0)
}

/// Lists the log cells that are marked as harmful, such as `n2 #1`, and then the lanes whose outcome is.
fn marked(figure: &Figure) -> String {
    let FigureBody::Sequence(body) = &figure.body else { panic!("not a sequence figure") };
    let cells = figure.strip.iter().flat_map(|strip| (1..).zip(&strip.rows)).flat_map(|(replica, row)| {
        let harmful = row.entries.iter().filter(|(_, cell)| cell.look == Look::Harm);
        harmful.map(move |(seq, _)| format!("n{replica} #{seq}"))
    });
    let lanes = body.rows.iter().filter(|row| row.outcome.as_ref().is_some_and(|own| own.is_harmful));
    Vec::from_iter(cells.chain(lanes.map(|row| row.name.clone()))).join(", ")
}

#[test]
fn a_conflict_is_marked_at_every_sequence_number_that_has_one() {
    let figure = figure("twin-unmatched-digests", 56);
    assert_eq!(marked(&figure), "n2 #1, n2 #2, n3 #1, n3 #2, n4 #1, n4 #2, n2, n3, n4");
    assert_eq!(
        figure.conclusion,
        "n3 prepared c1’s x ← 1 and n4 prepared c2’s x ← 10 at sequence number 2: conflicting certificates in one view. \
         The diagram shows sequence number 1, which has a conflict too."
    );
}

#[test]
fn every_replica_in_a_conflict_is_marked() {
    let link = "v1.BHBiZnQCB2NsaWVudHMCFHR3aW4tbm8tY2VydGlmaWNhdGVzAQYNABEFAAMAAgAGAQ8HARAKARILARMOARUPARYRARcSARgTARkZARQaBQAbEQQAAwABAG_8Qw";
    let figure = figure_of_link(link, 103);
    assert_eq!(marked(&figure), "n1 #1, n2 #1, n4 #1, n1, n2, n4");
    assert!(figure.describe().iter().any(|line| line == "view 0, reply: n1 to c2 for B. c2 has 1 of 2."));
}

#[test]
fn only_the_primary_sends_in_the_pre_prepare_phase() {
    let lines = figure_of_link("v1.BHBiZnQAAQMLEQQAAwABABARBAADAAIAGxEEAAMAAwAdg1k", 29).describe();
    let is_wanted = |line: &String| line.contains(", pre-prepare: ") || line.contains(", forwarded: ");
    expect![[r#"
        view 0, pre-prepare: n1 to n2, n3, n4. n1 holds A, n2 holds A, n3 holds A, n4 holds A.
        view 0, forwarded: n2 to n4, in flight; n3 to n4, in flight."#]]
    .assert_eq(&Vec::from_iter(lines.into_iter().filter(is_wanted)).join("\n"));
}
