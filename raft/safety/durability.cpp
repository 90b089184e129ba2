// Checks acknowledged writes: a majority has them on disk, and they are never lost.
#include <algorithm>

#include "raft/safety/checkers.hpp"
#include "raft/safety/sentences.hpp"

namespace whitewater::raft {

// The committed log has one entry per index, so remembering the last acknowledged write is enough
// for all that are committed. Others are kept one by one until their index is committed. A correct
// Raft never acknowledges such a write. If nobody knows what is committed, they aren't kept,
// because the list would only grow.
void Checkers::acknowledged(EntryId entry, NodeId by) {
    acknowledged_before_durable(entry, by);
    if (is_skipped(Check::durability)) return;
    if (is_node(by)) discover_commit(server(by), entry);
    if (committed_.holds(entry)) {
        last_acknowledged_ = std::max(last_acknowledged_, entry.index);
        return;
    }
    const AcknowledgedWrite write{entry, is_node(by) ? server(by).term : entry.term};
    durability_at_acknowledgement(write);
    uncommitted_.push_back(write);
    resolve_uncommitted_writes();
}

// Durability, when the committed log has grown: a write that was acknowledged early is either in
// the committed log now or lost for good.
void Checkers::resolve_uncommitted_writes() {
    if (uncommitted_.empty()) return;
    std::erase_if(uncommitted_, [&](const AcknowledgedWrite& write) {
        if (write.entry.index > committed_.last().index) return false;
        count_comparison(Check::durability);
        if (committed_.holds(write.entry)) {
            last_acknowledged_ = std::max(last_acknowledged_, write.entry.index);
            return true;
        }
        report(Check::durability, [&] {
            return details({"overwritten", {}, {write.entry, committed_at(write.entry.index)}},
                           "A client was told in term {} that its write, entry {}, succeeded, but "
                           "entry {} was committed at that index. The write is lost.",
                           write.term, write.entry, committed_at(write.entry.index));
        });
        return true;
    });
}

// Durability, at an election: the new leader has every write that was acknowledged in an earlier
// term. For committed writes, this is Leader Completeness in the user's terms, so it is checked
// first. Cost: one lookup, and one for each acknowledged write that isn't committed.
void Checkers::durability_at_election(const ObservedServer& s) {
    const auto report_loss = [&](EntryId entry) {
        report(Check::durability, [&] {
            return details({"at_election", {s.self}, {entry}},
                           "{} became leader of term {} without entry {}, a write that had been "
                           "acknowledged to a client.{}",
                           s.self, s.term, entry, remaining_copies(entry));
        });
    };
    const bool must_have_last = last_acknowledged_ <= committed_in_.last_before(s.term);
    if (must_have_last && last_acknowledged_ > committed_.base()) {
        count_comparison(Check::durability);
        const EntryId last = committed_at(last_acknowledged_);
        if (!s.log.holds(last)) report_loss(last);
    }
    for (const AcknowledgedWrite& write : uncommitted_) {
        if (write.term >= s.term) continue;
        count_comparison(Check::durability);
        if (!s.log.holds(write.entry)) report_loss(write.entry);
    }
}

// Durability, for an uncommitted write that is acknowledged after leaders of later terms were
// elected. Cost: one lookup per such leader, and nearly always none.
void Checkers::durability_at_acknowledgement(const AcknowledgedWrite& write) {
    for (auto e = elections_.rbegin(); e != elections_.rend() && e->term > write.term; ++e) {
        count_comparison(Check::durability);
        if (e->log.holds(write.entry)) continue;
        report(Check::durability, [&] {
            return details({"at_acknowledgement", {e->leader}, {write.entry}, e->event},
                           "A client was told in term {} that its write, entry {}, succeeded, but "
                           "{} had already become leader of term {} without it.",
                           write.term, write.entry, e->leader, e->term);
        });
        return;
    }
}

void Checkers::converged(NodeSet nodes) {
    for (NodeId id : nodes) durability_at_convergence(server(id));
}

// Durability, at the end of a run: every server's log and state contain all acknowledged writes.
void Checkers::durability_at_convergence(const ObservedServer& s) {
    const auto report_loss = [&](EntryId entry, const char* variant, const char* place) {
        report(Check::durability, [&] {
            return details({variant, {s.self}, {entry}},
                           "The cluster converged, but {}'s {} lacks entry {}, a write that had "
                           "been acknowledged to a client.",
                           s.self, place, entry);
        });
    };
    const auto require = [&](EntryId entry) {
        count_comparison(Check::durability);
        if (!s.log.holds(entry)) return report_loss(entry, "converged_log", "log");
        const bool is_state_known = has({Evidence::states});
        if (is_state_known && s.applied < entry.index)
            report_loss(entry, "converged_state", "state");
    };
    if (last_acknowledged_ > committed_.base()) require(committed_at(last_acknowledged_));
    for (const AcknowledgedWrite& write : uncommitted_) require(write.entry);
}

// acknowledged_before_durable (§3.5, §3.8): the leader answers a client once the entry is
// committed, so every quorum that elects has a server with the entry on disk. The leader may have
// had a later configuration than the entry. Cost: O(voters) for each of those, and nearly always
// one.
void Checkers::acknowledged_before_durable(EntryId entry, NodeId by) {
    count_comparison(Check::acknowledged_before_durable);
    const ConfigurationEntry& own = configuration_at(committed_, entry.index);
    for (auto c = configurations_.rbegin(); c != configurations_.rend() && c->id >= own.id; ++c)
        if (quorums_.meets_every_election(durable_holders(entry, c->configuration.voters()),
                                          c->configuration))
            return;
    const NodeSet holders = durable_holders(entry, own.configuration.voters());
    report(Check::acknowledged_before_durable, [&] {
        return details({"no_majority", {by}, {entry}},
                       "{} acknowledged a write, entry {}, to a client without a majority: of the "
                       "voters {}, {} had it on disk. A crash can lose it.",
                       is_node(by) ? name_of(by) : "A server", entry, voters_in(own.configuration),
                       only(holders));
    });
}

// §6.4: a read must see each write that was complete before it. A server that allows one at
// too low an index often has applied more by chance, and then no client notices.
// Cost: one comparison.
void Checkers::read_covers_writes(const ServedRead& read) {
    count_comparison(Check::read_covers_writes);
    if (read.index >= read.acknowledged) return;
    report(Check::read_covers_writes, [&] {
        return details({"stale_index", {read.by}},
                       "{} allowed a read at index {}, but the write at index {} had been "
                       "acknowledged to a client before the read arrived. The read may miss it.",
                       read.by, read.index, read.acknowledged);
    });
}

// Returns a sentence that says where a lost write is still on disk, or "" if that is unknown.
std::string Checkers::remaining_copies(EntryId entry) const {
    if (!has({Evidence::disk})) return {};
    const NodeSet holders = durable_holders(entry, configurations_.back().configuration.voters());
    return holders.is_empty()
               ? " The write is now on no voter's disk."
               : fmt::format(" The write is now on disk only at {}.", list_of(holders));
}

NodeSet Checkers::durable_holders(EntryId entry, NodeSet among) const {
    NodeSet holders;
    for (NodeId voter : among) {
        if (servers_[voter.value].disk.holds(entry)) holders.insert(voter);
    }
    return holders;
}

}  // namespace whitewater::raft
