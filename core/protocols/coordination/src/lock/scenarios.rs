//! Named runs of the lock.

use playground_engine::scenarios;

/// c1 is paused while it holds x; c2 locks x and writes; c1 resumes and writes.
const LATE: &str = "
    open here
    c1 locks x
    until c1 is holder
    pause c1
    c2 locks x
    until c2 is holder
    c2 writes x dog
    run at most 50 ms
    resume c1
    c1 writes x cat
    run at most 200 ms
";

scenarios! { list ALL;
    #[Start]
    "late-writer" = "A paused client outlives its lease", [("job-ms", 0)],
        "c1 locks x and is then paused, as if by garbage collection. Its lease expires, and c2 acquires the lock and writes dog. \
         c1 resumes, still believing that it holds the lock, and writes cat. Its fencing token is stale, so the storage rejects \
         the write."
        ends "x is still dog: c2 had written with a higher token, so the storage rejected cat.", LATE;

    #[Start]
    "turns" = "Mutual exclusion", [("n", 3), ("job-ms", 400)],
        "Three clients want to write to x. Each waits for the lock, works, writes and releases it."
        ends "All three wrote, one at a time: the lock made each wait its turn.", "run at most 2 s";

    "slow-write" = "Checking the clock is not enough", [("job-ms", 0), ("look-at-clock", 1)],
        "c1 checks its clock before it writes, and its lease is still valid. But the write is delayed, and c1 is paused. By the time \
         the write arrives, c2 has acquired the lock and written. Only the fencing token shows that it is stale."
        ends "x is still dog: cat was sent in time but arrived late, and its token was stale.", "
        open here
        c1 locks x
        until c1 is holder
        c1 writes x cat
        delay c1 -> s1 write by 1.5 s
        pause c1
        c2 locks x
        until c2 is holder
        c2 writes x dog
        run at most 700 ms
    ";

    #[Start]
    "deadlock" = "Deadlock", [("job-ms", 0)],
        "c1 holds x and requests y; c2 holds y and requests x. The service finds the cycle in its wait-for graph and refuses the \
         second request, which prevents a deadlock."
        ends "c2 was refused and released y, so c1 got both locks: one client had to give way.", "
        open here
        c1 locks x
        c2 locks y
        until c1, c2 is holder
        c1 locks y
        run at most 50 ms
        c2 locks x
        run at most 50 ms
        c2 unlocks y
        run at most 100 ms
    ";

    "redlock" = "Redlock: a majority of services", [("services", 5), ("job-ms", 0)],
        "There are five lock services, and two of them crash. A client can still acquire the lock, because three are a majority."
        ends "c1 acquired the lock and wrote cat with two services down: three of five were enough.", "
        open here
        crash l1
        crash l2
        c1 locks x
        until c1 is holder
        c1 writes x cat
        run at most 100 ms
        c1 unlocks x
        run at most 100 ms
    ";

    "twin-no-fencing" = "Faulty variant: no fencing", [("job-ms", 0), ("twin-no-fencing", 1)],
        "c1 is paused until its lease has expired, and the storage does not check tokens. c1’s stale write of cat overwrites dog, \
         which the current holder c2 wrote."
        ends "The stale write replaced dog: a lock alone cannot stop a client that was paused.", LATE;

    "redlock-late-writer" = "Redlock has no fencing", [("services", 5), ("job-ms", 0), ("twin-no-fencing", 1)],
        "Again c1 is paused until its lease has expired, this time with five services. Each counts its own tokens. \
         The tokens happen to rise here, but the storage cannot rely on that, so it accepts the stale write."
        ends "The stale write replaced dog: more services do not help against a paused client.", LATE;

    "redlock-numbers" = "Redlock: grant numbers are not fencing tokens", [("services", 3), ("job-ms", 0)],
        "l3 is down while c1 locks x twice. Then l1 goes down, and c2 acquires the lock from l2 and l3. Each service numbers its \
         own grants, and a client uses as its token the last number that it receives."
        ends "c2 held the lock after c1, yet its token is lower: 1 against 2.", "
        crash l3
        c1 locks x
        until c1 is holder
        c1 unlocks x
        run 60 ms
        open here
        c1 locks x
        until c1 is holder
        c1 unlocks x
        run 60 ms
        restart l3
        crash l1
        c2 locks x
        delay c2 -> l3 lock by 30 ms
        until c2 is holder
    ";

    "redlock-largest-number" = "Redlock: the highest token cannot fence either", [("services", 3), ("job-ms", 0)],
        "Only l1 is up, and it counts each of c1’s failed attempts. Then l2 restarts, and c1 acquires the lock. Later c2 acquires \
         it from l2 and l3, whose counters are lower."
        ends "c1 got token 4 from l1. c2 came later, yet its highest is 2: these tokens cannot fence.", "
        crash l2
        crash l3
        open here
        c1 locks x
        until token of x at l1 is 3
        restart l2
        until c1 is holder
        c1 unlocks x
        run 60 ms
        restart l3
        crash l1
        c2 locks x
        until c2 is holder
    ";

    "redlock-forgets" = "Redlock: a service restarts empty", [("services", 3), ("job-ms", 0)],
        "c1 holds the lock with grants from l1 and l2. Then l2 crashes and restarts at once with an empty disk, and c2 acquires \
         the lock from l2 and l3."
        ends "c1 and c2 both claim x before either lease is due to expire: l2 forgot its grant.", "
        crash l3
        open here
        c1 locks x
        until c1 is holder
        restart l3
        crash l2
        disk of l2 is wiped
        restart l2
        c2 locks x
        until two clients hold the lock
    ";

    "twin-delete-any" = "Faulty variant: release without comparing", [("job-ms", 0), ("twin-delete-any", 1)],
        "c1 is paused until its lease has expired, and releases the lock when it resumes. By then c2 holds the lock, but the \
         service frees it anyway."
        ends "c1 released c2’s lock without c2 knowing: a service must check the owner.", "
        open here
        c1 locks x
        until c1 is holder
        pause c1
        c2 locks x
        until c2 is holder
        resume c1
        c1 unlocks x
        run at most 100 ms
    ";

    "twin-clock-expiry" = "Faulty variant: expiry by the clock", [("job-ms", 0), ("twin-clock-expiry", 1)],
        "The service’s wall clock jumps ahead by two seconds, so it takes the lock away from c1, whose lease has only just begun."
        ends "c1 and c2 both believe they hold x: a clock that can jump must not time a lease.", "
        open here
        c1 locks x
        until c1 is holder
        clock of l1 jumps ahead 2 s
        c2 locks x
        run at most 100 ms
    ";
}
