// The functions that an adapter calls. They record its actions.
#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <new>
#include <utility>

#include "raft/guest/guest.hpp"
#include "sim/base/check.hpp"
#include "sim/base/check_failure.hpp"

namespace whitewater::raft::guest {

namespace {

// In the order of WW_OTHER_MESSAGE, WW_REQUEST_VOTE, ...
constexpr MessageKind message_kinds[] = {
    MessageKind::other,
    MessageKind::request_vote,
    MessageKind::request_vote_reply,
    MessageKind::pre_vote,
    MessageKind::pre_vote_reply,
    MessageKind::append_entries,
    MessageKind::append_entries_reply,
    MessageKind::install_snapshot,
    MessageKind::install_snapshot_reply,
    MessageKind::timeout_now,
    MessageKind::other,
    MessageKind::append_entries_reply,
};

bool is_reply(MessageKind kind) {
    return kind == MessageKind::request_vote_reply || kind == MessageKind::pre_vote_reply ||
           kind == MessageKind::append_entries_reply;
}

// Returns what traces show of the message; nullopt if the adapter tells nothing.
std::optional<MessageContent> content_of(const ww_message& message) {
    // n2 fetches after its entry 7. That accepts or rejects, depending on the leader's log.
    if (message.kind == WW_FETCH) return std::nullopt;
    const MessageContent content{message.accepted == WW_ACCEPTED ? Refusal::none : Refusal::untold,
                                 {message.last_term},
                                 {{message.prev_term}, {message.prev_index}},
                                 {message.commit_index},
                                 message.chunk_offset,
                                 message.chunk_end,
                                 message.snapshot_size};
    const MessageKind kind = message_kinds[message.kind];
    if (kind == MessageKind::install_snapshot || kind == MessageKind::install_snapshot_reply)
        return (content.offset | content.end | content.size) != 0 ? std::optional(content)
                                                                  : std::nullopt;
    const bool is_told = is_reply(kind)
                             ? message.accepted != WW_NOT_TOLD
                             : (message.last_term | message.prev_index | message.commit_index) != 0;
    return is_told ? std::optional(content) : std::nullopt;
}

// A granted vote and an acknowledgement are promises.
Promise promise_of(const ww_message& message) {
    if (message.accepted != WW_ACCEPTED || message.term == 0) return {};
    if (message.kind == WW_FETCH)
        return {Promise::Kind::ack, {message.term}, {message.index}, true};
    if (message.kind == WW_REQUEST_VOTE_REPLY) return {Promise::Kind::vote, {message.term}, {}};
    if (message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY)
        return {Promise::Kind::ack, {message.term}, {message.index}};
    return {};
}

Envelope::Claim claim_of(const ww_message& message, const Promise& promise) {
    if (promise.kind == Promise::Kind::ack) return Envelope::Claim::acknowledgement;
    const bool may_promise =
        message.kind == WW_OTHER_MESSAGE || message.kind == WW_REQUEST_VOTE_REPLY ||
        message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY;
    const bool is_told = promise.kind == Promise::Kind::vote || message.accepted == WW_REJECTED;
    return may_promise && !is_told ? Envelope::Claim::unknown : Envelope::Claim::nothing;
}

// The last blocking save has marked the messages before it.
void mark_sent_before_save(Call& call) {
    for (auto earlier = call.actions.rbegin(); earlier != call.actions.rend(); ++earlier) {
        const auto* saving = std::get_if<Call::Saving>(&*earlier);
        if (saving != nullptr && saving->blocks) return;
        if (auto* sending = std::get_if<Call::Sending>(&*earlier))
            sending->message.precedes_save = true;
    }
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

// -- The C functions ------------------------------------------------------------------------------

// Calls `act` with the guest. No exception may pass through the adapter, so a failure is kept until
// the call returns. After a failure or leave(), the rest of the call has no effect.
template <class Act>
void Guest::perform(ww_harness* harness, const char* function, Demand demand, Act act) {
    auto& ours = *static_cast<Harness*>(harness);
    Guest& guest = ours.owner;
    if (!ours.is_in_call)
        return guest.fail("adapter", "outside_of_call",
                          fmt::format("{}() was called outside of start() and step()", function));
    if (!guest.admit(demand) || guest.failure_ || guest.call_.leaves) return;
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
                       [&](Guest& g) { g.apply(index, view_of(command)); });
    };
    refuse = [](ww_harness* h, std::uint64_t id, std::uint32_t leader) {
        Guest::perform(h, "refuse", {}, [&](Guest& g) { g.refuse(id, {leader}); });
    };
    serve_read = [](ww_harness* h, std::uint64_t id, std::uint64_t index) {
        Guest::perform(h, "serve_read", {}, [&](Guest& g) { g.serve_read(id, {index}); });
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
                       [&](Guest& g) { g.restore({index}, view_of(given)); });
    };
    add_later_functions();
}

// Sets those that came after version 1 of the header.
void Harness::add_later_functions() {
    report = [](ww_harness* h) {
        Guest::perform(h, "report", {}, [](Guest& g) {
            if (g.server_ != nullptr) g.report();
        });
    };
    report_status = [](ww_harness* h, const ww_status* given) {
        Guest::perform(h, "report_status", {},
                       [&](Guest& g) { g.call_.report(complete(*given), g.members_.size()); });
    };
    state = [](ww_harness* h, std::uint64_t index) {
        ByteView found;
        Guest::perform(h, "state", {}, [&](Guest& g) { found = g.state_at({index}); });
        return bytes_of(found);
    };
    log = [](ww_harness* h, const char* line) {
        Guest& g = static_cast<Harness*>(h)->owner;
        if (line != nullptr && g.harness_->is_in_call && g.admit({.bytes = std::strlen(line)}))
            g.note(line);
    };
    leave = [](ww_harness* h) {
        Guest::perform(h, "leave", {}, [](Guest& g) {
            g.note("it leaves the cluster");
            g.call_.leaves = true;
        });
    };
    crashed = [](ww_harness* h, const ww_crash* given) {
        Guest::perform(h, "crashed", {}, [&](Guest& g) { g.fail(complete(*given)); });
    };
    stall = [](ww_harness* h, std::uint64_t duration_us, const char* given) {
        const std::string_view place = given == nullptr ? "" : given;
        Guest::perform(h, "stall", {.bytes = place.size()},
                       [&](Guest& g) { g.stall(duration_us, place); });
    };
}

// -- Actions --------------------------------------------------------------------------------------

void Guest::fail(std::string name, std::string variant, std::string sentence) {
    if (failure_) return;
    failure_ = ConsensusFailure{std::move(name),
                                fmt::format("{}: {}", name_of(settings_.self), std::move(sentence)),
                                "", std::move(variant), settings_.self};
}

void Guest::fail(const ww_crash& crash) {
    const auto text = [](const char* given) { return std::string(given == nullptr ? "" : given); };
    const std::string kind = text(crash.kind);
    const std::string message = text(crash.message);
    fail("failure", "reported", kind + (kind.empty() || message.empty() ? "" : ": ") + message);
    failure_->relation = message;
    failure_->kind = kind;
    if (crash.frames == nullptr) return;
    for (const char* frame : std::span(crash.frames, crash.frame_count))
        failure_->frames.push_back(text(frame));
}

void Guest::save(ww_save save) {
    if (save.id != 0 && save.id <= last_save_)
        return fail("adapter", "save_id",
                    fmt::format("save() got the ID {} after {}", save.id, last_save_));
    CHECK(is_possible({{save.term}, {save.voted_for}}), "there is no term {} with a vote for {}",
          save.term, save.voted_for);
    CHECK(std::max(save.first_index, save.compact_index) < number_limit, "an index is too high");
    // Before version 5 of the header, the count didn't matter without a first index.
    CHECK(save.first_index != 0 || save.entry_count == 0 || adapter_.functions().header_version < 5,
          "there is no index 0; if your log begins there, add 1 to each index");
    if (save.first_index == 0) save.entry_count = 0;
    for (const ww_entry& entry : std::span(save.entries, save.entry_count))
        CHECK(entry.kind != WW_WRAPPED_COMMAND || entry.tag <= entry.data.size,
              "a wrapped command of {} bytes can't begin with {} of your own", entry.data.size,
              entry.tag);
    if (save.snapshot.index != 0 || save.compact_index != 0) find_entries();
    last_save_ = std::max(last_save_, save.id);
    const std::size_t first_change = call_.changes.size();
    Call::Saving saving{disk_.change(save, call_.bytes, call_.changes),
                        save.id == 0 || adapter_.needs(WW_NEEDS_BLOCKING_WRITES),
                        {first_change, call_.changes.size() - 1}};
    saves_.push_back({saving.write.token, save.id, disk_.log().last().index});
    if (saving.blocks && !adapter_.needs(WW_NEEDS_SAVES_FIRST)) mark_sent_before_save(call_);
    call_.actions.emplace_back(std::move(saving));
}

void Guest::send(const ww_message& message) {
    const NodeId to{message.to};
    const NodeSet servers = settings_.voters | settings_.learners | settings_.spares;
    if (to == settings_.self)
        return fail(
            "adapter", "receiver",
            "send() got the sender as the receiver; let the adapter hand such messages back");
    if (!is_node(to) || !servers.contains(to))
        return fail("adapter", "receiver", fmt::format("send() got the receiver {}", message.to));
    if (message.kind >= std::size(message_kinds))
        return fail("adapter", "message_kind", fmt::format("send() got the kind {}", message.kind));
    awaited_ = std::max(awaited_, message.after_save);
    auto& sending =
        std::get<Call::Sending>(call_.actions.emplace_back(std::in_place_type<Call::Sending>));
    sending.after_save = message.after_save;
    Outgoing& outgoing = sending.message;
    outgoing.to = to;
    outgoing.kind = message_kinds[message.kind];
    outgoing.term = {message.term};
    outgoing.index = {message.index};
    outgoing.promise = promise_of(message);
    const bool is_vote = outgoing.promise.kind == Promise::Kind::vote;
    const Envelope envelope{settings_.incarnation, ++sent_[to.value],
                            is_vote ? outgoing.term : Term{}, outgoing.kind,
                            claim_of(message, outgoing.promise)};
    if (envelope.claim == Envelope::Claim::unknown) {
        if (message.kind == WW_REQUEST_VOTE_REPLY) observer_.missing(Evidence::votes_sent);
        if (message.kind == WW_APPEND_ENTRIES_REPLY) observer_.missing(Evidence::acks_sent);
    }
    const auto begin = static_cast<std::uint32_t>(call_.bytes.size());
    envelope.write(call_.bytes);
    outgoing.bytes = {begin, append(view_of(message.data), call_.bytes).end};
    outgoing.content = content_of(message);
    if (!settings_.is_recorded || message.text == nullptr) return;
    const ByteRange text = append(as_bytes(message.text), call_.bytes);
    outgoing.text_size = text.end - text.begin;
    outgoing.bytes.end = text.end;
}

void Guest::report() {
    ww_status status{};
    status.struct_size = sizeof status;
    adapter_.functions().status(server_, &status);
    const Index applied{status.applied_index};
    // Within a call, the log may still have entries that a later save replaces.
    if (!harness_->is_in_call && applied > reporter_.bootstrapped()) apply_others(applied);
    call_.report(status, members_.size());
}

void Guest::note(std::string_view line) {
    if (settings_.is_recorded) effects_->notes.push_back(append(as_bytes(line), effects_->bytes));
}

void Guest::stall(std::uint64_t duration_us, std::string_view place) {
    CHECK(duration_us < number_limit, "the duration is too long");
    effects_->stalls.push_back(
        {microseconds(static_cast<std::int64_t>(duration_us)),
         append(as_bytes(settings_.is_recorded ? place : ""), effects_->bytes)});
}

// Odd numbers are reads, and even ones are proposals.
void Guest::refuse(std::uint64_t id, NodeId leader) {
    if (id % 2 == 1)
        call_.actions.emplace_back(
            ReadAnswer{{id / 2}, ReadAnswer::Answer::not_leader, {}, leader});
    else
        call_.actions.emplace_back(Refused{{id / 2}, leader});
}

void Guest::serve_read(std::uint64_t id, Index index) {
    if (id % 2 == 0)
        return fail("adapter", "not_a_read",
                    fmt::format("serve_read() got {}, which is not a read", id));
    call_.actions.emplace_back(ReadAnswer{{id / 2}, ReadAnswer::Answer::at_index, index, nobody});
}

}  // namespace whitewater::raft::guest
