// Starts a guest with its settings and the contents of its disk.
#include <algorithm>

#include "raft/guest/bookkeeping/context.hpp"
#include "raft/guest/harness/actions.hpp"
#include "raft/guest/harness/fallible_store.hpp"
#include "raft/guest/harness/guest.hpp"
#include "raft/guest/harness/planning.hpp"
#include "raft/guest/harness/playback.hpp"
#include "raft/guest/harness/separate_files.hpp"
#include "raft/guest/own_files/own_store.hpp"
#include "raft/guest/own_state/own_state.hpp"
#include "raft/storage/refusal.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft::guest {

namespace {

std::uint32_t in_milliseconds(Duration duration) {
    return static_cast<std::uint32_t>(std::max<std::int64_t>(1, duration.us / 1'000));
}

// Returns the argument of start(), as far as it follows from the settings.
ww_start start_from_settings(const Context& context) {
    const Settings& settings = context.settings;
    ww_start start{};
    start.struct_size = sizeof start;
    start.id = settings.self.value;
    start.incarnation = settings.incarnation;
    start.seed = Key(settings.seed)
                     .with("guest")
                     .with(settings.self.value)
                     .with(settings.incarnation)
                     .bits();
    start.members = context.first_members.data();
    start.member_count = static_cast<std::uint32_t>(context.first_members.size());
    start.pre_vote = settings.pre_vote == Switch::on ? 1 : 0;
    start.check_quorum = settings.check_quorum == Switch::on ? 1 : 0;
    start.election_timeout_min_ms = in_milliseconds(settings.election_min);
    start.election_timeout_max_ms = in_milliseconds(settings.election_max);
    start.heartbeat_interval_ms = in_milliseconds(settings.heartbeat);
    start.keep = settings.keep;
    start.lease_reads = settings.reads == ReadMode::lease ? 1 : 0;
    start.drift_bound_ppm = static_cast<std::uint32_t>(settings.drift_bound.ppm);
    start.batch = settings.batch;
    start.inflight = settings.inflight;
    start.chunk = settings.chunk;
    start.is_recorded = settings.is_recorded ? 1 : 0;
    start.yield_ppm = static_cast<std::uint32_t>(settings.yields.ppm);
    start.stall_ppm = static_cast<std::uint32_t>(settings.stalls.ppm);
    start.longest_stall_us = static_cast<std::uint64_t>(settings.longest_stall.us);
    start.snapshot_every = settings.snapshot_every;
    start.mixes_versions = settings.mixes_versions ? 1 : 0;
    start.forces_cluster = settings.forces_cluster ? 1 : 0;
    return start;
}

// An adapter that passes all of ww_start.members to the library's bootstrap makes voters of the
// learners. The checks would then blame the library for counting them.
void warn_of_promoted_learners(const Context& context) {
    if ((reported_members(context).voters() & context.settings.learners).is_empty()) return;
    context.effects->add_rare().notices.push_back(
        {Notice::Kind::warning,
         "its first status has a learner as a voter; let only those of "
         "ww_start.members vote that have `voter` set"});
}

// `elect n1` sets the machine's clock forward by 600 ms, and then back. n1 has seen the later time,
// so its clock must stay ahead of the machine's, also after a restart. See
// AnAdaptersClock.NeverGoesBack.
void recall_earlier_starts(Context& context) {
    RunMemory* memory = RunMemory::find(context.machine);
    if (memory == nullptr) return;
    context.kept_clock = &memory->clocks[context.settings.self.value];
    context.clock = *context.kept_clock;
    context.disk.share_successors(memory->successors_of_snapshots);
}

std::unique_ptr<SimulatedStore> simulated_store(Context& context, Applier& applier) {
    if (context.adapter.gets_save_errors(context.settings.options))
        return std::make_unique<FallibleStore>(context, applier);
    if (context.adapter.needs(WW_NEEDS_ONE_LOG))
        return std::make_unique<SimulatedStore>(context, applier);
    return std::make_unique<SeparateFiles>(context, applier);
}

}  // namespace

// Builds the parts of the guest that fit its adapter, recovers the disk, and boots the server. A
// server whose simulated files are corrupt refuses to start instead.
void Guest::start(LocalTime now, const DiskImage& disk, Effects& effects) {
    Context& context = *context_;
    recall_earlier_starts(context);
    begin_step(now, effects);
    if (context.adapter.supports(WW_SUPPORTS_STREAMS)) {
        // If this process ends, the simulator sends this envelope to each other server, as a kernel
        // resets the connections of a dead process.
        Envelope{context.settings.incarnation, 0, {}, MessageKind::other}.write(effects.bytes);
        effects.add_rare().farewell = {0, Envelope::size};
    }
    CHECK(context.machine != nullptr || !context.has_own_state(), "there is no state machine");
    applier_ = context.has_own_state() ? std::make_unique<OwnState>(context)
                                       : std::make_unique<Applier>(context);
    if (context.hides_log()) start_with_hidden_log(context);
    std::optional<Corruption> corruption;
    if (context.adapter.has_files(context.settings.options)) {
        CHECK(make_folder_ != nullptr && context.machine != nullptr,
              "files need a folder and a machine");
        store_ = std::make_unique<OwnStore>(context, *applier_, make_folder_);
    } else {
        std::unique_ptr<SimulatedStore> simulated = simulated_store(context, *applier_);
        corruption = simulated->recover(disk);
        store_ = std::move(simulated);
    }
    recorder_ = std::make_unique<ActionRecorder>(context, *applier_, *store_);
    playback_ = std::make_unique<Playback>(context, *applier_, *store_);
    if (corruption) return refuse_to_start(*corruption, effects);
    boot();
    conclude();
}

// Calls the adapter's start() with the settings and with all that the disk holds. Our state machine
// gets the saved snapshot first, because the server continues from there.
void Guest::boot() {
    Context& context = *context_;
    // This is a copy, because the guest may save while it starts.
    const DiskContents found = context.disk.contents();
    const ListedSave saved = found.as_one_save();
    std::vector<std::string> values = context.settings.options;
    // The first value of each option is its default.
    if (values.empty())
        for (const Option& option : context.adapter.options())
            values.push_back(option.values.front());
    std::vector<const char*> options;
    options.reserve(values.size());
    for (const std::string& value : values) options.push_back(value.c_str());

    ww_start from = start_from_settings(context);
    from.now_us = context.tell_time();
    from.options = options.data();
    from.option_count = static_cast<std::uint32_t>(options.size());
    from.apply_delay_us = told_apply_delay_us();
    from.term = saved.fields.term;
    from.voted_for = saved.fields.voted_for;
    from.snapshot = saved.fields.snapshot;
    from.first_index = saved.fields.first_index;
    from.entries = saved.entries.data();
    from.entry_count = saved.entries.size();
    from.keys = saved.keys.data();
    from.key_count = saved.keys.size();
    from.disk_faults = store_->disk_faults();
    store_->describe(from);

    const ServerCall call(context.settings.self, "start");
    begin_call();
    if (from.snapshot.index != 0) {
        applier_->restore({from.snapshot.index}, view_of(from.snapshot.state));
        // The server gets the snapshot as it saved it, and not in the form that our disk holds.
        from.snapshot = applier_->for_server(from.snapshot);
    }
    if (context.watcher) context.watcher->note_start(from);
    try {
        context.server = context.adapter.start(*harness_, from);
    } catch (ConsensusFailure& failure) {
        rethrow_first_failure(failure);
    }
    if (context.server == nullptr) context.fail("start", "returned_null", "start() returned NULL");
    end_call();
    if (context.settings.incarnation == 1 && !context.failure) warn_of_promoted_learners(context);
}

}  // namespace whitewater::raft::guest
