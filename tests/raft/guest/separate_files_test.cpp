// Tests which saves a crash can take from a server whose saves go to separate files.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <set>
#include <sstream>

#include "raft/guest/harness/guest.hpp"
#include "scenarios/run/run.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::scenarios::separate_files_test {
namespace {

using guest_tests::Script;
using Strings = std::set<std::string>;

void run_scripted(Script& script, std::uint64_t needs, std::uint64_t seed,
                  const std::string& steps) {
    ww_raft raft = guest_tests::adapter_for(script);
    raft.needs = needs;
    raft::guest::Adapter adapter(raft);
    RunOptions options;
    options.seed = seed;
    options.consensus = [&adapter](const raft::Settings& settings) {
        return std::make_unique<raft::guest::Guest>(adapter, settings);
    };
    for (const Finding& finding :
         run(parse("nodes 1\nliveness off\n" + steps, "files.scenario").value(), options).findings)
        EXPECT_NE(finding.verdict, Verdict::safety) << finding.sentence;
}

// Saves these parts, separated by spaces, with the IDs 1, 2, and so on. A `!` makes one block.
// Returns the last term.
std::uint64_t save_parts(ww_harness& harness, const std::string& parts) {
    std::uint64_t id = 0;
    std::uint64_t term = 1;
    std::istringstream words(parts);
    for (std::string word; words >> word;) {
        const ww_entry entry{1, WW_NOOP, 0, {}};
        const ww_key key{{"k", 1}, {"v", 1}};
        if (word.contains("term")) ++term;
        ww_save save{};
        save.struct_size = sizeof save;
        save.term = term;
        save.id = word.ends_with('!') ? 0 : ++id;
        save.first_index = save.entry_count = word.contains("log") ? 1 : 0;
        save.entries = &entry;
        save.key_count = word.contains("key") ? 1 : 0;
        save.keys = &key;
        harness.save(&harness, &save);
    }
    return term;
}

// Returns all that n1's disk holds after a crash at any moment of these saves.
Strings survivors_of(const std::string& parts, std::uint64_t needs = 0) {
    Strings found;
    Script script;
    script.start = [&](ww_harness& harness, const ww_start& from) {
        script.status.term = std::max<std::uint64_t>(from.term, 1);
        if (from.incarnation == 1) Script::save(harness, 0, 1);
        if (from.incarnation == 2) script.status.term = save_parts(harness, parts);
        if (from.incarnation == 3)
            found.insert(std::string(from.entry_count > 0 ? "L" : "") + (from.term > 1 ? "T" : "") +
                         (from.key_count > 0 ? "K" : ""));
    };
    for (std::uint64_t seed = 1; seed <= 150; ++seed)
        run_scripted(script, needs, seed,
                     fmt::format("wait 1s\ncrash n1\nrestart n1\nwait {}us\n"
                                 "crash n1 prefix\nrestart n1\nwait 1s\n",
                                 seed * 70));
    return found;
}

TEST(SeparateFiles, ASaveVouchesOnlyForItsOwnParts) {
    EXPECT_EQ(survivors_of("log term!"), (Strings{"", "L", "T", "LT"}));
    EXPECT_EQ(survivors_of("term log!"), (Strings{"", "L", "T", "LT"}));
    EXPECT_EQ(survivors_of("key log"), (Strings{"", "L", "K", "LK"}));
}

TEST(SeparateFiles, SavesThatShareAPartStayInOrder) {
    EXPECT_EQ(survivors_of("log log+key!"), (Strings{"", "L", "LK"}));
}

TEST(SeparateFiles, NothingOvertakesASaveThatBlocks) {
    EXPECT_EQ(survivors_of("log! key"), (Strings{"", "L", "LK"}));
}

TEST(SeparateFiles, OneLogKeepsAllSavesInOrder) {
    EXPECT_EQ(survivors_of("log term!", WW_NEEDS_ONE_LOG), (Strings{"", "L", "LT"}));
}

TEST(SeparateFiles, ASaveThatHasOvertakenIsReportedAloneAndThenWithTheOthers) {
    Strings orders;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        std::string order;
        Script script;
        script.start = [&script](ww_harness& harness, const ww_start&) {
            script.status.term = save_parts(harness, "term+log key");
        };
        script.step = [&order](ww_harness&, const ww_event& event) {
            if (event.kind == WW_SAVED)
                order += fmt::format("{}{} ", event.id, event.peer ? "*" : "");
        };
        run_scripted(script, 0, seed, "wait 1s\n");
        orders.insert(order);
    }
    EXPECT_EQ(orders, (Strings{"1 2 ", "2* 2 "}));
}

}  // namespace
}  // namespace whitewater::scenarios::separate_files_test
