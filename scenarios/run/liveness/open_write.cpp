// Checks that a write which the leader took in its own term commits without a later one.
#include <fmt/format.h>

#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {
namespace {

// n1 sends entry 7, the network loses it, and n1 sends entries only when it has new ones. Under a
// load, entry 8 repairs that at once. An entry of an earlier term may wait, because a leader
// without a no-op can't commit it (§3.6.2).
class OpenWrite final : public ServiceCheck {
  public:
    OpenWrite(kv::Cluster& cluster, Time deadline)
        : cluster_(cluster), began_(cluster.world().now()), deadline_(deadline) {}

    // Returns false while the leader has an uncommitted write of its own term, and time is left.
    // Sets `failure` if that write is still uncommitted at the deadline, although no later one came
    // to help.
    bool advance() override {
        const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
        if (!leader) return true;
        const kv::ServerView& view = cluster_.view(*leader);
        const raft::EntryId write = cluster_.last_proposal();
        // Only a write of the leader's own term that is in its log has to commit by itself.
        if (write.term != view.term || view.term_at(write.index) != write.term) return true;
        if (std::max(view.committed, view.applied) >= write.index) return true;
        if (cluster_.world().now() < deadline_) return false;
        failure = found_now(
            make_finding(Verdict::liveness, "recovery.uncommitted_write",
                         fmt::format("{}, but by {}, the leader {} had "
                                     "not committed the write at index {} of its own term. The "
                                     "cluster went on only after later writes: {}",
                                     healing_words(began_, cluster_), to_text(deadline_),
                                     name_of(*leader), write.index.value, describe(cluster_))),
            cluster_.world());
        failure->servers = {*leader};
        failure->entries = {write};
        return true;
    }

    Time wakes_at() const override { return deadline_; }

  private:
    kv::Cluster& cluster_;
    Time began_;
    Time deadline_;
};

}  // namespace

std::unique_ptr<ServiceCheck> check_open_write(kv::Cluster& cluster, Time deadline) {
    return std::make_unique<OpenWrite>(cluster, deadline);
}

}  // namespace whitewater::scenarios
