// Checks whole files of histories, from their text to the verdict that is known for each.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/kv/linearizability/mentions.hpp"
#include "tests/tools/importers/known_logs.hpp"

namespace whitewater::linearizability::recorded_test {
namespace {

void expect_known_verdict(const KnownLog& log) {
    SCOPED_TRACE(log.name);
    const History history = history_of(log);
    EXPECT_EQ(history.size(), log.operations);
    const Verdict verdict = check(history);
    EXPECT_EQ(verdict.judgement, log.judgement);
    if (log.judgement == Judgement::ok) {
        EXPECT_FALSE(verify_order(history, verdict.order));
    } else {
        ASSERT_TRUE(verdict.violation);
        EXPECT_FALSE(verdict.violation->sentence.empty());
        EXPECT_EQ(verdict.violation->unplaced.size(), 1U);
        EXPECT_LE(verdict.violation->core.size(), 25U);
        EXPECT_FALSE(verdict.violation->edges.empty());
    }
}

TEST(KnownLogs, OfARegisterGetTheirVerdicts) {
    const std::vector<KnownLog> logs = generated_register_logs();
    EXPECT_EQ(logs.size(), 50U);
    for (const KnownLog& log : logs) expect_known_verdict(log);
}

TEST(KnownLogs, OfAStringStoreGetTheirVerdicts) {
    const std::vector<KnownLog> logs = generated_store_logs();
    EXPECT_EQ(logs.size(), 4U);
    for (const KnownLog& log : logs) expect_known_verdict(log);
}

// A new folder for each test.
class FolderOfLogs : public ::testing::Test {
  protected:
    void SetUp() override { std::filesystem::create_directories(folder + "/below"); }
    void TearDown() override { std::filesystem::remove_all(folder); }

    void put(const std::string& name, const std::string& text) const {
        std::ofstream(folder + "/" + name) << text;
    }
    std::string error() const {
        const auto logs = known_logs_in(folder);
        return logs ? "fine" : to_text(logs.errors().front());
    }

    const std::string folder = ::testing::TempDir() + "known_logs_" + std::to_string(getpid());
};

// Reads the folder that WHITEWATER_HISTORIES names, too.
TEST_F(FolderOfLogs, GetsTheVerdictsOfItsTable) {
    const std::string write = "0 :invoke :write 1\n0 :ok :write 1\n";
    put("fresh.txt", write);
    put("below/stale.log", write + "1 :invoke :read nil\n1 :ok :read nil\n");
    put("README.md",
        "| file | operations | verdict |\n|---|--:|---|\n"
        "| stale.log | 2 | bad | a remark |\n| fresh.txt | 1 | ok |\n");
    ASSERT_EQ(error(), "fine");
    EXPECT_EQ(known_logs_in(folder).value().size(), 2U);
    for (const auto& logs : {known_logs_in(folder), recorded_logs()}) {
        ASSERT_TRUE(logs) << to_text(logs.errors().front());
        for (const KnownLog& log : logs.value()) expect_known_verdict(log);
    }
}

TEST_F(FolderOfLogs, IsRefusedUnlessItsFilesAndItsTableAgree) {
    EXPECT_FALSE(known_logs_in(folder + "/nowhere"));
    EXPECT_TRUE(mentions(error(), {"README.md", "missing"}));
    put("README.md", "");
    EXPECT_TRUE(mentions(error(), {"no history"}));
    put("a.log", "");
    EXPECT_TRUE(mentions(error(), {"a.log", "no row"}));
    put("README.md", "| a.log | 0 | ok |\n| b.log | 0 | ok |\n");
    EXPECT_TRUE(mentions(error(), {"lacks b.log"}));
}

}  // namespace
}  // namespace whitewater::linearizability::recorded_test
