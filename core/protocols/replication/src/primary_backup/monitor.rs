//! The monitor: it detects failures by heartbeats, and runs the view changes that choose the primary.

use super::message::Msg;
use super::state::{Book, Change, Monitor, Report, Timer, View};
use super::{Mode, PrimaryBackup, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Plays};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;
use std::cmp::Reverse;

/// Maximum number of times that the timeout of a view change is doubled.
const DOUBLINGS_MAX: u32 = 3;

impl Plays<Monitor> for PrimaryBackup {
    type Disk = Book;

    /// Starts the monitor. On its first start it begins a view at once; after a restart it first waits for heartbeats.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, book: Book) -> Monitor {
        let none = ServerSet::default();
        let mut m = Monitor { book, heard: none, settled: none, change: None, tries: 0 };
        self.watch(ctx, &mut m);
        if book.number > 0 {
            ctx.why(&rules::LISTENS, [], book.in_force.number);
            return m;
        }
        m.book.in_force.members = self.servers();
        ctx.why(&rules::BEGINS, [], self.servers());
        self.begin(ctx, &mut m, self.servers());
        m
    }

    fn durable(&self, m: &Monitor) -> Book {
        m.book
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, from: NodeId, msg: Msg) {
        match msg {
            Msg::Beat { view, known } => self.on_beat(ctx, m, from, view, known),
            Msg::Position { view, log_of, last } => {
                self.on_position(ctx, m, view, Report { server: from, view: log_of, last });
            }
            Msg::Ready { view } => self.on_ready(ctx, m, from, view),
            _ => {}
        }
    }

    /// Runs the monitor's periodic check of which servers it has heard from.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, _: Timer) {
        let view = m.book.in_force;
        let is_changing = m.change.is_some();
        let can_choose = |change: &Change| {
            change.chosen.is_none() && self.is_enough(view, change) && self.remote_ahead(change).is_none()
        };
        let can_choose = m.change.as_ref().is_some_and(can_choose);
        m.tries = if is_changing { m.tries.saturating_add(1) } else { 0 };
        let (heard, settled) = self.watch(ctx, m);
        if !is_changing && heard == view.members && settled == heard {
            return ctx.why(&rules::ALL_WELL, [], ());
        }
        if can_choose {
            return self.choose(ctx, m);
        }
        let (silent, new) = (view.members.minus(heard), heard.minus(view.members));
        if !self.can_tell(view, heard.and(view.members)) {
            return ctx.why(&rules::HEARS_TOO_FEW, [false], silent);
        }
        if !heard.is_empty() && heard.and(self.local_servers()).is_empty() {
            return ctx.why(&rules::STAYS_IN_REGION, [], heard);
        }
        let (next, waited) = (m.book.number.saturating_add(1), [!ctx.is_early()]);
        match () {
            () if is_changing || (silent.is_empty() && new.is_empty()) => {
                ctx.why(&rules::TRIES_AGAIN, waited, next);
            }
            () if silent.has(view.primary) => ctx.why(&rules::MISSES_PRIMARY, waited, (view.primary, next)),
            () if !silent.is_empty() => ctx.why(&rules::MISSES_BACKUP, waited, (silent, next)),
            () => ctx.why(&rules::TAKES_IN, [], (new, next)),
        }
        self.begin(ctx, m, heard);
    }
}

impl PrimaryBackup {
    /// Starts the next failure-detection period. Returns the sets `heard` and `settled` of the period that has ended, and clears them.
    fn watch(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor) -> (ServerSet, ServerSet) {
        let wait_us = self.silence_us << m.tries.min(DOUBLINGS_MAX);
        ctx.set_timer(Timer::Watch, wait_us, wait_us);
        (std::mem::take(&mut m.heard), std::mem::take(&mut m.settled))
    }

    /// Handles a heartbeat. If the sender is in the view in force but does not know that it is in force, the monitor tells it.
    fn on_beat(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, from: NodeId, view: u32, known: u32) {
        m.heard.insert(from);
        if self.reinstates(ctx, m, from, known) {
            return;
        }
        let View { number, primary, .. } = m.book.in_force;
        // View 0 means that the sender is between views.
        let is_settled = view == number && view > 0;
        if is_settled {
            m.settled.insert(from);
        }
        if is_settled && known < number && m.change.is_none() {
            ctx.why(&rules::REMINDS, [], (from, number));
            return ctx.send(from, Msg::InForce { view: number, primary });
        }
        ctx.why(&rules::HEARS, [], from);
    }

    /// Returns whether `members` are enough to choose the next primary: they include the primary of `view`, or so
    /// many members that one of them must have every acknowledged update. Under `async`, any one member is enough.
    fn can_tell(&self, view: View, members: ServerSet) -> bool {
        let needed = if self.mode == Mode::Async { 1 } else { view.members.count() - self.copies(view) };
        members.has(view.primary) || members.count() >= needed
    }

    /// Returns whether the reports are enough to choose a primary. A log of a view later than `view` is enough by
    /// itself, because that view's primary was chosen from enough reports.
    fn is_enough(&self, view: View, change: &Change) -> bool {
        let of_view = change.reports.iter().filter(|report| report.view == view.number);
        let members = of_view.map(|report| report.server).fold(ServerSet::default(), ServerSet::with);
        self.can_tell(view, members) || change.reports.iter().any(|report| report.view > view.number)
    }

    /// Returns a remote server that has reported a newer log than any local server has. Promoting a local server could then lose
    /// acknowledged writes.
    fn remote_ahead(&self, change: &Change) -> Option<NodeId> {
        let local = self.local_servers();
        let newest = change
            .reports
            .iter()
            .max_by_key(|report| (report.view, report.last, local.has(report.server)))?;
        (!local.has(newest.server)).then_some(newest.server)
    }

    /// Begins a view change: asks the servers in `asked` for their log positions.
    fn begin(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, asked: ServerSet) {
        m.book.number = m.book.number.saturating_add(1);
        m.change = Some(Change { asked, reports: vec![], chosen: None });
        ctx.mark_of(MarkKind::NewTerm, m.book.number.into());
        asked.iter().for_each(|server| ctx.send(server, Msg::Inquiry { view: m.book.number }));
    }

    /// Records a server's log position. Once all servers that were asked have replied, chooses a primary if the reports are enough.
    fn on_position(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, view: u32, report: Report) {
        let (in_force, number) = (m.book.in_force, m.book.number);
        let is_wanted = |change: &&mut Change| {
            let is_new = change.reports.iter().all(|known| known.server != report.server);
            view == number && change.chosen.is_none() && change.asked.has(report.server) && is_new
        };
        let Some(change) = m.change.as_mut().filter(is_wanted) else {
            return ctx.why(&rules::IGNORES_ANSWER, [false], report.server);
        };
        change.reports.push(report);
        if change.reports.len() < change.asked.count() {
            ctx.why(&rules::NOTES, [], (report.server, report.last));
        } else if self.is_enough(in_force, change) {
            self.choose(ctx, m);
        } else {
            ctx.why(&rules::CANT_TELL, [false], in_force.number);
        }
    }

    /// Appoints the local server with the newest log as the next primary: the log of the latest view wins, and then
    /// the longest log (Liskov and Cowling 2012 §4.2). In a tie, the current primary stays.
    fn choose(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor) {
        let (view, number) = (m.book.in_force, m.book.number);
        let Some(change) = &mut m.change else { return };
        if let Some(remote) = self.remote_ahead(change) {
            return ctx.why(&rules::STAYS_IN_REGION, [], ServerSet::only(remote));
        }
        let mut local = change.reports.iter().filter(|report| self.local_servers().has(report.server));
        let much = |report: &Report| (report.view, report.last);
        let rank = |report: &&Report| (much(report), report.server == view.primary, Reverse(report.server));
        let most = local.clone().max_by_key(rank);
        let next = if self.picks_any { local.next() } else { most };
        let (Some(&next), Some(most)) = (next, most) else { return };
        let values = (next.server, next.last, number);
        match () {
            () if self.picks_any => ctx.why(&rules::TAKES_ANY, [much(&next) == much(most)], values),
            () if next.server == view.primary && view.number > 0 => ctx.why(&rules::KEEPS, [true], values),
            () => ctx.why(&rules::CHOOSES, [true], values),
        }
        let members = change.reports.iter().map(|report| report.server);
        let members = members.fold(ServerSet::default(), ServerSet::with);
        change.chosen = Some(View { number, primary: next.server, members });
        ctx.send(next.server, Msg::Lead { view: number, members });
    }

    /// Handles the report that all members have the next primary's log: records the view on disk, and announces that
    /// it is in force (Lamport et al. 2009).
    fn on_ready(&self, ctx: &mut Ctx<'_, Self>, m: &mut Monitor, from: NodeId, number: u32) {
        let chosen = m.change.as_ref().and_then(|change| change.chosen);
        let Some(view) = chosen.filter(|view| (view.number, view.primary) == (number, from)) else {
            return ctx.why(&rules::IGNORES_ANSWER, [false], from);
        };
        m.book.in_force = view;
        (m.change, m.tries) = (None, 0);
        self.watch(ctx, m);
        ctx.why(&rules::PUTS_IN_FORCE, [], (from, number));
        view.members.iter().for_each(|server| ctx.send(server, Msg::InForce { view: number, primary: from }));
    }
}
