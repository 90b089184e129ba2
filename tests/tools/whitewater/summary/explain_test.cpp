// `whitewater explain` knows every word that the other commands print.
#include <filesystem>
#include <fstream>
#include <regex>

#include "raft/invariants/judge/table.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/report/markdown/common_name.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tools/whitewater/glossary/glossary.hpp"

namespace whitewater::tools::explain_test {
namespace {

bool is_explained(std::string_view word, std::string_view kind = "") {
    const std::vector<GlossaryEntry> entries = entries_for(std::string(word));
    return std::ranges::any_of(entries, [&](const GlossaryEntry& entry) {
        return entry.kind.ends_with(kind) && !entry.meaning.empty() && !entry.importance.empty() &&
               !entry.remedy.empty();
    });
}

TEST(Explain, KnowsEveryIdCheckAndCommonName) {
    std::ifstream ids(testing::project_file("tests/stored/ids.txt"));
    int count = 0;
    for (std::string id; std::getline(ids, id); ++count)
        EXPECT_TRUE(id.starts_with('#') || is_explained(id)) << id;
    EXPECT_GT(count, 250);
    for (const std::string_view check : raft::check_names())
        EXPECT_TRUE(is_explained(check)) << check;
    for (const scenarios::CommonName& common : scenarios::common_names())
        EXPECT_TRUE(is_explained(common.name, "kind of failure")) << common.name;
    for (const char* word : {"await.step_5c0e1f7a", "exit.panic_in_main", "audit:flow_control",
                             "late_commits", "Stale-Read"})
        EXPECT_TRUE(is_explained(word)) << word;
}

// An exemption that the table of excuses lacks makes a search undecided, so this reads each
// "check.variant" in the runner.
TEST(Explain, KnowsEveryExemption) {
    for (const raft::JudgeRow& row : raft::judge_table())
        EXPECT_TRUE(row.exemption.empty() || is_explained(row.exemption, "exemption"))
            << row.exemption;
    const std::regex whole(R"re("([a-z_]+\.[a-z_-]*)["{])re");
    const std::regex of_recovery(R"re((?:add|allow|extend|extension)\(\s*"([a-z_]+)",)re");
    std::set<std::string> ids;
    for (const char* folder : {"scenarios/run", "scenarios/verdict"})
        for (const auto& file :
             std::filesystem::recursive_directory_iterator(testing::project_file(folder))) {
            // That code names packages of Go and Java.
            if (file.is_directory() || file.path().stem().string().starts_with("crash")) continue;
            // Those files name features, such as "request.get".
            if (file.path().stem() == "feature_watch") continue;
            std::ifstream source(file.path());
            for (std::string line; std::getline(source, line);) {
                if (!line.contains('"') || line.contains("ww_")) continue;
                if (std::smatch found; std::regex_search(line, found, whole)) ids.insert(found[1]);
                if (std::smatch found; std::regex_search(line, found, of_recovery))
                    ids.insert("recovery." + found.str(1));
            }
        }
    ids.erase("recovery.");
    for (const char* id : {"void.lost_disks", "just_with.", "recovery.backoff", "recovery.turns",
                           "recovery.lost_disk"})
        EXPECT_TRUE(ids.contains(id)) << id;
    for (const std::string& id : ids) EXPECT_TRUE(is_explained(id)) << id;
}

TEST(Explain, KnowsEveryVerdictAndExitCode) {
    for (const int code : {0, 1, 2, 3, 4, 5, 6, 7, 8, 70, 130}) {
        const std::string name = name_of(static_cast<scenarios::Verdict>(code));
        EXPECT_TRUE(result_of(explain_command, {std::to_string(code)}).out.contains(name)) << code;
        EXPECT_TRUE(
            result_of(explain_command, {name}).out.contains(fmt::format("exit code {}\n", code)))
            << name;
    }
}

TEST(Explain, BeginsWithTheTermInAnySpelling) {
    const std::pair<const char*, const char*> cases[] = {{"adapter", "adapter"},
                                                         {"campaign", "campaign"},
                                                         {"Checks", "check"},
                                                         {"events", "event"},
                                                         {"searches", "search"},
                                                         {"properties", "property"},
                                                         {"false-alarms", "false alarm"},
                                                         {"ids", "ID"},
                                                         {"swarm", "swarm"}};
    for (const auto& [typed, term] : cases) {
        const std::string out = result_of(explain_command, {typed}).out;
        EXPECT_TRUE(out.starts_with(fmt::format("{}: a term\n", term))) << typed << ": " << out;
    }
    EXPECT_TRUE(is_explained("adapter", "a check"));
}

// An adapter's option or a scenario keyword of the same name doesn't count as a definition.
TEST(Explain, DefinesTheTechnicalTermsOfTheOutput) {
    const char* const words =
        "refused,timeout,closing,closing1.1,lease,term,commit index,match index,quorum,"
        "ReadIndex,pre-vote,check-quorum,joint consensus,snapshot,compaction,no-op,"
        "session,heartbeat,leader election,log replication,membership change,"
        "leadership transfer,AppendEntries,durable,fsync,torn write,corruption,"
        "administrator,deterministic simulation,fault injection,fuzzing,"
        "property-based testing,invariant,safety,safety property,liveness,severity,"
        "pre-existing,inconclusive,sans-I/O,quorum-loss recovery,end-to-end test,template,"
        "replay page,base";
    for (const std::string& word : split_at_each(words, ',')) {
        const std::vector<GlossaryEntry> entries = entries_for(word);
        EXPECT_TRUE(!entries.empty() && entries.front().kind == "a term") << word;
    }
}

TEST(Explain, FindsATermByItsAlias) {
    const std::pair<const char*, const char*> cases[] = {
        {"gravity", "severity"},
        {"rule", "invariant"},
        {"old", "pre-existing"},
        {"unattributed", "inconclusive"},
        {"forced cluster", "quorum-loss recovery"}};
    for (const auto& [alias, term] : cases)
        EXPECT_EQ(entries_for(alias).at(0).meaning, entries_for(term).at(0).meaning) << alias;
}

// A cell with a stray | or without backticks would lose a word or its text.
TEST(Explain, HasATextForEveryWord) {
    for (const GlossaryEntry& entry : glossary())
        EXPECT_TRUE(entry.meaning.ends_with('.') || !entry.page.empty()) << entry.word;
}

TEST(Explain, SuggestsWordsForATypo) {
    const std::pair<const char*, const char*> cases[] = {
        {"durability.at_electon", "mean 'durability.at_election'"},
        {"stale raed", "mean 'stale read'"},
        {"backoff", "mean 'recovery.backoff'"},
        {"out/failures/x", "replay FOLDER --explain"},
        {"9", "lists all words"},
        {"", "lists all words"}};
    for (const auto& [word, hint] : cases) {
        const CommandResult result = result_of(explain_command, {word});
        EXPECT_EQ(result.code, 2) << word;
        EXPECT_TRUE(result.err.contains(hint)) << result.err;
    }
}

}  // namespace
}  // namespace whitewater::tools::explain_test
