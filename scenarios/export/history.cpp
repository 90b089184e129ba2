// Writes what the clients of a run saw, for checkers of histories.
#include <fmt/format.h>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/export/export.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/json_text.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::scenarios {

using kv::TraceKind;
using sim::Record;

namespace {

void begin_history_line(const Record& event, const char* what, std::string& out) {
    out += fmt::format("{{\"t\":{},\"p\":{},\"e\":\"{}\",\"id\":", event.time.us,
                       event.node.value - client(0).value, what);
    sim::append_hex(out, event.op.value);
}

// Appends the line for the call of an operation. Returns what is wrong with the event, or "".
std::string append_call(const Record& event, std::string_view text, std::string& out) {
    // These are in the order of kv::OperationKind.
    constexpr std::array functions = {"get", "put", "remove", "append", "cas"};
    const auto request = kv::parse_request(text);
    if (!request || !is_client(event.node))
        return fmt::format("does not call an operation: '{}'", printable(utf8_prefix(text, 80)));
    if (request->kind == kv::OperationKind::call)
        return "calls an application, for which no checker of histories has a model";
    begin_history_line(event, "invoke", out);
    out += fmt::format(R"(,"f":"{}","k":{})",
                       name_in<kv::OperationKind::cas>(functions, request->kind),
                       json_string(request->key));
    if (request->kind == kv::OperationKind::put || request->kind == kv::OperationKind::append)
        out += R"(,"v":)" + json_string(request->argument);
    if (request->kind == kv::OperationKind::cas)
        out += fmt::format(R"(,"v":[{},{}])", json_string(request->expected),
                           json_string(request->argument));
    out += "}\n";
    return {};
}

// Appends the line for the end of an operation. Returns what is wrong with the event, or "". A
// refusal becomes "fail" only if the operation certainly had no effect. If another server may still
// receive it, it becomes "info".
std::string append_end(const Record& event, std::string_view text, std::string& out) {
    using enum kv::ResultWord;
    if (!is_client(event.node)) return "ends an operation, but not at a client";
    const auto word = static_cast<kv::ResultWord>(event.label);
    const char* if_known = word == refused ? "fail" : "ok";
    begin_history_line(event, kv::response_of(word, text) ? if_known : "info", out);
    if (word == failed || word == failed_seeing_value || word == failed_seeing_none)
        out += R"(,"r":false)";
    if (word == value || word == failed_seeing_value) out += R"(,"v":)" + json_string(text);
    if (word == none || word == failed_seeing_none) out += R"(,"v":null)";
    out += "}\n";
    return {};
}

}  // namespace

// Writes the calls and answers of the trace's clients as a history in JSON Lines, which `whitewater
// check` can read. Returns an error if the trace has no such operations, or a malformed one.
Result<void> write_history(const sim::Trace& trace, const std::string& file, const TextOut& out) {
    // Each trace names its kinds in its own schema, so this number may mean something else there.
    if (name_of(static_cast<sim::Kind>(TraceKind::invoke), trace.schema) != "invoke")
        return about(file,
                     "this trace is not of the key-value store, so it has no known operations");
    constexpr std::size_t flush_size = 65'536;
    std::string lines = "{\"meta\":{\"model\":\"kv\"}}\n";
    bool has_calls = false;
    for (const Record& event : trace.records) {
        const bool is_call = has_kind(event, TraceKind::invoke);
        if (!is_call && !has_kind(event, TraceKind::result)) continue;
        has_calls |= is_call;
        const std::string_view text = trace.text_of(event.seq);
        const std::string mistake =
            is_call ? append_call(event, text, lines) : append_end(event, text, lines);
        if (!mistake.empty()) return about(file, fmt::format("event {} {}", event.seq, mistake));
        if (lines.size() < flush_size) continue;
        out(lines);
        lines.clear();
    }
    if (!has_calls)
        return about(file, "no client called an operation in this run, so there is no history");
    out(lines);
    return {};
}

}  // namespace whitewater::scenarios
