//! The description of retries, for the catalogue, the parameter form and the legend.

use playground_engine::param::{Advice, Choice};
use playground_engine::params;
use playground_engine::protocol::{Activity, ArgSpec, MainAction, Meta, Source};
use playground_engine::toolkit::backoff::Jitter;
use playground_engine::toolkit::busy_server::{
    self, BREAK, MESSAGES, SHED, SLOW, TOO_IMPATIENT, TOO_MUCH_WORK, advise,
};
use playground_engine::toolkit::describe::operation;
use playground_engine::toolkit::load::{Load, MEASURES};
use playground_engine::trace::MarkKind;
use playground_engine::view::SeriesView;
use std::sync::OnceLock;

/// The defences that these clients support.
const DEFENCE: ArgSpec = ArgSpec::named("defence", 1, 1, &["no defence", "a retry budget"]);

/// The description of retries.
pub(super) const META: Meta = Meta {
    group: "Overload",
    question: "What happens when every client retries?",
    without: "One lost message makes a request fail.",
    summary: "A server is slow for one second. Its clients time out and retry, and the retries keep it overloaded long after it has recovered.",
    terms: &[
        (
            "retry storm|storm",
            "A retry storm is an overload that feeds itself: timeouts cause retries, and retries cause more timeouts.",
        ),
        (
            "retry budget|budget",
            "A retry budget limits a client’s retries: each retry spends a token, and successful requests slowly earn tokens back.",
        ),
        (
            "idempotency key|key",
            "An idempotency key identifies a request across its retries, so the server can recognise a duplicate.",
        ),
        ("attempt|attempts", "An attempt is one transmission of a request: the first, or any retry."),
        (
            "goodput",
            "Goodput is the rate of useful work: answers that are ready before the client’s timeout.",
        ),
        (
            "backoff|backs off",
            "With exponential backoff, a client waits before each retry, and doubles the wait each time.",
        ),
        (
            "jitter",
            "Jitter is randomness in the wait before a retry. It keeps clients from retrying in step.",
        ),
        (
            "load shedding|shedding|sheds",
            "Load shedding means dropping some requests on purpose, so that the rest are answered in time.",
        ),
        (
            "metastable failure",
            "A metastable failure is an overload that sustains itself after its trigger has gone.",
        ),
    ],
    sources: &[
        Source {
            title: "Brooker: Exponential backoff and jitter, 2015",
            url: "https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/",
        },
        Source {
            title: "Bronson et al.: Metastable failures in distributed systems, 2021",
            url: "https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf",
        },
        Source {
            title: "Brooker: Fixing retries with token buckets and circuit breakers, 2022",
            url: "https://brooker.co.za/blog/2022/02/28/retries.html",
        },
        Source {
            title: "Brooker: What is backoff for?, 2022",
            url: "https://brooker.co.za/blog/2022/08/11/backoff.html",
        },
        Source {
            title: "Leach: Designing robust and predictable APIs with idempotency, 2017",
            url: "https://stripe.com/blog/idempotency",
        },
        Source {
            title: "AWS: Summary of the Amazon DynamoDB service disruption, 2015",
            url: "https://aws.amazon.com/message/5467D2/",
        },
    ],
    params: Retry::PARAMS,
    advice: &[
        Advice {
            param: "cap-ms",
            is_so: |setting| setting.get("cap-ms") < setting.get("base-ms"),
            text: "The cap is below the initial backoff, so the waits never grow.",
        },
        TOO_IMPATIENT,
        Advice {
            is_so: |setting| Load::at(setting.get("load")) != Load::Closed && (TOO_MUCH_WORK.is_so)(setting),
            ..TOO_MUCH_WORK
        },
    ],
    operations: &[operation("order", "Order a ticket", &[]), SLOW, BREAK, SHED, advise(&[DEFENCE])],
    messages: MESSAGES,
    rules: &[super::rules::CLIENT, super::rules::SERVER, busy_server::RULES, super::rules::LOOKUPS],
    twins: Retry::TWINS,
    measures: MEASURES,
    counts_requests: true,
    activities: &[
        ("waits", Activity::Waits),
        ("backs off", Activity::BacksOff),
        ("gave up", Activity::GaveUp),
    ],
    marks: &[
        (MarkKind::NewTerm, ["recovered", "recovery", "recoveries"]),
        (MarkKind::Lost, ["goodput collapses", "storm", "storms"]),
        (MarkKind::Decided, ["goodput recovers", "end of a storm", "ends of storms"]),
    ],
    switches: &["load", "jitter"],
    roles: &[
        "server",
        "slow server",
        "broken server",
        "client",
        "idle",
        "waits",
        "backs off",
        "gave up",
        "served",
    ],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    pairs: super::pairs::ALL,
    main_actions: &[
        MainAction::request("Order a ticket", &["order"]),
        MainAction::request("Slow the server down", &["slow"]),
        MainAction::crash("Crash the server"),
        MainAction::PARTITION,
    ],
    live_start: "run 3 s",
    live_suggestion: "Press “Slow the server down”. Clients time out and retry, so the queue fills with work for which nobody waits.",
    keywords: &[
        "retry storm",
        "exponential backoff",
        "jitter",
        "timeout",
        "retry budget",
        "token bucket",
        "metastable failure",
        "thundering herd",
        "load shedding",
        "goodput",
        "overload",
        "queueing",
        "idempotency key",
        "idempotence",
        "at-least-once",
        "deduplication",
        "AWS SDK",
        "gRPC",
        "Envoy",
        "Finagle",
        "Stripe",
    ],
    ..Meta::new("retry", "Retries")
};

params! {
    /// Retrying clients and their server, with their parameters.
    pub struct Retry with backoff_chart: OnceLock<SeriesView>;
    count clients = 6 (1..=200), "n", "Clients", "How many clients order tickets.";
    choice load: Load, "load", "Load",
        "Open loop: new orders keep arriving, either fairly evenly or as a Poisson process. Closed loop: a client finishes one order before it starts the next.";
    ms think_us = 600 (0..=60_000), "think-ms", "Order every", "The mean time until a client’s next order. With 0 it orders only when you tell it to.";
    flag is_together, "together", "All at once", "All clients order at the same moment, like cron jobs that run on the minute.";
    ms work_us = 50 (1..=10_000), "work-ms", "Service time", "How long the server takes to process one request.";
    number slow_by = 10 (2..=100) unit "times", "slow-by", "Slowdown", "The factor by which the service time grows while the server is slow.";
    number line_max = 20 (1..=500) unit "", "line", "Queue capacity", "How many requests the server can hold. It rejects any more.";
    ms patience_us = 400 (1..=60_000), "patience-ms", "Timeout", "How long a client waits for the answer to one attempt.";
    number attempts = 4 (1..=16) unit "", "attempts", "Attempts", "How many times a client sends an order before it gives up.";
    choice jitter: Jitter, "jitter", "Jitter", "How the backoff is randomised. With none, all clients wait equally long.";
    ms base_us = 50 (1..=10_000), "base-ms", "Initial backoff", "The wait before the first retry, which doubles for each further one. Jitter randomises the actual wait.";
    ms cap_us = 1_000 (1..=120_000), "cap-ms", "Backoff cap", "The longest wait before a retry.";
    flag has_budget, "budget", "Retry budget", "A client retries only while its budget has a token. The server can also switch budgets on during the run.";
    number budget_per_cent = 10 (0..=100) unit "%", "budget-percent", "Budget refill",
        "The share of a token that each successful order earns. At 10 %, ten successes pay for one retry.";
    twin ignores_keys breaks "sold-once", "twin-no-key", "Ignore the idempotency key", "The server does not check for duplicate orders.";
    twin is_overdrawn breaks "within-budget" + ("budget", 1), "twin-no-budget", "Overdrawn budget", "Clients keep retrying when their budget is used up.";
    twin is_unlimited breaks "within-limits", "twin-no-limits", "No limits", "Clients retry for ever, and their backoff has no cap.";
    flag is_lookup, "lookups", "Lookups",
        "Clients look up data that they cannot work without, instead of ordering tickets. The limit on attempts does not apply. A lookup changes nothing, so it needs no idempotency key.";
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "There is one server with one worker and a first-in, first-out queue. Every order takes the same time, and rejecting one costs nothing.",
    "The server looks up an order’s key only after it has done the work, so a duplicate costs as much as the first attempt. Real servers often look first and return the stored answer.",
    "The server remembers the last 64 order numbers of each client. It answers an older order as if it had been sold.",
    "The server counts an answer as in time if the request spent less than the client’s timeout at the server. It ignores the network, so on slow links the chart shows more goodput than clients see.",
    "A client ignores a late answer to an earlier attempt. It reports an abandoned order as failed, although the server may have sold the ticket.",
    "A full retry budget pays for two retries; real token buckets are larger. Real clients are configured with one, and are not told by the server.",
    "A client has at most 16 pending orders, which limits even open-loop load.",
];
