// The examples and the corrections that errors show. tests/tools/whitewater/newcomer tests their
// wording.
#include "scenarios/language/hints/hints.hpp"

#include <gtest/gtest.h>

#include "scenarios/language/hints/correction.hpp"
#include "scenarios/language/hints/examples.hpp"
#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::hints_test {
namespace {

TEST(Hints, EveryExampleIsValid) {
    for (const std::string_view example : language_examples())
        EXPECT_EQ(complaints(std::string(example) + "\nwait 1s\n"), "");
}

TEST(Hints, AnExampleThatIsCutShortGetsAHint) {
    for (const std::string_view example : language_examples()) {
        LineWords phrase = phrase_of(example.substr(0, example.find('\n')));
        for (; !phrase.empty(); phrase.pop_back()) {
            const Result<Scenario> scenario = parse_with_hints(line_of(phrase) + "\nwait 1s", "");
            EXPECT_TRUE(scenario || !scenario.errors().front().hints.empty()) << line_of(phrase);
        }
    }
}

std::string message_about(const std::string& line) {
    return parse_with_hints(line + "\n", "").errors().front().message;
}

TEST(Hints, TheParsersGuessStaysOnlyIfTheCorrectionAgrees) {
    EXPECT_EQ(message_about("corrupt n2 log"), "unknown statement 'corrupt'");
    EXPECT_EQ(message_about("crsh n2"), "unknown statement 'crsh'; did you mean 'crash'?");
    EXPECT_TRUE(
        message_about("drop append entries reply from n1 to n2").contains("'append'; known: "));
}

TEST(Hints, ACorrectionNeverDropsANegation) {
    EXPECT_EQ(correction_of(phrase_of("expect logs do match"), FileSection::steps, {}),
              std::vector<std::string>{"await converged within 5s"});
    EXPECT_TRUE(
        correction_of(phrase_of("expect logs do not match"), FileSection::steps, {}).empty());
}

}  // namespace
}  // namespace whitewater::scenarios::hints_test
