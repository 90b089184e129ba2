// How a foreign Raft gets its events.
#include "raft/guest/guest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft::guest {

namespace {

std::vector<NodeId> listed(NodeSet servers) {
    std::vector<NodeId> list;
    for (const NodeId id : servers) list.push_back(id);
    return list;
}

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

// Returns "handled an append_entries". The phrases are made only once, because this is called for
// every message.
std::string_view receipt_of(MessageKind message) {
    static const std::vector<std::string> phrases = [] {
        std::vector<std::string> made;
        for (int kind = 0; kind <= static_cast<int>(MessageKind::other); ++kind) {
            const std::string name = name_of(static_cast<MessageKind>(kind));
            const bool has_vowel = std::string("aeio").find(name.front()) != std::string::npos;
            made.push_back(fmt::format("handled {} {}", has_vowel ? "an" : "a", name));
        }
        made.back() = "handled a message";
        return made;
    }();
    return phrases[std::min(static_cast<std::size_t>(message), phrases.size() - 1)];
}

}  // namespace

Guest::Guest(Adapter& adapter, const Settings& settings)
    : adapter_(adapter),
      settings_(settings),
      harness_(std::make_unique<Harness>(*this)),
      observer_(settings.self, listed(settings.voters)) {
    for (const NodeId id : settings.voters) members_.push_back({id.value, 1});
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
    for (Index i{1}; i <= disk_.log().last().index; i = next(i)) {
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
    from.first_index = 1;
    from.entries = entries.data();
    from.entry_count = entries.size();
    const ServerCall call(settings_.self, "started");
    harness_->is_in_call = true;
    server_ = adapter_.functions().start(harness_.get(), &from);
    harness_->is_in_call = false;
    if (server_ == nullptr) fail("start", "start() returned NULL");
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
                       accept({WW_PROPOSE, proposal.command, event_id(proposal.id)});
                   },
                   [](const ChangeMembers&) {},
                   [](const TransferLeadership&) {},
                   [](const Compact&) {},  // it never asks for one
                   [this](const ReadRequest& read) {
                       accept({WW_READ, {}, event_id(read.id)});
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
    accept({WW_MESSAGE, packet.bytes.subspan(Envelope::size), 0, packet.from, envelope->kind});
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
    const ServerCall call(settings_.self, phrase_for(event), event.peer);
    harness_->is_in_call = true;
    adapter_.functions().step(server_, &out);
    harness_->is_in_call = false;
    report();
}

// Completes "while n2 ...".
std::string_view Guest::phrase_for(const Event& event) {
    switch (event.kind) {
        case WW_TICK:
            return "handled a tick";
        case WW_SAVED:
            return "handled the end of a save";
        case WW_PROPOSE:
            return "handled a proposal";
        case WW_READ:
            return "handled a read";
        default:
            return receipt_of(event.message);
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
    if (tick_us_ == 0 || is_busy()) return;
    const std::int64_t wait = std::max<std::int64_t>(0, tick_us_ - now_us_);
    effects_->deadline = now + microseconds(wait);
}

}  // namespace whitewater::raft::guest
