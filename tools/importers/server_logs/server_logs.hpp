// The events that the servers of any Raft logged, as tools/docs/histories.md describes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "kv/linearizability/readers/field_finder.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/result.hpp"

namespace whitewater::importers {

// One line of a log. Fields that the line doesn't have are 0 or nullopt.
struct ServerEvent {
    enum class Kind : std::uint8_t {
        start,       // the process started
        presence,    // the server logged something, but not its term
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
    bool is_durable = false;       // of a vote: a restart must not forget it
    bool follows_gap = false;      // the event before it, of the same server, may be missing
    bool is_out_of_order = false;  // of a leader: we know only that it led this term at some time
    std::uint32_t group = 0;       // a value of ServerLogs::groups, or 0 if the line names none
    std::uint32_t server = 0;      // position in ServerLogs::servers
    std::uint32_t candidate = 0;   // of a vote: who got it, as a position like `server`
    std::uint32_t file = 0;        // position in ServerLogs::files
    int line = 0;
    raft::Term term;                     // of the server at that time
    raft::EntryId entry;                 // its term is 0 if unknown
    std::optional<std::uint64_t> data;   // hash of the entry's data
    std::optional<std::uint64_t> state;  // hash of the state after the entry
};

struct LoggedServer {
    std::string name;
    std::optional<std::uint32_t> file;  // the last file with its events; nullopt if it has none
};

// How often the reader ignored something, and where it first did.
struct IgnoredInLogs {
    std::uint64_t count = 0;
    std::uint32_t file = 0;
    int line = 0;
    std::string name;       // of a field or an event, or `damaged_lines`; empty for other lines
    std::string what{};     // for messages, such as `the unknown event "comit"`
    bool is_field = false;  // otherwise, a whole line
    bool may_name_group = false;
};

using ServerInGroup = std::pair<std::uint32_t, std::uint32_t>;

// The values seen so far of a field that we don't know. They show whether it may name a Raft group,
// or hold an entry's data.
struct UnknownFieldValues {
    struct Group {
        std::uint32_t server = 0;  // the first with this value
        bool has_leader = false;
    };

    IgnoredInLogs first;
    bool is_time = false;
    bool is_named_like_group = false;
    bool is_in_start = false;
    bool is_logger_metadata = false;  // true if votes or roles have it, so it is no entry's data
    bool is_shared = false;           // true if two servers have the same value
    bool differs = false;             // true if one entry has two values
    std::map<std::uint64_t, Group> groups{};  // by the hash of the value
    std::map<std::tuple<std::uint32_t, ServerEvent::Kind, raft::EntryId>, std::uint64_t> contents{};
};

// A server's vote, with the unknown flags of its line, such as "granted":false.
struct FlaggedVote {
    raft::Term term;
    std::uint32_t candidate = 0;
    std::set<std::pair<std::string, bool>> flags{};  // its unknown fields that are true or false
};

// The name of lines that look like events, but can't be read.
inline constexpr std::string_view damaged_lines = "damaged-lines";

// The most lines that one file may have.
inline constexpr std::size_t most_log_lines = 20'000'000;

// The logs of one cluster. Only events of the same server in the same file are in order.
struct ServerLogs {
    std::vector<std::string> files;
    std::vector<LoggedServer> servers;
    std::vector<ServerEvent> events;
    std::map<std::string, std::uint32_t> positions;  // in `servers`, by name
    IgnoredInLogs lines;                             // the ignored lines, apart from blank ones
    IgnoredInLogs fields;                            // the ignored fields of events
    std::vector<IgnoredInLogs> doubts;  // the first few ignored things that could hide a violation
    // The first few signs that a violation may be a false alarm.
    std::vector<IgnoredInLogs> false_alarm_risks;
    std::map<std::string, std::uint32_t> groups;  // the number of each Raft group, from 1
    std::set<std::string_view> styles;  // the formats seen, such as "KRaft"; ours isn't listed
    std::uint64_t index_shift = 0;  // 1 if the logs count from 0, because the events count from 1

    // The reader remembers these from one file to the next.
    std::set<std::pair<ServerInGroup, raft::Term>> wins;  // elections that hashicorp/raft logged
    std::map<std::string, UnknownFieldValues, std::less<>> unknown;
    std::map<ServerInGroup, FlaggedVote> votes;  // each server's latest vote
    std::map<ServerInGroup, std::vector<std::pair<raft::Term, raft::Term>>> term_ranges_of_files;
    std::optional<IgnoredInLogs> first_line_without_group;
    std::map<std::uint32_t, std::set<std::string>> first_voters;  // by group
    std::string cluster;  // the first cluster-id that etcd has logged
    bool has_start = false;
    bool has_leader = false;
};

struct LogOptions {
    std::vector<std::string> ignore;  // the values of --ignore
    linearizability::Renamings renamings;
};

// Returns true if the text is blank, or if it seems to have an event and is neither a history nor a
// trace.
bool is_server_log(std::string_view text, const linearizability::Renamings& renamings = {});

// Adds the events of a file to `logs`. Stops at the first mistake. A last line that was cut off
// doesn't keep the logs from passing.
Result<void> add_server_log(std::string_view text, const std::string& name, ServerLogs& logs,
                            const LogOptions& options = {});

}  // namespace whitewater::importers
