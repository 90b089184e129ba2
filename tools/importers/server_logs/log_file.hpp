// Adds the events of one file to the logs of a cluster, whatever the file's style.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::importers {

class ServerLogFile {
  public:
    ServerLogFile(const std::string& name, ServerLogs& cluster_logs, const LogOptions& log_options)
        : logs(cluster_logs), options(log_options) {
        logs.files.push_back(name);
    }

    // Returns the position of a server or a group, and adds it if it is new.
    std::uint32_t server_named(const std::string& name);
    std::uint32_t group_named(const std::string& name);

    // Returns the latest event in this file of the same server and group, or nullptr.
    ServerEvent* before(const ServerEvent& event);
    // Returns true if the event's term may have lost digits, as in "at term 1" after term 12.
    bool may_have_truncated_term(const ServerEvent& event) const;
    // Adds an event at the current line.
    void add(ServerEvent event);
    // Notes that an event of this server may be missing here or, without one, of any server.
    void add_gap(const std::string& server = "");

    // These describe the current line, or a field of it, for doubt() and note_false_alarm_risk().
    // `name` is the word for --ignore, and `what` is for the message.
    IgnoredInLogs this_line(std::string_view name, std::string what = "") const;
    IgnoredInLogs this_field(std::string_view name, std::string what = "") const;
    bool may_ignore(std::string_view name) const;
    // Notes something unread that could hide a violation, so the logs can't pass. Returns false,
    // and does nothing, if --ignore names it.
    bool doubt(IgnoredInLogs ignored) { return note(std::move(ignored), logs.doubts); }
    // Notes something that could make a violation a false alarm, such as two runs in one file. A
    // violation then makes the verdict undecided.
    void note_false_alarm_risk(IgnoredInLogs ignored) {
        note(std::move(ignored), logs.false_alarm_risks);
    }
    // Notes that the current line is damaged, and may have been an event of any server. Does
    // nothing for a last line that was cut off.
    void doubt_damage();

    // Compares the file with the earlier ones. Call it after the last line.
    void finish();

    ServerLogs& logs;
    const LogOptions& options;
    int line = 0;
    bool may_be_cut_off = false;  // true if the file ends within the current line

  private:
    bool note(IgnoredInLogs ignored, std::vector<IgnoredInLogs>& list) const;

    raft::Term highest_term_;
    int last_gap_ = 0;  // the last line that may be an unread event
    // By server: the line of its last event. Erased if a later event may be missing.
    std::map<std::uint32_t, int> last_line_;
    std::map<ServerInGroup, std::pair<raft::Term, std::size_t>> spans_;  // first term, last event
};

// Decides by their values whether the unknown fields of events could change the verdict.

// A name with a value, such as the r and the 5 of [n1,s1,r5/1].
struct LogTag {
    std::string_view name;
    std::string_view value;
    bool is_named_like_group = false;
};

// Returns true if a field is called as the groups of a store usually are, such as "shard_id".
bool names_group(std::string_view name, std::string_view value);

// Returns the tags of a line, each name once. They point into the line. These count:
// - Anywhere, a name of a group with its value: [region 5], shard-5, or partition=orders.
// - In brackets before the library's message, or right before it, any name with a number: [db5].
// - Right before the message, a word without a digit: [orders]. Its name is "prefix".
std::vector<LogTag> tags_of(std::string_view line);

// Notes the unknown fields of the event that was added last. `fields` alternates between names and
// values.
void note_unknown_fields(const std::vector<linearizability::Datum>& fields, ServerLogFile& file);

// Notes a tag in the line of the event that was added last. It doesn't count as an ignored field.
void note_tag(const LogTag& tag, ServerLogFile& file);

// Reports each unknown field that may be an entry's data or name a Raft group, because it could
// change the verdict. Call it after each file.
void judge_unknown_fields(ServerLogFile& file);

// Reads what etcd's raft, hashicorp/raft, raft-rs, and KRaft log by themselves.

// Returns true if the line has a message of such a library about a role or a vote.
bool is_library_line(std::string_view written);

// Finds the messages anywhere in a line, so the logger and its wrappers don't matter.
class LibraryLineReader {
  public:
    explicit LibraryLineReader(ServerLogFile& file) : file_(file) {}

    // Adds the event in the line. Returns false if the line has no message of these libraries.
    bool take(std::string_view line);
    // Handles the elections whose winner is still unknown, and notes if the lines were in reverse
    // order. Call it after the last line.
    void finish();

  private:
    struct Server {
        std::int64_t time = 0;   // of its latest event
        raft::Term led;          // the latest term that it has led
        int term_decreases = 0;  // how often its term went back
        // Set while it is a candidate. The term is 0 if the line about that has none.
        std::optional<raft::Term> candidacy;
    };

    void take_etcd(ServerEvent event, std::string_view message);
    void take_hashicorp(ServerEvent event);
    void note_second_election_win(const ServerEvent& win);
    bool find_term_of_leader(ServerEvent& event);
    std::string_view renamed_field(std::string_view name) const;
    void add(ServerEvent event);
    void note_fields();
    std::string_view group_of_line() const;
    void note_possible_new_run();
    void note_first_voters(std::string_view list);

    ServerLogFile& file_;
    std::string_view line_;
    std::map<ServerInGroup, Server> servers_;
    // By group and term: the line of each "election won" of hashicorp/raft that no "entering leader
    // state" has followed yet.
    std::multimap<std::pair<std::uint32_t, raft::Term>, int> unmatched_election_wins_;
    std::int64_t time_trend_ = 0;  // steps forward in time minus steps back
    bool is_empty_start_ = false;  // true if the next follower starts without a log
};

// Reads etcd's trace for TLA+, in which each step shows the state of its server.
class EtcdTrace {
  public:
    // Returns true if `event` is a step of etcd's trace, which has the field "nid".
    static bool is_step(const linearizability::Datum& event) {
        return event.find("nid") != nullptr;
    }
    // Adds an event for each change of role, term, log, vote, or commit index since the server's
    // last step. Returns false if the step lacks a field.
    bool take(const linearizability::Datum& step, std::uint32_t group, ServerLogFile& file);

  private:
    struct State {
        std::uint64_t term = 0;
        std::uint64_t commit = 0;
        std::uint64_t last_index = 0;
        std::string vote;
        bool is_leader = false;
    };

    std::map<ServerInGroup, State> states_;
};

}  // namespace whitewater::importers
