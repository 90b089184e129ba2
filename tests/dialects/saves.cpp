// Turns the writes of the core into saves, and reads them back.
#include "tests/dialects/saves.hpp"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "tests/dialects/spoken.hpp"

namespace whitewater::dialects {

using namespace raft;
using guest::bytes_of;
using guest::view_of;

namespace {

constexpr std::uint64_t most_parts = 8;
constexpr std::string_view commit_key = "commit";
constexpr std::string_view farewell_key = "left";

ww_bytes bytes_of_text(std::string_view text) {
    return {text.data(), text.size()};
}

Entry entry_of(const ww_entry& entry) {
    const EntryKind kind = entry.kind == WW_COMMAND ? EntryKind::command
                           : entry.kind == WW_NOOP  ? EntryKind::noop
                                                    : EntryKind::configuration;
    return {{entry.term}, kind, view_of(entry.data)};
}
ww_entry entry_of(const Entry& entry) {
    const std::uint32_t kind = entry.kind == EntryKind::command ? WW_COMMAND
                               : entry.kind == EntryKind::noop  ? WW_NOOP
                                                                : WW_CONFIGURATION;
    return {entry.term.value, kind, 0, bytes_of(entry.command)};
}

// A leader appends a configuration only when the one before is committed. Returns that one's index.
Index second_last_configuration(const Log& log) {
    Index last;
    Index before;
    for (Index i = next(log.base().index); i <= log.last().index; i = next(i))
        if (log.at(i).kind == EntryKind::configuration) before = std::exchange(last, i);
    return before;
}

}  // namespace

Found::Found(const ww_start& from)
    : hard_state{{from.term}, {from.voted_for}},
      snapshot(Snapshot::read(view_of(from.snapshot.metadata)).value_or(Snapshot())),
      log(snapshot.last(), snapshot.log_hash()) {
    const std::span entries(from.entries, from.entry_count);
    const std::size_t covered = next(snapshot.last().index).value - from.first_index;
    has_stale_log = covered > entries.size() ||
                    (covered > 0 && entries[covered - 1].term != snapshot.last().term.value);
    if (!has_stale_log)
        for (const ww_entry& entry : entries.subspan(covered)) log.append(entry_of(entry));

    if (has(idle_leader)) commit = {1};
    if (has(switches_when_applied)) commit = std::max(commit, second_last_configuration(log));
    for (const ww_key& key : std::span(from.keys, from.key_count)) {
        const std::string_view name = as_text(view_of(key.key));
        if (name == farewell_key) has_left = true;
        if (name != commit_key) continue;
        const Index saved{Reader(view_of(key.value)).u64()};
        if (saved > snapshot.last().index && shows(saves_commit)) commit = std::max(commit, saved);
    }
}

Saves::Saves(ww_harness* harness, const Raft& raft)
    : harness_(harness), raft_(raft), term_(raft.term()), last_(raft.log().last().index) {}

std::uint64_t Saves::id_of(Token token) {
    return has(blocking_saves) || token == Token{} ? 0 : (token.value + 1) * most_parts - 1;
}

Token Saves::token_of(std::uint64_t id) {
    return {(id + 1) / most_parts - 1};
}

void Saves::write(const Persist& write) {
    ww_save whole = hard_state();
    std::vector<ww_entry> entries;
    if (write.first != Index{}) {
        for (Index i = write.first; i <= write.last; i = next(i))
            entries.push_back(entry_of(raft_.log().at(i)));
        last_ = write.last;
    }
    whole.first_index = write.first.value;
    whole.entries = entries.data();
    whole.entry_count = entries.size();
    const Snapshot& taken = raft_.snapshot();
    if (!write.snapshot.empty())
        whole.snapshot = {taken.last().index.value, taken.last().term.value,
                          bytes_of(taken.state()), bytes_of(taken.bytes())};
    Bytes commit;
    ww_key key{};
    if (has(saves_commit)) {
        Writer(commit).u64(std::min(raft_.commit(), write.last).value);
        key = {bytes_of_text(commit_key), bytes_of(commit)};
        whole.keys = &key;
        whole.key_count = 1;
    }

    std::vector<ww_save> parts = parts_before(whole);
    parts.push_back(whole);
    if (shows(more_syncs)) parts.push_back(hard_state());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (!shows(blocking_saves)) parts[i].id = id_of(write.token) - (parts.size() - 1 - i);
        save(parts[i]);
    }
}

// Returns the saves that precede `whole`, and removes from it what they hold. A crash after any of
// them leaves a state that a server may have.
std::vector<ww_save> Saves::parts_before(ww_save& whole) const {
    std::vector<ww_save> parts;
    const auto add_term = [&](std::uint64_t term) {
        parts.push_back(hard_state());
        parts.back().term = term;
        parts.back().voted_for = 0;
    };
    if (whole.term > term_.value + 1 && shows(two_terms)) add_term(whole.term - 1);
    if (whole.term > term_.value && whole.voted_for != 0 && shows(vote_apart)) add_term(whole.term);
    if (whole.snapshot.index != 0 && shows(compacts_apart)) {
        parts.push_back(hard_state());
        parts.back().snapshot = std::exchange(whole.snapshot, {});
        parts.back().keeps_log = 1;
        whole.compact_index = raft_.log().base().index.value;
    }
    return parts;
}

void Saves::write_truncation() {
    if (raft_.log().last().index >= last_) return;
    last_ = raft_.log().last().index;
    ww_save truncation = hard_state();
    truncation.first_index = next(last_).value;
    save(truncation);
}

void Saves::remove_stale_log() {
    ww_save removal = hard_state();
    removal.compact_index = raft_.log().base().index.value;
    removal.first_index = removal.compact_index + 1;
    save(removal);
}

void Saves::write_farewell() {
    const ww_key key{bytes_of_text(farewell_key), bytes_of_text("yes")};
    ww_save farewell = hard_state();
    farewell.keys = &key;
    farewell.key_count = 1;
    save(farewell);
}

ww_save Saves::hard_state() const {
    ww_save save{};
    save.struct_size = sizeof save;
    save.voted_for = raft_.hard_state().vote.value;
    save.term = raft_.hard_state().term.value;
    return save;
}

void Saves::save(const ww_save& save) {
    term_ = {save.term};
    harness_->save(harness_, &save);
}

}  // namespace whitewater::dialects
