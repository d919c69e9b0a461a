//! Formats requests and their answers. The text is built on demand, so it costs runs and searches nothing.

use super::{Session, sentence};
use crate::base::id::{NodeId, OperationId};
use crate::base::member::MemberKind;
use crate::base::operation::Operation;
use crate::view::{Fact, Kept, Lens, OperationView, Panel, Status};

const LABEL: &str = "last answer";

impl Session {
    /// Returns the latest answer at `node`: the id of its request, and its text. Returns `None` unless the system is a program.
    #[doc(hidden)]
    pub fn last_answer(&self, node: NodeId) -> Option<(OperationId, String)> {
        self.world.last_answer(node).map(|(operation, text)| (operation.id, self.with_story_names(text)))
    }

    /// Returns the text of the answer to a program's request; `None` if there is no answer by the current step.
    #[doc(hidden)]
    pub fn worded_answer(&self, id: OperationId) -> Option<String> {
        self.names.with_story_names(self.world.worded_answer(id))
    }

    /// Returns a panel with the last answer at a client or at a program's node; `None` if there is no answer, or the node has crashed.
    #[doc(hidden)]
    pub fn answer_panel(&self, node: NodeId) -> Option<Panel> {
        let (operation, text) = self.world.last_answer(node).or_else(|| self.recorded_answer(node))?;
        let call = sentence::call(operation.operation, &operation.args, self.meta().operations);
        let fact = Fact::new(LABEL, self.with_story_names(format!("{call}: {text}")));
        (self.world.kernel().status(node) != Status::Crashed)
            .then(|| Panel::facts("Requests", Kept::Volatile, [fact]))
    }

    /// Returns the latest completed operation of a Rust protocol's client, and its outcome as text.
    /// Returns `None` if the client's own panels already show the answer.
    fn recorded_answer(&self, node: NodeId) -> Option<(Operation, String)> {
        let meta = self.world.meta();
        if meta.is_program() || self.world.roster().get(node.index())?.kind != MemberKind::Client {
            return None;
        }
        let has_answer = |panel: &Panel| match panel {
            Panel::Facts { title, facts, .. } => {
                title.eq_ignore_ascii_case(LABEL) || facts.iter().any(|fact| fact.label == LABEL)
            }
            _ => false,
        };
        if self.world.node_view(node, &Lens { panels: true, ..Lens::BARE }).panels.iter().any(has_answer) {
            return None;
        }
        let entries = self.current_branch().operations.iter().filter(|entry| entry.node == node);
        let answers = entries.filter_map(|entry| {
            let (_, step, outcome) = entry.returned.as_ref()?;
            (*step <= self.world.step()).then_some((*step, &entry.operation, outcome))
        });
        let (_, operation, outcome) = answers.max_by_key(|(step, ..)| *step)?;
        Some((operation.clone(), sentence::outcome(outcome, operation.operation, meta.operations)))
    }

    /// Formats an operation for a sentence: `look up key 54`, where [`OperationView::call`] is `lookup 54`.
    #[doc(hidden)]
    pub fn operation_phrase(&self, view: &OperationView) -> String {
        let mut operations = self.current_branch().operations.iter().map(|entry| &entry.operation);
        match operations.find(|operation| operation.id == view.id) {
            Some(operation) => self.with_story_names(sentence::call(
                operation.operation,
                &operation.args,
                self.meta().operations,
            )),
            None => view.call.clone(),
        }
    }
}
