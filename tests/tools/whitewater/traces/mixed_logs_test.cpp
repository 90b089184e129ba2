// Server logs among the lines of other loggers: what `check` ignores, and when it is undecided.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/whitewater/support.hpp"
#include "tools/analysis/server_logs/judge.hpp"

namespace whitewater::tools::mixed_logs_test {
namespace {

std::string event(int node, const std::string& name, int term, const std::string& more = "") {
    return fmt::format(R"({{"node":{},"event":"{}","term":{}{}}})", node, name, term, more) + "\n";
}
std::string two_terms() {
    return event(1, "leader", 1) + event(2, "leader", 2);
}

CommandResult check_log(const std::string& text, std::vector<std::string> words = {}) {
    words.push_back(file_of("log", text));
    return result_of(check_command, words);
}

TEST(MixedLogs, GiveTheResultOfTheCleanFile) {
    const std::string one = R"({"node":1,"event":"leader","term":1})";
    for (const int term : {1, 2}) {
        const std::string two = fmt::format(R"({{"node":2,"event":"leader","term":{}}})", term);
        for (const char* form : {
                 "\xEF\xBB\xBF{}\n{}\n",
                 "\xEF\xBB\xBF{}\r\n\r\n\xEF\xBB\xBF{}\r\n",
                 "{}\r{}\r",
                 "INFO starting {{id=1}}\n{}\n  at std::invoke()\n12\n{}\n",
                 "{{\"level\":\"info\",\"type\":\"info\",\"process\":\"raft\"}}\n{}\n{}",
                 "{{\"event\":\"listening\"}}\n{{\"node\":1,\"msg\":\"up\"}}\n{}\n{}\n",
                 "{{\"node\":1,\"term\":1,\"role\":\"leader\"}}\n{}\n{}\n",
                 "{{\"a\":1,\"a\":2}}\n{}\nbody={{\"a\":\"cut\n{}\n",
                 "2025-01-02T03:04:05Z [main{{n=1}}] {}\nn2  | \033[32m{}\033[0m\n",
             }) {
            const CommandResult result = check_log(fmt::format(fmt::runtime(form), one, two));
            EXPECT_EQ(result.code, term == 1 ? 1 : 0) << form << result.out << result.err;
            EXPECT_TRUE(result.out.contains("2 servers, 2 events")) << form;
        }
    }
}

TEST(MixedLogs, SayWhatWasIgnored) {
    const std::string text =
        "\nstarting\n" + two_terms() + event(2, "leader", 2, R"(,"time":3,"level":"i")") + "bye\n";
    const std::string file = temporary_file("log");
    EXPECT_TRUE(check_log(text).out.contains("ignored 2 lines (first: " + file +
                                             ":2), 2 fields (first: 'time' in " + file + ":5)\n"));
    const auto ignored = nlohmann::json::parse(check_log(text, {"--json"}).out)["ignored"];
    EXPECT_EQ(ignored["lines"], 2);
    EXPECT_EQ(ignored["fields"], 2);
    EXPECT_EQ(ignored["first"][0]["line"], 2);
    EXPECT_EQ(ignored["first"][1]["name"], "time");
    EXPECT_EQ(ignored["first"][1]["matters"], false);
}

TEST(MixedLogs, AreUndecidedIfSomethingIgnoredCouldHideAViolation) {
    const auto apply = [](const char* field) {
        return event(1, "apply", 1, fmt::format(R"(,"index":1,"{}":1)", field)) +
               event(2, "apply", 2, fmt::format(R"(,"index":1,"{}":2)", field));
    };
    const std::pair<std::string, const char*> cases[] = {
        {"{\"node\":1,\n", "damaged-lines"},
        {"{\"time\":1,\"no\n", "damaged-lines"},
        {"12:00 {\"no\n", "damaged-lines"},
        {"ent\":\"leader\",\"term\":1}\n", "damaged-lines"},
        {"{\"node\":1,\"ev" + event(1, "start", 1), "damaged-lines"},
        {"{'node': 3, 'event': 'leader'}\n", "damaged-lines"},
        {event(1, "comit", 1), "comit"},
        {"{\"event\":\"start\"}\n", "start"},
        {"{\"node\":3,\"type\":\"leader\",\"term\":1}\n", "type"},
        {apply("checksum"), "checksum"},
        {event(1, "vote", 1, R"(,"for":1,"persisted":true)") + event(1, "start", 1) +
             event(1, "vote", 1, R"(,"for":2,"persisted":true)"),
         "persisted"},
    };
    for (const auto& [line, name] : cases) {
        const CommandResult result = check_log(two_terms() + line);
        EXPECT_EQ(result.code, 8) << line << result.out << result.err;
        EXPECT_TRUE(result.out.contains(fmt::format("--ignore {}\n", name))) << line;
        EXPECT_EQ(check_log(two_terms() + line, {"--ignore", "x", "--ignore", name}).code, 0);
        EXPECT_EQ(check_log(two_terms() + line + event(3, "leader", 2)).code, 1) << line;
    }
}

TEST(MixedLogs, MayHaveTheFieldsOfLoggers) {
    for (const char* field : {"time", "ts", "date", "level", "msg", "status", "caller", "git_hash",
                              "data_size", "entry_type", "duration", "index_name"}) {
        const std::string more = fmt::format(R"(,"index":1,"for":1,"{}":1)", field);
        const std::string lines = event(1, "apply", 1, more) + event(1, "vote", 1, more);
        EXPECT_EQ(check_log(two_terms() + lines).code, 0) << field;
    }
    const std::string both = event(1, "apply", 1, R"(,"index":1,"state":1,"checksum":1)");
    EXPECT_EQ(check_log(two_terms() + both).code, 0);
}

TEST(MixedLogs, ShowNoViolationThatAMissingEventWouldExplain) {
    const auto code_with = [](const std::string& line, std::vector<std::string> words = {}) {
        const std::string committed = event(2, "follower", 2) +
                                      event(2, "append", 2, R"(,"index":1,"entry_term":2)") +
                                      event(2, "commit", 2, R"(,"index":1)");
        const std::string removed = event(2, "truncate", 2, R"(,"index":1)");
        return check_log(two_terms() + committed + line + removed, std::move(words)).code;
    };
    EXPECT_EQ(code_with(""), 1);
    EXPECT_EQ(code_with("{\"node\":2,\"event\":\"sta\n"), 8);
    EXPECT_EQ(code_with(event(2, "restart", 2)), 8);
    EXPECT_EQ(code_with(event(1, "restart", 1)), 1) << "that is another server";
    EXPECT_EQ(code_with(event(2, "restart", 2), {"--ignore", "restart"}), 1);
}

TEST(MixedLogs, HaveValuesAsData) {
    const auto code_with = [](const std::string& data) {
        const std::string entry = R"(,"index":1,"entry_term":1,"data":)";
        return check_log(event(1, "append", 1, entry + R"({"k":"x","v":[1,2]})") +
                         event(2, "append", 1, entry + data))
            .code;
    };
    EXPECT_EQ(code_with(R"({"v":[1,2],"k":"x"})"), 0);
    EXPECT_EQ(code_with(R"({"v":[2,1],"k":"x"})"), 1);
    EXPECT_EQ(code_with(R"({"k":[1,2],"v":"x"})"), 1);
    const std::string wide = R"({"node":18446744073709551615,"event":"leader","term":1})";
    EXPECT_EQ(check_log(two_terms() + wide).code, 1);
}

TEST(MixedLogs, AreNeverHistoriesOrTraces) {
    const std::string ours = event(1, "leader", 1);
    EXPECT_TRUE(importers::is_server_log("starting\n" + ours));
    EXPECT_FALSE(importers::is_server_log(R"({"node":1,"event":"serving"})"));
    for (const char* other : {
             R"({"e":"invoke","p":0,"f":"get","node":"n1","event":"leader"})",
             R"([{"type":"invoke","process":0,"f":"read","node":"n1","event":"start"}])",
             "INFO  jepsen.util - 0\t:invoke\t:read\tnil",
             R"({:type :invoke, :process 0, :f :read})",
             R"(    "type": "invoke",)",
             R"({"events":0,"format":"whitewater-trace"})",
         }) {
        EXPECT_FALSE(importers::is_server_log(other + ("\n" + ours))) << other;
        EXPECT_FALSE(importers::is_server_log(ours + other)) << other;
    }
}

TEST(MixedLogs, AreRefusedBeyondTheLimit) {
    const CommandResult result =
        check_log(two_terms() + std::string(importers::most_log_lines, '\n'));
    EXPECT_EQ(result.code, 2);
    EXPECT_TRUE(result.err.contains("limit of 20 million lines")) << result.err;
}

}  // namespace
}  // namespace whitewater::tools::mixed_logs_test
