// Compares mistyped words with known ones.
#include "scenarios/language/parse/suggest.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Longer words are not typos of the language's words. Comparing them would only cost time.
constexpr std::size_t max_compared_length = 40;

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b) {
    // Three rows of the distance matrix.
    std::vector<std::size_t> before(b.size() + 1);
    std::vector<std::size_t> above(b.size() + 1);
    std::vector<std::size_t> row(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) above[j] = j;
    for (std::size_t i = 1; i <= a.size(); ++i) {
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const std::size_t replaced = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            row[j] = std::min({above[j] + 1, row[j - 1] + 1, replaced});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                row[j] = std::min(row[j], before[j - 2] + 1);
            }
        }
        before.swap(above);
        above.swap(row);
    }
    return above[b.size()];
}

std::string_view closest(std::string_view word, const std::vector<std::string_view>& candidates) {
    std::string_view best;
    std::size_t best_distance = 0;
    if (word.size() > max_compared_length) return best;
    for (const std::string_view candidate : candidates) {
        const std::size_t tolerated =
            std::max<std::size_t>(1, std::max(word.size(), candidate.size()) / 3);
        const std::size_t distance = edit_distance(word, candidate);
        // If every letter of `word` differs, the candidate is no help.
        if (distance > tolerated || distance >= word.size()) continue;
        if (best.empty() || distance < best_distance) {
            best = candidate;
            best_distance = distance;
        }
    }
    return best;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string_view>& candidates) {
    // Our words have no capital letters.
    const std::string small = in_lower_case(word);
    const bool is_known = std::ranges::contains(candidates, small);
    std::string_view best = is_known ? std::string_view(small) : our_word_for(word, candidates);
    if (best.empty()) best = closest(word, candidates);
    return best.empty() ? "" : fmt::format("; did you mean '{}'?", best);
}

// The table of words from elsewhere.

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

}  // namespace

std::string_view our_word_for(std::string_view word,
                              const std::vector<std::string_view>& candidates) {
    for (const Translation& translation : translations) {
        if (!translation.others.contains(word)) continue;  // spares most rows the split
        if (!std::ranges::contains(parts_between(translation.others), word)) continue;
        const std::string_view first = translation.ours.substr(0, translation.ours.find(' '));
        if (std::ranges::contains(candidates, first)) return translation.ours;
    }
    return {};
}

}  // namespace whitewater::scenarios
