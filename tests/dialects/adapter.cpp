// The functions of the adapter, and what it declares about a dialect.
#include "tests/dialects/adapter.hpp"

#include <iterator>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/observer.hpp"
#include "tests/dialects/server.hpp"

namespace whitewater::dialects {

namespace {

constexpr ww_quorum halves[] = {{2, 2, 1}, {4, 3, 2}, {6, 4, 3}, {8, 5, 4}};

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
ww_entry bootstrap_entry(const ww_member* members, std::uint32_t count) {
    static Bytes bytes;
    bytes = raft::guest::configuration_of({members, count}).bytes();
    return {1, WW_CONFIGURATION, 0, raft::guest::bytes_of(bytes)};
}

std::uint64_t supported() {
    std::uint64_t flags =
        WW_SUPPORTS_READS | WW_SUPPORTS_SNAPSHOTS | WW_SUPPORTS_TRANSFER | WW_SUPPORTS_LEASES;
    if (!(has(leads_alone) || has(small_commits)) || has(changes_members_anyway))
        flags |= WW_SUPPORTS_MEMBERSHIP | WW_SUPPORTS_LEARNERS | WW_SUPPORTS_JOINT_CONSENSUS;
    if (has(switches_when_applied)) flags |= WW_APPLIES_MEMBERS;
    if (has(switches_when_applied) && has(switches_slowly)) flags |= WW_SUPPORTS_LATE_APPLYING;
    if (!has(always_pre_vote) && !has(never_pre_vote)) flags |= WW_SUPPORTS_PRE_VOTE;
    if (!has(always_check_quorum) && !has(never_check_quorum)) flags |= WW_SUPPORTS_CHECK_QUORUM;
    return flags;
}

// Adds what version 1 of the header couldn't say.
void declare(ww_raft& raft) {
    raft.obeys = WW_OBEYS_BATCH | WW_OBEYS_CHUNK | WW_OBEYS_KEEP;
    if (!has(pulls)) raft.obeys |= WW_OBEYS_INFLIGHT;
    if (has(always_pre_vote)) raft.supports |= WW_ALWAYS_PRE_VOTE;
    if (has(never_pre_vote)) raft.supports |= WW_NEVER_PRE_VOTE;
    if (has(always_check_quorum)) raft.supports |= WW_ALWAYS_CHECK_QUORUM;
    if (has(never_check_quorum)) raft.supports |= WW_NEVER_CHECK_QUORUM;
    if (has(follower_reads)) raft.supports |= WW_SUPPORTS_FOLLOWER_READS;
    if (has(resumes_term)) raft.supports |= WW_RESUMES_TERM;
    if (has(paired_terms)) raft.supports |= WW_PAIRED_TERMS;
    if (has(priorities)) raft.supports |= WW_PRIORITIES;
    if (has(only_voters_stand)) raft.supports |= WW_LEARNERS_NEVER_STAND;
    if (!has(backs_off)) raft.supports |= WW_RETRIES_SOON;
    if (has(leaves)) raft.needs |= WW_NEEDS_NEW_IDS;
    if (has(small_commits)) {
        raft.quorums = std::begin(halves);
        raft.quorum_count = std::size(halves);
    }
}

}  // namespace

const ww_raft& adapter_for(Dialect dialect) {
    static ww_raft raft;
    spoken = dialect;
    raft = {};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = "dialect";
    raft.supports = supported();
    raft.needs = WW_NEEDS_ONE_LOG;  // as the core expects of its tokens
    raft.start = start;
    raft.step = step;
    raft.status = status;
    raft.crash = crash;
    if (has(idle_leader)) raft.bootstrap_entry = bootstrap_entry;
    if (!has(declares_nothing)) declare(raft);
    return raft;
}

}  // namespace whitewater::dialects
