// Compares what the servers say about leaders, entries, and commits.
#include "tools/whitewater/recordings/traces/server_logs/agreement.hpp"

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

void Agreement::add_leader(const ServerEvent& event) {
    const ServerEvent& first = *leaders_.emplace(event.term, &event).first->second;
    verdict_.count(Check::election_safety);
    if (first.server == event.server) return;
    verdict_.add(Check::election_safety, "two_leaders", {{&event, &first}},
                 fmt::format("{} and {} both became leader of term {}. A term can have only one "
                             "leader.",
                             verdict_.name(first), verdict_.name(event), event.term.value));
}

// Log Matching: an index and a term identify an entry, its data, and the entry before it.
void Agreement::add_entry(const ServerEvent& event, Term parent) {
    appends_.emplace_back(event.server, event.entry.index, appends_.size(), event.entry.term);
    const auto [found, is_new] =
        entries_.emplace(event.entry, KnownEntry{&event, parent, event.data});
    if (is_new) return;
    KnownEntry& known = found->second;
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

void Agreement::add_committed(const ServerEvent& event, EntryId entry) {
    const bool is_applied = event.kind == ServerEvent::Kind::apply;
    const CommittedEntry reported{&event, entry, event.term, is_applied ? event.data : Hash{},
                                  is_applied ? event.state : Hash{}};
    const auto [found, is_new] = committed_.emplace(entry.index, reported);
    if (is_new) return;
    CommittedEntry& known = found->second;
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
    for (const Leadership& each : leaderships_) leader_completeness(each);
}

// Finds for each leader the committed entry that its log must have. A leader has everything that
// was committed in earlier terms. By Log Matching, it is enough to compare the last such entry
// within the known part of its log.
void Agreement::find_needed_entries() {
    std::vector<std::pair<Term, Index>> commits;
    for (const auto& [index, each] : committed_)
        if (each.entry.term != Term{}) commits.emplace_back(each.by, index);
    std::sort(commits.begin(), commits.end());
    std::multimap<Term, Leadership*> by_term;
    for (Leadership& each : leaderships_) by_term.emplace(each.elected->term, &each);
    std::set<Index> earlier;
    auto commit = commits.begin();
    for (const auto& [term, leader] : by_term) {
        for (; commit != commits.end() && commit->first < term; ++commit)
            earlier.insert(earlier.end(), commit->second);
        const auto after = earlier.upper_bound(leader->last);
        if (after != earlier.begin() && *std::prev(after) > leader->base)
            leader->needed = &committed_.at(*std::prev(after));
    }
}

void Agreement::leader_completeness(const Leadership& leader) {
    if (leader.needed == nullptr) return;
    const CommittedEntry& committed = *leader.needed;
    const Append end{leader.elected->server, committed.entry.index, leader.appends, Term{}};
    const Append& latest = *std::prev(std::lower_bound(appends_.begin(), appends_.end(), end));
    const EntryId own{std::get<Term>(latest), committed.entry.index};
    if (own.term == Term{}) return;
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
