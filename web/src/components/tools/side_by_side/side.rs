//! One of the two runs: its title, its picture, its latest step and its verdicts.

use super::comparison::{Comparison, LETTERS, Snapshot};
use super::difference::sentence;
use crate::components::figures::FigureList;
use crate::components::large_cluster::{self, LargeCluster};
use crate::components::stage::StillStage;
use crate::components::verdict_icon::{Verdict, VerdictIcon, summarise};
use crate::navigation::{fragment, location};
use crate::playback::Painter;
use crate::playback::lesson::Permissions;
use crate::state::{RunAction, Scene, Selection, use_dispatcher};
use crate::ui::{dom, select_all_text};
use playground_engine::protocol::Meta;
use playground_engine::time::Time;
use playground_engine::view::{Findings, Standing};
use playground_program::listing::counted_findings;
use playground_scene::words::capitalised;
use playground_service::text::property_name;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct SideProps {
    pub(super) comparison: Rc<Comparison>,
    /// The index of the run.
    pub(super) side: usize,
    pub(super) snapshot: Snapshot,
    /// The time of the moment, which may lie after the run's latest step.
    pub(super) at: Time,
    /// The names of the nodes whose state differs.
    pub(super) differing: Rc<Vec<String>>,
    /// Whether to show the system's figure, if it has one, and not the topology.
    pub(super) prefers_figure: bool,
    pub(super) is_playing: bool,
    pub(super) on_close: Callback<()>,
}

/// One run at the current moment.
#[component]
pub(super) fn Side(props: &SideProps) -> Html {
    let SideProps { comparison, side, snapshot, at, .. } = props;
    let (frame, letter) = (&snapshot.frame, LETTERS[*side]);
    let (title, link) = &comparison.pair[*side];
    let scene = use_side_scene(props);
    let meta = scene.meta;
    let has_ended = *at > comparison.alignment.end_times[*side] || frame.step == frame.head;
    let position = format!("Step {} of {}, at {}", frame.step, frame.head, frame.now);
    html! {
        <section class="side-by-side-run" aria-label={format!("Run {letter}")}>
            <div class="side-by-side-title">
                <h3>
                    <span class="side-by-side-letter">{ letter }</span>
                    <span>{ title }</span>
                </h3>
                <RunButtons fragment={fragment::with_step(link, frame.step)} on_close={&props.on_close} />
            </div>
            <div class="side-by-side-picture">{ picture(props, scene) }</div>
            <div class="side-by-side-words">
                <p class="fine">
                    { position }
                    if has_ended {
                        <b>{ " · This run has ended" }</b>
                    }
                    for twin in &frame.twins {
                        <span class="why-twin">{ format!("Faulty variant: {twin}") }</span>
                    }
                </p>
                <p
                    class={classes!("side-by-side-sentence", (frame.now < *at).then_some("is-past"))}
                    aria-live={if props.is_playing { "off" } else { "polite" }}
                >
                    { frame.last.as_ref().map_or_else(|| "Nothing has happened yet".into(), sentence) }{ "." }
                </p>
                { findings_list(meta, &snapshot.findings, snapshot.unanswered, letter) }
            </div>
        </section>
    }
}

/// Returns the scene of a run that can only be watched, with its messages at the moment's time.
#[hook]
fn use_side_scene(props: &SideProps) -> Scene {
    let painter = (*use_state(Painter::default)).clone();
    use_effect_with((painter.clone(), props.at), |(painter, at)| painter.paint(at.us() as f64));
    let (session, frame) = (props.comparison.sessions[props.side].clone(), &props.snapshot.frame);
    let meta = session.borrow().meta();
    Scene {
        frame: frame.clone(),
        topology_place: frame.annotations.topology_place,
        tells_step: true,
        narrated_frame: frame.clone(),
        meta,
        session,
        selection: Selection::Nothing,
        suggested_cut: None,
        permissions: Permissions::Nothing,
        playing: false,
        painter,
        dispatcher: use_dispatcher(),
    }
}

fn picture(SideProps { side, snapshot, differing, prefers_figure, .. }: &SideProps, scene: Scene) -> Html {
    if *prefers_figure && !snapshot.figures.is_empty() {
        let label = format!("Figure of run {}", LETTERS[*side]);
        html! { <FigureList figures={snapshot.figures.clone()} {scene} {label} /> }
    } else if large_cluster::is_needed(&snapshot.frame) {
        // A click would select a node of the open run.
        html! { <div class="side-by-side-cluster" inert=true><LargeCluster {scene} /></div> }
    } else {
        let marked = snapshot.frame.nodes.iter().filter(|node| differing.contains(&node.name));
        html! { <StillStage {scene} marked={marked.map(|node| node.id).collect::<Vec<_>>()} /> }
    }
}

/// Lists the summary of the verdicts, each property that has failed, and each anomaly.
fn findings_list(meta: &Meta, findings: &Findings, unanswered: usize, letter: &str) -> Html {
    let item = |verdict: Verdict, title: String, detail: String| {
        html! { <li><VerdictIcon {verdict} /><p><b>{ title }</b>{ detail }</p></li> }
    };
    let failures = findings.properties.iter().filter_map(|property| {
        let failure = property.failure.as_ref()?;
        let state = if property.standing() == Standing::Broken {
            "is violated"
        } else {
            "is not guaranteed, and fails"
        };
        Some(item(
            Verdict::of(property),
            format!("The property {} {state}", property_name(meta, property.id)),
            format!(": {failure}."),
        ))
    });
    let anomalies = findings.anomalies.iter().map(|anomaly| {
        item(
            Verdict::of_anomaly(anomaly.spec),
            capitalised(anomaly.spec.title()),
            format!(": {}. {}", anomaly.latest, anomaly.note),
        )
    });
    html! {
        <ul class="side-by-side-findings" tabindex="0" aria-label={format!("Guarantees of run {letter}")}>
            { item(Verdict::worst(findings), summarise(&counted_findings(meta.slug, findings), unanswered), String::new()) }
            { for failures.chain(anomalies) }
        </ul>
    }
}

#[derive(Properties, PartialEq)]
struct RunButtonsProps {
    /// The run's link with its current step.
    fragment: String,
    on_close: Callback<()>,
}

/// The buttons that open a run on the page and copy its link. They report here, because the dialog covers the page's notices.
#[component]
fn RunButtons(RunButtonsProps { fragment, on_close }: &RunButtonsProps) -> Html {
    let dispatcher = use_dispatcher();
    // The address that was last copied, and whether the browser allowed it.
    let copied = use_state(|| None::<(String, bool)>);
    let url = format!("{}#{fragment}", location::base_url());
    let on_open = {
        let (fragment, on_close) = (fragment.clone(), on_close.clone());
        move |_| {
            on_close.emit(());
            dispatcher.send(RunAction::OpenFragment(fragment.clone()));
        }
    };
    let on_copy = {
        let (url, set_copied) = (url.clone(), copied.setter());
        move |_| {
            let (is_allowed, url, set_copied) =
                (dom::copy_to_clipboard(&url), url.clone(), set_copied.clone());
            wasm_bindgen_futures::spawn_local(async move { set_copied.set(Some((url, is_allowed.await))) });
        }
    };
    let is_allowed = copied.as_ref().filter(|(copied, _)| *copied == url).map(|(_, is_allowed)| *is_allowed);
    html! {
        <>
            <span class="fine" role="status">
                { is_allowed.map(|is_allowed| if is_allowed { "Copied." } else { "Copy it from the field:" }) }
            </span>
            <button type="button" class="button" onclick={on_open}>{ "Open this run" }</button>
            <button type="button" class="button" onclick={on_copy}>{ "Copy link" }</button>
            if is_allowed == Some(false) {
                <input readonly=true aria-label="Link" value={url} onfocus={select_all_text} />
            }
        </>
    }
}
