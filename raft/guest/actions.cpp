// The functions that an adapter calls: saving, sending, applying, and answering.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/guest.hpp"
#include "raft/guest/sealed_state.hpp"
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
};

}  // namespace

// -- The C functions ------------------------------------------------------------------------------

// Calls `act` with the guest. No exception may pass through the adapter, so a failure is kept until
// the call returns. After a failure, the rest of the call has no effect.
template <class Act>
void Guest::perform(ww_harness* harness, const char* function, Act act) {
    auto& ours = *static_cast<Harness*>(harness);
    Guest& guest = ours.owner;
    if (!ours.is_in_call)
        return guest.fail("adapter", "outside_of_call",
                          fmt::format("{}() was called outside of start() and step()", function));
    if (guest.failure_) return;
    try {
        act(guest);
    } catch (const ConsensusFailure& failure) {
        guest.failure_ = failure;
    } catch (const CheckFailure& failure) {
        guest.fail("adapter", "bad_argument", fmt::format("{}(): {}", function, failure.what()));
    }
}

Harness::Harness(Guest& guest) : ww_harness{}, owner(guest) {
    struct_size = sizeof(ww_harness);
    save = [](ww_harness* h, const ww_save* given) {
        Guest::perform(h, "save", [&](Guest& g) { g.save(complete(*given)); });
    };
    send = [](ww_harness* h, const ww_message* given) {
        Guest::perform(h, "send", [&](Guest& g) { g.send(complete(*given)); });
    };
    apply = [](ww_harness* h, std::uint64_t index, ww_bytes command) {
        Guest::perform(h, "apply", [&](Guest& g) { g.apply(index, view_of(command)); });
    };
    refuse = [](ww_harness* h, std::uint64_t id, std::uint32_t leader) {
        Guest::perform(h, "refuse", [&](Guest& g) { g.refuse(id, {leader}); });
    };
    serve_read = [](ww_harness* h, std::uint64_t id, std::uint64_t index) {
        Guest::perform(h, "serve_read", [&](Guest& g) { g.serve_read(id, {index}); });
    };
    fail = [](ww_harness* h, const char* reason) {
        Guest::perform(h, "fail", [&](Guest& g) {
            g.fail("failure", "reported", reason == nullptr ? "it gave no reason" : reason);
        });
    };
    take_snapshot = [](ww_harness* h, std::uint64_t index) {
        Guest::perform(h, "take_snapshot", [&](Guest& g) {
            if (!g.adapter_.supports(WW_SUPPORTS_SNAPSHOTS))
                g.fail("adapter", "no_snapshots", "take_snapshot() needs WW_SUPPORTS_SNAPSHOTS");
            g.wanted_ = {index};
        });
    };
    restore = [](ww_harness* h, std::uint64_t index, ww_bytes state) {
        Guest::perform(h, "restore", [&](Guest& g) { g.restore({index}, view_of(state)); });
    };
}

// -- Actions --------------------------------------------------------------------------------------

void Guest::fail(std::string name, std::string variant, std::string sentence) {
    if (failure_) return;
    failure_ = ConsensusFailure{std::move(name),
                                fmt::format("{}: {}", name_of(settings_.self), std::move(sentence)),
                                "", std::move(variant), settings_.self};
}

// The state includes the commands that were still to be applied.
void Guest::restore(Index index, ByteView state) {
    results_.asked.clear();
    results_.applied.clear();
    effects_->applied.clear();
    effects_->restore.reset();
    restored_ = SealedState::open(state, index).contents;
    results_.restore = Restore{restored_.last(), restored_.state()};
    applied_ = offered_ = index;
}

void Guest::save(const ww_save& save) {
    if (save.id != 0 && save.id <= last_save_)
        return fail("adapter", "save_id",
                    fmt::format("save() got the ID {} after {}", save.id, last_save_));
    last_save_ = std::max(last_save_, save.id);
    const Token token = disk_.save(save, *effects_, written_);
    saves_.push_back({token, save.id});
    if (save.id == 0 || adapter_.needs(WW_NEEDS_BLOCKING_WRITES)) busy_until_ = token;
}

void Guest::send(const ww_message& message) {
    const NodeId to{message.to};
    const NodeSet servers = settings_.voters | settings_.learners | settings_.spares;
    if (!is_node(to) || !servers.contains(to) || to == settings_.self)
        return fail("adapter", "receiver", fmt::format("send() got the receiver {}", message.to));
    if (message.kind >= std::size(message_kinds))
        return fail("adapter", "message_kind", fmt::format("send() got the kind {}", message.kind));
    Outgoing outgoing = described(message);
    const bool is_vote = outgoing.promise.kind == Promise::Kind::vote;
    const auto begin = static_cast<std::uint32_t>(effects_->bytes.size());
    Envelope{settings_.incarnation, ++sent_[to.value], is_vote ? outgoing.term : Term{},
             outgoing.kind}
        .write(effects_->bytes);
    outgoing.bytes = {begin, append(view_of(message.data), effects_->bytes).end};
    messages_.push_back({outgoing, message.after_save});
}

// Returns what the message says about itself. A granted vote and an acknowledgement are promises.
Outgoing Guest::described(const ww_message& message) {
    Outgoing outgoing;
    outgoing.to = {message.to};
    outgoing.kind = message_kinds[message.kind];
    outgoing.term = {message.term};
    outgoing.index = {message.index};
    const bool may_be_vote =
        message.kind == WW_REQUEST_VOTE_REPLY || message.kind == WW_OTHER_MESSAGE;
    const bool may_be_ack =
        message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_OTHER_MESSAGE;
    const bool is_told = message.accepted != WW_NOT_TOLD && message.term != 0;
    if (may_be_vote && !is_told) observer_.missing(Evidence::votes_sent);
    if (may_be_ack && !is_told) observer_.missing(Evidence::acks_sent);
    if (!is_told || message.accepted != WW_ACCEPTED) return outgoing;
    if (message.kind == WW_REQUEST_VOTE_REPLY)
        outgoing.promise = {Promise::Kind::vote, outgoing.term, {}};
    if (message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY)
        outgoing.promise = {Promise::Kind::ack, outgoing.term, outgoing.index};
    return outgoing;
}

void Guest::apply(std::uint64_t index, ByteView command) {
    results_.asked.push_back({index, append(command, results_.commands)});
}

// Saves take effect first, so an adapter may apply an entry before it saves it.
void Guest::apply_commands() {
    for (const CommandToApply& asked : results_.asked)
        if (!failure_) apply_command(asked);
    results_.asked.clear();
}

// The adapter needn't know the index. Then this is the next command in the log.
void Guest::apply_command(const CommandToApply& asked) {
    const Log& log = disk_.log();
    apply_others_up_to(asked.index == 0 ? log.last().index : previous({asked.index}));
    const Index expected = next(applied_);
    const Index at = asked.index == 0 ? expected : Index{asked.index};
    if (at != expected)
        return fail("impossible state", "out_of_order",
                    fmt::format("it applied the command at index {}, but the next one is at index "
                                "{}",
                                at.value, expected.value));
    if (at > log.last().index)
        return fail("impossible state", "beyond_log",
                    fmt::format("it applied a command at index {}, but its log ends at {}",
                                at.value, log.last().index.value));
    if (at <= log.base().index)
        return fail("impossible state", "not_restored",
                    "it applied a command without restoring its snapshot");
    const Entry entry = log.at(at);
    const ByteView saved = Disk::data_of(entry);
    const ByteView command =
        ByteView(results_.commands)
            .subspan(asked.command.begin, asked.command.end - asked.command.begin);
    if (!std::equal(saved.begin(), saved.end(), command.begin(), command.end()))
        return fail(
            "impossible state", "other_command",
            fmt::format("it applied {} bytes at index {}, which are not the {} bytes of the "
                        "entry that it saved there",
                        command.size(), at.value, saved.size()));
    results_.applied.push_back({{entry.term, at}, entry.kind, asked.command});
    applied_ = at;
}

// Applies the next entries that hold no command, up to `end`. The adapter doesn't mention them.
void Guest::apply_others_up_to(Index end) {
    const Log& log = disk_.log();
    if (applied_ < log.base().index) return;
    for (Index i = next(applied_); i <= std::min(end, log.last().index); i = next(i)) {
        const EntryKind kind = log.at(i).kind;
        if (kind == EntryKind::command) return;
        results_.applied.push_back({log.id_at(i), kind, {}});
        applied_ = i;
    }
}

// Odd numbers are reads, and even ones are proposals.
void Guest::refuse(std::uint64_t id, NodeId leader) {
    if (id % 2 == 1)
        results_.reads.push_back({{id / 2}, ReadAnswer::Answer::not_leader, {}, leader});
    else
        results_.refused.push_back({{id / 2}, leader});
}

void Guest::serve_read(std::uint64_t id, Index index) {
    if (id % 2 == 0)
        return fail("adapter", "not_a_read",
                    fmt::format("serve_read() got {}, which is not a read", id));
    results_.reads.push_back({{id / 2}, ReadAnswer::Answer::at_index, index, nobody});
}

}  // namespace whitewater::raft::guest
