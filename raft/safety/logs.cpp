// Checks logs: how they grow, what is removed from them, and whether they match.
#include <algorithm>

#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

namespace {

// Returns "entry 7^3", or "entries 7^3 to 9^4".
std::string entries_from(const TermRuns& log, Index from) {
    const std::string first = text(entry_at(log, from));
    const EntryId last = log.last();
    if (from >= last.index) return "entry " + first;
    return fmt::format("entries {} to {}", first, text(last));
}

}  // namespace

// If the log already has an entry at this index, the server overwrote it without reporting
// `truncated`.
void Checkers::appended(ObservedServer& s, const Observation& o) {
    if (s.is_recovering) return recovered_entry(s, o);
    leader_append_only(s, o.entry.index);
    if (o.entry.index <= s.log.last().index) remove_from(s, o.entry.index);
    if (!contiguous_log(s, o.entry)) return;
    record_entry(s, o.entry, o.hash);
    s.log.extend(o.entry.term, o.entry.index);
    s.disk.appended(o.entry);
}

void Checkers::truncated(ObservedServer& s, Index from) {
    leader_append_only(s, from);
    remove_from(s, from);
}

void Checkers::remove_from(ObservedServer& s, Index from) {
    removes_only_conflicts(s, from);
    keeps_committed(s, from);
    s.log.truncate(from);
    s.disk.truncated(from);
}

// Compares a new entry with the first one that had the same index and term, or records it as that.
void Checkers::record_entry(const ObservedServer& s, EntryId entry, std::uint64_t prefix) {
    const KnownEntry reported{
        .term = entry.term, .parent = s.log.last().term, .prefix = prefix, .first_server = s.self};
    const KnownEntry* known = entries_.find(entry);
    if (known == nullptr) {
        entries_.add(reported, entry.index);
    } else {
        log_matching(s, entry, reported, *known);
    }
}

// log_matching, for an entry that the server had before: its prefix must still be the same.
void Checkers::log_matching_of_prefix(const ObservedServer& s, EntryId entry,
                                      std::uint64_t prefix) {
    const KnownEntry* known = entries_.find(entry);
    if (known == nullptr) return;
    log_matching(s, entry,
                 {.term = entry.term, .parent = {}, .prefix = prefix, .first_server = s.self},
                 *known);
}

// Returns "leader of term 3". If the leader has entered a later term but not yet stepped down, its
// current term is not the one it led, so both are named.
std::string Checkers::leadership_of(const ObservedServer& s) const {
    const auto own = std::find_if(elections_.rbegin(), elections_.rend(),
                                  [&](const Election& e) { return e.leader == s.self; });
    if (own == elections_.rend() || own->term == s.term)
        return fmt::format("leader of term {}", s.term.value);
    return fmt::format("which had led term {} and was stepping down in term {}", own->term.value,
                       s.term.value);
}

// Leader Append-Only (§3.5, Figure 3.2): "a leader never overwrites or deletes entries in its log;
// it only appends new entries". `index` is where the leader writes or truncates.
// Cost: one comparison.
void Checkers::leader_append_only(const ObservedServer& s, Index index) {
    if (s.role != Role::leader) return;
    count_comparison(Check::leader_append_only);
    if (index > s.log.last().index) return;
    report(Check::leader_append_only, [&]() -> ViolationDetails {
        return {fmt::format("{}, {}, removed {} from its own log. A leader may only append.",
                            name_of(s.self), leadership_of(s), entries_from(s.log, index)),
                "removed_own_entries",
                {s.self},
                {entry_at(s.log, index)}};
    });
}

// Log Matching (§3.5, Figure 3.2): "if two logs contain an entry with the same index and term, then
// the logs are identical in all entries up through the given index". `reported` and `known` both
// describe `entry`. Their hashes cover the whole prefix, so one comparison with the first server
// that had the entry is a comparison with all servers. Cost: two comparisons.
void Checkers::log_matching(const ObservedServer& s, EntryId entry, const KnownEntry& reported,
                            const KnownEntry& known) {
    count_comparison(Check::log_matching);
    const bool parents_differ =
        reported.parent != known.parent && reported.parent != Term{} && known.parent != Term{};
    if (reported.prefix == known.prefix && !parents_differ) return;
    report(Check::log_matching, [&]() -> ViolationDetails {
        const bool is_same_server = s.self == known.first_server;
        const std::string other = name_of(known.first_server);
        std::string what;
        if (parents_differ) {
            what = fmt::format(
                "{} has entry {} after an entry of term {}, but {} it followed one of "
                "term {}.",
                name_of(s.self), text(entry), reported.parent.value,
                is_same_server ? "earlier" : "in " + other + "'s log", known.parent.value);
        } else if (is_same_server) {
            what = fmt::format("{} had entry {} twice, but with different logs up to it.", other,
                               text(entry));
        } else {
            what = fmt::format("{} and {} both had entry {}, but with different logs up to it.",
                               other, name_of(s.self), text(entry));
        }
        return {what + " Logs that share an entry must be identical up to it.",
                parents_differ ? "different_predecessor" : "different_contents",
                {s.self, known.first_server},
                {entry}};
    });
}

// §3.5: the consistency check of AppendEntries lets a log grow only at its end.
// Cost: one comparison.
bool Checkers::contiguous_log(const ObservedServer& s, EntryId entry) {
    count_comparison(Check::contiguous_log);
    const Index expected = next(s.log.last().index);
    if (entry.index == expected) return true;
    report(Check::contiguous_log, [&]() -> ViolationDetails {
        return {
            fmt::format("{} appended entry {} to its log, which {}. The next entry must have index "
                        "{}.",
                        name_of(s.self), text(entry), end_of(s.log), expected.value),
            "gap",
            {s.self},
            {entry}};
    });
    return false;
}

// §3.5: a follower deletes an entry only if "an existing entry conflicts with a new one (same index
// but different terms)". An entry that the leader has, too, doesn't conflict, so a delayed or
// duplicated AppendEntries must not remove it. Cost: one lookup in the leader's log.
void Checkers::removes_only_conflicts(const ObservedServer& s, Index from) {
    const Election* election = election_in(s.term);
    if (election == nullptr || election->leader == s.self) return;
    const ObservedServer& leader = server(election->leader);
    if (!leader.leads_in(s.term) || from <= leader.log.base()) return;
    count_comparison(Check::removes_only_conflicts);
    const EntryId removed = entry_at(s.log, from);
    if (!leader.log.holds(removed)) return;
    report(Check::removes_only_conflicts, [&]() -> ViolationDetails {
        return {fmt::format("{} removed {} from its log, although {}, leader of term {}, has "
                            "entry {}, too. The leader may already count on this copy.",
                            name_of(s.self), entries_from(s.log, from), name_of(leader.self),
                            s.term.value, text(removed)),
                "matching_entries",
                {s.self, leader.self},
                {removed}};
    });
}

// §3.6: every later leader has the committed entries, so nothing can conflict with them. A server
// has no reason to remove what it knows to be committed. Cost: one comparison.
void Checkers::keeps_committed(const ObservedServer& s, Index from) {
    count_comparison(Check::keeps_committed);
    if (from > s.commit) return;
    report(Check::keeps_committed, [&]() -> ViolationDetails {
        return {fmt::format("{} removed {} from its log, although it knew that the log was "
                            "committed up to index {}.",
                            name_of(s.self), entries_from(s.log, from), s.commit.value),
                "removed",
                {s.self},
                {entry_at(s.log, from)}};
    });
}

}  // namespace whitewater::raft
