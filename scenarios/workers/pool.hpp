// Runs a task for many seeds in several worker processes, and returns the outcomes in order.
//
//     Pool pool({{0, 1, 1000}}, task, {.jobs = 4});  // seeds 1 to 1000 of scenario 0
//     while (const std::optional<Outcome> outcome = pool.next()) ...
//
// Each worker runs a batch of seeds, in a process of its own. The batches depend only on the seeds,
// so even a task that keeps state from one seed to the next gives the same answers for any number
// of workers. If a worker dies, its current seed gets a Death as its outcome, and a new worker
// continues with the next seed. So every seed has exactly one outcome. A worker that slept may
// have waited for a busy machine, so its seed gets a second one.
//
// Persistent and reused workers run one batch after another instead. Then only a task without such
// state is sure to give the same answers.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "scenarios/workers/worker.hpp"

namespace whitewater::workers {

// Workers that outlive their pool, so that the programs which they have started stay alive.
//
// A JVM needs half a second to start, and many runs before it is fast. So all pools of a campaign
// share these workers: that of the search, and in between that of each round of the shrinker.

class Pool;

class PersistentWorkers {
  public:
    // Sets the task, and ends the idle workers, because a forked worker can't learn a new one.
    // REQUIRES: no pool is using the workers.
    void set_task(WorkerTask task) {
        idle_.clear();
        task_ = std::move(task);
    }
    bool has_task() const { return bool(task_); }

  private:
    friend class Pool;

    std::unique_ptr<Worker> lend() {
        if (idle_.empty()) return std::make_unique<Worker>(task_);
        std::unique_ptr<Worker> worker = std::move(idle_.back());
        idle_.pop_back();
        return worker;
    }

    void take_back(std::unique_ptr<Worker> worker) {
        if (worker->death()) return;
        worker->cancel_orders();
        idle_.push_back(std::move(worker));
    }

    WorkerTask task_;
    std::vector<std::unique_ptr<Worker>> idle_;
    Pool* borrower_ = nullptr;  // the pool that has the workers which aren't idle
};

// How the task ended for one seed.
struct Outcome {
    std::size_t scenario = 0;
    std::uint64_t seed = 0;
    Bytes answer;                // what the task returned
    std::optional<Death> death;  // set if the worker died instead
    bool is_alone = false;       // no other seed ran in this process before
    std::string output{};        // what was printed during the task, unless the worker died
    bool has_slept = false;      // this is the second try
};

struct SlowSeed {
    std::size_t scenario = 0;
    std::uint64_t seed = 0;
    std::chrono::seconds running{};
    Activity activity;
};

struct PoolOptions {
    unsigned jobs = 1;        // the number of workers at a time, at least 1
    std::uint64_t batch = 0;  // the number of seeds per process; 0: the pool chooses
    HangLimits limits = {};
    // Lets each worker run one batch after another. REQUIRES: the task keeps no state.
    bool reuses_workers = false;

    // These callbacks may be empty. next() calls them while it waits, a few times per second.
    std::function<bool()> is_interrupted = {};         // if true, all workers are asked to stop
    std::function<void(const Activity&)> report = {};  // gets the activity of the next seed

    // Gets the next seed once it has run for `slow_after`, and whenever that time has doubled. May
    // be empty.
    std::function<void(const SlowSeed&)> report_slow = {};
    std::chrono::milliseconds slow_after = std::chrono::seconds(5);

    // Limits `jobs` until the pool is `slow_after` old, if workers are costly to start. 0: no
    // limit.
    unsigned jobs_at_first = 0;
    std::function<Bytes(std::uint64_t seed)> input_of = {};  // see Order; may be empty
};

// Returns the number of cores that this process may use.
unsigned available_cores();

// Runs the task for one seed in a new process, unless it should stop already.
Outcome outcome_alone(const WorkerTask& task, const Assignment& assignment,
                      const HangLimits& limits = {});

class Pool {
  public:
    // The outcomes come in the order of `work`. REQUIRES: no two neighbors have the same scenario.
    Pool(std::vector<SeedRange> work, WorkerTask task, PoolOptions options);
    // Uses these workers and their task. If another pool has them, next() takes them away, and that
    // pool later repeats the seeds that were running.
    Pool(std::vector<SeedRange> work, PersistentWorkers& workers, PoolOptions options);
    ~Pool();
    Pool(const Pool&) = delete;
    Pool& operator=(const Pool&) = delete;

    // Waits for the next seed and returns its outcome, or nullopt if there are no more seeds.
    // Throws BreachOfWatch, because no outcome means anything after that.
    std::optional<Outcome> next();
    // Leaves out all remaining seeds of this scenario.
    void skip(std::size_t scenario);

  private:
    // Seeds that one process runs, unless it dies.
    struct Batch {
        SeedRange rest;                  // without an outcome; meaningless once is_complete
        std::unique_ptr<Worker> worker;  // null while another pool has the workers
        std::deque<Outcome> outcomes;    // which next() hasn't returned yet
        bool is_alone = true;            // the worker has not answered yet
        bool is_complete = false;
        // These are about the current seed.
        bool has_slept = false;
        std::chrono::steady_clock::time_point started = std::chrono::steady_clock::now();
        std::chrono::milliseconds reported{};  // how long it had run at its last report_slow()
    };

    void start_batches();
    SeedRange take_batch();
    void start_worker(Batch& batch);
    void release_worker(Batch& batch);
    void borrow_workers();
    std::size_t jobs() const;
    void wait();
    void report_if_slow(Batch& batch) const;
    void stop_if_interrupted();
    void collect(Batch& batch);
    static void add_outcome(Batch& batch, Worker::Answer answer, std::optional<Death> death);
    std::size_t running() const;

    std::deque<SeedRange> work_;  // not started yet
    WorkerTask task_;
    PersistentWorkers reused_;                 // for PoolOptions::reuses_workers
    PersistentWorkers* persistent_ = nullptr;  // takes the place of task_
    std::chrono::steady_clock::time_point created_ = std::chrono::steady_clock::now();
    PoolOptions options_;
    std::uint64_t batch_size_ = 0;  // of the first range in work_; 0: not computed yet
    std::deque<Batch> batches_;     // started, in order
    std::optional<std::chrono::steady_clock::time_point> interrupted_;
};

}  // namespace whitewater::workers
