//! The rarely used verbs for a node: only those that apply, and why the rest do not. All others stand beside the node
//! on the stage, once.

use super::{dials, operate};
use crate::controls::press::Press;
use crate::scene::{Intent, Scene, is_crowded};
use crate::stage::verbs::{TIMERS_BESIDE, Verb, faults};
use crate::tag::{asks, div, tag, words};
use playground_core::action::{Command, DiskDeed};
use playground_core::time::MS;
use playground_core::toolkit::dials::CLOCK_SPEED;
use playground_core::view::{MemberKind, NodeFrame};
use yew::prelude::*;

/// Timers of a node that are offered.
const TIMERS_MAX: usize = 8;

/// A verb as a button: while it can't act it says why.
fn draw(verb: Verb, scene: &Scene) -> Html {
    let refusal = scene.session.refusal(&verb.command).map(AttrValue::from);
    let on_press = asks(&scene.intent, Intent::Command(verb.command));
    Press { refusal, ..Press::new(verb.label, verb.full, on_press) }.draw(&scene.intent)
}

/// The section of verbs for a node.
pub(super) fn node(scene: &Scene, node: &NodeFrame) -> Html {
    let may_lie = node.kind == MemberKind::Server && !scene.meta.behaviours.is_empty();
    let mut more = faults(scene, node, TIMERS_MAX);
    if !is_crowded(&scene.frame) {
        more.drain(..faults(scene, node, TIMERS_BESIDE).len());
    }
    div("section", "hands")
        .set("aria-label", ["More that can be done to ", &node.name].concat())
        .all(scene.meta.dials.iter().map(|dial| dials::draw(scene, node, dial)))
        .put_if((!more.is_empty()).then(|| row(more, scene)))
        .put_if(may_lie.then(|| lies(scene, node)))
        .put(operate::operations(scene, node))
        .put(clock(scene, node))
        .put(disk(scene, node))
        .done()
}

/// The behaviours of a liar, each with what it does.
fn lies(scene: &Scene, node: &NodeFrame) -> Html {
    let choice = |behaviour: u8, name: &'static str, text: &'static str, is_on: bool| {
        let on_press = asks(&scene.intent, Intent::Command(Command::Byzantine { node: node.id, behaviour }));
        let press =
            div("button", "press").set("type", "button").on_press(on_press).truth("aria-pressed", is_on);
        tag("li").put(press.text(name)).put(div("p", "fine").text(text)).done()
    };
    let honest = choice(0, "honest", "It does what the protocol says.", node.behaviour.is_none());
    let all = (1..).zip(scene.meta.behaviours).map(|(at, behaviour)| {
        choice(at, behaviour.name, behaviour.text, node.behaviour == Some(behaviour.name))
    });
    div("details", "lies").put(words("summary", "Make it lie")).put(tag("ul").put(honest).all(all)).done()
}

/// The verbs for its clock.
fn clock(scene: &Scene, node: &NodeFrame) -> Html {
    let id = node.id;
    let jump = |by_ms: i64| Command::ClockJump { node: id, by_us: by_ms * MS as i64 };
    let verb = |label: &str, command| Verb { label: label.into(), full: label.into(), command };
    let verbs = vec![verb("Clock +100 ms", jump(100)), verb("Clock −100 ms", jump(-100))];
    let details = tag("details").put(words("summary", "Its clock"));
    // It stands beside the node already where it is what matters.
    let is_named = scene.meta.dials.iter().any(|dial| dial.id == CLOCK_SPEED.id);
    details.put(row(verbs, scene)).put_if((!is_named).then(|| dials::draw(scene, node, &CLOCK_SPEED))).done()
}

/// The faults of its disk and their repairs.
fn disk(scene: &Scene, node: &NodeFrame) -> Html {
    let verb = |label: &str, rest: &str, deed| Verb {
        label: label.into(),
        full: [label, ": the disk of ", &node.name, rest].concat(),
        command: Command::Disk { node: node.id, deed },
    };
    let verbs = vec![
        verb("Hang", " takes nothing, and messages wait for it", DiskDeed::Hang),
        verb("Forget", " loses in a crash what it gets from now on", DiskDeed::Forget),
        verb("Mend", " works again", DiskDeed::Mend),
        verb("Copy", " is copied, to be restored later", DiskDeed::Copy),
        verb("Restore", " is as it was when it was copied", DiskDeed::Restore),
        verb("Wipe", " is replaced by an empty one", DiskDeed::Wipe),
    ];
    tag("details").put(words("summary", "Its disk")).put(row(verbs, scene)).done()
}

fn row(verbs: Vec<Verb>, scene: &Scene) -> Html {
    div("div", "press-row").all(verbs.into_iter().map(|verb| draw(verb, scene))).done()
}
