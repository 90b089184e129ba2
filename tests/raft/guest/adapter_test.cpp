// Tests what an Adapter asks the functions of a ww_raft.
#include "raft/guest/adapter.hpp"

#include <gtest/gtest.h>

#include <tuple>

namespace whitewater::raft::guest::adapter_test {
namespace {

int asked = 0;

// Returns an entry with the number of servers in it.
ww_entry entry_for(const ww_member*, std::uint32_t count) {
    ++asked;
    static std::uint8_t data;
    data = static_cast<std::uint8_t>(count);
    return {1, WW_CONFIGURATION, 0, {&data, 1}};
}

TEST(Adapter, AsksForTheFirstEntryOncePerCluster) {
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.bootstrap_entry = entry_for;
    Adapter adapter(raft);
    const auto servers_in_entry = [&](const std::vector<ww_member>& members) {
        return int{*static_cast<const std::uint8_t*>(adapter.first_entry(members)->data.data)};
    };
    asked = 0;
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}}), 3);
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}}), 3);
    EXPECT_EQ(asked, 1);
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 1}}), 5);
    EXPECT_EQ(asked, 2);
}

ww_raft usable() {
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = "mine";
    raft.start = [](ww_harness*, const ww_start*) -> void* { return nullptr; };
    raft.step = [](void*, const ww_event*) {};
    raft.status = [](void*, ww_status*) {};
    raft.crash = [](void*) {};
    return raft;
}

// `words` is empty if the adapter is right.
void expect_problem(const ww_raft& raft, const std::string& words) {
    const std::string problem = Adapter::problem_with(&raft);
    EXPECT_EQ(problem.empty(), words.empty()) << problem;
    EXPECT_TRUE(problem.contains(words)) << problem;
}

TEST(Adapter, MayDeclareOnlyOneThingAboutASwitch) {
    const std::pair<std::uint64_t, const char*> cases[] = {
        {WW_ALWAYS_PRE_VOTE | WW_NEVER_CHECK_QUORUM, ""},
        {WW_ALWAYS_PRE_VOTE | WW_NEVER_PRE_VOTE, "only one of WW_SUPPORTS_PRE_VOTE"},
        {WW_SUPPORTS_CHECK_QUORUM | WW_NEVER_CHECK_QUORUM, "WW_NEVER_CHECK_QUORUM"}};
    for (const auto& [supports, words] : cases) {
        ww_raft raft = usable();
        raft.supports = supports;
        expect_problem(raft, words);
    }
}

TEST(Adapter, NeedsQuorumsThatMeet) {
    const std::pair<std::vector<ww_quorum>, const char*> cases[] = {
        {{{4, 3, 2}, {2, 2, 1}}, ""},
        {{{4, 5, 2}}, "between 1 and the number of voters"},
        {{{4, 4, 0}}, "between 1 and the number of voters"},
        {{{4, 2, 3}}, "two candidates"},
        {{{5, 3, 2}}, "without a committed entry"},
        {{{4, 3, 2}, {4, 3, 3}}, "declared twice"}};
    for (const auto& [quorums, words] : cases) {
        ww_raft raft = usable();
        raft.quorums = quorums.data();
        raft.quorum_count = static_cast<std::uint32_t>(quorums.size());
        expect_problem(raft, words);
    }
}

TEST(Adapter, NeedsDistinctWordsForItsOptions) {
    const std::pair<std::vector<ww_option>, const char*> cases[] = {
        {{{"log.Size", "1  2-3"}, {"a_b", "on"}}, ""},
        {{{"a b", "on"}}, "the name of the option 'a b'"},
        {{{nullptr, "on"}}, "the name of the option ''"},
        {{{"a", nullptr}}, "has no values"},
        {{{"a", "on,off"}}, "the value 'on,off'"},
        {{{"a", "on off on"}}, "the value 'on' twice"},
        {{{"a", "on"}, {"a", "off"}}, "two options are called 'a'"}};
    for (const auto& [options, words] : cases) {
        ww_raft raft = usable();
        raft.options = options.data();
        raft.option_count = static_cast<std::uint32_t>(options.size());
        expect_problem(raft, words);
        raft.struct_size = offsetof(ww_raft, obeys);  // version 1 ends here
        expect_problem(raft, "");
    }
}

TEST(Adapter, DeclaresDamageOnlyTogetherWithFiles) {
    ww_raft raft = usable();
    raft.supports = WW_SUPPORTS_FILE_FAULTS;
    expect_problem(raft, "WW_SUPPORTS_FILE_FAULTS needs WW_SUPPORTS_FILES");
    raft.supports |= WW_SUPPORTS_FILES;
    expect_problem(raft, "");
    for (const auto files :
         {&ww_raft::checked_log, &ww_raft::checked_meta, &ww_raft::checked_snapshot}) {
        raft = usable();
        raft.*files = "data/*";
        expect_problem(raft, "the checked files of ww_raft need WW_SUPPORTS_FILES");
        raft.supports = WW_SUPPORTS_FILES;
        expect_problem(raft, "");
    }
}

TEST(Adapter, NamesAnOptionOnlyIfThatAndItsFeatureExist) {
    const std::tuple<const char* ww_raft::*, std::string, const char*> cases[] = {
        {&ww_raft::files_option, "files_option", "WW_SUPPORTS_FILES"},
        {&ww_raft::rot_option, "rot_option", "checked_log, checked_meta, or checked_snapshot"},
        {&ww_raft::save_errors_option, "save_errors_option", "WW_SUPPORTS_SAVE_ERRORS"}};
    const ww_option option{"extra", "off on"};
    for (const auto& [field, name, feature] : cases) {
        ww_raft raft = usable();
        raft.options = &option;
        raft.option_count = 1;
        raft.*field = "extra";
        expect_problem(raft, "ww_raft." + name + " needs " + feature);
        raft.supports = WW_SUPPORTS_FILES | WW_SUPPORTS_SAVE_ERRORS;
        raft.checked_log = "log";
        expect_problem(raft, "");
        raft.*field = "other";
        expect_problem(raft, "ww_raft." + name + " is 'other', which is no option");
    }
}

TEST(Adapter, GetsErrorsOfSavesOnlyWithItsOptionAndWithoutFiles) {
    const ww_option options[] = {{"errors", "off on"}, {"store", "save files"}};
    ww_raft raft = usable();
    EXPECT_FALSE(Adapter(raft).gets_save_errors({}));
    raft.supports = WW_SUPPORTS_SAVE_ERRORS;
    EXPECT_TRUE(Adapter(raft).gets_save_errors({}));
    raft.supports |= WW_SUPPORTS_FILES;
    raft.options = options;
    raft.option_count = 2;
    raft.save_errors_option = "errors";
    raft.files_option = "store";
    const Adapter adapter(raft);
    EXPECT_FALSE(adapter.gets_save_errors({}));
    EXPECT_FALSE(adapter.gets_save_errors({"off", "save"}));
    EXPECT_TRUE(adapter.gets_save_errors({"on", "save"}));
    EXPECT_FALSE(adapter.gets_save_errors({"on", "files"}));
}

}  // namespace
}  // namespace whitewater::raft::guest::adapter_test
