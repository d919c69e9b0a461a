//! Named runs of asking again.

use crate::scenarios;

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
    "storm" = "The storm that outlives its cause", [],
        "Six clients order tickets. For one second the server is slow, and they ask again. Then it is as fast as ever, and still \
         nobody gets a ticket: it works for orders that have been given up. The storm ends when clients have a budget for asking \
         again."
        ends "The slow second began the storm, retries kept it going, and a budget for them ended it.", "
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

    "shedding" = "The server ends the storm", [],
        "The same storm. This time the server begins to throw away what has waited too long, and works for those who still wait. \
         They get their tickets and need not ask again."
        ends "The storm ended when the server stopped working for clients that had given up.", "
        run at most 600 ms
        s1 slows 1
        until all in vain
        open here
        run at most 300 ms
        s1 sheds
        until in time again
        run at most 500 ms
    ";

    "budget" = "A budget from the start", [("budget", 1)],
        "The same slow second, and clients that have a retry budget before it begins. Some orders are given up early. The line \
         still grows, and for a while answers come too late. But few ask again, so the server catches up."
        ends "The storm ended by itself. Without a budget it goes on until somebody steps in.", "
        run at most 600 ms
        open here
        s1 slows 1
        until in time again
        run at most 500 ms
    ";

    "longer-waits" = "Waiting longer does not help", [("base-ms", 1_000), ("cap-ms", 4_000)],
        "Clients wait twenty times as long before they ask again. But new orders come all the time, so as many attempts are made \
         as before, only later: the storm goes on."
        ends "s1 is long well again, and still no ticket comes in time: waiting only put the load off.", "
        run at most 600 ms
        open here
        s1 slows 2
        until all in vain
        run at most 3 s
    ";

    "closed" = "Where waiting longer helps", [("n", 20), ("load", 1), ("think-ms", 1_500), ("base-ms", 1_000), ("cap-ms", 4_000)],
        "Twenty clients who order nothing new before their last order has ended. Now each of them asks less often while it waits \
         between attempts, and the storm ends by itself."
        ends "The storm ended by itself: clients that wait send nothing new meanwhile.", "
        run at most 600 ms
        open here
        s1 slows 2
        run at most 6 s
    ";

    "lost-answer" = "One order, one ticket", [("n", 1), ("think-ms", 0)],
        "c1 orders a ticket, and the answer is lost. It can't know whether it has one, so it sends the same order again, with \
         the same key. The server knows the key and sells no second ticket."
        ends "c1 asked twice and got one ticket: the key makes it safe to ask again.", LOST_ANSWER;

    "no-jitter" = "They all come back at once",
        [("n", 30), ("together", 1), ("think-ms", 2_000), ("work-ms", 5), ("line", 5), ("jitter", 1)],
        "Thirty clients order at the same moment, and there is room for five. The others are turned away, wait equally long, and \
         meet again before a full line. After four attempts ten of them have no ticket."
        ends "Ten clients gave up, though the server was idle most of the time.", TOGETHER;

    "jitter" = "Each waits for a time of its own", [("n", 30), ("together", 1), ("think-ms", 2_000), ("work-ms", 5), ("line", 5)],
        "The same thirty clients. Each draws how long it waits, so they come back one by one, and all of them get a ticket."
        ends "All thirty were served, by the same server.", TOGETHER;

    "crowd" = "The storm with 200 clients", [("n", 200), ("think-ms", 1_600), ("work-ms", 4), ("line", 250)],
        "A server 12 times as fast, and many more clients. A slow second is enough."
        ends "A budget for retries ended the storm.", "
        run at most 300 ms
        open here
        s1 slows 1
        until all in vain
        s1 advises a retry budget
        until in time again
    ";

    "twin-no-key" = "Twin: no key", [("n", 1), ("think-ms", 0), ("twin-no-key", 1)],
        "The answer is lost again. The server does not look whether it knows the order, and sells a second ticket."
        ends "One order, two tickets sold: asking again is safe only if the server spots the repeat.", LOST_ANSWER;

    "twin-no-budget" = "Twin: an overdrawn budget", [("budget", 1), ("twin-no-budget", 1)],
        "Clients have a budget, and ask again when it is used up. That is how a storm begins."
        ends "c3 asked again with its budget used up: a budget helps only if clients keep to it.", "
        run at most 600 ms
        open here
        s1 slows 1
        until violation
        run at most 200 ms
    ";

    "twin-no-limits" = "Twin: no limits", [("n", 1), ("think-ms", 0), ("twin-no-limits", 1)],
        "c1 is cut off from the server, and asks for ever."
        ends "Four attempts failed, and c1 plans a fifth: without a limit it never gives up.", "
        open here
        cut s1 | c1
        c1 orders
        until violation
        run at most 200 ms
    ";
}
