// Notes which features, such as snapshots or leases, worked in a run of our own Raft. The runner
// does that only for other Rafts.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "kv/store/trace_schema.hpp"
#include "scenarios/run/observers/feature_watch.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::tools {

// Passes all events on to another sink, if there is one. That sink must outlive it.
class FeatureUseSink final : public sim::Sink {
  public:
    explicit FeatureUseSink(sim::Sink* next) : next_(next) {}

    void on_record(const sim::Record& event, std::string_view text) override {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(event.kind);
        if (kind == role_changed) note_role(event);
        if (kind == read_confirmed) note_read(event);
        if (kind == leased && event.b != 0) exercised_.insert("leases");
        if (kind == snapshot_taken) exercised_.insert("snapshots");
        if (kind == snapshot_loaded) note_loaded_snapshot(event);
        if (kind == transferring && event.peer != nobody) transfer_target_ = event.peer;
        if (kind == transferring && event.peer == nobody) transfer_target_ = nobody;
        is_at_member_change_ = kind == members && event.a != 0;
        if (is_at_member_change_) exercised_.insert("membership");
        if (next_ != nullptr) next_->on_record(event, text);
    }
    void on_details(sim::Details details) override {
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::learners).is_empty())
            exercised_.insert("learners");
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::old_voters).is_empty())
            exercised_.insert("joint_consensus");
        if (next_ != nullptr) next_->on_details(details);
    }
    void on_fact(const sim::Fact& fact) override {
        if (next_ != nullptr) next_->on_fact(fact);
    }

    // Returns the features that worked, by their names in RunFigures::worked.
    const std::set<std::string>& worked() const { return exercised_; }

  private:
    void note_role(const sim::Record& event) {
        leaders_.erase(event.node);
        if (raft::Role{event.label} != raft::Role::leader) return;
        leaders_.insert(event.node);
        if (std::exchange(transfer_target_, nobody) == event.node) exercised_.insert("transfers");
    }
    void note_read(const sim::Record& event) {
        exercised_.insert("reads");
        if (!leaders_.contains(event.node))
            exercised_.insert(scenarios::feature_names::follower_reads);
    }
    void note_loaded_snapshot(const sim::Record& event) {
        const bool is_from_disk = event.peer == nobody;
        exercised_.insert(is_from_disk ? scenarios::feature_names::snapshot_restarts
                                       : scenarios::feature_names::snapshot_installs);
    }

    sim::Sink* next_;
    std::set<std::string> exercised_;
    NodeSet leaders_;
    NodeId transfer_target_ = nobody;   // the target of the leadership transfer in progress
    bool is_at_member_change_ = false;  // the last event is a committed change of the members
};

}  // namespace whitewater::tools
