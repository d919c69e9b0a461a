//! The messages. Each carries the number of its transaction.

use playground_engine::messages;

messages! { list MESSAGES;
    /// The messages.
    #[derive(Copy)]
    pub enum Msg;
    /// Coordinator to manager: a request to vote on the transaction.
    Prepare { transaction: u32 }: A "PREP" "prepare", "transaction {transaction}";
    /// Manager to coordinator: a yes vote, which promises that the manager can commit even after a crash.
    Yes { transaction: u32 }: A reply "YES" "yes", "transaction {transaction}";
    /// Manager to coordinator: a no vote.
    No { transaction: u32 }: D reply "NO" "no", "transaction {transaction}";
    /// Coordinator to manager, in three-phase commit: the pre-commit, which says that all managers voted yes.
    AllReady { transaction: u32 }: B "RDY" "all ready", "transaction {transaction}";
    /// Manager to coordinator: acknowledges the pre-commit.
    Noted { transaction: u32 }: B reply "OK" "noted", "transaction {transaction}";
    /// Coordinator, or a manager that knows the outcome, to manager: commit.
    Commit { transaction: u32 }: C "COM" "commit", "transaction {transaction}";
    /// Coordinator, or a manager that knows the outcome, to manager: abort.
    Abort { transaction: u32 }: D "ABRT" "abort", "transaction {transaction}";
    /// Manager to coordinator: acknowledges the commit.
    Done { transaction: u32 }: C reply "DONE" "done", "transaction {transaction}";
    /// Manager to coordinator, and with cooperative termination to the other managers: a query for the outcome.
    Ask { transaction: u32 }: E "ASK" "ask", "transaction {transaction}";
    /// Backup coordinator to manager: an order to adopt the backup's state, pre-committed if `is_all_ready` and otherwise prepared.
    Adopt { transaction: u32, is_all_ready: bool }: B "TAKE" "take my state", "transaction {transaction}, all ready: {is_all_ready}";
    /// Manager to a manager that asked for the outcome: the sender is in doubt too.
    Uncertain { transaction: u32 }: E reply "UNC" "uncertain", "transaction {transaction}";
}

impl Msg {
    /// Number of the transaction.
    pub const fn transaction(self) -> u32 {
        match self {
            Self::Prepare { transaction }
            | Self::Yes { transaction }
            | Self::No { transaction }
            | Self::AllReady { transaction }
            | Self::Noted { transaction }
            | Self::Commit { transaction }
            | Self::Abort { transaction }
            | Self::Done { transaction }
            | Self::Adopt { transaction, .. }
            | Self::Uncertain { transaction }
            | Self::Ask { transaction } => transaction,
        }
    }
}
