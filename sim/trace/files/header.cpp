// Converts the header of a trace file to JSON and back.
//
// Both forms of a trace begin with this object, whose keys are in this order:
//
//   format         always "whitewater-trace"
//   version        of the format; header.hpp says which ones we read
//   whitewater     the version that wrote the trace
//   raft, known, fail_on, raft_flags
//                  the Raft under test and the options of the run, if there were any
//   scenario_file  the name of the scenario's file, for people only
//   seed           the seed of the run, which is never negative
//   fingerprint    a hash of all events, as a hexadecimal string. The same scenario, seed, and
//                  version give the same one on every machine
//   verdict        one line for people; empty until the run ends
//   findings       only in JSON Lines, and only if there are any. They are as in --json, but
//                  `at_us` is called `time`, and `signature` and empty lists are left out. If a
//                  server has stopped, `message` has the reason that it gave
//   events, facts, texts
//                  the number of each in the file
//   scenario       the text of the scenario
//   schema         the names of kinds, labels, fields, and details
//
// If a label, `a`, `b`, or a field has the name of a list in `labels`, its values stand for the
// words of that list. The binary form has their positions, and JSON Lines has the words.
//
// The schema has these keys. The details and words that no event uses may be left out.
//
//   kinds    a list of {kind, name, label, a, b}
//   labels   a list of {name, words}
//   fields   the names of the fields of facts
//   details  a list of [key, name, type]. The type is number, flag, node, nodes, groups (of nodes),
//            or word, followed by the name of its list
#include "sim/trace/files/header.hpp"

#include <algorithm>
#include <utility>

#include "sim/trace/files/invariants.hpp"
#include "sim/trace/files/json_text.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

namespace {

using Json = nlohmann::json;

constexpr char format_name[] = "whitewater-trace";
// In the order of DetailType
const std::vector<std::string> type_names = {"number", "flag", "word", "node", "nodes", "groups"};

// -- Writing --------------------------------------------------------------------------------------

template <class Item, class Append>
void append_list(std::string& out, const std::vector<Item>& items, Append append) {
    out += '[';
    for (const Item& item : items) append(&item == &items.front() ? out : out += ',', item);
    out += ']';
}

void append_named_string(std::string& out, std::string_view key, const std::string& text) {
    if (text.empty()) return;
    out += fmt::format(",\"{}\":", key);
    append_string(out, text);
}

void append_kind(std::string& out, const Schema::KindRow& row) {
    out += fmt::format("{{\"kind\":{},\"name\":", static_cast<unsigned>(row.kind));
    append_string(out, row.name);
    append_named_string(out, "label", row.label);
    append_named_string(out, "a", row.a);
    append_named_string(out, "b", row.b);
    out += '}';
}

void append_schema(std::string& out, const Schema& schema) {
    append_list(out += "{\"kinds\":", schema.kinds, append_kind);
    append_list(out += ",\"labels\":", schema.labels,
                [](std::string& to, const Schema::LabelList& list) {
                    append_string(to += "{\"name\":", list.name);
                    append_list(to += ",\"words\":", list.words, append_string);
                    to += '}';
                });
    append_list(out += ",\"fields\":", schema.fields, append_string);
    append_list(
        out += ",\"details\":", schema.details, [](std::string& to, const Schema::DetailRow& row) {
            append_string(to += fmt::format("[{},", static_cast<unsigned>(row.key)), row.name);
            append_string(to += ',', type_names[std::to_underlying(row.type)]);
            if (!row.words.empty()) append_string(to += ',', row.words);
            to += ']';
        });
    out += '}';
}

// Appends nothing if there are no items.
template <class Item, class Append>
void append_named_list(std::string& out, const char* key, const std::vector<Item>& items,
                       Append append) {
    if (!items.empty()) append_list(out += fmt::format(",\"{}\":", key), items, append);
}

void append_finding(std::string& out, const TraceFinding& finding) {
    append_string(out += "{\"verdict\":", finding.verdict);
    append_named_string(out, "name", finding.name);
    append_named_string(out, "id", finding.id);
    append_named_string(out, "gravity", finding.gravity);
    append_named_string(out, "sentence", finding.sentence);
    append_named_string(out, "message", finding.message);
    out += fmt::format(R"(,"time":{},"event":{},"line":{})", finding.at.us, finding.event,
                       finding.line);
    append_named_list(out, "servers", finding.servers,
                      [](std::string& to, NodeId id) { append_string(to, name_of(id)); });
    append_named_list(out, "entries", finding.entries,
                      [](std::string& to, TraceFinding::Entry entry) {
                          append_number(to += "{\"index\":", entry.index);
                          append_number(to += ",\"term\":", entry.term);
                          to += '}';
                      });
    append_named_list(out, "events", finding.events, append_number);
    append_named_list(out, "operations", finding.operations,
                      [](std::string& to, OperationId op) { append_hex(to, op.value); });
    out += '}';
}

// -- Reading --------------------------------------------------------------------------------------

// Reads values from JSON objects and remembers the first that is missing or has the wrong type.
class FieldReader {
  public:
    std::string string(const Json& object, const char* key) {
        return required(string_in(member(object, key)), key);
    }
    std::uint64_t number(const Json& object, const char* key) {
        return required(number_in(member(object, key)), key);
    }
    std::string optional_string(const Json& object, const char* key) {
        return object.contains(key) ? string(object, key) : std::string();
    }
    const Json& list(const Json& object, const char* key) {
        const auto found = object.find(key);
        if (found != object.end() && found->is_array()) return *found;
        report(key);
        return empty_list_;
    }
    const Json& optional_list(const Json& object, const char* key) {
        return object.contains(key) ? list(object, key) : empty_list_;
    }
    std::vector<std::string> strings(const Json& object, const char* key) {
        std::vector<std::string> result;
        for (const Json& item : list(object, key)) result.push_back(required(string_in(item), key));
        return result;
    }
    // Returns the value. If there is none, reports `key` and returns an empty one.
    template <class Value>
    Value required(std::optional<Value> value, const char* key) {
        if (!value) report(key);
        return std::move(value).value_or(Value());
    }

    void report(const char* key) {
        if (bad_key_.empty()) bad_key_ = key;
    }
    // Returns the key of that value, or an empty string.
    const std::string& bad_key() const { return bad_key_; }

  private:
    // Returns an empty list if the key is missing, which is neither a string nor a number.
    const Json& member(const Json& object, const char* key) const {
        const auto found = object.find(key);
        return found == object.end() ? empty_list_ : *found;
    }

    std::string bad_key_;
    const Json empty_list_ = Json::array();
};

// Reads [key, name, type] or [key, name, type, words].
std::optional<Schema::DetailRow> detail_row_in(const Json& row) {
    if (!row.is_array() || row.size() < 3 || row.size() > 4) return std::nullopt;
    const std::uint64_t key = number_in(row[0]).value_or(256);
    const auto name = string_in(row[1]);
    const auto type = std::ranges::find(type_names, string_in(row[2]));
    const auto words = row.size() == 4 ? string_in(row[3]) : "";
    if (key > 255 || !name || type == type_names.end() || !words) return std::nullopt;
    return Schema::DetailRow{static_cast<DetailKey>(key), *name,
                             static_cast<DetailType>(type - type_names.begin()), *words};
}

Schema schema_in(const Json& header, FieldReader& fields) {
    Schema schema;
    const auto found = header.find("schema");
    if (found == header.end() || !found->is_object()) {
        fields.report("schema");
        return schema;
    }
    for (const Json& row : fields.list(*found, "kinds")) {
        const std::uint64_t number = fields.number(row, "kind");
        if (number > 255) fields.report("kind");
        schema.kinds.push_back({static_cast<Kind>(number), fields.string(row, "name"),
                                fields.optional_string(row, "label"),
                                fields.optional_string(row, "a"),
                                fields.optional_string(row, "b")});
    }
    for (const Json& list : fields.list(*found, "labels"))
        schema.labels.push_back({fields.string(list, "name"), fields.strings(list, "words")});
    schema.fields = fields.strings(*found, "fields");
    for (const Json& row : fields.optional_list(*found, "details"))
        schema.details.push_back(fields.required(detail_row_in(row), "details"));
    return schema;
}

TraceFinding finding_in(const Json& json, FieldReader& fields) {
    TraceFinding finding{.verdict = fields.string(json, "verdict"),
                         .name = fields.optional_string(json, "name"),
                         .id = fields.optional_string(json, "id"),
                         .sentence = fields.optional_string(json, "sentence"),
                         .at = Time{static_cast<std::int64_t>(fields.number(json, "time"))},
                         .event = fields.number(json, "event"),
                         .line = fields.number(json, "line")};
    finding.gravity = fields.optional_string(json, "gravity");
    finding.message =
        json.contains("message") ? fields.string(json, "message") : stop_message_in(finding);
    for (const Json& name : fields.optional_list(json, "servers")) {
        finding.servers.push_back(address_named(string_in(name).value_or("")).value_or(nobody));
        if (!is_node(finding.servers.back())) fields.report("servers");
    }
    for (const Json& entry : fields.optional_list(json, "entries"))
        finding.entries.push_back({fields.number(entry, "index"), fields.number(entry, "term")});
    for (const Json& event : fields.optional_list(json, "events"))
        finding.events.push_back(fields.required(number_in(event), "findings"));
    for (const Json& op : fields.optional_list(json, "operations"))
        finding.operations.push_back({fields.required(number_in(op), "findings")});
    return finding;
}

// Takes only the numbers of events, facts, and texts from `counts`.
std::string header_of(const Trace& trace, const TraceHeader& counts,
                      const std::vector<TraceFinding>& findings) {
    std::string out = fmt::format("{{\"format\":\"{}\",\"version\":{},\"whitewater\":", format_name,
                                  trace_format_version);
    append_string(out, trace.version);
    append_named_string(out, "raft", trace.raft);
    append_named_list(out, "known", trace.known, append_string);
    append_named_string(out, "fail_on", trace.fail_on);
    append_named_list(out, "raft_flags", trace.raft_flags, append_string);
    out += ",\"scenario_file\":";
    append_string(out, trace.scenario_file);
    out += ",\"seed\":";
    if (trace.seed <= largest_exact)
        append_number(out, trace.seed);
    else
        append_hex(out, trace.seed);
    out += ",\"fingerprint\":";
    append_hex(out, trace.fingerprint);
    out += ",\"verdict\":";
    append_string(out, trace.verdict);
    if (!findings.empty()) out += ",\"findings\":" + findings_json(findings, counts.events);
    out += fmt::format(",\"events\":{},\"facts\":{},\"texts\":{},\"scenario\":", counts.events,
                       counts.facts, counts.texts);
    append_string(out, trace.scenario);
    out += ",\"schema\":";
    append_schema(out, trace.schema);
    out += '}';
    return out;
}

}  // namespace

std::string header_json(const Trace& trace) {
    const TraceHeader counts{{}, trace.records.size(), trace.facts.size(), trace.texts.size()};
    return header_of(trace, counts, trace.findings);
}

std::string header_json(const TraceHeader& head) {
    return header_of(head.trace, head, head.trace.findings);
}

std::string binary_header_json(const Trace& trace, const TraceHeader& counts) {
    return header_of(trace, counts, {});
}

std::string findings_json(std::vector<TraceFinding> findings, Seq last) {
    std::erase_if(findings, [last](const TraceFinding& each) { return !is_within(each, last); });
    std::string out;
    append_list(out, findings, append_finding);
    return out;
}

std::string beyond_trace_limit(std::string_view limit) {
    return fmt::format(
        "this trace exceeds the limit of {}; record a shorter run, for example with "
        "--max-events",
        limit);
}

std::optional<std::vector<TraceFinding>> read_findings(std::string_view json) {
    if (json.size() > longest_trace_line) return std::nullopt;
    const Json list = Json::parse(json, nullptr, false);
    if (!list.is_array()) return std::nullopt;
    FieldReader fields;
    std::vector<TraceFinding> findings;
    for (const Json& each : list) findings.push_back(finding_in(each, fields));
    return fields.bad_key().empty() ? std::optional(findings) : std::nullopt;
}

Result<TraceHeader> read_header(std::string_view json, const Place& place) {
    const auto error = [&](std::string message) {
        return Diagnostic{place, std::move(message), {}};
    };
    if (json.size() > longest_trace_line) return error(beyond_trace_limit("64 MiB in its header"));
    const Json header = Json::parse(json, nullptr, false);
    if (!header.is_object() || !header.contains("format") || header["format"] != format_name) {
        return error(
            fmt::format("this is not a trace of Whitewater: it does not begin with a "
                        "header that says \"format\":\"{}\"",
                        format_name));
    }
    FieldReader fields;
    const std::uint64_t version = fields.number(header, "version");
    TraceHeader result;
    result.format = version;
    result.trace.version = fields.string(header, "whitewater");
    if (version == 0) fields.report("version");
    const bool is_known = version >= oldest_trace_format_version && version <= trace_format_version;
    if (fields.bad_key().empty() && !is_known) {
        return error(fmt::format(
            "this trace is in version {} of the format, written by Whitewater "
            "{}; this Whitewater reads versions {} to {}: {}",
            version, result.trace.version, oldest_trace_format_version, trace_format_version,
            version > trace_format_version ? "use a newer one" : "run its scenario again"));
    }
    result.trace.raft = fields.optional_string(header, "raft");
    if (header.contains("known")) result.trace.known = fields.strings(header, "known");
    result.trace.fail_on = fields.optional_string(header, "fail_on");
    if (header.contains("raft_flags"))
        result.trace.raft_flags = fields.strings(header, "raft_flags");
    result.trace.scenario_file = fields.string(header, "scenario_file");
    result.trace.seed = fields.number(header, "seed");
    result.trace.fingerprint = fields.number(header, "fingerprint");
    result.trace.verdict = fields.string(header, "verdict");
    for (const Json& finding : fields.optional_list(header, "findings"))
        result.trace.findings.push_back(finding_in(finding, fields));
    result.events = fields.number(header, "events");
    result.facts = fields.number(header, "facts");
    result.texts = fields.number(header, "texts");
    result.trace.scenario = fields.string(header, "scenario");
    result.trace.schema = schema_in(header, fields);
    if (version < 4 && !result.trace.schema.details.empty()) fields.report("details");
    if (version < 4 && !result.trace.findings.empty()) fields.report("findings");
    if (!fields.bad_key().empty())
        return error(fmt::format("the header's \"{}\" is missing or not what it should be",
                                 fields.bad_key()));
    if (result.events > most_trace_events) return error(beyond_trace_limit("100 million events"));
    if (std::max(result.facts, result.texts) > most_trace_parts)
        return error(beyond_trace_limit("200 million facts or texts"));
    return result;
}

}  // namespace whitewater::sim
