//! Caches what a condition has read of each node, so that a step costs only the views that it can have changed.

use crate::base::id::NodeId;
use crate::run::any_world::AnyWorld;
use crate::run::session::{Answers, Session};
use crate::view::{Lens, NodeView, Rank};
use std::borrow::Cow;
use std::cell::OnceCell;

/// The views of a world's nodes, each built when it is first read.
#[derive(Clone, Default)]
pub(super) struct Views {
    roles: Vec<OnceCell<(Cow<'static, str>, Rank)>>,
    /// With panels, but without log entries. Each has the fingerprint of the node that it shows.
    details: Vec<OnceCell<(u64, NodeView)>>,
    answers: OnceCell<Answers>,
}

impl Views {
    pub(super) fn new(world: &dyn AnyWorld) -> Self {
        let count = world.roster().len();
        Self {
            roles: vec![OnceCell::new(); count],
            details: vec![OnceCell::new(); count],
            answers: OnceCell::new(),
        }
    }

    pub(super) fn role(&self, world: &dyn AnyWorld, node: NodeId) -> (&str, Rank) {
        let (role, rank) = self.roles[node.index()].get_or_init(|| {
            let view = world.node_view(node, &Lens::BARE);
            (view.role, view.rank)
        });
        (role, *rank)
    }

    pub(super) fn details(&self, world: &dyn AnyWorld, node: NodeId) -> &NodeView {
        let build =
            || (world.node_fingerprint(node), world.node_view(node, &Lens { panels: true, ..Lens::BARE }));
        &self.details[node.index()].get_or_init(build).1
    }

    pub(super) fn answers(&self, session: &Session) -> &Answers {
        self.answers.get_or_init(|| Answers::of(session))
    }

    /// Drops what the step that a world has just taken can have changed. The flags say what changes only at the node that acts.
    pub(super) fn advance(&mut self, world: &dyn AnyWorld, has_local_roles: bool, has_local_values: bool) {
        fn expire<T>(cells: &mut [OnceCell<T>], actor: Option<NodeId>, is_local: bool) {
            match actor {
                _ if !is_local => cells.fill_with(OnceCell::new),
                Some(actor) => cells[actor.index()] = OnceCell::new(),
                None => {}
            }
        }
        expire(&mut self.roles, world.actor(), has_local_roles);
        // Most steps, such as heartbeats, leave their node as it was. Hashing it costs far less than its panels.
        let has_changed = |node: &NodeId| {
            self.details[node.index()].get().is_some_and(|(own, _)| *own != world.node_fingerprint(*node))
        };
        let changed = world.actor().filter(|node| has_local_values && has_changed(node));
        expire(&mut self.details, changed, has_local_values);
        if let Some(answers) = self.answers.get_mut() {
            answers.observe(world);
        }
    }

    pub(super) fn clear(&mut self) {
        self.roles.fill_with(OnceCell::new);
        self.details.fill_with(OnceCell::new);
        self.answers.take();
    }
}
