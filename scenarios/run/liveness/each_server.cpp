// Checks that each voter can lead and serve, and that each member answers.
#include <fmt/format.h>

#include <utility>

#include "kv/cluster/convergence.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/faults/elect.hpp"
#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

class EachVoter final : public ServiceCheck {
  public:
    EachVoter(const Setup& setup, kv::Cluster& cluster, Patience patience)
        : setup_(setup),
          cluster_(cluster),
          patience_(patience),
          limit_(std::in_place, setup, cluster, patience),
          probe_(cluster, Key(cluster.settings().seed).with("each voter"), limit_->usual() / 8),
          waiting_(cluster.up() - cluster.world().lost_disks().all()) {
        // Skip the present leader, which has just served the clients during the recovery.
        waiting_.erase(cluster.leader(cluster.servers()).value_or(nobody));
        next_voter();
    }

    // Takes the next step for the present voter: once the cluster has converged, makes it the
    // leader, and then asks it for a write and a read. Returns true when all voters have served, or
    // when one has missed its deadline, which sets `failure`.
    bool advance() override {
        if (probe_.take_success()) next_voter();
        if (voter_ == nobody) return true;
        const Time now = cluster_.world().now();
        was_candidate_ |= kv::is_campaigning(cluster_.view(voter_).role);
        // A Campaign holds the other servers back, so that this voter can win.
        if (campaign_) {
            if (campaign_->advance()) campaign_.reset();
        } else if (cluster_.leader(cluster_.servers()) == voter_) {
            has_led_ = true;
            probe_.ask(voter_);
        } else if (is_converged(cluster_)) {
            campaign_.emplace(cluster_, setup_, voter_, limit_->deadline() - now);
            term_before_campaign_ = cluster_.view(voter_).term;
        }
        if (now < (campaign_ ? campaign_->deadline() : limit_->deadline())) return false;
        failure = finding();
        return true;
    }

    bool resume() override {
        next_voter();
        return true;
    }

    Time wakes_at() const override {
        return campaign_ ? campaign_->wakes_at() : limit_->deadline();
    }

  private:
    void next_voter() {
        if (exemptions.empty()) exemptions = limit_->exemptions();
        if (campaign_) campaign_->end();
        campaign_.reset();
        voter_ = (waiting_ & cluster_.configuration().voters()).lowest();
        waiting_.erase(voter_);
        was_candidate_ = has_led_ = false;
        limit_.emplace(setup_, cluster_, patience_);
    }

    // Returns true if the voter campaigned in vain because it needs the vote of a leader that
    // stays.
    bool needs_vote_of_leader() const {
        const NodeId leader = cluster_.leader(cluster_.servers()).value_or(voter_);
        // NuRaft has check-quorum, but its leader stays if the others can't elect one without it.
        const bool stays =
            !setup_.raft.check_quorum || cluster_.view(leader).term == term_before_campaign_;
        return campaign_ && was_candidate_ && leader != voter_ && stays &&
               !cluster_.membership().is_met_by(cluster_.up() - NodeSet::of(leader));
    }

    // Returns the finding for a voter that has missed its deadline, with the facts that may excuse
    // it.
    Finding finding() const {
        // A voter that has led, but is campaigning again, has lost its leadership.
        const bool is_elected = has_led_ && !campaign_;
        const char* const unserved = probe_.has_written() ? "read" : "write";
        const std::string problem =
            is_elected ? fmt::format("was elected, but had served no {}", unserved)
                       : "had not become the leader, although the others were held back for it";
        const char* id = is_elected ? "recovery.cannot_serve" : "recovery.cannot_lead";
        Finding stall =
            relapse_finding(id, "the voter " + name_of(voter_) + " " + problem, cluster_);
        stall.servers = {voter_};
        stall.facts = {{raft::FindingFact::needs_vote_of_leader, needs_vote_of_leader()},
                       {raft::FindingFact::members_changed,
                        !cluster_.configuration().voters().contains(voter_)}};
        return stall;
    }

    const Setup& setup_;
    kv::Cluster& cluster_;
    Patience patience_;
    std::optional<RecoveryLimit> limit_;  // for the present voter
    ServiceProbe probe_;
    NodeSet waiting_;
    NodeId voter_;
    raft::Term term_before_campaign_;
    bool was_candidate_ = false;
    bool has_led_ = false;
    std::optional<Campaign> campaign_;
};

}  // namespace

std::unique_ptr<ServiceCheck> check_each_voter(const Setup& setup, kv::Cluster& cluster,
                                               Patience patience) {
    return std::make_unique<EachVoter>(setup, cluster, patience);
}

// Checks that under a stable leader, each member answers or refuses a fresh request.

namespace {

// The learner n2 forwards each read to n1, which never replies. Our clients hide that, because they
// try another server after a while. So the first client asks each member directly, and repeats its
// request until the limit, because the setup's network may lose some.
class EachMember final : public ServiceCheck {
  public:
    EachMember(const Setup& setup, kv::Cluster& cluster)
        : cluster_(cluster),
          limit_(setup, cluster, Patience::usual),
          waiting_(converging_members(cluster) - cluster.world().lost_disks().all()) {
        // Don't ask the leader, which has just served the clients during the recovery.
        waiting_.erase(cluster.leader(cluster.servers()).value_or(nobody));
    }

    bool advance() override {
        if (is_open_) return false;
        const bool is_late = cluster_.world().now() >= limit_.deadline();
        // Once all members were asked, wait for convergence, which the next check needs.
        if (waiting_.is_empty()) return is_late || is_converged(cluster_);
        if (is_late)
            failure = no_answer_finding();
        else
            ask();
        return is_late;
    }

    // Goes on with the next member if this one has left. Otherwise, asks it again under the new
    // leader.
    bool resume() override {
        if (cluster_.configuration().members().contains(waiting_.lowest()))
            ++leader_changes_;
        else
            next_member();
        restart();
        return true;
    }

  private:
    // A request may be lost with its leader. But a member that answers nothing under this many
    // leaders in a row has no excuse.
    static constexpr int most_leaders = 3;

    void next_member() {
        waiting_.erase(waiting_.lowest());
        has_read_ = false;
        leader_changes_ = 0;
    }

    void restart() {
        misses_ = 0;
        elections_ = cluster_.elections();
        limit_.restart();
    }

    // Sends the present member a read or, once it has answered that, a write.
    void ask() {
        kv::Task task;
        task.op =
            kv::operation_id(Key(cluster_.settings().seed).with("each member").with(++operations_));
        task.request = has_read_ ? kv::Request::put("closing", fmt::format("member{}", operations_))
                                 : kv::Request::get("closing");
        task.via = waiting_.lowest();
        task.timeout = limit_.usual() / attempts_in_usual_limit;
        task.patience = std::int64_t{1} << std::min(misses_, 3);  // a slow Raft must not be swamped
        task.has_long_pauses = true;
        task.done = [this](const kv::OperationResult& result) { note_outcome(result); };
        is_open_ = true;
        cluster_.submit(client_ordinal(cluster_.clients().lowest()), std::move(task));
    }

    // A refusal counts as an answer, and only a timeout is repeated.
    void note_outcome(const kv::OperationResult& result) {
        is_open_ = false;
        misses_ = result.ending == kv::OperationResult::Ending::timed_out ? misses_ + 1 : 0;
        if (misses_ > 0) return;
        if (std::exchange(has_read_, true)) next_member();
        restart();
    }

    Finding no_answer_finding() const {
        const NodeId member = waiting_.lowest();
        const std::string problem =
            fmt::format("the member {} had neither answered nor refused any of {} {}",
                        name_of(member), misses_, has_read_ ? "writes" : "reads");
        Finding finding = relapse_finding("recovery.unanswered_request", problem, cluster_);
        finding.servers = {member};
        const bool may_ask_again = leader_changes_ + 1 < most_leaders;
        finding.facts = {{raft::FindingFact::leader_changed,
                          may_ask_again && cluster_.elections() != elections_},
                         {raft::FindingFact::members_changed,
                          !cluster_.configuration().members().contains(member)}};
        return finding;
    }

    kv::Cluster& cluster_;
    RecoveryLimit limit_;  // for the current request
    NodeSet waiting_;      // members still to ask; the lowest one is being asked
    std::uint64_t elections_ = cluster_.elections();
    std::uint64_t operations_ = 0;
    int misses_ = 0;
    int leader_changes_ = 0;  // that have excused the present member
    bool has_read_ = false;
    bool is_open_ = false;
};

}  // namespace

std::unique_ptr<ServiceCheck> check_each_member(const Setup& setup, kv::Cluster& cluster) {
    return std::make_unique<EachMember>(setup, cluster);
}

}  // namespace whitewater::scenarios
