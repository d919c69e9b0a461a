//! Measures and histories cover a run that has more operations, marks and milestones than a branch stores.

use playground_core::id::{NodeId, OperationId};
use playground_core::measure::{Measure, Unit};
use playground_core::param::Params;
use playground_core::protocol::{
    Cast, Ctx, Meta, Nodes, Operation, OperationKind, OperationSpec, Outcome, Protocol, Role,
};
use playground_core::recipe::Recipe;
use playground_core::session::{MARKS_MAX, Session};
use playground_core::time::MS;
use playground_core::trace::MarkKind;
use playground_core::view::{Lens, MemberKind, NodeView};

/// The number of reads, of marks and of milestones in each step.
const BATCH: u64 = 100;
/// The number of steps that fill a branch.
const FULL_STEPS: u64 = MARKS_MAX as u64 / BATCH;
/// The length of the run. A tenth as many reads are answered after the branch is full as before.
const STEPS: u64 = FULL_STEPS + FULL_STEPS / 10 + 1;

/// One node, which in each step answers its reads and begins new ones. They take 1 ms until the branch is full, and then 5 ms.
#[derive(Debug, Clone)]
struct Flood;

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
struct Reader {
    steps: u64,
    pending: Vec<OperationId>,
}

impl Protocol for Flood {
    const META: Meta = Meta {
        operations: &[OperationSpec {
            id: "read",
            title: "Read",
            on: MemberKind::Server,
            kind: OperationKind::Read,
            args: &[],
            ..OperationSpec::DEFAULT
        }],
        measures: &[
            Measure {
                id: "decided",
                title: "Decided",
                unit: Unit::Count,
                text: "Marks set.",
                value: |run| Some(run.marked(MarkKind::Decided) as f64),
                theory: None,
            },
            Measure {
                id: "carried",
                title: "Carried",
                unit: Unit::Count,
                text: "Parts carried.",
                value: |run| Some(run.carried() as f64),
                theory: None,
            },
        ],
        ..Meta::new("flood", "Flood")
    };

    type State = Reader;
    type Msg = u64;
    type Timer = ();
    type Durable = ();
    type Ghost = ();

    fn open(_: &Params) -> Self {
        Self
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), 1)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> Reader {
        ctx.set_timer((), MS, MS);
        Reader::default()
    }

    fn durable(&self, _: &Reader) {}

    fn on_message(&self, _: &mut Ctx<'_, Self>, _: &mut Reader, _: NodeId, _: u64) {}

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, reader: &mut Reader, (): ()) {
        for id in std::mem::take(&mut reader.pending) {
            ctx.returned(id, Outcome::Ok(vec![0]));
        }
        for number in 0..BATCH {
            reader.pending.push(ctx.invoke(0, vec![]));
            ctx.mark_of(MarkKind::Decided, number);
            ctx.carried(1);
        }
        reader.steps += 1;
        let takes_us = if reader.steps <= FULL_STEPS { MS } else { 5 * MS };
        ctx.set_timer((), takes_us, takes_us);
    }

    fn on_operation(&self, _: &mut Ctx<'_, Self>, _: &mut Reader, _: &Operation) {}

    fn view(&self, _: &Nodes<Self>, _: NodeId, _: &Lens) -> NodeView {
        NodeView::new("reader")
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "read"
    }
}

fn flooded() -> Session {
    let mut session = Session::open::<Flood>(&Recipe::new("flood")).unwrap();
    assert_eq!(session.seek(STEPS), STEPS);
    session
}

/// Returns the 95th percentile of latency, the marks and the parts carried.
fn measured(session: &Session) -> [Option<f64>; 3] {
    let values = session.measures().values;
    ["latency-p95", "decided", "carried"].map(|id| values.iter().find(|own| own.id == id).unwrap().value)
}

#[test]
fn measures_cover_what_a_branch_does_not_store() {
    let mut session = flooded();
    let exactly = |values: [u64; 3]| values.map(|value| Some(value as f64));
    assert_eq!(measured(&session), exactly([5 * MS, STEPS * BATCH, STEPS * BATCH]));
    // Marks are thinned over the whole run, so an early step needs the replay too.
    session.seek(10);
    assert_eq!(measured(&session), exactly([MS, 10 * BATCH, 10 * BATCH]));
}

#[test]
fn a_history_has_the_operations_that_a_branch_does_not_store() {
    let ends = flooded().history().ends();
    assert_eq!((ends.ok as u64, ends.open as u64), ((STEPS - 1) * BATCH, BATCH));
}

#[test]
fn the_stored_unanswered_requests_need_no_replay_and_say_when_they_are_incomplete() {
    let mut session = flooded();
    let mut stored_at = |step| {
        session.seek(step);
        let replayed = session.stats().replayed_steps;
        let (requests, has_later) = session.stored_unanswered_requests();
        (requests.len() as u64, has_later, session.stats().replayed_steps - replayed)
    };
    assert_eq!(
        [STEPS, FULL_STEPS, 10].map(&mut stored_at),
        [(0, true, 0), (BATCH, true, 0), (BATCH, false, 0)]
    );
}

#[test]
fn all_operations_can_be_listed() {
    let all = flooded().all_operations();
    assert_eq!((all.len() as u64, all.last().map(|last| last.invoked_step)), (STEPS * BATCH, Some(STEPS)));
}
