// Reads server logs: one JSON object per line.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "kv/linearizability/readers/parse_data.hpp"
#include "sim/base/hash.hpp"
#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;
using Kind = ServerEvent::Kind;
using Problem = std::optional<Diagnostic>;

constexpr std::array<std::pair<std::string_view, Kind>, 12> kinds = {{
    {"start", Kind::start},
    {"follower", Kind::other_role},
    {"pre_candidate", Kind::other_role},
    {"candidate", Kind::other_role},
    {"learner", Kind::other_role},
    {"leader", Kind::leader},
    {"vote", Kind::vote},
    {"append", Kind::append},
    {"truncate", Kind::truncate},
    {"commit", Kind::commit},
    {"apply", Kind::apply},
    {"snapshot", Kind::snapshot},
}};

std::string_view first_line(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    return text.substr(0, text.find('\n'));
}

// Reads the lines of one file.
class Reader {
  public:
    Reader(const std::string& file, ServerLogs& logs) : file_(file), logs_(logs) {
        logs.files.push_back(file);
    }

    Problem read(std::string_view text) {
        for (int number = 1; !text.empty(); ++number) {
            const std::size_t end = text.find('\n');
            const std::string_view line = text.substr(0, end);
            const bool is_cut_off = end == std::string_view::npos;
            text.remove_prefix(is_cut_off ? text.size() : end + 1);
            if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
            const auto data = read_data(line, linearizability::Syntax::json, file_, number);
            if (!data && is_cut_off) return std::nullopt;
            if (!data) return data.errors().front();
            if (data.value().empty()) continue;
            if (data.value().size() != 1 || data.value()[0].kind != Datum::Kind::map)
                return wrong(data.value()[0], "each line should be one JSON object");
            if (Problem problem = take(data.value()[0])) return problem;
        }
        return std::nullopt;
    }

  private:
    Problem wrong(const Datum& datum, std::string message) const {
        return Diagnostic{{file_, datum.line, datum.column, 1}, std::move(message), ""};
    }

    Problem take(const Datum& object) {
        ServerEvent event;
        event.file = static_cast<std::uint32_t>(logs_.files.size() - 1);
        event.line = object.line;
        if (Problem problem = take_kind(object, event)) return problem;
        if (Problem problem = take_server(object, "node", event.server)) return problem;
        if (Problem problem = take_file(object, event)) return problem;
        if (Problem problem = take_numbers(object, event)) return problem;
        if (event.kind == Kind::vote)
            if (Problem problem = take_server(object, "for", event.candidate)) return problem;
        if (const Datum* durable = object.find("durable")) {
            if (durable->kind != Datum::Kind::boolean)
                return wrong(*durable, "\"durable\" should be true or false");
            event.is_durable = durable->integer != 0;
        }
        event.data = hash_of(object.find("data"));
        event.state = hash_of(object.find("state"));
        logs_.events.push_back(event);
        return std::nullopt;
    }

    Problem take_kind(const Datum& object, ServerEvent& event) const {
        const Datum* name = object.find("event");
        if (name == nullptr) return wrong(object, "\"event\" is missing");
        for (const auto& [known, kind] : kinds) {
            if (name->kind != Datum::Kind::text || name->text != known) continue;
            event.kind = kind;
            return std::nullopt;
        }
        std::string names;
        for (const auto& [known, kind] : kinds)
            names += fmt::format("{}{}", names.empty() ? "" : ", ", known);
        return wrong(*name,
                     fmt::format("there is no event {}; choose one of {}", to_text(*name), names));
    }

    // Reads the name of a server. The number 1 means n1.
    Problem take_server(const Datum& object, const char* key, std::uint32_t& server) {
        const Datum* datum = object.find(key);
        if (datum == nullptr) return wrong(object, fmt::format("\"{}\" is missing", key));
        const bool is_number = datum->kind == Datum::Kind::integer;
        if (!is_number && (datum->kind != Datum::Kind::text || datum->text.empty()))
            return wrong(*datum,
                         fmt::format("\"{}\" should be the name or number of a server", key));
        const std::string name =
            is_number ? fmt::format("n{}", datum->integer) : std::string(datum->text);
        const auto found =
            std::find_if(logs_.servers.begin(), logs_.servers.end(),
                         [&](const LoggedServer& each) { return each.name == name; });
        server = static_cast<std::uint32_t>(found - logs_.servers.begin());
        if (found == logs_.servers.end()) logs_.servers.push_back({name, std::nullopt});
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
        const Kind kind = event.kind;
        const bool changes_log = kind == Kind::append || kind == Kind::truncate ||
                                 kind == Kind::apply || kind == Kind::snapshot;
        struct Field {
            const char* key;
            std::uint64_t& value;
            bool is_required;
            std::int64_t least;
        };
        const std::array fields = {
            Field{"term", event.term.value, kind != Kind::start, 0},
            Field{"index", event.entry.index.value, changes_log || kind == Kind::commit,
                  changes_log ? 1 : 0},
            Field{"entry_term", event.entry.term.value, kind == Kind::append, 0}};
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
};

}  // namespace

// A trace and a history have neither of these fields in their first line.
bool is_server_log(std::string_view text) {
    const std::string_view line = first_line(text);
    const auto has = [line](std::string_view key) { return line.find(key) != line.npos; };
    return line.empty() || (line.starts_with("{") && !line.starts_with("{\"format\":") &&
                            has("\"event\"") && has("\"node\""));
}

std::optional<Diagnostic> add_server_log(std::string_view text, const std::string& file,
                                         ServerLogs& logs) {
    return Reader(file, logs).read(text);
}

}  // namespace whitewater::tools
