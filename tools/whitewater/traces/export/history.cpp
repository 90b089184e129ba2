// Writes what the clients of a run saw, for checkers of histories.
#include <fmt/format.h>

#include "kv/observe/trace_words.hpp"
#include "kv/trace_schema.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/names.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/text_buffer.hpp"
#include "tools/whitewater/traces/export/export.hpp"

namespace whitewater::tools {

using kv::OperationKind;
using kv::TraceKind;
using sim::Record;

namespace {

class HistoryWriter {
  public:
    HistoryWriter(const std::string& file, std::string& out) : file_(file), out_(out) {}

    std::optional<Diagnostic> call(const Record& event, std::string_view text) {
        const auto request = kv::parse_request(text);
        if (!request || !is_client(event.node))
            return about(file_, fmt::format("event {} does not call an operation: '{}'", event.seq,
                                            printable(utf8_prefix(text, 80))));
        begin(event, "invoke");
        member("f", name_in<OperationKind::cas>(functions, request->kind));
        member("k", request->key);
        const bool writes =
            request->kind == OperationKind::put || request->kind == OperationKind::append;
        if (writes) member("v", request->argument);
        if (request->kind == OperationKind::cas) {
            out_ += ",\"v\":[";
            sim::append_string(out_, request->expected);
            out_ += ',';
            sim::append_string(out_, request->argument);
            out_ += ']';
        }
        out_ += "}\n";
        ++operations_;
        return std::nullopt;
    }

    // The outcome of a refused operation is unknown, because another server may still receive it.
    std::optional<Diagnostic> end(const Record& event, std::string_view text) {
        if (!is_client(event.node))
            return about(file_,
                         fmt::format("event {} ends an operation, but not at a client", event.seq));
        const auto word = static_cast<kv::ResultWord>(event.label);
        const auto response = kv::response_of(word, text);
        begin(event, response ? "ok" : "info");
        using kv::ResultWord;
        const bool is_failed = word == ResultWord::failed ||
                               word == ResultWord::failed_seeing_value ||
                               word == ResultWord::failed_seeing_none;
        if (is_failed) out_ += ",\"r\":false";
        if (word == ResultWord::value || word == ResultWord::failed_seeing_value) member("v", text);
        if (word == ResultWord::none || word == ResultWord::failed_seeing_none)
            out_ += ",\"v\":null";
        out_ += "}\n";
        return std::nullopt;
    }

    std::uint64_t operations() const { return operations_; }

  private:
    static constexpr std::array functions = {"get", "put", "remove", "append", "cas"};

    void begin(const Record& event, const char* what) {
        out_ += fmt::format("{{\"t\":{},\"p\":{},\"e\":\"{}\",\"id\":", event.time.us,
                            event.node.value - client(0).value, what);
        sim::append_hex(out_, event.op.value);
    }
    void member(const char* name, std::string_view value) {
        out_ += fmt::format(",\"{}\":", name);
        sim::append_string(out_, value);
    }

    const std::string& file_;
    std::string& out_;
    std::uint64_t operations_ = 0;
};

}  // namespace

std::optional<Diagnostic> write_history(const sim::Trace& trace, const std::string& file,
                                        const TextOut& out) {
    if (name_of(static_cast<sim::Kind>(TraceKind::invoke), trace.schema) != "invoke")
        return about(file,
                     "this trace is not of the key-value store, so it has no known operations");
    std::string lines = "{\"meta\":{\"model\":\"kv\"}}\n";
    HistoryWriter writer(file, lines);
    for (const Record& event : trace.records) {
        const bool is_call = event.kind == static_cast<sim::Kind>(TraceKind::invoke);
        const bool is_end = event.kind == static_cast<sim::Kind>(TraceKind::result);
        if (!is_call && !is_end) continue;
        const std::string_view text = trace.text_of(event.seq);
        if (auto wrong = is_end ? writer.end(event, text) : writer.call(event, text)) return wrong;
        if (lines.size() < 65'536) continue;
        out(lines);
        lines.clear();
    }
    if (writer.operations() == 0)
        return about(file, "no client called an operation in this run, so there is no history");
    out(lines);
    return std::nullopt;
}

}  // namespace whitewater::tools
