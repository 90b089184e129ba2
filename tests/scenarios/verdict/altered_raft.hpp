// Our own Raft with other inputs or effects, as if it were another one.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "raft/server/server.hpp"
#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

struct Alteration {
    std::function<bool(const raft::Input&)> ignores{};
    std::function<void(raft::Effects&)> change{};
};

class AlteredRaft final : public raft::Consensus {
  public:
    AlteredRaft(const raft::Settings& settings, Alteration alteration)
        : server_(settings), alteration_(std::move(alteration)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        server_.start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        const bool is_ignored = alteration_.ignores && alteration_.ignores(input);
        server_.step(now, is_ignored ? raft::DeadlinePassed{} : input, effects);
        if (alteration_.change) alteration_.change(effects);
    }
    raft::Committed committed(raft::Index index) const override { return server_.committed(index); }

  private:
    raft::Server server_;
    Alteration alteration_;
};

inline RunOptions options_with(const Alteration& alteration) {
    RunOptions options;
    options.raft.name = "altered";
    options.consensus = [alteration](const raft::Settings& settings) {
        return std::make_unique<AlteredRaft>(settings, alteration);
    };
    return options;
}

}  // namespace whitewater::scenarios
