// Turns the messages of etcd's raft, hashicorp/raft, raft-rs, and KRaft into events.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>

#include "kv/linearizability/readers/times.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/text.hpp"
#include "tools/importers/server_logs/lines.hpp"
#include "tools/importers/server_logs/log_file.hpp"

namespace whitewater::importers {

namespace {

using LogText = std::string_view;

// Returns what follows `mark`, up to one of the characters in `ends`; or "" if there is no mark.
LogText word_after(LogText text, LogText mark, LogText ends = " ") {
    if (!text.contains(mark)) return {};
    text.remove_prefix(text.find(mark) + mark.size());
    return text.substr(0, text.find_first_of(ends));
}

// Returns the hexadecimal ID before `mark`, or "". It must be a whole word, so "node1" doesn't give
// "de1". The t of an escaped tab doesn't count as part of the word.
LogText id_before(LogText text, LogText mark) {
    if (!text.contains(mark)) return {};
    text = text.substr(0, text.find(mark));
    const LogText rest = text.substr(0, text.find_last_not_of("0123456789abcdef") + 1);
    const bool is_in_word =
        !rest.empty() && is_name_character(rest.back()) && !rest.ends_with("\\t");
    return is_in_word ? "" : text.substr(rest.size());
}

// Returns the ID in "newRaft 1 [peers: ...]", or "". An application may log that word, too, as in
// "newRaft settings[]".
LogText restarted_id(LogText message) {
    const LogText rest = word_after(message, "newRaft ", "");
    const std::size_t length = rest.find_first_not_of("0123456789abcdef");
    return length == LogText::npos || rest.substr(length).starts_with(" [") ? rest.substr(0, length)
                                                                            : "";
}

// Returns the 5 of term=5, "term":5, \"term\":\"5\", "term 5", or term5; or else "".
LogText value_of_key(LogText text, LogText key) {
    for (std::size_t start = text.find(key); start != LogText::npos;
         start = text.find(key, start + 1)) {
        LogText rest = text.substr(start + key.size());
        if (rest.empty() || (start > 0 && is_name_character(text[start - 1]))) continue;
        if (is_name_character(rest[0]) && std::isdigit(rest[0]) == 0) continue;
        rest.remove_prefix(std::min(rest.find_first_not_of("\\\":= "), rest.size()));
        return rest.substr(0, rest.find_first_of("\\\" ,/]}\t\r"));
    }
    return {};
}

std::optional<raft::Term> logged_term(LogText text) {
    raft::Term term;
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), term.value);
    return parsed.ec == std::errc() ? std::optional(term) : std::nullopt;
}

// Returns "leader" for "entering leader state". Early versions wrote "Leader".
LogText entered_role(LogText line) {
    const LogText rest = word_after(line, "entering ", "");
    for (const LogText role : {"follower state", "candidate state", "leader state"})
        if (!rest.empty() && rest.substr(1).starts_with(role.substr(1)))
            return role.substr(0, role.find(' '));
    return {};
}

// Returns "leader" for "1 became leader at term 2", or "" if the line is no such message of etcd's
// raft.
LogText etcd_role(LogText line) {
    const LogText role = word_after(line, " became ");
    const bool is_role = role == "follower" || role == "leader" || role.ends_with("candidate");
    if (!is_role) return "";
    // If the line is cut off before its term, only a long ID shows that it comes from etcd.
    constexpr std::size_t longest_short_id = 8;
    const bool is_of_etcd =
        line.contains(" at t") || id_before(line, " became ").size() > longest_short_id;
    return is_of_etcd ? role : "";
}

// Returns the first date in the line as microseconds since 1970, or 0 if it has none.
std::int64_t time_of_line(LogText line) {
    for (std::size_t year = line.find("20"); year != LogText::npos;
         year = line.find("20", year + 1))
        if (LogText rest = line.substr(year); const auto time = linearizability::take_date(rest))
            return *time;
    return 0;
}

constexpr LogText kraft_transition = "Completed transition to ";

// Returns a message of KRaft or raft-rs in the words of etcd's raft, or else the line itself.
//
//     [RaftManager id=1] Completed transition to Leader(localId=1, epoch=3) from ...
//     became leader at term 3, raft_id: 1
std::string as_etcd_message(LogText line) {
    if (const LogText rest = word_after(line, kraft_transition, ""); rest.contains("epoch="))
        return fmt::format("{} became {} at term {}",
                           word_after(word_after(line, "RaftManager ", "]"), "="),
                           rest.starts_with("Leader") ? "leader" : "follower",
                           value_of_key(rest.substr(0, rest.find(" from ")), "epoch"));
    // raft-rs names the server in a field of its own. The words below are those that take_etcd()
    // looks for.
    const LogText id = value_of_key(line, "raft_id");
    if (id.empty()) return std::string(line);
    if (line.contains("newRaft")) return fmt::format("newRaft {}", id);
    if (line.contains("MsgRequestVote") && line.contains("] cast vote for "))
        return fmt::format("{} [logterm] cast MsgVote for {}", id,
                           word_after(line, " vote for ", ""));
    // A line that has an ID before "became" is from etcd's raft, and stays as it is. SwarmKit adds
    // a raft_id to such lines.
    if (!line.contains("became ") || !id_before(line, " became ").empty()) return std::string(line);
    return fmt::format("{} became {}", id, word_after(line, "became ", ""));
}

bool is_known_message(LogText message) {
    return (!etcd_role(message).empty() && !id_before(message, " became ").empty()) ||
           !entered_role(message).empty() || message.contains("raft.node: ") ||
           message.contains("] cast MsgVote for ");
}

// Returns the name of the library, other than hashicorp/raft, that wrote the line. `message` is the
// result of as_etcd_message() for it.
LogText library_of_line(LogText line, LogText message) {
    if (line.contains(kraft_transition)) return "KRaft";
    return message == line ? "etcd's raft" : "raft-rs";
}

}  // namespace

bool is_library_line(LogText written) {
    return is_known_message(as_etcd_message(written));
}

// Returns the line's value of the field that the user gave for `name` with --field, or "". A group
// is also found without that option.
LogText LibraryLineReader::renamed_field(LogText name) const {
    for (const auto& [ours, theirs] : file_.options.renamings)
        if (ours == name) return value_of_key(line_, LogText(theirs).substr(theirs.rfind('.') + 1));
    // TiKV has thousands of groups, and a server of each has its own ID.
    const bool is_of_tikv = line_.contains("raft_id") && line_.contains("region_id");
    if (name != "group") return "";
    return value_of_key(line_, is_of_tikv ? "region_id" : name);
}

LogText LibraryLineReader::group_of_line() const {
    for (const auto& [ours, theirs] : file_.options.renamings) {
        if (ours != "group") continue;
        for (const LogTag& tag : tags_of(line_))
            if (tag.name == theirs) return tag.value;
    }
    return renamed_field("group");
}

// Looks for a message of a known Raft library in one line of a server's log, and adds its event.
// Returns false if there is none. It also notes what could make the verdict wrong: a second
// cluster, several messages in one line, or a last line that was cut off.
bool LibraryLineReader::take(LogText line) {
    const std::string plain = plain_log_text(line);
    line_ = plain;
    // etcd logs the ID of its cluster. An ID that was cut off would look like a second cluster.
    if (const LogText cluster = value_of_key(line_, "cluster-id");
        cluster.size() > 1 && !file_.may_be_cut_off) {
        if (file_.logs.cluster.empty()) file_.logs.cluster = cluster;
        if (file_.logs.cluster != cluster) note_possible_new_run();
    }
    // hashicorp/raft logs this when it starts. Its versions differ in the case of the first letter.
    if (line_.contains("nitial configuration")) {
        file_.add_gap();  // the line doesn't say which server starts
        // A configuration at index 0 means that the server starts without a log.
        is_empty_start_ = value_of_key(line_, "index").starts_with('0');
        if (value_of_key(line_, "index") == "1") note_first_voters(word_after(line_, "[{", "]"));
    }
    const bool is_hashicorp = line_.contains("lection won") || !entered_role(line_).empty();
    const std::string message = as_etcd_message(line_);
    // Keep a change of role whose ID can't be read, so that take_etcd() reports the damage.
    if (!is_hashicorp && !is_known_message(message) && etcd_role(message).empty() &&
        restarted_id(message).empty())
        return false;
    // Only one message per line is read, so a second one could hide a violation.
    for (const LogText mark : {"became ", "entering ", "Completed transition"})
        if (line_.find(mark) != line_.rfind(mark))
            file_.doubt(file_.this_line(damaged_lines, "several messages"));
    file_.logs.styles.insert(is_hashicorp ? "hashicorp/raft" : library_of_line(line_, message));
    // The file may end within "raft_id: 12", which would then name another server.
    if (file_.may_be_cut_off && message != line_ && is_digit(line_.back()))
        file_.note_false_alarm_risk(
            file_.this_line("cut-off", "no end, so its last value may be incomplete"));
    ServerEvent event;
    event.group = file_.group_named(std::string(group_of_line()));
    if (is_hashicorp)
        take_hashicorp(event);
    else
        take_etcd(event, message);
    return true;
}

// Adds the event for a message in the words of etcd's raft: a restart, a new role, a vote, or the
// name of a leader. A candidate votes for itself. A server that names a leader only shows that the
// leader led that term at some time, so such an event has no place among the leader's own.
void LibraryLineReader::take_etcd(ServerEvent event, LogText message) {
    // "newRaft" means that the server has restarted. The "became follower" just before it already
    // belongs to the new start, and may have a lower term than before the crash.
    if (const LogText id = restarted_id(message); !id.empty()) {
        event.server = file_.server_named(std::string(id));
        if (ServerEvent* before = file_.before(event)) before->follows_gap = true;
        servers_[{event.server, event.group}].term_decreases = 0;
        if (message.contains("term: 0,")) note_first_voters(word_after(message, "peers: [", "]"));
        return file_.add_gap(std::string(id));
    }
    const LogText role = etcd_role(message);
    const LogText voted_for = word_after(message, "] cast MsgVote for ");
    // The messages are "1 changed leader from 2 to 3 at term 4" and "1 elected leader 3 at term 4".
    const LogText leader = message.contains(" changed leader ")
                               ? id_before(message, " at term ")
                               : word_after(message, " elected leader ");
    if (role.empty() && voted_for.empty() && leader.empty()) return;
    const LogText after_id = role.empty() ? " [logterm" : " became ";
    const LogText id = leader.empty() ? id_before(message, after_id) : leader;
    const std::optional<raft::Term> term = logged_term(word_after(message, " at term "));
    if (id.empty() && file_.line == 1) return;  // the file begins within this line
    if (id.empty() || !term) return file_.doubt_damage();
    event.server = file_.server_named(std::string(id));
    event.term = *term;
    event.is_out_of_order = !leader.empty();
    event.candidate = voted_for.empty() ? event.server : file_.server_named(std::string(voted_for));
    if (role == "candidate" || !voted_for.empty())
        event.kind = ServerEvent::Kind::vote;
    else if (role == "leader" || !leader.empty())
        event.kind = ServerEvent::Kind::leader;
    else
        event.kind = ServerEvent::Kind::other_role;
    // Two signs of a second run in the same file: a server that had a term is back in term 0, or it
    // is a candidate in a term that it has already led. Staying in term 0, as during the first
    // pre-vote, is no such sign.
    const ServerEvent* before = file_.before(event);
    const bool is_back_in_term_zero =
        *term == raft::Term{} && before != nullptr && before->term != raft::Term{};
    const bool campaigns_in_own_term = *term != raft::Term{} && role == "candidate" &&
                                       *term == servers_[{event.server, event.group}].led;
    if (is_back_in_term_zero || campaigns_in_own_term) note_possible_new_run();
    add(event);
}

// Notes the line's other fields and tags, because one may name a Raft group: channel=a. Skips the
// library's own term=3 and leader-id=n1: servers share those values, too, so they would look like
// groups.
void LibraryLineReader::note_fields() {
    const auto is_of_library = [](LogText name) {
        return name == "term" || name.starts_with("leader");
    };
    std::vector<LogTag> tags = tags_of(line_);
    const auto take_fields = [&](const linearizability::Datum& map) {
        std::vector<linearizability::Datum> fields;
        for (std::size_t i = 0; i < map.items.size(); i += 2) {
            const LogText name = map.items[i].text;
            if (!is_of_library(name)) fields.insert(fields.end(), {map.items[i], map.items[i + 1]});
            // A pair such as shard=5 is both a field and a tag, and must be noted only once.
            std::erase_if(tags, [name](const LogTag& tag) { return tag.name == name; });
        }
        note_unknown_fields(fields, file_);
        return true;
    };
    std::string line(line_);
    if (line.contains("raft_id: ")) line = replace_all(line, ": ", "=");  // slog writes "shard: 5"
    LineRecordReader{.renamings = file_.options.renamings,
                     .take = take_fields,
                     .damage = [] {},
                     .wants_any = true}
        .read(line);
    // note_unknown_fields() sets this, too, but isn't called for a line without fields.
    file_.logs.has_leader |= file_.logs.events.back().kind == ServerEvent::Kind::leader;
    for (const LogTag& tag : tags)
        if (!is_of_library(tag.name)) note_tag(tag, file_);
}

// Adds the event for a message of hashicorp/raft: "entering ROLE state", or "election won". The
// second has a term but no server, so it is only remembered until "entering leader state" names the
// winner. Also notes signs of a second run in the same file, and leaders whose term stays unknown.
void LibraryLineReader::take_hashicorp(ServerEvent event) {
    const LogText role = entered_role(line_);
    event.term = logged_term(value_of_key(line_, "term")).value_or(raft::Term{});
    event.kind = role.empty() || role == "leader" ? ServerEvent::Kind::leader
                                                  : ServerEvent::Kind::other_role;
    if (role.empty()) {
        if (event.term != raft::Term{})
            unmatched_election_wins_.insert({{event.group, event.term}, file_.line});
        return;
    }
    // Find the server's name. All servers may call themselves [::]:8300, and in JSON the address
    // may be missing. Then the container's prefix or the file's name stands for the server. That
    // may cover several servers, so the checks assume that events before this one are missing.
    std::string name(renamed_field("node"));
    if (name.empty()) name = word_after(line_, "Node at ");
    event.follows_gap =
        name.empty() || name.starts_with("[::]") || name.starts_with("0.0.0.0") || name[0] == ':';
    const bool has_prefix = line_.contains(" | ") || line_.starts_with("[pod/");
    if (event.follows_gap) {
        if (!name.empty()) name += " in ";
        const LogText first_word = word_after(line_, "");
        name += has_prefix ? std::string(first_word) : file_.logs.files.back();
    }
    event.server = file_.server_named(name);
    Server& server = servers_[{event.server, event.group}];
    const ServerEvent* before = file_.before(event);
    // A sign of a second run: a server that has logged before starts without a log.
    if (role == "follower" && std::exchange(is_empty_start_, false) && before != nullptr)
        note_possible_new_run();
    // If this is the server's first event, the file may have begun after its election, which is no
    // reason for a doubt.
    if (role == "leader" && !find_term_of_leader(event) && before != nullptr)
        file_.doubt(file_.this_line("unknown-term", "a leader whose term isn't logged"));
    // Another sign: it campaigns in a term no higher than one that it has led. If a candidate's
    // line has no term, only its win shows in which term it has campaigned.
    const bool shows_campaign =
        role == "candidate" || (role == "leader" && server.candidacy == raft::Term{});
    if (shows_campaign && event.term != raft::Term{} && event.term <= server.led)
        note_possible_new_run();
    if (role == "leader" && event.term != raft::Term{}) note_second_election_win(event);
    server.candidacy = role == "candidate" ? std::optional(event.term) : std::nullopt;
    if (event.term == raft::Term{}) event.kind = ServerEvent::Kind::presence;
    add(event);
}

// Keeps the logs from passing if one name wins the same term twice. Two servers on different
// machines may both call themselves 127.0.0.1:8201. If both win term 2, taking them for one would
// hide the violation.
void LibraryLineReader::note_second_election_win(const ServerEvent& win) {
    const ServerInGroup server{win.server, win.group};
    const bool is_repeated = !file_.logs.wins.emplace(server, win.term).second;
    if (is_repeated || (win.follows_gap && win.term < servers_[server].led))
        file_.doubt(file_.this_line("unknown-winner",
                                    "what may be another server with the same address, or without "
                                    "one; give each its own file, or add --field node=NAME"));
}

// Sets the term of a new leader of hashicorp/raft, and returns false if it is unknown. "election
// won" has the term but no server, and "entering leader state" has the server but no term. In a
// merged log, the lines of other servers may come between them. So if several wins are open, the
// server's last candidacy decides. If that has no term, the open wins must all be of the same term.
bool LibraryLineReader::find_term_of_leader(ServerEvent& event) {
    event.term = servers_[{event.server, event.group}].candidacy.value_or(raft::Term{});
    auto& wins = unmatched_election_wins_;
    const auto first = wins.lower_bound({event.group, raft::Term{}});
    const auto end = wins.lower_bound({event.group + 1, raft::Term{}});
    if (first != end && (std::next(first) == end ||
                         (event.term == raft::Term{} && first->first == std::prev(end)->first)))
        event.term = first->first.second;
    if (const auto win = wins.find({event.group, event.term}); win != wins.end()) wins.erase(win);
    return event.term != raft::Term{};
}

// Adds the event of the current line to the file, unless its term may have been cut off. On the
// way, it collects signs that a violation would be a false alarm: lines in reverse order, a term
// that falls repeatedly, and fields that may name a Raft group.
void LibraryLineReader::add(ServerEvent event) {
    if (file_.may_have_truncated_term(event)) return;
    if (event.is_out_of_order) {
        file_.add(event);
        // "raft.node: 1 elected leader 2" may be the only line of a group. Its other tags belong to
        // server 1, but the event is of server 2, so they would seem to be shared.
        if (event.group != 0) return;
        for (const LogTag& tag : tags_of(line_))
            if (tag.is_named_like_group) note_tag(tag, file_);
        return;
    }
    Server& server = servers_[{event.server, event.group}];
    const std::int64_t previous_time = std::exchange(server.time, time_of_line(line_));
    if (previous_time != 0 && server.time != previous_time)
        time_trend_ += server.time > previous_time ? 1 : -1;
    const ServerEvent* previous_event = file_.before(event);
    // A line without a term gets the server's last one, so that the term doesn't seem to fall to 0.
    if (event.kind == ServerEvent::Kind::presence && previous_event != nullptr)
        event.term = previous_event->term;
    // A server's term went down. If its time went back, too, the lines are only out of order, as
    // after `cat etcd.log etcd.log.1`. If it happens twice, as in terms 9, 4, 10, 5, two groups are
    // more likely than a server that forgets its term twice.
    if (previous_event != nullptr && event.term < previous_event->term) {
        event.follows_gap |= server.time < previous_time;
        if (!event.follows_gap && ++server.term_decreases > 1) note_possible_new_run();
    }
    if (event.kind == ServerEvent::Kind::leader) server.led = event.term;
    file_.add(event);
    // A last line without a newline counts, too, because it may be the only one of its group.
    if (event.group == 0 && !line_.contains(kraft_transition)) note_fields();
}

void LibraryLineReader::note_possible_new_run() {
    file_.note_false_alarm_risk(
        file_.this_line("several-runs",
                        "a server that seems to begin again, so these may be several "
                        "runs, or several groups (--field group=NAME)"));
}

// Servers that begin with different voters are different clusters, and each may have its own leader
// of term 1. A server that joins later begins with none.
void LibraryLineReader::note_first_voters(LogText list) {
    std::set<std::string> voters;
    for (const LogText voter : parts_between(list, ",{} \t")) voters.emplace(voter);
    if (voters.empty()) return;
    const std::uint32_t group = file_.group_named(std::string(group_of_line()));
    if (file_.logs.first_voters.try_emplace(group, voters).first->second == voters) return;
    const IgnoredInLogs doubt = file_.this_line(
        "several-runs", "a server that begins with other voters, so these may be several clusters");
    file_.doubt(doubt);
    file_.note_false_alarm_risk(doubt);
}

// Ends a file. Notes if its times mostly fell, because its lines are then probably in reverse
// order. Each "election won" that no server has claimed goes to the file's only server. If there
// are several, the winner is unknown, which keeps the logs from passing.
void LibraryLineReader::finish() {
    line_ = {};  // it points into a local string of take(), and add() reads it
    if (time_trend_ < 0)
        file_.note_false_alarm_risk(
            file_.this_line("reversed", "its oldest line here, at the end"));
    for (const auto& [win, line] : unmatched_election_wins_) {
        ServerEvent event;
        event.kind = ServerEvent::Kind::leader;
        event.is_out_of_order = true;
        std::tie(event.group, event.term) = win;
        file_.line = line;
        if (servers_.size() == 1) {
            const ServerInGroup& only_server = servers_.begin()->first;
            event.server = only_server.first;
            add(event);
        } else {
            file_.doubt(file_.this_line("unknown-winner", "an election whose winner isn't logged"));
        }
    }
}

// Compares each step of etcd's trace with the one before it.

// Turns one step of etcd's trace for TLA+ into our events. A step shows the server's whole state,
// so this compares it with that server's previous step, and adds an event for each change of role,
// term, log, vote, or commit index. Returns false if the step lacks a field.
// REQUIRES: is_step(step), so that the step has the field "nid".
bool EtcdTrace::take(const linearizability::Datum& step, std::uint32_t group, ServerLogFile& file) {
    using EventKind = ServerEvent::Kind;
    const linearizability::Datum* state = step.find("state");
    if (state == nullptr || step.find("name") == nullptr || step.find("role") == nullptr)
        return false;
    const auto term = raft_number(state->find("term"));
    const auto commit = raft_number(state->find("commit"));
    const auto last_index = raft_number(step.find("log"));
    if (!term || !commit || !last_index || state->find("vote") == nullptr) return false;
    const std::string_view name = step.find("name")->text;
    const State now{*term, *commit, *last_index, text_of(*state->find("vote")),
                    step.find("role")->text == "StateLeader" || name == "BecomeLeader"};
    ServerEvent event;
    event.server = file.server_named(text_of(*step.find("nid")));
    event.group = group;
    event.term = {now.term};
    const auto add = [&](EventKind kind, std::uint64_t index = 0) {
        event.kind = kind;
        event.entry = {event.term, {index}};
        file.add(event);
    };
    file.logs.styles.insert("etcd's trace");
    State before = std::exchange(states_[{event.server, group}], now);
    // The server has started, so its whole state is reported again, as a change from nothing.
    if (name == "InitState") {
        before = {};
        add(EventKind::start);
    }
    // The trace gives only the last index of a log. But a leader's new entries have its own term,
    // so we know those. Once it steps down, another leader may replace them unseen. An event
    // `snapshot` makes the checks forget them.
    if (now.term != before.term || now.is_leader != before.is_leader) {
        add(now.is_leader ? EventKind::leader : EventKind::other_role);
        if (before.is_leader) add(EventKind::snapshot);
    } else if (now.is_leader && now.last_index != before.last_index) {
        if (now.last_index > before.last_index)
            add(EventKind::append, now.last_index);
        else
            add(EventKind::truncate, now.last_index + 1);
    }
    // etcd writes the ID 0 for no vote. A vote for the same server in a new term is a new vote.
    if (now.vote != "0" && (now.vote != before.vote || now.term != before.term)) {
        event.candidate = file.server_named(now.vote);
        add(EventKind::vote);
    }
    if (now.commit != before.commit) add(EventKind::commit, now.commit);
    return true;
}

}  // namespace whitewater::importers
