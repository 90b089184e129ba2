// Checks that under a stable leader, each member answers or refuses a fresh request.
#include <fmt/format.h>

#include <utility>

#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {
namespace {

// The learner n2 forwards each read to n1, which never replies. Our clients hide that, because they
// try another server after a while. So the first client asks each member directly, and repeats its
// request until the limit, because the setup's network may lose some.
class EachMember final : public ServiceCheck {
  public:
    EachMember(const Setup& setup, kv::Cluster& cluster)
        : cluster_(cluster),
          limit_(setup, cluster, Patience::usual),
          waiting_(cluster.converging_members() - cluster.world().lost_disks().all()) {
        // Don't ask the leader, which has just served the clients during the recovery.
        waiting_.erase(cluster.leader(cluster.servers()).value_or(nobody));
    }

    bool advance() override {
        if (is_open_) return false;
        const bool is_late = cluster_.world().now() >= limit_.deadline();
        // Once all members were asked, wait for convergence, which the next check needs.
        if (waiting_.is_empty()) return is_late || cluster_.is_converged();
        if (is_late)
            failure = found_now(no_answer_finding(), cluster_.world());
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
        task.op = {Key(cluster_.settings().seed).with("each member").with(++operations_).bits() |
                   1};
        task.request = has_read_ ? kv::Request::put("closing", fmt::format("member{}", operations_))
                                 : kv::Request::get("closing");
        task.via = waiting_.lowest();
        task.timeout = limit_.usual() / attempts_in_usual_limit;
        task.patience = std::int64_t{1} << std::min(misses_, 3);  // a slow Raft must not be swamped
        task.has_long_pauses = true;
        task.done = [this](const kv::OperationResult& result) { take(result); };
        is_open_ = true;
        cluster_.submit(cluster_.clients().lowest().value - client(0).value, std::move(task));
    }

    // Notes the outcome of a request. A refusal counts as an answer, and only a timeout is
    // repeated.
    void take(const kv::OperationResult& result) {
        is_open_ = false;
        misses_ = result.ending == kv::OperationResult::Ending::timed_out ? misses_ + 1 : 0;
        if (misses_ > 0) return;
        if (std::exchange(has_read_, true)) next_member();
        restart();
    }

    Finding no_answer_finding() const {
        const NodeId member = waiting_.lowest();
        Finding finding =
            make_finding(Verdict::liveness, "recovery.unanswered_request",
                         fmt::format("the cluster had recovered, but by {}, the member {} had "
                                     "neither answered nor refused any of {} {}: {}",
                                     to_text(cluster_.world().now()), name_of(member), misses_,
                                     has_read_ ? "writes" : "reads", describe(cluster_)));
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
