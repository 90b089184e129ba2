// Numbers servers and groups, and marks the events before which others may be missing.
#include "tools/importers/server_logs/log_file.hpp"

#include <algorithm>

namespace whitewater::importers {

namespace {

// Returns "n1" for "1", and other names as they are. Loggers write the same ID as 1 and as "1", and
// both must mean one server.
std::string canonical_server_name(const std::string& name) {
    return name.find_first_not_of("0123456789") == std::string::npos ? "n" + name : name;
}

}  // namespace

std::uint32_t ServerLogFile::server_named(const std::string& name) {
    const auto [found, is_new] = logs.positions.try_emplace(
        canonical_server_name(name), static_cast<std::uint32_t>(logs.servers.size()));
    if (is_new) logs.servers.push_back({name, std::nullopt});
    return found->second;
}

std::uint32_t ServerLogFile::group_named(const std::string& name) {
    if (name.empty() || may_ignore("group")) return 0;
    return logs.groups.try_emplace(name, static_cast<std::uint32_t>(logs.groups.size() + 1))
        .first->second;
}

ServerEvent* ServerLogFile::before(const ServerEvent& event) {
    const auto span = spans_.find({event.server, event.group});
    return span == spans_.end() ? nullptr : &logs.events[span->second.second];
}

bool ServerLogFile::may_have_truncated_term(const ServerEvent& event) const {
    return may_be_cut_off && event.term.value > 0 &&
           event.term.value <= (highest_term_.value + 1) / 10;
}

void ServerLogFile::add(ServerEvent event) {
    event.file = static_cast<std::uint32_t>(logs.files.size() - 1);
    event.line = line;
    highest_term_ = std::max(highest_term_, event.term);
    if (!event.is_out_of_order) {
        logs.servers[event.server].file = event.file;
        event.follows_gap |= std::exchange(last_line_[event.server], line) <= last_gap_;
        auto& [first_term, last_event] = spans_[{event.server, event.group}];
        if (first_term == raft::Term{}) first_term = event.term;
        last_event = logs.events.size();
    }
    logs.events.push_back(event);
}

void ServerLogFile::add_gap(const std::string& server) {
    if (server.empty())
        last_gap_ = line;
    else if (const auto found = logs.positions.find(canonical_server_name(server));
             found != logs.positions.end())
        last_line_.erase(found->second);
}

IgnoredInLogs ServerLogFile::this_line(std::string_view name, std::string what) const {
    return {1, static_cast<std::uint32_t>(logs.files.size() - 1), line, std::string(name),
            std::move(what)};
}

IgnoredInLogs ServerLogFile::this_field(std::string_view name, std::string what) const {
    IgnoredInLogs field = this_line(name, std::move(what));
    field.is_field = true;
    return field;
}

bool ServerLogFile::may_ignore(std::string_view name) const {
    return std::ranges::contains(options.ignore, name);
}

bool ServerLogFile::note(IgnoredInLogs ignored, std::vector<IgnoredInLogs>& list) const {
    constexpr std::size_t most_doubts = 20;
    if (may_ignore(ignored.name)) return false;
    const auto is_same = [&](const IgnoredInLogs& noted) { return noted.name == ignored.name; };
    if (const auto same = std::ranges::find_if(list, is_same); same != list.end())
        ++same->count;
    else if (list.size() < most_doubts)
        list.push_back(std::move(ignored));
    return true;
}

void ServerLogFile::doubt_damage() {
    if (!may_be_cut_off && last_gap_ != line &&
        doubt(this_line(damaged_lines, "what may be a corrupt event")))
        add_gap();
}

// Compares the file with the earlier ones, after its last line. Rotated files of a server follow
// each other, such as terms 1 to 4 and 4 to 9. But files with terms 1 to 4 and 1 to 9 may be from
// two runs, which have their own leaders, so a violation may be a false alarm. Also notes if only
// some events name a Raft group.
void ServerLogFile::finish() {
    for (const auto& [server, span] : spans_) {
        const auto& [first_term, last_event] = span;
        const ServerEvent& last = logs.events[last_event];
        // this_line() reports the current line, so point it at the server's last event.
        line = last.line;
        if (last.group == 0 && last.kind != ServerEvent::Kind::start &&
            !logs.first_line_without_group)
            logs.first_line_without_group =
                this_line("no-group", "an event without a group, although others have one");
        for (const auto& [from, to] : logs.term_ranges_of_files[server])
            if (first_term < to && from < last.term)
                note_false_alarm_risk(
                    this_line("several-runs",
                              "terms that this server also has in another file, so these may be "
                              "several runs"));
        logs.term_ranges_of_files[server].emplace_back(first_term, last.term);
    }
    // An event without a group isn't compared with those of any group, which could hide a
    // violation.
    if (logs.first_line_without_group && !logs.groups.empty())
        doubt(*logs.first_line_without_group);
}

}  // namespace whitewater::importers
