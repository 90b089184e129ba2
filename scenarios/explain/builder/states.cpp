// Claims about the state of servers and disks at an event.
#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/builder/parts.hpp"

namespace whitewater::kv {

BeliefClaim ExplanationBuilder::belief(NodeId server, Seq seq) {
    const ServerView& view = trace_.server(server, seq);
    Term led;
    const auto& elections = trace_.elections();
    if (view.role == raft::Role::leader) {
        const auto own = std::find_if(elections.rbegin(), elections.rend(), [&](Seq election) {
            return election <= seq && trace_.event(election).node == server;
        });
        const bool is_later = own != elections.rend() && trace_.event(*own).term != view.term.value;
        if (is_later) led = Term{trace_.event(*own).term};
    }
    return {seq, server, view.role, view.term, led, view.last, view.committed};
}

// Returns true if the server started to write the entry to its disk after it last appended it.
bool ExplanationBuilder::is_written(NodeId server, EntryId entry, Seq seq) const {
    for (Seq at = seq; at >= 1; --at) {
        const Record& record = trace_.event(at);
        if (record.node != server || record.a < entry.index.value) continue;
        if (trace_.is(at, TraceKind::persisting)) return true;
        if (trace_.is(at, TraceKind::appended) && record.a == entry.index.value) return false;
    }
    return false;
}

CopiesClaim ExplanationBuilder::copies(EntryId entry, Seq seq) {
    CopiesClaim made{seq, entry, {}, {}, {}, trace_.members(seq)};
    for (const NodeId server : trace_.servers()) {
        if (!trace_.has_entry(server, entry, seq)) continue;
        const ServerView& view = trace_.server(server, seq);
        if (entry.index <= view.durable)
            made.on_disk.insert(server);
        else if (view.is_up)
            (is_written(server, entry, seq) ? made.unsynced : made.in_memory).insert(server);
    }
    return made;
}

// Returns why it was dangerous that the leader committed the entry, or nullopt if it was safe
// because the leader also committed an entry of its own term, or if no running server could
// overwrite it.
std::optional<OldTermCommitClaim> ExplanationBuilder::old_term_commit(EntryId entry,
                                                                      Seq committed) {
    const Record& record = trace_.event(committed);
    if (!trace_.is(committed, TraceKind::committed)) return std::nullopt;
    const ServerView& leader = trace_.server(record.node, committed);
    const Term term = leader.term;
    if (leader.role != raft::Role::leader || leader.term_at(Index{record.a}) >= term)
        return std::nullopt;
    for (const NodeId rival : trace_.servers()) {
        const EntryId last = last_entry(trace_, rival, committed);
        const bool is_ahead = trace_.server(rival, committed).is_up && last.term > entry.term;
        if (!is_ahead || trace_.has_entry(rival, entry, committed)) continue;
        NodeSet voters;
        for (const NodeId voter : trace_.servers())
            if (trace_.server(voter, committed).is_up &&
                last_entry(trace_, voter, committed) <= last)
                voters.insert(voter);
        if (trace_.members(committed).is_met_by(voters))
            return OldTermCommitClaim{committed, record.node, term, entry, rival, last};
    }
    return std::nullopt;
}

// Follows the server's writes of its term and vote. Only synced ones count.
DiskClaim ExplanationBuilder::disk_state(NodeId server, Seq seq) const {
    DiskClaim held{seq, server, {}, nobody};
    std::vector<Record> writes;
    for (Seq at = 1; at <= seq; ++at) {
        const Record& record = trace_.event(at);
        if (record.node != server) continue;
        if (record.kind == Kind::crash) writes.clear();
        if (trace_.is(at, TraceKind::persisting)) writes.push_back(record);
        if (trace_.is(at, TraceKind::recovered))
            held = {seq, server, Term{record.term}, record.peer};
        if (!trace_.is(at, TraceKind::persisted)) continue;
        while (!writes.empty() && writes.front().b <= record.b) {
            held.term = Term{writes.front().term};
            held.vote = writes.front().peer;
            writes.erase(writes.begin());
        }
    }
    return held;
}

}  // namespace whitewater::kv
