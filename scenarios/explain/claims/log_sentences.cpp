// Sentences about log entries: who had them, who lost them, and what a server knew to be committed.
#include <fmt/format.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/claims/sentences.hpp"

namespace whitewater::kv {

std::string sentence(const CopiesClaim& claim) {
    const std::uint32_t copies = claim.on_disk.size();
    const std::string servers =
        copies == 0 ? "on no server"
                    : fmt::format("{}on {}", !claim.members.is_met_by(claim.on_disk) ? "only " : "",
                                  list_of(claim.on_disk));
    std::string text =
        fmt::format("Entry {} (term {}) was durable {} {}.", claim.entry.index.value,
                    claim.entry.term, servers, share_of(claim.on_disk, claim.members));
    if (!claim.unsynced.is_empty())
        text += fmt::format(" {} had written it but not synced it.", list_of(claim.unsynced));
    if (!claim.in_memory.is_empty())
        text += fmt::format(" {} had it only in memory.", list_of(claim.in_memory));
    return text;
}

std::string sentence(const UnsyncedAckClaim& claim) {
    return fmt::format(
        "{} acknowledged the log up to entry {} to {}, but its disk held the log only up to entry "
        "{}.",
        name_of(claim.node), claim.last.value, name_of(claim.leader), claim.durable.value);
}

std::string sentence(const TornRecordClaim& claim) {
    const std::string node = name_of(claim.node);
    return fmt::format(
        "The crash had left {} of the {} bytes that {} had not synced to its log, and {} accepted "
        "a "
        "torn record as complete. So it read {}, which is not the one that it had appended at "
        "index {}.",
        claim.survived, claim.unsynced, node, node, name(claim.entry), claim.entry.index.value);
}

std::string lost_entry_sentence(NodeSet nodes, raft::EntryId entry) {
    return fmt::format("As a result, {} lost {}.", list_of(nodes), name(entry));
}

std::string sentence(const LostEntryClaim& claim) {
    if (!claim.is_certain)
        return fmt::format("{} had not synced {}, and never restarted.", name_of(claim.node),
                           name(claim.entry));
    return lost_entry_sentence(NodeSet::of(claim.node), claim.entry);
}

std::string sentence(const MissingEntryClaim& claim) {
    return fmt::format("{} also lacked {}.", name_of(claim.node), name(claim.entry));
}

std::string sentence(const RemainingCopiesClaim& claim) {
    return fmt::format("When the run ended, {} had {}.",
                       claim.holders.is_empty() ? "no server" : "only " + list_of(claim.holders),
                       name(claim.entry));
}

std::string sentence(const NoCommitInTermClaim& claim) {
    return fmt::format(
        "{} had not committed an entry of its own term {} yet. The last committed entry that it "
        "knew of was {}, so it could not know what else earlier leaders had committed.",
        name_of(claim.node), claim.term, name(claim.committed));
}

std::string sentence(const OldTermCommitClaim& claim) {
    return fmt::format(
        "{} was leader of term {}, but this entry is from term {}. Voters prefer the log whose "
        "last entry has the later term, and {}'s log ended with {}. So {} could still win an "
        "election and overwrite {}.",
        name_of(claim.leader), claim.term, claim.entry.term, name_of(claim.rival),
        name(claim.rival_last), name_of(claim.rival), name(claim.entry));
}

}  // namespace whitewater::kv
