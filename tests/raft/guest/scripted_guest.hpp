// A started guest, n1 of three voters, whose adapter follows a script and declares some flags.
#pragma once

#include <optional>

#include "raft/guest/harness/guest.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::raft::guest {

struct ScriptedGuest : StateMachine {
    explicit ScriptedGuest(std::uint64_t supports, std::uint64_t needs = 0) {
        ww_raft raft = guest_tests::adapter_for(script);
        raft.supports = supports;
        raft.needs = needs;
        Settings settings;
        settings.self = node(1);
        settings.voters = NodeSet::first(3);
        script.status.next_tick_us = 1;
        guest.emplace(adapter.emplace(raft), settings).attach(*this);
        guest->start(LocalTime{1}, DiskImage{}, effects);
    }

    // Returns the number of commands that the step has applied.
    std::size_t step(const Input& input, Duration time) {
        guest->step(LocalTime{time.us}, input, effects);
        std::size_t applied = effects.rare().applied.size();
        for (; effects.rare().has_more; applied += effects.rare().applied.size())
            guest->resume(effects);
        return applied;
    }

    Duration delay() const override { return apply_delay; }
    State state_after(const std::optional<Restore>&, const std::vector<Committed>&) const override {
        return {};
    }

    guest_tests::Script script;
    Duration apply_delay;
    std::optional<Adapter> adapter;
    std::optional<Guest> guest;
    Effects effects;
};

}  // namespace whitewater::raft::guest
