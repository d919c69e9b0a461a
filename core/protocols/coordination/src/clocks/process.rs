//! The handlers of a process: local events, sends, receives and causal broadcast.

use super::message::Msg;
use super::state::{Did, EVENTS_MAX, Event, Hybrid, KEPT_BACK_MAX, Post, Process, Word};
use super::{Clocks, rules};
use playground_engine::id::NodeId;
use playground_engine::param::Choice;
use playground_engine::protocol::{Ctx, Operation, Outcome};
use playground_engine::time::LocalTime;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::trace::MarkKind;

/// The event that sent a message, with its timestamps.
struct Heard<'a> {
    from: NodeId,
    event: u32,
    lamport: u32,
    vector: &'a VectorClock,
    hybrid: Hybrid,
}

impl Clocks {
    /// Records an event, advances all three clocks, and returns the event. `heard` is the send event if this event receives a message.
    fn happen<'p>(
        &self,
        ctx: &mut Ctx<'_, Self>,
        process: &'p mut Process,
        did: Did,
        heard: Option<&Heard<'_>>,
    ) -> &'p Event {
        let (me, wall, disk) = (ctx.me(), ctx.clock(), &mut process.disk);
        let missing = if self.takes_missing_for_much { u32::MAX } else { 0 };
        let compared = heard.map(|heard| heard.vector.compare_where_missing_is(&disk.vector, missing));
        if heard.is_some() || !self.ticks_when_told {
            disk.lamport = disk.lamport.max(heard.map_or(0, |heard| heard.lamport)).saturating_add(1);
        }
        if let Some(heard) = heard.filter(|_| !self.forgets_others) {
            disk.vector.merge(heard.vector);
        }
        disk.hybrid = disk.hybrid.next(wall, heard.map(|heard| heard.hybrid));
        if self.counts_in_time {
            let Hybrid { time, count } = disk.hybrid;
            disk.hybrid = Hybrid { time: LocalTime(time.0.saturating_add(count.into())), count: 0 };
        }
        process.events.push(Event {
            number: disk.vector.tick(me),
            did,
            cause: heard.map(|heard| (heard.from, heard.event)),
            compared,
            lamport: disk.lamport,
            vector: disk.vector.clone(),
            hybrid: disk.hybrid,
            wall,
        });
        process.events.drain(..process.events.len().saturating_sub(EVENTS_MAX));
        &process.events[process.events.len() - 1]
    }

    fn work(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process) {
        let lamport = self.happen(ctx, process, Did::Worked, None).lamport;
        ctx.why(&rules::WORKS, [], lamport);
    }

    fn tell(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, other: NodeId) -> bool {
        if other == ctx.me() || other.index() >= self.n {
            ctx.why(&rules::TALKS_TO_ITSELF, [], ());
            return false;
        }
        let Event { number: event, lamport, vector, hybrid, .. } =
            self.happen(ctx, process, Did::Sent, None).clone();
        ctx.why(&rules::TELLS, [], (other, lamport));
        ctx.send(other, Msg::Tell { event, lamport, vector, hybrid });
        true
    }

    /// Broadcasts a post, with the vector of the posts delivered before it.
    fn post(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, word: Word) {
        let Event { number: event, lamport, vector, hybrid, .. } =
            self.happen(ctx, process, Did::Sent, None).clone();
        let me = ctx.me();
        let number = process.disk.seen.tick(me);
        process.disk.read.push((me, number, word));
        trim_read(process, 1);
        ctx.why(&rules::POSTS, [], word);
        ctx.mark(MarkKind::Decided);
        let seen = process.disk.seen.clone();
        let msg = Msg::Post { event, lamport, vector, hybrid, seen, word };
        for other in (0..self.n).map(NodeId::at).filter(|other| *other != me) {
            ctx.send(other, msg.clone());
        }
    }

    pub(super) fn on_command(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, operation: &Operation) {
        let arg = operation.args.first().copied().unwrap_or(0);
        let is_done = match operation.operation {
            0 => {
                self.work(ctx, process);
                true
            }
            1 => self.tell(ctx, process, NodeId(arg as u16)),
            _ => {
                self.post(ctx, process, Word::at(arg));
                true
            }
        };
        ctx.returned(operation.id, if is_done { Outcome::Ok(vec![]) } else { Outcome::Fail });
    }

    /// Performs a random local event, send or broadcast.
    pub(super) fn on_random_event(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process) {
        match ctx.choose(6) {
            0 | 1 => self.work(ctx, process),
            2..=4 => {
                let other = (ctx.me().index() + 1 + ctx.choose(self.n as u32 - 1) as usize) % self.n;
                self.tell(ctx, process, NodeId::at(other));
            }
            _ => {
                let word = Word::at(u64::from(ctx.choose(Word::ALL.len() as u32)));
                self.post(ctx, process, word);
            }
        }
        ctx.pace((), self.whim_us);
    }

    pub(super) fn on_receive(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, from: NodeId, msg: Msg) {
        let (Msg::Tell { event, lamport, ref vector, hybrid }
        | Msg::Post { event, lamport, ref vector, hybrid, .. }) = msg;
        let heard = Heard { from, event, lamport, vector, hybrid };
        let now = self.happen(ctx, process, Did::Heard, Some(&heard));
        let (lamport, relation) = (now.lamport, now.compared.unwrap_or(Relation::Equal));
        match now.number {
            _ if self.forgets_others => ctx.why(&rules::HEARS_IN_VAIN, [], (from, event)),
            1 => ctx.why(&rules::HEARS_FIRST, [], (from, event, lamport)),
            _ => ctx.why(&rules::HEARS, [], (from, event, relation, lamport)),
        }
        if let Msg::Post { seen, word, .. } = msg {
            self.on_post(ctx, process, Post { from, seen, word });
        }
    }

    /// Delivers or buffers a post. A delivery may release buffered posts.
    fn on_post(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, post: Post) {
        if post.seen.get(post.from) <= process.disk.seen.get(post.from) || process.kept_back.contains(&post) {
            return ctx.why(&rules::COMES_TWICE, [], (post.word, post.from));
        }
        if !self.reads_at_once && !is_next(&process.disk.seen, &post) {
            ctx.why(&rules::KEEPS_BACK, [false], (post.word, post.from));
            ctx.mark(MarkKind::Lost);
            process.kept_back.push(post);
            if process.kept_back.len() > KEPT_BACK_MAX {
                let oldest = process.kept_back.remove(0);
                ctx.why(&rules::DROPS_OLDEST, [], (oldest.word, oldest.from));
            }
            return;
        }
        ctx.why(&rules::READS, [is_next(&process.disk.seen, &post)], (post.word, post.from));
        let read_before = process.disk.read.len();
        read(ctx, process, &post);
        while let Some(at) = process.kept_back.iter().position(|post| is_next(&process.disk.seen, post)) {
            let kept = process.kept_back.remove(at);
            ctx.why(&rules::RELEASES, [true], (kept.word, post.word));
            read(ctx, process, &kept);
        }
        trim_read(process, process.disk.read.len() - read_before);
    }
}

/// Returns whether a post can be delivered: every post that it depends on, including its sender's previous post, has been delivered
/// (1991 §5.1, step 2).
fn is_next(seen: &VectorClock, post: &Post) -> bool {
    post.seen.iter().all(|(node, count)| count <= seen.get(node) + u32::from(node == post.from))
}

fn read(ctx: &mut Ctx<'_, Clocks>, process: &mut Process, post: &Post) {
    let number = post.seen.get(post.from);
    ctx.mark_of(MarkKind::Decided, u64::from(post.from.0) << 32 | u64::from(number));
    process.disk.seen.set(post.from, number);
    process.disk.read.push((post.from, number, post.word));
}

/// Forgets old posts, but none of those read in this step: the checker must see each of them.
fn trim_read(process: &mut Process, read_now: usize) {
    let read = &mut process.disk.read;
    read.drain(..read.len().saturating_sub(EVENTS_MAX.max(read_now)));
}
