// Distributes seeds to worker processes.
#include "scenarios/workers/pool.hpp"

#include <poll.h>
#include <sched.h>

#include <algorithm>
#include <utility>

#include "scenarios/adapters/transport/file_watch.hpp"

namespace whitewater::workers {

namespace {

// A range of seeds is cut into `fewest` batches, or more if they would exceed `largest`.
struct BatchSizes {
    std::uint64_t largest;
    std::uint64_t fewest;
};
// Small batches keep all workers busy until the end.
constexpr BatchSizes for_lasting_workers{.largest = 16, .fewest = 32};
// A new process costs a few milliseconds, most of them for the pages that its first runs touch.
constexpr BatchSizes for_new_workers{.largest = 64, .fewest = 12};

// If one seed takes long, the workers run this many batches ahead, per worker.
constexpr std::size_t batches_ahead = 16;

constexpr int poll_ms = 100;

// After Ctrl-C, workers get this long to end the current event. Then they may judge the run.
constexpr std::chrono::milliseconds time_to_stop{500};

}  // namespace

unsigned available_cores() {
    cpu_set_t cores;
    if (::sched_getaffinity(0, sizeof cores, &cores) != 0) return 1;
    return static_cast<unsigned>(std::max(CPU_COUNT(&cores), 1));
}

Outcome outcome_alone(const WorkerTask& task, const Assignment& assignment,
                      const HangLimits& limits) {
    // A command may ask for dozens of runs on its way out, and starting a program takes a while.
    if (assignment.should_stop && assignment.should_stop())
        return {assignment.scenario, assignment.seed, {}, Death{Death::Cause::stopped, 0, {}}};
    Pool pool({{assignment.scenario, assignment.seed, assignment.seed}}, task,
              {.limits = limits, .is_interrupted = assignment.should_stop});
    return *pool.next();
}

Pool::Pool(std::vector<SeedRange> work, WorkerTask task, PoolOptions options)
    : work_(work.begin(), work.end()), task_(std::move(task)), options_(std::move(options)) {
    if (!options_.reuses_workers) return;
    reused_.set_task(std::move(task_));
    persistent_ = &reused_;
}

Pool::Pool(std::vector<SeedRange> work, PersistentWorkers& workers, PoolOptions options)
    : work_(work.begin(), work.end()), persistent_(&workers), options_(std::move(options)) {}

Pool::~Pool() {
    for (Batch& batch : batches_) release_worker(batch);
    if (persistent_ != nullptr && persistent_->borrower_ == this) persistent_->borrower_ = nullptr;
}

std::optional<Outcome> Pool::next() {
    if (persistent_ != nullptr && persistent_->borrower_ != this) borrow_workers();
    while (true) {
        if (const std::string breach = adapters::FileWatch::breach(); !breach.empty())
            throw adapters::BreachOfWatch(breach);
        stop_if_interrupted();
        while (!batches_.empty() && batches_.front().outcomes.empty() &&
               batches_.front().is_complete)
            batches_.pop_front();
        start_batches();
        if (batches_.empty()) return std::nullopt;
        std::deque<Outcome>& outcomes = batches_.front().outcomes;
        if (!outcomes.empty()) {
            Outcome next = std::move(outcomes.front());
            outcomes.pop_front();
            return next;
        }
        wait();
    }
}

void Pool::skip(std::size_t scenario) {
    while (!batches_.empty() && batches_.front().rest.scenario == scenario) {
        release_worker(batches_.front());
        batches_.pop_front();
    }
    if (!work_.empty() && work_.front().scenario == scenario) {
        work_.pop_front();
        batch_size_ = 0;
    }
}

std::size_t Pool::running() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(batches_, [](const Batch& batch) { return !batch.is_complete; }));
}

std::size_t Pool::jobs() const {
    const unsigned most = std::max(options_.jobs, 1U);
    const bool is_young = std::chrono::steady_clock::now() - created_ < options_.slow_after;
    return is_young && options_.jobs_at_first != 0 ? std::min(most, options_.jobs_at_first) : most;
}

void Pool::start_batches() {
    const std::size_t most = jobs();
    while (!work_.empty() && running() < most && batches_.size() < most * batches_ahead) {
        batches_.emplace_back();
        batches_.back().rest = take_batch();
        start_worker(batches_.back());
    }
}

// Removes the next batch from the work that isn't started yet.
SeedRange Pool::take_batch() {
    SeedRange& range = work_.front();
    if (batch_size_ == 0) batch_size_ = options_.batch;
    const BatchSizes sizes = persistent_ != nullptr ? for_lasting_workers : for_new_workers;
    if (batch_size_ == 0)
        batch_size_ =
            std::clamp<std::uint64_t>((range.last - range.first) / sizes.fewest, 1, sizes.largest);
    SeedRange batch = range;
    if (range.last - range.first < batch_size_) {
        work_.pop_front();
        batch_size_ = 0;
    } else {
        range.first += batch_size_;
        batch.last = range.first - 1;
    }
    return batch;
}

void Pool::start_worker(Batch& batch) {
    batch.worker = persistent_ != nullptr ? persistent_->lend() : std::make_unique<Worker>(task_);
    batch.is_alone = batch.worker->is_new();
    Order order{batch.rest};
    for (std::uint64_t seed = batch.rest.first; options_.input_of && seed <= batch.rest.last;
         ++seed)
        order.inputs.push_back(options_.input_of(seed));
    if (interrupted_.has_value()) batch.worker->request_stop();
    batch.worker->assign(order);
}

void Pool::release_worker(Batch& batch) {
    std::unique_ptr<Worker> worker = std::move(batch.worker);
    if (worker != nullptr && persistent_ != nullptr) persistent_->take_back(std::move(worker));
}

void Pool::borrow_workers() {
    if (Pool* other = std::exchange(persistent_->borrower_, this)) {
        for (Batch& batch : other->batches_) {
            if (!batch.is_complete) other->collect(batch);
            other->release_worker(batch);
        }
    }
    for (Batch& batch : batches_) {
        batch.started = std::chrono::steady_clock::now();
        if (!batch.is_complete) start_worker(batch);
    }
}

// Waits until a worker has news, but not for long.
void Pool::wait() {
    std::vector<pollfd> pipes;
    for (const Batch& batch : batches_)
        if (!batch.is_complete) pipes.push_back(batch.worker->news());
    const int news = ::poll(pipes.data(), pipes.size(), poll_ms);
    if (news == 0 && options_.report && batches_.front().worker != nullptr)
        options_.report(batches_.front().worker->activity());
    for (Batch& batch : batches_)
        if (!batch.is_complete) collect(batch);
    report_if_slow(batches_.front());
}

void Pool::report_if_slow(Batch& batch) const {
    using std::chrono::duration_cast;
    if (!options_.report_slow || batch.is_complete || !batch.outcomes.empty()) return;
    const auto running =
        duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - batch.started);
    if (running < std::max(options_.slow_after, batch.reported * 2)) return;
    batch.reported = running;
    options_.report_slow({batch.rest.scenario, batch.rest.first,
                          duration_cast<std::chrono::seconds>(running), batch.worker->activity()});
}

void Pool::stop_if_interrupted() {
    const auto now = std::chrono::steady_clock::now();
    if (!interrupted_.has_value()) {
        if (!options_.is_interrupted || !options_.is_interrupted()) return;
        interrupted_ = now;
        for (const Batch& batch : batches_)
            if (!batch.is_complete) batch.worker->request_stop();
    }
    if (now - *interrupted_ < time_to_stop) return;
    for (const Batch& batch : batches_)
        if (!batch.is_complete && batch.worker->activity().is_simulating)
            batch.worker->kill(Death::Cause::stopped);
}

// Adds the outcomes that have arrived. If the worker died too early, starts another one.
void Pool::collect(Batch& batch) {
    const std::optional<Death> death = batch.worker->death();  // before the last answers are read
    for (Worker::Answer& answer : batch.worker->receive())
        add_outcome(batch, std::move(answer), {});
    if (batch.is_complete) return release_worker(batch);
    if (!death) {
        if (const auto cause = batch.worker->hang(options_.limits)) batch.worker->kill(*cause);
        return;
    }
    if (batch.worker->died_in_current_order()) {
        if (death->cause == Death::Cause::sleep && !batch.has_slept)
            batch.has_slept = true;  // the seed gets a second try
        else
            add_outcome(batch, {}, death);
    }
    if (batch.is_complete) return release_worker(batch);
    start_worker(batch);
}

void Pool::add_outcome(Batch& batch, Worker::Answer answer, std::optional<Death> death) {
    batch.outcomes.push_back({batch.rest.scenario, batch.rest.first, std::move(answer.bytes),
                              std::move(death), batch.is_alone, std::move(answer.output),
                              batch.has_slept});
    batch.has_slept = false;
    batch.started = std::chrono::steady_clock::now();
    batch.reported = {};
    batch.is_alone = false;
    batch.is_complete = batch.rest.first == batch.rest.last;
    if (!batch.is_complete) ++batch.rest.first;
}

}  // namespace whitewater::workers
