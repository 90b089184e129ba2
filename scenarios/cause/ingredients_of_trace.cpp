// Reads a trace up to a finding, and notes each ingredient that it meets.
#include <algorithm>
#include <map>

#include <utility>
#include "kv/observe/membership.hpp"
#include "kv/trace_schema.hpp"
#include "raft/consensus.hpp"
#include "scenarios/cause/ingredients.hpp"
#include "sim/fault.hpp"

namespace whitewater::scenarios {

namespace {

class IngredientReader {
  public:
    IngredientReader(const sim::Trace& trace, const Finding& first)
        : trace_(trace), first_(first) {}

    Ingredients read() {
        const sim::Seq size = trace_.records.size();
        const sim::Seq last = first_.event == 0 ? size : std::min(first_.event, size);
        for (sim::Seq seq = 1; seq <= last; ++seq) {
            read_world(event(seq));
            read_raft(event(seq));
            if (traits_.has_own_state) read_moment_of_crash(event(seq));
        }
        if (servers_.size() == 1) note("one_voter");  // its trace needs no `members`
        if (first_.verdict == Verdict::liveness && last > 0 && last >= first_.event)
            read_stall(last);
        else if (last == first_.event && !first_.servers.empty())
            read_decision(first_.servers.front());
        Ingredients all(seen_.begin(), seen_.end());
        if (!trigger_.empty()) all.insert("on " + trigger_);
        return all;
    }

  private:
    struct Server {
        std::uint64_t term = 0;
        raft::Role role{};
        std::uint64_t saving = 0;  // the token of its last write, until that is durable
        std::uint64_t starts = 0;
        bool has_received_snapshot = false;
        Time answered = Time::never();  // a client, for the last time
        Time stalled_until{};
        std::map<NodeId, std::uint64_t> newest{};  // of the messages from each sender
    };

    const sim::Record& event(sim::Seq seq) const { return trace_.records[seq - 1]; }
    void note(std::string_view name) { seen_.insert(name); }

    void read_world(const sim::Record& now) {
        using enum sim::Kind;
        if (is_client(now.node) || is_client(now.peer)) return;
        if (now.kind == deliver && !traits_.hides_log) read_message(now);
        if (now.kind == drop) note("lost_message");
        if (now.kind == file_lost) note("lost_file_change");
        if (now.kind == boot && ++servers_[now.node].starts > 1) note("restart");
        if (now.kind == crash) {
            Server& server = servers_[now.node];
            if (std::exchange(server.saving, 0) != 0) note("crash_during_save");
            server.role = raft::Role::follower;
        }
        if (now.kind != fault_on) return;
        const std::string_view fault = sim::row_of(now).label;
        if (fault.ends_with("_rots")) note("rotten_file");
        if (fault == "hold" || fault == "delay" || fault == "slow") note("late_message");
        if (fault == "damage") note("damaged_message");
        if (fault == "disk_full" || fault.find("_fails") != std::string_view::npos)
            note("disk_error");
    }

    void read_moment_of_crash(const sim::Record& now) {
        if (!is_node(now.node)) return;
        Server& server = servers_[now.node];
        if (now.kind == sim::Kind::send && is_client(now.peer)) server.answered = now.time;
        if (has_kind(now, kv::TraceKind::stalled))
            server.stalled_until = std::max(server.stalled_until,
                                            now.time + Duration{static_cast<std::int64_t>(now.a)});
        if (now.kind != sim::Kind::crash) return;
        if (server.answered == now.time) note("crash_after_answer");
        if (std::exchange(server.stalled_until, {}) > now.time) note("crash_in_stall");
    }

    void read_message(const sim::Record& delivery) {
        Server& receiver = servers_[delivery.node];
        if (raft::MessageKind{delivery.label} == raft::MessageKind::install_snapshot) {
            note("sent_snapshot");
            receiver.has_received_snapshot = true;
        }
        if (raft::MessageKind{delivery.label} == raft::MessageKind::timeout_now) note("transfer");
        if (delivery.b != 0) note("duplicate");
        if (delivery.term != 0 && delivery.term < receiver.term) note("old_message");
        std::uint64_t& newest = receiver.newest[delivery.peer];
        if (delivery.msg <= newest) note("reordered_message");
        newest = std::max(newest, delivery.msg);
    }

    void read_raft(const sim::Record& now) {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(now.kind);
        if (kind == recovered || kind == term_changed) servers_[now.node].term = now.term;
        if (kind == role_changed) read_role(now);
        if (kind == configured || kind == members) read_members(now);
        if (kind == requested) read_request(now);
        if (kind == persisting) servers_[now.node].saving = now.b;
        if (kind == persisted && now.b >= servers_[now.node].saving) servers_[now.node].saving = 0;
        if (kind == snapshot_taken) note("snapshot");
        if (kind == truncated) note("conflict");
        if (kind == transferring) note("transfer");
        if (kind == replaced) note("lost_disk");
        if (kind == proposed) note("command");
    }

    void read_role(const sim::Record& change) {
        Server& server = servers_[change.node];
        server.role = raft::Role{change.label};
        if (server.role != raft::Role::leader) return;
        if (last_term_led_ != 0) note("second_leader");
        last_term_led_ = std::max(last_term_led_, change.term);
    }

    void read_request(const sim::Record& request) {
        const kv::RequestKind kind{request.label};
        const std::string_view step = trace_.text_of(request.seq);  // "do compact on n1"
        if (kind == kv::RequestKind::operation && !step.empty())
            note(step.substr(0, step.rfind(" on ")));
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

    // Notes the situation of the server that the finding blames.
    void read_decision(NodeId blamed) {
        const Server& server = servers_[blamed];
        if (server.starts > 1) note("by_restarted");
        if (server.has_received_snapshot) note("by_receiver_of_snapshot");
        // A store and a state machine know nothing of roles and messages.
        if (first_.name == "storage" || first_.name == "agreed_observations") return;
        note(server.role == raft::Role::leader ? "by_leader" : "by_other");
        note(server.term < last_term_led_ ? "in_old_term" : "in_latest_term");
        if (traits_.hides_log) return;
        for (sim::Seq seq = first_.event; seq != 0; seq = event(seq).cause) {
            const sim::Record& cause = event(seq);
            if (cause.kind == sim::Kind::timer_fired) return note("on timeout");
            if (cause.kind == sim::Kind::boot) return note("on start");
            if (cause.kind != sim::Kind::deliver) continue;
            trigger_ = name_of(raft::MessageKind{cause.label});
            if (cause.term != 0 && cause.term < server.term) note("on_old_message");
            return;
        }
    }

    // Notes what the cluster does while it is stuck, which is in the last tenth of the time.
    void read_stall(sim::Seq last) {
        const Time end = std::max(first_.at, event(last).time);
        bool has_elections = false;
        bool has_new_terms = false;
        bool has_snapshots = false;
        for (sim::Seq seq = last; seq > 0 && event(seq).time.us > end.us / 10 * 9; --seq) {
            using enum raft::MessageKind;
            const sim::Record& now = event(seq);
            has_new_terms |= has_kind(now, kv::TraceKind::term_changed);
            if (now.kind != sim::Kind::send) continue;
            const raft::MessageKind kind{now.label};
            has_elections |= kind == request_vote || kind == pre_vote;
            has_snapshots |= kind == install_snapshot;
        }
        note(has_new_terms ? "stuck_in_rising_terms" : "stuck_in_one_term");
        if (traits_.hides_log) return;  // its messages have no kinds
        note(has_elections ? "stuck_with_elections" : "stuck_without_elections");
        note(has_snapshots ? "stuck_with_snapshots" : "stuck_without_snapshots");
    }

    const sim::Trace& trace_;
    const Finding& first_;
    raft::Traits traits_ = kv::traits_in(trace_);
    std::map<NodeId, Server> servers_;
    std::uint64_t last_term_led_ = 0;
    std::set<std::string_view> seen_;
    std::string trigger_;  // the kind of the message that led to the finding
};

}  // namespace

Ingredients ingredients_of(const sim::Trace& trace, const Finding& first) {
    return IngredientReader(trace, first).read();
}

}  // namespace whitewater::scenarios
