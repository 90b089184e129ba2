// The table of words from elsewhere.
#include "scenarios/language/parse/other_words.hpp"

#include <algorithm>

namespace whitewater::scenarios {

namespace {

struct Translation {
    std::string_view ours;
    std::string_view others;  // separated by spaces
};

// A word may occur several times. The first translation that fits the place counts.
constexpr Translation translations[] = {
    // Setup
    {"nodes", "server servers node cluster machines replicas peers size"},
    {"network latency", "latency"},
    {"network loss", "loss packet-loss packet_loss"},
    {"raft election", "election election-timeout election_timeout"},
    {"raft heartbeat", "heartbeat heartbeats"},
    {"client timeout", "timeout"},
    {"disk sync", "sync fsync"},
    {"mutation", "bug"},
    // Time and checks
    {"wait", "sleep pass advance"},
    {"await", "until eventually wait-for wait_for waitfor wait-until wait_until"},
    {"expect", "assert check verify ensure require test"},
    {"always", "invariant globally"},
    {"let", "var define name bind"},
    {"within", "for in timeout before"},
    {"for", "within during lasting"},
    // Faults
    {"isolate", "disconnect unplug detach"},
    {"heal", "reconnect connect repair fix unpartition rejoin"},
    {"partition", "split separate"},
    {"cut", "block disconnect sever"},
    {"slow", "lag throttle"},
    {"drop", "lose discard"},
    {"duplicate", "repeat copy"},
    {"hold", "buffer block"},
    {"damage", "corrupt garble"},
    {"release", "deliver unhold flush"},
    {"stop", "shutdown"},
    {"crash", "fail shutdown terminate halt power-off poweroff stop"},
    {"restart", "start boot reboot recover revive"},
    {"pause", "freeze suspend"},
    {"resume", "unpause continue unfreeze"},
    {"load", "workload traffic"},
    {"chaos", "nemesis storm"},
    {"sync", "fsync flush"},
    // Messages
    {"request_vote", "vote votes prevote pre-vote pre_vote"},
    {"append_entries", "heartbeat heartbeats append appends entries"},
    {"append_entries_reply", "ack acks"},
    {"any", "all every message messages everything"},
    // Operations and their outcomes
    {"put", "write set update insert store"},
    {"get", "read fetch lookup"},
    {"delete", "remove del erase"},
    {"cas", "compare-and-swap compare-and-set compare_and_swap compare_and_set"},
    {"->", "=> returns"},
    {"ok", "success succeeded done yes true"},
    {"failed", "fail failure error false mismatch"},
    {"refused", "fail failed failure error rejected denied fails unavailable"},
    {"timeout", "unknown maybe lost"},
    {"none", "nil null nothing missing absent empty undefined"},
    // Nodes and roles
    {"all", "everyone everybody everything nodes servers any every each"},
    {"rest", "others other remaining"},
    {"leader", "master primary elected"},
    {"follower", "slave secondary replica backup"},
    {"followers", "slaves secondaries replicas backups"},
    {"majority", "quorum"},
    {"down", "dead crashed stopped offline killed"},
    // Conditions
    {"converged", "stable consistent synced in-sync caught-up"},
    {"store", "value state data key kv database"},
    {"log", "entry logs"},
    {"committed", "commit commits"},
    {"holds", "has contains equals"},
    {"lacks", "misses without"},
    {"=", "== is equals"},
    {">=", "=>"},
    {"!=", "<>"},
};

bool lists(std::string_view words, std::string_view word) {
    while (!words.empty()) {
        const std::size_t end = std::min(words.find(' '), words.size());
        if (words.substr(0, end) == word) return true;
        words.remove_prefix(std::min(end + 1, words.size()));
    }
    return false;
}

}  // namespace

std::string_view our_word_for(std::string_view word,
                              const std::vector<std::string_view>& candidates) {
    for (const Translation& translation : translations) {
        if (!lists(translation.others, word)) continue;
        const std::string_view first = translation.ours.substr(0, translation.ours.find(' '));
        if (std::find(candidates.begin(), candidates.end(), first) != candidates.end())
            return translation.ours;
    }
    return {};
}

}  // namespace whitewater::scenarios
