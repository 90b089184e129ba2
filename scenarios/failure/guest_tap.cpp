// An adapter that passes each call on to another one, and tells a CallTap about it.
#include <fmt/format.h>

#include <deque>
#include <map>
#include <memory>
#include <span>
#include <unordered_map>
#include <utility>

#include "scenarios/failure/call_tap.hpp"
#include "scenarios/failure/guest_words.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

using PartKind = CallPart::Kind;

struct GuestTap;

// One tapped server. The real adapter gets this object as its harness, and the real harness gets it
// as its server.
struct TappedServer : ww_harness {
    GuestTap* owner = nullptr;
    ww_harness* real_harness = nullptr;
    void* real_server = nullptr;
    NodeId id;
    std::vector<ww_member> first_members;
    // The paths of the files that it found at its start, by number.
    std::map<std::uint64_t, std::string> paths;
    std::string status;  // its latest status, as text
};

struct TappedMessage {
    std::string text;
    std::string words;
};

struct GuestTap {
    const ww_raft& real;
    CallTap::Listener listener;
    ww_bytes state{};  // the snapshot data that the current call has read
    // Every server that ever started. None is removed, because an adapter may keep a pointer to its
    // harness.
    std::deque<TappedServer> servers{};
    std::unordered_map<std::uint64_t, TappedMessage> sent{};  // by key_of_message()

    void tell(PartKind kind, NodeId node, std::string text, std::string words = {}) {
        if (kind == PartKind::call) state = {};
        listener({kind, node, 0, {}, std::move(text), std::move(words)});
    }
};

// The tap for the next server that starts. It is global because ww_raft::start has no context
// parameter.
GuestTap* current_tap = nullptr;

// Returns a key that finds a sent message again at its delivery. A receiver gets only the sender
// and the bytes, so the key hashes those and the receiver.
std::uint64_t key_of_message(std::uint32_t from, std::uint32_t to, const ww_bytes& data) {
    return hash_bytes(raft::guest::view_of(data), combine(combine(0, from), to));
}

// Reports an action of the server to the tap. Returns the real harness, which then performs it.
ww_harness* tell_action(ww_harness* tapped, CallPart::Kind kind, std::string text) {
    const TappedServer& server = *static_cast<TappedServer*>(tapped);
    server.owner->tell(kind, server.id, std::move(text));
    return server.real_harness;
}

void tapped_send(ww_harness* tapped, const ww_message* given) {
    const TappedServer& server = *static_cast<TappedServer*>(tapped);
    const ww_message message = raft::guest::complete(*given);
    TappedMessage& sent =
        server.owner->sent[key_of_message(server.id.value, message.to, message.data)];
    sent = {sent_words(message), or_empty(message.text)};
    const std::string when =
        message.after_save == 0 ? "" : fmt::format(" once save {} is on disk", message.after_save);
    server.owner->tell(PartKind::message, server.id,
                       fmt::format("send to n{}{}: {}", message.to, when, sent.text), sent.words);
    server.real_harness->send(server.real_harness, given);
}

void tell_status(TappedServer& server, const ww_status& status) {
    std::string words = status_words(status, server.first_members);
    if (words == server.status) return;
    server.status = std::move(words);
    tell_action(&server, PartKind::change, "status: " + server.status);
}

void tapped_report_status(ww_harness* tapped, const ww_status* status) {
    TappedServer& server = *static_cast<TappedServer*>(tapped);
    tell_status(server, raft::guest::complete(*status));
    server.real_harness->report_status(server.real_harness, status);
}

void tap_actions(ww_harness& harness) {
    using enum CallPart::Kind;
    harness.struct_size = sizeof harness;
    harness.send = tapped_send;
    harness.report_status = tapped_report_status;
    harness.save = [](ww_harness* h, const ww_save* save) {
        h = tell_action(h, change, save_words(raft::guest::complete(*save)));
        h->save(h, save);
    };
    harness.apply = [](ww_harness* h, std::uint64_t index, ww_bytes command) {
        const std::string entry = index == 0 ? "" : fmt::format(" entry {}", index);
        h = tell_action(h, change, fmt::format("apply{}: {}", entry, command_words(command)));
        h->apply(h, index, command);
    };
    harness.refuse = [](ww_harness* h, std::uint64_t id, std::uint32_t leader) {
        const std::string hint = leader == 0 ? "" : fmt::format(", try n{}", leader);
        h = tell_action(h, message, fmt::format("refuse request {}{}", id, hint));
        h->refuse(h, id, leader);
    };
    harness.serve_read = [](ww_harness* h, std::uint64_t id, std::uint64_t index) {
        h = tell_action(h, change,
                        fmt::format("serve read {} once entry {} is applied", id, index));
        h->serve_read(h, id, index);
    };
    harness.fail = [](ww_harness* h, const char* reason) {
        h = tell_action(h, change, fmt::format("fail: {}", or_empty(reason)));
        h->fail(h, reason);
    };
    harness.crashed = [](ww_harness* h, const ww_crash* crash) {
        h = tell_action(h, change, crash_words(raft::guest::complete(*crash)));
        h->crashed(h, crash);
    };
    harness.take_snapshot = [](ww_harness* h, std::uint64_t index) {
        h = tell_action(h, change, fmt::format("ask for a snapshot up to entry {}", index));
        h->take_snapshot(h, index);
    };
    harness.restore = [](ww_harness* h, std::uint64_t index, ww_bytes state) {
        h = tell_action(h, change,
                        fmt::format("restore the state of a snapshot up to entry {}", index));
        h->restore(h, index, state);
    };
    harness.report = [](ww_harness* h) {
        h = static_cast<TappedServer*>(h)->real_harness;
        h->report(h);
    };
    harness.state = [](ww_harness* h, std::uint64_t index) {
        GuestTap& owner = *static_cast<TappedServer*>(h)->owner;
        h = tell_action(h, change,
                        fmt::format("read the state for a snapshot up to entry {}", index));
        return owner.state = h->state(h, index);
    };
    harness.log = [](ww_harness* h, const char* line) {
        h = tell_action(h, remark, or_empty(line));
        h->log(h, line);
    };
    harness.leave = [](ww_harness* h) {
        h = tell_action(h, change, "leave the cluster");
        h->leave(h);
    };
    harness.stall = [](ww_harness* h, std::uint64_t duration_us, const char* place) {
        h = tell_action(h, change, fmt::format("stall for {}us: {}", duration_us, or_empty(place)));
        h->stall(h, duration_us, place);
    };
}

template <auto function, class... Arguments>
void forward_to_harness(ww_harness* tapped, Arguments... arguments) {
    ww_harness* real = static_cast<TappedServer*>(tapped)->real_harness;
    (real->*function)(real, arguments...);
}

void tap_files(ww_harness& harness) {
    using enum CallPart::Kind;
    harness.change_file = [](ww_harness* h, const ww_file_change* made) {
        const ww_file_change whole = raft::guest::complete(*made);
        h = tell_action(h, change,
                        file_words(whole, static_cast<TappedServer*>(h)->paths[whole.file]));
        h->change_file(h, made);
    };
    harness.recovered = [](ww_harness* h, const ww_save* found) {
        ww_save state = raft::guest::complete(*found);
        // An empty log must not read as a truncation.
        if (state.entry_count == 0) state.first_index = 0;
        h = tell_action(h, change, store_words("recover", state));
        h->recovered(h, found);
    };
    harness.intend = [](ww_harness* h, const ww_save* save) {
        h = tell_action(h, change, store_words("intend change", raft::guest::complete(*save)));
        h->intend(h, save);
    };
    harness.settle = [](ww_harness* h, std::uint64_t id, const char* error) {
        h = tell_action(h, change,
                        error == nullptr ? fmt::format("promise change {}", id)
                                         : fmt::format("give up change {}: {}", id, error));
        h->settle(h, id, error);
    };
    harness.halt = [](ww_harness* h, const char* reason) {
        h = tell_action(h, change, fmt::format("halt: {}", or_empty(reason)));
        h->halt(h, reason);
    };
    harness.loaded = forward_to_harness<&ww_harness::loaded>;
    harness.unobservable = forward_to_harness<&ww_harness::unobservable>;
    harness.warn = forward_to_harness<&ww_harness::warn>;
}

void tap_own_state(ww_harness& harness) {
    harness.answer = [](ww_harness* h, const ww_answer* given) {
        h = tell_action(h, PartKind::change, own_answer_words(raft::guest::complete(*given)));
        h->answer(h, given);
    };
    harness.observe = [](ww_harness* h, const ww_observation* seen) {
        h = tell_action(h, PartKind::change, observation_words(raft::guest::complete(*seen)));
        h->observe(h, seen);
    };
}

void* tapped_start(ww_harness* harness, const ww_start* from) {
    TappedServer& server = current_tap->servers.emplace_back();
    server.owner = current_tap;
    server.real_harness = harness;
    server.id = {from->id};
    server.first_members.assign(from->members, from->members + from->member_count);
    for (const ww_file& each : std::span(from->files, from->file_count))
        server.paths[each.number] = each.path;
    tap_actions(server);
    tap_files(server);
    tap_own_state(server);
    current_tap->tell(PartKind::call, server.id, start_words(*from));
    server.real_server = current_tap->real.start(&server, from);
    return server.real_server == nullptr ? nullptr : &server;
}

void tapped_step(void* tapped, const ww_event* event) {
    const TappedServer& server = *static_cast<TappedServer*>(tapped);
    GuestTap& owner = *server.owner;
    TappedMessage message;
    if (event->kind == WW_MESSAGE || event->kind == WW_STREAM_WRITE)
        message = owner.sent[key_of_message(event->peer, server.id.value, event->data)];
    owner.tell(PartKind::call, server.id, event_words(*event) + message.text, message.words);
    owner.real.step(server.real_server, event);
}

void tapped_status(void* tapped, ww_status* status) {
    TappedServer& server = *static_cast<TappedServer*>(tapped);
    server.owner->real.status(server.real_server, status);
    tell_status(server, *status);
}

ww_raft tapped_functions(ww_raft functions) {
    functions.struct_size = sizeof functions;
    functions.start = tapped_start;
    functions.step = tapped_step;
    functions.status = tapped_status;
    functions.crash = [](void* tapped) {
        const TappedServer& server = *static_cast<TappedServer*>(tapped);
        server.owner->real.crash(server.real_server);
    };
    if (functions.stacks != nullptr)
        functions.stacks = [](void* tapped) {
            const TappedServer& server = *static_cast<TappedServer*>(tapped);
            return server.owner->real.stacks(server.real_server);
        };
    return functions;
}

}  // namespace

TappedAdapter tap_adapter(const ww_raft& real, CallTap::Listener listener) {
    const auto owner = std::make_shared<GuestTap>(GuestTap{real, std::move(listener)});
    current_tap = owner.get();
    return {tapped_functions(real),
            [owner](ww_harness* harness, const ww_start* from) {
                current_tap = owner.get();
                return tapped_start(harness, from);
            },
            [owner] { return owner->state; }};
}

kv::ConsensusFactory tapped_guest(const GuestRaft& guest, const CallTap& tap) {
    const TappedAdapter adapter = tap_adapter(
        guest.adapter().functions(),
        [&tap](const CallPart& part) { tap.tell(part.kind, part.node, part.text, part.words); });
    const auto raft = std::make_shared<GuestRaft>(adapter.functions);
    return [adapter, raft, create = raft->factory()](const raft::Settings& settings) {
        return create(settings);
    };
}

}  // namespace whitewater::scenarios
