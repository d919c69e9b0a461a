//! A node's handlers: it pushes, pulls and receives updates.

use super::message::Msg;
use super::state::{Interest, Item, Known, Mode, News, Node, Topic};
use super::{Gossip, rules};
use playground_engine::id::NodeId;
use playground_engine::param::Choice;
use playground_engine::protocol::{Ctx, Operation, Outcome};
use playground_engine::trace::MarkKind;

/// Returns the node's updates that are newer than `versions`, which is indexed by topic. A missing version counts as 0.
fn newer(node: &Node, versions: &[u32]) -> Vec<Item> {
    let item = |(topic, known): (&Topic, &Known)| {
        let theirs = versions.get(*topic as usize).copied().unwrap_or(0);
        Some(Item {
            topic: *topic,
            version: known.version,
            news: known.news.filter(|_| known.version > theirs)?,
        })
    };
    Topic::ALL.iter().zip(&node.known).filter_map(item).collect()
}

impl Gossip {
    /// Handles the operation that gives this node a new update.
    pub(super) fn on_news(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, operation: &Operation) {
        let arg = |at: usize| operation.args.get(at).copied().unwrap_or(0);
        let (topic, news) = (Topic::at(arg(0)), News::at(arg(1)));
        // Each update gets a globally unique timestamp (1987 §1.1). Otherwise two nodes could create the same version.
        let stamp = operation.id.0 as u32 + u32::from(self.begins);
        let version = stamp.max(node.known[topic as usize].version.saturating_add(1));
        ctx.why(&rules::HAS_NEWS, [], (topic, news, version));
        let item = Item { topic, version, news };
        ctx.mark_of(MarkKind::NewTerm, item.number());
        node.learn(item);
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }

    /// Returns up to `fanout` distinct peers for this round, chosen at random.
    fn others(&self, ctx: &mut Ctx<'_, Self>) -> Vec<NodeId> {
        let mut all: Vec<NodeId> = (0..self.n).map(NodeId::at).filter(|other| *other != ctx.me()).collect();
        let wanted = self.fanout.min(all.len());
        for at in 0..wanted {
            let other = at + ctx.choose((all.len() - at) as u32) as usize;
            all.swap(at, other);
        }
        all.truncate(wanted);
        all
    }

    pub(super) fn on_round(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node) {
        ctx.pace((), self.round_us);
        let is_rumour = self.mode == Mode::Rumour;
        let mut news = newer(node, &[]);
        news.retain(|item| !is_rumour || node.known[item.topic as usize].is_hot);
        let tells = matches!(self.mode, Mode::Push | Mode::Rumour);
        if tells && news.is_empty() {
            return;
        }
        let others = self.others(ctx);
        let count = others.len() as u32;
        if tells {
            ctx.why(&rules::TELLS, [], count);
        } else {
            ctx.why(&rules::ASKS, [], count);
        }
        for other in others {
            ctx.send(
                other,
                if tells {
                    Msg::Tell { news: news.clone() }
                } else {
                    Msg::Ask { versions: node.claims.to_vec(), wants_answer: self.mode == Mode::Both }
                },
            );
        }
        if self.stops_at_once && is_rumour {
            news.iter().for_each(|item| self.stop(ctx, node, item.topic));
        } else if self.interest.is_blind() && is_rumour {
            for item in news.iter().flat_map(|item| (0..count).map(move |_| item)) {
                self.tire(ctx, node, item.topic);
            }
        }
    }

    pub(super) fn on_heard(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, from: NodeId, msg: Msg) {
        match msg {
            Msg::Tell { news } | Msg::Answer { news } => {
                for item in news {
                    self.on_item(ctx, node, from, item);
                }
            }
            Msg::Know { topic, version } => {
                if node.known[topic as usize].version <= version {
                    self.tire(ctx, node, topic);
                }
            }
            Msg::Ask { versions, wants_answer } => {
                let news = newer(node, &versions);
                if !news.is_empty() {
                    ctx.why(&rules::ANSWERS, [], (from, news.len() as u32));
                    ctx.send(from, Msg::Answer { news });
                }
                let lacks = versions.iter().zip(node.claims).any(|(theirs, mine)| *theirs > mine);
                if lacks && wants_answer {
                    ctx.why(&rules::ASKS_BACK, [], from);
                    ctx.send(from, Msg::Ask { versions: node.claims.to_vec(), wants_answer: false });
                }
                if self.claims_early {
                    node.claims.iter_mut().zip(versions).for_each(|(mine, theirs)| *mine = theirs.max(*mine));
                }
            }
        }
    }

    fn on_item(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, from: NodeId, item: Item) {
        let Item { topic, version, news } = item;
        let own = node.known[topic as usize].version;
        if version > own || (self.takes_older && version < own) {
            ctx.why(&rules::HEARS, [version > own], (news, topic, from, version));
            ctx.mark_of(MarkKind::Decided, item.number());
            node.learn(item);
            return;
        }
        ctx.why(&rules::KNOWS, [false], (topic, from));
        node.in_vain.0 += 1;
        if self.mode == Mode::Rumour && !self.interest.is_blind() {
            ctx.send(from, Msg::Know { topic, version: node.known[topic as usize].version });
        }
    }

    /// Applies the stopping rule after an "I know" reply or, in the blind variants, after a send. The node may lose interest in `topic`.
    fn tire(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, topic: Topic) {
        let known = &mut node.known[topic as usize];
        if !known.is_hot {
            return;
        }
        let stops = if self.interest.is_coin() {
            ctx.choose(self.rebuffs as u32) == 0
        } else {
            known.rebuffs += 1;
            u64::from(known.rebuffs) >= self.rebuffs
        };
        if stops {
            self.stop(ctx, node, topic);
        }
    }

    fn stop(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, topic: Topic) {
        let known = &mut node.known[topic as usize];
        known.is_hot = false;
        if self.interest == Interest::FeedbackCounter || self.stops_at_once {
            ctx.why(
                &rules::LOSES_INTEREST,
                [u64::from(known.rebuffs) >= self.rebuffs],
                (topic, known.rebuffs),
            );
        } else {
            ctx.why(&rules::TIRES, [], topic);
        }
        ctx.mark(MarkKind::Lost);
    }
}
