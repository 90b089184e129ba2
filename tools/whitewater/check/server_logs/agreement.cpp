// Compares what the servers say about leaders, entries, and commits.
#include "tools/whitewater/check/server_logs/agreement.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace whitewater::tools {

using raft::Check;
using raft::EntryId;
using raft::Index;
using raft::Term;

namespace {

using Hash = std::optional<std::uint64_t>;

bool hashes_differ(const Hash& a, const Hash& b) {
    return a && b && *a != *b;
}

}  // namespace

// The logs of real servers are judged without knowing how their events interleave.
//
// Each server writes its own log, and their clocks may differ by any amount. So the files are never
// merged by time, and their order doesn't matter for a comparison of servers. judge.cpp follows
// each server through its own lines. It hands this class only facts that stay true once they are
// true, so that they can be compared in any order. Each Raft group has its own Agreement.
//
//     who led a term           Two servers that both led one term violate Election Safety.
//     what an entry contains   Two entries with the same index and term must have the same data,
//                              and the same term before them (Log Matching).
//     what is committed        Two servers that commit or apply one index must have the same entry,
//                              data, and state there (State Machine Safety).
//
// A value that a line leaves out is unknown, and an unknown value never differs from another. So a
// missing value can hide a violation, but can't cause a false alarm.
//
// Leader Completeness seems to need an order: was the entry committed before the election? Terms
// give that order. If a server in term T says that an entry is committed, then it was committed in
// T or earlier. The lowest such T of all servers is the entry's bound. Every leader of a term above
// the bound must have the entry. A leader of the bound's own term, or of an earlier one, isn't
// judged by that entry, whatever the timestamps say.
//
// We also know only a part of each leader's log: the unbroken run of entries that it has logged as
// appended since its last start, snapshot, or unreadable line. That part is taken at the end of its
// leadership. Of the committed entries that the leader must have, finish() picks the last one whose
// index lies in that part, and compares the two terms there. By Log Matching, that covers the
// earlier ones. If no such index lies in the part, the leader isn't judged, even if its log seems
// too short.
//
// For example, with three files:
//
//     n1   leads term 2, appends index 5 with term 2, and commits index 5 in term 2
//     n2   appends index 5 with term 2, and commits index 5 only in term 4
//     n3   leads term 3, and appends index 5 with term 3
//
// The entry at index 5 has the bound 2, the lower of 2 and 4. n3 led term 3, which is above the
// bound, and has an entry of another term at index 5. That violates Leader Completeness. Without
// n1's file, the bound is 4. For all we know then, the entry was committed after n3's term, so n3
// passes.

void Agreement::add_leader(const ServerEvent& event) {
    const ServerEvent& first = *leaders_.emplace(event.term, &event).first->second;
    verdict_.count(Check::election_safety);
    if (first.server == event.server) return;
    verdict_.add(Check::election_safety, "two_leaders", {{&event, &first}},
                 fmt::format("{} and {} both became leader of term {}. A term can have only one "
                             "leader.",
                             verdict_.name(first), verdict_.name(event), event.term.value));
}

// Checks Log Matching: all servers that append an entry with this index and term must have the same
// data in it, and an entry of the same term before it. `parent` is that term, or 0 if it is
// unknown. The first report of the entry is kept, and later ones fill in what it left out.
void Agreement::add_entry(const ServerEvent& event, Term parent) {
    // leader_completeness() needs every append, in order, to find what a leader's log held.
    appends_.emplace_back(event.server, event.entry.index, appends_.size(), event.entry.term);
    const auto [position, is_new] =
        entries_.emplace(event.entry, KnownEntry{&event, parent, event.data});
    if (is_new) return;
    KnownEntry& known = position->second;
    // The check counts as having run only if it compares two servers.
    if (known.event->server != event.server) verdict_.count(Check::log_matching);
    const bool has_other_data = hashes_differ(known.data, event.data);
    if (has_other_data || differ(known.parent, parent))
        verdict_.add(
            Check::log_matching, has_other_data ? "different_contents" : "different_predecessor",
            {{&event, known.event}, {event.entry}},
            fmt::format("{} and {} both have {}, but with different {}. Logs that share "
                        "an entry must be identical up to it.",
                        verdict_.name(*known.event), verdict_.name(event),
                        verdict_.text(event.entry), has_other_data ? "data" : "entries before it"));
    if (!known.data) known.data = event.data;
    if (known.parent == Term{}) known.parent = parent;
}

// Records that a server has committed or applied `entry`, and checks that against the first report
// for the same index. If they agree, the new report fills in what was unknown, and may show that
// the entry was committed in an earlier term than we knew.
void Agreement::add_committed(const ServerEvent& event, EntryId entry) {
    const bool is_applied = event.kind == ServerEvent::Kind::apply;
    const CommittedEntry reported{&event, entry, event.term, is_applied ? event.data : Hash{},
                                  is_applied ? event.state : Hash{}};
    const auto [position, is_new] = committed_.emplace(entry.index, reported);
    if (is_new) return;
    CommittedEntry& known = position->second;
    state_machine_safety(known, reported);
    if (differ(known.entry.term, entry.term)) return;
    known.by = std::min(known.by, reported.by);
    if (known.entry.term == Term{}) known.entry.term = entry.term;
    if (!known.data) known.data = reported.data;
    if (!known.state) known.state = reported.state;
}

// Checks that two reports for one index have the same entry, the same data, and the same state
// after it.
void Agreement::state_machine_safety(const CommittedEntry& known, const CommittedEntry& entry) {
    // A server can contradict itself, but the check counts as having run only with two servers.
    if (known.event->server != entry.event->server) verdict_.count(Check::state_machine_safety);
    if (!differ(known.entry.term, entry.entry.term) && !hashes_differ(known.data, entry.data) &&
        !hashes_differ(known.state, entry.state))
        return;
    const std::string first = verdict_.name(*known.event);
    const std::string second = verdict_.name(*entry.event);
    if (differ(known.entry.term, entry.entry.term)) {
        verdict_.add(Check::state_machine_safety, "committed_other_entry",
                     {{entry.event, known.event}, {entry.entry, known.entry}},
                     fmt::format("{} committed {}, but {} committed {}.", first,
                                 verdict_.text(known.entry), second, verdict_.text(entry.entry)));
    } else if (hashes_differ(known.data, entry.data)) {
        verdict_.add(Check::state_machine_safety, "applied_other_entry",
                     {{entry.event, known.event}, {entry.entry}},
                     fmt::format("{} and {} applied different data at index {}.", first, second,
                                 verdict_.number(entry.entry.index)));
    } else {
        verdict_.add(Check::state_machine_safety, "different_states",
                     {{entry.event, known.event}, {entry.entry}},
                     fmt::format("{} and {} had different states after applying index {}.", first,
                                 second, verdict_.number(entry.entry.index)));
    }
}

void Agreement::add_leadership(const ServerEvent& elected, Index base, Index last) {
    leaderships_.push_back({&elected, base, last, appends_.size()});
}

void Agreement::finish() {
    find_needed_entries();
    std::sort(appends_.begin(), appends_.end());
    for (const Leadership& leadership : leaderships_) leader_completeness(leadership);
}

// Finds for each leader the committed entry that its log must have. A leader has everything that
// was committed in earlier terms. By Log Matching, it is enough to compare the last such entry
// within the known part of its log.
void Agreement::find_needed_entries() {
    // Collect each index with the term by which it was committed. An entry whose own term is
    // unknown can't be compared with a leader's.
    std::vector<std::pair<Term, Index>> commits;
    for (const auto& [index, committed] : committed_)
        if (committed.entry.term != Term{}) commits.emplace_back(committed.by, index);
    std::sort(commits.begin(), commits.end());
    std::multimap<Term, Leadership*> by_term;
    for (Leadership& leadership : leaderships_)
        by_term.emplace(leadership.elected->term, &leadership);
    // Leaders are visited by rising term, so this set only grows. It holds the indexes that were
    // committed before the current leader's term.
    std::set<Index> committed_earlier;
    auto commit = commits.begin();
    for (const auto& [term, leader] : by_term) {
        for (; commit != commits.end() && commit->first < term; ++commit)
            committed_earlier.insert(committed_earlier.end(), commit->second);
        const auto beyond_log = committed_earlier.upper_bound(leader->last);
        if (beyond_log == committed_earlier.begin()) continue;
        const Index last_committed = *std::prev(beyond_log);
        // We know the leader's entries only after `base`.
        if (last_committed > leader->base) leader->needed = &committed_.at(last_committed);
    }
}

// Checks that a leader had the committed entry that find_needed_entries() chose for it. Its own
// entry at that index is the last one that it appended there before its leadership ended.
void Agreement::leader_completeness(const Leadership& leader) {
    if (leader.needed == nullptr) return;
    const CommittedEntry& committed = *leader.needed;
    // finish() has sorted `appends_` by server, index, and order, so the wanted append is right
    // before `end`. It exists, because the leader appended every index after `base` up to `last`.
    const Append end{leader.elected->server, committed.entry.index, leader.appends, Term{}};
    const Append& latest = *std::prev(std::lower_bound(appends_.begin(), appends_.end(), end));
    const EntryId own{std::get<Term>(latest), committed.entry.index};
    if (own.term == Term{}) return;  // the term of the leader's entry is unknown
    verdict_.count(Check::leader_completeness);
    if (own == committed.entry) return;
    verdict_.add(Check::leader_completeness, "at_election",
                 {{leader.elected}, {committed.entry, own}},
                 fmt::format("{} led term {} without {}, which had been committed in term {} or "
                             "earlier ({}). It had {} instead.",
                             verdict_.name(*leader.elected), leader.elected->term.value,
                             verdict_.text(committed.entry), committed.by.value,
                             verdict_.place(*committed.event), verdict_.text(own)));
}

}  // namespace whitewater::tools
