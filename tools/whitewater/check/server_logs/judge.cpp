// Follows each server through its own log, and lists what could not be checked.
#include "tools/whitewater/check/server_logs/judge.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "raft/invariants/safety/evidence.hpp"
#include "raft/invariants/safety/term_runs.hpp"
#include "tools/whitewater/check/server_logs/agreement.hpp"

namespace whitewater::tools {

namespace {

using raft::Check;
using raft::EntryId;
using raft::Evidence;
using raft::Index;
using raft::Term;
using LogKind = ServerEvent::Kind;

// A server as its log describes it since its last start.
class ServerFollower {
  public:
    ServerFollower(const ServerLogs& logs, VerdictBuilder& verdict, Agreement& agreement)
        : logs_(logs), verdict_(verdict), agreement_(agreement) {}

    // `life` counts how often the server's process may have started, with all of its groups.
    void take(const ServerEvent& e, std::size_t life) {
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

    void monotonic_term(const ServerEvent& e) {
        if (term_ != Term{}) verdict_.count(Check::monotonic_term);
        if (e.term < term_)
            verdict_.add(Check::monotonic_term, "decreased", {{&e}},
                         fmt::format("{} went back from term {} to term {}.", verdict_.name(e),
                                     term_.value, e.term.value));
        term_ = e.term;
    }

    void vote(const ServerEvent& e) {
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
    void append(const ServerEvent& e) {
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

    void truncate(const ServerEvent& e) {
        if (log_ && e.entry.index <= log_->base()) log_.reset();
        if (log_ && e.entry.index <= log_->last().index) remove_from(e);
    }

    // Removes the entry with the event's index, and all after it. REQUIRES: log_ has that entry.
    void remove_from(const ServerEvent& e) {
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

    void commit(const ServerEvent& e) {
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
    void commits_own_term_only(const ServerEvent& e) {
        if (elected_ == nullptr || commit_ == Index{} || e.entry.index <= commit_) return;
        verdict_.count(Check::commits_own_term_only);
        const EntryId last{log_->term_at(e.entry.index), e.entry.index};
        if (!differ(last.term, e.term)) return;
        verdict_.add(Check::commits_own_term_only, "other_term", {{&e}, {last}},
                     fmt::format("{}, leader of term {}, advanced its commit index to {}. A later "
                                 "leader can still overwrite it, even if a majority has it.",
                                 verdict_.name(e), e.term.value, verdict_.text(last)));
    }

    const ServerLogs& logs_;
    VerdictBuilder& verdict_;
    Agreement& agreement_;
    std::size_t life_ = 0;
    Term term_;
    const ServerEvent* elected_ = nullptr;  // since this event, it is leader
    std::optional<raft::TermRuns> log_;     // the part that is known
    Index commit_;
    const ServerEvent* vote_ = nullptr;  // the latest
};

// The checks that don't need to know how the events of different servers interleave.
constexpr std::array possible = {
    Check::election_safety,     Check::leader_append_only,   Check::log_matching,
    Check::leader_completeness, Check::state_machine_safety, Check::commits_own_term_only,
    Check::keeps_committed,     Check::monotonic_term,       Check::monotonic_commit,
    Check::vote_once_per_term,
};

raft::EvidenceSet missing_evidence(const ServerLogs& logs) {
    raft::EvidenceSet missing;
    for (const auto& [kind, evidence] :
         {std::pair(LogKind::leader, Evidence::roles), std::pair(LogKind::vote, Evidence::votes),
          std::pair(LogKind::append, Evidence::log), std::pair(LogKind::commit, Evidence::commits),
          std::pair(LogKind::apply, Evidence::states)}) {
        const bool is_there =
            std::any_of(logs.events.begin(), logs.events.end(),
                        [wanted = kind](const ServerEvent& e) { return e.kind == wanted; });
        if (!is_there) missing.insert(evidence);
    }
    return missing;
}

// Returns why a check that compared nothing could not be done.
std::string reason_for(Check check, raft::EvidenceSet missing) {
    if (std::find(possible.begin(), possible.end(), check) == possible.end())
        return std::string(beyond_server_logs);
    const raft::EvidenceSet lacked = raft::lacked_by(check, missing);
    return lacked.is_empty() ? "there was nothing to compare" : raft::reason_for({check, lacked});
}

}  // namespace

ServerLogVerdict judge_server_logs(const ServerLogs& logs, raft::Gravity fail_on) {
    VerdictBuilder builder(logs);
    builder.verdict().findings.fail_on(fail_on);
    std::vector<Agreement> groups(logs.groups.size() + 1, Agreement(builder));
    std::map<ServerInGroup, ServerFollower> servers;
    std::vector<std::size_t> lives(logs.servers.size());
    for (const ServerEvent& e : logs.events) {
        // A missing event may have been a start, after which the least is known.
        if (e.follows_gap || (e.kind == LogKind::start && e.group == 0)) ++lives[e.server];
        servers.try_emplace({e.server, e.group}, logs, builder, groups[e.group])
            .first->second.take(e, lives[e.server]);
    }
    for (auto& [id, server] : servers) server.end_leadership();
    for (Agreement& group : groups) group.finish();
    ServerLogVerdict& verdict = builder.verdict();
    const auto logged =
        std::count_if(logs.servers.begin(), logs.servers.end(),
                      [](const LoggedServer& each) { return each.file.has_value(); });
    if (logged < 2) verdict.comparisons[static_cast<std::size_t>(Check::election_safety)] = 0;
    const raft::EvidenceSet missing = missing_evidence(logs);
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const auto check = static_cast<Check>(i);
        if (verdict.comparisons[i] == 0)
            verdict.not_checked.push_back({check, reason_for(check, missing)});
    }
    return std::move(verdict);
}

bool ServerLogVerdict::is_vacuous() const {
    for (std::size_t i = 0; i < comparisons.size(); ++i)
        if (comparisons[i] > 0 && is_property(static_cast<raft::Check>(i))) return false;
    return true;
}

}  // namespace whitewater::tools
