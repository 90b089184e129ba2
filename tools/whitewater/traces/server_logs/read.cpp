// Reads the events of server logs, and notes what it ignores.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "kv/linearizability/readers/log.hpp"
#include "sim/base/hash.hpp"
#include "tools/whitewater/traces/server_logs/lines.hpp"
#include "tools/whitewater/traces/server_logs/names.hpp"
#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;
using LogKind = ServerEvent::Kind;
using Problem = std::optional<Diagnostic>;

// Returns the name of a server, or an empty text. The number 1 means n1. Some IDs need all 64 bits.
std::string server_name(const Datum& datum) {
    if (datum.kind == Datum::Kind::text) return std::string(datum.text);
    const std::string text = to_text(datum);
    return text.find_first_not_of("-0123456789") == std::string::npos ? "n" + text : "";
}

// Loggers write one number with and without quotes, so "1" is n1, too.
std::string identity_of(const std::string& name) {
    return name.find_first_not_of("0123456789") == std::string::npos ? "n" + name : name;
}

// Reads the lines of one file.
class Reader {
  public:
    Reader(const std::string& file, ServerLogs& logs, const std::vector<std::string>& ignore)
        : file_(file), logs_(logs), ignore_(ignore) {
        logs.files.push_back(file);
    }

    Problem read(std::string_view text) {
        const auto lines = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
        if (lines > most_log_lines) return too_long();
        text = linearizability::without_byte_order_mark(text);
        const bool has_last_newline = text.ends_with('\n');
        for (line_ = 1; !text.empty(); ++line_) {
            const std::string_view line = take_log_line(text);
            if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
            const std::size_t events = logs_.events.size();
            LineObjects objects(line, line_);
            for (Datum object; objects.next(object);) {
                if (objects.is_damaged()) doubt_damage();
                if (Problem problem = take_object(object, objects.text())) return problem;
            }
            const bool is_cut_off = text.empty() && !has_last_newline;
            if (objects.is_damaged() && !is_cut_off) doubt_damage();
            const bool is_ignored = logs_.events.size() == events || objects.is_damaged();
            if (is_ignored && logs_.lines.count++ == 0) logs_.lines = this_line("");
        }
        return std::nullopt;
    }

  private:
    Problem wrong(const Datum& datum, std::string message) const {
        return Diagnostic{{file_, datum.line, datum.column, 1}, std::move(message), ""};
    }

    Problem too_long() const {
        return Diagnostic{{file_, 0, 0, 1},
                          "this log exceeds the limit of 20 million lines; leave out the lines of "
                          "other loggers, or check a part of it, which may begin at any line",
                          ""};
    }

    std::uint32_t file() const { return static_cast<std::uint32_t>(logs_.files.size() - 1); }

    IgnoredInLogs this_line(std::string_view name, std::string what = "") const {
        return {1, file(), line_, std::string(name), std::move(what)};
    }
    IgnoredInLogs this_field(std::string_view name, std::string what = "") const {
        return {1, file(), line_, std::string(name), std::move(what), true};
    }

    // Notes something that could change the verdict. Returns false if it may be ignored.
    bool doubt(IgnoredInLogs ignored) { return note(std::move(ignored), logs_.doubts); }

    bool note(IgnoredInLogs ignored, std::vector<IgnoredInLogs>& doubts) {
        constexpr std::size_t most_doubts = 20;
        if (std::find(ignore_.begin(), ignore_.end(), ignored.name) != ignore_.end()) return false;
        const auto is_same = [&](const IgnoredInLogs& each) { return each.name == ignored.name; };
        if (const auto same = std::find_if(doubts.begin(), doubts.end(), is_same);
            same != doubts.end())
            ++same->count;
        else if (doubts.size() < most_doubts)
            doubts.push_back(std::move(ignored));
        return true;
    }

    // The line may have been an event of any server of this file.
    void doubt_damage() {
        if (last_gap_ != line_ && doubt(this_line(damaged_lines, "what may be a damaged event")))
            last_gap_ = line_;
    }

    void doubt_event(const Datum& object, std::string_view name, const std::string& what) {
        if (!doubt(this_line(name, what))) return;
        const Datum* const node = object.find("node");
        const auto found =
            logs_.positions.find(node == nullptr ? "" : identity_of(server_name(*node)));
        if (found != logs_.positions.end()) last_event_.erase(found->second);
        if (node == nullptr) last_gap_ = line_;
    }

    // Other loggers also write JSON, and some call their message "event".
    Problem take_object(const Datum& object, std::string_view text) {
        const Datum* const name = object.find("event");
        if (name == nullptr) {
            if (const Datum* const key = misnamed_event_key(object))
                doubt_event(object, key->text,
                            fmt::format("the field \"{}\", which may mean \"event\"", key->text));
            else if (resembles_event(text))
                doubt_damage();
            return std::nullopt;
        }
        const std::optional<LogKind> kind = server_event_named(name->text);
        const bool is_ours = object.find("node") != nullptr || object.find("term") != nullptr;
        if (kind && is_ours) return take(object, *kind);
        if (kind || is_ours)
            doubt_event(object, text_of(*name),
                        fmt::format(fmt::runtime(kind ? "the event {} without \"node\""
                                                      : "the unknown event {}"),
                                    to_text(*name)));
        return std::nullopt;
    }

    void count_other_fields(const Datum& object, LogKind kind) {
        for (std::size_t i = 0; i + 1 < object.items.size(); i += 2) {
            const std::string_view name = object.items[i].text;
            if (is_field_of(kind, name)) continue;
            if (logs_.fields.count++ == 0) logs_.fields = this_field(name);
            note_excuse(kind, name, object.items[i + 1]);
            const std::string_view meant = field_meant_by(kind, name);
            if (meant.empty() || object.items[i + 1].is_nil()) continue;
            if (const Datum* const given = object.find(meant); given == nullptr || given->is_nil())
                doubt(this_field(
                    name, fmt::format("the field \"{}\", which may mean \"{}\"", name, meant)));
        }
    }

    void note_excuse(LogKind kind, std::string_view name, const Datum& value) {
        const auto excuse = [&](std::string_view why) {
            note(this_field(name, fmt::format("the field \"{}\", which may mean {}", name, why)),
                 logs_.excuses);
        };
        if (kind == LogKind::vote && may_void_a_vote(name, value)) excuse("that this is no vote");
        if (!may_name_a_group(name)) return;
        const std::string group = to_text(value);
        if (logs_.groups.try_emplace(std::string(name), group).first->second != group)
            excuse("that these are several Rafts");
    }

    Problem take(const Datum& object, LogKind kind) {
        ServerEvent event;
        event.kind = kind;
        event.file = file();
        event.line = line_;
        if (Problem problem = take_server(object, "node", event.server)) return problem;
        if (Problem problem = take_file(object, event)) return problem;
        if (Problem problem = take_numbers(object, event)) return problem;
        if (event.kind == LogKind::vote)
            if (Problem problem = take_server(object, "for", event.candidate)) return problem;
        if (const Datum* durable = object.find("durable")) {
            if (durable->kind != Datum::Kind::boolean)
                return wrong(*durable, "\"durable\" should be true or false");
            event.is_durable = durable->integer != 0;
        }
        event.data = hash_of(object.find("data"));
        event.state = hash_of(object.find("state"));
        count_other_fields(object, kind);
        const auto [last, is_first] = last_event_.try_emplace(event.server, line_);
        event.follows_gap = is_first || std::exchange(last->second, line_) <= last_gap_;
        logs_.events.push_back(event);
        return std::nullopt;
    }

    Problem take_server(const Datum& object, const char* key, std::uint32_t& server) {
        const Datum* datum = object.find(key);
        if (datum == nullptr) return wrong(object, fmt::format("\"{}\" is missing", key));
        const std::string name = server_name(*datum);
        if (name.empty())
            return wrong(*datum,
                         fmt::format("\"{}\" should be the name or number of a server", key));
        const auto [found, is_new] = logs_.positions.try_emplace(
            identity_of(name), static_cast<std::uint32_t>(logs_.servers.size()));
        server = found->second;
        if (is_new) logs_.servers.push_back({name, std::nullopt});
        return std::nullopt;
    }

    // The order of a server's events is known only within one file.
    Problem take_file(const Datum& object, const ServerEvent& event) {
        LoggedServer& server = logs_.servers[event.server];
        if (!server.file) server.file = event.file;
        if (*server.file == event.file) return std::nullopt;
        return wrong(*object.find("node"),
                     fmt::format("'{}' has events of this server, too; put all of them into one "
                                 "file, in order",
                                 logs_.files[*server.file]));
    }

    Problem take_numbers(const Datum& object, ServerEvent& event) const {
        const LogKind kind = event.kind;
        const bool changes_log = kind == LogKind::append || kind == LogKind::truncate ||
                                 kind == LogKind::apply || kind == LogKind::snapshot;
        struct Field {
            const char* key;
            std::uint64_t& value;
            bool is_required;
            std::int64_t least;
        };
        const std::array fields = {
            Field{"term", event.term.value, kind != LogKind::start, 0},
            Field{"index", event.entry.index.value, changes_log || kind == LogKind::commit,
                  changes_log ? 1 : 0},
            Field{"entry_term", event.entry.term.value, kind == LogKind::append, 0}};
        for (const Field& field : fields) {
            const Datum* datum = object.find(field.key);
            if (datum == nullptr && field.is_required)
                return wrong(object, fmt::format("\"{}\" is missing", field.key));
            if (datum == nullptr) continue;
            if (datum->kind != Datum::Kind::integer || datum->integer < field.least ||
                static_cast<std::uint64_t>(datum->integer) >= raft::number_limit)
                return wrong(*datum, fmt::format("\"{}\" should be a whole number from {} on",
                                                 field.key, field.least));
            field.value = static_cast<std::uint64_t>(datum->integer);
        }
        return std::nullopt;
    }

    static std::optional<std::uint64_t> hash_of(const Datum* datum) {
        if (datum == nullptr || datum->is_nil()) return std::nullopt;
        return hash_text(to_text(*datum));
    }

    const std::string& file_;
    ServerLogs& logs_;
    const std::vector<std::string>& ignore_;
    int line_ = 0;
    int last_gap_ = 0;                         // the last line that may be an event of any server
    std::map<std::uint32_t, int> last_event_;  // its line, by server; none after an unknown event
};

}  // namespace

std::optional<Diagnostic> add_server_log(std::string_view text, const std::string& file,
                                         ServerLogs& logs, const std::vector<std::string>& ignore) {
    return Reader(file, logs, ignore).read(text);
}

}  // namespace whitewater::tools
