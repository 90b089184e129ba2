// How a foreign Raft gets its events.
#include "raft/guest/guest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/sealed_state.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft::guest {

namespace {

std::uint32_t in_milliseconds(Duration duration) {
    return static_cast<std::uint32_t>(std::max<std::int64_t>(1, duration.us / 1'000));
}

// The adapter gets one number for both proposals and reads.
std::uint64_t event_id(ProposalId id) {
    return id.value * 2;
}
std::uint64_t event_id(ReadId id) {
    return id.value * 2 + 1;
}

}  // namespace

Guest::Guest(Adapter& adapter, const Settings& settings)
    : adapter_(adapter),
      settings_(settings),
      harness_(std::make_unique<Harness>(*this)),
      members_(members_of(Configuration(settings.voters, settings.learners))),
      observer_(settings.self, configuration_of(members_)) {
    if (adapter.needs(WW_NEEDS_ORDERED_LINKS)) links_.emplace();
}

Guest::~Guest() {
    if (server_ != nullptr) adapter_.functions().crash(server_);
}

Committed Guest::committed(Index) const {
    check_failed(__FILE__, __LINE__, "a guest says itself what to apply");
}

// -- Starting -------------------------------------------------------------------------------------

void Guest::start(LocalTime now, const DiskImage& disk, Effects& effects) {
    effects.clear();
    effects_ = &effects;
    clock_offset_ = std::max<std::int64_t>(0, 1 - now.us);
    set_clock(now);
    if (disk_.recover(disk, effects).has_value()) {
        effects.halted = true;
        return;
    }
    if (const auto first = adapter_.first_entry(members_)) {
        bootstrapped_ = {1};
        if (disk_.log().last().index == Index{}) disk_.write_first_entry(*first, effects);
    }
    observer_.recovered(disk_.hard_state(), disk_.log());
    observer_.missing(Evidence::recovery);
    boot();
    conclude(now);
}

void Guest::boot() {
    // The server may save during the call, and that moves the log. So it reads a copy.
    Bytes data;
    std::vector<ww_entry> entries;
    const Snapshot snapshot = disk_.snapshot();
    const EntryId base = snapshot.last();
    for (Index i = next(base.index); i <= disk_.log().last().index; i = next(i)) {
        entries.push_back(disk_.entry_at(i));
        append(view_of(entries.back().data), data);
    }
    const std::uint8_t* next_data = data.data();
    for (ww_entry& entry : entries) {
        entry.data.data = next_data;
        next_data += entry.data.size;
    }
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
    from.term = disk_.hard_state().term.value;
    from.voted_for = disk_.hard_state().vote.value;
    from.keep = settings_.keep;
    from.lease_reads = settings_.reads == ReadMode::lease ? 1 : 0;
    from.drift_bound_ppm = static_cast<std::uint32_t>(settings_.drift_bound.ppm);
    if (base.index > Index{}) {
        from.snapshot = {base.index.value, base.term.value, bytes_of(snapshot.state()),
                         bytes_of(snapshot.metadata())};
        restore(base.index, snapshot.state());
    }
    from.first_index = next(base.index).value;
    from.entries = entries.data();
    from.entry_count = entries.size();
    const ServerCall call(settings_.self, "start");
    harness_->is_in_call = true;
    server_ = adapter_.functions().start(harness_.get(), &from);
    harness_->is_in_call = false;
    if (server_ == nullptr) fail("start", "returned_null", "start() returned NULL");
    report();
}

// -- Events ---------------------------------------------------------------------------------------

void Guest::step(LocalTime now, const Input& input, Effects& effects) {
    effects.clear();
    effects_ = &effects;
    set_clock(now);
    std::visit(Overloaded{
                   [this](const DeadlinePassed&) {
                       const bool is_due = tick_us_ != 0 && tick_us_ <= now_us_;
                       if (is_due && !is_busy()) deliver({WW_TICK});
                   },
                   [this](const Packet& packet) { accept(packet); },
                   [this](const Synced& sync) { synced(sync); },
                   [this](const Propose& proposal) {
                       effects_->proposed = Proposed{Proposed::Answer::later, {}, nobody};
                       accept(Event{WW_PROPOSE, proposal.command, event_id(proposal.id)});
                   },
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
    conclude(now);
}

// If the machine's clock was set back, the server's clock stands still and then goes on. Programs
// that read the monotonic clock notice as little of such a change.
void Guest::set_clock(LocalTime now) {
    clock_offset_ = std::max(clock_offset_, now_us_ - now.us);
    now_us_ = now.us + clock_offset_;
}

void Guest::accept(const Packet& packet) {
    const std::optional<Envelope> envelope = Envelope::read(packet.bytes);
    if (!envelope || (links_ && !links_->accept(packet.from, *envelope))) return;
    if (envelope->vote != Term{}) observer_.got_vote(packet.from, envelope->vote);
    accept(Event{WW_MESSAGE, packet.bytes.subspan(Envelope::size), 0, packet.from, envelope->kind});
}

void Guest::accept(const Compact& state) {
    const Index index = offered_ = state.applied;
    if (index <= disk_.snapshot().last().index || index > disk_.log().last().index) return;
    const Snapshot sealed = SealedState::seal(state, disk_.log(), disk_.configured_at(index));
    accept(Event{WW_SNAPSHOT_TAKEN, sealed.bytes(), index.value});
}

void Guest::accept(const ChangeMembers& request) {
    const std::vector<ww_member> target = members_of(request.target);
    const NodeId is_joint{request.method == ChangeMembers::Method::joint ? 1U : 0U};
    accept(Event{WW_CHANGE_MEMBERS, view_of({target.data(), target.size() * sizeof(ww_member)}), 0,
                 is_joint});
}

// Delivers the event now, or keeps it while the server is busy.
void Guest::accept(const Event& event) {
    if (!is_busy()) return deliver(event);
    waiting_.push_back({event, Bytes(event.data.begin(), event.data.end())});
}

void Guest::deliver(const Event& event) {
    ww_event out{};
    out.struct_size = sizeof out;
    out.kind = event.kind;
    out.peer = event.peer.value;
    out.now_us = static_cast<std::uint64_t>(now_us_);
    out.id = event.id;
    out.data = {event.data.data(), event.data.size()};
    const ServerCall call(settings_.self, word_for(event),
                          event.kind == WW_MESSAGE ? event.peer : nobody);
    harness_->is_in_call = true;
    adapter_.functions().step(server_, &out);
    harness_->is_in_call = false;
    report();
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
            return "membership_change";
        case WW_TRANSFER_LEADERSHIP:
            return "transfer";
        case WW_SNAPSHOT_TAKEN:
            return "snapshot";
        default:
            return event.message < MessageKind::other ? name_of(event.message) : "message";
    }
}

void Guest::synced(const Synced& sync) {
    if (sync.outcome == SyncOutcome::failed) {
        effects_->halted = true;
        return;
    }
    disk_.synced(sync, *effects_);
    if (disk_.durable() <= durable_) return;
    const bool was_busy = is_busy();
    durable_ = disk_.durable();
    observer_.persisted(durable_);
    while (!saves_.empty() && saves_.front().token <= durable_) {
        if (saves_.front().id != 0) saved_ = saves_.front().id;
        saves_.pop_front();
    }
    if (is_busy()) return;
    if (was_busy) reveal(status());
    catch_up();
}

// Delivers what had to wait, until the server is busy again.
void Guest::catch_up() {
    while (!is_busy()) {
        if (saved_ != 0) {
            deliver({WW_SAVED, {}, std::exchange(saved_, 0)});
        } else if (!waiting_.empty()) {
            Waiting next = std::move(waiting_.front());
            waiting_.pop_front();
            next.event.data = next.data;
            deliver(next.event);
        } else {
            return;
        }
    }
}

void Guest::conclude(LocalTime now) {
    observer_.take(effects_->observations);
    effects_->durable = durable_;
    const std::uint64_t every = settings_.snapshot_every;
    const bool is_due = (every > 0 && applied_.value - offered_.value >= every) ||
                        (offered_ < wanted_ && wanted_ <= applied_);
    effects_->wants_snapshot = is_due && adapter_.supports(WW_SUPPORTS_SNAPSHOTS);
    effects_->lease_end.reset();
    if (lease_end_us_ != 0) effects_->lease_end = LocalTime{lease_end_us_ - clock_offset_};
    if (tick_us_ == 0 || is_busy()) return;
    const std::int64_t wait = std::max<std::int64_t>(0, tick_us_ - now_us_);
    effects_->deadline = now + microseconds(wait);
}

}  // namespace whitewater::raft::guest
