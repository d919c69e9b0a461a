//! A protocol that only watches: on request a node sends numbered messages; what arrives is noted with the node's own
//! clock. It shows what the kernel does, and that a protocol can live outside the crate.

use playground_core::id::NodeId;
use playground_core::measure::{Measure, Unit};
use playground_core::param::Params;
use playground_core::protocol::{
    ArgSpec, Behaviour, Cast, Ctx, Lie, MessageKind, Meta, Nodes, Operation, OperationKind, OperationSpec,
    Outcome, Protocol, Role, Told, Tone,
};
use playground_core::time::MS;
use playground_core::view::{Lens, MemberKind, NodeView};

/// Three nodes that watch.
#[derive(Debug, Clone)]
pub(crate) struct Probe;

/// The observations of a node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Seen {
    /// Sender, number, and own clock in microseconds. In memory.
    pub inbox: Vec<(NodeId, u64, u64)>,
    /// Own clock when the alarm rang, in microseconds. In memory.
    pub rang: Vec<u64>,
    /// Messages received in all lives. On disk.
    pub total: u64,
}

/// Send numbers from the first argument on, as many as the second says, to the node of the third.
pub(crate) const SEND: u8 = 0;
/// Ring after so many milliseconds of the own clock.
pub(crate) const ALARM: u8 = 1;
/// Set the own clock back by so many milliseconds: at once, or a fifth slower until it is done if the second argument is 1.
pub(crate) const CORRECT: u8 = 2;

const fn arg(id: &'static str, max: u64) -> ArgSpec {
    ArgSpec::number(id, max, 0)
}

impl Protocol for Probe {
    const META: Meta = Meta {
        group: "Tests",
        summary: "Notes what arrives.",
        operations: &[
            OperationSpec {
                id: "send",
                title: "Send",
                on: MemberKind::Server,
                kind: OperationKind::Steer,
                args: &[arg("first", 1_000), arg("count", 100), arg("to", 2)],
                ..OperationSpec::DEFAULT
            },
            OperationSpec {
                id: "alarm",
                title: "Alarm",
                on: MemberKind::Server,
                kind: OperationKind::Steer,
                args: &[arg("ms", 100_000)],
                ..OperationSpec::DEFAULT
            },
            OperationSpec {
                id: "correct",
                title: "Set back",
                on: MemberKind::Server,
                kind: OperationKind::Steer,
                args: &[arg("ms", 100_000), arg("slews", 1)],
                ..OperationSpec::DEFAULT
            },
        ],
        messages: &[MessageKind { name: "Note", code: "NO", tone: Tone::A, reply: false }],
        behaviours: &[
            Behaviour { name: "silent", text: "" },
            Behaviour { name: "lying", text: "" },
            Behaviour { name: "echoing", text: "" },
        ],
        measures: &[Measure {
            id: "notes",
            title: "Notes",
            unit: Unit::Count,
            text: "Messages sent.",
            value: |run| Some(run.sent_of(&[0]) as f64),
            theory: None,
        }],
        ..Meta::new("probe", "Probe")
    };

    type State = Seen;
    type Msg = u64;
    type Timer = ();
    type Durable = u64;
    type Ghost = ();

    fn open(_: &Params) -> Self {
        Self
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), 3)])
    }

    fn on_start(&self, _: &mut Ctx<'_, Self>, total: u64) -> Seen {
        Seen { total, ..Seen::default() }
    }

    fn durable(&self, state: &Seen) -> u64 {
        state.total
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Seen, from: NodeId, msg: u64) {
        state.inbox.push((from, msg, ctx.clock().0));
        state.total += 1;
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Seen, (): ()) {
        state.rang.push(ctx.clock().0);
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, _: &mut Seen, operation: &Operation) {
        match (operation.operation, operation.args.as_slice()) {
            (SEND, [first, count, to]) => {
                for number in *first..first + count {
                    ctx.send(NodeId(*to as u16), number);
                }
            }
            (CORRECT, [ms, 0]) => ctx.step_clock(-(ms * MS).cast_signed()),
            (CORRECT, [ms, _]) => ctx.slew_clock(-(ms * MS).cast_signed(), 200_000),
            (_, args) => ctx.set_timer((), args[0] * MS, args[0] * MS),
        }
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }

    fn tamper(&self, lie: Lie, msg: u64, told: &mut Told<u64>) {
        match lie.behaviour {
            2 => told.send(msg + 500),
            3 => {
                told.send(msg);
                told.send_late(msg + 600, 300 * MS);
            }
            _ => {}
        }
    }

    fn view(&self, _: &Nodes<Self>, _: NodeId, _: &Lens) -> NodeView {
        NodeView::new("probe")
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "alarm"
    }
}
