// Workers that outlive their pool, so that the programs which they have started stay alive.
//
// A JVM needs half a second to start, and many runs before it is fast. So all pools of a campaign
// share these workers: that of the search, and in between that of each round of the shrinker.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include "tools/whitewater/campaign/workers/worker.hpp"

namespace whitewater::tools {

class Pool;

class PersistentWorkers {
  public:
    // Sets the task, and ends the idle workers, because a forked worker can't learn a new one.
    // REQUIRES: no pool is using the workers.
    void set_task(WorkerTask task) {
        idle_.clear();
        task_ = std::move(task);
    }
    bool has_task() const { return bool(task_); }

  private:
    friend class Pool;

    std::unique_ptr<Worker> lend() {
        if (idle_.empty()) return std::make_unique<Worker>(task_);
        std::unique_ptr<Worker> worker = std::move(idle_.back());
        idle_.pop_back();
        return worker;
    }

    void take_back(std::unique_ptr<Worker> worker) {
        if (worker->death()) return;
        worker->cancel_orders();
        idle_.push_back(std::move(worker));
    }

    WorkerTask task_;
    std::vector<std::unique_ptr<Worker>> idle_;
    Pool* borrower_ = nullptr;  // the pool that has the workers which aren't idle
};

}  // namespace whitewater::tools
