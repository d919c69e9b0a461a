//! The description of the circuit breaker: for catalogue, form and legend.

use playground_engine::param::Advice;
use playground_engine::params;
use playground_engine::protocol::{Activity, ArgSpec, MainAction, Meta, Source};
use playground_engine::toolkit::busy_server::{
    self, BREAK, Defence, MESSAGES, SHED, SLOW, TOO_IMPATIENT, TOO_MUCH_WORK, advise,
};
use playground_engine::toolkit::describe::operation;
use playground_engine::toolkit::load::MEASURES;
use playground_engine::trace::MarkKind;

/// The description of the circuit breaker.
pub(super) const META: Meta = Meta {
    group: "Overload",
    question: "When should a client stop calling?",
    without: "Clients keep calling a server that cannot answer.",
    summary: "After too many failed calls, a client stops calling the server for a while. Then it sends a trial call to see whether the server has recovered.",
    terms: &[
        (
            "circuit breaker|circuit breakers|breaker|breakers",
            "A circuit breaker is a switch in a client that stops its calls for a while when too many have failed.",
        ),
        (
            "closed|closes",
            "A closed breaker lets calls through to the server, as a closed circuit lets current flow.",
        ),
        (
            "open|opens|opened",
            "An open breaker makes calls fail at once, without sending them to the server.",
        ),
        (
            "half-open",
            "A half-open breaker lets a trial call through to find out whether the server has recovered.",
        ),
        (
            "trial|trials",
            "A trial call, or probe, tests the server after the recovery timeout: if it fails, the breaker opens again.",
        ),
        (
            "retry budget",
            "A retry budget is a client’s allowance for retrying failed calls: when it is used up, the client stops retrying.",
        ),
        ("load", "The load is how many calls reach the server in a given time."),
        (
            "goodput",
            "Goodput is the rate of useful work: answers that are ready before the client’s timeout.",
        ),
        (
            "fail fast|fails fast",
            "To fail fast is to report an error at once, instead of waiting for a timeout.",
        ),
    ],
    sources: &[
        Source {
            title: "Nygard: Release It!, 2007, §5.2 (the link is to the second edition)",
            url: "https://pragprog.com/titles/mnee2/release-it-second-edition/",
        },
        Source {
            title: "Fowler: CircuitBreaker, 2014",
            url: "https://martinfowler.com/bliki/CircuitBreaker.html",
        },
        Source {
            title: "Brooker: Fixing retries with token buckets and circuit breakers, 2022",
            url: "https://brooker.co.za/blog/2022/02/28/retries.html",
        },
        Source {
            title: "Brooker: Exponential backoff and jitter, 2015",
            url: "https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/",
        },
        Source {
            title: "Bronson et al.: Metastable failures in distributed systems, 2021",
            url: "https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf",
        },
    ],
    params: CircuitBreaker::PARAMS,
    advice: &[
        Advice {
            param: "failures",
            is_so: |setting| CircuitBreaker::read(setting).never_opens(),
            text: "The window has fewer calls than that, so the breaker never opens.",
        },
        TOO_IMPATIENT,
        TOO_MUCH_WORK,
    ],
    operations: &[
        operation("call", "Call the server", &[]),
        SLOW,
        BREAK,
        SHED,
        advise(&[ArgSpec::word::<Defence>("defence")]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::CALLING, super::rules::BREAKER, busy_server::RULES],
    twins: CircuitBreaker::TWINS,
    measures: MEASURES,
    counts_requests: true,
    activities: &[("open", Activity::BacksOff), ("half-open", Activity::Waits)],
    marks: &[
        (MarkKind::NewTerm, ["recovered", "recovery", "recoveries"]),
        (MarkKind::Lost, ["breaker opens", "opening of a closed breaker", "openings of a closed breaker"]),
        (MarkKind::Decided, ["breaker closes", "breaker closed", "breakers closed"]),
    ],
    roles: &["server", "slow server", "broken server", "client", "closed", "open", "half-open", "no breaker"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Call the server", &["call"]),
        MainAction::request("Make the server fail", &["fail"]),
        MainAction::crash("Crash the server"),
        MainAction::PARTITION,
    ],
    live_start: "run 2 s",
    live_suggestion: "Press “Make the server fail”. After a few errors the breakers open, and calls fail at once without reaching the server.",
    keywords: &[
        "fail fast",
        "half-open",
        "probe",
        "cascading failure",
        "resilience",
        "fault tolerance",
        "overload",
        "retry budget",
        "goodput",
        "microservices",
        "Hystrix",
        "Resilience4j",
        "Polly",
    ],
    ..Meta::new("circuit-breaker", "Circuit breaker")
};

params! {
    /// Clients with circuit breakers and the server they call, with their parameters.
    pub struct CircuitBreaker;
    count clients = 4 (1..=200), "n", "Clients", "How many clients call the server. Each has a breaker of its own.";
    ms think_us = 250 (0..=60_000), "think-ms", "Call every", "The mean time between a client’s calls. With 0 it calls only when you tell it to.";
    ms work_us = 30 (1..=10_000), "work-ms", "Service time", "How long the server takes to process one call.";
    number slow_by = 10 (2..=100) unit "times", "slow-by", "Slowdown", "The factor by which the service time grows while the server is slow.";
    number line_max = 20 (1..=500) unit "", "line", "Queue capacity", "How many calls the server can hold. It rejects any more.";
    ms patience_us = 300 (1..=60_000), "patience-ms", "Timeout", "How long a client waits for the answer to one attempt.";
    number attempts = 3 (1..=16) unit "", "attempts", "Attempts", "How many times a client tries a call before it gives up.";
    flag has_breaker = true, "breaker", "Circuit breaker", "Clients start with a breaker. The server can also switch breakers on or off during the run.";
    number window = 10 (1..=64) unit "calls", "window", "Window", "How many recent calls a closed breaker remembers. Each attempt counts as a call.";
    number failures = 5 (1..=64) unit "calls", "failures", "Failure threshold", "The breaker opens when this many calls in the window have failed.";
    ms recovery_us = 1_000 (1..=60_000), "recovery-ms", "Recovery timeout", "How long the breaker stays open before it becomes half-open.";
    number trials = 1 (1..=10) unit "calls", "trials", "Trial calls", "How many calls may be pending at once while the breaker is half-open.";
    number successes = 2 (1..=10) unit "calls", "successes", "Success threshold", "The breaker closes when this many trial calls have succeeded and none has failed.";
    twin retries_pass breaks "open-is-open", "twin-retries-pass", "Retries bypass the breaker", "An open breaker blocks only first attempts.";
    twin lets_all_try breaks "few-trials", "twin-all-try", "No limit on trial calls", "A half-open breaker lets every call through.";
    twin never_forgets breaks "opens-by-window", "twin-never-forget", "Count old failures", "Failures count for the last 64 calls, however small the window is.";
    twin counts_late breaks "closes-by-trials", "twin-count-late", "Count late answers", "A call counts even if it began while the breaker was in an earlier state.";
    ms base_us = 0 (0..=10_000), "base-ms", "Initial backoff", "The longest wait before the first retry, which doubles for each further one. With 0 a client retries at once.";
    ms cap_us = 1_000 (1..=120_000), "cap-ms", "Backoff cap", "The longest wait before a retry.";
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "The breaker counts failures among its last calls, and can ask for several trials. Nygard and Fowler keep a plain failure count and use one trial; libraries often use a failure rate over time.",
    "Timeouts, errors and a full queue count alike, and each attempt counts as a call. There is no fallback: a call that the breaker stops just fails.",
    "Retries follow at once unless an initial backoff is set. Then they back off exponentially with full jitter; the system Retries compares other kinds of jitter.",
    "The server has no idempotency keys, so it executes every attempt that it accepts, even for a call that its client reports as failed.",
    "There is one server with one worker and a first-in, first-out queue. It counts an answer as in time without allowing for the network, so on slow links the chart shows more goodput than clients see.",
    "The server can switch its clients’ defences on and off, which is not how real clients are configured. A budget and a breaker add up; “no defence” removes both.",
];
