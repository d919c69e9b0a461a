//! The sales that the server has really made, recorded independently of its keys.

use super::state::{Client, Server};
use super::{Disk, Part, Retry, SERVER};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::keys::Keys;

/// An order: its client and its number.
pub(super) type OrderId = (NodeId, u32);

/// The sales so far. In an exploration it is rebuilt from the nodes before each step, so it need not be hashed.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// The orders for which the count of sales went up, less those that a disk has lost.
    sales: Keys,
    /// The server's count of sales at the last observation.
    sold: u32,
    /// The order that the server was working on at the last observation.
    in_work: Option<OrderId>,
    /// For each client, the last order for which it was told that it has a ticket.
    tickets: Vec<Option<u32>>,
    /// An order that the last step sold for the second time.
    pub(super) sold_again: Option<OrderId>,
    /// An acknowledged order that the last step showed to have no sale.
    pub(super) lost: Option<OrderId>,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<Retry>, actor: NodeId) {
        (self.sold_again, self.lost) = (None, None);
        self.tickets.resize(nodes.len(), None);
        match (nodes.cell(actor), nodes.disk_loss()) {
            (Cell::Up(Part::Server(server)), _) => self.observe_server(server),
            (Cell::Up(Part::Client(client)), _) => self.observe_client(actor, client),
            (Cell::Down(_), None) => {}
            (Cell::Down(disk), Some(_)) if actor == SERVER => self.roll_back(disk),
            // An order that a hanging disk had not written was never sent, so its number can safely be used again.
            (Cell::Down(_), Some((_, DiskLoss::Unwritten))) => {}
            // The client will use its numbers again, for other orders.
            (Cell::Down(_), Some(_)) => {
                self.sales.forget(actor);
                self.tickets[actor.index()] = None;
            }
        }
    }

    pub(super) fn refresh(&mut self, nodes: &Nodes<Retry>) {
        match nodes.cell(SERVER) {
            Cell::Up(Part::Server(server)) => {
                (self.sales, self.sold, self.in_work) = (server.keys.clone(), server.sold, in_work(server));
            }
            Cell::Down(disk) => self.roll_back(disk),
            Cell::Up(Part::Client(_)) => {}
        }
    }

    fn observe_server(&mut self, server: &Server) {
        if let Some((client, number)) = self.in_work.filter(|_| server.sold > self.sold) {
            self.sold_again = self.sales.remembers(client, number).then_some((client, number));
            self.sales.note(client, number);
        }
        (self.sold, self.in_work) = (server.sold, in_work(server));
    }

    fn observe_client(&mut self, id: NodeId, client: &Client) {
        let known = &mut self.tickets[id.index()];
        if let Some(number) = client.last_ticket.0.filter(|number| *known != Some(*number)) {
            *known = Some(number);
            self.lost = (!self.sales.has(id, number)).then_some((id, number));
        }
    }

    /// Keeps only what the server's disk still has. A sale and its key are one write, so they are lost together.
    fn roll_back(&mut self, disk: &Disk) {
        let (keys, sold) = match disk {
            Disk::Server(written) => written.clone(),
            _ => Default::default(),
        };
        let mut acknowledged =
            (0..).zip(&self.tickets).filter_map(|(at, number)| Some((NodeId(at), (*number)?)));
        self.lost = acknowledged
            .find(|&(client, number)| self.sales.has(client, number) && !keys.has(client, number));
        (self.sales, self.sold, self.in_work) = (keys, sold, None);
    }
}

fn in_work(server: &Server) -> Option<OrderId> {
    server.busy.line.front().map(|job| (job.client, job.number))
}
