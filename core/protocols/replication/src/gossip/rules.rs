//! The rules a step can be explained with. "1987" is Demers et al.

use super::state::{News, Topic};
use playground_engine::id::NodeId;
use playground_engine::rules;

rules! { list RULES;
    HAS_NEWS = "has-news", TurningPoint, (topic: Topic, news: News, version: u32),
        "{me} gets an update: {topic}, {news}", "{me} gets an update on {topic}: {news}, version {version}", "Demers et al. 1987 §1.2";
    TELLS = "tells", Background, (count: u32),
        "{me} pushes its updates", "{me} begins a round: it picks {count:peer} at random, and pushes without asking what is needed", "Demers et al. 1987 §1.3, push";
    ASKS = "asks", Background, (count: u32),
        "{me} asks for updates", "{me} asks {count:peer}, chosen at random, for newer versions", "Demers et al. 1987 §1.3, pull";
    HEARS = "hears", Ordinary, (news: News, topic: Topic, from: NodeId, version: u32),
        "{me} is infected by {from}: {news}", "{me} accepts an update on {topic} from {from}: {news}",
        ["version {version} is newer than its own" / "version {version} is older than its own; the node acts anyway"], "Demers et al. 1987 §1.2";
    KNOWS = "knows", Background, (topic: Topic, from: NodeId),
        "{me} gets a redundant update", "{me} ignores the update on {topic} from {from}",
        ["it is newer than its own" / "it is no newer than its own"], "Demers et al. 1987 §1.4";
    ANSWERS = "answers", Background, (from: NodeId, count: u32),
        "{me} answers {from} with {count:update}", "{me} sends {from} {count:update}, newer than the versions that {from} reported", "Demers et al. 1987 §1.3, pull";
    LOSES_INTEREST = "loses-interest", Ordinary, (topic: Topic, rebuffs: u8),
        "{me} stops spreading the rumour", "{me} loses interest in {topic} after {rebuffs:rebuff}",
        ["it has had enough “I know” replies" / "it has not had enough “I know” replies; the node acts anyway"], "Demers et al. 1987 §1.4, feedback and counter";
    TIRES = "tires", Ordinary, (topic: Topic),
        "{me} stops spreading the rumour", "{me} loses interest in {topic}, by a coin toss or because it has sent it often enough", "Demers et al. 1987 §1.4, blind, coin";
    ASKS_BACK = "asks-back", Background, (from: NodeId),
        "{me} asks {from} in return", "{me} sees that {from} reports a newer version, and asks for it", "Demers et al. 1987 §1.3, push-pull";
}
