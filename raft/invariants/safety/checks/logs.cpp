// Checks logs: how they grow, what is removed from them, and whether they match.
#include <algorithm>
#include <utility>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

namespace {

// Returns "entry 7 (term 3)", or "entries 7 (term 3) to 9 (term 4)".
std::string entries_from(const TermRuns& log, Index from) {
    const std::string first = text(entry_at(log, from));
    const EntryId last = log.last();
    if (from >= last.index) return "entry " + first;
    return fmt::format("entries {} to {}", first, text(last));
}

bool differ(const KnownEntry& a, const KnownEntry& b) {
    const bool are_parents_known = a.parent != Term{} && b.parent != Term{};
    return a.prefix != b.prefix || (are_parents_known && a.parent != b.parent);
}

}  // namespace

// Remembers what the server had promised of the entries from `first` to `last`, which it removes.
void LogChecker::owe(OwedEntry& owed, const ObservedServer& s, Index first, Index last) const {
    last = std::min(last, s.promised);
    if (last >= first && last > owed.entry.index) owed = {entry_at(s.log, last), cluster_.event};
}

void LogChecker::truncated(ObservedServer& s, Index from) {
    leader_append_only(s, from);
    if (from <= s.log.last().index) remove_from(s, from);
}

[[gnu::noinline]] void LogChecker::remove_from(ObservedServer& s, Index from) {
    removes_only_conflicts(s, from);
    keeps_committed(s, from);
    s.promised = std::min(s.promised, std::max(previous(from), owed_[s.self].last()));
    s.truncate(from);
}

// Compares a new entry with the first one that had the same index and term, or records it as that.
// A leader may make an entry again if the first one is gone and nobody has seen it. Should it turn
// up after all, it differs from the new one.
void LogChecker::record_entry(const ObservedServer& s, EntryId entry, std::uint64_t prefix) {
    const KnownEntry reported{
        .term = entry.term, .parent = s.log.last().term, .prefix = prefix, .first_server = s.self};
    const KnownEntry* known = cluster_.entries.find(entry);
    if (known == nullptr) return cluster_.entries.add(reported, entry.index);
    // A server's role may show only after its first save as the leader.
    const bool may_be_its_own =
        s.leads_in(entry.term) ||
        (known->first_server == s.self &&
         (entry.term == s.term || entry.index > cluster_.committed.last().index));
    const bool is_made_again = differ(reported, *known) && !s.is_recovering && may_be_its_own &&
                               !cluster_.committed.holds(entry) &&
                               (cluster_.holders_of(entry) - NodeSet::of(s.self)).is_empty();
    if (!is_made_again) return log_matching(entry, reported, *known, {});
    log_matching(entry, reported, *known, FindingFact::only_copy);
    cluster_.entries.replace(reported, entry.index);
    std::erase_if(cluster_.configurations, [entry](const auto& each) { return each.id == entry; });
}

// log_matching, for an entry that the server had before: its prefix must still be the same.
void LogChecker::log_matching_of_prefix(const ObservedServer& s, EntryId entry,
                                        std::uint64_t prefix) {
    const KnownEntry* known = cluster_.entries.find(entry);
    if (known == nullptr) return;
    log_matching(entry,
                 {.term = entry.term, .parent = {}, .prefix = prefix, .first_server = s.self},
                 *known, {});
}

// Returns "leader of term 3". If the leader has entered a later term but not yet stepped down, its
// current term is not the one it led, so both are named.
std::string LogChecker::leadership_of(const ObservedServer& s) const {
    const auto own =
        std::ranges::find_last(cluster_.elections, s.self, &ObservedElection::leader).begin();
    if (own == cluster_.elections.end() || own->term == s.term)
        return fmt::format("leader of term {}", s.term);
    return fmt::format("which had led term {} and was stepping down in term {}", own->term, s.term);
}

// n2 is in term 1, gets the entries of n3 for term 2, and saves them before it enters that term. So
// its entries conflict with the sender's. If a later leader lacks one, it can never be committed in
// term 1. The same holds if one batch also brings term 3, whose leader has that entry again.
[[gnu::noinline]] bool LogChecker::is_lacked_by_later_leader(const ObservedServer& s,
                                                             EntryId entry) const {
    const Term before = std::min(s.term, s.written_term);
    for (auto e = cluster_.elections.rbegin(); e != cluster_.elections.rend() && e->term > before;
         ++e)
        if (cluster_.leaders_entry(e->term, entry.index) != entry) return true;
    return false;
}

// Leader Append-Only (§3.5, Figure 3.2): "a leader never overwrites or deletes entries in its log;
// it only appends new entries". `index` is where the leader writes or truncates.
// A server that has entered a later term no longer leads, whatever its role still says.
// Cost: one comparison.
void LogChecker::leader_append_only(const ObservedServer& s, Index index) {
    if (s.role != Role::leader) return;
    count_comparison(Check::leader_append_only);
    if (index > s.log.last().index) return;
    const EntryId first = entry_at(s.log, index);
    const bool is_open = !cluster_.committed.holds(first);
    const Facts facts{
        {FindingFact::only_copy, is_open && cluster_.holders_of(first) == NodeSet::of(s.self)},
        {FindingFact::term_is_over,
         is_open && (s.led_in != s.term || is_lacked_by_later_leader(s, first))}};
    report_with(Check::leader_append_only, facts, [&] {
        return details({"removed_own_entries", {s.self}, {entry_at(s.log, index)}},
                       "{}, {}, removed {} from its own log.", s.self, leadership_of(s),
                       entries_from(s.log, index))
            .with_danger("A leader may only append.");
    });
}

// Log Matching (§3.5, Figure 3.2): "if two logs contain an entry with the same index and term, then
// the logs are identical in all entries up through the given index". `reported` and `known` both
// describe `entry`. Their hashes cover the whole prefix, so one comparison with the first server
// that had the entry is a comparison with all servers. Cost: two comparisons.
void LogChecker::log_matching(EntryId entry, const KnownEntry& reported, const KnownEntry& known,
                              Facts facts) {
    count_comparison(Check::log_matching);
    if (!differ(reported, known)) return;
    report_with(Check::log_matching, facts, [&] {
        const ObservedServer& s = server(reported.first_server);
        const bool parents_differ =
            reported.parent != known.parent && reported.parent != Term{} && known.parent != Term{};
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
        return details({parents_differ ? "different_predecessor" : "different_contents",
                        {s.self, known.first_server},
                        {entry}},
                       "{}", what)
            .with_danger("Logs that share an entry must be identical up to it.");
    });
}

// §3.5: the consistency check of AppendEntries lets a log grow only at its end. A server may save
// the entries after a snapshot before the snapshot itself. Until then, they don't count as its
// own, so persisted_before_sent objects if it acknowledges them. Cost: one comparison.
bool LogChecker::contiguous_log(ObservedServer& s, EntryId entry) {
    count_comparison(Check::contiguous_log);
    const Index expected = next(s.log.last().index);
    if (entry.index == expected) {
        contiguous_log_of_terms(s, entry);
        s.beyond_gap = {};
        return true;
    }
    if (std::exchange(s.beyond_gap, entry.index) != Index{}) return false;  // the same gap
    const Index missing = previous(entry.index);
    const bool may_be_covered = missing <= cluster_.committed.last().index || !has(committed_log);
    const Facts facts{{FindingFact::committed, may_be_covered}};
    report_with(Check::contiguous_log, facts, [&] {
        return details({"gap", {s.self}, {entry}}, "{} appended entry {} to its log, which {}.",
                       s.self, entry, end_of(s.log))
            .with_danger(fmt::format("The next entry must have index {}.", expected.value));
    });
    return false;
}

// §3.6.1: elections compare logs by their last entries, so those must have the highest terms.
// The server needn't have appended the entry now: it may have kept it when it loaded a snapshot.
void LogChecker::contiguous_log_of_terms(const ObservedServer& s, EntryId entry) {
    if (entry.term >= s.log.last().term) return;
    report(Check::contiguous_log, [&] {
        return details({"falling_term", {s.self}, {entry}},
                       "{}'s log has entry {} right after entry {}. No leader's log has a term "
                       "that falls, and this one now looks older in elections.",
                       s.self, entry, s.log.last());
    });
}

// §3.5: a follower deletes an entry only if "an existing entry conflicts with a new one (same index
// but different terms)". An entry that the leader has, too, doesn't conflict, so a delayed or
// duplicated AppendEntries must not remove it. Its next write shows whether that is a hazard.
// Cost: one lookup in the leader's log, and one for each later leader.
void LogChecker::removes_only_conflicts(const ObservedServer& s, Index from) {
    const ObservedElection* election = cluster_.election_in(s.term);
    if (election == nullptr || election->leader == s.self) return;
    const ObservedServer& leader = server(election->leader);
    if (!leader.leads_in(s.term) || from == Index{}) return;
    count_comparison(Check::removes_only_conflicts);
    const EntryId removed = entry_at(s.log, from);
    if (!leader.log.holds(removed)) return;
    if (is_lacked_by_later_leader(s, removed)) return;
    owe(owed_[s.self].to_leader, s, from, previous(TermRuns::first_difference(s.log, leader.log)));
    report_with(Check::removes_only_conflicts, FindingFact::only_in_memory, [&] {
        return details(
            {"matching_entries", {s.self, leader.self}, {removed}},
            "{} removed {} from its log, although {}, leader of term {}, has entry {}, too.",
            s.self, entries_from(s.log, from), leader.self, s.term, removed);
    });
}

// §3.6: every later leader has the committed entries, so nothing can conflict with them. A server
// has no reason to remove what it knows to be committed. Cost: one comparison.
void LogChecker::keeps_committed(const ObservedServer& s, Index from) {
    count_comparison(Check::keeps_committed);
    if (from > s.commit) return;
    const Index agreed = previous(TermRuns::first_difference(s.log, cluster_.committed));
    owe(owed_[s.self].as_committed, s, from, std::min(s.commit, agreed));
    report_with(Check::keeps_committed, FindingFact::only_in_memory, [&] {
        return details({"removed", {s.self}, {entry_at(s.log, from)}},
                       "{} removed {} from its log, although it knew that the log was committed up "
                       "to index {}.",
                       s.self, entries_from(s.log, from), s.commit);
    });
}

// The hazard of both checks above: a write takes a promised entry from the disk. Even if the next
// write puts it back, a crash can fall between the two. Cost: two comparisons.
[[gnu::noinline]] void LogChecker::keeps_promised_entries(const ObservedServer& s) {
    const OwedEntry matching = std::exchange(owed_[s.self].to_leader, {});
    const OwedEntry committed = std::exchange(owed_[s.self].as_committed, {});
    const std::uint64_t write =
        std::exchange(cluster_.event, matching.event);  // the removal is to blame
    if (!s.log.holds(matching.entry))
        report(Check::removes_only_conflicts, [&] {
            return details({"matching_entries", {s.self}, {matching.entry}},
                           "{} removed entry {} from its stored log, although it had acknowledged "
                           "it, and its leader has it, too. The leader may already count on this "
                           "copy.",
                           s.self, matching.entry);
        });
    cluster_.event = committed.event;
    if (!s.log.holds(committed.entry))
        report(Check::keeps_committed, [&] {
            return details({"removed", {s.self}, {committed.entry}},
                           "{} removed entry {} from its stored log, although it knew that the "
                           "entry was committed. The commit may rest on this copy.",
                           s.self, committed.entry);
        });
    cluster_.event = write;
}

}  // namespace whitewater::raft
