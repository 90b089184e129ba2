// Reads a trace up to a finding, and notes what the run went through, such as a snapshot.
#include <algorithm>
#include <map>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/triage/causes/ingredients.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

class IngredientReader {
  public:
    explicit IngredientReader(const sim::Trace& trace) : trace_(trace) {}

    Ingredients read_up_to(const Finding& first) {
        const sim::Seq size = trace_.records.size();
        const sim::Seq last = first.event == 0 ? size : std::min(first.event, size);
        for (sim::Seq seq = 1; seq <= last; ++seq) {
            read_world(event(seq));
            read_raft(event(seq));
            if (traits_.has_own_state) read_moment_of_crash(event(seq));
        }
        // A trace of one server may lack a `members` event.
        if (servers_.size() == 1) note("one_voter");
        return {seen_.begin(), seen_.end()};
    }

  private:
    struct Server {
        std::uint64_t unsynced_write = 0;  // the token of its last write, until that is durable
        std::uint64_t starts = 0;
        Time answered = Time::never();  // when it last answered a client
        Time stalled_until{};
    };

    const sim::Record& event(sim::Seq seq) const { return trace_.records[seq - 1]; }
    void note(std::string_view name) { seen_.insert(name); }

    // Notes the ingredients that an event of the simulated world shows, such as a restart or a
    // fault of a disk. Events of clients say nothing about what Raft went through.
    void read_world(const sim::Record& record) {
        using enum sim::Kind;
        if (is_client(record.node) || is_client(record.peer)) return;
        if (record.kind == deliver && !traits_.hides_log) read_message(record);
        if (record.kind == file_lost) note("lost_file_change");
        if (record.kind == file_damaged) note("rotten_file");
        if (record.kind == boot && ++servers_[record.node].starts > 1) note("restart");
        if (record.kind == boot && kv::version_in(trace_.details_of(record.seq)) == "old")
            note("old_version");
        if (record.kind == crash && std::exchange(servers_[record.node].unsynced_write, 0) != 0)
            note("crash_during_save");
        if (record.kind != fault_on) return;
        const std::string_view fault = sim::row_of(record).label;
        if (fault.ends_with("_rots")) note("rotten_file");
        if (fault == "hold" || fault == "delay" || fault == "slow") note("late_message");
        if (fault == "damage") note("damaged_message");
        if (fault == "disk_full" || fault.find("_fails") != std::string_view::npos)
            note("disk_error");
    }

    // Notes whether a server crashed right after it had answered a client, or while a thread
    // stalled.
    void read_moment_of_crash(const sim::Record& record) {
        if (!is_node(record.node)) return;
        Server& server = servers_[record.node];
        if (record.kind == sim::Kind::send && is_client(record.peer)) server.answered = record.time;
        if (has_kind(record, kv::TraceKind::stalled))
            server.stalled_until = std::max(
                server.stalled_until, record.time + Duration{static_cast<std::int64_t>(record.a)});
        if (record.kind != sim::Kind::crash) return;
        if (server.answered == record.time) note("crash_after_answer");
        if (std::exchange(server.stalled_until, {}) > record.time) note("crash_in_stall");
    }

    void read_message(const sim::Record& delivery) {
        const raft::MessageKind kind{delivery.label};
        if (kind == raft::MessageKind::install_snapshot) note("sent_snapshot");
        if (kind == raft::MessageKind::timeout_now) note("transfer");
        if (delivery.b != 0) note("duplicate");
    }

    // Notes the ingredients that an action of a Raft shows, such as a snapshot. Also tracks each
    // server's unsynced write, so that a crash during a save can be recognized.
    void read_raft(const sim::Record& record) {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(record.kind);
        if (kind == role_changed && raft::Role{record.label} == raft::Role::leader &&
            ++leaders_ > 1)
            note("second_leader");
        if (kind == configured || kind == members) read_members(record);
        if (kind == requested) read_request(record);
        // `b` is the token of a write. Tokens grow, so the latest write is the last to become
        // durable.
        if (kind == persisting) servers_[record.node].unsynced_write = record.b;
        if (kind == persisted && record.b >= servers_[record.node].unsynced_write)
            servers_[record.node].unsynced_write = 0;
        if (kind == snapshot_taken) note("snapshot");
        if (kind == truncated) note("conflict");
        if (kind == transferring) note("transfer");
        if (kind == stalled) note("thread_stall");
        if (kind == replaced) note("lost_disk");
    }

    void read_request(const sim::Record& request) {
        const kv::RequestKind kind{request.label};
        const std::string_view step = trace_.text_of(request.seq);  // "do compact on n1"
        if (kind == kv::RequestKind::operation && !step.empty())
            note(step.substr(0, step.rfind(" on ")));
        if (kind == kv::RequestKind::upgrade) note("upgrade");
        if (kind == kv::RequestKind::downgrade) note("downgrade");
        if (kind == kv::RequestKind::restart) note("other_settings");
        if (kind == kv::RequestKind::force_cluster) note("forced_cluster");
        if (kind == kv::RequestKind::transfer)
            note("transfer");
        else if (kind < kv::RequestKind::snapshot)
            note("members");
    }

    void read_members(const sim::Record& change) {
        const sim::Details details = trace_.details_of(change.seq);
        const NodeSet voters = details.nodes(kv::TraceDetail::voters);
        if (voters.size() == 1) note("one_voter");
        if (!details.nodes(kv::TraceDetail::learners).is_empty()) note("learner");
        if (!details.nodes(kv::TraceDetail::old_voters).is_empty()) note("joint");
    }

    const sim::Trace& trace_;
    raft::Traits traits_ = kv::traits_in(trace_);
    std::map<NodeId, Server> servers_;
    std::uint64_t leaders_ = 0;
    std::set<std::string_view> seen_;
};

}  // namespace

Ingredients ingredients_of(const sim::Trace& trace, const Finding& first) {
    return IngredientReader(trace).read_up_to(first);
}

}  // namespace whitewater::scenarios
