// Runs both versions side by side in a worker, and puts their first difference into words.
#include "scenarios/campaign/save/first_difference.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/guest/harness/guest.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/campaign/runs/result_bytes.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/report/calls/call_tap.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/triage/causes/failure_pattern.hpp"
#include "scenarios/workers/pool.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::campaign {

namespace {

// The actions of one version during a call.
struct VersionAnswer {
    std::vector<std::string> actions;
    std::string status;  // the server's new status; empty if it hasn't changed
    std::vector<std::string> log;
    bool has_crashed = false;  // one of the actions reports a crash

    bool is_empty() const { return actions.empty() && status.empty(); }
};

// One input to a server, and what each version did with it.
struct ComparedCall {
    NodeId server;
    std::string input;
    bool is_tick = false;
    VersionAnswer change{};
    VersionAnswer base{};
};

class SideBySideAdapter {
  public:
    // Which of the two versions get the next call.
    enum class Turn : std::uint8_t {
        both,
        // Both, but timers may fire at different times. If only the changed version acts on a tick,
        // the old one's clock advances until it acts, too. If the changed one doesn't act, the old
        // one doesn't get the tick.
        both_ignoring_timing,
        only_base,  // only the old version, because the changed one would crash in this call
    };

    // `turn` is asked before each call. Only one object may exist at a time. The Rafts must outlive
    // it.
    SideBySideAdapter(const scenarios::GuestRaft& change, const scenarios::GuestRaft& base,
                      std::function<Turn()> turn);
    SideBySideAdapter(const SideBySideAdapter&) = delete;

    // Returns the function that creates servers. They act as the changed version does, and throw
    // raft::ConsensusFailure at the first call that the old version answers differently.
    kv::ConsensusFactory factory();
    const std::optional<ComparedCall>& difference() const { return difference_; }

  private:
    struct Server;
    struct Side {
        const raft::guest::Adapter& adapter;
        scenarios::GuestTap tap;
    };

    void note_of_change(const scenarios::CallPart& part);
    ww_raft functions() const;
    void* start(ww_harness* harness, const ww_start& from);
    void start_base(Server& server, ww_start from);
    void step(Server& server, const ww_event& event);
    void step_base(Server& server, ww_event event);
    void call(Server& server, const std::function<void()>& change,
              const std::function<void()>& base);

    std::function<Turn()> turn_;
    Turn current_turn_{};
    ComparedCall call_;  // the call in progress
    Side change_;
    Side base_;
    scenarios::GuestRaft raft_;
    std::optional<ComparedCall> difference_;
};

using scenarios::CallPart;

using raft::guest::CallWatcher;

// The functions of ww_raft are plain pointers without a context, so they need this global.
SideBySideAdapter* current_side_by_side = nullptr;

// Returns the server's status. The watcher records it in the version's VersionAnswer.
ww_status poll_status(const raft::guest::Adapter& adapter, void* server, CallWatcher& watcher) {
    ww_status status{};
    status.struct_size = sizeof status;
    if (server == nullptr) return status;
    adapter.functions().status(server, &status);
    watcher.note_status(status);
    return status;
}

void add_to_answer(const CallPart& part, VersionAnswer& answer) {
    if (part.kind == CallPart::Kind::call) return;
    answer.has_crashed |= part.topic == CallPart::Topic::crash;
    if (part.kind == CallPart::Kind::remark)
        answer.log.push_back(part.text);
    else if (part.topic == CallPart::Topic::status)
        answer.status = part.text;
    else if (part.topic != CallPart::Topic::stall)  // the kit injects stalls, not the Raft
        answer.actions.push_back(part.text);
}

// Makes the call. If the adapter's program dies in it, adds a crash to `answer`, and returns the
// exception. Otherwise returns null.
std::exception_ptr call_catching_crash(const std::function<void()>& call, VersionAnswer& answer) {
    try {
        call();
        return nullptr;
    } catch (const raft::ConsensusFailure& failure) {
        if (!answer.has_crashed) answer.actions.push_back("crash: " + failure.sentence);
        return std::current_exception();
    }
}

struct SideBySideAdapter::Server {
    void* change = nullptr;
    void* base = nullptr;
    CallWatcher* change_watcher = nullptr;  // the real harness owns it
    // The old version has this in place of a harness, so its actions have no effect.
    std::unique_ptr<CallWatcher> base_watcher{};
    std::string folder{};        // the old version's copy of the files, if any
    std::uint64_t clock_us = 0;  // of the old version, which may be ahead
    // The latest status of each version.
    std::string change_status{};
    std::string base_status{};
};

SideBySideAdapter::SideBySideAdapter(const scenarios::GuestRaft& change,
                                     const scenarios::GuestRaft& base, std::function<Turn()> turn)
    : turn_(std::move(turn)),
      change_{change.adapter(),
              scenarios::GuestTap([this](const CallPart& part) { note_of_change(part); })},
      base_{base.adapter(),
            scenarios::GuestTap([this](const CallPart& part) { add_to_answer(part, call_.base); })},
      raft_(functions()) {
    current_side_by_side = this;
}

kv::ConsensusFactory SideBySideAdapter::factory() {
    return [this, create = raft_.factory()](const raft::Settings& settings) {
        std::unique_ptr<raft::Consensus> server = create(settings);
        dynamic_cast<raft::guest::Guest&>(*server).watch(change_.tap.watch_server());
        return server;
    };
}

// The harness announces each call before either version gets it.
void SideBySideAdapter::note_of_change(const CallPart& part) {
    if (part.kind == CallPart::Kind::call) call_ = {.server = part.node, .input = part.text};
    add_to_answer(part, call_.change);
}

// Returns the functions of an adapter that passes each start, step, and crash to both versions. The
// simulator sees only the changed version, so the status and all else come from that one.
ww_raft SideBySideAdapter::functions() const {
    ww_raft both = change_.adapter.functions();
    both.struct_size = sizeof both;
    both.start = [](ww_harness* harness, const ww_start* from) {
        return current_side_by_side->start(harness, *from);
    };
    both.step = [](void* server, const ww_event* event) {
        current_side_by_side->step(*static_cast<Server*>(server), *event);
    };
    both.status = [](void* server, ww_status* status) {
        const ww_raft& change = current_side_by_side->change_.adapter.functions();
        change.status(static_cast<Server*>(server)->change, status);
    };
    both.crash = [](void* opaque) {
        const std::unique_ptr<Server> server(static_cast<Server*>(opaque));
        current_side_by_side->change_.adapter.functions().crash(server->change);
        if (server->base != nullptr)
            current_side_by_side->base_.adapter.functions().crash(server->base);
        std::error_code ignored;
        if (!server->folder.empty()) std::filesystem::remove_all(server->folder, ignored);
    };
    // The changed version's stacks() would get our Server, and take it for one of its own.
    both.stacks = nullptr;
    return both;
}

// Starts a server of each version. The old one gets a copy of the server's folder, if there is one,
// so that its writes don't reach the files of the changed one.
void* SideBySideAdapter::start(ww_harness* harness, const ww_start& from) {
    auto server = std::make_unique<Server>();
    server->change_watcher = static_cast<raft::guest::Harness*>(harness)->watcher;
    server->base_watcher = base_.tap.watch_server();
    if (from.folder != nullptr && *from.folder != '\0') {
        server->folder = std::string(from.folder) + "-base";
        std::filesystem::copy(from.folder, server->folder,
                              std::filesystem::copy_options::recursive);
    }
    call(
        *server, [&] { server->change = change_.adapter.functions().start(harness, &from); },
        [&] { start_base(*server, from); });
    return server->change == nullptr ? nullptr : server.release();
}

// Starts the old version's server. Options are passed by position, and that version may declare
// other ones, so this maps them by name.
void SideBySideAdapter::start_base(Server& server, ww_start from) {
    std::vector<std::string> settings;
    const std::vector<raft::guest::Option> declared = change_.adapter.options();
    // If the old version lacks an option, or doesn't allow its value, it keeps its own default.
    for (std::size_t i = 0; i < declared.size(); ++i)
        if (scenarios::option_mistake(&base_.adapter, declared[i].name, from.options[i]).empty())
            settings.push_back(declared[i].name + "=" + from.options[i]);
    const std::vector<std::string> values =
        scenarios::option_values(base_.adapter.options(), settings);
    std::vector<const char*> options;
    for (const std::string& option_value : values) options.push_back(option_value.c_str());
    from.options = options.data();
    from.option_count = static_cast<std::uint32_t>(options.size());
    if (!server.folder.empty()) from.folder = server.folder.c_str();
    server.base_watcher->note_start(from);
    server.base = base_.adapter.functions().start(server.base_watcher.get(), &from);
}

void SideBySideAdapter::step(Server& server, const ww_event& event) {
    const auto step_change = [&] { change_.adapter.functions().step(server.change, &event); };
    if (server.base == nullptr) return step_change();
    call(server, step_change, [&] { step_base(server, event); });
}

// Gives the event to the old version. While timing is forgiven, a tick follows the changed version:
// if that did nothing, the old one skips the tick. If it acted, the old one gets further ticks,
// each at its next deadline, until it acts, too.
void SideBySideAdapter::step_base(Server& server, ww_event event) {
    // Enough for a library that counts ticks of 10 ms to reach any election timeout.
    constexpr int most_ticks = 1'000;
    call_.is_tick = event.kind == WW_TICK;
    const bool is_forgiven = current_turn_ == Turn::both_ignoring_timing && call_.is_tick;
    if (is_forgiven && call_.change.is_empty()) return;
    // Earlier extra ticks may have put the old version's clock ahead, and it must not go back.
    server.clock_us = std::max(server.clock_us, event.now_us);
    for (int ticks = 0; ticks < most_ticks; ++ticks) {
        event.now_us = server.clock_us;
        base_.adapter.functions().step(server.base, &event);
        const std::uint64_t deadline =
            poll_status(base_.adapter, server.base, *server.base_watcher).next_tick_us;
        const bool has_acted = !call_.base.is_empty();  // its watcher fills in `call_.base`
        const bool has_later_tick = deadline > server.clock_us;
        if (!is_forgiven || has_acted || !has_later_tick) return;
        server.clock_us = deadline;
    }
}

// Makes one call to both versions, and compares their actions, in any order, and their statuses. If
// they differ, it notes the call and throws, which ends the run. A crash counts as an action, so if
// both versions crash alike, the crash of the changed one is passed on.
void SideBySideAdapter::call(Server& server, const std::function<void()>& change,
                             const std::function<void()>& base) {
    current_turn_ = turn_();
    std::exception_ptr crash_of_change;
    // With `only_base`, this call has killed the worker in an earlier attempt, so the changed
    // version must not get it again.
    if (current_turn_ == Turn::only_base)
        call_.change.actions = {"crash: the process ends"};
    else
        crash_of_change = call_catching_crash(change, call_.change);
    // Polling lets the watcher write the status to `call_`.
    if (current_turn_ != Turn::only_base && !crash_of_change)
        poll_status(change_.adapter, server.change, *server.change_watcher);
    // The old version gets the state that the changed one got in this call. If the changed one
    // didn't ask for a state, the versions differ anyway.
    server.base_watcher->latest_state = std::exchange(server.change_watcher->latest_state, {});
    server.base_watcher->failed_calls = std::exchange(server.change_watcher->failed_calls, 0);
    const std::exception_ptr crash_of_base = call_catching_crash(base, call_.base);
    if (!crash_of_base) poll_status(base_.adapter, server.base, *server.base_watcher);

    // An answer has a status only if that has changed, so compare the latest one of each version.
    if (!call_.change.status.empty()) server.change_status = call_.change.status;
    if (!call_.base.status.empty()) server.base_status = call_.base.status;
    const std::vector<std::string>& change_actions = call_.change.actions;
    const std::vector<std::string>& base_actions = call_.base.actions;
    if (server.change_status == server.base_status &&
        std::ranges::is_permutation(change_actions, base_actions)) {
        if (crash_of_change) std::rethrow_exception(crash_of_change);
        return;
    }
    call_.change.status = server.change_status;
    call_.base.status = server.base_status;
    if (!difference_) difference_ = call_;
    throw raft::ConsensusFailure{"failure", "the versions differ"};
}

}  // namespace

inline auto fields_of(FirstDifference& difference) {
    return std::tie(difference.event, difference.lines, difference.sentence);
}

namespace {

constexpr std::size_t longest_line = 160;

// Returns the first few lines, indented, with `label` in front of the first one.
std::string with_label(std::string_view label, const std::vector<std::string>& lines) {
    constexpr std::size_t most_lines = 4;
    std::string text;
    for (std::size_t i = 0; i < std::min(lines.size(), most_lines + 1); ++i) {
        const bool is_rest = i == most_lines && lines.size() > most_lines + 1;
        text += fmt::format("{:<12} {}\n", i == 0 ? label : "",
                            is_rest ? fmt::format("and {} more", lines.size() - i)
                                    : cut_to(printable(lines[i]), longest_line));
    }
    return text;
}

// Puts a call that the versions answer differently into words: its input, the actions that both
// take, and those of only one version. `event` is the last event of the trace before the call.
FirstDifference describe_difference(ComparedCall call, const sim::Record& event) {
    // A status is listed like an action, because the versions may differ in nothing else.
    for (VersionAnswer* answer : {&call.change, &call.base})
        if (!answer->status.empty()) answer->actions.push_back(answer->status);
    std::vector<std::string> only_change =
        host::without_lines(call.change.actions, call.base.actions);
    std::vector<std::string> only_base =
        host::without_lines(call.base.actions, call.change.actions);
    const std::vector<std::string> both = host::without_lines(call.change.actions, only_change);
    for (std::vector<std::string>* actions : {&only_change, &only_base})
        if (actions->empty()) actions->emplace_back("nothing else");
    const std::string input =
        fmt::format("at {}, {} {}", time_with_six_decimals(event.time), name_of(call.server),
                    call.is_tick ? "gets a tick" : call.input);
    const auto in_one_line = [](const std::vector<std::string>& actions) {
        return cut_to(fmt::format("{}", fmt::join(actions, "; ")), 2 * longest_line);
    };
    return {event.seq,
            with_label("the call:", {input}) + with_label("both:", both) +
                with_label("the change:", only_change) + with_label("  it logs:", call.change.log) +
                with_label("the base:", only_base) + with_label("  it logs:", call.base.log),
            fmt::format("The first difference from the base: {}. The change: {}. The base: {}.",
                        input, in_one_line(only_change), in_one_line(only_base))};
}

// A counter that survives the crash of the worker that sets it. Its value is the size of a file in
// memory.
class CallCounter {
  public:
    std::uint64_t count() const {
        return static_cast<std::uint64_t>(::lseek(file_.file(), 0, SEEK_END));
    }
    void set(std::uint64_t calls) const {
        CHECK(::ftruncate(file_.file(), static_cast<off_t>(calls)) == 0, "cannot count the calls");
    }

  private:
    adapters::CapturedOutput file_;
};

class SideBySideRun {
  public:
    SideBySideRun(const scenarios::Scenario& scenario, const SimulationOptions& options)
        : scenario_(scenario), options_(options) {}

    struct DifferingCall {
        FirstDifference difference;
        std::uint64_t call = 0;  // counted from 1
        bool is_tick = false;
        Time time{};
    };

    // Returns the first call that the two versions answer differently, or nullopt. From the call
    // number `lenient_from` on, timers that merely fire at other times don't count. If the changed
    // version crashes the worker in a call, the run is repeated, and only the old one gets that
    // call.
    std::optional<DifferingCall> find(std::uint64_t lenient_from) {
        const workers::WorkerTask task = [&](const workers::Assignment& assignment) {
            return answer(lenient_from, assignment);
        };
        const workers::Assignment assignment{.seed = scenario_.setup.seed,
                                             .should_stop = host::is_grace_over};
        fatal_call_ = 0;  // none, because calls count from 1
        workers::Outcome outcome = workers::outcome_alone(task, assignment);
        if (outcome.death) {
            fatal_call_ = counter_.count();
            outcome = workers::outcome_alone(task, assignment);
        }
        if (outcome.death || outcome.answer.empty()) return std::nullopt;
        Reader reader(outcome.answer);
        auto difference = read_value<FirstDifference>(reader);
        // The run has ended at the differing call, so the counter has its number. The two values
        // are read in the order in which answer() wrote them.
        return DifferingCall{std::move(difference), counter_.count(), read_value<bool>(reader),
                             read_value<Time>(reader)};
    }

  private:
    // Runs in the worker: simulates the scenario with both versions side by side. Returns the first
    // difference as find() reads it, or no bytes if there is none.
    Bytes answer(std::uint64_t lenient_from, const workers::Assignment& assignment) const {
        sim::Trace trace;  // without one, adapters don't log
        std::uint64_t calls = 0;
        sim::Record event;
        // `twins` asks this before each call, to learn which versions get that call.
        const auto turn = [&] {
            event = trace.records.back();
            counter_.set(++calls);
            if (calls == fatal_call_) return SideBySideAdapter::Turn::only_base;
            return calls < lenient_from ? SideBySideAdapter::Turn::both
                                        : SideBySideAdapter::Turn::both_ignoring_timing;
        };
        // With a base, shared objects are loaded only in workers. This worker needs both versions.
        options_.guest->load();
        options_.base->load();
        SideBySideAdapter twins(options_.guest->raft(), options_.base->raft(), turn);
        scenarios::RunOptions with_twins = run_options(options_);
        with_twins.seed = scenario_.setup.seed;
        with_twins.trace = &trace;
        with_twins.is_interrupted = assignment.should_stop;
        with_twins.consensus = twins.factory();
        scenarios::run(scenario_, with_twins);
        if (!twins.difference()) return {};
        return serialized(describe_difference(*twins.difference(), event),
                          twins.difference()->is_tick, event.time);
    }

    const scenarios::Scenario& scenario_;
    const SimulationOptions& options_;
    CallCounter counter_;
    std::uint64_t fatal_call_ = 0;
};

}  // namespace

// Returns the first call before the failure that the two versions answer differently. If that is a
// tick, the change may only have moved a timeout. So a second run forgives such differences, and
// looks for a later one. If it finds none, the tick is the answer.
std::optional<FirstDifference> first_difference_in(const scenarios::Scenario& scenario,
                                                   const scenarios::RunResult& failed,
                                                   const SimulationOptions& options) {
    if (!options.base->raft().obstacle(scenario).empty()) return std::nullopt;
    // Each server of the comparison runs the change and the base, so none can run an old version.
    if (mixes_versions(scenario)) return std::nullopt;
    SideBySideRun run(scenario, options);
    const auto exact = run.find(/*lenient_from=*/UINT64_MAX);
    if (!exact) return std::nullopt;
    // A run goes on after its failure. A finding from a search's log has no time.
    const Time failure = failed.findings.empty() ? Time{} : earliest_finding(failed).at;
    const auto is_too_late = [failure](Time time) { return failure != Time{} && time > failure; };
    if (is_too_late(exact->time))
        return FirstDifference{.lines = "none before the failure\n", .sentence = ""};
    const auto later = exact->is_tick ? run.find(/*lenient_from=*/exact->call) : std::nullopt;
    return later && !is_too_late(later->time) ? later->difference : exact->difference;
}

}  // namespace whitewater::campaign
