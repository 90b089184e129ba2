// How a server starts, and which steps of the core an event leads to.
#include "tests/dialects/server.hpp"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "raft/codec/codec.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/observer.hpp"

namespace whitewater::dialects {

using namespace raft;
using guest::view_of;

namespace {

// How long a server puts off a kept message, or its commands.
constexpr Duration chores_delay = milliseconds(2);
// Precedes a forwarded command.
constexpr std::string_view forwarded = "forwarded ";

// These habits always make a difference: they keep the harness from asking for the opposite.
Switch chosen(std::uint32_t wanted, Habit always, Habit never) {
    const bool is_on = shows(always) || (!shows(never) && wanted != 0);
    return is_on ? Switch::on : Switch::off;
}

Settings settings_of(const ww_start& from) {
    Settings settings;
    settings.self = {from.id};
    const Configuration first = guest::configuration_of({from.members, from.member_count});
    settings.voters = first.voters();
    settings.learners = first.learners();
    settings.keep = from.keep;
    if (from.lease_reads != 0) settings.reads = ReadMode::lease;
    if (has(follower_reads)) settings.follower_reads = Switch::on;
    settings.drift_bound = {from.drift_bound_ppm};
    settings.seed = from.seed;
    settings.incarnation = from.incarnation;
    settings.election_min = milliseconds(from.election_timeout_min_ms);
    settings.election_max = milliseconds(from.election_timeout_max_ms);
    settings.heartbeat =
        milliseconds(from.heartbeat_interval_ms) / (shows(more_heartbeats) ? 2 : 1);
    settings.pre_vote = chosen(from.pre_vote, always_pre_vote, never_pre_vote);
    settings.check_quorum = chosen(from.check_quorum, always_check_quorum, never_check_quorum);
    if (has(pulls)) settings.inflight = 1;  // each fetch gets one answer
    if (shows(declares_nothing)) return settings;
    settings.batch = static_cast<std::uint32_t>(from.batch);
    if (!has(pulls)) settings.inflight = static_cast<std::uint32_t>(from.inflight);
    settings.chunk = from.chunk;
    return settings;
}

ChangeMembers change_of(const ww_event& event) {
    const std::span target(static_cast<const ww_member*>(event.data.data),
                           event.data.size / sizeof(ww_member));
    return {guest::configuration_of(target), static_cast<ChangeMembers::Method>(event.peer)};
}

}  // namespace

Server::Server(ww_harness* harness, const ww_start& from, Found found)
    : harness_(harness),
      settings_(settings_of(from)),
      raft_(settings_, found.hard_state, std::move(found.log)),
      saves_(harness, raft_, Configuration(settings_.voters, settings_.learners),
             found.is_unsaved ? Index{} : raft_.log().last().index),
      outbox_(harness, raft_, saves_),
      now_{static_cast<std::int64_t>(from.now_us)},
      applied_(found.snapshot.last().index),
      recovered_(applied_) {
    memory = &memory_;
    memory_.known_commit = found.commit;
    raft_.recover_snapshots(std::move(found.snapshot), {});
    raft_.start(now_, output_);  // the harness has restored the snapshot
    if (found.has_stale_log) saves_.remove_stale_log();
    is_unsaved_ = found.is_unsaved;
    if (is_unsaved_) saves_.add({{}, found.hard_state, {1}, raft_.log().last().index});
    if (has(first_entries) && has(switches_when_applied) && recovered_ == Index{})
        replay_first_members(from);
    run(DeadlinePassed{});  // none has, but the woven changes now take in what the disk held
    if (has(first_entries) || found.has_led) report_status();
    memory_.resumes = found.has_led && !found.has_left;
    if (memory_.resumes) run(DeadlinePassed{});
    // If saves block, the first entries wait for the first event, and share its save.
    if (!is_unsaved_ || !has(blocking_saves)) finish();
    if (found.has_left) harness_->leave(harness_);
}

void Server::step(const ww_event& event) {
    memory = &memory_;
    now_ = {static_cast<std::int64_t>(event.now_us)};
    memory_.apply_delay = microseconds(static_cast<std::int64_t>(event.apply_delay_us));
    if (has(applies_late)) apply();
    if (keeps(event)) {
        if (kept_.empty()) chores_due_ = now_ + chores_delay;
        const ByteView bytes = view_of(event.data);
        return kept_.push_back({{event.peer}, Bytes(bytes.begin(), bytes.end())});
    }
    chores_due_ = LocalTime::never();
    for (const KeptMessage& message : std::exchange(kept_, {})) {
        receive(message.from, message.bytes);
        if (!has(batches)) finish();
    }
    handle(event);
    finish();
    if (has(leaves)) leave_if_removed();
}

bool Server::keeps(const ww_event& event) const {
    if (event.kind != WW_MESSAGE) return false;
    return kept_.empty() ? shows(two_events) || has(batches) : shows(batches);
}

void Server::handle(const ww_event& event) {
    const ByteView data = view_of(event.data);
    switch (event.kind) {
        case WW_MESSAGE:
            return receive({event.peer}, data);
        case WW_SAVED:
            if (Saves::token_of(event.id) <= raft_.durable()) return;
            return run(Persisted{Saves::token_of(event.id)});
        case WW_PROPOSE:
            return propose(event.id, data);
        case WW_READ:
            return run(ReadRequest{{event.id}});
        case WW_CHANGE_MEMBERS:
            return run(change_of(event));
        case WW_TRANSFER_LEADERSHIP:
            return run(TransferLeadership{{event.peer}});
        case WW_SNAPSHOT_TAKEN:
            if ((has(state_at_once) && snapshot_every_ > 0) || !may_compact({event.id})) return;
            snapshot_every_ = event.id - std::min(event.id, raft_.snapshot().last().index.value);
            return run(Compact{{event.id}, data});
        default:
            return run(DeadlinePassed{});
    }
}

void Server::receive(NodeId from, ByteView bytes) {
    if (as_text(bytes).starts_with(forwarded)) return run(Propose{bytes.subspan(forwarded.size())});
    const std::optional<Message> message = decode(bytes);
    if (!message) return;  // a receipt
    const auto* append = std::get_if<AppendEntries>(&*message);
    const bool asks_for_write = std::holds_alternative<RequestVote>(*message) ||
                                (append != nullptr && append->entries.count > 0);
    if (asks_for_write && shows(receipts)) outbox_.add_plain(from, {});
    run(Received{from, *message});
}

void Server::propose(std::uint64_t id, ByteView command) {
    run(Propose{command});
    if (!output_.proposed || output_.proposed->answer == Proposed::Answer::appended) return;
    const NodeId leader = output_.proposed->leader;
    if (leader == nobody || leader == settings_.self || !shows(forwards_writes))
        return harness_->refuse(harness_, id, leader.value);
    Bytes bytes(as_bytes(forwarded).begin(), as_bytes(forwarded).end());
    bytes.append_range(command);
    outbox_.add_plain(leader, std::move(bytes));
}

// Acts on the steps so far, and takes those that follow from them.
void Server::finish() {
    act();
    if (applied_ < raft_.commit() && shows(applies_late)) chores_due_ = now_ + chores_delay;
    if (const std::optional<Event> next = next_step()) {
        run(*next);
        finish();
    }
}

std::optional<Event> Server::next_step() {
    if (has(blocking_saves) && saves_.last() > raft_.durable()) return Persisted{saves_.last()};
    if (has(retires_at_once) && raft_.role() == Role::leader &&
        std::exchange(led_up_to_, raft_.commit()) != raft_.commit())
        return DeadlinePassed{};
    const Index due{raft_.snapshot().last().index.value + snapshot_every_};
    if (snapshot_every_ > 0 && applied_ >= due && may_compact(applied_) && shows(state_at_once)) {
        const ByteView state = view_of(harness_->state(harness_, applied_.value));
        if (!state.empty()) return Compact{applied_, state};  // otherwise, the run has failed
    }
    return std::nullopt;
}

// A snapshot needs the configuration at its index.
bool Server::may_compact(Index index) const {
    return index <= raft_.commit() &&
           (memory_.waiting.empty() || memory_.waiting.front().id.index > index);
}

void Server::leave_if_removed() {
    const Configuration& committed = raft_.configurations().at(raft_.commit()).configuration;
    const bool is_member = committed.members().contains(settings_.self);
    was_member_ = was_member_ || is_member;
    if (is_member || !was_member_ || raft_.role() == Role::leader || !shows(leaves)) return;
    saves_.write_farewell();
    harness_->leave(harness_);
}

}  // namespace whitewater::dialects
