// cluster.yaml: its settings, and the places of its mistakes.
#include "tools/server/config.hpp"

#include <gtest/gtest.h>

#include "tests/support/project_file.hpp"
#include "tools/server/snapshot_schedule.hpp"

namespace whitewater::server {
namespace {

const std::string smallest = "name: a\nservers:\n  - {id: 1, client: 'h:1', peer: 'h:2'}\n";

std::string error_in(const std::string& text) {
    const Result<Config> config = parse_config(text, "c.yaml");
    if (config) return "none";
    const Diagnostic& first = config.errors().front();
    return fmt::format("{}:{} {}", first.place.line, first.place.column, first.message);
}

TEST(Config, HasTheSettingsAndDefaultsOfTheManual) {
    const std::string page = testing::read_project_file("tools/docs/server.md");
    const std::size_t begin = page.find("```yaml\n") + 8;
    const Result<Config> read =
        parse_config(page.substr(begin, page.find("```", begin) - begin), "/etc/cluster.yaml");
    ASSERT_TRUE(read) << to_text(read.errors().front());
    const Config& shown = read.value();
    const auto defaults_of = [](const Config& c) {
        return std::tuple(c.election, c.heartbeat, c.request_timeout, c.snapshot_every,
                          c.max_request, c.max_store, c.journal);
    };
    EXPECT_TRUE(defaults_of(shown) == defaults_of(Config()));
    EXPECT_EQ(shown[node(1)].data, "/var/lib/whitewater");
    EXPECT_EQ(shown[node(3)].data, "/etc/n3");
    EXPECT_EQ(to_text(shown[node(3)].peer), "[fd00::3]:2380");
    EXPECT_EQ(shown.peer_tls.value().authority, "/etc/ca.pem");
}

TEST(Config, NamesTheLineAndColumnOfEachMistake) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"heartbeet: 5ms", "4:1 unknown setting 'heartbeet'; did you mean 'heartbeat'?"},
        {"heartbeat: 400ms", "4:12 the heartbeat, 400ms, must be at most half"},
        {"heartbeat: 0s", "4:12 expected at least 1ms"},
        {"heartbeat:", "4:1 'heartbeat' needs a value"},
        {"heartbeat: [1]", "4:12 expected a single value"},
        {"election: 1s", "4:11 expected a range"},
        {"election: 2s..1s", "4:11 the first timeout must be shorter"},
        {"snapshot-every: 0", "4:17 expected at least 1"},
        {"max-request: 5MiB", "4:14 expected a size from 1KiB to 4MiB"},
        {"name: b", "4:1 'name' is set twice"},
        {"peer-tls: {certificate: a, key: b}", "4:11 the setting 'authority' is missing"},
        {"  - {id: 3, client: 'h:3', peer: 'h:4'}", "4:10 servers are numbered in their order"},
        {"  - {id: 2, client: 'h:3', peer: 'h:1'}", "4:34 this address is used twice"},
        {"  - {id: 2, client: 'h:99999', peer: 'h:4'}", "4:21 expected a host and a port"},
        {"a: b: c", "4:5 this is not valid YAML"}};
    for (const auto& [line, error] : cases)
        EXPECT_EQ(error_in(smallest + line + "\n").substr(0, error.size()), error);
    EXPECT_EQ(error_in(smallest), "none");
    EXPECT_EQ(error_in("").substr(0, 26), "1:1 expected 'name: value'");
}

std::uint64_t entries_until_due(NodeId server, std::uint64_t entry_size, std::uint64_t store_size) {
    Config config;
    config.servers.resize(2);
    config.snapshot_every = 100;
    SnapshotSchedule schedule(config, server);
    std::uint64_t entries = 0;
    for (; !schedule.is_due(store_size); ++entries) schedule.applied(entry_size);
    return entries;
}

TEST(SnapshotSchedule, DependsOnTheServerTheLogAndTheStore) {
    constexpr std::uint64_t megabyte = 1U << 20U;
    EXPECT_EQ(entries_until_due(node(1), 10, megabyte), 100U);
    EXPECT_EQ(entries_until_due(node(2), 10, megabyte), 125U);
    EXPECT_EQ(entries_until_due(node(1), megabyte, megabyte), 64U);
    EXPECT_EQ(entries_until_due(node(1), megabyte, 200 * megabyte), 400U);
}

}  // namespace
}  // namespace whitewater::server
