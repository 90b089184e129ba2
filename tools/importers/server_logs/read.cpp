// Reads the events of server logs, and notes what it ignores.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "kv/linearizability/recorded/log.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"
#include "tools/importers/server_logs/lines.hpp"
#include "tools/importers/server_logs/log_file.hpp"

namespace whitewater::importers {

namespace {

using linearizability::Datum;

// Returns the name of a server, or an empty text. The number 1 means n1. Some IDs need all 64 bits.
std::string server_name(const Datum* datum) {
    if (datum == nullptr) return "";
    if (datum->kind == Datum::Kind::text) return std::string(datum->text);
    const std::string text = to_text(*datum);
    return text.find_first_not_of("-0123456789") == std::string::npos ? "n" + text : "";
}

// Reads the events that tools/docs/histories.md describes, and etcd's trace.
class EventLineReader {
  public:
    explicit EventLineReader(ServerLogFile& file)
        : file_(file),
          record_(file.options.renamings),
          records_{file.options.renamings, [this](const Datum& map) { return take_record(map); },
                   [this] {
                       is_damaged_ = true;
                       file_.doubt_damage();
                   }} {}

    // Returns true if the whole line was understood.
    bool take(std::string_view line) {
        is_damaged_ = is_understood_ = false;
        records_.number = file_.line;
        // This calls take_record() for each record, or the handler for damage. They set the flags.
        records_.read(line);
        return is_understood_ && !is_damaged_;
    }

    const std::optional<Diagnostic>& problem() const { return problem_; }

    // Keeps the logs from passing if a line such as {"node":1,"term":2,"role":"leader"} names a
    // leader without the key "event". It is harmless if a real event names the same leader.
    void finish() {
        if (misnamed_leaders_.empty()) return;
        for (const ServerEvent& event : file_.logs.events)
            if (event.kind == ServerEvent::Kind::leader)
                misnamed_leaders_.erase({file_.logs.servers[event.server].name, event.term.value});
        for (const auto& [claim, ignored] : misnamed_leaders_) file_.doubt(ignored);
    }

  private:
    using Reach = linearizability::FieldFinder::Reach;

    void fail(const Datum& datum, std::string message) {
        if (!problem_)
            problem_ = {
                {file_.logs.files.back(), file_.line, datum.column, 1}, std::move(message), ""};
    }

    // Reads a record, and returns true if it is meant as one of our events. The key "event" alone
    // doesn't show that, because other loggers use it for their messages.
    bool take_record(const Datum& map) {
        map_ = &map;
        record_.assign(map);
        const Datum* const name = take_event_name(record_);
        if (name == nullptr) return note_misnamed_event();
        if (EtcdTrace::is_step(*name)) {
            is_understood_ = trace_.take(*name, take_group(), file_);
            if (!is_understood_)
                fail(*name,
                     "this seems to be etcd's trace, but a step needs name, role, log, and a state "
                     "with "
                     "term, vote, and commit");
            return true;
        }
        const std::optional<ServerEvent::Kind> kind =
            server_event_of(*name, file_.options.renamings);
        const Datum* const node = record_.take({"node"});
        const bool is_ours = node != nullptr || record_.find({"term"}) != nullptr;
        if (kind && is_ours) {
            take_event(*kind, node);
        } else if ((kind || is_ours) && !may_be_cut_off()) {
            const std::string what = fmt::format(
                fmt::runtime(kind ? "the event {} without \"node\"" : "the unknown event {}"),
                to_text(*name));
            // Unless --ignore names the event, the gap tells the checks that its server may have
            // done something unseen. Without "node", that may be any server.
            if (file_.doubt(file_.this_line(text_of(*name), what)))
                file_.add_gap(server_name(node));
        }
        return kind || is_ours;
    }

    // Notes a record that seems to have the name of an event under another key than "event",
    // because it could hide a violation. A leader is only remembered, since a real event may name
    // it, too. Always returns false: the record is no event.
    bool note_misnamed_event() {
        const auto* const field = misnamed_event(record_);
        if (field == nullptr) return false;
        const std::string_view key = field->name->text;
        const IgnoredInLogs ignored = file_.this_line(
            key,
            fmt::format("the field \"{0}\", which may mean \"event\" (--field event={0})", key));
        const std::string node = server_name(record_.take({"node"}));
        const std::optional<ServerEvent::Kind> kind = server_event_named(field->value->text);
        if (kind == ServerEvent::Kind::leader)
            misnamed_leaders_.try_emplace({node, raft_number(record_.take({"term"})).value_or(0)},
                                          ignored);
        else if (file_.doubt(ignored))
            file_.add_gap(node);
        return false;
    }

    // Nothing marks the end of a line of logfmt, so index=12 may be the beginning of index=123.
    bool may_be_cut_off() const { return file_.may_be_cut_off && records_.is_logfmt; }

    // Reads the fields that an event of this kind needs from the current record, and adds the event
    // to the file. A missing or wrong field sets `problem_`, except in a last line that may be cut
    // off, which is dropped instead.
    void take_event(ServerEvent::Kind kind, const Datum* node) {
        ServerEvent event;
        event.kind = kind;
        event.server = server_in(node, "node");
        const Datum* term = record_.take({"term"});
        // Only a start may leave out its term.
        if (kind != ServerEvent::Kind::start || term != nullptr)
            event.term = {number_in(term, "term")};
        if (kind == ServerEvent::Kind::vote) take_vote(event);
        // The kinds from `append` on are about the log, and have an index.
        if (kind >= ServerEvent::Kind::append) take_entry(event);
        event.group = take_group(node);
        if (!record_.ambiguity().empty()) fail(*map_, record_.ambiguity());
        if (may_be_cut_off() && (problem_ || file_.may_have_truncated_term(event)))
            return problem_.reset();
        if (problem_) return;
        // The kinds after `leader` have more than a term, such as an index that may have lost
        // digits.
        if (may_be_cut_off() && kind > ServerEvent::Kind::leader)
            file_.note_false_alarm_risk(
                file_.this_line("cut-off", "no end, so its last value may be incomplete"));
        file_.add(event);
        unknown_.clear();
        record_.add_unused(unknown_);
        note_unknown_fields(unknown_, file_);
        is_understood_ = true;
    }

    void take_vote(ServerEvent& event) {
        event.candidate = server_in(record_.take({"for"}), "for");
        const Datum* durable = record_.take({"durable"});
        if (durable == nullptr) return;
        if (durable->kind != Datum::Kind::boolean)
            fail(*durable, "\"durable\" should be true or false");
        event.is_durable = durable->integer != 0;
    }

    // Reads the index of the event's entry and, for an append or an apply, its term and data. Our
    // indexes count from 1. An entry 0, or a commit index of -1, shows that these logs count from
    // 0. From then on, all indexes are kept 1 higher, even those that were read before.
    void take_entry(ServerEvent& event) {
        ServerLogs& logs = file_.logs;
        const Datum* datum = record_.take({"index"});
        const bool is_commit = event.kind == ServerEvent::Kind::commit;
        const bool commits_nothing = is_commit && datum != nullptr && datum->integer == -1;
        const std::uint64_t index = commits_nothing ? 0 : number_in(datum, "index");
        if (logs.index_shift == 0 && !problem_ && (commits_nothing || (index == 0 && !is_commit))) {
            logs.index_shift = 1;
            for (ServerEvent& earlier : logs.events) ++earlier.entry.index.value;
        }
        event.entry.index = {commits_nothing ? 0 : index + logs.index_shift};
        if (event.kind != ServerEvent::Kind::append && event.kind != ServerEvent::Kind::apply)
            return;
        datum = record_.take({"entry_term", "entry.term"});
        // An append must give its entry's term, but an apply may leave it out.
        if (datum != nullptr || event.kind == ServerEvent::Kind::append)
            event.entry.term = {number_in(datum, "entry_term")};
        // Look only beside the field "event". Elsewhere, "data" and "state" may belong to a
        // wrapper.
        event.data = hash_of(record_.take({"data"}, Reach::home));
        if (event.kind == ServerEvent::Kind::apply)
            event.state = hash_of(record_.take({"state"}, Reach::home));
    }

    // Returns the record's Raft group, or 0. The field must be in the same object as "event" or
    // "node", because the labels.group that a log shipper adds is something else.
    std::uint32_t take_group(const Datum* node = nullptr) {
        const Datum* group = record_.take({"group"}, Reach::home);
        for (const auto& field : record_.fields())
            if (group == nullptr && field.value == node) {
                record_.prefer_map_of(field);
                group = record_.take({"group"}, Reach::home);
            }
        return group == nullptr || group->is_nil() ? 0 : file_.group_named(text_of(*group));
    }

    std::uint32_t server_in(const Datum* datum, const char* key) {
        const std::string name = server_name(datum);
        if (!name.empty()) return file_.server_named(name);
        refuse(datum, key, "the name or number of a server");
        return 0;
    }

    std::uint64_t number_in(const Datum* datum, const char* key) {
        const std::optional<std::uint64_t> number = raft_number(datum);
        if (!number) refuse(datum, key, "a whole number from 0 on");
        return number.value_or(0);
    }

    void refuse(const Datum* datum, const char* key, const char* expected) {
        if (datum == nullptr) return fail(*map_, record_.missing(key));
        fail(*datum, fmt::format("\"{}\" should be {}", key, expected));
    }

    static std::optional<std::uint64_t> hash_of(const Datum* datum) {
        if (datum == nullptr || datum->is_nil()) return std::nullopt;
        return hash_text(to_text(*datum));
    }

    ServerLogFile& file_;
    linearizability::FieldFinder record_;
    LineRecordReader records_;
    EtcdTrace trace_;
    const Datum* map_ = nullptr;  // the object that `record_` is reading
    std::vector<Datum> unknown_;
    std::map<std::pair<std::string, std::uint64_t>, IgnoredInLogs>
        misnamed_leaders_;  // by server and term
    std::optional<Diagnostic> problem_;
    bool is_damaged_ = false;
    bool is_understood_ = false;
};

}  // namespace

// Reads one file of a server's log line by line, and adds its events to `logs`. The whole file is
// read either as the messages of a known library, or as our own events. Other lines are counted as
// ignored. Returns an error for a malformed event, or if the file seems to have events but none can
// be read.
Result<void> add_server_log(std::string_view text, const std::string& name, ServerLogs& logs,
                            const LogOptions& options) {
    ServerLogFile file(name, logs, options);
    if (static_cast<std::size_t>(std::ranges::count(text, '\n')) > most_log_lines)
        return about(name,
                     "this log exceeds the limit of 20 million lines; leave out the lines of "
                     "other loggers, or check a part of it, which may begin at any line");
    text = without_byte_order_mark(text);
    const bool has_last_newline = text.ends_with('\n');
    const bool is_of_library = style_of_log(text, options.renamings) == LogStyle::library;
    const std::size_t events_before = logs.events.size();
    EventLineReader events(file);
    LibraryLineReader library(file);
    for (WholeLineReader lines(text); lines.has_more_lines();) {
        const std::string_view line = lines.take();
        file.line = lines.number();
        file.may_be_cut_off = !lines.has_more_lines() && (!has_last_newline || lines.is_partial());
        // A container has split this line, and its next part is missing or comes from another
        // stream.
        if (lines.is_partial() && !file.may_be_cut_off) {
            file.doubt_damage();
            continue;
        }
        if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
        const bool is_read = is_of_library ? library.take(line) : events.take(line);
        if (events.problem()) return *events.problem();
        // Only an event counts, because the lines of other loggers may have any bytes.
        if (is_read && !is_of_library && !file.may_be_cut_off && !is_utf8(line))
            return Diagnostic{
                {name, file.line}, "this line is not UTF-8 text; save the file as UTF-8", ""};
        // Count every ignored line, but keep the place of only the first.
        if (!is_read && logs.lines.count++ == 0) logs.lines = file.this_line("");
    }
    is_of_library ? library.finish() : events.finish();
    judge_unknown_fields(file);
    file.finish();
    // The user gave --field group=NAME, but no event so far has that field.
    for (const auto& [ours, theirs] : options.renamings)
        if (ours == "group" && logs.groups.empty() && logs.first_line_without_group)
            file.doubt(file.this_line("no-group", fmt::format("no field \"{}\"", theirs)));
    // If this file, the last in `logs.files`, gave a doubt but no event, its format is unreadable.
    for (const IgnoredInLogs& doubt : logs.doubts)
        if (logs.events.size() == events_before && doubt.file + 1 == logs.files.size())
            return Diagnostic{{name, doubt.line, 1, 1},
                              fmt::format("this seems to be a server's log, but none of its events "
                                          "can be read. This line has {}. "
                                          "An event is one line of JSON or logfmt; give other "
                                          "names as in --field leader=elected",
                                          printable(doubt.what)),
                              ""};
    return {};
}

}  // namespace whitewater::importers
