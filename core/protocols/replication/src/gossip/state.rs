//! The state of a node.

use playground_engine::value::{Phrase, Say};
use playground_engine::words;
use std::hash::{Hash, Hasher};

words! {
    /// The topics of news.
    pub enum Topic { Weather = "weather", Train = "train", Cat = "cat" }
}

words! {
    /// The values that an update can carry, on any topic.
    pub enum News { Rain = "rain", Sun = "sun", Late = "late", Home = "home", Gone = "gone" }
}

words! {
    /// How updates are disseminated.
    pub enum Mode {
        Push = "push",
        Pull = "pull",
        Both = "push-pull",
        Rumour = "rumour mongering",
    }
}

words! {
    /// When a node stops telling a rumour (1987 §1.4).
    pub enum Interest {
        /// After k "I know" replies, where k is the parameter `rebuffs`.
        FeedbackCounter = "feedback, counter",
        /// At each "I know" reply, with probability 1/k.
        FeedbackCoin = "feedback, coin",
        /// After sending the rumour k times, whatever the replies.
        BlindCounter = "blind, counter",
        /// Each time that the node sends the rumour, with probability 1/k.
        BlindCoin = "blind, coin",
    }
}

impl Interest {
    /// Returns whether a node loses interest in a rumour regardless of whether its peers already knew the rumour.
    pub const fn is_blind(self) -> bool {
        matches!(self, Self::BlindCounter | Self::BlindCoin)
    }

    /// Returns whether a node loses interest by a coin toss instead of a counter.
    pub const fn is_coin(self) -> bool {
        matches!(self, Self::FeedbackCoin | Self::BlindCoin)
    }
}

/// The knowledge of a node about a topic.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Known {
    /// The version of the node's update; 0 if it has none. A newer update has a higher version.
    pub version: u32,
    /// The value of the update; `None` if the node has no update on this topic.
    pub news: Option<News>,
    /// Whether the node still spreads this rumour.
    pub is_hot: bool,
    /// The number of replies saying that a peer already knew the rumour or, in the blind variants, the number of times that it was sent.
    pub rebuffs: u8,
}

/// A node.
#[derive(Debug, Clone, Default, Hash)]
pub struct Node {
    /// What the node knows about each topic. Stored on disk.
    pub known: [Known; 3],
    /// The version of each topic that the node advertises to its peers.
    pub claims: [u32; 3],
    /// The number of times that the node received an update that it already knew.
    pub in_vain: InVain,
}

/// A count of redundant deliveries. It does not affect the protocol, so it is left out of the hash.
#[derive(Debug, Clone, Copy, Default)]
pub struct InVain(pub u32);

impl Hash for InVain {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Node {
    /// Stores an update, and starts spreading it.
    pub fn learn(&mut self, Item { topic, version, news }: Item) {
        self.known[topic as usize] = Known { version, news: Some(news), is_hot: true, rebuffs: 0 };
        self.claims[topic as usize] = version;
    }
}

/// An update, as messages carry it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Item {
    /// The topic.
    pub topic: Topic,
    /// The update's version.
    pub version: u32,
    /// The update's value.
    pub news: News,
}

impl Item {
    /// Returns an id for this update in the run's timeline markers: the topic in the high 32 bits, and the version in the low 32.
    pub fn number(self) -> u64 {
        u64::from(self.version) + ((self.topic as u64) << 32)
    }
}

impl Say for Item {
    fn phrase(&self) -> Phrase {
        (self.topic, ": ", self.news).phrase()
    }
}
