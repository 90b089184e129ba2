// The requests, answers, and observations of a guest's own state machine.
#include "raft/guest/own_state/own_state.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

namespace {

void record_output(RecordedCall& call, std::variant<OwnAnswer, SequenceItem> said) {
    call.actions.emplace_back(RecordedCall::Applying{0, {}, {}, call.said.size()});
    call.said.push_back(std::move(said));
}

}  // namespace

// A guest with its own state machine shows us no commands, so only its status tells how far it has
// applied.
Index OwnState::skip_non_commands(const Log& log, Index end) const {
    if (applied() < log.base().index) return applied();
    return std::max(applied(), std::min({end, log.last().index, reported_applied()}));
}

EntryKind OwnState::pass(const Log& /*log*/) {
    snapshots_.note_applied(applied());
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

// The server may have applied the snapshot's entries in this call, so no status has shown that yet.
ww_snapshot OwnState::for_disk(const ww_snapshot& snapshot) {
    const Index end{snapshot.index};
    if (end > applied() && context().disk.log().matches({{snapshot.term}, end})) follow_status(end);
    return snapshots_.wrapped(snapshot);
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
          "the name of a sequence must consist of letters, digits, '-', '_', and '.'");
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

}  // namespace whitewater::raft::guest
