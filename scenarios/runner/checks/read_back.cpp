// Reads the keys of a run again after its recovery.
#include <set>

#include "scenarios/runner/checks/service_check.hpp"

namespace whitewater::scenarios {
namespace {

// n2 has lost the write of x in a crash, and nobody reads x afterwards. We can't look into a
// guest's own store, so only a read can show that. A member may refuse, and then isn't asked again.
class ReadBack final : public ServiceCheck {
  public:
    ReadBack(const Setup& setup, kv::Cluster& cluster)
        : cluster_(cluster),
          timeout_(RecoveryLimit(setup, cluster, Patience::usual).usual() / 8),
          waiting_(cluster.converging_members()) {
        constexpr std::size_t most_keys = 100;
        for (const auto& operation : cluster.operations().history().operations())
            if (keys_.size() < most_keys) keys_.emplace(operation.request.key);
        next_ = keys_.begin();
        if (cluster.operations().history().key_count() > most_keys)
            exemptions.push_back({"not_checked.read_back", "the final values of some keys",
                                  "only the first 100 are read again"});
    }

    // Reads the next key from the present member, unless a read is still open. The answers go into
    // the history, whose check finds a lost write. Returns true once each member has answered all
    // keys or failed one read.
    bool advance() override {
        if (is_open_) return false;
        if (waiting_.is_empty() || keys_.empty()) return true;
        kv::Task task;
        task.via = waiting_.lowest();
        const Key run_key = Key(cluster_.settings().seed).with("read back");
        task.op = {run_key.with(task.via.value).with(*next_).bits() | 1};  // an ID is never 0
        task.request = kv::Request::get(*next_);
        task.timeout = timeout_;
        task.done = [this](const kv::OperationResult& result) {
            is_open_ = false;
            // After an answer, the same member gets the next key. After its last key or a failed
            // read, the next member starts with the first key.
            if (result.ending == kv::OperationResult::Ending::answered && ++next_ != keys_.end())
                return;
            waiting_.erase(waiting_.lowest());
            next_ = keys_.begin();
        };
        is_open_ = true;
        const auto first_client_ordinal = cluster_.clients().lowest().value - client(0).value;
        cluster_.submit(first_client_ordinal, std::move(task));
        return false;
    }

  private:
    kv::Cluster& cluster_;
    Duration timeout_;
    NodeSet waiting_;  // the lowest one is being asked
    std::set<std::string> keys_;
    std::set<std::string>::const_iterator next_;
    bool is_open_ = false;
};

}  // namespace

std::unique_ptr<ServiceCheck> read_back_keys(const Setup& setup, kv::Cluster& cluster) {
    return std::make_unique<ReadBack>(setup, cluster);
}

}  // namespace whitewater::scenarios
