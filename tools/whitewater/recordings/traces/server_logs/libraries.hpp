// Reads what etcd's raft, hashicorp/raft, raft-rs, and KRaft log by themselves.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "tools/whitewater/recordings/traces/server_logs/log_file.hpp"

namespace whitewater::tools {

// Returns true if the line has a message of such a library about a role or a vote.
bool is_library_line(std::string_view written);

// Finds the messages anywhere in a line, so the logger and its wrappers don't matter.
class LibraryLines {
  public:
    explicit LibraryLines(LogFile& file) : file_(file) {}

    // Returns true if the line has such a message.
    bool take(std::string_view line);
    // Call it after the last line.
    void finish();

  private:
    struct Server {
        std::int64_t time = 0;   // of its latest event
        raft::Term candidacy;    // 0 unless it is a candidate
        raft::Term led;          // the latest
        int term_decreases = 0;  // how often its term went back
    };

    void take_etcd(ServerEvent event, std::string_view message);
    void take_hashicorp(ServerEvent event);
    void doubt_second_win(const ServerEvent& win);
    bool find_term_of_leader(ServerEvent& event);
    std::string_view renamed_field(std::string_view name) const;
    void add(ServerEvent event);
    void note_fields();
    void excuse_new_run();

    LogFile& file_;
    std::string_view line_;
    std::map<ServerInGroup, Server> servers_;
    // The lines of elections whose winners haven't named themselves yet, by group and term.
    std::multimap<std::pair<std::uint32_t, raft::Term>, int> wins_;
    std::int64_t direction_ = 0;   // how much more often a server's time went forward than back
    bool is_empty_start_ = false;  // true if the next follower starts without a log
};

// Reads etcd's trace for TLA+, in which each step shows the state of its server.
class EtcdTrace {
  public:
    // Returns true if `event` is such a step.
    static bool is_step(const linearizability::Datum& event) {
        return event.find("nid") != nullptr;
    }
    // Adds an event for each change. Returns false if the step lacks a field.
    bool take(const linearizability::Datum& step, std::uint32_t group, LogFile& file);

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
