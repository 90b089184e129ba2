// Follows each server through its own log, and lists what could not be checked.
#include "tools/analysis/server_logs/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/invariants/safety/names.hpp"
#include "raft/invariants/safety/term_runs.hpp"

namespace whitewater::analysis {

using raft::Check;
using raft::EntryId;
using raft::Evidence;
using raft::Index;
using raft::Term;

namespace {

// Collects what the checks of server logs find.

struct Involved {
    std::vector<const importers::ServerEvent*> events;  // one for each server, the main one first
    std::vector<raft::EntryId> entries{};
};

class VerdictBuilder {
  public:
    explicit VerdictBuilder(const importers::ServerLogs& logs) : logs_(logs) {}

    // Counts a comparison of two things that could have differed.
    void count(raft::Check check) { ++verdict_.comparisons[std::to_underlying(check)]; }
    // Use the variants of the safety checks. In the violation, node N is ServerLogs::servers[N -
    // 1].
    void add(raft::Check check, const char* variant, Involved involved, std::string sentence) {
        raft::Violation violation = raft::violation_of(check, variant, std::move(sentence));
        for (const importers::ServerEvent* event : involved.events)
            violation.involved.push_back(NodeId{static_cast<std::uint32_t>(event->server + 1)});
        violation.entries = std::move(involved.entries);
        for (raft::EntryId& entry : violation.entries) entry.index.value -= logs_.index_shift;
        verdict_.findings.add(std::move(violation));
    }

    // Returns the line of the event, such as "n2.log:17".
    std::string place(const importers::ServerEvent& event) const {
        return fmt::format("{}:{}", logs_.files[event.file], event.line);
    }
    // Returns the server and the line, such as "n2 (n2.log:17)".
    std::string name(const importers::ServerEvent& event) const {
        return fmt::format("{} ({})", logs_.servers[event.server].name, place(event));
    }

    // Returns an index as the logs have it.
    std::int64_t number(raft::Index index) const {
        return static_cast<std::int64_t>(index.value - logs_.index_shift);
    }
    // Returns the name of an entry for sentences.
    std::string text(raft::EntryId entry) const {
        return fmt::format("entry {} of term {}", number(entry.index), entry.term.value);
    }

    ServerLogVerdict& verdict() { return verdict_; }

  private:
    const importers::ServerLogs& logs_;
    ServerLogVerdict verdict_;
};

// Returns true if the terms are known and differ. The term 0 is unknown.
bool differ(raft::Term a, raft::Term b) {
    return a != raft::Term{} && b != raft::Term{} && a != b;
}

// Once one of these facts is true, it stays true: who led a term, what an entry contains, and what
// is committed. So two servers can be compared although nobody knows which event came first.
class Agreement {
  public:
    explicit Agreement(VerdictBuilder& verdict) : verdict_(verdict) {}

    // A server became leader.
    void add_leader(const importers::ServerEvent& event);
    // A server appended an entry after one of term `parent` (0: unknown).
    void add_entry(const importers::ServerEvent& event, raft::Term parent);
    // A server knows that `entry` is committed, because it advanced its commit index or applied it.
    void add_committed(const importers::ServerEvent& event, raft::EntryId entry);
    // A leadership ended. The leader had appended all entries after `base` up to `last`.
    void add_leadership(const importers::ServerEvent& elected, raft::Index base, raft::Index last);

    // Compares the leaders' logs with what is committed. Call it once, after all events.
    void finish();

  private:
    struct KnownEntry {
        const importers::ServerEvent* event;  // the first
        raft::Term parent;
        std::optional<std::uint64_t> data;
    };
    struct CommittedEntry {
        const importers::ServerEvent* event;  // the first
        raft::EntryId entry;
        raft::Term by;  // it was committed in this term or earlier
        std::optional<std::uint64_t> data;
        std::optional<std::uint64_t> state;
    };
    struct Leadership {
        const importers::ServerEvent* elected;
        raft::Index base;
        raft::Index last;
        std::size_t appends;                     // the number of those before its end
        const CommittedEntry* needed = nullptr;  // the last entry up to `last` that it must have
    };
    // Server, index, the number of earlier appends, and the entry's term.
    using Append = std::tuple<std::uint32_t, raft::Index, std::size_t, raft::Term>;

    void find_needed_entries();
    void state_machine_safety(const CommittedEntry& known, const CommittedEntry& entry);
    void leader_completeness(const Leadership& leader);

    VerdictBuilder& verdict_;
    std::map<raft::Term, const importers::ServerEvent*> leaders_;  // the first of each term
    std::map<raft::EntryId, KnownEntry> entries_;
    std::map<raft::Index, CommittedEntry> committed_;
    std::vector<Leadership> leaderships_;
    std::vector<Append> appends_;  // a copy of the log for each leadership would take more
};

using Hash = std::optional<std::uint64_t>;

bool hashes_differ(const Hash& a, const Hash& b) {
    return a && b && *a != *b;
}

// The logs of real servers are judged without knowing how their events interleave.
//
// Each server writes its own log, and their clocks may differ by any amount. So the files are never
// merged by time, and their order doesn't matter for a comparison of servers. The judge below
// follows each server through its own lines. It hands this class only facts that stay true once
// they are true, so that they can be compared in any order. Each Raft group has its own Agreement.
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

void Agreement::add_leader(const importers::ServerEvent& event) {
    const importers::ServerEvent& first = *leaders_.emplace(event.term, &event).first->second;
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
void Agreement::add_entry(const importers::ServerEvent& event, Term parent) {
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
void Agreement::add_committed(const importers::ServerEvent& event, EntryId entry) {
    const bool is_applied = event.kind == importers::ServerEvent::Kind::apply;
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

void Agreement::add_leadership(const importers::ServerEvent& elected, Index base, Index last) {
    leaderships_.push_back({&elected, base, last, appends_.size()});
}

void Agreement::finish() {
    find_needed_entries();
    std::ranges::sort(appends_);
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
    std::ranges::sort(commits);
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
    const Append& latest = *std::prev(std::ranges::lower_bound(appends_, end));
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

using LogKind = importers::ServerEvent::Kind;

// A server as its log describes it since its last start.
class ServerFollower {
  public:
    ServerFollower(const importers::ServerLogs& logs, VerdictBuilder& verdict, Agreement& agreement)
        : logs_(logs), verdict_(verdict), agreement_(agreement) {}

    // `life` counts how often the server's process may have started, with all of its groups.
    void take(const importers::ServerEvent& e, std::size_t life) {
        if (e.is_out_of_order) return agreement_.add_leader(e);
        if (std::exchange(life_, life) != life) start({});
        if (e.kind == LogKind::presence) return;
        if (e.kind == LogKind::start) return start(e.term);
        monotonic_term(e);
        if (elected_ != nullptr && elected_->term != e.term) end_leadership();
        switch (e.kind) {
            case LogKind::start:
            case LogKind::presence:
                return;
            case LogKind::other_role:
                return end_leadership();
            case LogKind::leader:
                agreement_.add_leader(e);
                if (elected_ == nullptr) elected_ = &e;
                return;
            case LogKind::vote:
                return vote(e);
            case LogKind::append:
                return append(e);
            case LogKind::truncate:
                return truncate(e);
            case LogKind::commit:
                return commit(e);
            case LogKind::apply:
                return agreement_.add_committed(e, e.entry);
            case LogKind::snapshot:
                log_.reset();
                commit_ = std::max(commit_, e.entry.index);
                return;
        }
    }

    void end_leadership() {
        if (elected_ != nullptr && log_)
            agreement_.add_leadership(*elected_, log_->base(), log_->last().index);
        elected_ = nullptr;
    }

  private:
    // A restart may lose whatever was not on disk: the end of the log, a vote, and a term.
    void start(Term term) {
        end_leadership();
        log_.reset();
        commit_ = {};
        term_ = term;
        if (vote_ != nullptr && !vote_->is_durable) vote_ = nullptr;
    }

    void monotonic_term(const importers::ServerEvent& e) {
        if (term_ != Term{}) verdict_.count(Check::monotonic_term);
        if (e.term < term_)
            verdict_.add(Check::monotonic_term, "decreased", {{&e}},
                         fmt::format("{} went back from term {} to term {}.", verdict_.name(e),
                                     term_.value, e.term.value));
        term_ = e.term;
    }

    void vote(const importers::ServerEvent& e) {
        if (vote_ != nullptr) {
            verdict_.count(Check::vote_once_per_term);
            if (vote_->term == e.term && vote_->candidate != e.candidate)
                verdict_.add(
                    Check::vote_once_per_term, "two_votes", {{&e}},
                    fmt::format("{} voted for {} in term {}, although it had already voted "
                                "for {} in that term ({}).",
                                verdict_.name(e), logs_.servers[e.candidate].name, e.term.value,
                                logs_.servers[vote_->candidate].name, verdict_.place(*vote_)));
        }
        vote_ = &e;
    }

    // A server may log an entry again that it already has. Then nothing changes.
    void append(const importers::ServerEvent& e) {
        const Index index = e.entry.index;
        if (elected_ != nullptr && log_) verdict_.count(Check::leader_append_only);
        const bool is_inside = log_ && index > log_->base() && index <= log_->last().index;
        const bool is_repeated = is_inside && log_->term_at(index) == e.entry.term;
        if (is_inside && !is_repeated) remove_from(e);
        agreement_.add_entry(e, log_ ? log_->term_at(previous(index)) : Term{});
        if (is_repeated) return;
        if (!log_ || log_->last().index != previous(index)) log_.emplace().restart(previous(index));
        log_->extend(e.entry.term, index);
    }

    void truncate(const importers::ServerEvent& e) {
        if (log_ && e.entry.index <= log_->base()) log_.reset();
        if (log_ && e.entry.index <= log_->last().index) remove_from(e);
    }

    // Removes the entry with the event's index, and all after it. REQUIRES: log_ has that entry.
    void remove_from(const importers::ServerEvent& e) {
        const EntryId removed{log_->term_at(e.entry.index), e.entry.index};
        if (elected_ != nullptr)
            verdict_.add(Check::leader_append_only, "removed_own_entries", {{&e}, {removed}},
                         fmt::format("{}, leader of term {}, removed {} from its own log. A leader "
                                     "may only append.",
                                     verdict_.name(e), e.term.value, verdict_.text(removed)));
        verdict_.count(Check::keeps_committed);
        if (removed.index <= commit_)
            verdict_.add(
                Check::keeps_committed, "removed", {{&e}, {removed}},
                fmt::format("{} removed {} from its log, although it knew that the log was "
                            "committed up to index {}.",
                            verdict_.name(e), verdict_.text(removed), verdict_.number(commit_)));
        log_->truncate(removed.index);
    }

    void commit(const importers::ServerEvent& e) {
        const Index index = e.entry.index;
        if (commit_ != Index{}) verdict_.count(Check::monotonic_commit);
        if (index < commit_)
            verdict_.add(Check::monotonic_commit, "decreased", {{&e}},
                         fmt::format("{} lowered its commit index from {} to {}.", verdict_.name(e),
                                     verdict_.number(commit_), verdict_.number(index)));
        // The server has entries that it didn't log, so the known part may be outdated, too.
        if (log_ && index > log_->last().index) log_.reset();
        if (log_) {
            commits_own_term_only(e);
            for (Index i = next(std::max(commit_, log_->base())); i <= index; i = next(i))
                agreement_.add_committed(e, {log_->term_at(i), i});
        }
        commit_ = std::max(commit_, index);
    }

    // The first commit index after a start isn't judged, because a server may log only then what it
    // knew before it became leader.
    void commits_own_term_only(const importers::ServerEvent& e) {
        if (elected_ == nullptr || commit_ == Index{} || e.entry.index <= commit_) return;
        verdict_.count(Check::commits_own_term_only);
        const EntryId last{log_->term_at(e.entry.index), e.entry.index};
        if (!differ(last.term, e.term)) return;
        verdict_.add(Check::commits_own_term_only, "other_term", {{&e}, {last}},
                     fmt::format("{}, leader of term {}, advanced its commit index to {}. A later "
                                 "leader can still overwrite it, even if a majority has it.",
                                 verdict_.name(e), e.term.value, verdict_.text(last)));
    }

    const importers::ServerLogs& logs_;
    VerdictBuilder& verdict_;
    Agreement& agreement_;
    std::size_t life_ = 0;
    Term term_;
    const importers::ServerEvent* elected_ = nullptr;  // since this event, it is leader
    std::optional<raft::TermRuns> log_;                // the part that is known
    Index commit_;
    const importers::ServerEvent* vote_ = nullptr;  // the latest
};

// The checks that don't need to know how the events of different servers interleave.
constexpr std::array possible = {
    Check::election_safety,     Check::leader_append_only,   Check::log_matching,
    Check::leader_completeness, Check::state_machine_safety, Check::commits_own_term_only,
    Check::keeps_committed,     Check::monotonic_term,       Check::monotonic_commit,
    Check::vote_once_per_term,
};

raft::EvidenceSet missing_evidence(const importers::ServerLogs& logs) {
    raft::EvidenceSet missing;
    for (const auto& [kind, evidence] :
         {std::pair(LogKind::leader, Evidence::roles), std::pair(LogKind::vote, Evidence::votes),
          std::pair(LogKind::append, Evidence::log), std::pair(LogKind::commit, Evidence::commits),
          std::pair(LogKind::apply, Evidence::states)}) {
        const bool is_there =
            std::ranges::contains(logs.events, kind, &importers::ServerEvent::kind);
        if (!is_there) missing.insert(evidence);
    }
    return missing;
}

// A violation stands although lines were ignored, because the checks assume nothing about those.
// Only a sign of a false alarm, such as several runs in one file, makes it undecided.
scenarios::Verdict verdict_on_logs(const ServerLogVerdict& judged,
                                   const importers::ServerLogs& logs) {
    if (!judged.findings.is_empty())
        return logs.false_alarm_risks.empty() ? scenarios::Verdict::safety
                                              : scenarios::Verdict::undecided;
    if (!logs.doubts.empty()) return scenarios::Verdict::undecided;
    return judged.is_vacuous() ? scenarios::Verdict::vacuous : scenarios::Verdict::passed;
}

// Returns why a check that compared nothing could not be done.
NotChecked why_not_checked(Check check, raft::EvidenceSet missing) {
    if (!std::ranges::contains(possible, check))
        return {check, "server logs don't show enough", true};
    const raft::EvidenceSet lacked = raft::lacked_by(check, missing);
    return {check,
            lacked.is_empty() ? "there was nothing to compare" : raft::reason_for({check, lacked})};
}

}  // namespace

ServerLogVerdict judge_server_logs(const importers::ServerLogs& logs, raft::Gravity fail_on) {
    VerdictBuilder builder(logs);
    builder.verdict().findings.fail_on(fail_on);
    std::vector<Agreement> groups(logs.groups.size() + 1, Agreement(builder));
    std::map<importers::ServerInGroup, ServerFollower> servers;
    std::vector<std::size_t> lives(logs.servers.size());
    for (const importers::ServerEvent& e : logs.events) {
        // A missing event may have been a start, after which the least is known.
        if (e.follows_gap || (e.kind == LogKind::start && e.group == 0)) ++lives[e.server];
        servers.try_emplace({e.server, e.group}, logs, builder, groups[e.group])
            .first->second.take(e, lives[e.server]);
    }
    for (auto& [id, server] : servers) server.end_leadership();
    for (Agreement& group : groups) group.finish();
    ServerLogVerdict& judged = builder.verdict();
    const auto logged = std::ranges::count_if(
        logs.servers, [](const importers::LoggedServer& each) { return each.file.has_value(); });
    if (logged < 2) judged.comparisons[std::to_underlying(Check::election_safety)] = 0;
    const raft::EvidenceSet missing = missing_evidence(logs);
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const auto check = static_cast<Check>(i);
        if (judged.comparisons[i] == 0)
            judged.not_checked.push_back(why_not_checked(check, missing));
    }
    judged.doubts = logs.doubts;
    if (!judged.findings.is_empty()) judged.doubts.append_range(logs.false_alarm_risks);
    judged.verdict = verdict_on_logs(judged, logs);
    return std::move(judged);
}

bool ServerLogVerdict::is_vacuous() const {
    for (std::size_t i = 0; i < comparisons.size(); ++i)
        if (comparisons[i] > 0 && is_property(static_cast<raft::Check>(i))) return false;
    return true;
}

}  // namespace whitewater::analysis
