// Checks acknowledged writes: a majority has them on disk, and they are never lost.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

namespace {

std::string_view noun_for(Access access) {
    return access == Access::read ? logged_read : "write";
}

}  // namespace

// The committed log has one entry per index, so remembering the last acknowledged write is enough
// for all that are committed. Others are kept one by one until their index is committed. A correct
// Raft never acknowledges such a write.
void DurabilityChecker::acknowledged(EntryId entry, NodeId by, Access access) {
    if (cluster_.committed.holds(entry)) return note_committed(entry, access);
    const AcknowledgedWrite write{entry, is_node(by) ? server(by).term : entry.term, access};
    durability_at_acknowledgement(write);
    uncommitted_.push_back(write);
    resolve_uncommitted_writes();
}

void DurabilityChecker::note_committed(EntryId entry, Access access) {
    last_acknowledged_ = std::max(last_acknowledged_, entry.index);
    if (access == Access::write) last_written_ = std::max(last_written_, entry.index);
}

// Returns the last committed entry that was acknowledged. But if n3 lacks both the write in entry 3
// and the read in entry 4, the write matters more. REQUIRES: there is such an entry.
DurabilityChecker::AcknowledgedWrite DurabilityChecker::last_to_require_of(
    const ObservedServer& s) const {
    if (last_written_ == last_acknowledged_ ||
        (last_written_ > Index{} && !s.log.holds(cluster_.committed_at(last_written_))))
        return {cluster_.committed_at(last_written_), {}, Access::write};
    return {cluster_.committed_at(last_acknowledged_), {}, Access::read};
}

// Durability, when the committed log has grown: a write that was acknowledged early is either in
// the committed log now or lost for good.
void DurabilityChecker::resolve_uncommitted_writes() {
    if (uncommitted_.empty()) return;
    std::erase_if(uncommitted_, [&](const AcknowledgedWrite& write) {
        if (write.entry.index > cluster_.committed.last().index) return false;
        count_comparison(Check::durability);
        if (cluster_.committed.holds(write.entry)) {
            note_committed(write.entry, write.access);
            return true;
        }
        report(Check::durability, [&] {
            return details(
                       {"overwritten", {}, {write.entry, cluster_.committed_at(write.entry.index)}},
                       "A client was told in term {} that its {}, entry {}, succeeded, but "
                       "entry {} was committed at that index. The {} is lost.",
                       write.term, noun_for(write.access), write.entry,
                       cluster_.committed_at(write.entry.index), noun_for(write.access))
                .about_read(write.access == Access::read);
        });
        return true;
    });
}

// Durability, at an election: the new leader has every write that was acknowledged in an earlier
// term. For committed writes, this is Leader Completeness in the user's terms, so it is checked
// first. Cost: one lookup, and one for each acknowledged write that isn't committed.
void DurabilityChecker::durability_at_election(const ObservedServer& s) {
    const auto report_loss = [&](const AcknowledgedWrite& write) {
        report(Check::durability, [&] {
            return details({"at_election", {s.self}, {write.entry}},
                           "{} became leader of term {} without entry {}, a {} that had been "
                           "acknowledged to a client.{}",
                           s.self, s.term, write.entry, noun_for(write.access),
                           write.access == Access::write ? remaining_copies(write.entry) : "")
                .about_read(write.access == Access::read);
        });
    };
    const bool must_have_last = last_acknowledged_ <= cluster_.committed_in.last_before(s.term);
    if (must_have_last && last_acknowledged_ > Index{}) {
        count_comparison(Check::durability);
        const AcknowledgedWrite last = last_to_require_of(s);
        if (!s.log.holds(last.entry)) report_loss(last);
    }
    for (const AcknowledgedWrite& write : uncommitted_) {
        if (write.term >= s.term) continue;
        count_comparison(Check::durability);
        if (!s.log.holds(write.entry)) report_loss(write);
    }
}

// Durability, for an uncommitted write that is acknowledged after leaders of later terms were
// elected. Cost: one lookup per such leader, and nearly always none.
void DurabilityChecker::durability_at_acknowledgement(const AcknowledgedWrite& write) {
    for (auto e = cluster_.elections.rbegin();
         e != cluster_.elections.rend() && e->term > write.term; ++e) {
        count_comparison(Check::durability);
        if (e->log.holds(write.entry)) continue;
        report(Check::durability, [&] {
            return details({"at_acknowledgement", {e->leader}, {write.entry}, e->event},
                           "A client was told in term {} that its {}, entry {}, succeeded, but "
                           "{} had already become leader of term {} without it.",
                           write.term, noun_for(write.access), write.entry, e->leader, e->term)
                .about_read(write.access == Access::read);
        });
        return;
    }
}

// Durability, at the end of a run: every server's log and state contain all acknowledged writes.
void DurabilityChecker::durability_at_convergence(const ObservedServer& s) {
    const auto report_loss = [&](const AcknowledgedWrite& write, const char* variant,
                                 const char* place) {
        report(Check::durability, [&] {
            return details({variant, {s.self}, {write.entry}},
                           "The cluster converged, but {}'s {} lacks entry {}, a {} that had "
                           "been acknowledged to a client.",
                           s.self, place, write.entry, noun_for(write.access))
                .about_read(write.access == Access::read);
        });
    };
    const auto require = [&](const AcknowledgedWrite& write) {
        count_comparison(Check::durability);
        if (!s.log.holds(write.entry)) return report_loss(write, "converged_log", "log");
        const bool is_state_known = has({Evidence::states});
        if (is_state_known && s.applied < write.entry.index)
            report_loss(write, "converged_state", "state");
    };
    if (last_acknowledged_ > Index{}) require(last_to_require_of(s));
    for (const AcknowledgedWrite& write : uncommitted_) require(write);
}

// acknowledged_before_durable (§3.5, §3.8): the leader answers a client once the entry is
// committed, so every quorum that elects has a server with the entry on disk. The leader may have
// had a later configuration than the entry. Cost: O(voters) for each of those, and nearly always
// one.
void DurabilityChecker::acknowledged_before_durable(EntryId entry, NodeId by, Access access) {
    count_comparison(Check::acknowledged_before_durable);
    const ConfigurationEntry& own = cluster_.configuration_at(cluster_.committed, entry.index);
    for (auto c = cluster_.configurations.rbegin();
         c != cluster_.configurations.rend() && c->id >= own.id; ++c)
        if (cluster_.quorums.meets_every_election(
                cluster_.durable_holders(entry, c->configuration.voters()), c->configuration))
            return;
    const NodeSet holders = cluster_.durable_holders(entry, own.configuration.voters());
    report(Check::acknowledged_before_durable, [&] {
        return details({"no_majority", {by}, {entry}},
                       "{} acknowledged a {}, entry {}, to a client without a majority: of the "
                       "voters {}, {} had it on disk. A crash can lose it.",
                       is_node(by) ? name_of(by) : "A server", noun_for(access), entry,
                       voters_in(own.configuration), only(holders))
            .about_read(access == Access::read);
    });
}

// Returns a sentence that says where a lost write is still on disk, or "" if that is unknown.
std::string DurabilityChecker::remaining_copies(EntryId entry) const {
    if (!has({Evidence::disk})) return {};
    // The servers may disagree about who the voters are, so this counts all of them.
    const NodeSet holders = cluster_.durable_holders(entry, NodeSet::first(max_nodes));
    return holders.is_empty() ? " The write is now on no disk."
                              : fmt::format(" It is on disk only at {}.", list_of(holders));
}

}  // namespace whitewater::raft
