// Notes which features, such as snapshots or leases, worked in a run of our own Raft. The runner
// does that only for other Rafts.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "kv/trace_schema.hpp"
#include "sim/trace.hpp"

namespace whitewater::tools {

// Passes all events on to another sink, which must outlive it.
class FeatureUseSink final : public sim::Sink {
  public:
    explicit FeatureUseSink(sim::Sink& next) : next_(next) {}

    void on_record(const sim::Record& event, std::string_view text) override {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(event.kind);
        if (kind == read_confirmed) exercised_.insert("reads");
        if (kind == leased && event.b != 0) exercised_.insert("leases");
        if (kind == snapshot_taken) exercised_.insert("snapshots");
        if (kind == transferring && event.peer != nobody) transfer_target_ = event.peer;
        if (kind == transferring && event.peer == nobody) transfer_target_ = nobody;
        if (kind == role_changed && raft::Role{event.label} == raft::Role::leader &&
            std::exchange(transfer_target_, nobody) == event.node)
            exercised_.insert("transfers");
        is_at_member_change_ = kind == members && event.a != 0;
        if (is_at_member_change_) exercised_.insert("membership");
        next_.on_record(event, text);
    }
    void on_details(sim::Details details) override {
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::learners).is_empty())
            exercised_.insert("learners");
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::old_voters).is_empty())
            exercised_.insert("joint_consensus");
        next_.on_details(details);
    }
    void on_fact(const sim::Fact& fact) override { next_.on_fact(fact); }

    // Returns the features that worked, by their names in `scenarios::watched_features`.
    const std::set<std::string>& worked() const { return exercised_; }

  private:
    sim::Sink& next_;
    std::set<std::string> exercised_;
    NodeId transfer_target_ = nobody;   // the target of the leadership transfer in progress
    bool is_at_member_change_ = false;  // the last event is a committed change of the members
};

}  // namespace whitewater::tools
