// A forked process that runs one batch of seeds after another, and sends back an answer for each
// seed.
//
// The Raft under test may crash, exit, or loop without end, and a search must go on and name the
// seed. So all runs happen in workers, and the main process only watches. This comment describes
// the whole scheme: Pool (pool.hpp) deals out the seeds, and run_campaign() takes the results.
//
// Order. The pool cuts the seeds into batches of at most 64 consecutive ones, and starts a worker
// for each batch, `--jobs` at a time. A worker answers after each seed. The pool returns outcomes
// only from its oldest batch, and later batches keep theirs until it is their turn. So the results
// come in the order of the seeds, for any number of jobs. The pool holds at most 16 batches per
// job, so behind one very slow seed, the other workers finally run out of work.
//
// Crashes. Before each event, a worker notes its Activity in memory that the main process shares.
// If it dies, the pool first reads the answers that it had sent. The first seed without an answer
// then gets a Death as its outcome, and a new worker takes the rest of the batch. The pool repeats
// no answered seed, but run_campaign() may run a failed one again to confirm it. A Death becomes a
// failure of the Raft (death_finding.cpp), with one exception. A SIGKILL that we didn't send
// probably means that memory ran out, so run_campaign() tries that seed once more, alone. If it is
// killed again, it has no result, which is an internal error.
//
// Hangs. The limits apply to one event, so a run may take any time while its events keep ending.
// An event may use 10 s of processor time, or sleep for 3 s. Waiting for a free core is neither.
// The programs that the worker has started may use 60 s together. At a limit, the pool kills the
// worker and its programs, and goes on as after a crash. But a sleep may be the fault of a busy
// machine, so such a seed gets a second try in a new worker, and only that one counts. A busy loop
// gets none. These limits don't apply while a program starts, or while Whitewater judges a run that
// has ended.
//
// Signals. Ctrl-C reaches all processes at once, but workers ignore SIGINT, SIGTERM, and SIGHUP.
// The main process sets a flag in the shared memory instead, and each run ends after its current
// event. A worker that is still simulating a second later is killed. Both kinds of run count as
// interrupted, and not as failures. A second Ctrl-C ends the main process at once. Whenever that
// process dies, the kernel kills its workers.
//
// For example, two jobs run the batches 1-16 and 17-32 of a long search:
//
//   1. Worker B answers 17 to 32 and ends, and worker C starts on 33-48. The answers of B wait.
//   2. Worker A answers 1 to 4, which the pool returns at once. With seed 5, n2 has a segfault.
//   3. Seed 5 gets a Death that names n2 and the event. Worker D starts on 6-16.
//   4. With seed 9, n1 waits for a lock. After 3 s, D is killed, and worker E starts on 9-16.
//   5. Seed 9 sleeps again, so it fails as a hang. Worker F runs 10-16, and then 17 is returned.
//
// With our own Raft, and if the adapter is a separate program, workers outlive their batches
// (pool.hpp), and a pool may cancel a batch that it no longer needs. A worker that dies in a
// canceled batch is replaced, and no seed gets the blame.
#pragma once

#include <poll.h>
#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::workers {

// Seeds of one scenario, both ends inclusive.
struct SeedRange {
    std::size_t scenario = 0;  // its index in a list that the task knows
    std::uint64_t first = 1;
    std::uint64_t last = 1;
};

// One call of a task.
struct Assignment {
    std::size_t scenario = 0;
    std::uint64_t seed = 0;
    std::function<bool()> should_stop;  // becomes true after Ctrl-C; then answer soon
    ByteView input{};                   // this seed's item of Order::inputs, if any
};

// A batch of seeds for one worker.
struct Order {
    SeedRange seeds;
    // One for each seed, or none. They carry data that was made after the worker was forked, such
    // as a scenario of the shrinker.
    std::vector<Bytes> inputs{};
};

// The work for one seed. It runs in a worker, so changes to variables are lost. Only the returned
// bytes reach the main process.
using WorkerTask = std::function<Bytes(const Assignment&)>;

// How a worker ended before it had answered for all its seeds.
struct Death {
    enum class Cause : std::uint8_t {
        signal,   // `code` is the signal
        exit,     // `code` is the exit code
        hang,     // no event was completed for too long, and the worker was killed
        stopped,  // it did not stop soon after Ctrl-C, and was killed
        sleep,    // an event slept for too long, and the worker was killed
    };
    Cause cause{};
    int code = 0;
    Activity activity;                      // what it was doing when it ended
    std::string output{};                   // what it printed since its last answer
    std::vector<std::string> top_frames{};  // the functions at the top of its stack
};

// Returns the finding for a worker's death: "crash", "assertion", "exit", "hang", "lost", or
// "interrupted". "lost" means that somebody else killed the worker, so the seed has no result.
scenarios::Finding finding_for(const Death& death);

// Limits on the time for one event.
struct HangLimits {
    std::chrono::milliseconds busy = std::chrono::seconds(10);  // CPU time
    // Time in which the worker and the programs that it started all sleep.
    std::chrono::milliseconds idle = std::chrono::seconds(3);
    // CPU time of the programs that the worker started, which may first have to compile their code.
    std::chrono::milliseconds busy_programs = std::chrono::seconds(60);
};

// Tells from outside a process whether its current event has exceeded a limit.
class HangWatch {
  public:
    // Returns true if enough time has passed for the next call of hang().
    bool is_due() const;
    // Returns `hang` or `sleep` if the event takes too long. The process shares `activity`.
    std::optional<Death::Cause> hang(pid_t process, const volatile Activity& activity,
                                     const HangLimits& limits);

  private:
    using Clock = std::chrono::steady_clock;
    using Position = std::pair<std::uint64_t, std::uint64_t>;  // seed and progress

    std::chrono::nanoseconds cpu_time(pid_t process) const;

    // The progress and the times that hang() saw at its earlier calls.
    std::optional<Position> position_;
    std::chrono::nanoseconds cpu_at_step_{};
    std::optional<std::chrono::milliseconds> programs_cpu_at_step_;
    std::chrono::milliseconds idle_{};
    Clock::time_point last_check_ = Clock::now();
};

class Worker {
  public:
    struct Answer {
        Bytes bytes;         // what the task returned
        std::string output;  // what was printed meanwhile
    };

    // Starts a process that waits for orders. Throws std::system_error if the system refuses.
    explicit Worker(const WorkerTask& task);
    // Kills the process if it still runs.
    ~Worker();
    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;

    // Lets the process run the task for each seed in turn. REQUIRES: this is its first batch, or
    // cancel_orders() has canceled the last one.
    void assign(const Order& order);
    // Cancels the rest of the current batch of seeds, without waiting. Its answers are dropped.
    void cancel_orders();

    // Returns true until cancel_orders() first cancels a batch.
    bool is_new() const;

    // Returns the descriptor and the events to poll() for, before calling receive() or death().
    pollfd news() const;
    // Returns the answers that have arrived since the last call, in the order of the seeds.
    std::vector<Answer> receive();
    // Returns how the process ended, or nullopt while it runs. Call receive() afterwards, because
    // the last answers may still be in the pipe.
    std::optional<Death> death();
    // Returns true if the process died in the current batch, so its current seed is to blame.
    // Returns false if it was still busy with a canceled batch, or exited on purpose after an
    // answer.
    bool died_in_current_order() const;

    // Asks the task to stop.
    void request_stop();
    // Kills the process and all that it started. death() will name this cause.
    void kill(Death::Cause cause);
    // Returns `hang` or `sleep` if the current event takes too long. Call it a few times per
    // second.
    std::optional<Death::Cause> hang(const HangLimits& limits);
    const Activity& activity() const;

  private:
    struct SharedState;

    [[noreturn]] void work(const WorkerTask& task);
    void run_order(ByteView order, const WorkerTask& task);
    void send_orders();

    adapters::CapturedOutput output_;
    SharedState* shared_ = nullptr;  // shared with the process
    pid_t process_ = -1;
    int socket_ = -1;  // each process has one end
    Bytes unsent_;     // queued batches that the socket hasn't taken yet
    Bytes received_;   // the beginning of the next answer
    std::optional<Death> death_;
    std::optional<Death::Cause> killed_for_;
    HangWatch watch_;
};

}  // namespace whitewater::workers
