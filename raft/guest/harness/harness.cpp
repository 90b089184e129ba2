// Implements the C functions that an adapter calls, enforces their limits, and reports their
// failures.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <new>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "raft/guest/harness/actions.hpp"
#include "raft/guest/harness/guest.hpp"
#include "raft/guest/own_files/own_store.hpp"
#include "raft/guest/own_state/own_state.hpp"
#include "sim/base/check.hpp"
#include "sim/base/check_failure.hpp"

namespace whitewater::raft::guest {

namespace {

WorkSize demand_of(const ww_save& save) {
    WorkSize demand;
    const std::uint64_t entries = save.first_index == 0 ? 0 : save.entry_count;
    demand.add(entries, save.snapshot.index == 0 ? 0 : save.snapshot.state.size);
    demand.add(save.key_count, save.snapshot.index == 0 ? 0 : save.snapshot.metadata.size);
    demand.add(save.snapshot_member_count, 0);
    if (demand.actions > most_actions) return demand;
    for (std::size_t i = 0; i < entries; ++i) demand.add(0, save.entries[i].data.size);
    for (std::size_t i = 0; i < save.key_count; ++i) {
        demand.add(0, save.keys[i].key.size);
        demand.add(0, save.keys[i].value.size);
    }
    return demand;
}

// Counts the work, and returns false if the call has exceeded its limit of actions or bytes. An
// adapter that goes on to twice as much is probably in an endless loop. Only an exception can end
// that, even if it may crash the adapter.
bool admit(WorkSize demand, Context& context) {
    WorkSize& sum = context.call.demand;
    const bool is_endless = sum.actions > 2 * most_actions || sum.bytes > 2 * most_bytes;
    if (is_endless && context.failure) throw ConsensusFailure(*context.failure);
    sum.add(demand.actions, demand.bytes);
    if (sum.actions <= most_actions && sum.bytes <= most_bytes) return true;
    // Only the first failure is kept, so skip the formatting of another.
    if (context.failure) return false;
    const bool is_count = sum.actions > most_actions;
    context.fail(
        "too much", is_count ? "actions" : "bytes",
        fmt::format("one call of the adapter exceeds the limit of {}; look for an endless loop or "
                    "a wrong size, or spread the work over several calls",
                    is_count ? fmt::format("{} actions", most_actions)
                             : fmt::format("{} MiB", most_bytes >> 20)));
    return false;
}

OwnStore& own_store(SaveStore& store) {
    auto* own = dynamic_cast<OwnStore*>(&store);
    CHECK(own != nullptr, "the server has no files; see WW_SUPPORTS_FILES");
    return *own;
}

void require_our_state_machine(const Context& context) {
    CHECK(!context.has_own_state(),
          "with WW_OWN_STATE, call answer(), and report the applied index in the status");
}

// Tells the watcher, if there is one, of an adapter's call of `function`, and then runs `Body`.
template <auto function, class Body, class Result, class... Arguments>
Result watch_and_run(ww_harness* harness, Arguments... arguments) {
    if (CallWatcher* watcher = static_cast<Harness*>(harness)->watcher)
        (watcher->*function)(watcher, arguments...);
    return Body{}(harness, arguments...);
}

}  // namespace

bool has_all_functions(const ww_harness& harness) {
    std::array<decltype(ww_harness::leave), harness_function_count> functions{};
    // NOLINTNEXTLINE(bugprone-bitwise-pointer-cast): the functions differ in their types
    std::memcpy(functions.data(), &harness.save, sizeof functions);
    return !std::ranges::contains(functions, nullptr);
}

// Sets a function of ww_harness. `Body` is a lambda without captures, with the same parameters.
template <auto function, class Body>
void Harness::receive(Body /*body*/) {
    this->*function = watch_and_run<function, Body>;
}

// Calls `act` with the guest. No exception may pass through the adapter, so a failure is kept until
// the call returns. After a failure or leave(), the rest of the call has no effect.
template <class Act>
void Harness::perform(ww_harness* harness, const char* function, WorkSize demand, Act act) {
    auto& ours = *static_cast<Harness*>(harness);
    Context& context = *ours.owner.context_;
    // status() may crash, too, or make a call that isn't simulated.
    const std::string_view name = function;
    if (!ours.is_in_call && name != "crashed" && name != "unobservable")
        return context.fail("adapter", "outside_of_call",
                            fmt::format("{}() was called outside of start() and step()", function));
    if (!admit(demand, context) || context.failure) return;
    // After leave(), only file changes still count. Another thread may still write to the real
    // folder, and that must not look like an unreported change.
    if (context.call.leaves && std::string_view(function) != "change_file") return;
    try {
        act(ours.owner);
    } catch (const ConsensusFailure& failure) {
        context.failure = failure;
    } catch (const CheckFailure& failure) {
        // The adapter's author needs the rule, but not the source text that checks it.
        const std::string& rule = failure.sentence();
        const std::size_t end = rule.rfind(" [" + failure.condition() + "]");
        context.fail("adapter", "bad_argument",
                     fmt::format("{}(): {}", function, rule.substr(0, end)));
    } catch (const std::bad_alloc&) {
        context.fail("too much", "memory",
                     fmt::format("there is not enough memory for {}(); allow more, or let the "
                                 "server do less in one call",
                                 function));
    }
}

// Sets the functions of whitewater.h. Each passes its action through perform(), which enforces the
// limits, and keeps exceptions away from the adapter.
Harness::Harness(Guest& owning_guest) : ww_harness{}, owner(owning_guest) {
    struct_size = sizeof(ww_harness);
    receive<&ww_harness::save>([](ww_harness* harness, const ww_save* given) {
        const ww_save whole = complete(*given);
        perform(harness, "save", demand_of(whole),
                [&](Guest& guest) { guest.store_->save(whole); });
    });
    receive<&ww_harness::send>([](ww_harness* harness, const ww_message* given) {
        ww_message whole = complete(*given);
        if (whole.kind == WW_FETCH) whole.accepted = WW_ACCEPTED;
        WorkSize demand;
        demand.add(0, whole.data.size);
        if (whole.text != nullptr) demand.add(0, std::strlen(whole.text));
        perform(harness, "send", demand, [&](Guest& guest) { guest.recorder_->send(whole); });
    });
    receive<&ww_harness::apply>([](ww_harness* harness, std::uint64_t index, ww_bytes command) {
        perform(harness, "apply", {.bytes = command.size}, [&](Guest& guest) {
            require_our_state_machine(*guest.context_);
            guest.applier_->apply(index, view_of(command));
        });
    });
    receive<&ww_harness::refuse>([](ww_harness* harness, std::uint64_t id, std::uint32_t leader) {
        perform(harness, "refuse", {},
                [&](Guest& guest) { guest.recorder_->refuse(id, {leader}); });
    });
    receive<&ww_harness::serve_read>(
        [](ww_harness* harness, std::uint64_t id, std::uint64_t index) {
            perform(harness, "serve_read", {}, [&](Guest& guest) {
                require_our_state_machine(*guest.context_);
                guest.recorder_->serve_read(id, {index});
            });
        });
    receive<&ww_harness::fail>([](ww_harness* harness, const char* reason) {
        const char* why = reason == nullptr ? "it gave no reason" : reason;
        perform(harness, "fail", {},
                [&](Guest& guest) { guest.context_->fail({0, "", why, nullptr, 0}); });
    });
    receive<&ww_harness::take_snapshot>([](ww_harness* harness, std::uint64_t index) {
        perform(harness, "take_snapshot", {}, [&](Guest& guest) {
            if (!guest.context_->adapter.supports(WW_SUPPORTS_SNAPSHOTS))
                guest.context_->fail("adapter", "no_snapshots",
                                     "take_snapshot() needs WW_SUPPORTS_SNAPSHOTS");
            guest.applier_->take_snapshot({index});
        });
    });
    receive<&ww_harness::restore>([](ww_harness* harness, std::uint64_t index, ww_bytes given) {
        perform(harness, "restore", {.bytes = given.size}, [&](Guest& guest) {
            require_our_state_machine(*guest.context_);
            guest.applier_->restore({index}, view_of(given));
        });
    });
    add_later_functions();
    add_functions_for_files();
    add_functions_for_state_machines();
    CHECK(has_all_functions(*this), "the harness lacks a function of whitewater.h");
}

// Sets the callbacks that were added after version 1 of whitewater.h.
void Harness::add_later_functions() {
    using When = ActionRecorder::When;
    receive<&ww_harness::report>([](ww_harness* harness) {
        perform(harness, "report", {}, [](Guest& guest) {
            if (guest.context_->server != nullptr) guest.recorder_->report(When::within_call);
        });
    });
    receive<&ww_harness::report_status>([](ww_harness* harness, const ww_status* given) {
        perform(harness, "report_status", {}, [&](Guest& guest) {
            guest.recorder_->report_status(complete(*given), When::within_call);
        });
    });
    receive<&ww_harness::state>([](ww_harness* harness, std::uint64_t index) {
        ByteView found;
        perform(harness, "state", {}, [&](Guest& guest) {
            require_our_state_machine(*guest.context_);
            found = guest.applier_->state_at({index});
        });
        if (CallWatcher* listening = static_cast<Harness*>(harness)->watcher)
            listening->latest_state = bytes_of(found);
        return bytes_of(found);
    });
    receive<&ww_harness::log>([](ww_harness* harness, const char* line) {
        const auto& ours = *static_cast<Harness*>(harness);
        Context& context = *ours.owner.context_;
        if (line == nullptr || !ours.is_in_call || !admit({.bytes = std::strlen(line)}, context))
            return;
        context.note(line);
        if (std::string_view(line).starts_with(injected_fault_prefix))
            context.note_fault(line + injected_fault_prefix.size());
    });
    receive<&ww_harness::leave>([](ww_harness* harness) {
        perform(harness, "leave", {}, [](Guest& guest) {
            const bool stays = guest.context_->stays_member || guest.context_->is_forcing_tool();
            guest.context_->note(stays ? "it has shut down" : "it leaves the cluster");
            guest.context_->call.leaves = true;
        });
    });
    receive<&ww_harness::crashed>([](ww_harness* harness, const ww_crash* given) {
        perform(harness, "crashed", {},
                [&](Guest& guest) { guest.context_->fail(complete(*given)); });
    });
    receive<&ww_harness::formed>([](ww_harness* harness) {
        perform(harness, "formed", {}, [](Guest& guest) {
            CHECK(guest.context_->adapter.supports(WW_FORMS_CLUSTER), "declare WW_FORMS_CLUSTER");
            if (!std::exchange(guest.context_->has_formed, true))
                guest.context_->note("it has seen the cluster form");
        });
    });
    receive<&ww_harness::stall>(
        [](ww_harness* harness, std::uint64_t duration_us, const char* given) {
            const std::string_view place = given == nullptr ? "" : given;
            perform(harness, "stall", {.bytes = place.size()},
                    [&](Guest& guest) { guest.recorder_->stall(duration_us, place); });
        });
}

// Sets the callbacks through which a library with its own storage code reports its file calls and
// saves, and those for warnings and for calls that can't be simulated.
void Harness::add_functions_for_files() {
    receive<&ww_harness::change_file>([](ww_harness* harness, const ww_file_change* given) {
        const ww_file_change whole = complete(*given);
        perform(harness, "change_file", {.bytes = whole.data.size},
                [&](Guest& guest) { own_store(*guest.store_).change_file(whole); });
    });
    receive<&ww_harness::recovered>([](ww_harness* harness, const ww_save* given) {
        const ww_save whole = complete(*given);
        perform(harness, "recovered", demand_of(whole), [&](Guest& guest) {
            own_store(*guest.store_).recovered(guest.store_->checked(whole));
        });
    });
    receive<&ww_harness::intend>([](ww_harness* harness, const ww_save* given) {
        const ww_save whole = complete(*given);
        perform(harness, "intend", demand_of(whole), [&](Guest& guest) {
            own_store(*guest.store_).intend(guest.store_->checked(whole));
        });
    });
    receive<&ww_harness::settle>([](ww_harness* harness, std::uint64_t id, const char* error) {
        perform(harness, "settle", {},
                [&](Guest& guest) { own_store(*guest.store_).settle(id, error); });
    });
    receive<&ww_harness::loaded>(
        [](ww_harness* harness, std::uint64_t index, const ww_entry* entry, const char* error) {
            perform(harness, "loaded", {},
                    [&](Guest& guest) { own_store(*guest.store_).loaded(index, entry, error); });
        });
    receive<&ww_harness::halt>([](ww_harness* harness, const char* reason) {
        perform(harness, "halt", {},
                [&](Guest& guest) { guest.store_->halt(text_or_empty(reason)); });
    });
    receive<&ww_harness::unobservable>([](ww_harness* harness, const char* sentence) {
        perform(harness, "unobservable", {}, [&](Guest& guest) {
            guest.context_->fail("adapter", "unobservable_call", text_or_empty(sentence));
        });
    });
    receive<&ww_harness::warn>([](ww_harness* harness, const char* sentence) {
        perform(harness, "warn", {}, [&](Guest& guest) {
            guest.context_->effects->add_rare().notices.push_back(
                {Notice::Kind::warning, text_or_empty(sentence)});
        });
    });
}

void Harness::add_functions_for_state_machines() {
    receive<&ww_harness::answer>([](ww_harness* harness, const ww_answer* given) {
        const ww_answer whole = complete(*given);
        perform(harness, "answer", {.bytes = whole.value.size},
                [&](Guest& guest) { record_answer(*guest.context_, whole); });
    });
    receive<&ww_harness::observe>([](ww_harness* harness, const ww_observation* given) {
        const ww_observation whole = complete(*given);
        perform(harness, "observe", {.bytes = whole.data.size},
                [&](Guest& guest) { record_observation(*guest.context_, whole); });
    });
    receive<&ww_harness::machine_fails>([](ww_harness* harness, std::uint32_t call) {
        std::uint32_t fails = 0;
        perform(harness, "machine_fails", {}, [&](Guest& guest) {
            fails = guest.context_->machine_fails(call) ? 1 : 0;
            if (fails != 0 && call == WW_SNAPSHOT) guest.applier_->snapshot_failed();
        });
        CallWatcher* listening = static_cast<Harness*>(harness)->watcher;
        if (listening != nullptr && fails != 0) listening->failed_calls |= call;
        return fails;
    });
}

}  // namespace whitewater::raft::guest
