//! Names the public methods and associated constants of the types of commit `2f9cfc85`. Generated from its rustdoc JSON, and never
//! edited. Those with a type parameter other than the protocol are left out.

#![allow(deprecated, reason = "only the names matter")]

use playground_core::protocols::ping_pong::PingPong as P;
use playground_core::protocols::raft::Raft;
use playground_core::protocols::retry::Retry;
use playground_core::*;

/// Compiles only if the type has these members, without a trait in scope.
macro_rules! members {
    ($owner:ty: $($member:ident $(::<$protocol:ty>)?),*) => {
        const _: fn() = || { $(let _ = <$owner>::$member$(::<$protocol>)?;)* }; };
}

members! { action::Command: injects_fault, is_fault, new_seed, reseed }
members! { chaos::Report: is_clean }
members! { chaos::Search: caveat, exploration, far, found, open, progress, run, run_on }
members! { ctx::Ctx::<P>: cancel_timer, carried, choose, clock, invoke, is_early, is_set, mark, mark_of, me, node_count,
pace, send, set_timer, slew_clock, step_clock }
members! { drawing::Drawing: connect, events, exercise, messages, play, toggle }
members! { explore::Explorer::<P>: bytes_per_state, counterexample, new, open, pass_over, progress, renamings, run,
run_on }
members! { history::History: ends, events, fail, info, invoke, nil_reads, ok, operations, processes, with_knossos_names,
with_nil_reads }
members! { history::NoteKind: id }
members! { history::Operation: is_mismatch, output, returned }
members! { history::Value: kind, pair, text, to_edn, to_json }
members! { id::NodeId: at, index }
members! { kernel::LinkProfile: check, constant }
members! { linearizability::Asked: unknown }
members! { linearizability::Checker: check, has_answers, judge, new, notes, progress, run, verdict, with_algorithm }
members! { linearizability::GuaranteeKind: ALL, id, text }
members! { linearizability::Hint: wants_initial }
members! { linearizability::Live: follow, new, verdict }
members! { linearizability::ModelKind: ALL, id, may_have_keys, of }
members! { linearizability::Sequential: new, run, verdict }
members! { linearizability::Spec: new }
members! { measure::Asked: took_us }
members! { measure::Disturbances: is_none, is_only_crashes, sent }
members! { measure::Evidence: answered, availability, carried, consensus_time, gauge, links_since, marked, marked_once,
numbers, outages, reads, recovery, sent_all, sent_of, takeover, writes }
members! { measure::Milli: ratio, whole }
members! { measure::Setting: delay_us, round_trip_us }
members! { measure::Unit: name }
members! { nodes::Nodes::<P>: cell, clock_error_us, disk_loss, is_correct, is_empty, iter, len, now, roster,
slew_left_us, state, up }
members! { param::Bound: other, taken }
members! { param::ParamSpec: bound, bounds, default_value, parse, show }
members! { param::Params: changed, defaults, get, is_on, iter, set, set_text }
members! { protocol::AnomalyKind: ALL, condition, id, title }
members! { protocol::ArgSpec: is_written, named, number, read, show, takes, word_for }
members! { protocol::Assumption::<P>: durable_disks, punctual_timers }
members! { protocol::Cast: is, name, of, role, roster, servers_and_clients }
members! { protocol::Member: in_band }
members! { protocol::Meta: has_role, mark_words, new }
members! { protocol::Observation::<P>: clock_drift_ppm, early_timer, is_cut, now, status, step }
members! { protocol::OperationKind: name }
members! { protocol::OperationSpec: at, is_command, of_kind, wanted }
members! { protocol::Past::<P>: is_whole_run, message, name, since, states }
members! { protocol::Renaming: of }
members! { protocol::Role: client, in_band, server }
members! { protocol::SoFar: curve, spans }
members! { protocols::anti_entropy::AntiEntropy: PARAMS, TWINS, read }
members! { protocols::anti_entropy::state::Key: ALL }
members! { protocols::anti_entropy::state::Store: get, range, tree }
members! { protocols::anti_entropy::state::Timer: label }
members! { protocols::anti_entropy::state::Word: ALL }
members! { protocols::circuit_breaker::CircuitBreaker: PARAMS, TWINS, read }
members! { protocols::circuit_breaker::Timer: label }
members! { protocols::circuit_breaker::breaker::Breaker: failures, lets_pass, note, pass, try_again, turn }
members! { protocols::clock_sync::Algorithm: ALL }
members! { protocols::clock_sync::ClockSync: PARAMS, TWINS, read }
members! { protocols::clock_sync::Filter: ALL }
members! { protocols::clock_sync::Manner: ALL }
members! { protocols::clock_sync::rules::Pace: ALL }
members! { protocols::clock_sync::rules::Side: ALL }
members! { protocols::clock_sync::rules::Way: ALL }
members! { protocols::clock_sync::state::Reading: interval }
members! { protocols::clock_sync::state::Timer: label }
members! { protocols::clocks::Clocks: PARAMS, TWINS, read }
members! { protocols::clocks::state::Did: ALL }
members! { protocols::clocks::state::Hybrid: next }
members! { protocols::clocks::state::Word: ALL }
members! { protocols::crdt::Crdt: PARAMS, TWINS, read }
members! { protocols::crdt::Timer: label }
members! { protocols::crdt::Way: ALL }
members! { protocols::crdt::data::Change: asked, meant_for, operation }
members! { protocols::crdt::data::Data: add, delta, inside, of, operation, parts, remove_plainly, take }
members! { protocols::crdt::data::Did: ALL }
members! { protocols::crdt::data::Kind: ALL }
members! { protocols::crdt::data::Word: ALL }
members! { protocols::crdt::message::Told: number }
members! { protocols::failure_detector::FailureDetector: PARAMS, TWINS, read }
members! { protocols::failure_detector::state::Data: get, lacking, take, versions }
members! { protocols::failure_detector::state::Detector: ALL }
members! { protocols::failure_detector::state::Key: ALL }
members! { protocols::failure_detector::state::Peer: is_suspected, silence_us }
members! { protocols::failure_detector::state::Timer: label }
members! { protocols::failure_detector::state::Word: ALL }
members! { protocols::gossip::Gossip: PARAMS, TWINS, read }
members! { protocols::gossip::state::Interest: ALL, is_blind, is_coin }
members! { protocols::gossip::state::Item: number }
members! { protocols::gossip::state::Mode: ALL }
members! { protocols::gossip::state::News: ALL }
members! { protocols::gossip::state::Node: learn }
members! { protocols::gossip::state::Topic: ALL }
members! { protocols::leader_election::Algorithm: ALL }
members! { protocols::leader_election::LeaderElection: PARAMS, TWINS, read }
members! { protocols::leader_election::Numbers: ALL }
members! { protocols::leader_election::state::Timer: label }
members! { protocols::lock::Lock: PARAMS, TWINS, read }
members! { protocols::lock::message::Refusal: ALL }
members! { protocols::lock::state::Item: ALL }
members! { protocols::lock::state::Owner: number }
members! { protocols::lock::state::Timer: label }
members! { protocols::lock::state::Word: ALL }
members! { protocols::multi_paxos::MultiPaxos: PARAMS, TWINS, read }
members! { protocols::multi_paxos::message::Command: is }
members! { protocols::multi_paxos::state::Ballot: next_of, owner }
members! { protocols::multi_paxos::state::Node: client, server }
members! { protocols::multi_paxos::state::Role: word }
members! { protocols::multi_paxos::state::Server: ballot }
members! { protocols::multi_paxos::state::ServerDisk: accept, accepted, may_answer, votes_from }
members! { protocols::multi_paxos::state::Timer: label }
members! { protocols::partition::Merge: ALL }
members! { protocols::partition::Partition: PARAMS, TWINS, read }
members! { protocols::partition::Policy: ALL }
members! { protocols::partition::state::Server: best, leader, leads, reach }
members! { protocols::partition::state::Timer: label }
members! { protocols::partition::writes::Dish: ALL }
members! { protocols::partition::writes::Dot: number }
members! { protocols::partition::writes::Writes: fate, join, kept, knows, write }
members! { protocols::paxos::Paxos: PARAMS, TWINS, read }
members! { protocols::paxos::message::Word: ALL }
members! { protocols::paxos::state::AcceptorDisk: accept, may_answer, prepare }
members! { protocols::paxos::state::Learner: leading }
members! { protocols::paxos::state::Phase: ballot, is_open, proposal }
members! { protocols::paxos::state::Timer: label }
members! { protocols::pbft::Pbft: PARAMS, TWINS, read }
members! { protocols::pbft::message::CommittedCert: view }
members! { protocols::pbft::message::PreparedCert: digest, seq, view }
members! { protocols::pbft::signing::Digest: LAST, NULL, of, short }
members! { protocols::pbft::signing::Keys: new }
members! { protocols::pbft::state::Node: client, replica }
members! { protocols::pbft::state::Replica: has_work, keep_waiting, new }
members! { protocols::pbft::state::ReplicaDisk: is_active, lacks_state, next_seq, proposed_at, slot, slot_mut }
members! { protocols::pbft::state::Slot: is_prepared_in, keep_vote, proposal_in, votes }
members! { protocols::pbft::state::Timer: label }
members! { protocols::pbft::state::View: next }
members! { protocols::ping_pong::PingPong: PARAMS, TWINS, read }
members! { protocols::primary_backup::Mode: ALL }
members! { protocols::primary_backup::PrimaryBackup: PARAMS, TWINS, read }
members! { protocols::primary_backup::state::Timer: label }
members! { protocols::quorum::Quorum: PARAMS, TWINS, read }
members! { protocols::quorum::Versions: ALL }
members! { protocols::quorum::state::Client: seen }
members! { protocols::quorum::state::Held: covers, merge, value, values }
members! { protocols::quorum::state::Round: has_heard, message }
members! { protocols::quorum::state::Timer: label }
members! { protocols::quorum::state::Version: count, covers }
members! { protocols::raft::Raft: PARAMS, TWINS, read }
members! { protocols::raft::Reads: ALL }
members! { protocols::raft::config::Config: electorate, has_majority, is_joint, members, missing }
members! { protocols::raft::message::AppendEntriesReply: is_success }
members! { protocols::raft::message::Command: is }
members! { protocols::raft::message::InstallSnapshot: is_done }
members! { protocols::raft::state::Node: client, server }
members! { protocols::raft::state::Role: word }
members! { protocols::raft::state::Server: has_committed_own, is_asking, leads }
members! { protocols::raft::state::ServerDisk: config_at, consistency, first_index_of, has_forgotten, is_up_to_date,
last_term, may_grant_vote, snapshot_term, store, term_at }
members! { protocols::raft::state::Term: next }
members! { protocols::raft::state::Timer: label }
members! { protocols::raft::state::Votes: own }
members! { protocols::retry::Retry: PARAMS, TWINS, read }
members! { protocols::retry::state::Timer: label }
members! { protocols::two_phase_commit::Standing: is_open }
members! { protocols::two_phase_commit::Timer: label }
members! { protocols::two_phase_commit::TwoPhaseCommit: PARAMS, TWINS, read }
members! { protocols::two_phase_commit::message::Msg: transaction }
members! { recipe::Recipe: check, from_link, new, to_bytes, to_link }
members! { registry::Card: has_tour, thumbnail }
members! { registry::Entry: begin, explore, gauges, group, is_symmetric, keywords, measure, measures, of::<P>, open,
scenario, shows, simplifications }
members! { scenario::Director: command, fire, frame, new, operate, play, run_for, session, step }
members! { scenario::Scenario: begins, edition }
members! { script::Aliases: nodes, play }
members! { script::Predicate: first_step, holds, parse, parse_with }
members! { script::Script: begins, parse, parse_among, parse_as, play, play_watched, play_with_aliases, play_with_notes }
members! { search::Curve: samples }
members! { search::Estimator: add, curve, is_done, new, next_batch }
members! { search::FaultKind: ALL, id }
members! { search::FindQuery: new }
members! { search::Finder: advance, find_another, finish, new, progress, proof_bounds, verdict, with_aliases }
members! { search::Jump: bad, good }
members! { search::LaterActions: describe }
members! { search::NoProof: reason }
members! { search::Outcome: ever, worst_of }
members! { search::Point: interval, share }
members! { search::Sampler: continuation, experiment, new, sample }
members! { search::Shortener: advance, best, finish, new, progress }
members! { sweep::Interventions: none, of, play }
members! { sweep::Spread: buckets, cut, mean, of, quantile, values }
members! { time::Time: NEVER, after, since, us }
members! { timeline::Refusal: told }
members! { timeline::Timeline: begin::<P>, events, follow, grafts, leave_alone, misfit, open::<P>, regrow, world::<P> }
members! { toolkit::backoff::Backoff: mean_us, wait_us }
members! { toolkit::backoff::Jitter: ALL }
members! { toolkit::budget::Budget: earn, has_token, is_kept, spend }
members! { toolkit::busy_server::BusyServer: begin::<Retry>, on_operation::<Retry>, on_request::<Retry>, on_timer::<Retry>, start::<Retry> }
members! { toolkit::busy_server::Cause: ALL }
members! { toolkit::busy_server::Defence: ALL }
members! { toolkit::busy_server::Msg: ends }
members! { toolkit::busy_server::ServerTimer: label }
members! { toolkit::busy_server::Trouble: ALL }
members! { toolkit::client::Client: seen }
members! { toolkit::client::ClientRules: all, new }
members! { toolkit::client::Clients: on_load::<Raft>, on_operation::<Raft>, on_reply::<Raft>, on_request_timeout::<Raft>, start::<Raft> }
members! { toolkit::client::Doubter: replies }
members! { toolkit::client::Doubters: on_reply::<Raft>, on_request_timeout::<Raft> }
members! { toolkit::client_history::ClientHistory: forget_news, observe, verdict }
members! { toolkit::crdt::GCounter: add, counts, delta, parts, up, value }
members! { toolkit::crdt::PnCounter: value }
members! { toolkit::intersection::Interval: around, has, middle }
members! { toolkit::keys::Keys: has, note }
members! { toolkit::load::Load: ALL }
members! { toolkit::load::Tally: asked, in_time, panel, per_second, tick }
members! { toolkit::log::Tally: digest, last_index }
members! { toolkit::merkle::Tree: at, leaves, of }
members! { toolkit::phi::Arrivals: deviation_us, expected, mean_us, phi, phi_with_pause, push }
members! { toolkit::phi::Phi: of, silence_us, whole }
members! { toolkit::registers::Call: key, on }
members! { toolkit::registers::Machine: answered, apply, last_reply, last_sequence, read, rows, take_pieces, values }
members! { toolkit::role_set::RoleSet: count, first, has, insert, minus, remove, renamed }
members! { toolkit::servers::ServerSet: and, bits, count, has, insert, is_empty, iter, majority, minus, only, or, range,
remove, with, without }
members! { toolkit::time_exchange::Exchange: legs, sample }
members! { toolkit::time_exchange::Offset: about, between }
members! { toolkit::time_exchange::Sample: bound_us }
members! { toolkit::vector_clock::VectorClock: compare, compare_where_missing_is, covers, get, iter, merge, set, tick }
members! { tour::Tour: charts_in, of }
members! { tour::TourContext: are_joined, client_of, is_answered, leader, node, rows, servers, shows, who }
members! { tour::TourProgress: advance, beat, go_on, is_on_detour, is_recovering, new, place, resumed, step, take_turn,
tale, tour, who, words }
members! { tour::TourStep: reading_ms }
members! { trace::MarkKind: ALL, title, words }
members! { trace::MarkSet: ALL, has, of }
members! { value::Phrase: is_number, numbers, sentence }
members! { view::Axis: new, show }
members! { view::Cone: last_cause, of, over, relation, relation_of }
members! { view::DiskState: words }
members! { view::Findings: anomaly, property }
members! { view::Frame: roster }
members! { view::GraphView: told }
members! { view::Lens: BARE }
members! { view::LogCell: is_no_op, value }
members! { view::LogView: meaning }
members! { view::NodeFrame: headline, say }
members! { view::NodeView: new, ranked, with }
members! { view::Panel: chart_title, kept }
members! { view::PropertyView: caveat, standing, violated_assumption }
members! { view::QuorumView: count, is_reached, short, told }
members! { view::Relation: ALL }
members! { view::RunExcerpt: last_step }
members! { view::Sentence: plain }
members! { view::SeriesView: told }
members! { view::SpansView: told }
members! { view::Standing: id }
members! { view::StepView: main_why }
members! { view::Tint: word }
members! { view::figure::FigureBody: describe }
members! { view::figure::cards::Cards: describe }
members! { view::figure::cards::Row: shorten }
members! { view::figure::grid::Grid: describe }
members! { view::figure::grid::GridCell: spanning, toned }
members! { view::figure::grid::Row: starting_group }
members! { view::figure::intervals::Bar: ended_by }
members! { view::figure::intervals::Fate: words }
members! { view::figure::intervals::Intervals: describe, new }
members! { view::figure::intervals::Row: with_conditions, with_events }
members! { view::figure::plot::Plot: describe, including, new, over_time }
members! { view::figure::queue::Queue: counts, describe }
members! { view::figure::queue::QueuedRequest: abandoned, retried }
members! { view::figure::sequence::Fault: word }
members! { view::figure::sequence::Sequence: bands, describe }
members! { view::figure::sequence::Threshold: label }
members! { view::figure::sets::Set: contains, progress }
members! { view::figure::sets::Sets: describe, is_shared }
members! { view::figure::stamped::Stamped: describe, new }
members! { view::figure::states::States: describe }
members! { view::figure::trees::Trees: describe }
members! { workload::histories::Timeouts: history, variants }
members! { world::World::<P>: advance, apply, bytes, check, fingerprint, ghost, new, next_at, nodes, now, protocol,
roster, set_recording, step }
