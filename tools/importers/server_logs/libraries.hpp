// Reads what etcd's raft, hashicorp/raft, raft-rs, and KRaft log by themselves.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "tools/importers/server_logs/log_file.hpp"

namespace whitewater::tools {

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

}  // namespace whitewater::tools
