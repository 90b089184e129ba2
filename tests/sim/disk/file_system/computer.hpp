// A machine in a world, whose program makes the file calls that a test writes.
#pragma once

#include <gtest/gtest.h>

#include "tests/sim/disk/file_system/file_steps.hpp"
#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim {

// A machine that starts with the synced file "a=o1". A sync takes 2 ms.
class Computer {
  public:
    static constexpr NodeId n1 = node(1);

    explicit Computer(const WorldSettings& settings = steady()) : harness(settings) {
        world.add_machine(n1, [this](Machine& given) {
            machine = &given;
            return std::make_unique<Store>(results);
        });
        take("create a; write a 0 1 o; fsync a");
        wait(2);
        results.clear();
    }

    void take(const std::string& steps, FileError error = {}) const {
        for (const std::string& step : split_at(steps, "; ")) {
            FileChange change = parse_step(step, *machine->own_disk().files);
            change.error = error;
            change.ticket = error == FileError::none ? 1 : 0;
            machine->change_file(change);
        }
    }
    std::uint64_t inject(const MachineFault& fault) {
        return world.inject(OnMachines{NodeSet::of(n1), fault});
    }
    void wait(std::int64_t ms) { harness.run_for(milliseconds(ms)); }
    FileError errors() const { return static_cast<FileError>(machine->own_disk().errors); }
    // These return the files that the next start finds.
    std::string restart() {
        EXPECT_FALSE(world.is_up(n1));
        inject(Restart{});
        return describe_files(*machine->own_disk().files);
    }
    std::string after(const MachineFault& fault) {
        inject(fault);
        return restart();
    }

    std::vector<SyncResult> results;
    WorldHarness harness;
    World& world = harness.world();
    Machine* machine = nullptr;

  private:
    class Store : public Process {
      public:
        explicit Store(std::vector<SyncResult>& all) : results_(all) {}
        void start() override {}
        void receive(NodeId, ByteView) override {}
        void timer_fired() override {}
        void synced(std::uint8_t, Ticket, SyncResult result) override {
            results_.push_back(result);
        }
        bool shut_down() override { return true; }

      private:
        std::vector<SyncResult>& results_;
    };
};

}  // namespace whitewater::sim
