// How a foreign Raft gets its events.
#include "raft/guest/guest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/files/own_store.hpp"
#include "raft/guest/sealed_state.hpp"
#include "raft/guest/state/own_snapshots.hpp"
#include "raft/guest/state/request.hpp"
#include "raft/guest/status_filter.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::raft::guest {

namespace {

// The adapter gets one number for both proposals and reads.
std::uint64_t event_id(ProposalId id) {
    return id.value * 2;
}
std::uint64_t event_id(ReadId id) {
    return id.value * 2 + 1;
}

}  // namespace

Guest::Guest(Adapter& adapter, const Settings& settings, FolderMaker make_folder)
    : adapter_(adapter),
      settings_(settings),
      harness_(std::make_unique<Harness>(*this)),
      members_(members_of(Configuration(settings.voters, settings.learners))),
      make_folder_(make_folder),
      filter_(std::make_unique<StatusFilter>(settings.self, adapter.supports(WW_SUPPORTS_THREADS)
                                                                ? settings.election_min
                                                                : Duration{})),
      observer_(settings.self, configuration_of(members_)) {
    if (adapter.needs(WW_NEEDS_ORDERED_LINKS)) links_.emplace();
}

Guest::~Guest() {
    if (server_ != nullptr) adapter_.functions().crash(server_);
}

Committed Guest::committed(Index) const {
    check_failed(__FILE__, __LINE__, "a guest says itself what to apply");
}

std::string Guest::stacks() const {
    const auto function = adapter_.functions().stacks;
    const char* lines = function == nullptr || server_ == nullptr ? nullptr : function(server_);
    return lines == nullptr ? "" : lines;
}

void Guest::step(LocalTime now, const Input& input, Effects& effects) {
    effects.clear();
    effects_ = &effects;
    set_clock(now);
    std::visit(Overloaded{
                   [this](const DeadlinePassed&) { deadline_passed(); },
                   [this](const Packet& packet) { accept(packet); },
                   [this](const Synced& sync) { synced(sync); },
                   [this](const Propose& proposal) { accept(proposal); },
                   [this](const ChangeMembers& request) { accept(request); },
                   [this](const TransferLeadership& request) {
                       accept(Event{WW_TRANSFER_LEADERSHIP, {}, 0, request.to});
                   },
                   [this](const Compact& state) { accept(state); },
                   [this](const ReadRequest& read) {
                       accept(Event{WW_READ, {}, event_id(read.id)});
                   },
               },
               input);
    conclude();
}

void Guest::resume(Effects& effects) {
    effects.clear();
    effects_ = &effects;
    if (failure_) throw ConsensusFailure(*failure_);
    go_on();
    conclude();
}

bool Guest::shut_down(LocalTime now, Effects& effects) {
    if (!adapter_.supports(WW_SUPPORTS_SHUTDOWN) || is_recovering()) return false;
    effects.clear();
    effects_ = &effects;
    set_clock(now);
    accept(Event{WW_SHUT_DOWN});
    conclude();
    return true;
}

bool Guest::is_blocked() const {
    return blocked_until_ > durable_ || applies_at_us_ != 0 || (store_ && store_->awaits_sync());
}

bool Guest::is_recovering() const {
    return store_ && !store_->has_recovered();
}

// If the machine's clock was set back, the server's clock stands still and then goes on. Programs
// that read the monotonic clock notice as little of such a change.
void Guest::set_clock(LocalTime now) {
    machine_now_ = now;
    clock_offset_ = std::max(clock_offset_, now_us_ - now.us);
    now_us_ = now.us + clock_offset_;
}

void Guest::accept(const Packet& packet) {
    const std::optional<Envelope> envelope = Envelope::read(packet.bytes);
    if (envelope && envelope->number == 0 && adapter_.supports(WW_SUPPORTS_STREAMS))
        return accept(Event{WW_PEER_ENDED, {}, envelope->incarnation, packet.from});
    if (!envelope || (links_ && !links_->accept(packet.from, *envelope))) return;
    accept(Event{WW_MESSAGE, packet.bytes.subspan(Envelope::size), 0, packet.from, envelope->kind,
                 envelope->claim, envelope->vote});
}

void Guest::accept(const Propose& proposal) {
    if (proposal.is_operation)
        return accept(Event{WW_OPERATION, proposal.command, proposal.id.value});
    effects_->proposed = Proposed{Proposed::Answer::later, {}, nobody};
    if (!has_own_state()) return accept(Event{WW_PROPOSE, proposal.command, event_id(proposal.id)});
    if (is_recovering()) return effects_->refused.push_back({proposal.id, nobody});
    accept(Event{WW_REQUEST, proposal.command, event_id(proposal.id)});
}

void Guest::accept(const Compact& state) {
    const Index index = offered_ = state.applied;
    if (index <= disk_.snapshot().last().index) return;
    if (has_own_state()) return accept(Event{WW_SNAPSHOT_TAKEN, {}, index.value});
    if (index > disk_.log().last().index) return;
    const Snapshot sealed = SealedState::seal(state, disk_.log(), disk_.configured_at(index));
    if (has_applied(index)) return accept(Event{WW_SNAPSHOT_TAKEN, sealed.bytes(), index.value});
    early_state_ = sealed;
}

// The state machine passes entries without a command as soon as they are committed. A server that
// reports its applied index may get there later, for example once they are on its disk.
bool Guest::has_applied(Index index) const {
    const bool never_says = said_applied_ == Index{} && last_command_ != Index{};
    return never_says || index <= std::max(said_applied_, last_command_);
}

bool Guest::is_early_state_due() const {
    if (!early_state_) return false;
    const Index index = early_state_->last().index;
    return index > disk_.snapshot().last().index && has_applied(index);
}

void Guest::accept(const ChangeMembers& request) {
    const std::vector<ww_member> target = members_of(request.target);
    const NodeId is_joint{request.method == ChangeMembers::Method::joint ? 1U : 0U};
    accept(Event{WW_CHANGE_MEMBERS, view_of({target.data(), target.size() * sizeof(ww_member)}), 0,
                 is_joint});
}

// Delivers the event now, or keeps it while the server is busy.
void Guest::accept(const Event& event) {
    if (is_recovering() && event.kind != WW_FILE_SYNCED) return;  // it isn't listening yet
    if (!is_busy()) return deliver(event);
    waiting_.push_back(
        {event, Bytes(event.data.begin(), event.data.end()), observer_.configured()});
}

void Guest::deadline_passed() {
    if (applies_at_us_ != 0 && applies_at_us_ <= now_us_) {
        applies_at_us_ = 0;
        return go_on();
    }
    if (tick_us_ == 0 || now_us_ < tick_us_ || is_busy()) return;
    if (adapter_.needs(WW_NEEDS_RETIREMENT)) retire_if_removed();
    deliver({WW_TICK});
}

std::uint64_t Guest::told_apply_delay_us() const {
    if (state_machine_ == nullptr || !adapter_.supports(WW_SUPPORTS_LATE_APPLYING)) return 0;
    return static_cast<std::uint64_t>(state_machine_->delay().us);
}

std::uint32_t Guest::told_disk_faults() const {
    return store_ ? state_machine_->own_disk().errors : 0;
}

void Guest::deliver(const Event& event) {
    if (event.kind == WW_SHUT_DOWN) stays_member_ = true;
    // A whole server has removed n3, but nobody knows before it has applied all else. The target
    // still has n3, and would add it again. The administrator will ask once more.
    if (event.kind == WW_CHANGE_MEMBERS && hides_log() &&
        !observer_.uses_members_of(latest_status()))
        return;
    if (event.kind == WW_CHANGE_MEMBERS) reporter_.asked_to_change_members();
    if (event.kind == WW_CHANGE_MEMBERS && adapter_.supports(WW_PLANNED_CHANGES))
        return deliver_next_step(event);
    call_step(event);
}

void Guest::call_step(const Event& event) {
    ww_event out{};
    out.struct_size = sizeof out;
    out.kind = event.kind;
    out.peer = event.peer.value;
    out.now_us = static_cast<std::uint64_t>(now_us_);
    out.id = event.id;
    out.data = {event.data.data(), event.data.size()};
    out.apply_delay_us = told_apply_delay_us();
    out.disk_faults = told_disk_faults();
    ww_request request;
    if (event.kind == WW_REQUEST) out.request = &(request = request_in(event.data));
    const ServerCall call(settings_.self, word_for(event),
                          event.kind == WW_MESSAGE ? event.peer : nobody);
    begin_call();
    if (event.kind == WW_MESSAGE) call_.message = event.message;
    if (!hides_log()) observer_.got_event(event.peer, event.claim);
    if (event.vote != Term{}) observer_.got_vote(event.peer, event.vote);
    with_first_failure([&] { adapter_.step(server_, out); });
    end_call();
}

void Guest::begin_call() {
    call_.clear();
    played_ = 0;
    has_applied_in_call_ = false;
    reporter_.begin_call();
    if (store_) store_->begin_call();
    harness_->is_in_call = true;
}

// A failure ends the run, but the lines that the server has logged, and what its store has
// recovered, still belong in the trace.
void Guest::end_call() {
    harness_->is_in_call = false;
    require_entries();
    if (awaited_ > last_save_)
        fail("adapter", "unknown_save",
             fmt::format("a message waits for save {}, which doesn't exist", awaited_));
    if (failure_ && effects_->notes.empty() && !store_) throw ConsensusFailure(*failure_);
    if (failure_) return;
    report();
    const ww_status& status = latest_status();
    if (status.role == WW_CANDIDATE && status.term < WW_TERM(1, 0) &&
        adapter_.supports(WW_PAIRED_TERMS))
        fail("adapter", "paired_terms",
             fmt::format("it stands in term {}, which is no pair; report each term as "
                         "WW_TERM(round, candidate), also those of entries and messages",
                         status.term));
    tick_us_ = static_cast<std::int64_t>(status.next_tick_us);
    said_applied_ = {status.applied_index};
    may_follow_commit_ = true;
    lease_end_us_ = std::min(lease_end_us_, static_cast<std::int64_t>(status.lease_end_us));
    if (adapter_.needs(WW_NEEDS_SAVES_FIRST))
        std::stable_partition(call_.actions.begin(), call_.actions.end(), [](const auto& action) {
            return std::holds_alternative<Call::Saving>(action);
        });
    play();
}

// Returns the word for Activity::call. IDs contain it, so it never changes.
std::string_view Guest::word_for(const Event& event) {
    switch (event.kind) {
        case WW_TICK:
            return "tick";
        case WW_SAVED:
            return "end_of_save";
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

void Guest::synced(const Synced& sync) {
    if (store_) return store_->synced(sync);
    if (sync.outcome == SyncOutcome::failed) {
        effects_->halted = true;
        return;
    }
    disk_.synced(sync, *effects_);
    if (disk_.durable() <= durable_) return;
    durable_ = disk_.durable();
    Index last = disk_.log().base().index;
    for (; !saves_.empty() && saves_.front().token <= durable_; saves_.pop_front()) {
        if (saves_.front().id != 0) saved_ = saves_.front().id;
        last = saves_.front().last;
    }
    reporter_.persisted(durable_, last);
    may_follow_commit_ = false;  // not before the checkers know of this save
    go_on();
    may_follow_commit_ = true;
}

// Plays more of the call, or delivers one event that had to wait. So the state machine has all
// commands of one call before the next begins.
void Guest::go_on() {
    if (is_blocked()) return;
    if (call_.leaves || played_ < call_.actions.size()) return play();
    if (has_open_commit()) return follow_commit();
    if (saved_ != 0) return deliver({WW_SAVED, {}, std::exchange(saved_, 0)});
    if (is_early_state_due()) {
        const Snapshot state = *std::exchange(early_state_, std::nullopt);
        return deliver({WW_SNAPSHOT_TAKEN, state.bytes(), state.last().index.value});
    }
    if (waiting_.empty()) return;
    Waiting next = std::move(waiting_.front());
    waiting_.pop_front();
    next.event.data = next.data;
    // The target follows from members that are outdated now. The administrator will ask again.
    const bool is_stale =
        next.event.kind == WW_CHANGE_MEMBERS && next.configured != observer_.configured();
    if (!is_stale) deliver(next.event);
}

void Guest::conclude() {
    observer_.take(effects_->observations);
    effects_->durable = durable_;
    effects_->has_formed = has_formed_ && !is_busy();
    const bool has_work =
        is_busy() || saved_ != 0 || !waiting_.empty() || is_early_state_due() || has_open_commit();
    effects_->has_more = failure_ || (has_work && !is_blocked() && !effects_->has_left);
    const std::uint64_t every = settings_.snapshot_every;
    const bool is_due = (every > 0 && applied_.value - offered_.value >= every) ||
                        (offered_ < wanted_ && wanted_ <= applied_);
    effects_->wants_snapshot = is_due && !has_work && adapter_.supports(WW_SUPPORTS_SNAPSHOTS);
    effects_->lease_end.reset();
    if (lease_end_us_ != 0) effects_->lease_end = LocalTime{lease_end_us_ - clock_offset_};
    const std::int64_t due_us = is_blocked() ? applies_at_us_ : tick_us_;
    if (due_us == 0) return;
    const std::int64_t wait = std::max<std::int64_t>(0, due_us - now_us_);
    effects_->deadline = machine_now_ + microseconds(wait);
}

}  // namespace whitewater::raft::guest
