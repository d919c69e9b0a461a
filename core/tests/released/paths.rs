//! Names every public path of commit `2f9cfc85`, so that losing one does not compile. Generated from its rustdoc JSON, and never edited.

#![allow(unused_imports, deprecated, reason = "only the paths matter")]

use playground_core::action::{
    Action as _, CLOCK_SPEED_MAX_PERCENT as _, Command as _, CutFate as _, DiskDeed as _, Ways as _,
};
use playground_core::chaos::{
    BadFuture as _, CHECK_STEPS_MAX as _, Counterexample as _, ExtraFaults as _, Far as _, Hunt as _,
    JUDGE_STEPS_MAX as _, Plan as _, Report as _, Search as _, SearchProgress as _, Shrunk as _, run as _,
    run_with as _, shrink as _,
};
use playground_core::compare::{
    CONTESTANTS as _, Contestant as _, FAULTY_MAX as _, PATIENCE_US as _, Row as _, SCRIPTS as _,
    Script as _, compare as _,
};
use playground_core::ctx::Ctx as _;
use playground_core::drawing::{
    COLUMN_US as _, COLUMNS as _, Drawing as _, Drawn as _, ROWS as _, SLUG as _, Spot as _,
};
use playground_core::explore::{
    Bounds as _, Counterexample as _, Ending as _, Exploration as _, Explore as _, Explorer as _, Job as _,
    Move as _, MoveKind as _, NetworkKind as _, NoSymmetry as _, Order as _, Progress as _, explore as _,
    explore_recipe as _,
};
use playground_core::fingerprint::Fingerprint as _;
use playground_core::history::linearizability::models::{
    Consensus as _, Counter as _, CounterCall as _, Lock as _, Mutex as _, MutexCall as _, Propose as _,
    Queue as _, QueueCall as _, Register as _, RegisterCall as _, Set as _, SetCall as _,
};
use playground_core::history::linearizability::{
    Algorithm as _, Answer as _, Asked as _, Broken as _, CONFIGURATION_BYTES_MAX as _, Checker as _,
    Guarantee as _, GuaranteeKind as _, Hint as _, Live as _, Misfit as _, Model as _, ModelKind as _,
    Placed as _, Progress as _, Sequential as _, Spec as _, Stuck as _, Verdict as _, guarantees as _,
    hint as _, models as _,
};
use playground_core::history::{
    DEPTH_MAX as _, End as _, Ends as _, EventOrder as _, Format as _, History as _, INPUT_BYTES_MAX as _,
    Imported as _, MISMATCH as _, NilReads as _, Note as _, NoteKind as _, OPERATIONS_MAX as _,
    Operation as _, RECORDED as _, Unreadable as _, VALUES_MAX as _, Value as _, guess as _, import as _,
    linearizability as _, read as _, read_value as _, write as _,
};
use playground_core::id::{MessageId as _, NodeId as _, OperationId as _};
use playground_core::kernel::trace::{
    About as _, Effect as _, Mark as _, MarkKind as _, MarkSet as _, Milestone as _, MilestoneKind as _,
    StepRecord as _, Trigger as _, Why as _,
};
use playground_core::kernel::{
    KINDS_MAX as _, LATENCY_MAX_US as _, LATENCY_PARTS_MAX as _, Latency as _, LinkProfile as _,
    LinkProfileError as _, PENDING_MAX as _, Shape as _, trace as _,
};
use playground_core::lie::{Lie as _, Told as _};
use playground_core::linearizability::models::{
    Consensus as _, Counter as _, CounterCall as _, Lock as _, Mutex as _, MutexCall as _, Propose as _,
    Queue as _, QueueCall as _, Register as _, RegisterCall as _, Set as _, SetCall as _,
};
use playground_core::linearizability::{
    Algorithm as _, Answer as _, Asked as _, Broken as _, CONFIGURATION_BYTES_MAX as _, Checker as _,
    Guarantee as _, GuaranteeKind as _, Hint as _, Live as _, Misfit as _, Model as _, ModelKind as _,
    Placed as _, Progress as _, Sequential as _, Spec as _, Stuck as _, Verdict as _, guarantees as _,
    hint as _, models as _,
};
use playground_core::measure::{
    Asked as _, Disturbances as _, Evidence as _, Measure as _, Milli as _, Outage as _, PATIENCE_US as _,
    Setting as _, Theory as _, Unit as _, common as _, consensus_time_p50 as _, consensus_time_p95 as _,
};
use playground_core::nodes::{Cell as _, DiskLoss as _, Nodes as _};
use playground_core::param::{
    Advice as _, Bound as _, Choice as _, ParamError as _, ParamGroup as _, ParamKind as _, ParamSpec as _,
    Params as _, Twin as _, only_twins as _, twins_among as _,
};
use playground_core::prelude::{
    Anomaly as _, AnomalyKind as _, ArgSpec as _, Assumption as _, Cast as _, Cell as _, Command as _,
    Ctx as _, Disturbances as _, Duration as _, Evidence as _, Fact as _, Gauge as _, Goal as _, Kept as _,
    Lens as _, LocalTime as _, MS as _, MarkKind as _, Measure as _, Member as _, Meta as _, Milli as _,
    NodeId as _, NodeView as _, Nodes as _, Observation as _, Operation as _, OperationId as _,
    OperationKind as _, Outcome as _, Panel as _, Params as _, PhaseTrack as _, Plays as _, Property as _,
    Protocol as _, Rank as _, Role as _, S as _, Say as _, Scenario as _, Seen as _, SoFar as _, Source as _,
    Status as _, Tale as _, Theory as _, Time as _, Tour as _, TourContext as _, Unit as _, Value as _,
    Verdict as _, ask as _, beats as _, kind_named as _, measures as _, messages as _, params as _,
    parts as _, properties as _, rules as _, scenarios as _, timers as _, tour_steps as _, words as _,
};
use playground_core::protocol::prelude::{
    Anomaly as _, AnomalyKind as _, ArgSpec as _, Assumption as _, Cast as _, Cell as _, Command as _,
    Ctx as _, Disturbances as _, Duration as _, Evidence as _, Fact as _, Gauge as _, Goal as _, Kept as _,
    Lens as _, LocalTime as _, MS as _, MarkKind as _, Measure as _, Member as _, Meta as _, Milli as _,
    NodeId as _, NodeView as _, Nodes as _, Observation as _, Operation as _, OperationId as _,
    OperationKind as _, Outcome as _, Panel as _, Params as _, PhaseTrack as _, Plays as _, Property as _,
    Protocol as _, Rank as _, Role as _, S as _, Say as _, Scenario as _, Seen as _, SoFar as _, Source as _,
    Status as _, Tale as _, Theory as _, Time as _, Tour as _, TourContext as _, Unit as _, Value as _,
    Verdict as _, ask as _, beats as _, kind_named as _, measures as _, messages as _, params as _,
    parts as _, properties as _, rules as _, scenarios as _, timers as _, tour_steps as _, words as _,
};
use playground_core::protocol::{
    AT as _, Activity as _, Anomaly as _, AnomalyKind as _, ArgSpec as _, Assumption as _, Behaviour as _,
    Cast as _, Cell as _, Check as _, Ctx as _, Detector as _, Dial as _, DiskLoss as _, Gauge as _,
    Goal as _, Lie as _, MarkWords as _, Member as _, Message as _, MessageEnd as _, MessageKind as _,
    Meta as _, Nodes as _, Objects as _, Observation as _, Operation as _, OperationKind as _,
    OperationSpec as _, Outcome as _, Part as _, Past as _, PastMessage as _, PastStep as _, Payload as _,
    Playing as _, Plays as _, Property as _, Protocol as _, ROLES_MAX as _, Renaming as _, Role as _,
    Slider as _, SoFar as _, Source as _, StateChange as _, TO as _, Term as _, Told as _, Tone as _,
    Twin as _, Verdict as _, kind_named as _, operation_named as _, placed as _, prelude as _, spaced as _,
    verdict as _,
};
use playground_core::protocols::anti_entropy::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::anti_entropy::rules::{
    ARE_EQUAL as _, BEGINS as _, DELETES as _, DROPS as _, ENDS as _, ENDS_UNSURE as _, GIVES as _,
    GIVES_UP as _, IS_ALONE as _, IS_OTHER as _, IS_SAME as _, KEEPS as _, LOOKS_BELOW as _, PUTS as _,
    RULES as _, SKIPS as _, TAKES as _, TAKES_UNKNOWN as _,
};
use playground_core::protocols::anti_entropy::state::{
    Entry as _, Key as _, Pair as _, RANGES as _, Replica as _, Store as _, Timer as _, Version as _,
    Walk as _, Word as _,
};
use playground_core::protocols::anti_entropy::{AntiEntropy as _, message as _, rules as _, state as _};
use playground_core::protocols::circuit_breaker::breaker::{
    Breaker as _, Change as _, Limits as _, Phase as _,
};
use playground_core::protocols::circuit_breaker::rules::{
    ANSWERS as _, BACKS_OFF as _, BACKS_OFF_TOO as _, BREAKER as _, CALLING as _, CALLS as _, CALLS_TOO as _,
    CLOSES as _, CLOSES_LATE as _, FAILS as _, FAILS_FAST as _, FAILS_TOO as _, HALF_OPENS as _, HEEDS as _,
    IS_ANSWERED as _, IS_ANSWERED_TOO as _, OPENS as _, OPENS_AGAIN as _, OPENS_LATE as _,
    PASSES_ANYWAY as _, TOO_LATE as _, TOO_MANY as _, TRIES as _, WAITS_FOR_TRIAL as _,
};
use playground_core::protocols::circuit_breaker::{
    Call as _, CircuitBreaker as _, Client as _, Part as _, Retries as _, StepEffects as _, Timer as _,
    breaker as _, rules as _,
};
use playground_core::protocols::clock_sync::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::clock_sync::rules::{
    ADJUSTED_ALREADY as _, ANSWERS as _, ANSWERS_MORE as _, ASKS as _, ASKS_MORE as _, AVERAGES as _,
    CORRECTION as _, EXCHANGE as _, FINDS_MAJORITY as _, HEARS_NOBODY as _, IGNORES as _, JUDGEMENT as _,
    KEEPS_MEDIAN as _, KEEPS_QUICKEST as _, MADE_UP as _, NO_MAJORITY as _, OUTVOTES as _, Pace as _,
    READS as _, SAMPLES as _, SLEWS as _, STEPS as _, Side as _, TAKES_MEAN as _, TRIES_AGAIN as _,
    TRUSTS_FIRST as _, WAITS_NO_LONGER as _, Way as _,
};
use playground_core::protocols::clock_sync::state::{
    Correction as _, Disk as _, Peer as _, Reading as _, Round as _, State as _, StepEffects as _, Timer as _,
};
use playground_core::protocols::clock_sync::{
    Algorithm as _, ClockSync as _, Filter as _, Manner as _, message as _, rules as _, state as _,
};
use playground_core::protocols::clocks::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::clocks::rules::{
    COMES_TWICE as _, DROPS_OLDEST as _, HEARS as _, HEARS_FIRST as _, HEARS_IN_VAIN as _, KEEPS_BACK as _,
    POSTS as _, READS as _, RELEASES as _, RULES as _, TALKS_TO_ITSELF as _, TELLS as _, WORKS as _,
};
use playground_core::protocols::clocks::state::{
    Did as _, Disk as _, EVENTS_MAX as _, Event as _, Hybrid as _, KEPT_BACK_MAX as _, Post as _,
    Process as _, Word as _,
};
use playground_core::protocols::clocks::{Clocks as _, message as _, rules as _, state as _};
use playground_core::protocols::crdt::bits::Bits as _;
use playground_core::protocols::crdt::data::{Change as _, Data as _, Did as _, Kind as _, Word as _};
use playground_core::protocols::crdt::message::{Delta as _, MESSAGES as _, Msg as _, Told as _};
use playground_core::protocols::crdt::operation::Op as _;
use playground_core::protocols::crdt::rules::{
    CHANGES as _, CHANGES_PLAINLY as _, DID_THAT as _, DOES as _, HAS_NO_NEWS as _, HAS_NO_SUCH as _,
    JOINS as _, JOINS_DELTA as _, KEEPS_BACK as _, LACKS_BEFORE as _, LEARNS_NOTHING as _, LOSES as _,
    LOSES_IN_JOIN as _, REFUSES_AT_LIMIT as _, RULES as _, SENDS as _, SENDS_ALL as _, SENDS_DELTA as _,
    SENDS_OPERATIONS as _,
};
use playground_core::protocols::crdt::{
    Crdt as _, Replica as _, Timer as _, Way as _, bits as _, data as _, message as _, operation as _,
    rules as _,
};
use playground_core::protocols::engines::{
    consensus as _, faults as _, merging as _, of as _, replicas as _,
};
use playground_core::protocols::failure_detector::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::failure_detector::rules::{
    BEATS as _, BOTH_WRONG as _, BY_BOTH as _, BY_PHI as _, BY_TIMEOUT as _, DATA as _, HAS as _, HEARS as _,
    HEARS_FIRST as _, IGNORES as _, LOOKS as _, PHI_WRONG as _, PUTS as _, REBORN as _, RETURNS as _,
    SENDS_AGAIN as _, SENDS_MISSED as _, STARTS_AGAIN as _, TAKES as _, TAKES_BACK as _, TIMEOUT_WRONG as _,
    WAKES as _, WATCHING as _,
};
use playground_core::protocols::failure_detector::state::{
    Data as _, Detector as _, Disk as _, Entry as _, Key as _, Node as _, Pair as _, Peer as _, Timer as _,
    Version as _, Word as _,
};
use playground_core::protocols::failure_detector::{
    FailureDetector as _, message as _, rules as _, state as _,
};
use playground_core::protocols::gossip::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::gossip::rules::{
    ANSWERS as _, ASKS as _, ASKS_BACK as _, HAS_NEWS as _, HEARS as _, KNOWS as _, LOSES_INTEREST as _,
    RULES as _, TELLS as _, TIRES as _,
};
use playground_core::protocols::gossip::state::{
    InVain as _, Interest as _, Item as _, Known as _, Mode as _, News as _, Node as _, Topic as _,
};
use playground_core::protocols::gossip::{Gossip as _, message as _, rules as _, state as _};
use playground_core::protocols::leader_election::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::leader_election::rules::{
    ACCEPTS as _, ALL_ROUND as _, ANSWERS as _, ASKS_AGAIN as _, ASKS_LARGER as _, BEATS as _, ELECTION as _,
    ENDS as _, EXTENDS as _, EXTENDS_ANY as _, FOLLOWS as _, GIVES as _, GIVES_BACK as _, GIVES_WAY as _,
    HEARS as _, HOLDER as _, KEEPS as _, KEEPS_NOTHING as _, LARGEST as _, LEADS as _, LEADS_ON as _,
    LEADS_TOO_LONG as _, LEARNS as _, OBJECTS as _, ONLY_GIVES as _, OVER as _, PASSES as _, REFUSES as _,
    RENEWS as _, RUNS as _, SENDS_NUMBER as _, SILENCE as _, SKIPS as _, STILL_REFUSES as _, STOPS as _,
    STORE as _, SWALLOWS as _, TAKES_BACK as _, TOO_LATE as _, WANTS as _, YIELDS as _,
};
use playground_core::protocols::leader_election::state::{
    Given as _, Lease as _, Node as _, Part as _, Store as _, Timer as _,
};
use playground_core::protocols::leader_election::{
    Algorithm as _, Disk as _, LeaderElection as _, Numbers as _, State as _, message as _, rules as _,
    state as _,
};
use playground_core::protocols::lock::message::{MESSAGES as _, Msg as _, Refusal as _};
use playground_core::protocols::lock::rules::{
    AGAIN as _, ANSWERS_AGAIN as _, ASK as _, ASKS_AGAIN as _, ASKS_ALREADY as _, CLIENT as _,
    CLOCK_SAYS_OVER as _, COUNTS as _, DEADLOCK as _, DEADLOCKED as _, EXTEND as _, EXTENDED as _,
    FENCES_OFF as _, GIVES_UP as _, GRANTS as _, HAS_NO_TOKENS as _, HOLDS as _, HOLDS_NOT as _, KEEPS as _,
    LEARNS_LOSS as _, LEASE_OVER as _, LETS_EXTEND as _, NOT_STORED as _, NOT_WANTED as _, ONCE_LESS as _,
    QUEUES as _, REFUSES_EXTENSION as _, RELEASE as _, RELEASES as _, RELEASES_ANY as _, SERVICE as _,
    STILL_QUEUES as _, STORAGE as _, STORED as _, STORES as _, STORES_ANY as _, TAKEN as _, TOO_LATE as _,
    TOO_SLOW as _, WAITS as _, WRITE as _, WRITE_CAREFULLY as _, WRITES_ALREADY as _,
};
use playground_core::protocols::lock::state::{
    CLIENTS_MAX as _, Client as _, Ended as _, Hold as _, Item as _, Lease as _, Object as _, Owner as _,
    PendingWrite as _, Service as _, Storage as _, Timer as _, Word as _,
};
use playground_core::protocols::lock::{
    Disk as _, Lock as _, Part as _, message as _, rules as _, state as _,
};
use playground_core::protocols::multi_paxos::machine::{
    Answer as _, CLIENTS_MAX as _, Call as _, KEYS as _, Machine as _, PIECES as _, WORDS as _,
    WORDS_FROM as _, value_of as _, value_text as _,
};
use playground_core::protocols::multi_paxos::message::{
    ClientReply as _, ClientRequest as _, Command as _, Decision as _, List as _, MESSAGES as _, Msg as _,
    Promise as _, ReplyOutcome as _, Vote as _,
};
use playground_core::protocols::multi_paxos::rules::{
    ACCEPT as _, ALL as _, APPLY as _, APPLY_OVER_GAP as _, BEGIN_BALLOT as _, CANDIDATE_GIVES_WAY as _,
    CATCH_UP as _, CHOSEN as _, CLIENT as _, COUNT_ACCEPTED as _, COUNT_PROMISE as _, ELECTED as _,
    HEARTBEAT as _, HEARTBEAT_DUE as _, IGNORE_ACCEPTED as _, IGNORE_CATCH_UP as _, IGNORE_DECISION as _,
    IGNORE_LATE_ACCEPTED as _, IGNORE_LATE_PROMISE as _, IGNORE_OLD_COMMAND as _, IGNORE_OPEN as _,
    IGNORE_PROMISE as _, IGNORE_REFUSAL as _, IGNORE_WAITING as _, LACKS as _, LEADER_GIVES_WAY as _,
    LEARN as _, LEARN_FROM_PROMISES as _, PROMISE as _, PROMISE_NOTHING as _, PROPOSE as _,
    PROPOSE_ADOPTED as _, PROPOSE_AGAIN as _, PROPOSE_NO_OP as _, REDIRECT as _, REDIRECT_UNKNOWN as _,
    REFUSE_ACCEPT as _, REFUSE_LEADER as _, REFUSE_PREPARE as _, REPLY_AGAIN as _, REPLY_APPLIED as _,
    SEND_DECISIONS as _, SERVER as _, SKIP_PHASE_1 as _, START as _, START_WITHOUT_PROMISE as _,
    TAKE_DECISIONS as _, UNSURE as _, WAITING_FULL as _, WAITS_FOR_GAP as _, WINDOW_FULL as _,
};
use playground_core::protocols::multi_paxos::state::{
    Accepted as _, Ballot as _, Candidate as _, Client as _, Disk as _, Leader as _, Node as _, Open as _,
    Role as _, Server as _, ServerDisk as _, ServerSet as _, Slot as _, Timer as _, may_open as _,
};
use playground_core::protocols::multi_paxos::{
    Ghost as _, MultiPaxos as _, machine as _, message as _, rules as _, state as _,
};
use playground_core::protocols::pages::{
    all as _, anti_entropy as _, circuit_breaker as _, clock_sync as _, clocks as _, crdt as _,
    failure_detector as _, gossip as _, leader_election as _, lock as _, multi_paxos as _, partition as _,
    paxos as _, pbft as _, ping_pong as _, primary_backup as _, quorum as _, raft as _, retry as _,
    two_phase_commit as _,
};
use playground_core::protocols::partition::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::partition::rules::{
    ACCEPTS as _, ACCEPTS_ALONE as _, ACCEPTS_LOCALLY as _, ACCEPTS_STORED as _, ASKS as _, BEATS as _,
    BUSY as _, CATCHES_UP as _, CLIENTS as _, DROPS as _, FENCES_OFF as _, GIVES_WAY as _, HEARS as _,
    HEARS_AGAIN as _, HEARS_NO as _, HEARS_NOTHING as _, HEARS_YES as _, HOLDS_TO as _, KEEPS_ALL as _,
    LACKS as _, LEADS as _, LEADS_ALONE as _, LEARNS as _, LOSES as _, NOT_HEARD as _, OBEYS_LAST as _,
    PASSES_ON as _, PROMISED_MORE as _, REFUSES as _, SEEN as _, SENDS as _, SIDES as _, STORES as _,
    STORES_ANY as _, TAKES_COPY as _, TOO_FEW as _, TOO_LATE as _, VOTES as _, WANTS as _, WRITES as _,
};
use playground_core::protocols::partition::state::{
    Answer as _, CLIENTS_MAX as _, Client as _, Epoch as _, Office as _, Peer as _, Pending as _,
    Server as _, ServerDisk as _, Timer as _, Wish as _,
};
use playground_core::protocols::partition::writes::{Dish as _, Dot as _, Write as _, Writes as _};
use playground_core::protocols::partition::{
    Disk as _, Merge as _, Part as _, Partition as _, Policy as _, message as _, rules as _, state as _,
    writes as _,
};
use playground_core::protocols::paxos::message::{
    Ballot as _, MESSAGES as _, Msg as _, Proposal as _, Word as _,
};
use playground_core::protocols::paxos::rules::{
    ACCEPT as _, ACCEPTED_AFTER as _, ADOPT as _, ADOPT_ASKED as _, ADOPT_SAME as _, ALL as _,
    ANSWER_CHOSEN as _, ANSWER_OTHER as _, ASK as _, ASKED as _, ASKED_BUSY as _, AT_ONCE as _,
    BACK_OFF as _, BUSY as _, CHOSEN as _, COUNT_ACCEPTED as _, COUNT_PROMISE as _, COUNT_VOTE as _,
    FREE_CHOICE as _, IGNORE_ACCEPTED as _, IGNORE_ACCEPTED_IDLE as _, IGNORE_ACCEPTED_LATE as _,
    IGNORE_PROMISE as _, IGNORE_REFUSAL as _, IGNORE_VOTE as _, KNOWN as _, LEARN as _, LEARN_FIRST as _,
    NOT_A_PROPOSER as _, NOTHING_TO_PROPOSE as _, OUT_OF_ROUNDS as _, OUTBID as _, PREPARE as _,
    PROMISE as _, PROMISE_ACCEPTED as _, PROMISE_AGAIN as _, PROMISE_AGAIN_ACCEPTED as _, REFUSE_ACCEPT as _,
    REFUSE_PREPARE as _, REPORTED as _, START_ACCEPTOR as _, START_ACCEPTOR_ACCEPTED as _,
    START_FORGETFUL as _, START_LEARNER as _, START_PROPOSER as _, START_PROPOSER_FORGETFUL as _,
    TIMED_OUT as _, TRY_AGAIN as _, VOTE_AFTER as _, WISH as _, WISH_JOINS as _,
};
use playground_core::protocols::paxos::state::{
    AcceptorDisk as _, Choice as _, Learner as _, Phase as _, Proposer as _, THE_CHOICE as _, Timer as _,
    Wish as _, choice as _,
};
use playground_core::protocols::paxos::{
    Agent as _, Disk as _, Paxos as _, message as _, rules as _, state as _,
};
use playground_core::protocols::pbft::machine::{
    Answer as _, CLIENTS_MAX as _, Call as _, KEYS as _, Machine as _, digest_of_state as _,
};
use playground_core::protocols::pbft::message::{
    Checkpoint as _, CommittedCert as _, MESSAGES as _, Msg as _, NewView as _, Phase as _, PrePrepare as _,
    PreparedCert as _, Proposal as _, Reply as _, Request as _, Status as _, Transfer as _, ViewChange as _,
    Vote as _, digest_of as _,
};
use playground_core::protocols::pbft::rules::{
    ACCEPT as _, ACCEPT_FIRST as _, ALL as _, AWAIT_CHECKPOINTS as _, AWAIT_COMMITS as _,
    AWAIT_NEW_VIEW as _, AWAIT_PREPARES as _, AWAIT_VIEW_CHANGES as _, BELIEVE_SIGNATURE as _, BUSY as _,
    CHECKPOINT_MISMATCH as _, CHOOSE as _, CHOOSE_NULL as _, CLIENT as _, CLIENT_STARTS as _, CLIENTS as _,
    COMMITTED as _, COUNT_CHECKPOINT as _, COUNT_COMMIT as _, COUNT_PREPARE as _, COUNT_REPLY as _,
    COUNT_VIEW_CHANGE as _, EARLY as _, EARLY_SECOND as _, ENTER_VIEW as _, EXECUTE as _, EXECUTE_AGAIN as _,
    EXECUTE_NULL as _, FETCH_PROOF as _, FETCH_STATE as _, GIVE_UP as _, HAS_ALREADY as _, HAS_BEGUN as _,
    HAS_LATER_VOTE as _, HAS_LEFT as _, HAS_PROPOSED as _, HAS_VIEW_CHANGE as _, HELP as _,
    HELP_INTO_VIEW as _, HOLD_EXECUTION as _, IDLE_TIME_OUT as _, IGNORE_OLD_REQUEST as _, JOIN as _,
    LATE_REPLY as _, LEARN_STABLE as _, LIE_ANSWER as _, LIE_DELAY as _, LIE_DIGEST as _, LIE_FORGE as _,
    LIE_HIDE as _, LIE_ORDER as _, LIE_PROOF as _, LIE_REPLAY as _, LIE_SILENT as _, LIES as _,
    NEEDS_LATER_STATE as _, NEEDS_NO_STATE as _, NEW_VIEW as _, NO_HELP as _, NO_PROOF as _,
    NO_SUCH_REPLICA as _, NORMAL as _, NOT_DUE as _, OLD_VIEW as _, OLD_VIEW_CHANGE as _,
    OUTSIDE_WINDOW as _, PRE_PREPARE as _, PREPARE as _, PREPARE_AGAIN as _, PREPARE_NULL as _,
    PREPARED as _, PREPARED_UNMATCHED as _, QUEUE as _, QUEUE_FULL as _, RECOVERY as _,
    REJECT_COMMITTED as _, REJECT_DIGEST as _, REJECT_NEW_VIEW as _, REJECT_NULL as _,
    REJECT_PRE_PREPARES as _, REJECT_SECOND as _, REJECT_SIGNATURE as _, REJECT_SIGNER as _,
    REJECT_STATE as _, REJECT_VIEW_CHANGE as _, RELAY as _, RELAY_AGAIN as _, REPEAT_CHECKPOINT as _,
    REPEAT_VIEW_CHANGE as _, REPLY_AGAIN as _, REQUEST as _, RESTART as _, RETRY as _, SEND_STATUS as _,
    SEND_VIEW_CHANGE as _, SEND_VIEW_CHANGE_BARE as _, SPREAD as _, STABLE as _, START as _,
    TAKE_CHECKPOINT as _, TAKE_COMMITTED as _, TIME_OUT as _, TWO_FACED as _, VOTE_KEPT as _,
    VOTE_MISMATCH as _, VOTE_OF_PRIMARY as _, VOTES_BOTH_WAYS as _, WAIT as _, WAIT_FOR_VIEW as _,
    WINDOW_FULL as _,
};
use playground_core::protocols::pbft::signing::{Digest as _, Keys as _, Signed as _, Wire as _};
use playground_core::protocols::pbft::state::{
    Awaited as _, Client as _, Disk as _, Done as _, Ending as _, Mismatch as _, Node as _, Replica as _,
    ReplicaDisk as _, Seq as _, Slot as _, Stable as _, Timer as _, View as _, carries_its_request as _,
    prepare_counts as _,
};
use playground_core::protocols::pbft::{
    Ghost as _, Pbft as _, machine as _, message as _, rules as _, signing as _, state as _,
};
use playground_core::protocols::ping_pong::{
    IGNORES as _, MESSAGES as _, Msg as _, PingPong as _, RETURNS as _, RULES as _, SCENARIOS as _,
    SERVES as _, SERVES_AGAIN as _, State as _, Timer as _,
};
use playground_core::protocols::primary_backup::message::{
    Asked as _, Copied as _, MESSAGES as _, Msg as _, Told as _,
};
use playground_core::protocols::primary_backup::rules::{
    ALL_WELL as _, ANSWERS_AGAIN as _, BACKUP as _, BEGINS as _, CANT_HELP as _, CANT_TELL as _,
    CHOOSES as _, CLIENT as _, COPIES as _, DROPS as _, FINDS_OUT as _, FOLLOWS_BLINDLY as _, GOES_ON as _,
    HAS_IT as _, HEARS as _, HEARS_OF_PRIMARY as _, HEARS_TOO_FEW as _, HEARS_WRITTEN as _, IGNORES_ACK as _,
    IGNORES_ANSWER as _, IGNORES_MONITOR as _, IS_ALIVE as _, IS_PRIMARY as _, IS_READY as _, KEEPS as _,
    KNOWS_IT as _, LACKS_BACKUPS as _, LACKS_COPY as _, LETS_GO as _, LISTENS as _, LOSES as _,
    MISSES_BACKUP as _, MISSES_PRIMARY as _, MONITOR as _, NOTES as _, PAUSES as _, PRIMARY as _,
    PUTS_IN_FORCE as _, REFUSES as _, REINSTATES as _, REMINDS as _, RESUMES as _, SAYS_HOW_MUCH as _,
    SAYS_OK as _, SAYS_OK_ALONE as _, SAYS_OK_AT_ONCE as _, SAYS_OK_EARLY as _, SENDS as _, SENDS_ON as _,
    SHIPS as _, STARTS as _, TAKES_ANY as _, TAKES_COPY as _, TAKES_IN as _, TAKES_LATE as _,
    TRIES_AGAIN as _, WRITES as _, WRITES_TWICE as _,
};
use playground_core::protocols::primary_backup::state::{
    Book as _, Change as _, LOST_MAX as _, Monitor as _, Report as _, Server as _, Store as _, Timer as _,
    Update as _, View as _,
};
use playground_core::protocols::primary_backup::{
    Disk as _, Mode as _, Node as _, PrimaryBackup as _, message as _, rules as _, state as _,
};
use playground_core::protocols::quorum::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::quorum::rules::{
    ASKS as _, ASKS_AGAIN as _, ASKS_STAND_INS as _, ASKS_VERSION as _, ASKS_VERSION_TO_DELETE as _,
    CLIENT as _, COUNTS_STAND_INS as _, DELETED as _, DELETES as _, HANDS_OVER as _, HANDS_OVER_DELETE as _,
    HAS_ENOUGH as _, HAS_TOO_MUCH as _, HEARS_OF_DELETE as _, IGNORES_TOMBSTONE as _, IS_BACK as _,
    IS_BACK_WITH_TOMBSTONE as _, IS_BEING_WRITTEN as _, IS_BUSY as _, IS_FREE as _, KEEPS as _,
    KEEPS_DELETE_HINT as _, KEEPS_TOMBSTONE as _, LEARNS_LATE as _, MAY_MISS as _, MEETS as _, NUMBERS as _,
    OUT_OF_RANGE as _, PURGES as _, QUEUES as _, READS as _, READS_DELETED as _, REPAIRS as _,
    REPAIRS_DELETE as _, REPLICA as _, SAYS_AT_ONCE as _, SIBLINGS as _, STANDS_IN as _, STILL_KEEPS as _,
    STORES as _, STORES_TOMBSTONE as _, TAKES_ANY as _, TAKES_NEWER as _, TELLS as _, TELLS_DELETED as _,
    TELLS_SIBLINGS as _, TRUSTS_FIRST as _, WAITS as _, WRITES as _, WRITES_BACK as _, WRITES_BACK_SAME as _,
    WRITES_BACK_TOMBSTONE as _, WRITTEN as _, WRITTEN_ELSEWHERE as _,
};
use playground_core::protocols::quorum::state::{
    Client as _, Held as _, Memory as _, QUEUE_MAX as _, Replica as _, Round as _, TOMBSTONE as _,
    Timer as _, Version as _, Wish as _,
};
use playground_core::protocols::quorum::{
    Disk as _, Part as _, Quorum as _, Versions as _, message as _, rules as _, state as _,
};
use playground_core::protocols::raft::config::{Config as _, ServerSet as _};
use playground_core::protocols::raft::machine::{
    Answer as _, CLIENTS_MAX as _, Call as _, KEYS as _, Machine as _, PIECES as _, WORDS as _,
    WORDS_FROM as _, value_of as _, value_text as _,
};
use playground_core::protocols::raft::message::{
    AppendEntries as _, AppendEntriesReply as _, AppendOutcome as _, ClientReply as _, ClientRequest as _,
    Command as _, Entries as _, Entry as _, InstallSnapshot as _, MESSAGES as _, Msg as _, PreVote as _,
    PreVoteReply as _, ReplyOutcome as _, RequestVote as _, VoteReply as _,
};
use playground_core::protocols::raft::rules::{
    ACCEPT as _, ADOPT_TERM as _, ALL as _, APPEND as _, APPLY as _, ASK_PRE_VOTES as _, ASK_READ_INDEX as _,
    AWAIT_INDEX as _, BACK_UP as _, CATCH_UP as _, CAUGHT_UP as _, CHANGE as _, CHANGE_EARLY as _,
    CHANGE_JOINT as _, CHUNK as _, CLIENT as _, CLIENTS as _, COMMIT as _, COMMIT_JOINT as _,
    COMMIT_OLD as _, COMMIT_OLD_JOINT as _, CONFIG as _, CONFIG_BACK as _, CONFIG_FIRST as _,
    CONFIG_JOINT as _, CONFIG_LEARNERS as _, COUNT_PRE_REFUSAL as _, COUNT_PRE_VOTE as _,
    COUNT_PRE_VOTE_JOINT as _, COUNT_REFUSAL as _, COUNT_VOTE as _, COUNT_VOTE_JOINT as _, ELECTED as _,
    ELECTED_JOINT as _, ELECTIONS as _, FOLLOWED as _, FOLLOWER_LOCAL_READ as _, FOLLOWER_READ as _,
    GRANT_PRE_VOTE as _, GRANT_PRE_VOTE_FORGOTTEN as _, GRANT_PRE_VOTE_UNCHECKED as _, GRANT_VOTE as _,
    GRANT_VOTE_FORGOTTEN as _, GRANT_VOTE_UNCHECKED as _, HANDING_OVER as _, HAS_SNAPSHOT as _,
    HEARTBEAT as _, HEARTBEAT_DUE as _, HOLD_COMMIT as _, HOLD_COMMIT_JOINT as _, IGNORE_CHUNK as _,
    IGNORE_HEARS_LEADER as _, IGNORE_IN_LOG as _, IGNORE_LEADS as _, IGNORE_NOT_LEADING as _,
    IGNORE_OLD_COMMAND as _, IGNORE_OLD_REFUSAL as _, IGNORE_PRE_VOTE as _, IGNORE_REFUSAL as _,
    IGNORE_RIVAL as _, IGNORE_STALE as _, IGNORE_TIMEOUT_NOW as _, IGNORE_VOTE as _, INSTALL_DISCARD as _,
    INSTALL_RETAIN as _, JOINT_COMMITTED as _, KEEP_WAITING as _, KEPT_QUORUM as _, KEPT_QUORUM_JOINT as _,
    LEADER_SILENT as _, LEARN_COMMIT as _, LEASE as _, LEASE_READ as _, LEFT_OUT as _, LOCAL_READ as _,
    LOST_QUORUM as _, LOST_QUORUM_JOINT as _, MATCH as _, MEMBERS as _, NO_OP as _, NO_SNAPSHOT as _,
    PRE_ELECTED as _, PRE_ELECTED_JOINT as _, PUT_OFF_SNAPSHOT as _, READ_ASKED as _, READ_INDEX as _,
    REDIRECT as _, REDIRECT_UNKNOWN as _, REFUSE_CATCH_UP as _, REFUSE_CHANGE as _,
    REFUSE_CHANGE_UNCHECKED as _, REFUSE_CONFLICT as _, REFUSE_JOINT as _, REFUSE_LAGGING as _,
    REFUSE_LEADER as _, REFUSE_OUTDATED as _, REFUSE_PRE_VOTE as _, REFUSE_PRE_VOTE_HEARS as _,
    REFUSE_PRE_VOTE_LEADS as _, REFUSE_PRE_VOTE_OUTDATED as _, REFUSE_PRE_VOTE_STALE as _,
    REFUSE_PRE_VOTE_VOTED as _, REFUSE_SHORT as _, REFUSE_STALE as _, REFUSE_TRANSFER as _,
    REFUSE_VOTED as _, REPLICATION as _, REPLY_AGAIN as _, REPLY_APPLIED as _, ROUND as _, ROUND_OVER as _,
    SEND_REST as _, SEND_SNAPSHOT as _, SEND_TIMEOUT_NOW as _, SNAPSHOT as _, SNAPSHOTS as _, STAND as _,
    STAND_DOWN as _, STAND_UNASKED as _, START as _, STEP_DOWN as _, STOP_ASKING as _, STUCK as _,
    TELL_READ_INDEX as _, TIMEOUT_NOW as _, TOO_SLOW as _, TRANSFER as _, TRANSFER_ABORTED as _,
    TRUNCATE as _, UNAVAILABLE as _, YIELD as _, YIELD_ASKING as _,
};
use playground_core::protocols::raft::state::{
    CatchUp as _, Client as _, Config as _, Consistency as _, Disk as _, Index as _, Leader as _, Node as _,
    Partial as _, Progress as _, ReadAsked as _, ReadState as _, Role as _, Sending as _, Server as _,
    ServerDisk as _, ServerSet as _, Snapshot as _, Term as _, Timer as _, Truncated as _, VoteVerdict as _,
    Votes as _,
};
use playground_core::protocols::raft::{
    Ghost as _, Raft as _, Reads as _, config as _, machine as _, message as _, rules as _, state as _,
};
use playground_core::protocols::retry::rules::{
    ASKS_AGAIN as _, ASKS_AGAIN_TOO as _, ASKS_ANYWAY as _, CLIENT as _, GETS as _, GETS_AGAIN as _,
    GETS_TOO as _, GIVES_UP as _, GIVES_UP_TOO as _, HEEDS as _, KNOWS as _, KNOWS_TOO as _, ORDERS as _,
    ORDERS_TOO as _, SELLS as _, SELLS_TWICE as _, SENDS_AGAIN as _, SERVER as _, SPARES as _,
    SPARES_TOO as _, TOO_LATE as _, TOO_MANY as _,
};
use playground_core::protocols::retry::state::{
    Client as _, Mood as _, OPEN_MAX as _, Order as _, Server as _, Timer as _,
};
use playground_core::protocols::retry::{Disk as _, Part as _, Retry as _, rules as _, state as _};
use playground_core::protocols::two_phase_commit::message::{MESSAGES as _, Msg as _};
use playground_core::protocols::two_phase_commit::rules::{
    ABORTS as _, ABORTS_ALONE as _, ABORTS_FOR_ALL as _, ABORTS_UNVOTED as _, ADOPTS as _,
    ANSWERS_COMMIT as _, ASKS_PEERS as _, BEGINS as _, BUSY as _, COMMITS as _, COMMITS_ALONE as _,
    COMMITS_BY_MAJORITY as _, COMMITS_FOR_ALL as _, COMMITS_IN_THREE as _, COMMITS_WITHOUT as _,
    COORDINATOR as _, COUNTS as _, DECIDES_NOT as _, DOES_ABORT as _, DOES_COMMIT as _, FINDS_ABORTED as _,
    FORGETS as _, HAS_MOVED_ON as _, HEARS_DOUBT as _, IN_DOUBT as _, KNOWS_ALL_READY as _,
    LOSES_PATIENCE as _, MANAGER as _, PRESUMES_ABORT as _, REMEMBERS as _, REMEMBERS_NOTHING as _,
    SHARES_ABORT as _, SHARES_COMMIT as _, SHARES_DOUBT as _, STAYS_BLOCKED as _, TAKES_OVER as _,
    TELLS_AGAIN as _, TELLS_ALL as _, UNDECIDED as _, VOTES_NO as _, VOTES_NO_AGAIN as _, VOTES_NOT as _,
    VOTES_YES as _, WILL_REFUSE as _,
};
use playground_core::protocols::two_phase_commit::{
    Coordinator as _, Disk as _, Manager as _, Part as _, Phase as _, Record as _, Standing as _, Timer as _,
    TwoPhaseCommit as _, message as _, rules as _,
};
use playground_core::protocols::{
    anti_entropy as _, circuit_breaker as _, clock_sync as _, clocks as _, crdt as _, engines as _,
    failure_detector as _, gossip as _, leader_election as _, lock as _, multi_paxos as _, pages as _,
    partition as _, paxos as _, pbft as _, ping_pong as _, primary_backup as _, quorum as _, raft as _,
    retry as _, two_phase_commit as _,
};
use playground_core::recipe::{
    COMMANDS_MAX as _, LENGTH_MAX as _, LINK_CHARS_MAX as _, LIST_MAX as _, LinkError as _,
    NAME_CHARS_MAX as _, PARAMS_MAX as _, Recipe as _,
};
use playground_core::registry::engines::{consensus as _, faults as _, merging as _, of as _, replicas as _};
use playground_core::registry::entries::{
    anti_entropy as _, circuit_breaker as _, clock_sync as _, clocks as _, crdt as _, failure_detector as _,
    gossip as _, leader_election as _, lock as _, multi_paxos as _, partition as _, paxos as _, pbft as _,
    ping_pong as _, primary_backup as _, quorum as _, raft as _, retry as _, two_phase_commit as _,
};
use playground_core::registry::pages::{
    all as _, anti_entropy as _, circuit_breaker as _, clock_sync as _, clocks as _, crdt as _,
    failure_detector as _, gossip as _, leader_election as _, lock as _, multi_paxos as _, partition as _,
    paxos as _, pbft as _, ping_pong as _, primary_backup as _, quorum as _, raft as _, retry as _,
    two_phase_commit as _,
};
use playground_core::registry::{
    Card as _, Entry as _, Form as _, Glimpse as _, KeptRun as _, OpenError as _, Opened as _, Shelf as _,
    Thumbnail as _, Title as _, cards as _, catalogue as _, engines as _, entries as _, find as _,
    find_among as _, form as _, measure as _, open as _, pages as _, titles as _,
};
use playground_core::rule::{
    Guard as _, Rule as _, VALUES_MAX as _, Values as _, Weight as _, Wording as _, check as _,
};
use playground_core::scenario::{Director as _, GROUPS as _, Scenario as _};
use playground_core::script::{
    Aliases as _, LINES_MAX as _, Note as _, Predicate as _, STEPS_MAX as _, Script as _, ScriptError as _,
    TEXT_BYTES_MAX as _, WAIT_STEPS_MAX as _, Watch as _, did_you_mean as _, first_at_which as _,
    play_on as _, play_what_fits as _, protocol_of as _, protocol_slug as _, set_params as _, tell as _,
    write as _, write_for_any_seed as _,
};
use playground_core::search::{
    Batch as _, Curve as _, Estimator as _, Experiment as _, FaultKind as _, FindPhase as _,
    FindProgress as _, FindQuery as _, FindVerdict as _, Finder as _, Found as _, Jump as _,
    LaterActions as _, NoProof as _, Outcome as _, Point as _, RUN_STEPS_MAX as _, SAMPLES_MAX as _,
    STATES_MAX as _, Sampler as _, SearchError as _, ShortenProgress as _, Shortened as _, Shortener as _,
    Suggestion as _, Tally as _, suggestions as _,
};
use playground_core::session::{BranchView as _, Forecast as _, Ran as _, Session as _, Stats as _};
use playground_core::sweep::{Bucket as _, Interventions as _, Played as _, Spread as _, SweepError as _};
use playground_core::tale::{
    Beat as _, READING_MS as _, Seen as _, Tale as _, Telling as _, Turn as _, ask as _, cut_off as _,
    nothing as _, reading_ms as _,
};
use playground_core::time::{LocalTime as _, MS as _, S as _, Time as _};
use playground_core::timeline::{
    BRANCHES_MAX as _, CHECKPOINT_BYTES_MAX as _, CHECKPOINTS_MAX as _, Event as _, GaugeView as _,
    Graft as _, Heard as _, MARKS_MAX as _, Refusal as _, TRACED_STEPS_MAX as _, Timeline as _,
};
use playground_core::toolkit::backoff::{Backoff as _, DRAWS as _, Jitter as _};
use playground_core::toolkit::budget::{Budget as _, FULL as _};
use playground_core::toolkit::busy_server::{
    ADVISES as _, ANSWERS_ERROR as _, BEGINS_TO_SHED as _, BREAK as _, BREAKS as _, Busy as _,
    BusyServer as _, COUNTS as _, Capacity as _, Cause as _, Defence as _, IN_TIME as _, IN_VAIN as _,
    Job as _, MESSAGES as _, Msg as _, QUEUES as _, RECOVERS as _, RULES as _, SHED as _, SHEDS as _,
    SLOW as _, SLOWS as _, STOPS_SHEDDING as _, ServerTimer as _, TOO_IMPATIENT as _, TOO_MUCH_WORK as _,
    TURNS_AWAY as _, Trouble as _, advise as _, gauges as _, load_chart as _,
};
use playground_core::toolkit::client::{
    Answered as _, Client as _, ClientReply as _, ClientRequest as _, ClientRules as _, ClientTimer as _,
    Clients as _, Doubter as _, Doubters as _, Hires as _, LOAD as _, LOAD_MS as _, Pending as _,
    QUEUE_MAX as _, ReplyOutcome as _, Serves as _, TURN as _, Told as _, call_of as _, down_view as _,
    memory_panel as _, up_view as _, values_of as _,
};
use playground_core::toolkit::client_history::{ClientHistory as _, ClientSeen as _};
use playground_core::toolkit::crdt::{
    GCounter as _, Join as _, LwwRegister as _, MvRegister as _, OrSet as _, Piece as _, PnCounter as _,
    Tag as _, Text as _, TwoPhaseSet as _,
};
use playground_core::toolkit::describe::{
    at as _, at_servers as _, key as _, number as _, operation as _, question as _, server as _, value as _,
};
use playground_core::toolkit::dials::{ASYMMETRY as _, CLOCK_SPEED as _, JITTER as _};
use playground_core::toolkit::intersection::{Interval as _, intersection as _, largest_group as _};
use playground_core::toolkit::keys::Keys as _;
use playground_core::toolkit::load::{Load as _, MEASURES as _, TICK_US as _, Tally as _, Turn as _};
use playground_core::toolkit::log::{Log as _, Tally as _};
use playground_core::toolkit::lost_writes::LastWrite as _;
use playground_core::toolkit::merkle::{Digest as _, Tree as _, leaf as _};
use playground_core::toolkit::outbox::Outbox as _;
use playground_core::toolkit::pbs::{missed as _, missed_after as _, missed_all as _};
use playground_core::toolkit::phi::{Arrivals as _, Phi as _, WINDOW_MAX as _};
use playground_core::toolkit::registers::{
    Answer as _, CLIENTS_MAX as _, Call as _, KEYS as _, Machine as _, PIECES as _, WORDS as _,
    WORDS_FROM as _, value_of as _, value_text as _,
};
use playground_core::toolkit::role_set::{RoleSet as _, answers as _};
use playground_core::toolkit::servers::{SERVERS_MAX as _, ServerSet as _};
use playground_core::toolkit::shown::Shown as _;
use playground_core::toolkit::sliders::{ASYMMETRY as _, CLOCK_SPEED as _, JITTER as _};
use playground_core::toolkit::sorted::Sorted as _;
use playground_core::toolkit::time_exchange::{
    Exchange as _, Offset as _, Sample as _, combine as _, mean as _, median as _, quickest as _,
};
use playground_core::toolkit::vector_clock::{Relation as _, VectorClock as _};
use playground_core::toolkit::wait_for::{circle as _, graph as _};
use playground_core::toolkit::witness::mark_decided as _;
use playground_core::toolkit::{
    backoff as _, budget as _, busy_server as _, client as _, client_history as _, crdt as _, describe as _,
    dials as _, intersection as _, keys as _, load as _, log as _, lost_writes as _, merkle as _,
    outbox as _, pbs as _, phi as _, registers as _, role_set as _, servers as _, shown as _, sliders as _,
    sorted as _, time_exchange as _, vector_clock as _, wait_for as _, witness as _,
};
use playground_core::tour::{
    READING_MS as _, Tour as _, TourContext as _, TourProgress as _, TourStep as _, Turn as _, ask as _,
    cut_off as _, nothing as _, reading_ms as _,
};
use playground_core::trace::{
    About as _, Effect as _, Mark as _, MarkKind as _, MarkSet as _, Milestone as _, MilestoneKind as _,
    StepRecord as _, Trigger as _, Why as _,
};
use playground_core::value::{Phrase as _, Say as _, Value as _, fill as _, listed as _, or as _};
use playground_core::view::figure::cards::{
    Card as _, Cards as _, Divider as _, Item as _, Look as _, Mood as _, Row as _,
};
use playground_core::view::figure::grid::{
    Grid as _, GridCell as _, Heading as _, Layout as _, Look as _, Marker as _, Row as _,
};
use playground_core::view::figure::intervals::{
    Band as _, Bar as _, BarKind as _, Fate as _, Intervals as _, Request as _, Row as _,
};
use playground_core::view::figure::plot::{
    Band as _, Line as _, LineKind as _, Period as _, Plot as _, count as _, time as _,
};
use playground_core::view::figure::queue::{Queue as _, QueuedRequest as _};
use playground_core::view::figure::sequence::{
    Arrow as _, Band as _, Content as _, Fate as _, Fault as _, Outcome as _, Row as _, Sequence as _,
    Stage as _, Tally as _, Threshold as _,
};
use playground_core::view::figure::sets::{Element as _, Set as _, SetMember as _, Sets as _, SizeRule as _};
use playground_core::view::figure::stamped::{
    Arrival as _, Buffered as _, Stamped as _, StampedEvent as _, StampedMessage as _,
};
use playground_core::view::figure::states::{State as _, StateMember as _, States as _, Transition as _};
use playground_core::view::figure::trees::{
    LeafEntry as _, Transfer as _, TreeNode as _, Trees as _, Visit as _,
};
use playground_core::view::figure::{
    Figure as _, FigureBody as _, cards as _, grid as _, intervals as _, plot as _, queue as _,
    sequence as _, sets as _, stamped as _, states as _, trees as _,
};
use playground_core::view::{
    AnomalyKind as _, AnomalyView as _, Answer as _, AssumptionView as _, Axis as _, Belief as _,
    CellState as _, Cone as _, Curve as _, CutLink as _, DiskState as _, Downtime as _, Event as _,
    ExcerptMessage as _, ExcerptStep as _, Fact as _, Findings as _, FlightFate as _, FlightFrame as _,
    Frame as _, GaugeView as _, GoalView as _, GraphForm as _, GraphView as _, GuardView as _, Heard as _,
    Idle as _, Kept as _, LaneDot as _, LaneSpan as _, Lanes as _, Lead as _, Lens as _, LogCell as _,
    LogFlag as _, LogView as _, Loss as _, Mark as _, MarkKind as _, MarkSet as _, MarkWords as _,
    MeasureView as _, Measures as _, MemberKind as _, MessageView as _, NodeFrame as _, NodeView as _,
    Notch as _, Occurrence as _, OperationView as _, Panel as _, PhaseInterval as _, PhaseTrack as _,
    PropertyView as _, QuorumView as _, Rank as _, Relation as _, Row as _, RunExcerpt as _, Sentence as _,
    SeriesView as _, SpaceTime as _, SpaceTimeEvent as _, SpaceTimeSpan as _, Span as _, SpanRow as _,
    SpansView as _, Standing as _, Status as _, StepKind as _, StepView as _, Stretch as _, Stroke as _,
    StrokeEnd as _, Tally as _, Thing as _, Threshold as _, TimerFrame as _, Tint as _, Tone as _,
    VerdictView as _, Weight as _, WhyView as _, figure as _,
};
use playground_core::workload::histories::{
    Timeouts as _, collection as _, register as _, store as _, timed_out_writes as _,
};
use playground_core::workload::{
    AllToAll as _, Commands as _, LOADS as _, Load as _, PaxosRegister as _, commands as _, gossip as _,
    histories as _, load as _, run_steps as _, run_time as _, world as _,
};
use playground_core::world::World as _;
use playground_core::{
    action as _, beats as _, chaos as _, compare as _, ctx as _, drawing as _, each_protocol as _,
    explore as _, fingerprint as _, guide as _, history as _, id as _, kernel as _, lie as _,
    linearizability as _, measure as _, measures as _, messages as _, nodes as _, param as _, params as _,
    parts as _, prelude as _, properties as _, protocol as _, protocols as _, recipe as _, registry as _,
    rule as _, rules as _, scenario as _, scenarios as _, script as _, search as _, session as _, sweep as _,
    tale as _, time as _, timeline as _, timers as _, toolkit as _, tour as _, tour_steps as _, trace as _,
    value as _, view as _, words as _, workload as _, world as _,
};
