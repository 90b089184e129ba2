// The requests, answers, and observations of a guest's own state machine.
#include "raft/guest/own_state/own_state.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

namespace {

void record_output(RecordedCall& call, std::variant<OwnAnswer, SequenceItem> said) {
    call.actions.emplace_back(RecordedCall::Saying{call.said.size()});
    call.said.push_back(std::move(said));
}

}  // namespace

OwnState::OwnState(Context& context) : Applier(context), memory_(RunMemory::find(context.machine)) {
    CHECK(memory_ != nullptr, "a guest with its own state runs only in a simulated cluster");
}

// A guest with its own state machine shows us no commands, so only its status tells how far it has
// applied.
Index OwnState::skip_non_commands(const Log& log, Index end) const {
    if (applied() < log.base().index) return applied();
    return std::max(applied(), std::min({end, log.last().index, reported_applied()}));
}

// Records the log's hash and configuration at the applied entry, for later snapshots.
EntryKind OwnState::pass(const Log& /*log*/) {
    const Disk& disk = context().disk;
    memory_->applied_prefixes[disk.log().id_at(applied())] = {disk.log().hash_at(applied()),
                                                              disk.configured_at(applied())};
    return EntryKind::noop;
}

// The server restores a snapshot without telling us, so its applied index must show that.
void OwnState::follow_status(Index said) {
    const Snapshot& snapshot = context().disk.snapshot();
    if (applied() < context().disk.log().base().index && snapshot.last().index <= said)
        restore(snapshot.last().index, snapshot.state());
    remember_reported(said);
    Applier::follow_status(said);
}

// Turns a guest's own snapshot into one that the checkers can read: an empty state of our own state
// machine, sealed with the hash of the log up to its last entry. The guest's bytes travel in the
// metadata. The result is valid until the next call. Throws ConsensusFailure if no server has
// applied that entry, because then no such state can exist.
ww_snapshot OwnState::for_disk(const ww_snapshot& snapshot) {
    const EntryId last{{snapshot.term}, {snapshot.index}};
    // The server may have applied the entries in this call, so no status has shown that yet.
    if (last.index > applied() && context().disk.log().matches(last)) follow_status(last.index);

    const auto found = memory_->applied_prefixes.find(last);
    if (found == memory_->applied_prefixes.end())
        throw ConsensusFailure{
            "impossible snapshot",
            fmt::format("a snapshot ends with entry {} of term {}, which no server has applied",
                        snapshot.index, last.term),
            "", "wrong_state"};
    const StateMachine::State empty = context().machine->state_after(std::nullopt, {});
    sealed_ = SealedState::seal({last.index, empty.bytes, empty.hash},
                                Log(last, found->second.log_hash), found->second.configured);

    metadata_.clear();
    // for_server() reads the two parts in this order.
    for (const ww_bytes& part : {snapshot.state, snapshot.metadata})
        Writer(metadata_).blob(view_of(part));
    return {snapshot.index, snapshot.term, bytes_of(sealed_.bytes()), bytes_of(metadata_)};
}

ww_snapshot OwnState::for_server(const ww_snapshot& saved) const {
    Reader parts(view_of(saved.metadata));
    return {saved.index, saved.term, bytes_of(parts.blob()), bytes_of(parts.blob())};
}

void record_answer(Context& context, const ww_answer& given) {
    CHECK(context.has_own_state(), "it needs WW_OWN_STATE");
    CHECK(given.outcome >= WW_DONE && given.outcome <= WW_UNKNOWN, "there is no outcome {}",
          given.outcome);
    CHECK(given.id != 0 && given.id % 2 == 0, "no request has the ID {}", given.id);
    record_output(context.call, OwnAnswer{{given.id / 2},
                                          static_cast<OwnAnswer::Outcome>(given.outcome - WW_DONE),
                                          std::string(as_text(view_of(given.value))),
                                          {{}, {given.index}}});
}

void record_observation(Context& context, const ww_observation& given) {
    constexpr std::size_t longest_shown = 160;
    CHECK(given.sequence != nullptr && is_word(given.sequence),
          "the name \"{}\" must consist of letters, digits, '-', '_', and '.'",
          printable(text_or_empty(given.sequence)));
    CHECK(std::max({given.position, given.from, given.subscriber}) < number_limit,
          "a number is too high");
    CHECK(given.is_progress == 0 || given.subscriber != 0, "progress needs a subscriber");
    const std::string_view data = as_text(view_of(given.data));
    record_output(context.call, SequenceItem{context.settings.self, given.sequence, given.position,
                                             hash_text(data),
                                             printable(utf8_prefix(data, longest_shown)) +
                                                 (data.size() > longest_shown ? "..." : ""),
                                             given.subscriber, given.from, given.is_progress != 0});
}

// Reports the status of a guest whose log we can't see to the checkers.

void start_with_hidden_log(Context& context) {
    context.observer.recovered({}, context.disk.log());
    context.observer.missing(Evidence::votes);
    if (context.settings.incarnation > 1) return;  // the first start reported what else is missing
    for (auto i = static_cast<int>(Evidence::votes); i <= static_cast<int>(Evidence::changes); ++i)
        context.observer.missing(static_cast<Evidence>(i));
}

// Tells the checkers the role, the commit index, and the members from a status, which is all that
// they learn about such a server. It reports members only when a leader has applied all commits.
void report_hidden_log_status(const ww_status& status, Context& context, Applier& applier) {
    Observer& observer = context.observer;
    const bool leads = status.role == WW_LEADER;
    if (leads && status.term == 0) observer.missing(Evidence::roles);
    if (Term{status.term} != observer.term()) observer.step_down();
    observer.role(status);
    // An adapter may report only one of the two indexes, so each stands in for the other.
    const Index commit{std::max(status.commit_index, status.applied_index)};
    const Index applied = status.applied_index == 0 ? commit : Index{status.applied_index};
    observer.commit(commit, context.disk.log(), {});
    if (applied != applier.applied())
        // The entries are hidden, so one no-op stands for all that the server has applied.
        context.effects->add_rare().applied.push_back({{{}, applied}, EntryKind::noop, {}});
    applier.jump_to(applied);

    // If n1 bootstraps alone, that doesn't remove n2 and n3. Restarts and spares come later.
    if (context.adapter.supports(WW_FORMS_CLUSTER) && !context.has_formed &&
        context.settings.incarnation == 1 &&
        !context.settings.spares.contains(context.settings.self))
        return;
    // A server that joins or replays its log passes through members that are long gone.
    if (!leads || applied != commit || !context.adapter.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    if (status.members == nullptr) return observer.missing(Evidence::members);
    if (!observer.uses_members_of(status) || observer.configured().term != observer.term())
        observer.configuration(status, {observer.term(), commit});
}

}  // namespace whitewater::raft::guest
