//! The verdicts of the built-in programs on runs at the edge of their papers' models.

use crate::play_system;
use playground_core::recipe::Recipe;
use playground_core::script::Predicate;
use playground_core::view::Standing::{self, Broken, NotGuaranteed};
use playground_service::Task;
use playground_service::find::{Bounds, Find, Request, Verdict};

fn failures(text: &str) -> Vec<(&'static str, Standing)> {
    let all = play_system(text).findings().properties;
    all.iter().filter(|own| own.failure.is_some()).map(|own| (own.id, own.standing())).collect()
}

#[test]
fn what_the_paper_permits_breaks_nothing() {
    for text in [
        "two-generals; step; drop g1 -> g2 order; run 1 s",
        "nakamoto; a1 pays shop; a1 attacks; run 100 s",
        "nakamoto; a1 attacks; a1 pays shop; run 100 ms; fire m1 mine; run 100 ms; fire a1 mine; run 1 s",
        "broadcast; with mode sequencer; crash n3; n2 adds; run 2 s",
        "mapreduce; crash w1; until m1 marks w1 as failed; run 20 ms; restart w1; until w1 has reduced; crash w1; restart w1; run 2 s",
        "gfs; clock of s1 jumps forward 1 min; c1 appends A; until c1 completes; isolate s1; c2 appends B; until c2 completes",
        "mapreduce; clock of w2 runs at 5 %; until m1 finishes the job",
        "mapreduce; links take 40 ms; until m1 finishes the job",
        "chord; seed 22; crash n8; n26 joins; run 9200 ms",
        "gfs; c1 appends A; until c1 completes; crash s1; restart s1; c1 appends B; until c1 completes",
    ] {
        assert_eq!(failures(text), [], "{text}");
    }
}

#[test]
fn a_failure_is_excused_only_by_an_assumption_of_its_mode() {
    let stale_set = "c1 reads; until c1 -> m1 set; delay c1 -> m1 set by 150 ms; c2 writes; run 200 ms; c2 reads; run 150 ms";
    let forgotten =
        "c1 reads; until c1 has read; crash s1; restart s1; c2 writes; until c2 completes; c1 reads";
    for (text, property, standing) in [
        ("broadcast; with mode lamport; crash n1; n2 adds; run 2 s", "liveness", NotGuaranteed),
        (
            "broadcast; with mode lamport; n2 adds; n2 doubles; crash n2; drop n2 -> n3 update; run 2 s",
            "total-order",
            NotGuaranteed,
        ),
        (
            &format!("cache-leases; with mode memcache, anySet on; clock of c2 runs at 50 %; {stale_set}"),
            "no-stale-read",
            Broken,
        ),
        (
            &format!("cache-leases; with forgetLeases on; clock of c1 jumps forward 1 min; {forgotten}"),
            "no-stale-read",
            Broken,
        ),
        (
            &format!(
                "cache-leases; with forgetLeases on; {}",
                forgotten.replace("crash", "clock of c1 jumps back 1 ms; crash")
            ),
            "no-stale-read",
            NotGuaranteed,
        ),
        (
            "cache-leases; c1 reads; until c1 has read; fire s1 lease; c2 writes; until c2 completes; c1 reads",
            "no-stale-read",
            NotGuaranteed,
        ),
        (
            "gfs; c1 appends A; until c1 completes; isolate s1; fire m1 lease; c2 appends B; run 1 s",
            "one-primary",
            NotGuaranteed,
        ),
        (
            "gfs; clock of s1 runs at 25 %; c1 appends A; until c1 completes; isolate s1; c2 appends B; run 2 s",
            "one-primary",
            NotGuaranteed,
        ),
        (
            "spanner; with ignorePrepared on; c1 writes both; until s1 commits; delay s1 -> s2 apply by 1 s; c2 reads; run 60 ms",
            "snapshot-reads",
            Broken,
        ),
    ] {
        let failed = failures(text);
        assert!(failed.contains(&(property, standing)), "{text}: {failed:?}");
    }
}

#[test]
fn a_cycle_through_a_reader_is_not_called_write_skew() {
    let text = "transactions; with mode snapshot, n 3; links take 10 ms; c1 leaves x; until c1 -> s1 prepare; \
        delay c1 -> s1 prepare by 500 ms; c2 increments y; run 200 ms; c3 audits; run 800 ms";
    assert_eq!(
        play_system(text).figures()[0].conclusion,
        "At step 32, cycle of conflicts: each of T1 → T2 → T3 → T1 must precede the next."
    );
}

#[test]
fn a_region_is_defined_once_the_primary_reports_success() {
    let regions = play_system("gfs; c1 appends A; until s1 reports success").figures()[0]
        .body
        .describe()
        .pop()
        .unwrap();
    assert!(regions.starts_with("region: 0  (defined)"), "{regions}");
}

#[test]
fn only_a_step_that_a_faulty_variant_has_changed_cites_one() {
    let faulty_steps = |switch: &str| {
        let mut session =
            play_system(&format!("transactions; with earlyUnlock {switch}; c1 audits; run 1 s"));
        let whys = session.steps(1..session.present() + 1).into_iter().flat_map(|step| step.whys);
        Vec::from_iter(whys.map(|why| why.section.to_string()).filter(|own| own.contains("faulty")))
    };
    assert_eq!(faulty_steps("off"), [""; 0]);
    assert_eq!(faulty_steps("on"), ["a faulty variant; compare Eswaran et al. 1976"; 2]);
}

#[test]
fn random_runs_break_nothing_in_any_mode() {
    for text in [
        "transactions",
        "transactions; with mode optimistic",
        "transactions; with mode snapshot",
        "transactions; with mode read committed",
        "spanner",
        "nakamoto",
        "two-generals",
        "two-generals; with strategy repeat",
        "two-generals; with strategy random",
        "broadcast",
        "broadcast; with mode fifo",
        "broadcast; with mode sequencer",
        "broadcast; with mode lamport",
        "mapreduce; with backups on",
        "chord",
        "gfs",
        "cache-leases",
        "cache-leases; with mode memcache",
    ] {
        let bounds = Bounds {
            runs: Some(32),
            states: Some(0),
            faults: Some(3),
            operations: Some(4),
            steps: Some(150),
            ..Bounds::default()
        };
        let start = play_system(text);
        let broken = start.findings().properties.into_iter().map(|own| format!("{} is broken", own.id));
        let request = Request::within(start.recipe(), &Vec::from_iter(broken).join(" or "), &bounds);
        let mut task = Find::start(crate::catalogue(), request).unwrap();
        task.advance_until(|_| false);
        assert_eq!(task.report().verdict, Verdict::NotFound, "{text}: {}", task.report().answer());
    }
}

/// Covers only a sample of the faulty variants. The `twins` benchmark searches for all of them.
#[test]
fn a_search_with_the_defaults_finds_these_faulty_variants_at_once() {
    for (slug, id) in [
        ("transactions", "earlyUnlock"),
        ("spanner", "noCommitWait"),
        ("nakamoto", "newestBlock"),
        ("two-generals", "neverAttack"),
        ("broadcast", "noWait"),
        ("mapreduce", "noRename"),
        ("chord", "original"),
        ("gfs", "earlyReply"),
    ] {
        let twin = crate::catalogue().find(slug).unwrap().meta.twins.iter().find(|own| own.id == id).unwrap();
        let params = twin.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        let (start, condition) =
            (Recipe { params, ..Recipe::new(slug) }, format!("{} is broken", twin.breaks));
        let mut task =
            Find::start(crate::catalogue(), Request::within(start, &condition, &Bounds::default())).unwrap();
        task.advance_until(|task| task.progress().runs > 100);
        assert_eq!(task.report().verdict, Verdict::Found, "{slug}");
    }
}

#[test]
fn a_declared_name_stands_for_its_condition() {
    let step = |condition: &str| {
        let mut session =
            crate::catalogue().find("nakamoto").unwrap().scenario("double-spend").unwrap().session;
        let end = session.length();
        session.seek(0);
        Predicate::parse(&session, condition).unwrap().first_step(&mut session, 0, end).unwrap()
    };
    assert_eq!(["the shop ships", "the shop has shipped"].map(step), [step("shipped of s1 is true"); 2]);
}

#[test]
fn a_search_finds_a_race_with_one_late_message() {
    let start = play_system("cache-leases; with mode memcache, anySet on").recipe();
    let request = Request::within(start, "a read is stale", &Bounds::default());
    let mut task = Find::start(crate::catalogue(), request).unwrap();
    assert!(task.report().advice.unwrap().contains("more time"));
    task.advance_until(|task| task.progress().runs > 450);
    assert_eq!(task.report().verdict, Verdict::Found);
}

#[test]
fn a_crash_of_the_oracle_costs_no_guarantee_in_a_mode_without_it() {
    for (mode, is_guaranteed) in [("optimistic", true), ("snapshot", false)] {
        let findings = play_system(&format!("transactions; with mode {mode}; crash o1")).findings();
        let causes = findings.properties.iter().filter_map(|own| own.violated_assumption());
        assert_eq!(causes.filter(|(_, cause)| cause.step == 1).count() == 0, is_guaranteed, "{mode}");
    }
}
