// Chooses the reader for a trace file.
#include "sim/trace/file.hpp"

#include "sim/trace/binary.hpp"
#include "sim/trace/json.hpp"

namespace whitewater::sim {

namespace {

// The beginning of every JSON Lines trace.
constexpr std::string_view jsonl_start = R"({"format":"whitewater-trace")";

// Returns a hint about what the file is if it isn't a trace, or an empty string.
std::string resemblance(std::string_view text) {
    if (text.starts_with("\x1F\x8B")) return "it is compressed with gzip: unpack it first";
    if (text.starts_with("\x28\xB5\x2F\xFD")) return "it is compressed with zstd: unpack it first";
    if (text.starts_with("PK\x03\x04")) return "it is a zip archive: unpack it first";
    if (text.starts_with("<"))
        return "it looks like a web page; 'whitewater run --trace' writes the trace itself";
    return {};
}

}  // namespace

bool is_unknown_file(ByteView bytes) {
    const std::string_view text = as_text(bytes);
    return !text.empty() && !is_binary_trace(bytes) && !text.starts_with("{") &&
           resemblance(text).empty();
}

Result<Trace> read_trace(ByteView bytes, const std::string& file) {
    const Place place{file, 0, 0, 1};
    if (bytes.empty()) return Diagnostic{place, "the file is empty: it holds no trace", {}};
    if (is_binary_trace(bytes)) return from_binary(bytes, file);
    const std::string_view text = as_text(bytes);
    if (jsonl_start.starts_with(text))
        return Diagnostic{{file, 1, 0, 1}, "the trace is cut off in the middle of its header", {}};
    if (text.starts_with("{")) return from_jsonl(text, file);
    std::string message = "this is not a trace of Whitewater";
    if (const std::string hint = resemblance(text); !hint.empty()) message += ": " + hint;
    return Diagnostic{place, message, {}};
}

}  // namespace whitewater::sim
