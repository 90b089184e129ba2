// Checks that a healthy majority serves while a fault of the other servers lasts.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

namespace {

class LastingFault final : public ServiceCheck {
  public:
    LastingFault(const Setup& setup, kv::Cluster& cluster, Patience patience)
        : setup_(setup),
          cluster_(cluster),
          key_(Key(cluster.settings().seed).with("lasting fault")),
          // If an outage under this fault would only be advice and no failure, don't grant the
          // longer time limit.
          limit_(setup, cluster,
                 raft::row_for(outage_id(), {}) == nullptr ? patience : Patience::usual),
          probe_(cluster, key_, limit_.usual() / 8),
          began_(cluster.world().now()),
          asked_since_(began_) {
        choose_sides();
        if (!others_.is_empty()) start_fault();
    }

    // Keeps the fault going, and asks the leader for a write and a read in each round. Returns true
    // when the check is over: all rounds were served, no server could be spared for the fault, or a
    // round has missed its deadline, which sets `failure`.
    bool advance() override {
        // `others_` are the servers outside the healthy majority, which get the fault.
        if (others_.is_empty()) {
            exemptions.push_back({"recovery.lasting_fault", "service under a lasting fault",
                                  "a majority needs all running members"});
            return true;
        }
        const Time now = cluster_.world().now();
        if (now >= next_flap_) flap();
        if (probe_.take_success()) {
            // The round needed more than the usual time, so the result says why more was allowed.
            if (now > asked_since_ + limit_.usual()) exemptions = limit_.exemptions();
            if (++served_ == rounds) return true;
            // The next round starts after an election timeout, in which the others may disrupt the
            // leader.
            asked_since_ = now + setup_.raft.election.max;
        }
        const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
        if (leader && now >= asked_since_) probe_.ask(*leader);
        if (now < deadline()) return false;
        failure = outage();
        return true;
    }

    Time wakes_at() const override { return std::min(next_flap_, deadline()); }

  private:
    // The number of times that a write and a read must succeed. An election timeout passes between
    // two rounds, because the faulty servers disrupt the leader only after their timers expire.
    static constexpr int rounds = 3;

    Time deadline() const { return limit_.deadline() + (asked_since_ - began_); }

    // Picks a smallest healthy majority at random. The leader is left out of it in 75% of the runs,
    // because that is the harder case.
    void choose_sides() {
        healthy_ = cluster_.running_members() - cluster_.world().lost_disks().all();
        const auto leave_out = [this](NodeSet server) {
            if (cluster_.membership().is_met_by(healthy_ - server)) healthy_ = healthy_ - server;
        };
        if (chance(key_.with("leader"), Ratio::percent(75)))
            leave_out(NodeSet::of(cluster_.leader(cluster_.servers()).value_or(nobody)));
        for (NodeSet undecided = healthy_; !undecided.is_empty();) {
            const NodeSet server = sim::choose_nodes(undecided, 1, key_);
            undecided = undecided - server;
            leave_out(server);
        }
        others_ = cluster_.running_members() - healthy_;
    }

    // Injects the fault that the scenario's `liveness` setting names into the servers outside the
    // healthy majority. It lasts until the run ends.
    void start_fault() {
        if (setup_.liveness == LivenessScope::flapping) {
            faults_.push_back(fmt::format("the links of {} flapped", list_of(others_)));
            next_flap_ = began_;
        } else if (setup_.liveness == LivenessScope::stalled_disk) {
            // A sync then takes far longer than a round may, so the disk is as good as stuck.
            inject(sim::OnMachines{others_, DiskSlow{limit_.usual() * 100}});
        } else if (setup_.liveness == LivenessScope::one_way) {
            // In two of three runs, the others can send but hear nothing. Otherwise, they only
            // hear.
            inject(chance(key_.with("deaf"), Ratio::percent(67))
                       ? sim::OnLinks{healthy_, others_, Cut{}}
                       : sim::OnLinks{others_, healthy_, Cut{}});
        } else if (setup_.liveness == LivenessScope::partial) {
            for (const NodeId id : others_) cut_partly(id);
        } else {
            inject(whole_cut());
        }
    }

    sim::OnLinks whole_cut() const {
        return {others_, cluster_.servers() - others_, Cut{}, Direction::both_ways};
    }

    // Cuts the server off from all but one or two healthy servers. It never reaches all of them.
    void cut_partly(NodeId id) {
        const Key key = key_.with(id.value);
        const std::uint64_t count =
            std::min<std::uint64_t>(uniform(key, 1, 2), healthy_.size() - 1);
        const NodeSet reached = sim::choose_nodes(healthy_, count, key) | NodeSet::of(id);
        inject(sim::OnLinks{NodeSet::of(id), cluster_.servers() - reached, Cut{},
                            Direction::both_ways});
    }

    void flap() {
        const Time now = cluster_.world().now();
        const auto period = [&](std::string_view name) {
            return uniform(key_.with(name).with(static_cast<std::uint64_t>(now.us)),
                           setup_.raft.election.min / 4 + microseconds(1),
                           setup_.raft.election.max * 2);
        };
        cluster_.world().inject(whole_cut(), period("down"));
        next_flap_ = now + period("down") + period("up");
    }

    void inject(const sim::Fault& fault) {
        cluster_.world().inject(fault);
        faults_.push_back(fmt::format("'{}' lasted", sim::to_text(fault, {})));
    }

    const char* outage_id() const {
        if (setup_.liveness == LivenessScope::cut_off) return "recovery.outage_cut_off";
        if (setup_.liveness == LivenessScope::stalled_disk) return "recovery.outage_stalled_disk";
        if (!setup_.raft.check_quorum) return "recovery.needs_check_quorum";
        return setup_.raft.pre_vote ? "recovery.outage_bad_links" : "recovery.needs_pre_vote";
    }

    Finding outage() const {
        const std::string problem = fmt::format(
            "no {} was served from {} to {}, while {}. {} formed a healthy majority",
            probe_.has_written() ? "read" : "write", to_text(asked_since_),
            to_text(cluster_.world().now()), fmt::join(faults_, " and "), list_of(healthy_));
        Finding finding = stall_finding(outage_id(), problem, cluster_);
        finding.facts = {
            {raft::FindingFact::members_changed, !cluster_.membership().is_met_by(healthy_)}};
        for (const NodeId id : others_) finding.servers.push_back(id);
        return finding;
    }

    const Setup& setup_;
    kv::Cluster& cluster_;
    Key key_;
    RecoveryLimit limit_;  // for each round
    ServiceProbe probe_;
    Time began_;
    Time asked_since_;
    Time next_flap_ = Time::never();
    NodeSet healthy_;
    NodeSet others_;
    std::vector<std::string> faults_;  // as clauses that can follow "while"
    int served_ = 0;
};

}  // namespace

std::unique_ptr<ServiceCheck> check_lasting_fault(const Setup& setup, kv::Cluster& cluster,
                                                  Patience patience) {
    return std::make_unique<LastingFault>(setup, cluster, patience);
}

}  // namespace whitewater::scenarios
