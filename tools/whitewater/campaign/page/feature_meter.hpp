// Finds the features that worked in a run of our own Raft, for which the runner doesn't watch them.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "kv/trace_schema.hpp"
#include "scenarios/runner/judge/feature_watch.hpp"
#include "sim/trace.hpp"

namespace whitewater::tools {

// Passes all events on to another sink, which must outlive it.
class FeatureMeter final : public sim::Sink {
  public:
    explicit FeatureMeter(sim::Sink& next) : next_(next) {}

    void on_record(const sim::Record& event, std::string_view text) override {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(event.kind);
        if (kind == read_confirmed) note("reads");
        if (kind == leased && event.b != 0) note("leases");
        if (kind == snapshot_taken) note("snapshots");
        if (kind == transferring && event.peer != nobody) successor_ = event.peer;
        if (kind == transferring && event.peer == nobody) successor_ = nobody;
        if (kind == role_changed && raft::Role{event.label} == raft::Role::leader &&
            std::exchange(successor_, nobody) == event.node)
            note("transfers");
        is_at_change_ = kind == members && event.a != 0;
        if (is_at_change_) note("membership");
        next_.on_record(event, text);
    }
    void on_details(sim::Details details) override {
        if (is_at_change_ && !details.nodes(kv::TraceDetail::learners).is_empty()) note("learners");
        if (is_at_change_ && !details.nodes(kv::TraceDetail::old_voters).is_empty())
            note("joint_consensus");
        next_.on_details(details);
    }
    void on_fact(const sim::Fact& fact) override { next_.on_fact(fact); }

    // Returns a bit for each row of `watched_features`.
    std::uint64_t worked() const { return worked_; }
    static std::set<std::string> names_in(std::uint64_t worked) {
        std::set<std::string> names;
        for (std::size_t i = 0; i < scenarios::watched_features.size(); ++i)
            if ((worked >> i & 1U) != 0) names.emplace(scenarios::watched_features[i].name);
        return names;
    }

  private:
    void note(std::string_view name) {
        for (std::size_t i = 0; i < scenarios::watched_features.size(); ++i)
            if (scenarios::watched_features[i].name == name) worked_ |= std::uint64_t{1} << i;
    }

    sim::Sink& next_;
    std::uint64_t worked_ = 0;
    NodeId successor_ = nobody;  // of the transfer that is under way
    bool is_at_change_ = false;  // the last event is a committed change of the members
};

}  // namespace whitewater::tools
