// The C functions that an adapter calls: their limits, and how their failures reach the run.
#include <fmt/format.h>

#include <cstring>
#include <new>
#include <utility>

#include "raft/guest/files/own_store.hpp"
#include "raft/guest/guest.hpp"
#include "sim/base/check.hpp"
#include "sim/base/check_failure.hpp"

namespace whitewater::raft::guest {

namespace {

std::string text_or_empty(const char* given) {
    return given == nullptr ? "" : given;
}

Demand demand_of(const ww_save& save) {
    Demand demand;
    const std::uint64_t entries = save.first_index == 0 ? 0 : save.entry_count;
    demand.add(entries, save.snapshot.index == 0 ? 0 : save.snapshot.state.size);
    demand.add(save.key_count, save.snapshot.index == 0 ? 0 : save.snapshot.metadata.size);
    if (demand.actions > most_actions) return demand;
    for (std::size_t i = 0; i < entries; ++i) demand.add(0, save.entries[i].data.size);
    for (std::size_t i = 0; i < save.key_count; ++i) {
        demand.add(0, save.keys[i].key.size);
        demand.add(0, save.keys[i].value.size);
    }
    return demand;
}

}  // namespace

// Calls `act` with the guest. No exception may pass through the adapter, so a failure is kept until
// the call returns. After a failure or leave(), the rest of the call has no effect.
template <class Act>
void Guest::perform(ww_harness* harness, const char* function, Demand demand, Act act) {
    auto& ours = *static_cast<Harness*>(harness);
    Guest& guest = ours.owner;
    if (!ours.is_in_call)
        return guest.fail("adapter", "outside_of_call",
                          fmt::format("{}() was called outside of start() and step()", function));
    if (!guest.admit(demand) || guest.failure_) return;
    // Another thread may still write to the real folder, which must not pass for an unreported
    // change.
    if (guest.call_.leaves && std::string_view(function) != "change_file") return;
    try {
        act(guest);
    } catch (const ConsensusFailure& failure) {
        guest.failure_ = failure;
    } catch (const CheckFailure& failure) {
        guest.fail("adapter", "bad_argument", fmt::format("{}(): {}", function, failure.what()));
    } catch (const std::bad_alloc&) {
        guest.fail("too much", "memory",
                   fmt::format("there is not enough memory for {}(); allow more, or let the "
                               "server do less in one call",
                               function));
    }
}

// Returns false if the call is beyond its limits. An adapter that goes on to twice as much is
// probably in an endless loop. Only an exception can end that, even if it may crash the adapter.
bool Guest::admit(Demand demand) {
    Demand& sum = call_.demand;
    const bool is_endless = sum.actions > 2 * most_actions || sum.bytes > 2 * most_bytes;
    if (is_endless && failure_) throw ConsensusFailure(*failure_);
    sum.add(demand.actions, demand.bytes);
    if (sum.actions <= most_actions && sum.bytes <= most_bytes) return true;
    if (failure_) return false;
    const bool is_count = sum.actions > most_actions;
    fail("too much", is_count ? "actions" : "bytes",
         fmt::format("one call of the adapter exceeds the limit of {}; look for an endless loop or "
                     "a wrong size, or spread the work over several calls",
                     is_count ? fmt::format("{} actions", most_actions)
                              : fmt::format("{} MiB", most_bytes >> 20)));
    return false;
}

Harness::Harness(Guest& guest) : ww_harness{}, owner(guest) {
    struct_size = sizeof(ww_harness);
    save = [](ww_harness* h, const ww_save* given) {
        const ww_save whole = complete(*given);
        Guest::perform(h, "save", demand_of(whole), [&](Guest& g) { g.save(whole); });
    };
    send = [](ww_harness* h, const ww_message* given) {
        ww_message whole = complete(*given);
        if (whole.kind == WW_FETCH) whole.accepted = WW_ACCEPTED;
        Demand demand;
        demand.add(0, whole.data.size);
        if (whole.text != nullptr) demand.add(0, std::strlen(whole.text));
        Guest::perform(h, "send", demand, [&](Guest& g) { g.send(whole); });
    };
    apply = [](ww_harness* h, std::uint64_t index, ww_bytes command) {
        Guest::perform(h, "apply", {.bytes = command.size},
                       [&](Guest& g) { g.with_our_state().apply(index, view_of(command)); });
    };
    refuse = [](ww_harness* h, std::uint64_t id, std::uint32_t leader) {
        Guest::perform(h, "refuse", {}, [&](Guest& g) { g.refuse(id, {leader}); });
    };
    serve_read = [](ww_harness* h, std::uint64_t id, std::uint64_t index) {
        Guest::perform(h, "serve_read", {},
                       [&](Guest& g) { g.with_our_state().serve_read(id, {index}); });
    };
    fail = [](ww_harness* h, const char* reason) {
        const char* why = reason == nullptr ? "it gave no reason" : reason;
        Guest::perform(h, "fail", {}, [&](Guest& g) { g.fail({0, "", why, nullptr, 0}); });
    };
    take_snapshot = [](ww_harness* h, std::uint64_t index) {
        Guest::perform(h, "take_snapshot", {}, [&](Guest& g) {
            if (!g.adapter_.supports(WW_SUPPORTS_SNAPSHOTS))
                g.fail("adapter", "no_snapshots", "take_snapshot() needs WW_SUPPORTS_SNAPSHOTS");
            g.wanted_ = {index};
        });
    };
    restore = [](ww_harness* h, std::uint64_t index, ww_bytes given) {
        Guest::perform(h, "restore", {.bytes = given.size},
                       [&](Guest& g) { g.with_our_state().restore({index}, view_of(given)); });
    };
    add_later_functions();
    add_functions_for_files();
    add_functions_for_own_state();
}

// Sets those that came after version 1 of the header.
void Harness::add_later_functions() {
    report = [](ww_harness* h) {
        Guest::perform(h, "report", {}, [](Guest& g) {
            if (g.server_ != nullptr) g.report();
        });
    };
    report_status = [](ww_harness* h, const ww_status* given) {
        Guest::perform(h, "report_status", {}, [&](Guest& g) { g.report(complete(*given)); });
    };
    state = [](ww_harness* h, std::uint64_t index) {
        ByteView found;
        Guest::perform(h, "state", {},
                       [&](Guest& g) { found = g.with_our_state().state_at({index}); });
        return bytes_of(found);
    };
    log = [](ww_harness* h, const char* line) {
        Guest& g = static_cast<Harness*>(h)->owner;
        if (line != nullptr && g.harness_->is_in_call && g.admit({.bytes = std::strlen(line)}))
            g.note(line);
    };
    leave = [](ww_harness* h) {
        Guest::perform(h, "leave", {}, [](Guest& g) {
            g.note(g.stays_member_ ? "it has shut down" : "it leaves the cluster");
            g.call_.leaves = true;
        });
    };
    crashed = [](ww_harness* h, const ww_crash* given) {
        Guest::perform(h, "crashed", {}, [&](Guest& g) { g.fail(complete(*given)); });
    };
    formed = [](ww_harness* h) {
        Guest::perform(h, "formed", {}, [](Guest& g) {
            CHECK(g.adapter_.supports(WW_FORMS_CLUSTER), "declare WW_FORMS_CLUSTER");
            if (!std::exchange(g.has_formed_, true)) g.note("it has seen the cluster form");
        });
    };
    stall = [](ww_harness* h, std::uint64_t duration_us, const char* given) {
        const std::string_view place = given == nullptr ? "" : given;
        Guest::perform(h, "stall", {.bytes = place.size()},
                       [&](Guest& g) { g.stall(duration_us, place); });
    };
}

void Harness::add_functions_for_files() {
    change_file = [](ww_harness* h, const ww_file_change* given) {
        const ww_file_change whole = complete(*given);
        Guest::perform(h, "change_file", {.bytes = whole.data.size},
                       [&](Guest& g) { g.own_store().change_file(whole); });
    };
    recovered = [](ww_harness* h, const ww_save* given) {
        const ww_save whole = complete(*given);
        Guest::perform(h, "recovered", demand_of(whole),
                       [&](Guest& g) { g.own_store().recovered(g.checked(whole)); });
    };
    intend = [](ww_harness* h, const ww_save* given) {
        const ww_save whole = complete(*given);
        Guest::perform(h, "intend", demand_of(whole),
                       [&](Guest& g) { g.own_store().intend(g.checked(whole)); });
    };
    settle = [](ww_harness* h, std::uint64_t id, const char* error) {
        Guest::perform(h, "settle", {}, [&](Guest& g) { g.own_store().settle(id, error); });
    };
    loaded = [](ww_harness* h, std::uint64_t index, const ww_entry* entry, const char* error) {
        Guest::perform(h, "loaded", {},
                       [&](Guest& g) { g.own_store().loaded(index, entry, error); });
    };
    halt = [](ww_harness* h, const char* reason) {
        Guest::perform(h, "halt", {}, [&](Guest& g) { g.own_store().halt(text_or_empty(reason)); });
    };
    unobservable = [](ww_harness* h, const char* sentence) {
        Guest::perform(h, "unobservable", {}, [&](Guest& g) {
            g.fail("adapter", "unobservable_call", text_or_empty(sentence));
        });
    };
    warn = [](ww_harness* h, const char* sentence) {
        Guest::perform(h, "warn", {}, [&](Guest& g) {
            g.effects_->notices.push_back({Notice::Kind::warning, text_or_empty(sentence)});
        });
    };
}

void Harness::add_functions_for_own_state() {
    answer = [](ww_harness* h, const ww_answer* given) {
        const ww_answer whole = complete(*given);
        Guest::perform(h, "answer", {.bytes = whole.value.size},
                       [&](Guest& g) { g.answer(whole); });
    };
    observe = [](ww_harness* h, const ww_observation* given) {
        const ww_observation whole = complete(*given);
        Guest::perform(h, "observe", {.bytes = whole.data.size},
                       [&](Guest& g) { g.observe(whole); });
    };
}

void Guest::fail(std::string name, std::string variant, std::string sentence) {
    if (failure_) return;
    failure_ = ConsensusFailure{std::move(name),
                                fmt::format("{}: {}", name_of(settings_.self), std::move(sentence)),
                                "", std::move(variant), settings_.self};
}

void Guest::fail(const ww_crash& crash) {
    const std::string kind = text_or_empty(crash.kind);
    const std::string message = text_or_empty(crash.message);
    fail("failure", "reported", kind + (kind.empty() || message.empty() ? "" : ": ") + message);
    failure_->relation = message;
    failure_->kind = kind;
    if (crash.frames == nullptr) return;
    for (const char* frame : std::span(crash.frames, crash.frame_count))
        failure_->frames.push_back(text_or_empty(frame));
}

}  // namespace whitewater::raft::guest
