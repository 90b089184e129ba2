// The lines that people guess to wait for something, or to check it.
#include "scenarios/language/hints/idioms.hpp"

namespace whitewater::scenarios {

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

}  // namespace whitewater::scenarios
