//! Names every public path that commit `de95bc7f` added. It is never edited.

#![allow(unused_imports, deprecated, reason = "only the paths matter")]

use playground_core::protocol::ActionSpec as _;
use playground_core::protocol::ActionSpec::{Advances as _, Implied as _, Route as _, Subkind as _};
use playground_core::script::{ConditionError as _, ConditionErrorKind as _, Correction as _};
use playground_core::toolkit::load::GOODPUT as _;
use playground_core::view::figure::graph::{Edge as _, Graph as _, Node as _, Table as _};
use playground_core::view::figure::intervals::Mark as _;
use playground_core::view::figure::logs::{LogRow as _, Logs as _};
use playground_core::view::figure::ranges::{Estimate as _, Ranges as _};
use playground_core::view::figure::sets::{Delivery as _, MarkedSets as _, SetTransfer as _};
use playground_core::view::figure::strip::{LogStrip as _, StripRow as _};
use playground_core::view::{
    Annotations as _, Arrangement as _, Counter as _, Epoch as _, NodeCard as _, StepMessage as _,
    StepSubject as _,
};
