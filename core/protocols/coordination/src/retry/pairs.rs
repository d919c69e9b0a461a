//! The prepared pairs of retries.

use playground_engine::scenarios;

scenarios! { list ALL;
    "with-and-without-jitter" = "Retries with and without jitter",
        [("n", 30), ("together", 1), ("think-ms", 2_000), ("work-ms", 5), ("line", 5), ("jitter", 1)] beside ("", "jitter full"),
        "Thirty clients order at the same moment, and the queue holds five. Without jitter, the rejected clients all retry together again."
        ends "Without jitter, ten clients gave up. With it, the same server served all thirty.", "
        links take 10 ms
        run 2 s
        open here
        run 800 ms
    ";
}
