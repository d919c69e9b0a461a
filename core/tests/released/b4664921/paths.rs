//! Names every public path that commit `b4664921` added. Generated from rustdoc JSON, and never edited.

#![allow(unused_imports, deprecated, reason = "only the paths matter")]

use playground_core::explore::Omissions as _;
use playground_core::measure::consensus as _;
use playground_core::measure::consensus::{
    Delays as _, consensus_time_p50 as _, consensus_time_p95 as _, has_busy_clients as _,
    has_closed_load as _,
};
use playground_core::prelude::{Reads as _, Situation as _, ValueSpec as _};
use playground_core::protocol::prelude::{Reads as _, Situation as _, ValueSpec as _};
use playground_core::protocol::{
    Reads as _, Situation as _, SituationSpec as _, StateTest as _, ValueSpec as _, Vocabulary as _,
};
use playground_core::replay as _;
use playground_core::replay::{ByStep as _, ByTime as _, Ties as _, by_step as _, by_time as _};
use playground_core::script::{Evaluator as _, without_comment as _};
use playground_core::search::{FindOptions as _, PlannedRun as _, PlayedRun as _, Widening as _};
use playground_core::time::Decimal as _;
use playground_core::toolkit::busy_server::{
    SETTINGS as _, full_queue as _, is_storm as _, load_figure as _, queue_figure as _, recovery as _,
    retry_storm as _,
};
use playground_core::toolkit::client::acknowledged::{Acknowledged as _, Request as _, Sent as _};
use playground_core::toolkit::client::anomalies::{
    ReplicatedLog as _, confirmed_loss as _, disk_loss_at as _, durable_client_disks as _,
    durable_server_disks as _, lost_write as _, stale_read as _, two_leaders as _,
};
use playground_core::toolkit::client::{acknowledged as _, anomalies as _};
use playground_core::toolkit::delay_range::{delay_range_us as _, round_trip_min_us as _};
use playground_core::toolkit::lost_writes::{LostWrites as _, Missing as _};
use playground_core::toolkit::proposal::Proposal as _;
use playground_core::toolkit::synchrony::{
    delay_max_us as _, fired_timer as _, late_message as _, lost_message as _,
};
use playground_core::toolkit::timeline::{
    NodeAt as _, Period as _, Snapshot as _, Timeline as _, names as _, rounded as _,
};
use playground_core::toolkit::write_history::{KeyStep as _, Versioned as _, WriteHistory as _};
use playground_core::toolkit::{
    delay_range as _, proposal as _, synchrony as _, timeline as _, write_history as _,
};
use playground_core::view::figure::forest::{Forest as _, Tree as _};
use playground_core::view::figure::ring::{POSITIONS as _, Ring as _};
use playground_core::view::figure::{forest as _, ring as _};
