// Chooses the reader for a trace file.
#include "sim/trace/files/file.hpp"

#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/json.hpp"

namespace whitewater::sim {

namespace {

// The beginning of every JSON Lines trace.
constexpr std::string_view jsonl_start = R"({"format":"whitewater-trace")";

// Returns the text without what editors put before it: a byte order mark and blank lines.
std::string_view content_of(ByteView bytes) {
    return trimmed_left(without_byte_order_mark(as_text(bytes)));
}

// Returns a hint about what the file is if it isn't a trace, or an empty string.
std::string resemblance(std::string_view text) {
    if (!is_utf8(text)) return "if it is compressed, unpack it first";
    if (text.starts_with("<"))
        return "it looks like a web page; 'whitewater run --trace' writes the trace itself";
    return {};
}

}  // namespace

bool is_text_trace(ByteView bytes) {
    const std::string_view text = content_of(bytes);
    return text.starts_with("{") &&
           has_any(text.substr(0, text.find('\n')),
                   {R"("format":"whitewater-trace")", R"("format": "whitewater-trace")"});
}

bool is_unknown_file(ByteView bytes) {
    const std::string_view text = content_of(bytes);
    return !text.empty() && !is_binary_trace(bytes) && !starts_with_any(text, {"{", "<"});
}

Result<Trace> read_trace(ByteView bytes, const std::string& file) {
    const std::string_view text = content_of(bytes);
    if (text.empty()) return about(file, "the file is empty: it holds no trace");
    if (is_binary_trace(bytes)) return from_binary(bytes, file);
    if (jsonl_start.starts_with(text))
        return Diagnostic{{file, 1, 0, 1}, "the trace is cut off in the middle of its header", {}};
    if (text.starts_with("{")) return from_jsonl(as_text(bytes), file);
    std::string message = "this is not a trace of Whitewater";
    if (const std::string hint = resemblance(text); !hint.empty()) message += ": " + hint;
    return about(file, message);
}

}  // namespace whitewater::sim
