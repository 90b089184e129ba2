// Checks that writes survive a recovery, and that the recovery doesn't depend on a later write.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "kv/cluster/convergence.hpp"
#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

// n2 has lost the write of x in a crash, and nobody reads x afterwards. We can't look into a
// guest's own store, so only a read can show that. A member may refuse, and then isn't asked again.
// But some server must answer for each key.
class ReadBack final : public ServiceCheck {
  public:
    ReadBack(const Setup& setup, kv::Cluster& cluster, Patience patience)
        : cluster_(cluster),
          limit_(setup, cluster, patience),
          timeout_(limit_.usual() / 8),
          waiting_(converging_members(cluster)) {
        constexpr std::size_t most_keys = 100;
        for (const auto& operation : cluster.operations().history().operations())
            if (keys_.size() < most_keys) keys_.emplace(operation.request.key);
        next_ = keys_.begin();
        unread_ = keys_;
        if (cluster.operations().history().key_count() > most_keys)
            exemptions.push_back({"not_checked.read_back", "the final values of some keys",
                                  "only the first 100 are read again"});
    }

    // Reads the next key from the present member, unless a read is still open. The answers go into
    // the history, whose check finds a lost write. Returns true once each member has answered all
    // keys or failed one read, and no key is left without an answer.
    bool advance() override {
        if (is_open_) return false;
        if (waiting_.is_empty() || keys_.empty()) return unread_.empty() || insist();
        kv::Task task;
        task.via = waiting_.lowest();
        const Key run_key = Key(cluster_.settings().seed).with("read back");
        task.op = kv::operation_id(run_key.with(task.via.value).with(*next_));
        task.request = kv::Request::get(*next_);
        task.timeout = timeout_;
        task.done = [this](const kv::OperationResult& result) {
            is_open_ = false;
            limit_.restart();
            if (result.is_answered()) unread_.erase(*next_);
            // After an answer, the same member gets the next key. After its last key or a failed
            // read, the next member starts with the first key.
            if (result.is_answered() && ++next_ != keys_.end()) return;
            waiting_.erase(waiting_.lowest());
            next_ = keys_.begin();
        };
        submit(std::move(task));
        return false;
    }

  private:
    // Asks any server for a key that no member has answered. Returns true if the time is up, which
    // sets `failure`.
    bool insist() {
        const std::string& key = *unread_.begin();
        if (cluster_.world().now() >= limit_.deadline()) {
            const std::string problem = "no server had answered a read of " + kv::shortened(key);
            failure = relapse_finding("recovery.no_reads", problem, cluster_);
            return true;
        }
        kv::Task task;
        task.op =
            kv::operation_id(Key(cluster_.settings().seed).with("read again").with(++retries_));
        task.request = kv::Request::get(key);
        task.timeout = timeout_;
        task.patience = std::int64_t{1} << std::min(misses_, 3);  // a slow Raft must not be swamped
        task.done = [this](const kv::OperationResult& result) {
            is_open_ = false;
            misses_ = result.is_answered() ? 0 : misses_ + 1;
            if (misses_ > 0) return;
            unread_.erase(unread_.begin());
            limit_.restart();
        };
        submit(std::move(task));
        return false;
    }

    void submit(kv::Task task) {
        is_open_ = true;
        cluster_.submit(client_ordinal(cluster_.clients().lowest()), std::move(task));
    }

    kv::Cluster& cluster_;
    RecoveryLimit limit_;  // for a key that no member has answered
    Duration timeout_;
    NodeSet waiting_;  // the lowest one is being asked
    std::set<std::string> keys_;
    std::set<std::string>::const_iterator next_;
    std::set<std::string> unread_;
    std::uint64_t retries_ = 0;
    int misses_ = 0;
    bool is_open_ = false;
};

}  // namespace

std::unique_ptr<ServiceCheck> read_back_keys(const Setup& setup, kv::Cluster& cluster,
                                             Patience patience) {
    return std::make_unique<ReadBack>(setup, cluster, patience);
}

// Checks that the last write commits, and that the logs converge, without a later write.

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
        const raft::EntryId write = cluster_.seen().last_proposal;
        // Only a write of the leader's own term that is in its log has to commit by itself.
        if (write.term != view.term || view.term_at(write.index) != write.term) return true;
        if (std::max(view.committed, view.applied) >= write.index) return true;
        if (cluster_.world().now() < deadline_) return false;
        const std::string problem = fmt::format(
            "{}, but by {}, the leader {} had not committed the write at index {} of its own term. "
            "The cluster went on only after later writes",
            healing_words(began_, cluster_), to_text(deadline_), name_of(*leader),
            write.index.value);
        failure = stall_finding("recovery.uncommitted_write", problem, cluster_);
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

// n1 adds n4 while that is cut off, and then purges its whole log. n4 needs a snapshot, but n1
// looks at what its followers lack only when it has an entry to send.
class IdleRecovery final : public ServiceCheck {
  public:
    IdleRecovery(LivenessPhase& phase, kv::Cluster& cluster) : phase_(phase), cluster_(cluster) {}

    bool advance() override {
        if (phase_.is_replicated()) return true;
        if (cluster_.world().now() < phase_.deadline()) return false;
        failure = phase_.idle_failure();
        return true;
    }

    Time wakes_at() const override { return phase_.deadline(); }

  private:
    LivenessPhase& phase_;
    kv::Cluster& cluster_;
};

}  // namespace

std::unique_ptr<ServiceCheck> check_idle_recovery(LivenessPhase& phase, kv::Cluster& cluster) {
    return std::make_unique<IdleRecovery>(phase, cluster);
}

std::unique_ptr<ServiceCheck> check_open_write(kv::Cluster& cluster, Time deadline) {
    return std::make_unique<OpenWrite>(cluster, deadline);
}

}  // namespace whitewater::scenarios
