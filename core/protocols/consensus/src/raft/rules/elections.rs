//! Terms, roles and elections (§5.1, §5.2, §5.4.1; pre-vote and check-quorum from the thesis).

use crate::raft::state::{Index, Term};
use playground_engine::id::NodeId;
use playground_engine::rules;

rules! { list ELECTIONS;
    // Terms and roles.
    START = "start", Ordinary, (term: Term),
        "{me} waits to hear from a leader",
        "{me} starts as a follower in term {term}",
        [], "Raft §5.2";
    ADOPT_TERM = "adopt-term", Background, (sender: NodeId, term: Term, own: Term),
        "{me} learns of a new term from {sender}",
        "{me} adopts term {term} from {sender}",
        ["term {term} > {own}" / "term {term} ≤ {own}"], "Raft §5.1";
    STEP_DOWN = "step-down", TurningPoint, (sender: NodeId, term: Term, own: Term),
        "{me} steps down: {sender} has a higher term",
        "{me} steps down and becomes a follower: {sender} is in the higher term {term}",
        ["term {term} > {own}" / "term {term} ≤ {own}"], "Raft §5.1";
    STAND_DOWN = "stand-down", Ordinary, (sender: NodeId, term: Term, own: Term),
        "{me} withdraws: {sender} has a higher term",
        "{me} ends its candidacy: {sender} is in the higher term {term}",
        ["term {term} > {own}" / "term {term} ≤ {own}"], "Raft §5.1";
    STOP_ASKING = "stop-asking", Ordinary, (sender: NodeId, term: Term, own: Term),
        "{me} withdraws: {sender} has a higher term",
        "{me} ends its pre-vote: {sender} is in the higher term {term}",
        ["term {term} > {own}" / "term {term} ≤ {own}"], "Raft §5.1";
    YIELD = "yield", Ordinary, (leader: NodeId, term: Term, own: Term),
        "{me} withdraws: {leader} has won",
        "{me} ends its candidacy: {leader} has won term {term}",
        ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft §5.2";
    YIELD_ASKING = "yield-asking", Ordinary, (leader: NodeId, term: Term, own: Term),
        "{me} withdraws: {leader} has already won",
        "{me} ends its pre-vote: {leader} has won term {term}",
        ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft §5.2";
    IGNORE_STALE = "ignore-stale", Background, (sender: NodeId, term: Term, own: Term),
        "{me} ignores a stale reply from {sender}",
        "{me} ignores a reply that {sender} sent in term {term}",
        ["term {term} = {own}" / "term {term} < {own}"], "Raft §5.1";
    IGNORE_VOTE = "ignore-vote", Background, (voter: NodeId, term: Term),
        "{me} no longer needs votes",
        "{me} ignores {voter}’s reply to its vote request",
        ["is a candidate in term {term}" / "is no longer a candidate in term {term}"], "Raft §5.2";
    IGNORE_PRE_VOTE = "ignore-pre-vote", Background, (voter: NodeId, term: Term, next: Term),
        "{me} ignores a late pre-vote from {voter}",
        "{me} ignores {voter}’s reply to its pre-vote request for term {term}",
        ["term {term} would be its next" / "its next term would be {next}",
         "is collecting pre-votes" / "is no longer collecting pre-votes"], "Raft thesis §9.6";
    IGNORE_RIVAL = "ignore-rival", TurningPoint, (rival: NodeId, term: Term),
        "{me} and {rival} lead the same term, which must never happen",
        "{me} ignores {rival}, which also leads term {term}: this violates election safety",
        ["at most one leader in term {term}" / "two leaders in term {term}"], "Raft §5.2";

    // Elections.
    STAND = "stand", Ordinary, (term: Term),
        "{me} becomes a candidate and asks for votes",
        "{me}’s election timeout fires, and it becomes a candidate in term {term}",
        ["no leader heard for an election timeout" / "the timer was fired early"], "Raft §5.2";
    STAND_UNASKED = "stand-unasked", Ordinary, (term: Term),
        "{me} asks for votes without a pre-vote",
        "{me}’s election timeout fires, and it becomes a candidate in term {term} without a pre-vote",
        ["won a pre-vote" / "held no pre-vote; the node acts anyway",
         "no leader heard for an election timeout" / "the timer was fired early"], "a faulty variant of Raft thesis §9.6";
    ASK_PRE_VOTES = "ask-pre-votes", Ordinary, (term: Term),
        "{me} asks whether it could win an election",
        "{me}’s election timeout fires, and it requests pre-votes for term {term}",
        ["no leader heard for an election timeout" / "the timer was fired early"], "Raft thesis §9.6";
    PRE_ELECTED = "pre-elected", Ordinary, (votes: usize, servers: usize, term: Term, majority: usize),
        "{me} wins the pre-vote and asks for votes",
        "{me} has a majority of pre-votes, so it starts term {term}",
        ["{votes} of {servers} would vote for it, {majority} needed" / "only {votes} of {servers} would vote for it, {majority} needed"], "Raft thesis §9.6";
    GRANT_VOTE = "grant-vote", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} votes for {candidate}",
        "{me} grants its vote to {candidate} in term {term}",
        ["has not voted for anyone else in term {term}" / "has voted for someone else in term {term}",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})"], "Raft §5.4.1";
    REFUSE_OUTDATED = "refuse-vote-log", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} refuses {candidate}: its own log is more up to date",
        "{me} denies {candidate} its vote: the candidate’s log is behind its own",
        ["has not voted for anyone else in term {term}" / "has voted for someone else in term {term}",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})"], "Raft §5.4.1";
    REFUSE_VOTED = "refuse-vote-given", Ordinary, (candidate: NodeId, term: Term, other: NodeId),
        "{me} refuses {candidate}: it has already voted for {other}",
        "{me} denies {candidate} its vote: it voted for {other} in term {term}",
        ["has not voted for anyone else in term {term}" / "has voted for {other} in term {term}"], "Raft §5.2";
    REFUSE_STALE = "refuse-vote-term", Ordinary, (candidate: NodeId, term: Term, own: Term),
        "{me} refuses {candidate}: its own term is higher",
        "{me} denies {candidate} its vote in term {term}: it is already in term {own}",
        ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft §5.1";
    GRANT_VOTE_UNCHECKED = "grant-vote-unchecked", TurningPoint, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} votes for {candidate}, although its own log is more up to date",
        "{me} grants its vote to {candidate} without comparing logs",
        ["has not voted for anyone else in term {term}" / "has voted for someone else in term {term} and forgotten it; the node acts anyway",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index}); the node acts anyway"], "a faulty variant of Raft §5.4.1";
    GRANT_VOTE_FORGOTTEN = "grant-vote-forgotten", TurningPoint, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} votes for {candidate}: it has forgotten that it voted",
        "{me} grants its vote to {candidate} in term {term}: it has forgotten that it voted",
        ["has not voted for anyone else in term {term}" / "has voted for someone else in term {term} and forgotten it; the node acts anyway",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})"], "a faulty variant of Raft §5.2";
    GRANT_PRE_VOTE = "grant-pre-vote", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} would vote for {candidate}",
        "{me} would vote for {candidate} in term {term}",
        ["believes that no leader is alive" / "believes that a leader is alive",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})",
         "has not voted for anyone else in term {term}" / "has voted for someone else in term {term}"], "Raft thesis §9.6";
    REFUSE_PRE_VOTE = "refuse-pre-vote", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} would not vote for {candidate}",
        "{me} would not vote for {candidate} in term {term}",
        ["believes that no leader is alive" / "believes that a leader is alive",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})",
         "has not voted for anyone else in term {term}" / "has voted for someone else in term {term}"], "Raft thesis §9.6";
    GRANT_PRE_VOTE_UNCHECKED = "grant-pre-vote-unchecked", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} would vote for {candidate}, although its own log is more up to date",
        "{me} would vote for {candidate} without comparing logs",
        ["believes that no leader is alive" / "believes that a leader is alive",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index}); the node acts anyway",
         "has not voted for anyone else in term {term}" / "has voted for someone else in term {term} and forgotten it; the node acts anyway"], "a faulty variant of Raft thesis §9.6";
    GRANT_PRE_VOTE_FORGOTTEN = "grant-pre-vote-forgotten", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} would vote for {candidate}: it has forgotten that it voted",
        "{me} would vote for {candidate} in term {term}: it has forgotten that it voted",
        ["believes that no leader is alive" / "believes that a leader is alive",
         "log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})",
         "has not voted for anyone else in term {term}" / "has voted for someone else in term {term} and forgotten it; the node acts anyway"], "a faulty variant of Raft thesis §9.6";
    REFUSE_PRE_VOTE_STALE = "refuse-pre-vote-term", Ordinary, (candidate: NodeId, term: Term, own: Term),
        "{me} would not vote for {candidate}: its own term is higher",
        "{me} would not vote for {candidate} in term {term}: it is already in term {own}",
        ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft thesis §9.6";
    REFUSE_PRE_VOTE_LEADS = "refuse-pre-vote-leads", Ordinary, (candidate: NodeId, term: Term, own: Term),
        "{me} would not vote for {candidate}: it is the leader itself",
        "{me} would not vote for {candidate} in term {term}",
        ["does not lead" / "leads term {own}"], "Raft thesis §9.6";
    // Where a twin skips some guards, only the deciding guard is reported.
    REFUSE_PRE_VOTE_HEARS = "refuse-pre-vote-hears", Ordinary, (candidate: NodeId, term: Term),
        "{me} would not vote for {candidate}: it recently heard from a leader",
        "{me} would not vote for {candidate} in term {term}",
        ["believes that no leader is alive" / "believes that a leader is alive"], "Raft thesis §9.6";
    REFUSE_PRE_VOTE_VOTED = "refuse-pre-vote-given", Ordinary, (candidate: NodeId, term: Term),
        "{me} would not vote for {candidate}: it has already voted",
        "{me} would not vote for {candidate} in term {term}",
        ["has not voted for anyone else in term {term}" / "has voted for someone else in term {term}"], "Raft thesis §9.6";
    REFUSE_PRE_VOTE_OUTDATED = "refuse-pre-vote-log", Ordinary, (candidate: NodeId, term: Term, its_term: Term, its_index: Index, own_term: Term, own_index: Index),
        "{me} would not vote for {candidate}: its own log is more up to date",
        "{me} would not vote for {candidate} in term {term}",
        ["log ({its_term},{its_index}) ≥ ({own_term},{own_index})" / "log ({its_term},{its_index}) < ({own_term},{own_index})"], "Raft thesis §9.6";
    IGNORE_HEARS_LEADER = "ignore-hears-leader", Ordinary, (candidate: NodeId, term: Term),
        "{me} ignores {candidate}: it recently heard from a leader",
        "{me} ignores {candidate} and its term {term}: it recently heard from a leader",
        ["no leader heard within the minimum election timeout" / "a leader heard within the minimum election timeout"], "Raft thesis §4.2.3";
    IGNORE_LEADS = "ignore-leads", Ordinary, (candidate: NodeId, term: Term, own: Term),
        "{me} ignores {candidate}: it is the leader itself",
        "{me} ignores {candidate} and its term {term}: it leads term {own}",
        ["does not lead" / "leads term {own}"], "Raft thesis §4.2.3";
    COUNT_VOTE = "count-vote", Ordinary, (votes: usize, servers: usize, term: Term, majority: usize),
        "{me} has {votes} of the {majority:vote} it needs",
        "{me} has {votes} of the {majority:vote} it needs for term {term}",
        ["{votes} of {servers:vote}, {majority} needed" / "only {votes} of {servers:vote}, {majority} needed"], "Raft §5.2";
    COUNT_PRE_VOTE = "count-pre-vote", Ordinary, (votes: usize, servers: usize, term: Term, majority: usize),
        "{me} would have {votes} of the {majority:vote} it needs",
        "{me} has {votes} of the {majority:pre-vote} it needs for term {term}",
        ["{votes} of {servers} would vote for it, {majority} needed" / "only {votes} of {servers} would vote for it, {majority} needed"], "Raft thesis §9.6";
    COUNT_REFUSAL = "count-refusal", Background, (voter: NodeId, term: Term),
        "{me} gets no vote from {voter}",
        "{me} is denied {voter}’s vote in term {term}",
        [], "Raft §5.2";
    COUNT_PRE_REFUSAL = "count-pre-refusal", Background, (voter: NodeId, term: Term),
        "{me} would get no vote from {voter}",
        "{me} is denied {voter}’s pre-vote for term {term}",
        [], "Raft thesis §9.6";
    ELECTED = "elected", TurningPoint, (votes: usize, servers: usize, term: Term, majority: usize),
        "{me} wins the election",
        "{me} wins the election of term {term}",
        ["{votes} of {servers:vote}, {majority} needed" / "only {votes} of {servers:vote}, {majority} needed"], "Raft §5.2";
    LEADER_SILENT = "leader-silent", Background, (),
        "{me} considers vote requests again",
        "{me} no longer assumes that a leader is alive, and considers vote requests again",
        ["no leader heard for the minimum election timeout" / "the timer was fired early"], "Raft thesis §4.2.3";
    LOST_QUORUM = "lost-quorum", TurningPoint, (heard: usize, servers: usize, majority: usize),
        "{me} steps down: it has lost contact with a majority",
        "{me} steps down: it heard from {heard} of {servers:server} since its last check",
        ["heard {heard} ≥ {majority}, a majority" / "heard {heard} < {majority}, a majority",
         "the maximum election timeout has passed since its last check" / "the timer was fired early"], "Raft thesis §6.2";
    KEPT_QUORUM = "kept-quorum", Background, (heard: usize, servers: usize, majority: usize),
        "{me} remains leader: it has heard from a majority",
        "{me} remains leader: it heard from {heard} of {servers:server} since its last check",
        ["heard {heard} ≥ {majority}, a majority" / "heard {heard} < {majority}, a majority",
         "the maximum election timeout has passed since its last check" / "the timer was fired early"], "Raft thesis §6.2";
    LOST_QUORUM_JOINT = "lost-quorum-joint", TurningPoint, (old_heard: usize, old_servers: usize, old_majority: usize, heard: usize, servers: usize, majority: usize),
        "{me} steps down: it has lost contact with a majority",
        "{me} steps down: since its last check it heard from {old_heard} of {old_servers:server} of the old configuration and {heard} of {servers} of the new one",
        ["heard {old_heard} ≥ {old_majority}, a majority of the old configuration" / "heard {old_heard} < {old_majority}, a majority of the old configuration",
         "heard {heard} ≥ {majority}, a majority of the new one" / "heard {heard} < {majority}, a majority of the new one",
         "the maximum election timeout has passed since its last check" / "the timer was fired early"], "Raft thesis §6.2, Raft §6";
    KEPT_QUORUM_JOINT = "kept-quorum-joint", Background, (old_heard: usize, old_servers: usize, old_majority: usize, heard: usize, servers: usize, majority: usize),
        "{me} remains leader: it has heard from both majorities",
        "{me} remains leader: since its last check it heard from {old_heard} of {old_servers:server} of the old configuration and {heard} of {servers} of the new one",
        ["heard {old_heard} ≥ {old_majority}, a majority of the old configuration" / "heard {old_heard} < {old_majority}, a majority of the old configuration",
         "heard {heard} ≥ {majority}, a majority of the new one" / "heard {heard} < {majority}, a majority of the new one",
         "the maximum election timeout has passed since its last check" / "the timer was fired early"], "Raft thesis §6.2, Raft §6";
}
