//! Mutations for tests: corrupt a node's state as a faulty handler would, to show that a clause of a property can fail.

use crate::base::id::NodeId;
use crate::entry::Entry;
use crate::entry::run_text::RunText;
use crate::language::play_on;
use crate::protocol::Protocol;
use crate::run::session::Session;
use crate::view::Standing;
use crate::world::World;
use std::marker::PhantomData;

/// A run whose nodes a test can corrupt. It only goes forward: a mutation is not part of the recipe.
pub struct Mutant<P> {
    session: Session,
    protocol: PhantomData<P>,
}

impl<P: Protocol> Mutant<P> {
    /// Plays a run text, given without its `protocol` line, and asserts that nothing is broken at its end.
    pub fn after(text: &str) -> Self {
        let text = format!("protocol {}\n{text}", P::META.slug);
        let systems: &[Entry] = const { &[Entry::without_checker::<P>()] };
        let text = RunText::parse(&systems, &text, None).expect("the run is valid");
        let recipe = text.play_watched(&mut |_| ()).expect("the run plays").session.recipe();
        let session = Session::open::<P>(&recipe).expect("the recipe opens");
        let mutant = Self { session, protocol: PhantomData };
        assert_eq!(mutant.broken(), [""; 0], "broken before any mutation");
        mutant
    }

    /// Changes the state of a running node, then observes it and checks the properties as if it had just acted.
    pub fn mutate(mut self, name: &str, change: impl FnOnce(&mut P::State)) -> Self {
        self.session.mutate(|world| {
            let position = world.roster().iter().position(|member| member.name == name);
            let node = NodeId::at(position.expect("a node has this name"));
            let typed: &mut World<P> = world.as_any_mut().downcast_mut().expect("the protocol is the same");
            typed.mutate(node, change);
        });
        self
    }

    /// Plays more lines.
    pub fn then(mut self, text: &str) -> Self {
        play_on(&mut self.session, text).expect("the lines play");
        self
    }

    /// Returns each broken property as `id: witness`.
    pub fn broken(&self) -> Vec<String> {
        let properties = self.session.findings().properties.into_iter();
        let broken = properties.filter(|property| property.standing() == Standing::Broken);
        broken.filter_map(|property| Some(format!("{}: {}", property.id, property.failure?.text))).collect()
    }
}
