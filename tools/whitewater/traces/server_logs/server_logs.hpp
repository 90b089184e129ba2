// The events that the servers of any Raft logged, as tools/docs/histories.md describes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/types.hpp"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// One line of a log. Fields that the line doesn't have are 0 or nullopt.
struct ServerEvent {
    enum class Kind : std::uint8_t {
        start,       // the process started
        other_role,  // the server is a follower, candidate, or anything else but leader
        leader,
        vote,
        append,
        truncate,
        commit,
        apply,
        snapshot
    };

    Kind kind{};
    bool is_durable = false;      // of a vote: a restart must not forget it
    bool follows_gap = false;     // the event before it, of the same server, may be missing
    std::uint32_t server = 0;     // position in ServerLogs::servers
    std::uint32_t candidate = 0;  // of a vote: likewise
    std::uint32_t file = 0;       // position in ServerLogs::files
    int line = 0;
    raft::Term term;                     // of the server at that time
    raft::EntryId entry;                 // its term is 0 if unknown
    std::optional<std::uint64_t> data;   // hash of the entry's data
    std::optional<std::uint64_t> state;  // hash of the state after the entry
};

struct LoggedServer {
    std::string name;
    std::optional<std::uint32_t> file;  // with its events; nullopt if it occurs only in votes
};

// How often the reader ignored something, and where it first did.
struct IgnoredInLogs {
    std::uint64_t count = 0;
    std::uint32_t file = 0;
    int line = 0;
    std::string name;       // of a field or an event, or `damaged_lines`; empty for other lines
    std::string what{};     // of a doubt: for example, `the unknown event "comit"`
    bool is_field = false;  // otherwise, a whole line
};

// The name of lines that look like events, but can't be read.
inline constexpr std::string_view damaged_lines = "damaged-lines";

// The limit of one file.
inline constexpr std::size_t most_log_lines = 20'000'000;

// The logs of one cluster. Only events of the same server are in order.
struct ServerLogs {
    std::vector<std::string> files;
    std::vector<LoggedServer> servers;
    std::vector<ServerEvent> events;
    std::map<std::string, std::uint32_t> positions;  // in `servers`, by name
    IgnoredInLogs lines;                             // that are neither blank nor events
    IgnoredInLogs fields;                            // of events
    std::vector<IgnoredInLogs> doubts;   // the first few of those that could change the verdict
    std::vector<IgnoredInLogs> excuses;  // likewise, of those that could explain a violation
    std::map<std::string, std::string> groups;  // the first value of each field such as "group"
};

// Returns true if the text is blank, or if it has a known event and is neither a history nor a
// trace.
bool is_server_log(std::string_view text);

// Adds the events of a file to `logs`. Returns the first mistake, or nullopt. The names in `ignore`
// cause no doubts, and neither does a last line that was cut off.
std::optional<Diagnostic> add_server_log(std::string_view text, const std::string& file,
                                         ServerLogs& logs,
                                         const std::vector<std::string>& ignore = {});

}  // namespace whitewater::tools
