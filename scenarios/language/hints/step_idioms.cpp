// The lines that people guess for the setup, time, elections, members, clients, and conditions.
#include "scenarios/language/hints/pattern.hpp"

namespace whitewater::scenarios {

namespace {

constexpr Idiom step_idiom_table[] = {
    // Time and loops
    {"run,wait,sleep,advance,tick,delay time,clock? for,by? D", "wait D"},
    {"run,wait until D", "at D"},
    {"at D K X", "at D\nK X"},
    {"after D K X", "wait D\nK X"},
    {"K X after D", "wait D\nK X"},
    {"K X at D", "at D\nK X"},
    {"repeat,loop N times? do?", "repeat N times"},
    {"repeat,loop N times? K X", "repeat N times\n    K X"},
    {"K X N times", "repeat N times\n    K X"},
    {"for,foreach ... in A ...",
     "# There is no loop over servers, so write the steps for each of them.\n"
     "# 'whitewater explain rolling restart' shows an example."},
    {"for K in ...",
     "# Write a line such as 'repeat 10 times', and indent its steps. It has no variable."},
    {"end,done,endfor,endrepeat ...",
     "# Delete this line: a block ends where its indentation does."},
    {"parallel,concurrently,concurrent",
     "# Delete this line: operations without '->' run at the same time."},
    {"K = X", "let K = X"},
    {"let K = term A", "let K = term of A"},
    {"let K = term", "let K = term of leader"},
    // Elections and members
    {"campaign,timeout,candidate,election-timeout A",
     "clock A +300ms\n"
     "# That makes its election timer expire. To make it win, write: elect A"},
    {"trigger,start,force election,timeout on,at? A", "campaign A"},
    {"A times out", "campaign A"},
    {"leader A", "elect A"},
    {"elect any,new? leader?", "await leader"},
    {"transfer,transfer-leader,transfer-leadership leadership? A B", "transfer leadership to B"},
    {"transfer,transfer-leader,transfer-leadership leader,leadership? to,->? A X",
     "transfer leadership to A X"},
    {"transfer,transfer-leader,transfer-leadership leadership? from? A to,-> B X",
     "transfer leadership to B X"},
    {"step-down,step down? A?", "transfer leadership to follower"},
    {"transfer leadership to A -> ok X", "transfer leadership to A\nawait A is leader X"},
    {"reconfigure,reconfig,config,membership,change,joint,voters members,config? to,=? A X",
     "members A X"},
    {"members =,to A X", "members A X"},
    {"join,add-voter,add-node,add-server,add-member X", "add X"},
    {"leave,decommission,remove-node,remove-server,remove-member X", "remove X"},
    {"add N node,nodes,server,servers X", "add N of spares X\nspares N"},
    {"add learner,non-voter A X", "add A as learner X"},
    {"add A as? learner,non-voter X", "add A as learner X"},
    {"add-learner,learner,demote A X", "add A as learner X"},
    {"K A as,to? voter X", "K A X"},
    {"replace A with,by,-> B", "add B\nremove A"},
    {"add A -> ok X", "add A\nawait A is voter X"},
    {"add A as learner -> ok X", "add A as learner\nawait A is learner X"},
    {"promote A -> ok X", "promote A\nawait A is voter X"},
    {"remove A -> ok X", "remove A\nawait members = voters except A X"},
    {"members A -> ok X", "members A\nawait members = A X"},
    {"compact log? of,on? A", "snapshot A"},
    {"take snapshot of,on? A", "snapshot A"},
    {"snapshot every N entries?", "# Then delete this line.\nraft snapshot-every N"},
    // Clients
    {"put,write,set,propose X", "c1 put X"},
    {"get,read X", "c1 get X"},
    {"client X", "c1 X"},
    {"C put K = V X", "C put K V X"},
    {"C get K =,==,expect V", "C get K -> V"},
    {"C cas K V ->,to X", "C cas K V X"},
    {"C X on,at,to,from,@ A Y", "C X via A Y"},
    {"C X -> K via A", "C X via A -> K"},
    {"C cas X -> fail,fails,error", "C cas X -> failed"},
    {"C X error,fail,fails,failed,unavailable", "C X refused or timeout"},
    {"C X -> not ok", "C X -> refused or timeout"},
    {"C X not-leader,redirect", "C X refused"},
    {"C X -> any,unknown,maybe,*", "C X\nawait C idle within 10s"},
    {"C X | Y", "C X or Y"},
    {"C increment,incr,inc K X", "C append K 1 X"},
    {"C retry,retries,resend ...",
     "# Delete this line: a client retries by itself, so its operation can end with '-> ok'.\n"
     "# To go on meanwhile, end the operation with 'as first' instead,\n"
     "# and write 'await first -> ok within 5s' here."},
    {"X ->? &,async,background,no-wait,pending", "X"},
    {"async,background,spawn X", "X"},
    // Loads
    {"load X P", "load X P on 5 keys"},
    {"load X P every Y", "load X P on 5 keys every Y"},
    {"load X P for Y", "load X P on 5 keys for Y"},
    {"load X keys Y", "load X keys every 10ms Y"},
    {"start load,workload X", "load X"},
    {"load,workload stop,off", "stop load"},
    {"load,workload clients N X", "load c1..cN put 50% get 50% on 3 keys every 10ms X"},
    {"C load,workload X", "load C X"},
    {"C? load,put,write N writes,puts,keys,entries,values ...",
     "load c1 put 100% on 5 keys every 1ms for N operations\n"
     "await load done within 60s"},
    {"load N writes/s,puts/s X",
     "load c1 put 100% on 5 keys every 10ms X\n"
     "# 'every' is the pause after each answer, and so sets the rate."},
    {"load A ... for D", "load A put 50% get 50% on 5 keys every 10ms for D"},
    {"load A ...", "load A put 50% get 50% on 5 keys every 10ms"},
    {"load ... for? D", "load c1 put 50% get 50% on 5 keys every 10ms for D"},
    {"load ...", "load c1 put 50% get 50% on 5 keys every 10ms"},
    // Any line
    {"X N second,seconds,sec,secs Y", "X N s Y"},
    {"X N millisecond,milliseconds,millis Y", "X N ms Y"},
    {"X N minute,minutes,mins Y", "X N min Y"},
    {"X N hour,hours Y", "X N h Y"},
    {"K N follower,followers X", "K N of followers X"},  // a count, and not the server nN
    {"K N node,nodes,server,servers X", "K N of all X"},
    {"K every,each node,server X", "K all X"},
    {"X node,nodes,server,servers,member,voter,link A Y", "X A Y"},
    {"X all nodes,servers Y", "X all Y"},
    {"X A and B Y", "X A B Y"},
    {"X the,an,then,still,again,gracefully Y", "X Y"},
    {"W X a Y", "W X Y"},
    {"K a A X", "K A X"},
    {"X == Y", "X = Y"},
    {"A K X", "K A X"},
};

}  // namespace

std::span<const Idiom> step_idioms() {
    return step_idiom_table;
}

// The lines that people guess to wait for something, or to check it.

namespace {

constexpr Idiom condition_idiom_table[] = {
    // Waiting and checking
    {"wait,run for,until? X", "await X"},
    {"expect eventually X", "await X"},
    {"expect X eventually", "await X"},
    {"expect X within,in D", "await X within D"},
    {"expect X after D", "wait D\nexpect X"},
    {"expect X for,during D", "always X for D"},
    {"expect always X", "always X"},
    {"expect,always never X", "never X"},
    {"within D expect? X", "await X within D"},
    {"await X", "await X within 5s"},
    {"W that,cluster is? X", "W X"},
    {"W X and,&& Y", "W X\nW Y"},
    // The checks that every run makes
    {"expect,always,await ... linearizable,linearizability,safety,safe,invariants ...",
     "# Delete this line: every run checks safety and linearizability."},
    {"expect,always ... durable,durability,election-safety,log-matching,exactly-once,once ...",
     "# Delete this line: every run checks that."},
    {"expect,always no ... lost,loss,stale,split-brain,brain,violation,violations,divergence ...",
     "# Delete this line: every run checks that."},
    {"W ... per term", "# Delete this line: every run checks that no term has two leaders."},
    {"expect,await progress,available,availability,liveness,live X", "c1 put progress 1 -> ok X"},
    {"expect,await writes succeed X", "c1 put progress 1 -> ok X"},
    // Leaders and roles. A follower that changes its role is none, so the servers need a name.
    {"W any follower is X", "let watched = followers\nW any of watched is X"},
    {"W exactly? one,single leader X", "W leaders = 1 X"},
    {"W exactly? N leader,leaders X", "W leaders = N X"},
    {"W at most one,1 leader X", "W leaders <= 1 X"},
    {"W two leaders X", "W leaders >= 2 X"},
    {"W no,not leader X", "W leaders = 0 X"},
    {"W no-leader,leaderless X", "W leaders = 0 X"},
    {"W leader is,=? none X", "W leaders = 0 X"},
    {"expect no leader in,among A", "never leader among A for 1s"},
    {"W leader = N X", "W leaders = N X"},
    {"W leader is? elected,exists X", "W leader X"},
    {"W leader is,=,==,stays,remains? A X", "W A is leader X"},
    {"W leader in,one of? A X", "W leader among A X"},
    {"expect,await leader is? !=,not A X", "await leader among all except A X"},
    {"expect,await new,another leader X",
     "await leader X\n"
     "# If the old leader n1 still runs, write 'leader among all except n1'."},
    {"W A leads,wins X", "W A is leader X"},
    {"expect A is? not,!=,isn't leader", "never A is leader for 1ms"},
    {"always A is? not,!=,isn't leader X", "never A is leader X"},
    {"await A is? not,!=,isn't leader X", "await A is follower X"},
    {"expect,await A steps,stepped down X", "await A is follower X"},
    {"W some,any? candidate,election starts,started? X", "W any server is candidate X"},
    {"W some,someone,anyone,any server,node? is? K X", "W any server is K X"},
    {"W role,state of? A is,=? K X", "W A is K X"},
    {"W A role,state is,=? K X", "W A is K X"},
    {"W A becomes,are,=,==,stays,remains? K X", "W A is K X"},
    {"W X is pre-candidate Y", "W X is candidate Y"},
    {"expect,await A is? up,alive,running,recovered,recovers,healthy", "never A is down for 1s"},
    // Terms
    {"W term A X", "W term of A X"},
    {"W A term X", "W term of A X"},
    {"W term O N X", "W term of leader O N X"},
    {"W term of A is? N X", "W term of A = N X"},
    {"W term N X", "W term of leader = N X"},
    {"W elections O N X", "W term of leader O N X\n# Each election begins a new term."},
    {"expect,always ... unchanged,stable",
     "# Write 'let before = term of leader' earlier,\n"
     "# and here 'expect term of leader = before'."},
    {"expect,always no ... election,elections,change,changes ...",
     "# Write 'let before = term of leader' earlier,\n"
     "# and here 'expect term of leader = before'."},
    // Members
    {"W A is? in? joint consensus,config? X", "W A is in joint configuration X"},
    {"W joint consensus,config,configuration? X", "W leader is in joint configuration X"},
    {"W members,voters,config,configuration,membership is,are,=,==? A X", "W members = A X"},
    {"W A is,in? member,members,voters,config,joined,promoted X", "W A is voter X"},
    {"expect,await A is? removed X", "await members = voters except A X"},
    {"expect,await A is? not in? member,members,voter,voters,config X",
     "await members = voters except A X"},
    // Logs and stores
    {"expect,await A? is,has? caught,catches up X", "await converged X"},
    {"expect,await A? is? caught-up,catch-up,synced,in-sync,up-to-date,converged X",
     "await converged X"},
    {"expect,await ... agree,agrees,match,matches,equal,identical,same,consistent,converge ...",
     "await converged"},
    {"expect,await log,state,store,commit,applied of? A =,== K of? B X", "await converged X"},
    {"expect,await A log,state,store,commit,applied =,== B K X", "await converged X"},
    {"W A has? installed,installs,received,receives,got snapshot X",
     "W messages install_snapshot from all to A >= 1 since 0s X"},
    {"W snapshot installed,sent on,to A X", "W A installed snapshot X"},
    {"W A log X", "W log of A X"},
    {"W log A X", "W log of A X"},
    {"W log of A holds K =? V", "W log of A holds V"},
    {"W A has,holds,applied,store,state K =,== V X", "W store of A holds K = V X"},
    {"W A has,holds,applied K V X", "W store of A holds K = V X"},
    {"W K =,== V on,at A X", "W store of A holds K = V X"},
    {"W ... commit,commit-index,applied,last-index ... O N ...",
     "# No condition tests an index. Name a written value, as in 'await committed 7 on n2 within "
     "1s'."},
    {"W committed K =? V X", "W committed V X"},
    {"W K =? V is? committed X", "W committed V X"},
    {"expect not committed X", "never committed X for 1s"},
    {"expect X is? not committed", "never committed X for 1s"},
    {"expect C get K =,==,-> V", "C get K -> V"},
    {"expect C put X", "C put X"},
    {"await C ...", "await C idle"},
    {"W messages X", "W messages X since 0s"},
};

}  // namespace

std::span<const Idiom> condition_idioms() {
    return condition_idiom_table;
}

// The lines that people guess for the lines of the setup.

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
