// Checks that each voter can lead and serve. Some damage shows only when its server becomes leader.
#include <fmt/format.h>

#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/liveness/service_probe.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/faults/elect.hpp"
#include "scenarios/verdict/findings.hpp"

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
        const raft::Role role = cluster_.view(voter_).role;
        was_candidate_ |= role == raft::Role::pre_candidate || role == raft::Role::candidate;
        // A Campaign holds the other servers back, so that this voter can win.
        if (campaign_) {
            if (campaign_->advance()) campaign_.reset();
        } else if (cluster_.leader(cluster_.servers()) == voter_) {
            has_led_ = true;
            probe_.ask(voter_);
        } else if (cluster_.is_converged()) {
            campaign_.emplace(cluster_, setup_, voter_, limit_->deadline() - now);
            term_before_campaign_ = cluster_.view(voter_).term;
        }
        if (now < (campaign_ ? campaign_->deadline() : limit_->deadline())) return false;
        failure = found_now(finding(), cluster_.world());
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
        Finding stall = make_finding(
            Verdict::liveness, is_elected ? "recovery.cannot_serve" : "recovery.cannot_lead",
            fmt::format("the cluster had recovered, but by {}, the voter {} {}: {}",
                        to_text(cluster_.world().now()), name_of(voter_), problem,
                        describe(cluster_)));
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

}  // namespace whitewater::scenarios
