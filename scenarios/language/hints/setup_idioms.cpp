// The lines that people guess for the lines of the setup.
#include "scenarios/language/hints/idioms.hpp"

namespace whitewater::scenarios {

namespace {

constexpr Idiom setup_idiom_table[] = {
    // The cluster
    {"N nodes,servers,voters,replicas", "nodes N"},
    {"cluster of? N nodes,servers?", "nodes N"},
    {"voters N", "nodes N"},
    {"nodes N learners,learner K", "nodes N\nlearners K"},
    {"nodes N spares,spare K", "nodes N\nspares K"},
    {"learner,learners A",
     "learners 1\n# Learners are numbered after the voters, which 'nodes' counts."},
    {"seeds,runs ...", "# Delete this line, and run with --seeds 1..100."},
    {"scenario,name,title,description X", "# Begin this line with '#' to make it a comment."},
    // Raft
    {"set,config,configure,option X", "raft X"},
    {"raft? enable K", "raft K on"},
    {"raft? disable,no K", "raft K off"},
    {"X true,yes,enabled Y", "X on Y"},
    {"X false,no,disabled Y", "X off Y"},
    {"raft X = Y", "raft X Y"},
    {"raft K", "raft K on"},
    {"pre-vote X", "raft pre-vote X"},
    {"check-quorum X", "raft check-quorum X"},
    {"reads X", "raft reads X"},
    {"raft X check quorum Y", "raft X check-quorum Y"},
    {"raft X reads follower,followers Y", "raft X follower-reads on Y"},
    {"raft X reads read-index,linearizable,quorum,safe Y", "raft X reads index Y"},
    {"raft X reads stale,unsafe Y", "raft X reads local Y"},
    {"raft lease,leases,lease-reads,leader-lease on?", "raft reads lease"},
    {"raft reads? lease,lease-duration D",
     "raft reads lease\n# The election timeout decides how long a lease lasts."},
    {"raft? snapshot,snapshots,compact,compaction every,after,threshold,interval? N entries?",
     "raft snapshot-every N keep 0"},
    {"raft? snapshot-threshold,snapshot-interval,snapshot-after,compact-every N",
     "raft snapshot-every N keep 0"},
    {"raft? election,election-timeout timeout? D X", "raft election D X"},
    {"raft? heartbeat,heartbeat-interval interval,every? D X", "raft heartbeat D X"},
    {"raft? max-batch,batch-size,max-entries N", "raft batch N"},
    // The network, disks, and clocks
    {"net X", "network X"},
    {"network X delay,jitter,lag D Y", "network X latency D Y"},
    {"network X drop,lose,lossy,packet-loss P Y", "network X loss P Y"},
    {"network X dup,duplicates,duplication Y", "network X duplicate Y"},
    {"network X reorder,reordering on?", "network X reorder 20%"},
    {"network X duplicate on?", "network X duplicate 20%"},
    {"network X D jitter,+-,± E", "network X D\n# For jitter, write a range such as 10ms..50ms."},
    {"network lossy,unreliable,flaky", "network loss 10% duplicate 5% reorder 10%"},
    {"packet,message loss P", "network loss P"},
    {"reorder messages,all? P?", "network reorder P"},
    {"disk latency,fsync,delay D", "disk sync D"},
    {"clock skew D",
     "clock offset D\n"
     "# To skew only one clock, write a step such as 'clock n1 +200ms'."},
};

}  // namespace

std::span<const Idiom> setup_idioms() {
    return setup_idiom_table;
}

}  // namespace whitewater::scenarios
