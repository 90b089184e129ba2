// Passes each call to both versions, and compares the words for their actions.
#include "tools/whitewater/campaign/save/side_by_side.hpp"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <memory>
#include <utility>

#include "raft/interface/consensus.hpp"
#include "raft/guest/harness/guest.hpp"
#include "scenarios/run/setup/options.hpp"

namespace whitewater::tools {

using scenarios::CallPart;

namespace {

using raft::guest::CallWatcher;

// The functions of ww_raft are plain pointers without a context, so they need this global.
SideBySideAdapter* current_side_by_side = nullptr;

// Returns the server's status. The watcher records it in the version's VersionAnswer.
ww_status status_of(const raft::guest::Adapter& adapter, void* server, CallWatcher& watcher) {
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

}  // namespace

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
    options.reserve(values.size());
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
            status_of(base_.adapter, server.base, *server.base_watcher).next_tick_us;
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
    const Turn turn = current_turn_ = turn_();
    if (turn == Turn::only_change) return change();
    std::exception_ptr crash_of_change;
    // With `only_base`, this call has killed the worker in an earlier attempt, so the changed
    // version must not get it again.
    if (turn == Turn::only_base)
        call_.change.actions = {"crash: the process ends"};
    else
        crash_of_change = call_catching_crash(change, call_.change);
    // The result of status_of() isn't needed, because the watcher writes it to `call_`.
    if (turn != Turn::only_base && !crash_of_change)
        status_of(change_.adapter, server.change, *server.change_watcher);
    // The old version gets the state that the changed one got in this call. If the changed one
    // didn't ask for a state, the versions differ anyway.
    server.base_watcher->latest_state = std::exchange(server.change_watcher->latest_state, {});
    if (!call_catching_crash(base, call_.base))
        status_of(base_.adapter, server.base, *server.base_watcher);

    // An answer has a status only if that has changed, so compare the latest one of each version.
    if (!call_.change.status.empty()) server.change_status = call_.change.status;
    if (!call_.base.status.empty()) server.base_status = call_.base.status;
    const std::vector<std::string>& change_actions = call_.change.actions;
    const std::vector<std::string>& base_actions = call_.base.actions;
    if (server.change_status == server.base_status &&
        std::is_permutation(change_actions.begin(), change_actions.end(), base_actions.begin(),
                            base_actions.end())) {
        if (crash_of_change) std::rethrow_exception(crash_of_change);
        return;
    }
    call_.change.status = server.change_status;
    call_.base.status = server.base_status;
    if (!difference_) difference_ = call_;
    throw raft::ConsensusFailure{"failure", "the versions differ"};
}

}  // namespace whitewater::tools
