// Counts the different situations that runs reach, as a yardstick for a search.
//
// Bugs that one knows flatter every change of a search, and statements are soon all covered. So
// this counts in how many different states a server has got a message from another. A situation is:
//
//   - the receiver's role
//   - the kind of the message, and whether it says no
//   - whether its term is below, at, or above the receiver's
//   - whether its index is below the receiver's commit index, within the rest of the log, at its
//     end, or beyond that
//   - whether each of the two servers is a voter, a learner, or no member, as the receiver sees it
//   - whether the receiver's configuration is joint
//   - whether the receiver has a pending save, entries to apply, an open read, or a transfer
//
// It reads only a run's events, so it works for every Raft. It can't tell whether harm would
// follow. Counts can be compared only while this definition stays as it is.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "raft/interface/configuration.hpp"
#include "scenarios/language/setup.hpp"
#include "scenarios/verdict/tally.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::campaign {

// A number that differs for any two situations.
using SituationId = std::uint32_t;

class SituationMeter final : public sim::Sink {
  public:
    // Passes all events on to `next`, which may be null, and must outlive the meter.
    SituationMeter(const scenarios::Setup& setup, sim::Sink* next);

    void on_record(const sim::Record& event, std::string_view text) override;
    void on_details(sim::Details details) override;
    void on_fact(const sim::Fact& fact) override;

    const std::set<SituationId>& situations() const { return situations_; }

  private:
    struct Server {
        raft::Role role = raft::Role::follower;
        std::uint64_t term = 0;
        std::uint64_t last = 0;
        std::uint64_t committed = 0;
        std::uint64_t applied = 0;
        std::uint64_t begun_save = 0;
        std::uint64_t ended_save = 0;
        raft::Configuration members{};
        std::set<OperationId> open_reads{};
        Time transfers_until{};
    };

    void follow_server(const sim::Record& event);
    void follow_client(const sim::Record& event);
    void follow_transfer(const sim::Record& request);
    SituationId situation_at(const sim::Record& delivery) const;

    sim::Sink* next_;
    raft::Configuration first_members_;
    Duration transfer_time_;  // a Raft needn't say when it gives up, so we assume this
    std::array<Server, max_nodes + 1> servers_{};
    sim::Record last_event_;
    std::set<OperationId> reads_;    // that their clients still wait for
    std::set<sim::Seq> rejections_;  // the events that sent them
    std::set<SituationId> situations_;
};

// Adds up the situations of a search, and says how their number has grown.
class SituationGrowth {
  public:
    // Counts a run, and removes from its situations those that an earlier run has reached. The runs
    // of shards may come in any order. `situations` is nullopt if the run had no --coverage.
    void add_run(const scenarios::RunId& run, std::optional<std::set<SituationId>>& situations);
    bool is_empty() const { return measured_.empty(); }

    // Returns "situations: 3400 after 500 runs, 2900 after 250, 2100 after 125, 1500 after 62; the
    // second half of the runs added 17%".
    std::string text() const;

  private:
    std::size_t reached_after(std::size_t runs) const;

    std::map<SituationId, scenarios::RunId> first_run_with_;
    std::vector<scenarios::RunId> measured_;
    std::size_t unmeasured_ = 0;
};

}  // namespace whitewater::campaign
