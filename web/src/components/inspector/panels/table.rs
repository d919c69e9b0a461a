//! Rows of values.

use super::{NOTHING, table, value};
use crate::inspect::panel;
use crate::scene::{Intent, Scene, Selection};
use crate::tag::{asks, button, tag};
use playground_core::value::{Phrase, Say};
use playground_core::view::{Lead, OperationView};
use yew::prelude::*;

/// Rows, and where they lead to.
pub(super) struct Rows<'a> {
    pub(super) scene: &'a Scene,
    pub(super) rows: &'a [Vec<Phrase>],
    pub(super) leads: &'a [Lead],
}

impl Rows<'_> {
    /// The operations of the run, if rows lead to any.
    fn operations(&self) -> Vec<OperationView> {
        let is_any = self.leads.iter().any(|lead| matches!(lead, Lead::Asked(_)));
        if is_any { self.scene.session.look().operations() } else { vec![] }
    }

    /// The name of a row, in its first cell: its peer, key or instance. It leads to where the row does.
    fn head(&self, at: usize, name: &Phrase, operations: &[OperationView]) -> Html {
        let head = tag("th").set("scope", "row");
        let go = match self.leads.get(at) {
            Some(Lead::Asked(id)) => operations
                .iter()
                .find(|operation| operation.id == *id)
                .map(|operation| asks(&self.scene.intent, Intent::Seek(operation.invoked_step))),
            Some(Lead::Told { step, to }) => {
                let (scene, step, to) = (self.scene.clone(), *step, *to);
                Some(Callback::from(move |_: MouseEvent| {
                    let message = {
                        let mut session = scene.session.look();
                        let sent = session.steps(step..step + 1).pop().map_or(vec![], |step| step.sent);
                        sent.into_iter().find(|id| session.message(*id).is_some_and(|sent| sent.to == to))
                    };
                    scene.intent.emit(Intent::Seek(step));
                    if let Some(id) = message {
                        scene.intent.emit(Intent::Select(Selection::Message(id)));
                    }
                }))
            }
            None => None,
        };
        match go {
            Some(go) => head.put(button("name", go).text(name.say(self.scene.frame.roster()))).done(),
            None => head.put(value(self.scene, name, None)).done(),
        }
    }
}

pub(super) fn draw(
    title: &'static str,
    columns: &[&'static str],
    own: Rows<'_>,
    old: Option<&[Vec<Phrase>]>,
) -> Html {
    let operations = own.operations();
    let is_number = |at: &usize| own.rows.iter().all(|row| row.get(*at).is_some_and(Phrase::is_number));
    let numbers = (1..columns.len()).filter(is_number).fold(0, |numbers, at| numbers | 1 << at);
    let body = own.rows.iter().enumerate().map(|(nth, row)| {
        let was = old.and_then(|old| old.iter().find(|other| other.first() == row.first()));
        let cells = row.iter().enumerate().map(|(at, cell)| {
            let was = was.and_then(|was| was.get(at)).unwrap_or(&NOTHING);
            match at {
                0 => own.head(nth, cell, &operations),
                _ => tag("td")
                    .set_if(numbers >> at & 1 == 1, "class", "number")
                    .put(value(own.scene, cell, old.map(|_| was)))
                    .done(),
            }
        });
        tag("tr").all(cells).done()
    });
    panel(title, vec![table(title, "values", (columns, numbers), body.collect()).done()])
}
