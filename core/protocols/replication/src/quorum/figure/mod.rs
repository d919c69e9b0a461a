//! The figure: a write quorum and a read quorum as two sets over the replicas.

mod annotations;
mod conclusion;
mod copies;
mod pair;
mod rounds;

use super::Quorum;
use super::message::Msg;
use super::state::{Held, TOMBSTONE, Version, value_phrase};
pub(super) use annotations::{annotate, message_label};
use copies::Forgotten;
use pair::{Harm, Pair};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, Tone};
use playground_engine::value::Say;
use playground_engine::view::Status;
use playground_engine::view::figure::sets::{Element, Set, SetMember, Sets, SizeRule};
use playground_engine::view::figure::{Figure, FigureBody};
pub(super) use rounds::subject;
use rounds::{PastRound, clients};

/// The number of past steps that are searched for rounds.
pub(super) const STEPS: u64 = 500;

/// Returns the values of a copy, with `separator` between siblings.
fn values(held: &Held, separator: &str) -> String {
    let name =
        |(value, _): &(u32, Version)| if *value == TOMBSTONE { "deleted".into() } else { value.to_string() };
    if held.0.is_empty() {
        "nothing".into()
    } else {
        held.0.iter().map(name).collect::<Vec<String>>().join(separator)
    }
}

fn version_name(past: &Past<'_, Quorum>, version: &Version) -> String {
    match version.plain() {
        Version::At(time, _) => format!("ver. {}", past.nodes.say(*time)),
        Version::Count(count, writer) => format!("v{count} by {}", past.name(*writer)),
        vector => format!("[{}]", past.nodes.say(vector.phrase())),
    }
}

fn members(round: Option<&PastRound>) -> Vec<SetMember> {
    let Some(round) = round else { return vec![] };
    let member = |(from, held): &(NodeId, Held)| {
        let (note, short_note) = if round.stores {
            ("acknowledged".into(), "ack".into())
        } else if held.0.is_empty() {
            ("had no value".into(), "–".into())
        } else {
            (format!("replied {}", values(held, ", ")), values(held, ","))
        };
        SetMember { element: from.index(), note, short_note }
    };
    let mut members: Vec<_> = round.replies.iter().map(member).collect();
    members.sort_by_key(|member| member.element);
    members
}

fn write_set(past: &Past<'_, Quorum>, pair: &Pair<'_>, write: Option<&PastRound>, w: u8) -> Set {
    let purpose = write.map(|write| {
        let (client, value) = (past.name(write.client), values(&write.held, ", "));
        let (writes, deletes) = if write.is_complete { ("wrote", "deleted") } else { ("writes", "deletes") };
        match (write.is_of_read, write.held.is_deleted()) {
            (true, true) => format!("{client} {writes} back a tombstone"),
            (true, false) => format!("{client} {writes} back {value}"),
            (false, true) => format!("{client} {deletes} x"),
            (false, false) => format!("{client} {writes} {value}"),
        }
    });
    let has_written =
        || !past.is_whole_run() || past.messages.iter().any(|sent| matches!(*sent.msg, Msg::Store { .. }));
    Set {
        name: "Write quorum".into(),
        purpose: purpose
            .unwrap_or_else(|| if has_written() { "no write shown" } else { "no write yet" }.into()),
        tone: Tone::B,
        symbol: "W".into(),
        needed: w.into(),
        members: members(write),
        harm: matches!(pair.harm, Some(Harm::Lost(_))).then(|| "lost write".into()),
    }
}

fn read_set(past: &Past<'_, Quorum>, rounds: &[PastRound], pair: &Pair<'_>, r: u8) -> Set {
    let purpose = pair.read.map(|read| {
        let client = past.name(read.client);
        let has_returned = rounds.iter().any(|own| own.operation == read.operation && own.has_returned);
        match (read.is_of_read, read.is_complete) {
            (true, true) if !has_returned => format!("{client} found {}", values(&read.held, ", ")),
            (true, true) if pair.is_read_earlier => {
                format!("{client} read {} earlier", values(&read.held, ", "))
            }
            (true, true) if read.held.0.is_empty() => format!("{client} reads 0"),
            (true, true) => format!("{client} reads {}", values(&read.held, ", ")),
            (true, false) => format!("{client} is reading"),
            (false, true) => format!("{client} queried versions"),
            (false, false) => format!("{client} queries versions"),
        }
    });
    let harm = match pair.harm {
        Some(Harm::Missed(_) | Harm::Misordered) => Some("stale read".into()),
        Some(Harm::WentBack(_)) => Some("not linearizable".into()),
        Some(Harm::Lost(_)) | None => None,
    };
    Set {
        name: "Read quorum".into(),
        purpose: purpose.unwrap_or_else(|| "a future read".into()),
        tone: Tone::A,
        symbol: "R".into(),
        needed: r.into(),
        members: members(pair.read),
        harm,
    }
}

impl Quorum {
    pub(super) fn figure(&self, past: &Past<'_, Self>) -> Figure {
        let rounds = rounds::recent(past);
        let forgotten = copies::forgotten(self, past);
        let gone_back = || forgotten.iter().filter(|own| own.has_gone_back);
        let blamed = gone_back().max_by_key(|own| (past.is_marked(own.node), Some(own.node) == past.actor()));
        let mut pair = Pair::choose(self, past, &rounds);
        if let Some(replica) = blamed {
            pair.show_undone_write(past, &rounds, &replica.held);
        }
        // Use the R and W of the rounds shown, or else the smallest that a client would use.
        let clients = clients(past);
        let r = pair.read.map(|read| read.needed).or(clients.iter().map(|(_, client)| client.r).min());
        let w = pair.write.map(|write| write.needed).or(clients.iter().map(|(_, client)| client.w).min());
        let (r, w) = (r.unwrap_or(self.r as u8), w.unwrap_or(self.w as u8));
        let newest = self.newest(past);
        let is_pending =
            rounds.iter().any(|round| round.is_write() && !round.is_complete && round.held == newest);
        let servers = (0..self.n).map(NodeId::at).chain(self.stand_ins());
        let second = match pair.sibling {
            Some(sibling) => write_set(past, &pair, pair.sibling, sibling.needed),
            None => read_set(past, &rounds, &pair, r),
        };
        let is_red = |id: NodeId| past.example().is_none() || past.is_marked(id);
        let harmed = gone_back().filter(|own| is_red(own.node)).map(|own| own.node.index()).collect();
        let sets = Sets {
            rule: self.size_rule(past, &rounds, &pair, [r, w]),
            elements: servers.map(|id| self.element(past, id, &newest, is_pending, &forgotten)).collect(),
            sets: [write_set(past, &pair, pair.write, w), second],
            transfers: copies::transfers(past, &rounds, &pair),
            harmed,
        };
        let replicas = if self.n == 1 { "replica" } else { "replicas" };
        let body = FigureBody::Sets(sets);
        let mut drawn = [pair.write, pair.read, pair.sibling].into_iter().flatten().map(PastRound::subject);
        let figure = Figure::new(format!("Quorums over N = {} {replicas} of x", self.n), body)
            .about(drawn.find(|subject| *subject == past.subject).unwrap_or_default());
        let conclusion = pair.conclusion(self, past, &rounds, [r, w]);
        match (blamed, past.example()) {
            _ if pair.harm.is_some() => figure.warning(conclusion),
            (Some(replica), Some(example)) if !is_red(replica.node) => {
                let count = gone_back().count();
                let subject = if count == 1 { "replica has" } else { "replicas have" };
                figure.warning(format!(
                    "{} By now, {count} {subject} gone back to an older version.",
                    example.sentence()
                ))
            }
            (Some(replica), _) => figure.warning(replica.warning(self, past)),
            (None, _) => figure.concluding(copies::last_event(past).unwrap_or(conclusion)),
        }
    }

    /// Returns the newest versions that the servers hold.
    fn newest(&self, past: &Past<'_, Self>) -> Held {
        let mut newest = Held::default();
        self.stores(past.nodes).for_each(|held| newest.merge(held));
        newest
    }

    fn size_rule(
        &self,
        past: &Past<'_, Self>,
        rounds: &[PastRound],
        pair: &Pair<'_>,
        [r, w]: [u8; 2],
    ) -> SizeRule {
        let (sign, meaning) = match (self.meet(r, w), self.stand_ins().next()) {
            (true, _) if self.replies_awaited(r) < r => (">", "but reads do not wait for R"),
            (true, _) if matches!(pair.harm, Some(Harm::WentBack(_))) => {
                (">", "but that covers only completed writes")
            }
            (true, None) if pair.harm.is_some() => (">", "but overlap is not enough"),
            (true, None) => (">", "overlap is guaranteed"),
            (true, Some(_)) => (">", "but quorums may be sloppy"),
            (false, _) => ("≤", "overlap not guaranteed"),
        };
        // The controls go on showing the parameters.
        let replacing = |clients| format!("{clients} in place of the initial R = {}, W = {}", self.r, self.w);
        let mut remarks: Vec<String> = self.changed_quorums(past.nodes).map(replacing).into_iter().collect();
        let has_other_w =
            |write: &PastRound| clients(past).iter().any(|(id, own)| *id == write.client && own.w != w);
        if pair.write.is_some_and(has_other_w) {
            remarks.push(format!("this write used W = {w}"));
        }
        remarks.extend(pair.others_running(past, rounds));
        SizeRule {
            formula: format!("R + W {sign} N"),
            numbers: format!("{r} + {w} {sign} {}", self.n),
            meaning: meaning.into(),
            remark: remarks.join("; "),
        }
    }

    /// Returns a replica or a stand-in. `is_pending` says that the write of `newest` has not completed.
    fn element(
        &self,
        past: &Past<'_, Self>,
        id: NodeId,
        newest: &Held,
        is_pending: bool,
        forgotten: &[Forgotten],
    ) -> Element {
        let held = self.store(past.nodes, id);
        let is_replica = self.is_home(id);
        // An empty replica may have purged a tombstone that was newer than anything left.
        let may_have_purged = self.purge_us > 0 && held.0.is_empty();
        let is_behind = is_replica && !held.covers(newest) && !may_have_purged;
        let hint =
            copies::replica_in(past.nodes.cell(id)).map(|own| own.owes).filter(|owes| !owes.is_empty());
        let state = past.statuses.get(id.index()).copied().unwrap_or(Status::Up);
        let status = match (state, hint, forgotten.iter().find(|own| own.node == id)) {
            (Status::Crashed, ..) => "crashed".into(),
            (Status::Paused, ..) => "paused".into(),
            (_, Some(owes), _) => format!("hint for {}", past.nodes.say(owes)),
            (.., Some(own)) if own.has_gone_back => format!("was {}", values(&own.held, ", ")),
            (.., Some(_)) => "purged".into(),
            _ if !is_replica => "stand-in".into(),
            _ if is_behind && is_pending => "older".into(),
            _ if is_behind => "out of date".into(),
            _ if held.0.len() > 1 => "siblings".into(),
            _ if held.is_deleted() => "tombstone".into(),
            _ => String::new(),
        };
        let (value, detail) = match &held.0[..] {
            [] => ("–".into(), if is_replica { "reads as 0" } else { "" }.into()),
            [(_, version)] => (values(held, ""), version_name(past, version)),
            siblings => {
                let line = |(value, version): &(u32, Version)| {
                    format!("{} {}", past.nodes.say(value_phrase(*value)), version_name(past, version))
                };
                (siblings.iter().map(line).collect::<Vec<_>>().join("\n"), String::new())
            }
        };
        Element { name: past.name(id), value, detail, status, is_behind, is_down: state == Status::Crashed }
    }
}
