// The table of examples, and the choice among them.
#include "scenarios/language/hints/examples.hpp"

#include <algorithm>
#include <functional>
#include <map>

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_shown_examples = 4;

constexpr std::string_view example_table[] = {
    "nodes 3",
    "learners 1",
    "spares 2",
    "clients 2",
    "client attempt 300ms timeout 5s",
    "limit 2h",
    "seed 7",
    "raft election 150ms..300ms heartbeat 50ms",
    "raft pre-vote off check-quorum off",
    "raft reads lease",
    "raft snapshot-every 10 keep 0",
    "network latency 10ms..50ms loss 5% duplicate 1% reorder 10%",
    "liveness core",
    "lenient on",
    "log n1 terms 1 1 3",
    "option storage async",
    "requires snapshots",
    "mutation vote_len_only",
    "must violate election_safety within 100 seeds",
    "wait 2s",
    "at 2.5s",
    "await leader as old within 5s",
    "await leader among all except n1 within 5s",
    "await any server is candidate within 2s",
    "await converged within 5s",
    "await members = n1 n2 n4 within 5s",
    "await n4 is voter within 5s",
    "await committed 7 on n2 within 1s",
    "expect n1 is follower",
    "expect term of n1 <= 3",
    "expect store of n2 holds x = 1",
    "expect log of n3 lacks 7",
    "expect messages install_snapshot from n1 to n3 >= 1 since 0s",
    "expect fired crash",
    "always leaders <= 1",
    "never any of n2 n3 is leader for 2s",
    "ideally await leader within 1s",
    "let victim = follower",
    "let before = term of leader",
    "repeat 3 times\n    isolate follower for 1s\n    wait 2s",
    "partition n1 n2 | rest",
    "bridge n3",
    "isolate leader for 2s",
    "cut n2 n3 -> n1",
    "cut n1 <-> n3 for 2s",
    "slow n1 -> n2 by 100ms",
    "drop append_entries from n1 to n3 for 1s",
    "drop any from all to all 30%",
    "drop reply #1 from n1 to c1",
    "delay request_vote from n2 to all by 200ms",
    "duplicate any from all to all 10%",
    "damage install_snapshot #1 from n1 to n3",
    "hold append_entries_reply from n2 to n1",
    "release",
    "heal",
    "crash leader for 1s",
    "crash n2 before sync #1",
    "crash all tearing",
    "kill n1 for 1s",
    "stop n1",
    "restart n1",
    "pause leader for 2s",
    "resume n1",
    "wipe n3",
    "backup n3",
    "restore n3",
    "disk n1 slow by 200ms for 2s",
    "disk n1 fails sync once",
    "disk n1 full for 1s",
    "disk n1 rots log",
    "disk n1 loses end of \"*.log\" by 10",
    "disk n1 loses file \"*.log\"",
    "disk n1 mends",
    "apply n2 slow by 100ms",
    "clock n1 +200ms",
    "clock n1 drift -10%",
    "clock n1 freezes for 1s",
    "elect n1",
    "snapshot n1",
    "do compact on n1",
    "transfer leadership to n2",
    "upgrade follower",
    "downgrade n2",
    "restart n1 with pre-vote off",
    "force cluster from n1",
    "add n4",
    "add n4 as learner",
    "promote n4",
    "remove n1",
    "members n2 n3 n4",
    "c1 put x 1 -> ok",
    "c1 put x 2 via n1 -> refused or timeout",
    "c1 get x via n2 -> 1",
    "c1 append x a as first\nawait first -> ok within 5s",
    "c1 cas x 1 2 -> ok or failed",
    "c1 delete x -> ok",
    "load c1 put 50% get 50% on 5 keys every 10ms for 2s\nawait load done within 10s",
    "stop load",
    "chaos rough for 10s",
    "chaos for 10s\n    crash 1 nodes every 1s..2s for 500ms\n    partition any every 3s for 1s",
};

// Counts the words of `phrase` that the example has. Names of nodes and quantities say nothing
// about the subject, so words with digits don't count. The same first word counts once more.
std::size_t likeness(std::string_view example, const LineWords& phrase) {
    const LineWords words = pieces_of(example.substr(0, example.find('\n')), ' ');
    std::size_t score = !phrase.empty() && words.front() == phrase.front() ? 1 : 0;
    for (const std::string& word : phrase)
        if (word.find_first_of("0123456789") == std::string::npos &&
            std::ranges::contains(words, word))
            ++score;
    return score;
}

}  // namespace

std::span<const std::string_view> language_examples() {
    return example_table;
}

std::vector<std::string> examples_like(const LineWords& phrase) {
    std::multimap<std::size_t, std::string_view, std::greater<>> ranking;
    for (const std::string_view example : example_table)
        ranking.emplace(likeness(example, phrase), example);
    const std::size_t best_score = ranking.begin()->first;
    std::vector<std::string> lines;
    std::size_t count = 0;
    for (const auto& [score, example] : ranking) {
        if (2 * score <= best_score || ++count > max_shown_examples) break;
        lines.append_range(pieces_of(example, '\n'));
    }
    return lines;
}

}  // namespace whitewater::scenarios
