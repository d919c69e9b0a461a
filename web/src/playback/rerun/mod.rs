//! Replaying a run with the same commands of the reader: by another rule, or without those after a step.

mod by_time;

use crate::app::App;
use crate::ask::Ask;
use crate::controls::params::value_of;
use crate::dom;
use crate::notice::{Notice, Offer};
use crate::route;
use crate::run::{LINK_FULL, Run};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::param::ParamSpec;
use playground_core::recipe::Recipe;
use playground_core::registry::OpenError;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::view::Lens;

/// How long it is offered to leave out later hands.
const OFFER_MS: f64 = 30_000.0;

impl App {
    /// Has the present run go by other parameters: the same seed and the same hands, as far as these can be done.
    pub(crate) fn rule(&mut self, params: Vec<(String, u64)>) {
        let was_playing = self.playing;
        self.pause();
        let meta = self.run.entry.meta;
        let is_turned = |spec: &ParamSpec| value_of(spec, &params) != value_of(spec, &self.run.recipe.params);
        let is_switch = meta.params.iter().any(|spec| meta.switches.contains(&spec.id) && is_turned(spec));
        let (original, frame) = (self.original(), &self.run.frame);
        // Whoever looks at the end of one run is shown the end of the other.
        let now = if frame.step == frame.head { Time::NEVER } else { frame.now };
        let again = is_switch.then(|| by_time::again(self.run.entry, &original, &params, now));
        let Some(again) = again.flatten() else { return self.rule_by_steps(params) };
        if self.refuse_long_link(&again.recipe) {
            return;
        }
        match Run::open(&again.recipe, Some(again.step)) {
            Ok(mut run) => {
                run.switched = Some(Box::new([original, again.recipe]));
                self.show_instead(run, &told(again.left_out));
            }
            Err(error) => return self.open(Err(error)),
        }
        if was_playing {
            self.ask.emit(Ask::Play);
        }
    }

    /// Returns whether a recipe is too long for a link, and if so tells the reader that the run stays as it is.
    fn refuse_long_link(&mut self, recipe: &Recipe) -> bool {
        let is_too_long = !route::fits_link(recipe);
        if is_too_long {
            self.say(Notice::hint(format!("Not possible: {LINK_FULL}.")));
        }
        is_too_long
    }

    /// The run before any switch was turned, unless it has gone on since: so what one value leaves out is there again under the next.
    fn original(&self) -> Recipe {
        let present = self.run.session.look().recipe();
        match self.run.switched.as_deref() {
            Some([original, made]) if *made == present => original.clone(),
            _ => present,
        }
    }

    /// Has the run go by other parameters, where each hand comes after as many steps as before.
    fn rule_by_steps(&mut self, params: Vec<(String, u64)>) {
        let step = self.run.frame.step;
        let mut recipe = Recipe { params, ..self.run.session.look().recipe() };
        let opened = self.run.entry.open(&Recipe { commands: vec![], length: 0, ..recipe.clone() });
        let left_out;
        let stuck = match opened {
            Err(error) => return self.open(Err(error)),
            Ok(empty) => {
                let own = self.run.session.look();
                left_out = translate(&mut recipe, &**own, &*empty);
                rename(&mut recipe, &names(&**own), &names(&*empty))
            }
        };
        if self.refuse_long_link(&recipe) {
            return;
        }
        let (opened, stuck) = match Run::open(&recipe, Some(step)) {
            Err(OpenError::Command { position, step: at, why }) => {
                recipe.commands.truncate(position - 1);
                recipe.length = at;
                (Run::open(&recipe, Some(step)), Some((at, why)))
            }
            opened => (opened, stuck),
        };
        let told = match stuck {
            None => told(left_out),
            Some((at, why)) => format!(
                "The same run by this rule, up to step {at}: what was done there can't be done now, since {why}."
            ),
        };
        match opened {
            Ok(run) => self.show_instead(run, &told),
            Err(error) => self.open(Err(error)),
        }
    }

    /// How many of the reader's own hands come after the present step.
    pub(crate) fn later_hands(&self) -> usize {
        let step = self.run.frame.step;
        self.own_hands().filter(|at| *at >= step).count()
    }

    /// Takes that offer back: what it speaks of is another future by now.
    pub(crate) fn withdraw_alone(&mut self) {
        let is_for_hands = |notice: &Notice| matches!(notice.offer, Some(Offer { ask: Ask::Alone(_), .. }));
        self.notices.retain(|notice| !is_for_hands(notice));
    }

    /// Says something of later hands, and offers to go on from a step without them.
    pub(crate) fn offer_alone(&mut self, told: &str, step: u64) {
        self.withdraw_alone();
        let offer =
            Offer { word: "Go on without it", ask: Ask::Alone(step), until_ms: dom::wall_ms() + OFFER_MS };
        self.say(Notice { offer: Some(offer), ..Notice::hint(told) });
    }

    /// Goes on from a step as if no hand had come after it.
    pub(crate) fn leave_alone(&mut self, step: u64) {
        self.pause();
        self.run.seek(step);
        if self.run.way.is_some() {
            // It takes longer than a moment to go there: then it is offered anew.
            self.moved();
            return self.offer_alone("What you did later is kept, and done again as the run goes on.", step);
        }
        let left = self.run.session.look().timeline_mut().leave_alone();
        self.run.settle();
        self.moved();
        self.say(Notice::hint(match left {
            Ok(()) => {
                "From here on the run is left alone. The one before is kept: choose it under Branch.".into()
            }
            Err(refusal) => format!("Not possible: {refusal}."),
        }));
    }
}

/// Says that a run goes by another rule, and how many commands had to be left out for it.
fn told(left_out: u64) -> String {
    let things = match left_out {
        0 => return "The same run by this rule: same seed, same hands.".into(),
        1 => "One thing that was asked for is".into(),
        _ => format!("{left_out} things that were asked for are"),
    };
    format!("The same run by this rule. {things} left out: nothing means the same here.")
}

/// Has operations mean in another run what they mean in this one. Those that mean nothing there are left out: returns how many.
fn translate(recipe: &mut Recipe, own: &dyn Session, other: &dyn Session) -> u64 {
    let mut left_out = 0;
    recipe.commands.retain_mut(|(step, command)| {
        // A command is a step: what comes after one that is left out comes a step sooner.
        *step -= left_out;
        let Command::Operate { operation, args, .. } = command else { return true };
        let is_own = own.translate(*operation, args).is_some_and(|same| same == (*operation, args.clone()));
        match other.translate(*operation, args) {
            // It had no meaning before, and keeps it.
            _ if !is_own => {}
            Some(meant) => (*operation, *args) = meant,
            None => {
                left_out += 1;
                return false;
            }
        }
        true
    });
    recipe.length -= left_out;
    left_out
}

fn names(session: &dyn Session) -> Vec<String> {
    let lens = Lens::BARE;
    session.frame(&lens).nodes.into_iter().map(|node| node.name).collect()
}

/// Has commands mean the nodes of the same names in another cluster, where a client may have another number. The recipe
/// ends before a command that means a node which is not there: returns its step, and why.
fn rename(recipe: &mut Recipe, before: &[String], now: &[String]) -> Option<(u64, String)> {
    for at in 0..recipe.commands.len() {
        let (step, command) = &mut recipe.commands[at];
        for node in nodes_of(command) {
            let name = before.get(node.index());
            match now.iter().position(|other| Some(other) == name) {
                Some(index) => *node = NodeId::at(index),
                None => {
                    let (step, why) =
                        (*step, format!("there is no {}", name.map_or("such node", |name| name)));
                    recipe.commands.truncate(at);
                    recipe.length = step;
                    return Some((step, why));
                }
            }
        }
    }
    None
}

/// The nodes that a command names.
fn nodes_of(command: &mut Command) -> Vec<&mut NodeId> {
    match command {
        Command::Crash(node)
        | Command::Restart(node)
        | Command::Pause(node)
        | Command::Resume(node)
        | Command::Fire { node, .. }
        | Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. }
        | Command::ClockSpeed { node, .. }
        | Command::Byzantine { node, .. }
        | Command::Operate { node, .. }
        | Command::Disk { node, .. }
        | Command::Answer { node, .. } => vec![node],
        Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => from.iter_mut().chain(to).collect(),
        Command::Link { from, to, .. } => from.iter_mut().chain(to).collect(),
        Command::Deliver(_)
        | Command::Drop(_)
        | Command::Duplicate(_)
        | Command::Delay { .. }
        | Command::HealAll
        | Command::Wait { .. }
        | Command::Manual(_) => vec![],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn named(names: &[&str]) -> Vec<String> {
        names.iter().map(|name| (*name).into()).collect()
    }

    /// A list becomes a counter that only grows: what was added counts, what was removed is left out.
    #[test]
    fn in_another_type_hands_do_what_means_the_same() {
        let open = |kind: u64| {
            let params = vec![("type".into(), kind)];
            playground_core::registry::open(&Recipe { params, ..Recipe::new("crdt") }).unwrap()
        };
        let (list, counter, text) = (open(0), open(3), open(8));
        let ask =
            |operation: u8, args: &[u64]| Command::Operate { node: NodeId(0), operation, args: args.into() };
        let recipe = |commands| Recipe { commands, length: 40, ..Recipe::new("crdt") };
        let hands = recipe(vec![
            (3, ask(0, &[2])),
            (9, ask(1, &[2])),
            (12, Command::Crash(NodeId(1))),
            (13, ask(2, &[])),
        ]);
        let mut counted = hands.clone();
        assert_eq!(translate(&mut counted, &*list, &*counter), 1);
        let kept = vec![(3, ask(2, &[])), (11, Command::Crash(NodeId(1))), (12, ask(2, &[]))];
        assert_eq!(counted, Recipe { length: 39, ..recipe(kept) });
        let mut written = hands.clone();
        assert_eq!(translate(&mut written, &*list, &*text), 0);
        assert_eq!(written.commands[..2], [(3, ask(6, &[2, 0])), (9, ask(7, &[0]))]);
        assert_eq!(written.commands[3], hands.commands[3], "a list can't count, and was not asked to");
        let mut same = hands.clone();
        assert_eq!(translate(&mut same, &*list, &*open(0)), 0);
        assert_eq!(same, hands);
    }

    #[test]
    fn in_another_cluster_hands_mean_the_nodes_of_the_same_names() {
        let (three, five) = (named(&["n1", "n2", "n3", "c1"]), named(&["n1", "n2", "n3", "n4", "n5", "c1"]));
        let ask = |node| Command::Operate { node: NodeId(node), operation: 0, args: vec![] };
        let recipe = |commands| Recipe { commands, length: 40, ..Recipe::new("any") };
        let mut grown = recipe(vec![(3, Command::Crash(NodeId(1))), (9, ask(3))]);
        assert_eq!(rename(&mut grown, &three, &five), None);
        assert_eq!(grown, recipe(vec![(3, Command::Crash(NodeId(1))), (9, ask(5))]));
        let mut shrunk = recipe(vec![(3, ask(5)), (9, Command::Crash(NodeId(4))), (12, ask(5))]);
        assert_eq!(rename(&mut shrunk, &five, &three), Some((9, "there is no n5".into())));
        assert_eq!(shrunk, Recipe { length: 9, ..recipe(vec![(3, ask(3))]) });
    }
}
