// Picks the next thread, and decides where threads yield and stall.
#include <algorithm>
#include <cstdlib>
#include <threads/pipe.hpp>
#include <threads/scheduler.hpp>
#include <utility>
#include <whitewater/stacks.hpp>

namespace ww::threads {

namespace {

// Returns the next number of the generator SplitMix64.
std::uint64_t draw(std::uint64_t& state) {
    std::uint64_t z = state += 0x9e3779b97f4a7c15;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9;
    z = (z ^ (z >> 27)) * 0x94d049bb133111eb;
    return z ^ (z >> 31);
}

constexpr std::uint64_t places_per_event = 4'000;
// The weight of places after which a thread that never waits is reported as polling. It spans many
// events, because a thread that replays a long log is busy for a few, too.
constexpr std::uint64_t polling_places = 20 * places_per_event;

}  // namespace

Scheduler& scheduler() {
    alignas(Scheduler) static char room[sizeof(Scheduler)];
    static auto* const only = new (room) Scheduler;
    return *only;
}

Uninterrupted::Uninterrupted() {
    ++scheduler().uninterrupted_;
}

Uninterrupted::~Uninterrupted() {
    --scheduler().uninterrupted_;
}

void Scheduler::prepare(ww_harness* harness, std::uint64_t seed) {
    harness_ = harness;
    entropy_ = ~seed;
    clock_offset_ = draw(entropy_) % 1'000;
}

void Scheduler::begin(ww_harness* harness, const ww_start& start, Pace pace) {
    harness_ = harness;
    pace_ = pace;
    now_ = pace.to_inside(start.now_us);
    choices_ = start.seed;
    faults_ = {start.yield_ppm, start.stall_ppm,
               std::max<Instant>(pace.to_inside(start.longest_stall_us), 1)};
    driver_ = context_of_caller();
}

void Scheduler::advance_to(Instant now) {
    now_ = now;
    places_in_event_ = 0;
}

// Gives each fitting thread the same chance, in one pass without a list (reservoir sampling).
template <class Fits>
Thread* Scheduler::choose(const Fits& fits) {
    Thread* chosen = nullptr;
    std::uint64_t candidates = 0;
    for (Thread& thread : threads_)
        if (fits(thread) && draw(choices_) % ++candidates == 0) chosen = &thread;
    return chosen;
}

bool Scheduler::run_one() {
    Thread* const chosen = choose([this](const Thread& thread) { return thread.runs_at <= now_; });
    if (chosen == nullptr || has_ended_) return false;
    running_ = chosen;
    switch_context(driver_, chosen->context);
    running_ = nullptr;
    if (chosen->has_exited)
        threads_.remove_if([](const Thread& thread) { return thread.has_exited; });
    return true;
}

Instant Scheduler::next_wake_up() const {
    Instant next = never;
    for (const Thread& thread : threads_) next = std::min(next, thread.runs_at);
    return has_ended_ ? never : next;
}

// Gives up control until the driver picks the running thread again. Only a thread can unwind its
// own stack. So stack_of() may resume it meanwhile just for that, and it then goes back to waiting.
void Scheduler::switch_to_driver() {
    constexpr std::size_t most_frames = 8;
    Thread& caller = *running_;
    switch_context(caller.context, driver_);
    while (stack_request_ != nullptr) {
        stack_request_->stack = internal::functions_on_stack(most_frames);
        switch_context(caller.context, stack_request_->asker);
    }
}

std::vector<std::string> Scheduler::stack_of(Thread& thread) {
    StackRequest request{context_of_caller(), {}};
    stack_request_ = &request;
    const Uninterrupted whole;  // the unwinder takes locks, which must not switch threads
    switch_context(request.asker, thread.context);
    stack_request_ = nullptr;
    return request.stack;
}

// Lets the other threads run until wake() chooses the caller, or until the deadline. wake() clears
// `waits_for`, which tells the two cases apart. The driver can't block, because only it runs
// others.
bool Scheduler::block(const void* object, Instant deadline) {
    if (running_ == nullptr) {
        const ww_crash crash{sizeof(ww_crash), "deadlock",
                             "status() and global constructors must not block", nullptr, 0};
        harness_->crashed(harness_, &crash);
        exit_program();
    }
    Thread& caller = *running_;
    caller.waits_for = object;
    caller.runs_at = std::min(deadline, never);
    caller.blocked_at = now_;
    // A loop that polls under a mutex waits for that mutex now and then, but it still polls.
    if (caller.wanted_mutex == nullptr) caller.busy_places = 0;
    switch_to_driver();
    // The driver has picked this thread again, so it is runnable until it next blocks.
    caller.runs_at = 0;
    const bool was_woken = std::exchange(caller.waits_for, nullptr) != object;
    return was_woken;
}

long Scheduler::wake(const void* object, long most) {
    long woken = 0;
    for (; woken < most; ++woken) {
        Thread* const chosen =
            choose([=](const Thread& thread) { return thread.waits_for == object; });
        if (chosen == nullptr) break;
        chosen->waits_for = nullptr;
        chosen->runs_at = 0;
    }
    return woken;
}

// Computing takes no simulated time, so a loop that polls would never let time advance.
bool Scheduler::count_place(unsigned weight) {
    constexpr std::uint64_t busy_sleep = 1'000;
    if (!may_interrupt()) return false;
    running_->busy_places += weight;
    places_in_event_ += weight;
    if (places_in_event_ < places_per_event) return false;
    if (running_->busy_places >= polling_places) name_busy_thread();
    force_sleep(busy_sleep);
    return true;
}

void Scheduler::sleep_for_no_time() {
    constexpr std::uint64_t weight = 100;  // because each such sleep costs a whole event
    if (!may_interrupt()) {
        block(nullptr, now_ + 1);
        return;
    }
    running_->busy_places += weight;
    if (running_->busy_places >= polling_places) name_busy_thread();
    force_sleep(1);
}

void Scheduler::force_sleep(Instant duration) {
    Thread& caller = *running_;
    const std::uint64_t busy_places = caller.busy_places;
    block(nullptr, now_ + duration);
    caller.busy_places = busy_places;
}

// Warns once for each thread that it polls, and names the function. Such a loop costs thousands of
// calls in each simulated millisecond.
void Scheduler::name_busy_thread() {
    if (std::exchange(running_->was_named_as_busy, true)) return;
    const Uninterrupted whole;
    // The innermost function is often a wrapper, such as a library's own clock or lock.
    constexpr std::size_t most_frames = 4;
    std::string place = internal::joined(internal::functions_on_stack(most_frames));
    if (place.empty()) place = internal::inlined_function_of_thread();
    if (place.empty()) place = "a function that was inlined (try -fno-inline in CXXFLAGS)";
    const std::string warning = "a thread polls without sleeping in " + place +
                                "; let that loop sleep or block, and runs will be much faster";
    harness_->warn(harness_, warning.c_str());
}

void Scheduler::interrupt(const void* place, unsigned weight) {
    constexpr std::uint64_t million = 1'000'000;
    if (!may_interrupt() || count_place(weight)) return;
    if (const std::uint64_t chance = draw(choices_) % million; chance < faults_.stall_ppm)
        stall(place);
    else if (chance < faults_.stall_ppm + faults_.yield_ppm || weight > 1)
        switch_to_driver();
}

// Puts the running thread to sleep for a random time, and reports that to Whitewater. Does nothing
// if a thread has stalled at this place too recently.
void Scheduler::stall(const void* place) {
    // C++ takes far more locks than Go. If a hot one stalled each time that the seed says so, a
    // correct leader would look cut off. So a place rests for ten times as long as it has stalled.
    constexpr std::uint64_t rest = 10;
    Instant& allowed_at = next_stall_at_[place];
    if (now_ < allowed_at) return;
    // Halving the duration up to seven times makes short stalls the most frequent. But only long
    // ones let a message arrive in between.
    constexpr std::uint64_t choices_of_halvings = 8;
    const std::uint64_t longest = draw(choices_) % faults_.longest_stall;
    const std::uint64_t duration = 1 + (longest >> (draw(choices_) % choices_of_halvings));
    allowed_at = now_ + (1 + rest) * duration;
    // Name the place even if the run isn't recorded, or the heap would differ from that of a
    // replay.
    const std::vector<std::string> names = [] {
        const Uninterrupted whole;  // the unwinder takes locks, which must not switch threads
        return internal::functions_on_stack(1);
    }();
    harness_->stall(harness_, pace_.to_outside(duration),
                    names.empty() ? "" : names.front().c_str());
    force_sleep(duration);
}

int Scheduler::add_thread(const Context& context, int* cleared_at_exit) {
    threads_.push_back({++last_id_, context, cleared_at_exit});
    return last_id_;
}

void Scheduler::exit_thread() {
    running_->has_exited = true;
    *running_->cleared_at_exit = 0;
    wake(running_->cleared_at_exit);
    switch_to_driver();
    std::abort();
}

void Scheduler::end_server() {
    has_ended_ = true;
    block(nullptr);
    std::abort();
}

std::uint64_t Scheduler::draw_for_program() {
    return draw(entropy_);
}

}  // namespace ww::threads
