//! Named runs of clock synchronisation.

use playground_engine::scenarios;

const FALSETICKER: &str = "
    clock of n1 jumps ahead 250 ms
    open here
    n1 syncs
    until clock set
    run at most 500 ms
";

scenarios! { list ALL;
    #[Start]
    "one-asks" = "Cristian’s algorithm", [("n", 1), ("algorithm", 1), ("wrong-ms", 0), ("every-ms", 1_000)],
        "n1’s clock is 400 ms ahead and runs fast. n1 asks the time server s1. The reply is already old when it arrives, so n1 \
         adds half the round trip and sets its clock. Soon it has drifted again, because n1 corrects only the time and not the \
         rate."
        ends "A second after n1 set its clock, it had drifted about 20 ms ahead: clocks must be synchronised repeatedly.", "
        clock of n1 jumps ahead 400 ms
        clock of n1 runs 20000 ppm fast
        open here
        run at most 3.5 s
    ";

    #[Start]
    "slow-way" = "Asymmetric delays", [("n", 1), ("servers", 1), ("falsetickers", 0), ("wrong-ms", 0), ("every-ms", 0)] seed 3,
        "Requests take 10 to 100 ms, and replies 10 ms. n1 assumes equal delays, so each sample is wrong by up to half its \
         round trip, and the fastest sample is the best. Then every request takes 60 ms. Now all samples are wrong by the same \
         25 ms, and n1 cannot detect it."
        ends "n1 ends 25 ms ahead and cannot know it: more samples do not reveal an asymmetric delay.", "
        links from n1 to s1 take 10 to 100 ms
        links from s1 to n1 take 10 ms
        open here
        n1 syncs
        until clock set
        run at most 500 ms
        links from n1 to s1 take 60 ms
        n1 syncs
        until clock set
        run at most 500 ms
    ";

    #[Start]
    "asymmetry" = "How large can the error get?",
        [("n", 1), ("servers", 1), ("falsetickers", 0), ("wrong-ms", 0), ("samples", 4), ("every-ms", 500)],
        "n1 synchronises repeatedly. Then its requests take 40 ms longer than the replies, and later 100 ms longer. Its estimates \
         are off by half that difference, which never exceeds half the round trip. For a slider, select n1, then More."
        ends "While one direction was slower, the clock was off by half the difference, and n1 could not know.", "
        run at most 600 ms
        open here
        links from n1 take 50 to 60 ms
        run at most 2 s
        links from n1 take 110 to 120 ms
        run at most 2 s
        links from n1 take 10 to 20 ms
        run at most 1.5 s
    ";

    "falseticker" = "A falseticker is outvoted", [("n", 1), ("samples", 2), ("wrong-ms", 0), ("every-ms", 0)] seed 2,
        "n1 asks four NTP servers. s1 is a falseticker: it is 400 ms ahead and does not know it. Each reply gives an interval \
         that should contain the true time. Three intervals overlap and s1’s lies apart, so n1 rejects it."
        ends "Three servers outvoted s1, and n1 set its clock correctly: that is why NTP asks several.", FALSETICKER;

    "wrong-majority" = "A majority of falsetickers",
        [("n", 1), ("servers", 3), ("falsetickers", 2), ("samples", 2), ("wrong-ms", 0), ("every-ms", 0)] seed 2,
        "Two of three servers are 400 ms ahead. They agree with each other, so n1 follows them and rejects the only correct \
         server. More servers help only while a majority of them is correct."
        ends "n1 followed the two falsetickers and is about 400 ms ahead: a majority can be wrong.", FALSETICKER;

    "berkeley" = "The Berkeley algorithm", [("n", 4), ("algorithm", 2), ("samples", 1)],
        "None of five clocks is right. The master reads the other four, averages the clocks, and sends each node its \
         adjustment. In the first round n4’s clock is an outlier, so it is left out of the average. In the end all clocks \
         agree, but not with true time: this is internal synchronisation."
        ends "All five clocks agree, and all are about 0.1 seconds ahead: agreement is not accuracy.", "
        run at most 10 ms
        clock of n4 jumps ahead 3 s
        open here
        fire s1 next round
        run at most 3 s
    ";

    "slew" = "Slewing: clocks that never go back", [("n", 3), ("algorithm", 1), ("wrong-ms", 300), ("correct", 1), ("every-ms", 1_000)],
        "Three clocks are ahead. If they were stepped back, they would show some times twice, and timestamps could put events \
         in the wrong order. So they are slewed: a clock runs 8 % slower while it seems ahead, and faster while it seems behind."
        ends "All three clocks were corrected without going back, but n3 needed over three seconds.", "run at most 5 s";

    "twin-mean" = "Faulty variant: mean of all samples",
        [("n", 1), ("servers", 1), ("falsetickers", 0), ("samples", 4), ("wrong-ms", 0), ("every-ms", 0), ("twin-mean", 1)],
        "Half of the requests are delayed, so their samples are inaccurate. n1 gives them the same weight as the fast ones, and \
         its estimate falls outside the error bound of its best sample."
        ends "n1’s clock was right, and is now slewing to 37 ms off: two slow samples spoiled the mean.", "
        open here
        n1 syncs
        delay n1 -> s1 request by 150 ms
        until n1 -> s1 request
        run at most 170 ms
        until n1 -> s1 request
        delay n1 -> s1 request by 150 ms
        until clock set
        run at most 100 ms
    ";

    "twin-one-server" = "Faulty variant: trust a single server",
        [("n", 1), ("samples", 2), ("wrong-ms", 0), ("every-ms", 0), ("twin-one-server", 1)] seed 2,
        "The same four servers, but n1 trusts s1 without comparing. That server is 400 ms ahead, and from then on so \
         is n1."
        ends "n1 is about 400 ms ahead although three servers were right: one server is not enough.", FALSETICKER;
}
