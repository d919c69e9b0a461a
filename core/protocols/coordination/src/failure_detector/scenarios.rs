//! Named runs of failure detection.

use playground_engine::scenarios;

const JITTER: &str = "
    links take 10 ms
    run at most 800 ms
    open here
    links take 10 to 70 ms
    run at most 1 s
    links take 10 to 150 ms
    run at most 1 s
    links take 10 to 250 ms
    run at most 1.5 s
";

scenarios! { list ALL;
    #[Start]
    "slow-or-dead" = "Slow, paused or crashed?", [],
        "n1 monitors its peers in two ways: with a timeout, and with phi, which learns how regular the heartbeats are. As the \
         link from n2 gets worse, phi waits longer, while the timeout raises false suspicions. Then n2 is paused and n3 crashes. \
         To n1 the two look alike until they return."
        ends "n1 suspected both, but n2 was only paused: a pause is as silent as a crash.", "
        n1 puts ada tea
        links from n2 to n1 take 5 to 60 ms
        run at most 1 s
        links from n2 to n1 take 5 to 120 ms
        run at most 1 s
        open here
        links from n2 to n1 take 5 to 200 ms
        run at most 1 s
        links from n2 to n1 take 10 to 20 ms
        run at most 200 ms
        pause n2
        run at most 120 ms
        crash n3
        until by phi of n2 at n1 is crashed
        n1 puts ada coffee
        run at most 50 ms
        resume n2
        run at most 60 ms
        restart n3
        run at most 200 ms
    ";

    #[Start]
    "fixed-timeout" = "A fixed timeout against phi", [("longer-ms", 0)],
        "The timeout is fixed at 200 ms. As the jitter grows, it is wrong again and again. Phi waits longer and longer, so it \
         would detect a crash much later. For the jitter slider, select n1, then More."
        ends "The 200 ms timeout raised 14 false alarms. Phi raised none, but only by waiting longer.", JITTER;

    #[Start]
    "equal-detection-time" = "A fair comparison", [("n", 2), ("timeout-ms", 525), ("longer-ms", 0)] seed 8,
        "Links take 10 to 250 ms. The fixed timeout is 525 ms, about as long as phi waits on such links, and neither makes a \
         mistake. n2 crashes, and both detect it at the same time. Then the jitter stops and n2 crashes again: only phi has \
         become faster."
        ends "At equal detection time, the timeout was as accurate as phi. Only phi sped up again.", "
        links take 10 to 250 ms
        run 3 s
        open here
        run 1 s
        crash n2
        run 900 ms
        links take 10 to 20 ms
        restart n2
        run 2.2 s
        crash n2
        run 700 ms
    ";

    #[Start]
    "jitter" = "Growing jitter", [],
        "Two detectors watch the same heartbeats. These arrive regularly at first, then up to 60, 140 and 240 ms late. The \
         timeout adapts after each mistake and phi after each heartbeat, so both become slower to detect a crash. For the jitter \
         slider, select n1, then More."
        ends "The timeout grew slowly and raised 12 false alarms. Phi raised none: it waited longer.", JITTER;

    "all-at-once" = "Phi makes mistakes too", [],
        "The heartbeats have been very regular, so phi allows only its minimum for jitter. Suddenly the links take 5 to 200 ms, \
         and phi also raises false suspicions until it has adapted."
        ends "Phi raised three false alarms, then no more: it needs time to learn a sudden change.", "
        run at most 2.2 s
        open here
        links take 5 to 200 ms
        run at most 2 s
    ";

    "cut-off" = "A partition: each side suspects the other", [],
        "n3 is cut off. It suspects the others, just as they suspect n3. Both sides keep accepting orders. When the partition \
         heals, each sends the other what it missed."
        ends "The partition looked just like a crash, but no node crashed. All now have both orders.", "
        run at most 300 ms
        open here
        cut n3 | others
        run at most 300 ms
        n1 puts ada juice
        n3 puts jim milk
        run at most 50 ms
        heal
        run at most 300 ms
    ";

    "short-crash" = "A crash too short to detect", [],
        "n3 crashes and restarts within 80 ms, too soon to be suspected. But it has missed an order. Its heartbeat shows a new \
         incarnation and the versions that it has, so the others send what it lacks."
        ends "Nobody suspected n3, yet it got the order it missed: its heartbeat showed what it lacked.", "
        run at most 300 ms
        open here
        crash n3
        n1 puts grace water
        run at most 80 ms
        restart n3
        run at most 300 ms
    ";

    "twin-never-longer" = "Faulty variant: never wait longer", [("n", 2), ("timeout-ms", 150), ("twin-never-longer", 1)] seed 2,
        "n2’s heartbeats leave every 100 ms, and may be up to 195 ms late. The timeout is only 150 ms. It does not grow after a false \
         suspicion, so it repeats the same mistake."
        ends "n2 never crashed, yet was suspected three times: a timeout that was wrong must grow.", "
        run at most 500 ms
        open here
        links from n2 to n1 take 5 to 200 ms
        until violation
        run at most 500 ms
    ";

    "twin-learn-outages" = "Faulty variant: learn from outages", [("n", 2), ("window", 5), ("longest-ms", 500), ("twin-learn-outages", 1)],
        "n2 is down for a while and then restarts. Phi treats the outage as an ordinary interval between heartbeats. When n2 \
         crashes again, a long silence seems normal, and only the timeout detects the crash."
        ends "n2 is down for 2.7 seconds, and phi still trusts it: it learnt that outages are normal.", "
        run at most 500 ms
        open here
        crash n2
        run at most 1.2 s
        restart n2
        run at most 250 ms
        crash n2
        run at most 2.7 s
    ";

    "twin-no-resync" = "Faulty variant: no resynchronisation", [("twin-no-resync", 1)],
        "n3 crashes, and ada changes her order to coffee. When n3 restarts, n1 treats it as up to date at once, although n3 still \
         has tea."
        ends "n3 still has tea and the others coffee: a returning node must be sent what it missed.", "
        n1 puts ada tea
        run at most 300 ms
        open here
        crash n3
        run at most 300 ms
        n1 puts ada coffee
        restart n3
        run at most 250 ms
    ";
}
