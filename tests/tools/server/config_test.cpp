// cluster.yaml: its settings, and the places of its mistakes.
#include "tools/server/config/config.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "tests/support/project_file.hpp"
#include "tests/tools/server/scratch_folder.hpp"
#include "tools/server/member.hpp"

namespace whitewater::server::config_test {
namespace {

const std::string smallest = "name: a\nservers:\n  - {id: 1, client: 'h:1', peer: 'h:2'}\n";

std::string error_in(const std::string& text) {
    const Result<Config> config = parse_config(text, "c.yaml");
    if (config) return "none";
    const Diagnostic& first = config.errors().front();
    return fmt::format("{}:{} {}", first.place.line, first.place.column, first.message);
}

TEST(Config, HasTheSettingsAndDefaultsOfTheReadme) {
    const std::string page = testing::read_project_file("tools/server/README.md");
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
        {"max-store: 2GB", "4:12 expected a size from 1KiB to 1024MiB"},
        {"max-store: 1,5GB", "4:12 '1,5GB' is not a size"},
        {"max-store: 99999999999TiB", "4:12 '99999999999TiB' is too large"},
        {"heartbeat: 5 0ms", "4:12 '5 0ms' is not a duration"},
        {"heartbeat:\njournal: off", "4:1 'heartbeat' needs a value"},
        {"  - {id: 2, client: ~, peer: 'h:4'}", "4:13 'client' needs a value"},
        {"  - {id: 2, client: 'https://h:3', peer: 'h:4'}", "4:21 https:// needs the setting"},
        {"  - {id: 2, client: 'http://h:3', peer: 'h:4'}\nclient-tls: {certificate: a, key: b}",
         "4:21 'client-tls' is set, so write https://"},
        {"  - {id: 2, client: 'http://h:1/', peer: 'h:4'}", "4:21 this address is used twice"},
        {"  - {data: ~, id: 2}", "4:6 'data' needs a value; in YAML, ~ alone is null"},
        {"  - {data: $HOME/x, id: 2}", "4:12 variables aren't replaced"},
        {"  - {data: “x”, id: 2}", "4:12 expected a path; this line has smart quotes"},
        {"a: b: c", "4:5 this is not valid YAML"}};
    for (const auto& [line, error] : cases)
        EXPECT_EQ(error_in(smallest + line + "\n").substr(0, error.size()), error);
    EXPECT_EQ(error_in(smallest), "none");
    EXPECT_EQ(error_in("").substr(0, 26), "1:1 expected 'name: value'");
}

Config read(const std::string& text, const std::string& file = "c.yaml") {
    const Result<Config> config = parse_config(text, file);
    if (!config) throw std::runtime_error(to_text(config.errors().front()));
    return config.value();
}

TEST(Config, TakesTheUsualSpellingsOfQuantities) {
    const std::vector<std::pair<std::string, std::uint64_t>> sizes{
        {"1GiB", 1U << 30U},    {"1 Gi", 1U << 30U}, {"0.5gib", 1U << 29U}, {"1GB", 1'000'000'000},
        {"64 MB", 64'000'000},  {"64M", 64'000'000}, {"1.5kB", 1'500},      {"2 KiB", 2'048},
        {"1048576", 1U << 20U}, {"2048B", 2'048},    {"~", 256U << 20U},    {"null", 256U << 20U}};
    for (const auto& [text, bytes] : sizes)
        EXPECT_EQ(read(fmt::format("{}max-store: {}\n", smallest, text)).max_store, bytes) << text;
    const Config config =
        read(smallest + "election: 300 ms .. 2 s\nrequest-timeout: 1.5m\nsnapshot-every: 10_000");
    EXPECT_TRUE(config.election == (Range<Duration>{milliseconds(300), seconds(2)}));
    EXPECT_EQ(config.request_timeout, seconds(90));
    EXPECT_EQ(config.snapshot_every, 10'000U);
}

TEST(Config, TakesTheUsualWordsForOnAndOff) {
    for (const char* word : {"off", "false", "False", "no", "none", "0", "null", "~"}) {
        const Config config = read(
            fmt::format("{0}  - {{id: 2, client: 'h:3', peer: 'h:4', metrics: {1}}}\njournal: {1}\n"
                        "client-tls: {1}\npeer-tls: {1}",
                        smallest, word));
        EXPECT_FALSE(config.journal || config.client_tls || config.peer_tls) << word;
        EXPECT_FALSE(config[node(2)].metrics) << word;
    }
    for (const char* word : {"on", "true", "YES"})
        EXPECT_EQ(read(smallest + "journal: " + word).journal, 64U << 20U);
}

TEST(Config, TakesUrls) {
    const Config config = read(smallest +
                               "  - id: 2\n    client: https://[::1]:3/\n    peer: HTTP://h:4\n"
                               "    metrics: http://h:5/metrics\n"
                               "client-tls: {certificate: a, key: b}");
    EXPECT_EQ(config[node(2)].client, (Address{"::1", 3}));
    EXPECT_EQ(config[node(2)].peer, (Address{"h", 4}));
    EXPECT_EQ(config[node(2)].metrics, (Address{"h", 5}));
}

TEST(Config, FindsTheHomeFolderUnlessTheDataIsInAFolderCalledTilde) {
    const ScratchFolder folder;
    const std::string text = smallest + "  - {id: 2, client: 'h:3', peer: 'h:4', data: ~/data}";
    setenv("HOME", "/home/someone", 1);
    EXPECT_EQ(read(text, folder.path() / "c.yaml")[node(2)].data, "/home/someone/data");
    create_directories(folder.path() / "~/data");
    EXPECT_EQ(read(text, folder.path() / "c.yaml")[node(2)].data, folder.path() / "~/data");
}

TEST(Config, ReadsWhatEditorsSaveOrNamesTheCause) {
    const std::string text = smallest + "journal: ~\nheartbeat: 7ms\n";
    std::string windows = "\xEF\xBB\xBF";
    std::string wide = "\xFF\xFE";
    std::string old_mac;
    for (const char letter : text) {
        windows += letter == '\n' ? "\r\n" : std::string(1, letter);
        wide += {letter, '\0'};
        old_mac += letter == '\n' ? '\r' : letter;
    }
    const ScratchFolder folder;
    const std::string file = folder.path() / "c.yaml";
    for (const std::string& saved : {windows, wide, old_mac}) {
        std::ofstream(file) << saved;
        const Result<Config> config = load_config(file);
        ASSERT_TRUE(config) << to_text(config.errors().front());
        EXPECT_EQ(config.value().heartbeat, milliseconds(7));
    }
    EXPECT_TRUE(error_in(smallest + "# caf\xE9\n").starts_with("4:0 this file is not UTF-8 text"));
    for (const auto& [line, cause] : {std::pair{"\t- {id: 2}", "a tab"},
                                      {"heartbeat: “5ms”", "smart quotes"},
                                      {"\u00A0\u00A0- {id: 2}", "no-break space"},
                                      {"heartbeat:\u00A05ms", "no-break space"}})
        EXPECT_TRUE(error_in(smallest + line + "\n").contains(cause)) << line;
    EXPECT_TRUE(
        error_in("name:\u00A0a\nservers: []\n").contains("the line before has a no-break space"));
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
}  // namespace whitewater::server::config_test
