//! Checkpoints, view changes, and catching up (§4.3, §4.4).

use crate::id::NodeId;
use crate::protocols::pbft::signing::Digest;
use crate::protocols::pbft::state::{Seq, View};
use crate::rules;
use std::time::Duration;

rules! { list RECOVERY;
    // Checkpoints.
    TAKE_CHECKPOINT = "take-checkpoint", Ordinary, (seq: Seq, interval: u64),
        "{me} tells the others what its state is now",
        "{me} takes a checkpoint of its state after {seq}",
        ["{seq} is a multiple of {interval}" / "{seq} is no multiple of {interval}"], "PBFT §4.3";
    NOT_DUE = "not-due", Background, (sender: NodeId, seq: Seq, interval: u64),
        "{me} ignores what {sender} says of its state",
        "{me} ignores the checkpoint of {sender} for {seq}: none is due there",
        ["{seq} is a multiple of {interval}" / "{seq} is no multiple of {interval}"], "PBFT §4.3";
    COUNT_CHECKPOINT = "count-checkpoint", Background, (sender: NodeId, seq: Seq, count: usize, needed: usize),
        "{me} hears what the state of {sender} is",
        "{me} keeps the checkpoint of {sender} for {seq}",
        ["{count:matching checkpoint}, {needed} needed" / "only {count} of {needed:matching checkpoint}, not checked"], "PBFT §4.3";
    AWAIT_CHECKPOINTS = "await-checkpoints", Background, (sender: NodeId, seq: Seq, count: usize, needed: usize),
        "{me} hears what the state of {sender} is",
        "{me} keeps the checkpoint of {sender} for {seq} and waits for more: {count} of {needed}", "PBFT §4.3";
    CHECKPOINT_MISMATCH = "checkpoint-mismatch", Ordinary, (sender: NodeId, seq: Seq, digest: Digest, own: Digest),
        "{me} hears that {sender} has another state",
        "{me} does not count the checkpoint of {sender} for {seq}: its own state differs",
        ["{digest} = {own}" / "{digest} ≠ {own}"], "PBFT §4.3";
    STABLE = "stable", Ordinary, (seq: Seq, count: usize, needed: usize, discarded: usize),
        "{me} throws old messages away: enough replicas have the same state",
        "{me} has a stable checkpoint at {seq}: it discards its log up to there (sequence numbers: {discarded})",
        ["{count:matching checkpoint}, {needed} needed" / "only {count} of {needed:matching checkpoint}, not checked"], "PBFT §4.3";
    LEARN_STABLE = "learn-stable", Ordinary, (seq: Seq, executed: Seq),
        "{me} learns that the others are ahead",
        "{me} learns of the stable checkpoint at {seq}, whose state it lacks",
        ["executed {executed} ≥ {seq}" / "executed only up to {executed}"], "PBFT §4.3";
    FETCH_STATE = "fetch-state", Ordinary, (sender: NodeId, seq: Seq, executed: Seq),
        "{me} takes over the state of {sender}",
        "{me} takes over the state at {seq} from {sender}",
        ["a quorum signed its digest" / "no quorum signed its digest, not checked",
         "executed {executed} < {seq}" / "executed {executed} ≥ {seq}"], "PBFT §4.4";
    FETCH_PROOF = "fetch-proof", Background, (sender: NodeId, seq: Seq),
        "{me} learns from {sender} that enough replicas have the same state",
        "{me} learns from {sender} that the checkpoint at {seq} is stable",
        ["a quorum signed its digest" / "no quorum signed its digest, not checked"], "PBFT §4.3";
    REJECT_STATE = "reject-state", Ordinary, (sender: NodeId),
        "{me} rejects the state of {sender}: it proves nothing",
        "{me} rejects the state that {sender} sends",
        ["a quorum signed its digest" / "no quorum signed its digest"], "PBFT §4.4";
    NEEDS_NO_STATE = "needs-no-state", Background, (sender: NodeId, seq: Seq, executed: Seq),
        "{me} needs no state from {sender}",
        "{me} needs no state from {sender}: it is at {seq}",
        ["executed {executed} < {seq}" / "executed {executed} ≥ {seq}"], "PBFT §4.4";
    NEEDS_LATER_STATE = "needs-later-state", Background, (sender: NodeId, seq: Seq, stable: Seq),
        "{me} needs no state as old as that of {sender}",
        "{me} ignores the state at {seq} that {sender} sends: it lies behind",
        ["not below its stable checkpoint {stable}" / "below its stable checkpoint {stable}"], "PBFT §4.3";

    // View changes.
    TIME_OUT = "time-out", Ordinary, (view: View, next: View),
        "{me} has waited in vain, and gives up on its primary",
        "{me}’s view-change timer fires, and it moves from view {view} to view {next}",
        ["waits for a request or a new-view" / "waits for nothing",
         "its timer ran out before that came" / "a hand fired it before its time"], "PBFT §4.4";
    IDLE_TIME_OUT = "idle-time-out", Background, (view: View),
        "{me} waits for nothing and keeps its primary",
        "{me}’s view-change timer fires, but it waits for nothing and stays in view {view}", "PBFT §4.4";
    JOIN = "join", Ordinary, (view: View, others: usize, needed: usize),
        "{me} joins those who want another primary",
        "{me} joins the move to view {view}",
        ["{others:other wants|others want} a later view, f + 1 = {needed} needed: one of them is correct" / "only {others:other wants|others want} a later view, f + 1 = {needed} needed"], "PBFT §4.5.2";
    SEND_VIEW_CHANGE = "send-view-change", Ordinary, (view: View, stable: Seq, prepared: usize),
        "{me} asks for another primary and tells what it knows",
        "{me} sends its view-change for view {view}: stable checkpoint {stable}, prepared requests above it: {prepared}", "PBFT §4.4";
    SEND_VIEW_CHANGE_BARE = "send-view-change-bare", TurningPoint, (view: View, stable: Seq, prepared: usize),
        "{me} asks for another primary and hides what it knows",
        "{me} sends its view-change for view {view} and leaves out what it has prepared (requests: {prepared})",
        ["tells of all it has prepared" / "does not tell of all it has prepared, not checked"], "the broken twin of PBFT §4.4";
    COUNT_VIEW_CHANGE = "count-view-change", Background, (sender: NodeId, view: View, count: usize, needed: usize),
        "{me} hears that {sender}, too, wants another primary",
        "{me} keeps the view-change of {sender} for view {view}",
        ["{count:valid view-change}, {needed} needed" / "only {count} of {needed:valid view-change}, not checked"], "PBFT §4.4";
    AWAIT_VIEW_CHANGES = "await-view-changes", Ordinary, (sender: NodeId, view: View, count: usize, needed: usize),
        "{me} hears that {sender}, too, wants another primary",
        "{me} keeps the view-change of {sender} for view {view}: {count} of {needed}", "PBFT §4.4";
    HAS_VIEW_CHANGE = "has-view-change", Background, (sender: NodeId, view: View),
        "{me} hears nothing new from {sender}",
        "{me} has a view-change of {sender} for view {view} or a later one already", "PBFT §4.4";
    REJECT_VIEW_CHANGE = "reject-view-change", Ordinary, (sender: NodeId, view: View),
        "{me} does not believe {sender}, which proves nothing",
        "{me} rejects the view-change of {sender} for view {view}",
        ["its checkpoint is proved" / "its checkpoint is not proved",
         "its certificates are valid" / "its certificates are not valid"], "PBFT §4.4";
    OLD_VIEW_CHANGE = "old-view-change", Background, (sender: NodeId, view: View, own: View),
        "{me} hears from {sender} too late",
        "{me} ignores the view-change of {sender}: view {view} has begun or is over",
        ["view {view} > {own}" / "view {view} ≤ {own}"], "PBFT §4.4";
    HAS_BEGUN = "has-begun", Background, (primary: NodeId, view: View),
        "{me} knows already that {primary} is the primary",
        "{me} ignores the new-view of {primary}: it takes part in view {view} already",
        ["waits for view {view}" / "view {view} has begun here"], "PBFT §4.4";
    HAS_LEFT = "has-left", Background, (primary: NodeId, view: View, own: View),
        "{me} ignores {primary}: it waits for a later primary",
        "{me} ignores the new-view of {primary} for view {view}: it has gone on to a later one",
        ["view {view} ≥ {own}" / "view {view} < {own}"], "PBFT §4.4";
    HELP_INTO_VIEW = "help-into-view", Background, (sender: NodeId, view: View),
        "{me} tells {sender} who is the primary now",
        "{me} sends {sender} the new-view of view {view}", "PBFT §4.4";
    AWAIT_NEW_VIEW = "await-new-view", Ordinary, (view: View, patience: Duration, count: usize, needed: usize),
        "{me} waits for the next primary to begin",
        "{me} waits {patience} for the new-view of view {view}",
        ["{count:replica is|replicas are} moving, {needed} needed" / "only {count} of {needed:replica is|replicas are} moving, not checked"], "PBFT §4.5.2";
    NEW_VIEW = "new-view", TurningPoint, (view: View, count: usize, needed: usize, stable: Seq, again: usize, nulls: usize),
        "{me} is the new primary",
        "{me} begins view {view} as its primary, and proposes again what may be committed after the stable checkpoint {stable} (requests: {again}, null requests: {nulls})",
        ["{count:valid view-change}, {needed} needed" / "only {count} of {needed:valid view-change}, not checked"], "PBFT §4.4";
    ENTER_VIEW = "enter-view", Ordinary, (primary: NodeId, view: View, count: usize, needed: usize, again: usize, nulls: usize),
        "{me} follows the new primary {primary}",
        "{me} enters view {view} with its primary {primary} and takes over what that proposes again (requests: {again}, null requests: {nulls})",
        ["{count:valid view-change}, {needed} needed" / "only {count} of {needed:valid view-change}, not checked",
         "the pre-prepares are those it works out itself" / "the pre-prepares do not follow from the view-changes"], "PBFT §4.4";
    // The pre-prepares that follow from the view-changes are not worked out here.
    REJECT_NEW_VIEW = "reject-new-view", Ordinary, (primary: NodeId, view: View, count: usize, needed: usize),
        "{me} does not follow {primary}, which proves nothing",
        "{me} rejects the new-view of {primary} for view {view}: it proves nothing",
        ["{count:valid view-change}, {needed} needed" / "only {count:valid view-change}, {needed} needed"], "PBFT §4.4";
    REJECT_PRE_PREPARES = "reject-pre-prepares", Ordinary, (primary: NodeId, view: View, count: usize, needed: usize),
        "{me} does not follow {primary}, which proposes what it may not",
        "{me} rejects the new-view of {primary} for view {view}: it proposes what it may not",
        ["{count:valid view-change}, {needed} needed" / "only {count} of {needed:valid view-change}, not checked",
         "the pre-prepares are those it works out itself" / "the pre-prepares do not follow from the view-changes"], "PBFT §4.4";
    CHOOSE = "choose", Ordinary, (seq: Seq, digest: Digest, view: View),
        "{me} proposes number {seq} again: it may be settled already",
        "{me} proposes {digest} at {seq} again: it was prepared in view {view}, the latest of which there is a certificate", "PBFT §4.4";
    CHOOSE_NULL = "choose-null", Ordinary, (seq: Seq),
        "{me} fills the gap at number {seq} with an empty request",
        "{me} fills the gap at {seq} with a null request: no certificate tells of a request there", "PBFT §4.4";
    GIVE_UP = "give-up", Ordinary, (seq: Seq, digest: Digest),
        "{me} gives up what it had as number {seq}",
        "{me} gives up {digest} at {seq}: the new-view does not propose it there", "PBFT §4.4";
    PREPARE_AGAIN = "prepare-again", Ordinary, (view: View, seq: Seq, digest: Digest, prepared: View),
        "{me} agrees on number {seq} again",
        "{me} sends its prepare for {digest} at {seq} in view {view}: it was prepared in view {prepared}", "PBFT §4.4";
    PREPARE_NULL = "prepare-null", Ordinary, (view: View, seq: Seq),
        "{me} agrees that number {seq} stays empty",
        "{me} sends its prepare for the null request at {seq} in view {view}: no certificate tells of a request there", "PBFT §4.4";

    // Catching up.
    SEND_STATUS = "send-status", Background, (view: View, executed: Seq),
        "{me} says how far it is",
        "{me} says how far it is: view {view}, executed up to {executed}", "the playground's choice";
    REPEAT_VIEW_CHANGE = "repeat-view-change", Background, (view: View),
        "{me} asks for another primary again",
        "{me} sends its view-change for view {view} again", "the playground's choice";
    REPEAT_CHECKPOINT = "repeat-checkpoint", Background, (seq: Seq),
        "{me} tells the others its state again",
        "{me} sends its checkpoint for {seq} again: it is not stable yet", "the playground's choice";
    HELP = "help", Ordinary, (sender: NodeId, executed: Seq, messages: usize),
        "{me} sends {sender} what it lacks",
        "{me} sends {sender} what it lacks after {executed}",
        ["holds what comes after {executed}, or a later stable checkpoint (messages: {messages})" / "holds nothing that comes after {executed}"], "the playground's choice";
    NO_HELP = "no-help", Background, (sender: NodeId),
        "{me} has nothing that {sender} lacks",
        "{me} has nothing that {sender} lacks", "the playground's choice";
    // Messages of a view are of use only to who takes part in it.
    NO_PROOF = "no-proof", Background, (sender: NodeId),
        "{me} can't help {sender}",
        "{me} has no certificate or state that {sender} lacks, and they do not take part in the same view", "the playground's choice";
    TAKE_COMMITTED = "take-committed", Ordinary, (sender: NodeId, seq: Seq, digest: Digest, count: usize, needed: usize),
        "{me} learns from {sender} that number {seq} is settled",
        "{me} learns from {sender} that {digest} is committed at {seq}",
        ["{count:valid commit}, {needed} needed" / "only {count} of {needed:valid commit}, not checked"], "the playground's choice";
    REJECT_COMMITTED = "reject-committed", Ordinary, (sender: NodeId),
        "{me} does not believe {sender}, which proves nothing",
        "{me} rejects a certificate of {sender}: it proves nothing", "the playground's choice";
}
