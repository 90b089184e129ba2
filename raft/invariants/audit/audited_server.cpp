// Describes each step of the server, and passes it to the auditors.
#include "raft/invariants/audit/audited_server.hpp"

#include <algorithm>
#include <bit>

#include "raft/codec/codec.hpp"
#include "raft/invariants/audit/audit.hpp"
#include "raft/invariants/audit/auditors.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::audit {

void AuditedServer::start(LocalTime now, const DiskImage& disk, Effects& effects) {
    server_.start(now, disk, effects);
    if (is_audit_over()) return;
    CHECK(effects.halted == server_.corruption().has_value(), "only corruption prevents a start");
    if (effects.halted) return stays_halted(now);
    files_.emplace(disk);
    state_ = State::of(server_.raft());
    now_ = now;
    audit(now, nullptr, effects);
}

void AuditedServer::step(LocalTime now, const Input& input, Effects& effects) {
    server_.step(now, input, effects);
    if (is_audit_over()) return;
    if (effects.halted) return stays_halted(now);
    audit(now, &input, effects);
}

bool AuditedServer::is_audit_over() const {
    return settings_.audit_of_run != nullptr && settings_.audit_of_run->is_over;
}

void AuditedServer::audit(LocalTime now, const Input* input, const Effects& effects) {
    Step step{settings_, server_.raft(), effects, input, state_, State::of(server_.raft()), now};
    state_ = step.after;
    try {
        if (!check(step)) return;
    } catch (const ConsensusFailure& wrong_step) {
        Audit* const shared = settings_.audit_of_run;
        if (shared == nullptr || !shared->report(wrong_step)) throw;
        shared->is_over = true;
        return;
    }
    // A server that accepts a forgery has left the real run, which can't go on then.
    if (step.message && std::has_single_bit(++messages_)) drops_forgeries(step);
}

// Returns false if the input never reached the core.
bool AuditedServer::check(Step& step) {
    decode_messages(step);
    reports_.check(step);
    files_->check(step);
    // The core hears neither of a damaged message nor of a sync that waits for an earlier one.
    if (step.is<Packet>() && !step.message) return false;
    if (step.is<Synced>() && step.after.durable == step.before.durable) return false;
    keep_time(step);
    step.was_transferring = transfers_.is_in_progress();
    elections_.check(step);
    replication_.check(step);
    snapshots_.check(step);
    reads_.check(step);
    membership_.check(step);
    transfers_.check(step);
    return true;
}

void AuditedServer::decode_messages(Step& step) {
    if (const auto* packet = std::get_if<Packet>(step.input)) {
        step.from = packet->from;
        step.message = decode(packet->bytes);
    }
    sent_.clear();
    for (const Outgoing& outgoing : step.effects.messages) {
        const std::optional<Message> message = decode(step.effects.view(outgoing.bytes));
        if (!message)
            Rule{step, "messages"}.fail("unreadable", "sent a message that nobody can read");
        sent_.push_back(*message);
    }
    step.sent = sent_;
}

// If the clock was set back, the time since the last step is unknown. A leader must assume that its
// heartbeat is due, and any other server that no time has passed.
void AuditedServer::keep_time(Step& step) {
    LocalTime reached = step.now;
    step.was_set_back = step.now < now_;
    if (step.was_set_back) {
        const bool has_timer = step.before.deadline != LocalTime::never();
        reached = step.before.leads() && has_timer ? std::max(now_, step.before.deadline) : now_;
        if (has_timer) step.before.deadline = step.before.deadline - (reached - step.now);
    }
    step.uptime = uptime_ = uptime_ + (reached - now_);
    now_ = step.now;
}

// A dropped message changes nothing, so the run stays the same.
void AuditedServer::drops_forgeries(const Step& step) {
    Effects effects;
    for (const Bytes& forged : forgeries(step)) {
        server_.step(step.now, Packet{step.from, forged}, effects);
        const auto& said = effects.observations;
        Rule{step, "drops_forgeries"}.require(
            said.size() == 1 && said.front().kind == ObservationKind::dropped &&
                static_cast<DropReason>(said.front().detail) == DropReason::malformed,
            "accepted", "then accepted a variant of that message that no server can send");
    }
}

void AuditedServer::stays_halted(LocalTime now) {
    Effects effects;
    server_.step(now, DeadlinePassed{}, effects);
    CHECK(effects.halted, "{} went on after it had halted", name_of(settings_.self));
}

// Makes impossible messages from real ones. Random damage would never get past the checksum.

namespace {

template <class M>
Bytes encoded(const M& m) {
    Bytes bytes;
    encode(m, bytes);
    return bytes;
}

void forge_entries(AppendEntries m, std::vector<Bytes>& forged) {
    const auto add = [&](std::uint32_t count, ByteView entries) {
        m.entries = {count, entries};
        forged.push_back(encoded(m));
    };
    const Bytes good = encoded(Entry{m.term, EntryKind::command, as_bytes("forged")});
    for (const std::uint32_t wrong_count : {0U, 2U, UINT32_MAX}) add(wrong_count, good);
    for (const std::size_t size : {entry_header_size - 1, good.size() - 1})
        add(1, ByteView(good).first(size));
    add(1, encoded(Entry{m.term, EntryKind{UINT8_MAX}, {}}));
    add(1, encoded(Entry{next(m.term), EntryKind::noop, {}}));
    Bytes falling = good;
    encode(Entry{{m.term.value - 1}, EntryKind::noop, {}}, falling);
    add(2, falling);
}

void forge_promises(const Step& step, AppendEntriesReply m, std::vector<Bytes>& forged) {
    m.outcome = AppendOutcome::accepted;
    AppendEntriesReply unsent_entry = m;
    unsent_entry.match = next(step.after.last.index);
    forged.push_back(encoded(unsent_entry));
    m.read_round = step.after.read_round + 1;
    forged.push_back(encoded(m));
}

}  // namespace

std::vector<Bytes> forgeries(const Step& step) {
    if (!step.message) return {};
    const auto with_huge_term = [](auto m) {
        m.term = {message_limit};
        return encoded(m);
    };
    std::vector<Bytes> forged{std::visit(with_huge_term, *step.message)};
    if (const auto* request = step.got<AppendEntries>()) forge_entries(*request, forged);
    if (const auto* reply = step.answer_of_follower()) forge_promises(step, *reply, forged);
    if (const auto* request = step.got<InstallSnapshot>()) {
        InstallSnapshot too_new = *request;
        too_new.last.term = next(request->term);
        forged.push_back(encoded(too_new));
    }
    return forged;
}

}  // namespace whitewater::raft::audit
