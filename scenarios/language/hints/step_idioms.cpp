// The lines that people guess for time, elections, members, and clients.
#include "scenarios/language/hints/idioms.hpp"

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

}  // namespace whitewater::scenarios
