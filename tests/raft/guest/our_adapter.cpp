// How the core's inputs and outputs look in C.
#include "tests/raft/guest/our_adapter.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "raft/codec.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/guest/observer.hpp"
#include "raft/raft.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::guest_tests {

namespace {

using namespace raft;

using guest::bytes_of;
using guest::view_of;

Settings limits;

Switch as_switch(std::uint32_t on) {
    return on != 0 ? Switch::on : Switch::off;
}

Settings settings_of(const ww_start& from) {
    Settings settings;
    settings.self = {from.id};
    const Configuration first = guest::configuration_of({from.members, from.member_count});
    settings.voters = first.voters();
    settings.learners = first.learners();
    settings.keep = from.keep;
    if (from.lease_reads != 0) settings.reads = ReadMode::lease;
    settings.drift_bound = {from.drift_bound_ppm};
    settings.seed = from.seed;
    settings.election_min = milliseconds(from.election_timeout_min_ms);
    settings.election_max = milliseconds(from.election_timeout_max_ms);
    settings.heartbeat = milliseconds(from.heartbeat_interval_ms);
    settings.pre_vote = as_switch(from.pre_vote);
    settings.check_quorum = as_switch(from.check_quorum);
    settings.batch = limits.batch;
    settings.inflight = limits.inflight;
    settings.inflight_bytes = limits.inflight_bytes;
    settings.uncommitted = limits.uncommitted;
    settings.chunk = limits.chunk;
    settings.joins_after = limits.joins_after;
    return settings;
}

EntryKind kind_of(std::uint32_t kind) {
    return kind == WW_COMMAND ? EntryKind::command
           : kind == WW_NOOP  ? EntryKind::noop
                              : EntryKind::configuration;
}
std::uint32_t kind_of(EntryKind kind) {
    return kind == EntryKind::command ? WW_COMMAND
           : kind == EntryKind::noop  ? WW_NOOP
                                      : WW_CONFIGURATION;
}

// Both lists begin with the same kinds, in the same order.
std::uint32_t kind_of(MessageKind kind) {
    return WW_REQUEST_VOTE + static_cast<std::uint32_t>(kind);
}

Snapshot snapshot_of(const ww_start& from) {
    return Snapshot::read(view_of(from.snapshot.metadata)).value_or(Snapshot());
}

Log log_of(const ww_start& from) {
    Log log(snapshot_of(from).last(), snapshot_of(from).log_hash());
    for (std::size_t i = 0; i < from.entry_count; ++i)
        log.append(
            {{from.entries[i].term}, kind_of(from.entries[i].kind), view_of(from.entries[i].data)});
    return log;
}

class Server {
  public:
    Server(ww_harness* harness, const ww_start& from)
        : harness_(harness),
          settings_(settings_of(from)),
          raft_(settings_, {{from.term}, {from.voted_for}}, log_of(from)),
          saved_(raft_.log().last().index) {
        raft_.recover_snapshots(snapshot_of(from), {});
        raft_.start({static_cast<std::int64_t>(from.now_us)}, output_);
        act(0);
    }

    void step(const ww_event& event) {
        const LocalTime now{static_cast<std::int64_t>(event.now_us)};
        const ByteView data = view_of(event.data);
        switch (event.kind) {
            case WW_TICK:
                raft_.step(now, DeadlinePassed{}, output_);
                break;
            case WW_MESSAGE: {
                const auto message = decode(data);
                if (!message) return;
                raft_.step(now, Received{{event.peer}, *message}, output_);
                break;
            }
            case WW_SAVED:
                raft_.step(now, Persisted{{event.id}}, output_);
                break;
            case WW_PROPOSE:
                raft_.step(now, Propose{data}, output_);
                break;
            case WW_READ:
                raft_.step(now, ReadRequest{{event.id}}, output_);
                break;
            case WW_CHANGE_MEMBERS: {
                const std::span target(static_cast<const ww_member*>(event.data.data),
                                       data.size() / sizeof(ww_member));
                raft_.step(now,
                           ChangeMembers{guest::configuration_of(target),
                                         static_cast<ChangeMembers::Method>(event.peer)},
                           output_);
                break;
            }
            case WW_TRANSFER_LEADERSHIP:
                raft_.step(now, TransferLeadership{{event.peer}}, output_);
                break;
            case WW_SNAPSHOT_TAKEN:
                raft_.step(now, Compact{{event.id}, data}, output_);
                break;
            default:
                return;
        }
        act(event.id);
    }

    void status(ww_status& out) {
        out.role = role();
        out.leader = raft_.leader().value;
        out.term = raft_.term().value;
        out.commit_index = raft_.commit().value;
        out.applied_index = applied_.value;
        members_ = guest::members_of(raft_.configuration());
        out.members = members_.data();
        out.member_count = static_cast<std::uint32_t>(members_.size());
        out.lease_end_us = static_cast<std::uint64_t>(raft_.lease_end().value_or(LocalTime{}).us);
        if (raft_.deadline() != LocalTime::never())
            out.next_tick_us = static_cast<std::uint64_t>(raft_.deadline().us);
        if (raft_.role() != Role::leader) return;
        std::size_t member = 0;
        for (const NodeId id : raft_.configuration().members()) {
            const Progress* progress = raft_.progress(id);
            match_[member++] = progress == nullptr ? 0 : progress->match().value;
        }
        out.match_index = match_.data();
    }

  private:
    std::uint32_t role() const {
        switch (raft_.role()) {
            case Role::follower:
                return WW_FOLLOWER;
            case Role::pre_candidate:
                return WW_PRE_CANDIDATE;
            case Role::candidate:
                return WW_CANDIDATE;
            case Role::leader:
                return WW_LEADER;
            case Role::learner:
                break;
        }
        return WW_LEARNER;
    }

    // Executes the output of a step. `id` is that of the proposal, if the event was one.
    void act(std::uint64_t id) {
        if (output_.persist) save(*output_.persist);
        if (raft_.log().last().index < saved_) save_truncation();
        for (const Send& message : output_.messages) send(message);
        if (output_.restore) {
            applied_ = output_.restore->last.index;
            harness_->restore(harness_, applied_.value, bytes_of(output_.restore->state));
        }
        const Index end = std::min(raft_.commit(), raft_.log().last().index);
        for (; applied_ < end; applied_ = next(applied_)) {
            const Entry entry = raft_.log().at(next(applied_));
            if (entry.kind == EntryKind::command)
                harness_->apply(harness_, next(applied_).value, bytes_of(entry.command));
        }
        if (output_.proposed && output_.proposed->answer != Proposed::Answer::appended)
            harness_->refuse(harness_, id, output_.proposed->leader.value);
        for (const ReadAnswer& read : output_.reads) {
            if (read.answer == ReadAnswer::Answer::at_index)
                harness_->serve_read(harness_, read.id.value, read.index.value);
            else
                harness_->refuse(harness_, read.id.value, read.leader.value);
        }
    }

    void save(const Persist& write) {
        std::vector<ww_entry> entries;
        if (write.first != Index{})
            for (Index i = write.first; i <= write.last; i = next(i)) {
                const Entry entry = raft_.log().at(i);
                entries.push_back(
                    {entry.term.value, kind_of(entry.kind), 0, bytes_of(entry.command)});
            }
        ww_save save = hard_state();
        save.id = write.token.value;
        save.first_index = write.first.value;
        save.entries = entries.data();
        save.entry_count = entries.size();
        const Snapshot& taken = raft_.snapshot();
        if (!write.snapshot.empty())
            save.snapshot = {taken.last().index.value, taken.last().term.value,
                             bytes_of(taken.state()), bytes_of(taken.bytes())};
        harness_->save(harness_, &save);
        if (write.first != Index{}) saved_ = write.last;
    }

    // A correct Raft truncates its log only to append something else, but a planted bug does more.
    void save_truncation() {
        ww_save save = hard_state();
        save.first_index = next(raft_.log().last().index).value;
        harness_->save(harness_, &save);
        saved_ = raft_.log().last().index;
    }

    ww_save hard_state() const {
        ww_save save{};
        save.struct_size = sizeof save;
        save.voted_for = raft_.hard_state().vote.value;
        save.term = raft_.hard_state().term.value;
        return save;
    }

    void send(const Send& send) {
        Bytes bytes;
        ww_message message{};
        message.struct_size = sizeof message;
        message.to = send.to.value;
        message.after_save = send.after.value;
        std::visit(
            [&](const auto& m) {
                encode(m, bytes);
                message.kind = kind_of(raft::kind_of(m));
                message.term = m.term.value;
                message.index = index_of(m).value;
            },
            send.message);
        message.accepted = send.promise.kind == Promise::Kind::none ? WW_REJECTED : WW_ACCEPTED;
        message.data = bytes_of(bytes);
        harness_->send(harness_, &message);
    }

    ww_harness* harness_;
    Settings settings_;
    Raft raft_;
    Output output_;
    Index saved_;  // the last entry that the harness knows
    Index applied_;
    std::vector<ww_member> members_;
    std::array<std::uint64_t, max_nodes + 1> match_{};
};

void* start(ww_harness* harness, const ww_start* from) {
    return new Server(harness, *from);
}
void step(void* server, const ww_event* event) {
    static_cast<Server*>(server)->step(*event);
}
void status(void* server, ww_status* out) {
    static_cast<Server*>(server)->status(*out);
}
void crash(void* server) {
    delete static_cast<Server*>(server);
}

}  // namespace

void set_limits(const raft::Settings& settings) {
    limits = settings;
}

const ww_raft* our_adapter() {
    static const ww_raft raft = [] {
        ww_raft made{};
        made.struct_size = sizeof made;
        made.header_version = WW_HEADER_VERSION;
        made.name = "ours";
        made.version = "1";
        made.supports = WW_SUPPORTS_LEASES * 2 - 1;  // everything
        made.start = start;
        made.step = step;
        made.status = status;
        made.crash = crash;
        return made;
    }();
    return &raft;
}

}  // namespace whitewater::guest_tests
