// How a foreign Raft starts, with its settings and what its disk holds.
#include <algorithm>

#include "raft/guest/files/own_store.hpp"
#include "raft/guest/guest.hpp"
#include "raft/guest/state/own_snapshots.hpp"
#include "raft/storage/refusal.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft::guest {

namespace {

std::uint32_t in_milliseconds(Duration duration) {
    return static_cast<std::uint32_t>(std::max<std::int64_t>(1, duration.us / 1'000));
}

}  // namespace

void Guest::start(LocalTime now, const DiskImage& disk, Effects& effects) {
    effects.clear();
    effects_ = &effects;
    clock_offset_ = std::max<std::int64_t>(0, 1 - now.us);
    set_clock(now);
    if (adapter_.supports(WW_SUPPORTS_STREAMS)) {
        Envelope{settings_.incarnation, 0, {}, MessageKind::other}.write(effects.bytes);
        effects.farewell = {0, Envelope::size};
    }
    if (has_own_state()) {
        CHECK(state_machine_ != nullptr, "there is no state machine");
        own_snapshots_ = std::make_unique<OwnSnapshots>(*state_machine_, disk_);
    }
    if (hides_log()) start_hidden();
    if (adapter_.has_files(settings_.options)) {
        CHECK(make_folder_ != nullptr && state_machine_ != nullptr,
              "files need a folder and a machine");
        store_ = std::make_unique<OwnStore>(*this);
        boot();
        return conclude();
    }
    if (const auto corruption = disk_.recover(disk, effects))
        return refuse_to_start(*corruption, effects);
    if (const auto first = adapter_.first_entry(members_)) {
        reporter_.set_bootstrapped({1});
        disk_.write_first_entry(*first, effects);
    }
    observer_.recovered(disk_.hard_state(), disk_.log());
    observer_.missing(Evidence::recovery);
    boot();
    conclude();
}

void Guest::boot() {
    const DiskContents found = disk_.contents();  // a copy, because it may save during the call
    const ListedSave saved = found.as_one_save();
    std::vector<std::string> values = settings_.options;
    if (values.empty())
        for (const Option& option : adapter_.options()) values.push_back(option.values.front());
    std::vector<const char*> options;
    options.reserve(values.size());
    for (const std::string& value : values) options.push_back(value.c_str());

    ww_start from{};
    from.struct_size = sizeof from;
    from.id = settings_.self.value;
    from.incarnation = settings_.incarnation;
    from.seed = Key(settings_.seed)
                    .with("guest")
                    .with(settings_.self.value)
                    .with(settings_.incarnation)
                    .bits();
    from.now_us = static_cast<std::uint64_t>(now_us_);
    from.members = members_.data();
    from.member_count = static_cast<std::uint32_t>(members_.size());
    from.pre_vote = settings_.pre_vote == Switch::on ? 1 : 0;
    from.check_quorum = settings_.check_quorum == Switch::on ? 1 : 0;
    from.election_timeout_min_ms = in_milliseconds(settings_.election_min);
    from.election_timeout_max_ms = in_milliseconds(settings_.election_max);
    from.heartbeat_interval_ms = in_milliseconds(settings_.heartbeat);
    from.keep = settings_.keep;
    from.lease_reads = settings_.reads == ReadMode::lease ? 1 : 0;
    from.drift_bound_ppm = static_cast<std::uint32_t>(settings_.drift_bound.ppm);
    from.batch = settings_.batch;
    from.inflight = settings_.inflight;
    from.chunk = settings_.chunk;
    from.options = options.data();
    from.option_count = static_cast<std::uint32_t>(options.size());
    from.is_recorded = settings_.is_recorded ? 1 : 0;
    from.yield_ppm = static_cast<std::uint32_t>(settings_.yields.ppm);
    from.stall_ppm = static_cast<std::uint32_t>(settings_.stalls.ppm);
    from.longest_stall_us = static_cast<std::uint64_t>(settings_.longest_stall.us);
    from.apply_delay_us = told_apply_delay_us();
    from.term = saved.fields.term;
    from.voted_for = saved.fields.voted_for;
    from.snapshot = saved.fields.snapshot;
    from.first_index = saved.fields.first_index;
    from.entries = saved.entries.data();
    from.entry_count = saved.entries.size();
    from.keys = saved.keys.data();
    from.key_count = saved.keys.size();
    from.disk_faults = told_disk_faults();
    from.snapshot_every = settings_.snapshot_every;
    if (store_) store_->describe(from);

    const ServerCall call(settings_.self, "start");
    begin_call();
    if (from.snapshot.index != 0) restore({from.snapshot.index}, view_of(from.snapshot.state));
    if (from.snapshot.index != 0 && has_own_state())
        from.snapshot = OwnSnapshots::unwrapped(from.snapshot);
    server_ = with_first_failure([&] { return adapter_.start(*harness_, from); });
    if (server_ == nullptr) fail("start", "returned_null", "start() returned NULL");
    end_call();
    if (settings_.incarnation == 1 && !failure_) warn_of_promoted_learners();
}

// An adapter that passes all of ww_start.members to the library's bootstrap makes voters of the
// learners. The checks would then blame the library for counting them.
void Guest::warn_of_promoted_learners() {
    if ((reported_members().voters() & settings_.learners).is_empty()) return;
    effects_->notices.push_back({Notice::Kind::warning,
                                 "its first status has a learner as a voter; let only those of "
                                 "ww_start.members vote that have `voter` set"});
}

}  // namespace whitewater::raft::guest
