// How a foreign Raft gets its events.
#include "raft/guest/harness/guest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <utility>

#include "raft/guest/harness/actions.hpp"
#include "raft/guest/harness/planning.hpp"
#include "raft/guest/harness/playback.hpp"
#include "raft/guest/own_state/request.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::raft::guest {

Guest::Guest(Adapter& adapter, const Settings& settings, FolderMaker make_folder)
    : context_(std::make_unique<Context>(adapter, settings)),
      harness_(std::make_unique<Harness>(*this)),
      make_folder_(make_folder) {
    if (adapter.needs(WW_NEEDS_ORDERED_LINKS)) links_.emplace();
}

Guest::~Guest() {
    if (context_->server != nullptr) context_->adapter.functions().crash(context_->server);
}

void Guest::watch(std::unique_ptr<CallWatcher> watcher) {
    CHECK(has_all_functions(*watcher), "the watcher lacks a function of whitewater.h");
    harness_->watcher = watcher.get();
    context_->watcher = std::move(watcher);
}

void Guest::attach(const StateMachine& machine) {
    context_->machine = &machine;
    context_->reporter.attach(machine);
}

Committed Guest::committed(Index) const {
    check_failed("a guest says itself what to apply");
}

std::string Guest::stacks() const {
    const auto function = context_->adapter.functions().stacks;
    const char* lines =
        function == nullptr || context_->server == nullptr ? nullptr : function(context_->server);
    return lines == nullptr ? "" : lines;
}

const void* Guest::started_server() const {
    return context_->server;
}

void Guest::step(LocalTime now, const Input& input, Effects& effects) {
    begin_step(now, effects);
    std::visit(
        Overloaded{
            [this](const DeadlinePassed&) { deadline_passed(); },
            [this](const Packet& packet) { accept(packet); },
            [this](const Synced& sync) { synced(sync); },
            [this](const Propose& proposal) { accept(proposal); },
            [this](const Operate& operation) {
                accept(Event{WW_OPERATION, operation.name, operation.random});
            },
            [this](const ChangeMembers& request) { accept(request); },
            [this](const TransferLeadership& request) {
                accept(Event{WW_TRANSFER_LEADERSHIP, {}, 0, request.to});
            },
            [this](const Compact& state) { accept(state); },
            [this](const ReadRequest& read) { accept(Event{WW_READ, {}, event_id(read.id)}); },
        },
        input);
    conclude();
}

void Guest::resume(Effects& effects) {
    begin_step(context_->clock.machine, effects);
    if (context_->failure) throw ConsensusFailure(*context_->failure);
    go_on();
    conclude();
}

bool Guest::shut_down(LocalTime now, Effects& effects) {
    if (!context_->adapter.supports(WW_SUPPORTS_SHUTDOWN) || store_->is_recovering()) return false;
    begin_step(now, effects);
    accept(Event{WW_SHUT_DOWN});
    conclude();
    return true;
}

void Guest::begin_step(LocalTime now, Effects& effects) {
    effects.clear();
    context_->effects = &effects;
    context_->set_clock(now);
}

void Guest::accept(const Packet& packet) {
    if (packet.failed.id != 0) {
        if (const std::optional<Streams::News> news = recorder_->streams().fail(packet.failed))
            accept(Event{news->kind, {}, news->stream, packet.from});
        return;
    }
    const std::optional<Envelope> envelope = Envelope::read(packet.bytes);
    if (!envelope) return;
    if (envelope->number == 0 && context_->adapter.supports(WW_SUPPORTS_STREAMS))
        return peer_ended(packet.from, envelope->incarnation);
    const Event message{WW_MESSAGE,
                        packet.bytes.subspan(Envelope::size),
                        0,
                        packet.from,
                        envelope->kind,
                        envelope->claim,
                        envelope->vote};
    if (envelope->stream.action != 0) return accept_from_stream(message, *envelope);
    if (!links_ || links_->accept(packet.from, *envelope)) accept(message);
}

void Guest::accept_from_stream(Event message, const Envelope& envelope) {
    Streams& streams = recorder_->streams();
    if (store_->is_recovering()) return streams.refuse(message.peer, envelope);
    const std::optional<Streams::News> news = streams.receive(message.peer, envelope);
    if (!news) return;
    if (news->kind == WW_STREAM_RESET) message = {.peer = message.peer};  // it may replace a write
    message.kind = news->kind;
    message.id = news->stream;
    accept(message);
}

void Guest::peer_ended(NodeId peer, std::uint64_t incarnation) {
    for (const std::uint64_t stream : recorder_->streams().end_all_to(peer, incarnation))
        waiting_.push_back({{WW_STREAM_RESET, {}, stream, peer}, {}, {}});
    accept(Event{WW_PEER_ENDED, {}, incarnation, peer});
}

void Guest::accept(const Propose& proposal) {
    context_->effects->proposed = Proposed{Proposed::Answer::later, {}, nobody};
    if (!context_->has_own_state())
        return accept(Event{WW_PROPOSE, proposal.command, event_id(proposal.id)});
    if (store_->is_recovering())
        return context_->effects->add_rare().refused.push_back({proposal.id, nobody});
    accept(Event{WW_REQUEST, proposal.command, event_id(proposal.id)});
}

void Guest::accept(const Compact& state) {
    if (const std::optional<Snapshot> snapshot = applier_->offer(state))
        accept(Event{WW_SNAPSHOT_TAKEN, snapshot->bytes(), state.applied.value});
}

void Guest::accept(const ChangeMembers& request) {
    const std::vector<ww_member> target = members_of(request.target);
    const NodeId is_joint{request.method == ChangeMembers::Method::joint ? 1U : 0U};
    accept(Event{WW_CHANGE_MEMBERS, view_of({target.data(), target.size() * sizeof(ww_member)}), 0,
                 is_joint});
}

// Delivers the event now, or keeps it while the server is busy.
void Guest::accept(const Event& event) {
    if (store_->is_recovering() && event.kind != WW_FILE_SYNCED) return;  // it isn't listening yet
    if (!playback_->is_busy()) return deliver(event);
    waiting_.push_back(
        {event, Bytes(event.data.begin(), event.data.end()), context_->observer.configured()});
}

void Guest::deadline_passed() {
    const std::int64_t applies_at_us = playback_->applies_at_us();
    if (applies_at_us != 0 && applies_at_us <= context_->clock.now_us) {
        playback_->stop_waiting();
        return go_on();
    }
    if (playback_->is_busy()) return;
    recorder_->streams().repeat_dials();
    if (tick_us_ == 0 || context_->clock.now_us < tick_us_) return;
    if (context_->adapter.needs(WW_NEEDS_RETIREMENT)) retire_if_removed();
    deliver({WW_TICK});
}

void Guest::retire_if_removed() {
    if (context_->clock.now_us < next_retirement_us_) return;
    const NodeId voter = successor_of_removed_leader(*context_, successor_);
    if (voter == nobody) return;
    successor_ = voter;
    next_retirement_us_ = context_->clock.now_us + context_->settings.election_max.us;
    waiting_.push_back({{WW_TRANSFER_LEADERSHIP, {}, 0, voter}, {}, {}});
}

void Guest::synced(const Synced& sync) {
    const NodeId has_failed{sync.outcome == SyncOutcome::failed ? 1U : 0U};
    switch (store_->synced(sync)) {
        case SaveStore::Wakeup::none:
            return;
        case SaveStore::Wakeup::saved:
            // The checkers learn of this save only with the current Effects, so they can't tell yet
            // whether it has made a commit index true.
            playback_->hold_commit();
            go_on();
            return playback_->release_commit();
        case SaveStore::Wakeup::unblocked:
            return go_on();
        case SaveStore::Wakeup::file_synced:
            return accept(Event{WW_FILE_SYNCED, {}, sync.token.value, has_failed});
    }
}

// Plays more of the call, or delivers one event that had to wait. So the state machine has all
// commands of one call before the next begins.
void Guest::go_on() {
    if (playback_->is_blocked()) return;
    if (context_->call.leaves || playback_->has_actions_left()) return playback_->play();
    if (playback_->has_unprocessed_commit()) return playback_->follow_commit();
    if (store_->has_saved()) {
        const SaveStore::Saved saved = store_->take_saved();
        return deliver({WW_SAVED, {}, saved.id, {saved.has_overtaken ? 1U : 0U}});
    }
    if (store_->has_failure()) {
        const SaveStore::Failure failure = store_->take_failure();
        context_->note_fault("a save failed");
        return deliver({WW_SAVE_FAILED, {}, failure.last_id, {failure.is_disk_full ? 1U : 0U}});
    }
    if (applier_->is_early_snapshot_due()) {
        const Snapshot state = applier_->take_early_snapshot();
        return deliver({WW_SNAPSHOT_TAKEN, state.bytes(), state.last().index.value});
    }
    if (waiting_.empty()) return;
    Waiting next = std::move(waiting_.front());
    waiting_.pop_front();
    next.event.data = next.data;
    // The target follows from members that are outdated now. The administrator will ask again.
    const bool is_stale =
        next.event.kind == WW_CHANGE_MEMBERS && next.configured != context_->observer.configured();
    if (!is_stale) deliver(next.event);
}

void Guest::deliver(const Event& event) {
    if (event.kind == WW_SHUT_DOWN) context_->stays_member = true;
    if (event.kind == WW_CHANGE_MEMBERS) return deliver_change(event);
    call_step(event);
}

void Guest::deliver_change(const Event& request) {
    // A whole server has removed n3, but nobody knows before it has applied all else. The target
    // still has n3, and would add it again. The administrator will ask once more.
    if (context_->hides_log() && !context_->observer.uses_members_of(context_->latest_status()))
        return;
    context_->reporter.asked_to_change_members();
    if (!context_->adapter.supports(WW_PLANNED_CHANGES)) return call_step(request);
    std::vector<ww_member> target(request.data.size() / sizeof(ww_member));
    std::memcpy(target.data(), request.data.data(), request.data.size());
    using Method = ChangeMembers::Method;
    const Method method = request.peer == nobody ? Method::single_server : Method::joint;
    const std::vector<ww_change> step = next_changes(*context_, configuration_of(target), method);
    if (step.empty()) return;
    call_step(
        {WW_CHANGE_STEP, view_of({step.data(), step.size() * sizeof(ww_change)}), 0, request.peer});
}

void Guest::call_step(const Event& event) {
    ww_event out{};
    out.struct_size = sizeof out;
    out.kind = event.kind;
    out.peer = event.peer.value;
    out.now_us = context_->tell_time();
    out.id = event.id;
    out.data = {event.data.data(), event.data.size()};
    out.apply_delay_us = told_apply_delay_us();
    out.disk_faults = store_->disk_faults();
    const std::span<const ww_file_fault> file_faults = store_->file_faults();
    out.file_faults = file_faults.data();
    out.file_fault_count = file_faults.size();
    ww_request request;
    if (event.kind == WW_REQUEST) out.request = &(request = request_in(event.data));
    const bool is_message = event.kind == WW_MESSAGE || event.kind == WW_STREAM_WRITE;
    const ServerCall call(context_->settings.self, word_for(event),
                          is_message ? event.peer : nobody);
    begin_call();
    if (!context_->hides_log())
        context_->observer.got_event(event.peer, event.message, event.claim);
    if (event.vote != Term{}) context_->observer.got_vote(event.peer, event.vote);
    if (context_->watcher) context_->watcher->note_event(out);
    try {
        context_->adapter.step(context_->server, out);
    } catch (ConsensusFailure& failure) {
        rethrow_first_failure(failure);
    }
    end_call();
}

void Guest::begin_call() {
    context_->call.clear();
    context_->reporter.begin_call();
    store_->begin_call();
    playback_->begin_call();
    harness_->is_in_call = true;
}

// n1's store has lost its snapshot, and the library panics in the same call because it misses
// entries. The loss is the bug, so this throws that instead.
void Guest::rethrow_first_failure(ConsensusFailure& panic) const {
    const std::optional<ConsensusFailure>& first = context_->failure;
    if (first && first->name == "storage") throw ConsensusFailure(*first);
    panic.hint = context_->fault_hint();
    throw std::move(panic);
}

// A failure ends the run, but the lines that the server has logged, and what its store has
// recovered, still belong in the trace.
void Guest::end_call() {
    harness_->is_in_call = false;
    applier_->require_applied_entries();
    recorder_->require_awaited_saves();
    if (context_->failure && context_->effects->rare().notes.empty() &&
        !context_->adapter.has_files(context_->settings.options))
        throw ConsensusFailure(*context_->failure);
    if (context_->failure) return;
    recorder_->report(ActionRecorder::When::after_call);
    const ww_status& status = context_->latest_status();
    if (status.role == WW_CANDIDATE && status.term < WW_TERM(1, 0) &&
        context_->adapter.supports(WW_PAIRED_TERMS))
        context_->fail(
            "adapter", "paired_terms",
            fmt::format("it campaigns in term {}, which is not a pair; report each term as "
                        "WW_TERM(round, candidate), also those of entries and messages",
                        status.term));
    tick_us_ = static_cast<std::int64_t>(status.next_tick_us);
    applier_->remember_reported({status.applied_index});
    playback_->end_call();
}

void Guest::conclude() {
    Effects& effects = *context_->effects;
    const MonotonicClock& clock = context_->clock;
    context_->observer.take(effects.observations);
    effects.durable = store_->durable();
    RareEffects& rare = effects.add_rare();
    rare.survives_disk_errors = store_->survives_errors();
    rare.has_formed = context_->has_formed && !playback_->is_busy();
    const bool has_work = playback_->is_busy() || store_->has_saved() || store_->has_failure() ||
                          !waiting_.empty() || applier_->is_early_snapshot_due() ||
                          playback_->has_unprocessed_commit();
    rare.has_more = context_->failure || (has_work && !playback_->is_blocked() && !rare.has_left);
    effects.wants_snapshot = !has_work && applier_->wants_snapshot();
    effects.lease_end.reset();
    if (const std::int64_t end_us = playback_->lease_end_us(); end_us != 0)
        effects.lease_end = LocalTime{end_us - clock.offset_us};
    std::int64_t due_us = recorder_->streams().next_repeat_us();
    if (due_us == 0 || (tick_us_ != 0 && tick_us_ < due_us)) due_us = tick_us_;
    if (playback_->is_blocked()) due_us = playback_->applies_at_us();
    if (due_us == 0) return;
    effects.deadline =
        clock.machine + microseconds(std::max<std::int64_t>(0, due_us - clock.now_us));
}

std::uint64_t Guest::told_apply_delay_us() const {
    if (context_->machine == nullptr || !context_->adapter.supports(WW_SUPPORTS_LATE_APPLYING))
        return 0;
    return static_cast<std::uint64_t>(context_->machine->delay().us);
}

// Returns the word for Activity::call. IDs contain it, so it never changes.
std::string_view Guest::word_for(const Event& event) {
    switch (event.kind) {
        case WW_TICK:
            return "tick";
        case WW_SAVED:
            return "end_of_save";
        case WW_SAVE_FAILED:
            return "failed_save";
        case WW_PROPOSE:
            return "proposal";
        case WW_READ:
            return "read";
        case WW_CHANGE_MEMBERS:
        case WW_CHANGE_STEP:
            return "membership_change";
        case WW_TRANSFER_LEADERSHIP:
            return "transfer";
        case WW_SNAPSHOT_TAKEN:
            return "snapshot";
        case WW_FILE_SYNCED:
            return "end_of_sync";
        case WW_SHUT_DOWN:
            return "shutdown";
        case WW_REQUEST:
            return "request";
        case WW_OPERATION:
            return "operation";
        case WW_PEER_ENDED:
            return "message";
        default:
            return event.message < MessageKind::other ? name_of(event.message) : "message";
    }
}

}  // namespace whitewater::raft::guest
