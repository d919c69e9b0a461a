//! Dense runs: a few competing requests, and a chance of a fault at every moment of change.
//!
//! Mistakes in quorum protocols need several rounds that each reach only some nodes. Independent losses seldom give that. So a
//! fault hits the node that has just acted, or a whole subset of the messages that it has just sent. Likewise, a
//! delayed message often arrives just when its receiver has moved on.

use super::swarm::allowed_draws;
use super::{Action, Mix, RandomRun, is_routine, with_default_key};
use crate::faults::{Draw, Generator, is_leading, nodes_where};
use crate::search::FaultKind;
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::protocol::OperationKind;
use playground_engine::time::MS;
use playground_engine::view::MarkKind;

/// Step limit for the warm-up, and separately for the main loop, of a dense run (one that may inject a fault after every step).
const STEPS_MAX: u64 = 1_000;
/// Maximum number of client requests in a `Style::Dense` run.
const REQUESTS_MAX: u64 = 13;
/// The system is considered warmed up after this many consecutive steps without new coverage.
const WARM_STEPS: u64 = 12;
/// Per-step fault probabilities from which a run picks, in thousandths: for message faults here, and for node faults in `NODE_CHANCES`.
const MESSAGE_CHANCES: [u16; 4] = [200, 400, 600, 750];
const NODE_CHANCES: [u16; 4] = [20, 50, 100, 200];
/// Extra probability of a message fault, in thousandths, in runs that restrict faults to certain message types.
const CHOSEN_KIND_CHANCE: u16 = 200;
/// Probability of issuing a client request immediately after a reply or an election, in thousandths.
const PROMPT_REQUEST_CHANCE: u16 = 500;
/// Probabilities, in thousandths, of delivering a delayed message right after its receiver restarts, broadcasts, or takes another
/// non-background step, respectively.
const RELEASE_CHANCES: [u16; 3] = [600, 400, 100];
/// Base limit on the number of non-background steps in a `Style::Dense` run. Each run multiplies it by 1, 2, 4 or 8.
const NOTABLE_STEPS_MIN: u64 = 32;
/// Upper bound on normal message latency, in microseconds. The system counts as idle if no event is due within this time.
const USUAL_LATENCY_US: u64 = 25 * MS;

/// A message in flight, with its sender, its receiver and its kind.
type Flight = (MessageId, (NodeId, NodeId, u8));

/// Randomly chosen parameters and current state of a dense run: one that may inject a fault after every step.
struct Dense {
    /// The fault kinds enabled in this run, each with its base probability per step, in thousandths.
    chances: Vec<(FaultKind, u16)>,
    /// Maximum number of existing faults to repair before injecting a new node fault.
    repairs: u32,
    requests_left: u8,
    /// Per-step probability of a client request while no event is due within `USUAL_LATENCY_US`, in thousandths.
    quiet_permille: u16,
    /// Probability that a request after the initial writes is a read, in thousandths.
    read_permille: u16,
    /// Bit mask of the message types that faults may affect; `None` for all. Limiting the types makes the same protocol phase fail repeatedly.
    hit_kinds: Option<u32>,
    /// The last message that has been considered for a fault.
    last_message: MessageId,
    /// The messages that the run has delayed.
    delayed: Vec<MessageId>,
}

impl Dense {
    /// Returns the probability, in thousandths, of injecting `fault` after a step that sent `sent` messages of type `kind`.
    /// Broadcasts are favoured, because they begin a protocol phase.
    fn chance(&self, (fault, chance): (FaultKind, u16), sent: usize, kind: u8, is_notable: bool) -> u16 {
        let is_broadcast = sent > 1 && is_notable;
        match (hits_messages(fault), self.hit_kinds) {
            (false, _) if is_broadcast => chance * 3,
            (false, _) => chance * u16::from(is_notable),
            (true, _) if sent == 0 => 0,
            (true, Some(kinds)) => (chance + CHOSEN_KIND_CHANCE) * u16::from(kinds >> (kind % 32) & 1 == 1),
            (true, None) if is_broadcast => chance,
            (true, None) => chance / if fault == FaultKind::Drop { 6 } else { 3 },
        }
    }
}

impl RandomRun<'_> {
    pub(super) fn dense(&mut self) -> bool {
        // Some systems serve nothing before they have a leader.
        let is_fresh = self.plan.parent.is_none();
        // A program without requests may do all its work while it starts.
        let serves = self.plan.mix != Mix::Test || !self.start.operations.is_empty();
        if is_fresh
            && serves
            && self.random.below(4) > 0
            && self.run_on(STEPS_MAX, |run| run.quiet_steps() >= WARM_STEPS)
        {
            return true;
        }
        let mut dense = self.draw_dense();
        let first_updates = if is_fresh { self.random.between(1, 3) } else { 0 };
        for _ in 0..first_updates {
            let gap = self.random.below(2) * self.random.below(12);
            if self.request(&mut dense, OperationKind::Write) || (0..gap).any(|_| self.dense_step(&mut dense))
            {
                return true;
            }
        }
        let doublings = self.random.below(if self.plan.mix == Mix::Test { 3 } else { 4 });
        let notable_max = self.notable_steps + (NOTABLE_STEPS_MIN << doublings);
        let last = self.session.present() + STEPS_MAX;
        let (mut quiet_steps, patience) = (0, self.swarm.patience);
        while self.notable_steps < notable_max
            && quiet_steps < patience
            && self.session.present() < last.min(self.start.last)
        {
            let (now, next) = (self.session.now(), self.session.next_at());
            let is_quiet = next.is_none_or(|next| next > now.after(USUAL_LATENCY_US));
            let is_prompt =
                [MarkKind::Operation, MarkKind::Elected].iter().any(|own| self.session.is_marked(*own));
            let chance = match () {
                () if is_prompt => PROMPT_REQUEST_CHANCE,
                () if is_quiet => dense.quiet_permille,
                () => dense.quiet_permille / 10,
            };
            let is_reached = if dense.requests_left > 0 && (next.is_none() || self.random.permille(chance)) {
                let kind = if self.random.permille(dense.read_permille) {
                    OperationKind::Read
                } else {
                    OperationKind::Write
                };
                self.request(&mut dense, kind)
            } else if next.is_some() {
                self.dense_step(&mut dense)
            } else {
                break;
            };
            if is_reached {
                return true;
            }
            quiet_steps =
                if is_routine(self.session) && dense.requests_left == 0 { quiet_steps + 1 } else { 0 };
        }
        false
    }

    fn draw_dense(&mut self) -> Dense {
        let (kinds, random) = (&self.plan.kinds, &mut self.random);
        let certain = random.below(kinds.len() as u32) as usize;
        let chances = kinds.iter().enumerate().filter_map(|(index, kind)| {
            let chances = if hits_messages(*kind) { MESSAGE_CHANCES } else { NODE_CHANCES };
            (index == certain || random.below(kinds.len().max(5) as u32) < 2)
                .then(|| (*kind, chances[random.below(4) as usize]))
        });
        Dense {
            chances: chances.collect(),
            repairs: random.below(4),
            requests_left: random.between(2, REQUESTS_MAX) as u8,
            quiet_permille: 600 >> (2 * random.below(3)),
            read_permille: 250 * random.between(1, 3) as u16,
            hit_kinds: (random.below(2) == 0).then(|| random.below(u32::MAX)),
            last_message: self.session.messages_in_flight().last().map_or(MessageId(0), |(id, _)| *id),
            delayed: vec![],
        }
    }

    fn dense_step(&mut self, dense: &mut Dense) -> bool {
        self.run_on(1, |_| false) || self.disturb(dense)
    }

    fn request(&mut self, dense: &mut Dense, kind: OperationKind) -> bool {
        dense.requests_left = dense.requests_left.saturating_sub(1);
        let frame = self.session.search_frame();
        if self.plan.mix != Mix::Test {
            // If several nodes believe that they lead, each should be asked.
            let leaders = nodes_where(&frame, &is_leading);
            self.victim =
                leaders.get(self.random.below(leaders.len() as u32) as usize).copied().or(self.victim);
            return self.act(Action::Operation) || self.disturb(dense);
        }
        let of_kind = self.operations_of(kind);
        let mut generator = Generator::new(self.session, &frame, &mut self.random);
        let operation = generator.pick(if of_kind.is_empty() { &self.start.operations } else { &of_kind });
        let Some(request) = operation.and_then(|operation| generator.request(operation, None)) else {
            return false;
        };
        let request =
            if self.random.below(8) > 0 { with_default_key(self.session, request) } else { request };
        self.apply(request) || self.disturb(dense)
    }

    /// Randomly injects faults at the node that has just acted, or into the messages that the node has just sent.
    fn disturb(&mut self, dense: &mut Dense) -> bool {
        let Some(actor) = self.session.actor() else { return false };
        let flights = self.session.messages_in_flight();
        let is_new = |(id, (from, ..)): &&Flight| id.0 > dense.last_message.0 && *from == actor;
        let sent = Vec::from_iter(flights.iter().filter(is_new).map(|(id, _)| *id));
        dense.last_message = sent.last().copied().unwrap_or(dense.last_message);
        let is_notable = !is_routine(self.session);
        let sent_kind =
            flights.iter().find(|(id, _)| sent.first() == Some(id)).map_or(0, |(_, (.., kind))| *kind);
        let first = self.random.below(dense.chances.len() as u32) as usize;
        let mut in_turn = dense.chances.iter().cycle().skip(first).take(dense.chances.len());
        let hit = in_turn
            .find(|fault| self.random.permille(dense.chance(**fault, sent.len(), sent_kind, is_notable)));
        let is_broadcast = sent.len() > 1;
        let mut commands = match hit {
            Some((kind, _)) if hits_messages(*kind) => self.message_faults(*kind, sent),
            Some((kind, _)) => self.node_faults(dense, *kind, actor),
            None => vec![],
        };
        let moments = [commands.contains(&Command::Restart(actor)), is_broadcast, is_notable];
        let release_chance =
            moments.iter().position(|has_come| *has_come).map_or(0, |at| RELEASE_CHANCES[at]);
        let is_late_copy = |id: &MessageId| {
            self.copies
                .iter()
                .any(|(original, copy)| copy == id && flights.iter().all(|(own, _)| own != original))
        };
        let is_due = |(id, (from, to, _)): &&Flight| {
            *to == actor
                && if self.copies.is_empty() { dense.delayed.contains(id) } else { is_late_copy(id) }
                && !self.session.keeps_order(*from, *to)
                && self.random.permille(release_chance)
        };
        let released = Vec::from_iter(flights.iter().filter(is_due).map(|(id, _)| Command::Deliver(*id)));
        dense.delayed.extend(commands.iter().filter_map(|command| match command {
            Command::Delay { message, .. } => Some(*message),
            _ => None,
        }));
        commands.extend(released);
        commands.into_iter().any(|command| self.apply(command))
    }

    /// Returns commands that apply the fault `kind` to a random non-empty subset of `sent`. All subset sizes are equally likely.
    fn message_faults(&mut self, kind: FaultKind, mut sent: Vec<MessageId>) -> Vec<Command> {
        for _ in 0..self.random.below(sent.len() as u32) {
            sent.remove(self.random.below(sent.len() as u32) as usize);
        }
        let faults = sent.into_iter().flat_map(|message| {
            let magnitude = self.random.between(6, 11);
            let delay =
                Command::Delay { message, by_us: self.random.between(MS << magnitude >> 1, MS << magnitude) };
            match kind {
                FaultKind::Drop => vec![Command::Drop(message)],
                FaultKind::Copy => vec![Command::Duplicate(message), delay],
                _ => vec![delay],
            }
        });
        faults.collect()
    }

    /// Returns commands that may repair earlier faults, and then inject the fault `kind` at `node`.
    /// Sometimes adds a second kind of fault, because some bugs need two at once, such as a partition and a slow clock.
    fn node_faults(&mut self, dense: &Dense, kind: FaultKind, node: NodeId) -> Vec<Command> {
        let frame = self.session.search_frame();
        let mut generator = Generator::new(self.session, &frame, &mut self.random);
        let mut commands = Vec::from_iter((0..dense.repairs).filter_map(|_| generator.repair()));
        let others =
            dense.chances.iter().map(|(own, _)| *own).filter(|own| *own != kind && !hits_messages(*own));
        let second = generator.pick(&Vec::from_iter(others)).filter(|_| generator.one_in(3));
        for kind in [kind].into_iter().chain(second) {
            let draws = allowed_draws(&[kind], self.plan.mix);
            commands
                .extend(generator.draw(Draw::AtNode(&[node], &Draw::OneOf(&draws))).into_iter().flatten());
        }
        commands
    }
}

const fn hits_messages(kind: FaultKind) -> bool {
    matches!(kind, FaultKind::Drop | FaultKind::Delay | FaultKind::Copy)
}
