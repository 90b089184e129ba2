// How a replica takes the requests of clients, applies what is committed, and answers.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "kv/client/connections.hpp"
#include "kv/replica/message_details.hpp"
#include "kv/replica/replica.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/guest/own_state/request.hpp"
#include "sim/base/check.hpp"

namespace whitewater::kv {

using raft::MessageKind;

[[gnu::noinline]] void Replica::serve(NodeId client, const Command& command, ByteView bytes) {
    if (settings_.connections != nullptr) return pass_to_own_state(command);
    const Asker asker{client,       command.op,       command.attempt,
                      command.kind, command.sequence, command.session};
    const bool without_entry =
        command.kind == OperationKind::get && settings_.reads != raft::ReadMode::log;
    if (without_entry) {
        const raft::ReadId id{++reads_asked_};
        const std::string_view question = command.is_transaction ? command.argument : command.key;
        readings_.push_back({id, asker, std::string(question), command.is_transaction});
        readings_.back().acknowledged = listener_.last_acknowledged();
        if (settings_.reads == raft::ReadMode::index)
            readings_.back().arrived = listener_.last_event();
        consensus_->step(machine_.now(), raft::ReadRequest{id}, effects_);
    } else {
        const raft::ProposalId id{++proposals_};
        Bytes stamped;
        if (command.kind == OperationKind::call)
            bytes = stamped = encode_stamped(command, machine_.now());
        consensus_->step(machine_.now(), raft::Propose{bytes, id}, effects_);
        note_proposal(asker, command);
    }
    execute_effects();
}

void Replica::note_proposal(const Asker& asker, const Command& command) {
    CHECK(effects_.proposed.has_value(), "consensus did not answer a proposal");
    const raft::Proposed& proposed = *effects_.proposed;
    if (proposed.answer == raft::Proposed::Answer::not_leader)
        return refuse(asker, proposed.leader);
    if (proposed.answer == raft::Proposed::Answer::busy)
        return refuse(asker, proposed.leader, ReplyStatus::busy);
    if (proposed.answer == raft::Proposed::Answer::later) {
        std::erase_if(unplaced_, [&](const Unplaced& one) { return one.asker.op == command.op; });
        unplaced_.push_back({{proposals_}, asker});
        return;
    }
    await(proposed.entry, asker);
    listener_.on_proposed(machine_.id(), proposed.entry, command);
}

// Earlier proposals at this index or a later one are no longer in this log. But other servers may
// still commit them, so their clients wait, too.
void Replica::await(raft::EntryId entry, const Asker& asker) {
    pending_.push_back({entry, asker});
    for (Pending* last = &pending_.back();
         last != pending_.begin() && entry.index < last[-1].entry.index; --last)
        std::swap(*last, last[-1]);
}

[[gnu::noinline]] void Replica::report_placed() {
    for (const raft::Placed& placed : effects_.rare().placed) {
        const std::optional<Command> command = decode_command(effects_.view(placed.command));
        if (command.has_value()) listener_.on_proposed(machine_.id(), placed.entry, *command);
    }
}

// Returns the last committed entry that may be applied now. A slow state machine takes one batch at
// a time, and what is committed meanwhile becomes the next one.
raft::Index Replica::last_due_entry() {
    const Duration wait = applied_ < effects_.committed ? delay() : Duration{};
    if (wait == Duration{}) {
        late_.reset();
        return effects_.committed;
    }
    const LateBatch next{effects_.committed, machine_.now() + wait};
    if (!late_ || next.due < late_->due) late_ = next;  // the clock may have been set back
    if (machine_.now() < late_->due) return applied_;
    const raft::Index last = late_->last;
    late_ = last < next.last ? std::optional(next) : std::nullopt;
    return last;
}

void Replica::apply_committed() {
    const raft::Index last = last_due_entry();
    while (applied_ < last && !machine_.is_dying())
        apply(consensus_->committed(raft::next(applied_)));
}

// Another Raft says itself what to apply, and whom to answer or refuse.
[[gnu::noinline]] void Replica::settle_as_told() {
    for (const raft::Applied& applied : effects_.rare().applied) {
        if (machine_.is_dying()) break;
        apply({applied.entry, applied.kind, effects_.view(applied.command)});
    }
    pass_on_from_own_state();
    refuse_unplaced();
}

namespace {

Effect effect_of(Store::Taken taken) {
    using enum Effect;
    static constexpr std::array by_taken = {executed, duplicate, outdated, opened, expired};
    return by_taken[std::to_underlying(taken)];
}

[[gnu::noinline]] void fail_on_other_command(NodeId server, const raft::Committed& applied) {
    throw raft::ConsensusFailure{
        .name = "impossible state",
        .sentence = fmt::format("{}: it applied {} bytes at index {}, which are no client's "
                                "command; save a no-op as WW_NOOP, and don't apply it",
                                name_of(server), applied.command.size(), applied.entry.index.value),
        .variant = "other_command",
        .server = server};
}

}  // namespace

[[gnu::flatten, gnu::noinline]] void Replica::apply(const raft::Committed& committed) {
    const raft::EntryId entry = committed.entry;
    applied_ = entry.index;
    using enum raft::ObservationKind;
    raft::Observation seen{.kind = applied, .node = machine_.id(), .entry = entry};
    if (committed.kind != raft::EntryKind::command) {
        seen.hash = store_.hash();
        listener_.on_observation(seen);
        return settle_pending(entry, nullptr);
    }
    const std::optional<Command> command = decode_command(committed.command);
    // Only another Raft lists what it applies. Its adapter may take a leader's no-op for a command.
    if (!command && !effects_.rare().applied.empty())
        fail_on_other_command(machine_.id(), committed);
    CHECK(command.has_value(), "entry {} holds no command", entry.index.value);
    if (!unplaced_.empty()) place(*command, entry);
    const Store::Result& result = store_.apply(*command, entry.index.value, entry.term.value);
    seen.hash = store_.hash();
    seen.detail = std::to_underlying(effect_of(result.taken));
    listener_.on_observation(seen);
    listener_.on_applied(machine_.id(), entry, *command, result.taken);
    settle_pending(entry, &result);
}

// Answers the client that waits for the applied entry, and refuses those whose entries it has
// replaced. `result` is null if the entry has no command.
void Replica::settle_pending(raft::EntryId applied, const Store::Result* result) {
    while (!pending_.empty() && pending_.front().entry.index == applied.index) {
        const Pending pending = pending_.front();
        pending_.pop_front();
        if (pending.entry == applied && result != nullptr)
            answer_with(*result, pending.asker);
        else
            refuse(pending.asker, nobody);
    }
}

// A snapshot doesn't say which entries it covers, but its sessions know which commands they held.
void Replica::settle_by_sessions() {
    const auto is_settled = [this](const Asker& asker) {
        const auto result = store_.recall(asker.client, asker.sequence, asker.session);
        if (result) answer_with(*result, asker);
        return result.has_value();
    };
    for (; !pending_.empty() && pending_.front().entry.index <= applied_; pending_.pop_front())
        if (!is_settled(pending_.front().asker)) refuse(pending_.front().asker, nobody);
    std::erase_if(unplaced_, [&](const Unplaced& one) { return is_settled(one.asker); });
}

void Replica::answer_with(const Store::Result& result, const Asker& asker) {
    if (result.taken == Store::Taken::outdated) return;  // its client no longer waits
    ReplyStatus status = ReplyStatus::done;
    if (result.taken == Store::Taken::opened) status = ReplyStatus::opened;
    if (result.taken == Store::Taken::expired) status = ReplyStatus::expired;
    answer(asker.client,
           {asker.op, asker.attempt, status, result.response, result.index, result.term, nobody},
           asker.kind);
}

// If the command was proposed here, its client waits for this entry. Only the command itself tells,
// because consensus didn't say where it would be in the log.
[[gnu::noinline]] void Replica::place(const Command& command, raft::EntryId entry) {
    const auto is_it = [&command](const Unplaced& one) {
        return one.asker.op == command.op && one.asker.attempt == command.attempt;
    };
    const auto found = std::ranges::find_if(unplaced_, is_it);
    if (found == unplaced_.end()) return;
    await(entry, found->asker);
    unplaced_.erase(found);
}

void Replica::refuse_unplaced() {
    for (const raft::Refused& refused : effects_.rare().refused) {
        const auto found = std::ranges::find(unplaced_, refused.id, &Unplaced::id);
        if (found == unplaced_.end()) continue;
        const Asker asker = found->asker;
        unplaced_.erase(found);
        refuse(asker, refused.leader);
    }
}

// -- Reads ----------------------------------------------------------------------------------------

[[gnu::noinline]] void Replica::take_read_answers() {
    for (const raft::ReadAnswer& answer : effects_.reads) {
        Reading* const reading = std::ranges::lower_bound(readings_, answer.id, {}, &Reading::id);
        if (reading == readings_.end() || reading->id != answer.id || reading->is_answered)
            continue;
        reading->is_answered = true;
        reading->at = answer.index;
        if (answer.answer == raft::ReadAnswer::Answer::at_index)
            confirmed_.push_back(std::move(*reading));  // keeps its ID
        else
            refuse(reading->asker, answer.leader);
    }
    while (!readings_.empty() && readings_.front().is_answered) readings_.pop_front();
}

[[gnu::noinline]] void Replica::serve_reads() {
    const auto is_due = [this](const Reading& r) { return r.at <= applied_; };
    for (const Reading& reading : confirmed_) {
        if (!is_due(reading)) continue;
        // The crash may have come before the entries for which the adapter has waited.
        if (reading.at == raft::Index{} && machine_.is_dying()) continue;
        const Asker& asker = reading.asker;
        listener_.on_read_served(machine_.id(), asker.op, applied_);
        // An adapter that has waited by itself passes 0, which stands for all that it has applied.
        const raft::Index allowed = reading.at == raft::Index{} ? applied_ : reading.at;
        listener_.on_read_index({machine_.id(), allowed, reading.acknowledged, reading.arrived});
        Response response = reading.is_transaction ? store_.query(reading.question)
                                                   : Response::read(store_.read(reading.question));
        answer(asker.client, {asker.op, asker.attempt, ReplyStatus::done, std::move(response),
                              applied_.value, 0, nobody});
    }
    std::erase_if(confirmed_, is_due);
}

// -- Answers --------------------------------------------------------------------------------------

void Replica::refuse(const Asker& asker, NodeId leader, ReplyStatus status) {
    answer(asker.client, {asker.op, asker.attempt, status, {}, 0, 0, leader});
}

[[gnu::noinline]] void Replica::answer(NodeId client, const Reply& reply, OperationKind kind) {
    scratch_.clear();
    encode(reply, scratch_);
    sim::MessageLabel label;
    label.kind = std::to_underlying(MessageKind::reply);
    label.term = reply.op.value;
    label.index = reply.attempt;
    label.op = reply.op;
    label.is_numbered = settings_.connections == nullptr;
    label.confirms_write = reply.status == ReplyStatus::done && kind != OperationKind::get;
    const bool is_taken = reply.status == ReplyStatus::done || reply.status == ReplyStatus::opened;
    label.answer = is_taken ? ReplyAnswer::accepted : ReplyAnswer::rejected;
    if (machine_.wants_contents()) {
        fill_details(reply, content_);
        label.content = &content_;
    }
    machine_.send(client, label, scratch_);
}

// Connects the clients to a guest's own state machine.

// Hands a client's request to a guest that has its own state machine. Such a guest has no sessions,
// so a duplicate never reaches it, and gets the earlier reply instead.
void Replica::pass_to_own_state(const Command& command) {
    const auto [id, duplicate_reply] =
        settings_.connections->arrive(command, machine_.incarnation());
    if (duplicate_reply)
        answer(duplicate_reply->client, duplicate_reply->reply, duplicate_reply->kind);
    // Without an ID, the request is a duplicate, is outdated, or was withdrawn.
    if (id == raft::ProposalId{}) return;
    // The table is in the order of OperationKind.
    constexpr std::uint32_t kinds[] = {WW_GET, WW_PUT, WW_DELETE, WW_APPEND, WW_CAS};
    const auto field = [](std::string_view text) { return ww_bytes{text.data(), text.size()}; };
    const Bytes request =
        raft::guest::request_bytes({kinds[std::to_underlying(command.kind)], field(command.key),
                                    field(command.argument), field(command.expected)});
    step(raft::Propose{request, id});
}

// Sends the answers and refusals of a guest's own state machine to their clients, and passes its
// observations to the checkers. Stops as soon as the server is crashing.
void Replica::pass_on_from_own_state() {
    const auto send = [this](const std::optional<Connections::Call>& call) {
        if (call) answer(call->client, call->reply, call->kind);
    };
    for (const auto& output : effects_.rare().said) {
        if (machine_.is_dying()) return;
        if (const auto* observation = std::get_if<raft::SequenceItem>(&output))
            listener_.on_observed(*observation);
        else
            send(settings_.connections->answer(std::get<raft::OwnAnswer>(output)));
    }
    if (settings_.connections == nullptr || machine_.is_dying()) return;
    for (const raft::Refused& refusal : effects_.rare().refused)
        send(settings_.connections->refuse(refusal));
}

}  // namespace whitewater::kv
