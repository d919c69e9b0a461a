//! A panel with rows of values.

use super::{EMPTY, value};
use crate::state::{LayoutAction, RunAction, Scene, Selection};
use crate::ui::Section;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Lead, OperationView};
use std::borrow::Cow;
use yew::prelude::*;

/// The content of a table panel.
pub(super) struct Table<'a> {
    /// The heading.
    pub title: &'a str,
    /// The column headings.
    pub columns: &'a [Cow<'static, str>],
    /// The cells of each row. A row's first cell is its name: a peer, a key or an instance.
    pub rows: &'a [Vec<Phrase>],
    /// For each row, the event to jump to when the row's name is clicked. The slice may be empty.
    pub leads: &'a [Lead],
}

/// Renders a table, and highlights the cells that differ from those in the `previous` row of the same name.
pub(super) fn render(scene: &Scene, table: &Table<'_>, previous: Option<&[Vec<Phrase>]>) -> Html {
    let &Table { title, columns, rows, leads } = table;
    let links_to_operations = leads.iter().any(|lead| matches!(lead, Lead::Asked(_)));
    let operations = if links_to_operations { scene.session.borrow().operations() } else { Vec::new() };
    let is_numeric =
        |column| column > 0 && rows.iter().all(|row| row.get(column).is_some_and(Phrase::is_number));
    let classes: Vec<_> =
        (0..columns.len()).map(|column: usize| is_numeric(column).then_some("number")).collect();

    let render_row = |(index, row): (usize, &Vec<Phrase>)| {
        // Rows that share a name are matched in their order.
        let has_same_name = |other: &&Vec<Phrase>| other.first() == row.first();
        let position = rows[..index].iter().filter(has_same_name).count();
        let previous_row = previous.and_then(|rows| rows.iter().filter(has_same_name).nth(position));
        let previous_cell =
            |column: usize| previous.map(|_| previous_row.and_then(|row| row.get(column)).unwrap_or(&EMPTY));
        let onclick = leads.get(index).and_then(|lead| go_to_event(scene, lead, &operations));
        html! {
            <tr>
                if let Some(name) = row.first() {
                    { row_heading(scene, name, onclick) }
                }
                for (column, cell) in row.iter().enumerate().skip(1) {
                    <td class={classes.get(column).copied().flatten()}>{ value(scene, cell, previous_cell(column)) }</td>
                }
            </tr>
        }
    };
    html! {
        <Section title={title.to_owned()}>
            <div class="scroll" tabindex="0" role="group" aria-label={title.to_owned()}>
                <table class="values">
                    <thead>
                        <tr>
                            for (heading, class) in columns.iter().zip(&classes) {
                                <th scope="col" class={*class}>{ &**heading }</th>
                            }
                        </tr>
                    </thead>
                    <tbody>{ for rows.iter().enumerate().map(render_row) }</tbody>
                </table>
            </div>
            if rows.is_empty() {
                <p class="fine">{ "None." }</p>
            }
        </Section>
    }
}

fn row_heading(scene: &Scene, name: &Phrase, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <th scope="row">
            if let Some(onclick) = onclick {
                <button class="name" type="button" translate="no" {onclick}>{ name.say(scene.frame.roster()) }</button>
            } else {
                { value(scene, name, None) }
            }
        </th>
    }
}

/// Returns a callback that goes to the step at which an operation was invoked or a message was sent, and selects the message.
fn go_to_event(scene: &Scene, lead: &Lead, operations: &[OperationView]) -> Option<Callback<MouseEvent>> {
    match *lead {
        Lead::Asked(id) => {
            let operation = operations.iter().find(|operation| operation.id == id)?;
            Some(scene.dispatcher.callback(RunAction::Seek(operation.invoked_step)))
        }
        Lead::Told { step, to } => {
            let scene = scene.clone();
            Some(Callback::from(move |_| {
                let message = find_sent_message(&scene, step, to);
                scene.dispatcher.send(RunAction::Seek(step));
                if let Some(id) = message {
                    scene.dispatcher.send(LayoutAction::Select(Selection::Message(id)));
                }
            }))
        }
    }
}

/// Returns the first message that a step sent to a node.
fn find_sent_message(scene: &Scene, step: u64, to: NodeId) -> Option<MessageId> {
    let mut session = scene.session.borrow_mut();
    let sent = session.steps(step..step + 1).pop()?.sent;
    sent.into_iter().find(|id| session.message(*id).is_some_and(|message| message.to == to))
}
