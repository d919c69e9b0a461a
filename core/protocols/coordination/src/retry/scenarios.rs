//! Named runs of retries.

use playground_engine::scenarios;

const LOST_ANSWER: &str = "
    open here
    c1 orders
    until s1 -> c1 answer
    drop s1 -> c1 answer
    until c1 is answered
";

const TOGETHER: &str = "
    links take 10 ms
    run at most 1.9 s
    open here
    run at most 900 ms
";

scenarios! { list ALL;
    #[Start]
    "storm" = "A retry storm", [],
        "Six clients order tickets. The server is slow for one second, so they time out and retry. It recovers, yet goodput \
         stays at zero: it is busy with requests that have already timed out. A retry budget ends the storm."
        ends "A slow second triggered the storm, retries sustained it, and a retry budget ended it.", "
        open here
        c1 orders
        until c1 is answered
        run at most 200 ms
        s1 slows 1
        until all in vain
        run at most 300 ms
        s1 advises a retry budget
        until in time again
        run at most 500 ms
    ";

    #[Start]
    "shedding" = "Load shedding ends the storm", [],
        "The same storm. This time the server drops requests that have waited too long, and serves the clients that are still \
         waiting. They get their tickets and have no need to retry."
        ends "The storm ended when the server stopped working on requests that were about to time out.", "
        run at most 600 ms
        s1 slows 1
        until all in vain
        open here
        run at most 300 ms
        s1 sheds
        until in time again
        run at most 500 ms
    ";

    #[Start]
    "budget" = "A retry budget from the start", [("budget", 1)],
        "Again s1 is slow for one second, but the clients already have a retry budget, so they give up on some orders early. The queue \
         still grows, and for a while answers come too late. But the budget limits the retries, so the server catches up."
        ends "The storm ended by itself. Without a budget it lasts until someone intervenes.", "
        run at most 600 ms
        open here
        s1 slows 1
        until in time again
        run at most 500 ms
    ";

    "longer-waits" = "Backoff alone does not help", [("base-ms", 1_000), ("cap-ms", 4_000)],
        "Clients back off twenty times as long before they retry. But the load is open-loop: new orders keep arriving, so the \
         same number of attempts is made, only later. The storm goes on."
        ends "s1 recovered long ago, yet goodput is still zero: backoff only postponed the load.", "
        run at most 600 ms
        open here
        s1 slows 2
        until all in vain
        run at most 3 s
    ";

    "closed" = "Backoff helps under closed-loop load", [("n", 20), ("load", 1), ("think-ms", 1_500), ("base-ms", 1_000), ("cap-ms", 4_000)],
        "Each of twenty clients finishes one order before it starts the next. A client that backs off therefore sends less, and \
         the storm ends by itself."
        ends "The storm ended by itself, because a client that backs off sends no new orders meanwhile.", "
        run at most 600 ms
        open here
        s1 slows 2
        run at most 6 s
    ";

    "lost-answer" = "An idempotency key makes a retry safe", [("n", 1), ("think-ms", 0)],
        "c1 orders a ticket, and the answer is lost. It cannot know whether the order took effect, so it retries with the same \
         idempotency key. The server recognises the key and does not sell a second ticket."
        ends "c1 sent its order twice and bought one ticket: the idempotency key made the retry safe.", LOST_ANSWER;

    "no-jitter" = "Thundering herd: no jitter",
        [("n", 30), ("together", 1), ("think-ms", 2_000), ("work-ms", 5), ("line", 5), ("jitter", 1)],
        "Thirty clients order at the same moment, and the queue holds five. The rest are rejected, back off equally long, and \
         collide again. After four attempts, ten of them still have no ticket."
        ends "Ten clients gave up, although the server was idle most of the time.", TOGETHER;

    "jitter" = "Jitter spreads out the retries", [("n", 30), ("together", 1), ("think-ms", 2_000), ("work-ms", 5), ("line", 5)],
        "The same thirty clients, but each backs off for a random time. Their retries are spread out, and all of them get a \
         ticket."
        ends "With jitter, the same server served all thirty clients.", TOGETHER;

    "crowd" = "A retry storm with 200 clients", [("n", 200), ("think-ms", 1_600), ("work-ms", 4), ("line", 250)],
        "The server is about 12 times as fast, and has 200 clients. One slow second is still enough to start a storm."
        ends "A retry budget ended the storm.", "
        run at most 300 ms
        open here
        s1 slows 1
        until all in vain
        s1 advises a retry budget
        until in time again
    ";

    "twin-no-key" = "Faulty variant: ignore the idempotency key", [("n", 1), ("think-ms", 0), ("twin-no-key", 1)],
        "The answer is lost and c1 retries. The server never checks the idempotency key, so it sells a second ticket."
        ends "One order, two tickets: a retry is safe only if the server detects duplicates.", LOST_ANSWER;

    "twin-no-budget" = "Faulty variant: overdrawn budget", [("budget", 1), ("twin-no-budget", 1)],
        "The clients have a retry budget, but keep retrying when it is used up. Nothing then limits a storm."
        ends "c3 retried with its budget used up: a budget helps only if clients respect it.", "
        run at most 600 ms
        open here
        s1 slows 1
        until violation
        run at most 200 ms
    ";

    "twin-no-limits" = "Faulty variant: no limits", [("n", 1), ("think-ms", 0), ("twin-no-limits", 1)],
        "c1 is cut off from the server, and retries for ever."
        ends "Four attempts failed, and c1 plans a fifth: without a limit it never gives up.", "
        open here
        cut s1 | c1
        c1 orders
        until violation
        run at most 200 ms
    ";
}
