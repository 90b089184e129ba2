// Hints for people who try words from elsewhere.
#include <gtest/gtest.h>

#include "scenarios/language/parse/suggest.hpp"
#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::other_words_test {
namespace {

struct Hint {
    std::string_view line;
    std::string_view part;  // the message must contain this
};

// Each line must cause exactly one error if it follows the usual beginning.
void expect_hints(const std::vector<Hint>& table) {
    const std::string before = "nodes 3\nclients 2\nawait leader as old within 2s\n";
    for (const Hint& hint : table) {
        const auto found = messages(before + std::string(hint.line) + "\n");
        ASSERT_EQ(found.size(), 1u) << hint.line;
        EXPECT_TRUE(found[0].starts_with("4:")) << found[0];
        EXPECT_TRUE(found[0].contains(hint.part)) << found[0] << "\n" << hint.part;
    }
}

TEST(Hints, NameTheStepForAWordFromElsewhere) {
    expect_hints({{"disconnect n1", "did you mean 'isolate'?"},
                  {"reconnect n1", "did you mean 'heal'?"},
                  {"halt n1", "did you mean 'crash'?"},
                  {"shutdown n1", "did you mean 'stop'?"},
                  {"start n1", "did you mean 'restart'?"},
                  {"freeze n1", "did you mean 'pause'?"},
                  {"split n1 | rest", "did you mean 'partition'?"},
                  {"network split n1 | rest", "'partition n1 n2 | rest'"},
                  {"network partition n1 | rest", "'partition n1 n2 | rest'"},
                  {"sleep 5s", "did you mean 'wait'?"},
                  {"Await leader within 2s", "did you mean 'await'?"},
                  {"assert leader", "did you mean 'expect'?"},
                  {"check leader", "did you mean 'expect'?"},
                  {"eventually leader within 2s", "did you mean 'await'?"},
                  {"until leader", "did you mean 'await'?"}});
}

TEST(Hints, SayHowToWait) {
    expect_hints({{"wait 5", "write 5ms or 5s"},
                  {"wait 5 seconds", "write 5ms or 5s"},
                  {"wait until leader", "'await leader within 2s'"},
                  {"delay 2s", "'wait 2s'"},
                  {"pause 2s", "'wait 2s'"},
                  {"await leader for 2s", "did you mean 'within'?"},
                  {"expect leader within 2s", "'await ... within 2s'"},
                  {"expect leader for 2s", "'always ... for 2s'"},
                  {"always leader within 2s", "did you mean 'for'?"}});
}

TEST(Hints, CorrectConditions) {
    expect_hints({{"expect leader = 1", "'leaders = 1'"},
                  {"expect leader == 1", "'leaders = 1'"},
                  {"expect leader = n1", "'n1 is leader'"},
                  {"expect leader is n1", "'n1 is leader'"},
                  {"expect leader is old", "'old is leader'"},
                  {"expect leaders == 1", "did you mean '='?"},
                  {"expect term of n1 => 1", "did you mean '>='?"},
                  {"expect store of n1 holds x == 1", "did you mean '='?"},
                  {"expect store of n1 has x", "did you mean 'holds'?"},
                  {"expect n1 is master", "did you mean 'leader'?"},
                  {"expect n1 is dead", "did you mean 'down'?"},
                  {"expect no leader", "'never leader for 2s'"},
                  {"expect leader && converged", "a step for each"},
                  {"expect leader and converged", "a step for each"},
                  {"expect stable", "did you mean 'converged'?"}});
}

TEST(Hints, CorrectNodesOperationsAndMessages) {
    expect_hints({{"crash master", "did you mean 'leader'?"},
                  {"crash nodes", "did you mean 'all'?"},
                  {"crash n1, n2", "'n1 n2'"},
                  {"crash n1 and n2", "'n1 n2'"},
                  {"isolate n1 from others", "did you mean 'rest'?"},
                  {"c1 write x 1", "did you mean 'put'?"},
                  {"c1 read x", "did you mean 'get'?"},
                  {"c1 remove x", "did you mean 'delete'?"},
                  {"put x 1", "'c1 put x 1'"},
                  {"write x 1", "'c1 put x 1'"},
                  {"c1 put x 1 => ok", "did you mean '->'?"},
                  {"c1 put x 1 -> success", "did you mean 'ok'?"},
                  {"drop heartbeat from n1 to n2", "did you mean 'append_entries'?"},
                  {"drop vote from n1 to n2", "did you mean 'request_vote'?"}});
}

TEST(Hints, CorrectTheSetup) {
    const auto hint = [](std::string_view line) {
        return messages(std::string(line) + "\nheal\n");
    };
    EXPECT_TRUE(hint("servers 3").at(0).contains("did you mean 'nodes'?"));
    EXPECT_TRUE(hint("client 3").at(0).contains("'clients'"));
    EXPECT_TRUE(hint("latency 5ms").at(0).contains("did you mean 'network latency'?"));
}

TEST(Hints, OfferOnlyWordsThatFitThePlace) {
    EXPECT_EQ(our_word_for("fail", {"ok", "failed", "refused"}), "failed");
    EXPECT_EQ(our_word_for("fail", {"ok", "refused"}), "refused");
    EXPECT_EQ(our_word_for("fail", {"crash", "heal"}), "crash");
    EXPECT_EQ(our_word_for("fail", {"leader"}), "");
    EXPECT_EQ(our_word_for("crash", {"crash"}), "");
}

}  // namespace
}  // namespace whitewater::scenarios::other_words_test
