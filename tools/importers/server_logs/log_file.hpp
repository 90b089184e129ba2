// Adds the events of one file to the logs of a cluster, whatever the file's style.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::tools {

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

}  // namespace whitewater::tools
