// Tests that the quick reader of JSON Lines agrees with the general one.
#include "kv/linearizability/readers/formats.hpp"

#include <gtest/gtest.h>

#include <array>

#include "sim/base/prng.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::plain_event_test {
namespace {

using testing::scaled;

std::string text_of(const Log& log) {
    std::string text;
    for (const Logged& each : log.operations) {
        text += fmt::format("{} {} {} {} {} {} ", each.id, each.process, each.f, each.key,
                            to_text(each.argument), to_text(each.result));
        text += fmt::format("{} {} {} {} ", each.has_key, each.has_result, each.is_mismatch,
                            each.ending ? static_cast<int>(*each.ending) : -1);
        text += fmt::format("{} {} {} {}\n", each.call_time, each.end_time, each.call_line,
                            each.argument.line);
    }
    return text + (log.has_times ? "timed" : "");
}

std::string result_of(const std::string& text) {
    const Result<Log> log = read_logs({{text, "h"}}, Format::json_lines);
    return log ? text_of(log.value()) : log.errors().front().message;
}

bool is_plain(const std::string& line) {
    DataStore store;
    LoggedEvent event;
    return read_plain_event(line, 1, store, event);
}

TEST(PlainEvent, ReadsOnlyUsualLines) {
    const std::string put = R"({"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"x","v":"1"})";
    EXPECT_TRUE(is_plain(put));
    EXPECT_TRUE(is_plain(R"({"p": 0, "e": "ok", "node": "n1", "v": [1, 2]})"));
    EXPECT_TRUE(is_plain(R"({"p":0,"e":"ok","r":false,"v":null})"));
    EXPECT_TRUE(is_plain(R"({"p":0,"e":"invoke","f":"cas","k":"x","v":["1",null]})"));
    for (std::size_t size = 0; size < put.size(); ++size)
        EXPECT_FALSE(is_plain(put.substr(0, size))) << size;
    for (const char* unusual : {R"({ "p":0,"e":"ok"})",
                                R"({"p":0,"e":"ok"} )",
                                R"({"p":0,"e":"ok","v":"\n"})",
                                R"({"p":0,"e":"ok","v":1.5})",
                                R"({"p":0,"e":"ok","v":01})",
                                R"({"p":0,"e":"ok","z":1,"z":2})",
                                R"({"p":0,"e":"ok","p":0})",
                                R"({"p":0,"e":"invoke","r":true})",
                                R"({"e":"ok"})",
                                R"({"p":0})",
                                R"({"p":-1,"e":"ok"})",
                                R"({"p":0,"e":"okay"})",
                                R"({"p":0,"e":"ok",})",
                                R"({"p":0,"e":"ok","v":[1,[2]]})",
                                R"({"p":0,"e":"ok","v":12345678901234567890})",
                                R"({"meta":{}})",
                                R"({"p":0,"e":"ok"}})",
                                R"({"p":0,"e":"ok","t":"1"})",
                                "",
                                "[]"})
        EXPECT_FALSE(is_plain(unusual)) << unusual;
}

// A blank after the brace makes a line unusual, but must not change what it means.
TEST(PlainEvent, AgreesWithTheGeneralReader) {
    constexpr std::array<const char*, 26> pieces = {
        R"( "k": 3)",   R"("node": "n1")", R"("i":1)",        R"("meta":1)", R"("p":0)",
        R"("p":1)",     R"("e":"invoke")", R"("e":"invoke")", R"("e":"ok")", R"("e":"info")",
        R"("f":"put")", R"("f":"cas")",    R"("f":5)",        R"("k":"x")",  R"("k":3)",
        R"("k":"")",    R"("v":"1")",      R"("v":[1,"2"])",  R"("v":null)", R"("v":true)",
        R"("t":4)",     R"("t":"4")",      R"("r":false)",    R"("id":7)",   R"("id":"\u0041")",
        R"("v":-3)"};
    std::uint64_t plain = 0;
    std::uint64_t read = 0;
    for (std::uint64_t seed = 0; seed < scaled(20'000) && !HasFailure(); ++seed) {
        std::uint64_t draws = 0;
        const auto below = [&](std::size_t limit) {
            return static_cast<std::size_t>(uniform(Key(seed).with(++draws), 0, limit - 1));
        };
        std::string usual;
        std::string unusual;
        for (std::size_t line = 1 + below(2); line > 0; --line) {
            std::string fields = R"("p":0,"e":"invoke","f":"put")";
            if (below(3) == 0) fields = R"("p":0)";
            for (std::size_t count = below(4); count > 0; --count)
                fields += std::string(",") + pieces[below(pieces.size())];
            plain += is_plain("{" + fields + "}") ? 1 : 0;
            usual += "{" + fields + "}\n";
            unusual += "{ " + fields + "}\n";
        }
        const std::string result = result_of(usual);
        EXPECT_EQ(result, result_of(unusual)) << usual;
        read += result.contains('\n') ? 1 : 0;
    }
    EXPECT_GT(plain, scaled(3'000));
    EXPECT_GT(read, scaled(2'000));
}

}  // namespace
}  // namespace whitewater::linearizability::plain_event_test
