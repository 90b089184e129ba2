// Has a function for each of the adapter and each of the harness.
#include "scenarios/failure/guest_tap.hpp"

#include <fmt/format.h>

#include <utility>

#include "scenarios/failure/guest_words.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

using PartKind = CallPart::Kind;

// ww_raft::start has no parameter for it.
GuestTap* current_tap = nullptr;

std::uint64_t hash_of_data(const ww_bytes& data) {
    return hash_text(as_text(raft::guest::view_of(data)));
}

}  // namespace

GuestTap::GuestTap(const raft::guest::Adapter& real, const CallTap& tap)
    : real_(real), tap_(tap), tapped_(tapped(real.functions())) {
    current_tap = this;
}

ww_raft GuestTap::tapped(ww_raft functions) {
    functions.struct_size = sizeof functions;
    functions.start = start;
    functions.step = step;
    functions.status = status;
    functions.crash = [](void* tapped) {
        const Server& server = *static_cast<Server*>(tapped);
        server.owner->real_.functions().crash(server.real_server);
    };
    if (functions.stacks != nullptr)
        functions.stacks = [](void* tapped) {
            const Server& server = *static_cast<Server*>(tapped);
            return server.owner->real_.functions().stacks(server.real_server);
        };
    return functions;
}

void* GuestTap::start(ww_harness* harness, const ww_start* from) {
    Server& server = current_tap->servers_.emplace_back();
    server.owner = current_tap;
    server.real_harness = harness;
    server.id = {from->id};
    server.first_members.assign(from->members, from->members + from->member_count);
    tap_actions(server);
    current_tap->tap_.tell(PartKind::call, server.id, start_words(*from));
    server.real_server = current_tap->real_.functions().start(&server, from);
    return server.real_server == nullptr ? nullptr : &server;
}

void GuestTap::step(void* tapped, const ww_event* event) {
    const Server& server = *static_cast<Server*>(tapped);
    GuestTap& owner = *server.owner;
    Message message;
    if (event->kind == WW_MESSAGE)
        message = owner.sent_[{event->peer, server.id.value, hash_of_data(event->data)}];
    owner.tap_.tell(PartKind::call, server.id, event_words(*event) + message.text, message.words);
    owner.real_.functions().step(server.real_server, event);
}

void GuestTap::status(void* tapped, ww_status* status) {
    Server& server = *static_cast<Server*>(tapped);
    server.owner->real_.functions().status(server.real_server, status);
    std::string words = status_words(*status, server.first_members);
    if (words == server.status) return;
    server.status = std::move(words);
    told(&server, PartKind::change, "status: " + server.status);
}

ww_harness* GuestTap::told(ww_harness* tapped, CallPart::Kind kind, std::string text) {
    const Server& server = *static_cast<Server*>(tapped);
    server.owner->tap_.tell(kind, server.id, std::move(text));
    return server.real_harness;
}

void GuestTap::send(ww_harness* tapped, const ww_message* given) {
    const Server& server = *static_cast<Server*>(tapped);
    const ww_message message = raft::guest::complete(*given);
    Message& sent = server.owner->sent_[{server.id.value, message.to, hash_of_data(message.data)}];
    sent = {sent_words(message), message.text == nullptr ? "" : message.text};
    const std::string when =
        message.after_save == 0 ? "" : fmt::format(" once save {} is on disk", message.after_save);
    server.owner->tap_.tell(PartKind::message, server.id,
                            fmt::format("send to n{}{}: {}", message.to, when, sent.text),
                            sent.words);
    server.real_harness->send(server.real_harness, given);
}

void GuestTap::tap_actions(ww_harness& harness) {
    using enum CallPart::Kind;
    harness.struct_size = sizeof harness;
    harness.send = send;
    harness.save = [](ww_harness* h, const ww_save* save) {
        h = told(h, change, save_words(raft::guest::complete(*save)));
        h->save(h, save);
    };
    harness.apply = [](ww_harness* h, std::uint64_t index, ww_bytes command) {
        const std::string entry = index == 0 ? "" : fmt::format(" entry {}", index);
        h = told(h, change, fmt::format("apply{}: {}", entry, command_words(command)));
        h->apply(h, index, command);
    };
    harness.refuse = [](ww_harness* h, std::uint64_t id, std::uint32_t leader) {
        const std::string hint = leader == 0 ? "" : fmt::format(", try n{}", leader);
        h = told(h, message, fmt::format("refuse request {}{}", id, hint));
        h->refuse(h, id, leader);
    };
    harness.serve_read = [](ww_harness* h, std::uint64_t id, std::uint64_t index) {
        h = told(h, change, fmt::format("serve read {} once entry {} is applied", id, index));
        h->serve_read(h, id, index);
    };
    harness.fail = [](ww_harness* h, const char* reason) {
        h = told(h, change, fmt::format("fail: {}", reason == nullptr ? "" : reason));
        h->fail(h, reason);
    };
    harness.take_snapshot = [](ww_harness* h, std::uint64_t index) {
        h = told(h, change, fmt::format("ask for a snapshot up to entry {}", index));
        h->take_snapshot(h, index);
    };
    harness.restore = [](ww_harness* h, std::uint64_t index, ww_bytes state) {
        h = told(h, change, fmt::format("restore the state of a snapshot up to entry {}", index));
        h->restore(h, index, state);
    };
    harness.report = [](ww_harness* h) {
        h = static_cast<Server*>(h)->real_harness;
        h->report(h);
    };
    harness.state = [](ww_harness* h, std::uint64_t index) {
        h = told(h, change, fmt::format("read the state for a snapshot up to entry {}", index));
        return h->state(h, index);
    };
    harness.log = [](ww_harness* h, const char* line) {
        h = told(h, remark, line == nullptr ? "" : line);
        h->log(h, line);
    };
    harness.leave = [](ww_harness* h) {
        h = told(h, change, "leave the cluster");
        h->leave(h);
    };
    harness.stall = [](ww_harness* h, std::uint64_t duration_us, const char* place) {
        h = told(h, change,
                 fmt::format("stall for {}us: {}", duration_us, place == nullptr ? "" : place));
        h->stall(h, duration_us, place);
    };
}

}  // namespace whitewater::scenarios
