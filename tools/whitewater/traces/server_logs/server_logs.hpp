// The events that the servers of any Raft logged, as tools/docs/histories.md describes them.
#pragma once

#include <cstdint>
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

// The logs of one cluster. Only events of the same server are in order.
struct ServerLogs {
    std::vector<std::string> files;
    std::vector<LoggedServer> servers;
    std::vector<ServerEvent> events;
};

// Returns true if the text begins like a server log, or if it is blank.
bool is_server_log(std::string_view text);

// Adds the events of a file to `logs`. Returns the first mistake, or nullopt. Ignores a last line
// that was cut off.
std::optional<Diagnostic> add_server_log(std::string_view text, const std::string& file,
                                         ServerLogs& logs);

}  // namespace whitewater::tools
