//! Compares protocols under the same commands and faults. A worker simulates them one after the other.

use super::start_or_cancel_button;
use crate::components::tools::kept::{Kept, ToolState};
use crate::protocols::Listing;
use crate::state::{Dispatcher, Phase, RunAction, TaskHandle, use_dispatcher, use_task};
use crate::ui::{Fact, Select, SelectOption, focus};
use crate::worker::jobs::CompareProtocols;
use playground_analysis::compare::{CONTESTANTS, FAULTY_MAX, SCRIPTS};
use playground_engine::measure::{Milli, Unit};
use playground_scene::words::grouped;
use playground_service::compare::protocols::{CAVEAT, Request, Row, Verdict};
use playground_service::metrics::format_value;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The labels of a row's values, in their order, each with its exact definition.
const LABELS: [(&str, &str); 7] = [
    ("Servers", "The number of servers needed to tolerate the chosen number of faults."),
    (
        "Answered",
        "The commands that took effect and were answered before the workload ended, out of all submitted. A client with a \
            full queue refuses new ones.",
    ),
    ("In time", "How many of them were answered within 500 ms."),
    (
        "Messages per command",
        "All messages sent, minus those that an idle cluster sends, divided by the commands answered. This includes PBFT’s \
            checkpoints. Paxos has no clients: its commands begin at a \
         proposer, which saves a request and a reply.",
    ),
    ("All messages", "All messages sent, including heartbeats, divided by the commands answered."),
    (
        "Median latency",
        "The median time from submitting a command to its reply. A client sends one request at a time, and time in its queue \
            counts too. Paxos runs a new instance for each command, at the proposer that answered last, or at the next one \
            after 250 ms without a reply.",
    ),
    (
        "Longest gap",
        "The longest time between two answers, or to the end if a command was never answered. A command is submitted every \
            100 ms (every second with message loss), so a much longer gap means an outage.",
    ),
];

/// The form and the task of the comparison.
#[derive(Clone, PartialEq)]
struct Comparison {
    form: UseStateHandle<Request>,
    task: TaskHandle<CompareProtocols>,
}

impl ToolState for Comparison {
    fn provider(children: Html) -> Html {
        html! { <MeasuresProvider>{ children }</MeasuresProvider> }
    }
}

/// Holds the comparison. It does not depend on the open run, so it outlives both the run and the panel.
#[component]
fn MeasuresProvider(props: &ChildrenProps) -> Html {
    let context =
        Comparison { form: use_state(|| Request { script: 0, faulty: 1, seed: 1 }), task: use_task() };
    use_effect_with(context.task.clone(), TaskHandle::end_idle_worker);
    html! { <ContextProvider<Comparison> {context}>{ props.children.clone() }</ContextProvider<Comparison>> }
}

/// The comparison's form and results. It is left out of a build that includes none of the compared protocols.
#[component]
pub(super) fn ComparisonSection() -> Html {
    html! { <Kept<Comparison>><Content /></Kept<Comparison>> }
}

#[component]
fn Content() -> Html {
    let Comparison { form, task } = use_context().expect("a MeasuresProvider is an ancestor");
    let dispatcher = use_dispatcher();
    let Some(first) = CONTESTANTS.iter().find(|system| Listing::find(system.slug).is_some()) else {
        return Html::default();
    };
    let edit = |apply: fn(&mut Request, u64)| {
        let (form, task) = (form.clone(), task.clone());
        Callback::from(move |value: String| {
            focus::release_after_click();
            let mut request = (*form).clone();
            apply(&mut request, value.parse().unwrap_or(0));
            form.set(request);
            task.clear();
        })
    };
    let (request, phase, report) = ((*form).clone(), task.phase(), task.report());
    let status = match (&phase, report.as_deref()) {
        (Phase::Running, _) => {
            format!("Running {}", report.as_ref().and_then(|own| own.next.as_deref()).unwrap_or(first.title))
        }
        (_, Some(report)) if report.verdict == Verdict::Complete => {
            format!("{} Click a protocol’s name to open its run.", report.sentence)
        }
        (_, Some(report)) => report.sentence.clone(),
        (_, None) => String::new(),
    };
    html! {
        <section class="compare">
            <h3>{ "Compare protocols" }</h3>
            <p class="fine">{ CAVEAT }</p>
            <Select
                label="Workload"
                options={SelectOption::numbered(SCRIPTS.iter().map(|script| script.title))}
                value={form.script.to_string()}
                on_change={edit(|own, script| own.script = (script as usize).min(SCRIPTS.len() - 1))}
            />
            <p class="fine">{ SCRIPTS[form.script].caption }</p>
            <Select
                label="Size"
                options={(1..=FAULTY_MAX).map(size_option).collect::<Vec<_>>()}
                value={form.faulty.to_string()}
                on_change={edit(|own, faulty| own.faulty = faulty.clamp(1, FAULTY_MAX))}
            />
            { start_or_cancel_button("Compare", &task, move || request.clone()) }
            <p class="fine" role="status">{ status }</p>
            if let Some(reason) = phase.error() {
                <p class="lost" role="alert">{ format!("The protocols could not be compared: {reason}.") }</p>
            }
            if let Some(report) = report.filter(|report| !report.rows.is_empty()) {
                { results_table(&report.rows, &dispatcher) }
            }
        </section>
    }
}

fn size_option(faulty: u64) -> SelectOption {
    let label = match faulty {
        1 => "tolerating one faulty server".into(),
        _ => format!("tolerating {faulty} faulty servers"),
    };
    SelectOption::new(faulty.to_string(), label)
}

/// Renders a column for each protocol and a row for each measure, with the definitions below.
fn results_table(results: &[Row], dispatcher: &Dispatcher) -> Html {
    let columns: Vec<_> = results.iter().map(values).collect();
    html! {
        <div class="compared-frame">
            <table class="measured compared">
                <thead>
                    <tr>
                        <td />
                        { for results.iter().map(|result| column_header(result, dispatcher)) }
                    </tr>
                </thead>
                <tbody>
                    for (index, (label, definition)) in LABELS.into_iter().enumerate() {
                        <tr>
                            <th scope="row" title={definition}>{ label }</th>
                            { for columns.iter().map(|column| value_cell(column[index].as_ref())) }
                        </tr>
                    }
                </tbody>
            </table>
            <details>
                <summary>{ "How the metrics are defined" }</summary>
                <dl>
                    for (label, definition) in LABELS {
                        <Fact {label}>{ definition }</Fact>
                    }
                </dl>
            </details>
        </div>
    }
}

fn column_header(result: &Row, dispatcher: &Dispatcher) -> Html {
    let onclick = dispatcher.callback(RunAction::OpenFragment(result.link.clone()));
    html! {
        <th scope="col">
            <button type="button" class="link" title={format!("Open the run of {}", result.title)} {onclick}>
                { &result.title }
            </button>
            if let Some(property) = &result.broken {
                <p class="lost">{ format!("violates “{}”", property.replace('-', " ")) }</p>
            }
        </th>
    }
}

/// Returns a protocol's values, in the order of [`LABELS`].
fn values(row: &Row) -> [Option<String>; LABELS.len()] {
    let time = |us: Option<u64>| us.map(|us| grouped((us + 500) / 1_000) + " ms");
    let number = |unit, milli: Option<u64>| milli.map(|milli| format_value(unit, Milli(milli).to_f64()));
    [
        Some(grouped(row.servers)),
        Some(format!("{}/{}", row.answered, row.asked)),
        number(Unit::Share, row.in_time_milli),
        number(Unit::Count, row.own_messages_milli),
        number(Unit::Count, row.messages_milli),
        time(row.latency_p50_us),
        time(row.silence_us),
    ]
}

fn value_cell(value: Option<&String>) -> Html {
    match value {
        Some(value) => html! { <td class="value">{ value }</td> },
        None => html! { <td class="fine">{ "none" }</td> },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_service::Task;

    #[test]
    fn a_row_has_a_value_for_each_label() {
        let mut task =
            CompareProtocols::start(crate::protocols::catalogue(), Request { script: 0, faulty: 1, seed: 1 })
                .unwrap();
        task.advance();
        let raft = &task.report().rows[0];
        assert_eq!(raft.title, "Raft");
        assert_eq!(values(raft).map(Option::unwrap)[..3], ["3", "20/20", "100 %"]);
    }
}
