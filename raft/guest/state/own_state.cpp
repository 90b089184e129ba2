// The requests, answers, and observations of a guest's own state machine.
#include <algorithm>
#include <utility>

#include "raft/guest/guest.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::raft::guest {

Guest& Guest::with_our_state() {
    CHECK(!has_own_state(),
          "with WW_OWN_STATE, call answer(), and report the applied index in the status");
    return *this;
}

void Guest::answer(const ww_answer& given) {
    CHECK(has_own_state(), "it needs WW_OWN_STATE");
    CHECK(given.outcome >= WW_DONE && given.outcome <= WW_UNKNOWN, "there is no outcome {}",
          given.outcome);
    CHECK(given.id != 0 && given.id % 2 == 0, "no request has the ID {}", given.id);
    say(OwnAnswer{{given.id / 2},
                  static_cast<OwnAnswer::Outcome>(given.outcome - WW_DONE),
                  std::string(as_text(view_of(given.value))),
                  {{}, {given.index}}});
}

void Guest::observe(const ww_observation& given) {
    constexpr std::size_t longest_shown = 160;
    CHECK(given.sequence != nullptr && is_word(given.sequence),
          "the name of a sequence must consist of letters, digits, '-', '_', and '.'");
    CHECK(std::max({given.position, given.from, given.subscriber}) < number_limit,
          "a number is too high");
    CHECK(given.is_progress == 0 || given.subscriber != 0, "progress needs a subscriber");
    const std::string_view data = as_text(view_of(given.data));
    say(SequenceItem{
        settings_.self, given.sequence, given.position, hash_text(data),
        printable(utf8_prefix(data, longest_shown)) + (data.size() > longest_shown ? "..." : ""),
        given.subscriber, given.from, given.is_progress != 0});
}

void Guest::say(std::variant<OwnAnswer, SequenceItem> said) {
    call_.actions.emplace_back(Call::Applying{0, {}, {}, call_.said.size()});
    call_.said.push_back(std::move(said));
}

// An adapter may answer before it saves, so the term of the entry is known only now.
void Guest::play_said(std::size_t position) {
    auto* answer =
        std::get_if<OwnAnswer>(&effects_->said.emplace_back(std::move(call_.said[position])));
    if (answer == nullptr) return;
    const Index index = std::exchange(answer->entry, {}).index;
    const Log& log = disk_.log();
    if (answer->outcome == OwnAnswer::Outcome::unknown || index <= log.base().index ||
        index > log.last().index)
        return;
    answer->entry = log.id_at(index);
    reporter_.relies_on(played_, index);
}

// Our own store stays empty, but passes the same entries and snapshots. So the checkers still see
// whether the server applies only what is committed.
void Guest::follow_own_applied(Index applied) {
    const Index snapshot = disk_.snapshot().last().index;
    if (applied_ < disk_.log().base().index && snapshot <= applied)
        restore(snapshot, disk_.snapshot().state());
    said_applied_ = applied;
    if (applied > reporter_.bootstrapped()) apply_others(applied);
}

}  // namespace whitewater::raft::guest
