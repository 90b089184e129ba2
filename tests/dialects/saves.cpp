// Turns the writes of the core into saves, and reads them back.
#include "tests/dialects/saves.hpp"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "kv/store/command.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/observer.hpp"
#include "tests/dialects/spoken.hpp"

namespace whitewater::dialects {

using namespace raft;
using guest::bytes_of;
using guest::view_of;

namespace {

constexpr std::uint64_t most_parts = 8;
constexpr std::string_view commit_key = "commit";
constexpr std::string_view farewell_key = "left";
constexpr std::string_view led_key = "led";

ww_bytes bytes_of_text(std::string_view text) {
    return {text.data(), text.size()};
}

Entry entry_of(const ww_entry& entry) {
    if (entry.kind == WW_WRAPPED_COMMAND)
        return {{entry.term}, EntryKind::command, view_of(entry.data).subspan(entry.tag)};
    EntryKind kind = EntryKind::configuration;
    if (entry.kind == WW_COMMAND) kind = EntryKind::command;
    if (entry.kind == WW_NOOP) kind = EntryKind::noop;
    return {{entry.term}, kind, view_of(entry.data)};
}
ww_entry entry_of(const Entry& entry) {
    std::uint32_t kind = WW_CONFIGURATION;
    if (entry.kind == EntryKind::command) kind = WW_COMMAND;
    if (entry.kind == EntryKind::noop) kind = WW_NOOP;
    return {entry.term.value, kind, 0, bytes_of(entry.command)};
}

// Puts a header of 1 to 4 bytes before the command. The entry then points into `room`.
void wrap(ww_entry& entry, Bytes& room) {
    const ByteView command = view_of(entry.data);
    const auto size = static_cast<std::uint32_t>(1 + entry.term % 4);
    room.resize(size);
    room.append_range(command);
    entry = {entry.term, WW_WRAPPED_COMMAND, size, bytes_of(room)};
}

Bytes some_command() {
    kv::Command put{};
    put.client = {max_nodes + 2};
    put.sequence = put.attempt = 1;
    put.kind = kv::OperationKind::put;
    Bytes bytes;
    encode(put, bytes);
    return bytes;
}

// The key points into `room`.
ww_key key_with(std::string_view name, std::uint64_t number, Bytes& room) {
    Writer(room).u64(number);
    return {bytes_of_text(name), bytes_of(room)};
}

// A leader appends a configuration only when the one before is committed. Returns that one's index.
Index second_last_configuration(const Log& log) {
    Index last;
    Index before;
    for (Index i = next(log.base().index); i <= log.last().index; i = next(i))
        if (log.at(i).kind == EntryKind::configuration) before = std::exchange(last, i);
    return before;
}

// The metadata is empty for the first members, and otherwise has the ID of an entry before them.
std::vector<ww_member> members_in(const Snapshot& snapshot, const Configuration& first) {
    Reader from(snapshot.metadata());
    from.u64();
    from.u64();
    return guest::members_of(Configuration::read(from.blob()).value_or(first));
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
    if (has(first_entries) || has(term_zero)) add_first_entries(from);
    if (has(switches_when_applied)) commit = std::max(commit, second_last_configuration(log));
    for (const ww_key& key : std::span(from.keys, from.key_count)) {
        const std::string_view name = as_text(view_of(key.key));
        if (name == farewell_key) has_left = true;
        if (name == led_key) has_led = Reader(view_of(key.value)).u64() == from.term;
        if (name != commit_key) continue;
        const Index saved{Reader(view_of(key.value)).u64()};
        if (saved > snapshot.last().index && shows(saves_commit)) commit = std::max(commit, saved);
    }
}

// All initial members begin with the same entries, so those are committed with a single copy. A
// server that joins later gets them from its leader.
void Found::add_first_entries(const ww_start& from) {
    const Configuration first = guest::configuration_of({from.members, from.member_count});
    const Index last{shows(first_entries) ? from.member_count : 1};
    is_unsaved = log.last().index == Index{} && first.members().contains({from.id});
    if (is_unsaved) {
        const Term term{shows(term_zero) ? 0U : 1U};
        hard_state.term = std::max(hard_state.term, term);
        if (from.id == 2 && has(first_entries_differ)) log.append({term, EntryKind::noop, {}});
        if (has(first_entries_hold_command)) log.append({term, EntryKind::command, some_command()});
        while (log.last().index < last) log.append({term, EntryKind::configuration, first.bytes()});
    }
    commit = std::min(last, log.last().index);
}

Saves::Saves(ww_harness* harness, const Raft& raft, const Configuration& first, Index saved)
    : harness_(harness),
      raft_(raft),
      first_(first),
      term_(raft.term()),
      vote_(raft.hard_state().vote),
      last_(saved) {}

std::uint64_t Saves::id_of(Token token) const {
    if (has(blocking_saves) || token == Token{}) return 0;
    const auto holder = std::ranges::lower_bound(written_, token);
    return ((holder == written_.end() ? token : *holder).value + 1) * most_parts - 1;
}

Token Saves::token_of(std::uint64_t id) {
    return {(id + 1) / most_parts - 1};
}

void Saves::add(const Persist& write) {
    if (!open_) open_ = Write{};
    added_ = write.token;
    const bool is_lower = write.first != Index{} && write.first < open_->first;
    if (open_->first == Index{} || is_lower || !write.snapshot.empty()) open_->first = write.first;
    if (!write.snapshot.empty()) open_->has_snapshot = true;
}

void Saves::write() {
    if (!open_) return;
    Write write = *std::exchange(open_, std::nullopt);
    written_.push_back(added_);
    const Index last = raft_.log().last().index;
    write.first = std::min(write.first, next(last));
    ww_save whole = hard_state();
    std::vector<ww_entry> entries;
    std::vector<Bytes> wrapped;
    for (Index i = write.first; i != Index{} && i <= last; i = next(i)) {
        ww_entry& entry = entries.emplace_back(entry_of(raft_.log().at(i)));
        if (entry.kind == WW_COMMAND && shows(wraps_commands)) wrap(entry, wrapped.emplace_back());
    }
    whole.first_index = write.first.value;
    whole.entries = entries.data();
    whole.entry_count = entries.size();
    const Snapshot& taken = raft_.snapshot();
    if (write.has_snapshot)
        whole.snapshot = {taken.last().index.value, taken.last().term.value,
                          bytes_of(taken.state()), bytes_of(taken.bytes())};
    Bytes commit;
    Bytes term;
    std::vector<ww_key> keys;
    if (has(saves_commit))
        keys.push_back(key_with(commit_key, std::min(raft_.commit(), last).value, commit));
    if (has(resumes_term) && raft_.role() == Role::leader)
        keys.push_back(key_with(led_key, whole.term, term));
    whole.keys = keys.data();
    whole.key_count = keys.size();

    std::vector<ww_save> parts = parts_before(whole);
    if (write.first != Index{}) last_ = last;
    parts.push_back(whole);
    if (shows(more_syncs)) parts.push_back(hard_state());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (!shows(blocking_saves) && added_ != Token{})
            parts[i].id = id_of(added_) - (parts.size() - 1 - i);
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
    const bool follows_new_leader = whole.term > term_.value && whole.voted_for == 0 &&
                                    whole.entry_count > 0 && raft_.role() != Role::leader;
    if (follows_new_leader && whole.snapshot.index == 0 && shows(entries_first)) {
        ww_save& entries = parts.emplace_back(hard_state());
        entries.term = term_.value;
        entries.voted_for = vote_.value;
        entries.first_index = std::exchange(whole.first_index, 0);
        entries.entries = std::exchange(whole.entries, nullptr);
        entries.entry_count = std::exchange(whole.entry_count, 0);
    }
    if (whole.term > term_.value + 1 && shows(two_terms)) add_term(whole.term - 1);
    if (whole.term > term_.value && whole.voted_for != 0 && shows(vote_apart)) add_term(whole.term);
    const bool replaces = whole.first_index != 0 && whole.first_index <= last_.value;
    if (replaces && whole.snapshot.index == 0 && shows(truncates_apart)) {
        parts.push_back(hard_state());
        parts.back().first_index = whole.first_index;
    }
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

void Saves::save(ww_save save) {
    std::vector<ww_member> members;
    if (save.snapshot.index != 0) members = members_in(raft_.snapshot(), first_);
    save.snapshot_members = members.data();
    save.snapshot_member_count = members.size();
    term_ = {save.term};
    vote_ = {save.voted_for};
    harness_->save(harness_, &save);
}

}  // namespace whitewater::dialects
