//! The details of a selected node: its role, its volatile state, its timers and its durable state.

use super::card::DetailsCard;
use super::panels::{self, EMPTY, LogPanel, value};
use crate::state::{Scene, use_run};
use crate::ui::{Fact, Section};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::time::Time;
use playground_engine::view::{DiskState, Kept, NodeFrame, Panel, Status};
use std::rc::Rc;
use yew::prelude::*;

/// Properties of [`NodeDetails`].
#[derive(Properties, PartialEq)]
pub(super) struct NodeProps {
    /// The current scene.
    pub scene: Scene,
    /// The node, with all its panels.
    pub node: Rc<NodeFrame>,
    /// Whether the panels come from a program's `show.inspect`. Frames do not have such panels.
    pub is_worded: bool,
}

/// The page of a log that the user has turned to. Every other log shows its newest entries.
#[derive(Clone, Copy, PartialEq)]
struct LogPage {
    node: NodeId,
    /// The log's position among the node's logs.
    log_index: usize,
    /// The index of the first entry on the page.
    first_entry: u64,
}

/// The state of a node, with the changes of the last step highlighted.
#[component]
pub(super) fn NodeDetails(NodeProps { scene, node, is_worded }: &NodeProps) -> Html {
    let run = use_run();
    let log_page = use_state_eq(|| None);
    let set_log_page = log_page.setter();
    use_effect_with((run.id, node.id), move |_| set_log_page.set(None));

    let previous = run.previous_frame.as_ref().and_then(|frame| frame.nodes.get(node.id.index()));
    let worded = previous.filter(|_| *is_worded).and_then(|previous| word_previous(scene, previous));
    let previous = if *is_worded { worded.as_ref() } else { previous };
    let disk_label =
        if node.disk == DiskState::Works { "on disk" } else { "meant for the disk, which is faulty" };
    html! {
        <DetailsCard title={node.name.clone()} subtitle={describe_role(node)}>
            { headline(scene, node, previous) }
            { state_panels(scene, node, previous, Kept::Volatile, &log_page) }
            if !node.timers.is_empty() {
                { timers(scene.meta, node, scene.frame.now) }
            }
            <div class="disk" role="separator" aria-label="The state below is on disk and survives a crash">
                <span>{ disk_label }</span>
            </div>
            { state_panels(scene, node, previous, Kept::Durable, &log_page) }
        </DetailsCard>
    }
}

/// Returns `previous`, a node of the previous frame, with the panels that `show.inspect` gives at that step.
///
/// Returns `None` during playback, when no system highlights changes in its facts and tables.
fn word_previous(scene: &Scene, previous: &NodeFrame) -> Option<NodeFrame> {
    let mut session = scene.session.borrow_mut();
    let step = session.present();
    if scene.playing || step != scene.frame.step {
        return None;
    }
    let mut node = previous.clone();
    session.seek(step.checked_sub(1)?);
    let is_worded = session.inspect(&mut node);
    session.seek(step);
    is_worded.then_some(node)
}

/// Returns a node's role, status and Byzantine behaviour: `leader, paused`.
fn describe_role(node: &NodeFrame) -> String {
    let role = match node.status {
        Status::Up => node.view.role.to_string(),
        Status::Paused => format!("{}, paused", node.view.role),
        Status::Crashed => return "crashed".into(),
    };
    match node.behaviour {
        Some(behaviour) => format!("{role}, Byzantine: {behaviour}"),
        None => role,
    }
}

/// Renders a node's main fact, and whatever is unusual about its clock, its inbox or its disk.
fn headline(scene: &Scene, node: &NodeFrame, previous: Option<&NodeFrame>) -> Html {
    let previous_value = previous.map(|node| node.view.headline.as_ref().map_or(&EMPTY, |fact| &fact.value));
    html! {
        <dl class="facts headline">
            if let Some(fact) = &node.view.headline {
                <Fact label={fact.label.clone()}>{ value(scene, &fact.value, previous_value) }</Fact>
            }
            if let Some(belief) = &node.view.belief {
                <Fact label="believes">{ value(scene, &belief.thinks, None) }</Fact>
                <Fact label="in fact">{ value(scene, &belief.truth, None) }</Fact>
            }
            if let Some(error) = format_clock_error(node.clock_error_us) {
                <Fact label={clock_label(scene.meta)}>{ error }</Fact>
            }
            if node.waiting > 0 {
                <Fact label="queued messages">{ node.waiting.to_string() }</Fact>
            }
            if node.disk != DiskState::Works {
                <Fact label="its disk">{ node.disk.words() }</Fact>
            }
        </dl>
    }
}

/// Returns the label of the simulated clock's error. That error is not the whole error if the system adds its own error to each reading,
/// as Spanner does and a user's program may.
fn clock_label(meta: &Meta) -> &'static str {
    let has_own_error = meta.slug == "spanner" || crate::protocols::is_user_program(meta.slug);
    if has_own_error { "extra clock error" } else { "clock error" }
}

/// Returns a clock's error to a tenth of a millisecond; `None` if that rounds to zero.
fn format_clock_error(error_us: i64) -> Option<String> {
    let sign = if error_us < 0 { "−" } else { "+" };
    let error_ms = (error_us.unsigned_abs() as f64 / 100.0).round() / 10.0;
    (error_ms > 0.0).then(|| format!("{sign}{error_ms:.1} ms"))
}

/// Renders a node's volatile or durable panels, or a note that it has none.
fn state_panels(
    scene: &Scene,
    node: &NodeFrame,
    previous: Option<&NodeFrame>,
    kept: Kept,
    log_page: &UseStateHandle<Option<LogPage>>,
) -> Html {
    let all = &node.view.panels;
    if all.iter().all(|panel| panel.kept() != kept) {
        let note = match (kept, node.status) {
            (Kept::Volatile, Status::Crashed) => "Nothing is left in memory: the crash wiped it.",
            (Kept::Volatile, _) => "Nothing in memory.",
            (Kept::Durable, _) => "Nothing on disk.",
        };
        return html! { <p class="fine">{ note }</p> };
    }
    let render = |(position, panel): (usize, &Panel)| {
        let previous = previous.and_then(|node| panels::find_counterpart(panel, &node.view.panels));
        let Some(log) = panels::as_log(panel) else { return panels::render(scene, panel, previous) };
        let (node, log_index) = (node.id, all[..position].iter().filter_map(panels::as_log).count());
        let page = log_page.filter(|page| (page.node, page.log_index) == (node, log_index));
        let set_page = log_page.setter();
        let on_page = move |first_entry: Option<u64>| {
            set_page.set(first_entry.map(|first_entry| LogPage { node, log_index, first_entry }));
        };
        html! {
            <LogPanel
                scene={scene.clone()}
                {node}
                {log_index}
                log={log.clone()}
                previous={previous.and_then(panels::as_log).cloned()}
                first_entry={page.map(|page| page.first_entry)}
                {on_page}
            />
        }
    };
    all.iter().enumerate().filter(|(_, panel)| panel.kept() == kept).map(render).collect()
}

fn timers(meta: &Meta, node: &NodeFrame, now: Time) -> Html {
    let remaining = |due: Time| {
        if due < Time::NEVER { format!("in {}", Time(due.since(now))) } else { "stopped".to_owned() }
    };
    html! {
        <Section title="Timers">
            <dl class="facts">
                for timer in &node.timers {
                    <Fact label={meta.shown_name(timer.label)}>{ remaining(timer.due) }</Fact>
                }
            </dl>
        </Section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_error_is_rounded_to_a_tenth_of_a_millisecond() {
        let errors = [49, 50, -1_250, 100_000].map(format_clock_error);
        assert_eq!(
            errors.each_ref().map(Option::as_deref),
            [None, Some("+0.1 ms"), Some("−1.3 ms"), Some("+100.0 ms")]
        );
    }

    #[test]
    fn a_clock_error_is_extra_only_where_the_system_may_add_its_own() {
        let labels = ["lock", "cache-leases", "spanner"].map(|slug| clock_label(&Meta::new(slug, "")));
        assert_eq!(labels, ["clock error", "clock error", "extra clock error"]);
    }
}
