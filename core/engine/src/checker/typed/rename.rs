//! Renames the nodes in a protocol's typed values, for symmetry reduction.

use super::Typed;
use crate::base::fingerprint::Fingerprint;
use crate::base::id::NodeId;
use crate::checker::model::{Call, ReturnedShares};
use crate::checker::network;
use crate::checker::parts::Parts;
use crate::checker::state::share_of_local;
use crate::checker::table::Event;
use crate::protocol::{Cell, Nodes, Part, Protocol, Renaming};
use crate::world::{Handled, Local, NodeEvent};

impl<P: Protocol> Typed<P> {
    pub(super) fn renamed_local_hash(&self, node: NodeId, local: &Local<P>, names: &Renaming) -> u64 {
        let renamed = self.rename_local(local, names);
        self_check!(
            Fingerprint::of(local) == Fingerprint::of(&self.rename_local(&renamed, &names.inverse())),
            "renaming a node of “{}” and back changes it",
            P::META.slug
        );
        Fingerprint::of(&(names.of(node), &renamed))
    }

    pub(super) fn renamed_envelope_hash(
        &self,
        (from, to): (NodeId, NodeId),
        msg: &P::Msg,
        names: &Renaming,
    ) -> u64 {
        let renamed = self.rename_msg(msg, names);
        self_check!(
            Fingerprint::of(msg) == Fingerprint::of(&self.rename_msg(&renamed, &names.inverse())),
            "renaming a message of “{}” and back changes it",
            P::META.slug
        );
        Fingerprint::of(&(names.of(from), names.of(to), &renamed))
    }

    pub(super) fn rename_ghost(&self, ghost: &P::Ghost, names: &Renaming) -> P::Ghost {
        let mut renamed = ghost.clone();
        (P::CHECKS.rename)(&self.protocol, Part::Ghost(&mut renamed), names);
        renamed
    }

    pub(super) fn rename_nodes(&self, nodes: &Nodes<P>, names: &Renaming) -> Nodes<P> {
        let mut renamed = nodes.clone();
        for (old, cell) in nodes.iter() {
            let mut cell = cell.clone();
            self.rename_cell(&mut cell, names);
            renamed.cells[names.of(old).index()] = cell;
        }
        renamed
    }

    pub(super) fn run_renamed_handler(
        &mut self,
        call: Call<'_>,
        names: &Renaming,
        parts: &Parts,
    ) -> ReturnedShares {
        let me = names.of(call.node);
        let local = &self.locals[call.local as usize];
        let renamed = self.rename_local(local, names);
        let msg;
        let event = match call.event {
            Event::Message(id) => {
                msg = self.rename_msg(&self.messages[id as usize], names);
                NodeEvent::Message(names.of(parts.envelope(id).from), &msg)
            }
            Event::Timer(at) => {
                let mut timer = local.timers[at as usize];
                (P::CHECKS.rename)(&self.protocol, Part::Timer(&mut timer), names);
                let at = renamed.timers.iter().position(|other| *other == timer);
                NodeEvent::Timer(at.expect("a renamed timer is among the renamed timers"))
            }
            Event::Restart => NodeEvent::Restart,
            Event::Crash | Event::Ask(..) => call.command.map_or(NodeEvent::Crash, NodeEvent::Invoked),
        };
        let Handled { local, sent, asked, .. } = self.sandbox.attempt(me, &renamed, &event, call.answers);
        let share = |(to, msg): &(NodeId, P::Msg)| (*to, network::share_of(Fingerprint::of(&(me, *to, msg))));
        let local = share_of_local(Fingerprint::of(&(me, &local)));
        ReturnedShares { local, sent: sent.iter().map(share).collect(), asked }
    }

    fn rename_cell(&self, cell: &mut Cell<P::State, P::Durable>, names: &Renaming) {
        match cell {
            Cell::Up(state) => (P::CHECKS.rename)(&self.protocol, Part::State(state), names),
            Cell::Down(durable) => (P::CHECKS.rename)(&self.protocol, Part::Durable(durable), names),
        }
    }

    fn rename_local(&self, local: &Local<P>, names: &Renaming) -> Local<P> {
        let mut renamed = local.clone();
        self.rename_cell(&mut renamed.cell, names);
        renamed
            .timers
            .iter_mut()
            .for_each(|timer| (P::CHECKS.rename)(&self.protocol, Part::Timer(timer), names));
        renamed.timers.sort_by_cached_key(Fingerprint::of);
        renamed
    }

    fn rename_msg(&self, msg: &P::Msg, names: &Renaming) -> P::Msg {
        let mut renamed = msg.clone();
        (P::CHECKS.rename)(&self.protocol, Part::Msg(&mut renamed), names);
        renamed
    }
}
