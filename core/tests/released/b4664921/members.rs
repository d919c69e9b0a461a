//! Names the public methods and associated constants that commit `b4664921` added. Generated from rustdoc JSON, and never edited.
//! Those with a type parameter other than the protocol are left out.

#![allow(deprecated, reason = "only the names matter")]

use playground_core::protocols::ping_pong::PingPong as P;
use playground_core::*;

members! { kernel::Latency: mean_us }
members! { measure::Evidence: command_of }
members! { measure::consensus::Delays: are_constant, of, times, with_stable_leader, within }
members! { protocol::Observation::<P>: clock, clock_error_us, duplicated_message, is_in_flight, lost_message,
overtaking_message }
members! { protocol::Situation::<P>: condition, rule, state, timed }
members! { protocol::SituationSpec: is_of_state }
members! { protocol::ValueSpec: admits, column, fact, reads }
members! { protocols::gossip::Gossip: with_nodes }
members! { script::Aliases: names, without_swaps }
members! { script::Evaluator: deadline, holds, is_timing, observe, step }
members! { script::Predicate: evaluator, meanings }
members! { script::Script: play_with_notes_and_aliases }
members! { script::ScriptError: suggestion }
members! { search::FaultKind: every }
members! { search::Finder: add, advance_on, may_prove, meanings, next_runs, play, with_options }
members! { search::NoProof: of_omissions }
members! { search::Sampler: with_aliases }
members! { search::Shortener: with_aliases }
members! { toolkit::client::acknowledged::Acknowledged: forget_news, note_conflict, observe_applied, observe_client }
members! { toolkit::keys::Keys: forget, remembers }
members! { toolkit::load::Tally: finished }
members! { toolkit::timeline::Snapshot::<P>: are_apart, has_fired, is_cut, node, state }
members! { toolkit::timeline::Timeline::<P>: current, forget_before, of, start }
members! { trace::Why: held }
members! { view::figure::forest::Forest: describe }
members! { view::figure::ring::Ring: describe }
members! { world::World::<P>: messages_sent }
