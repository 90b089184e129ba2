// Chooses the reader for a trace file.
#include "sim/trace/files/file.hpp"

#include <algorithm>

#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/json.hpp"

namespace whitewater::sim {

namespace {

// The beginning of every JSON Lines trace.
constexpr std::string_view jsonl_start = R"({"format":"whitewater-trace")";

// Returns the text without what editors put before it: a byte order mark and blank lines.
std::string_view content_of(ByteView bytes) {
    std::string_view text = as_text(bytes);
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

// Returns a hint about what the file is if it isn't a trace, or an empty string.
std::string resemblance(std::string_view text) {
    if (text.starts_with("\x1F\x8B")) return "it is compressed with gzip: unpack it first";
    if (text.starts_with("\x28\xB5\x2F\xFD")) return "it is compressed with zstd: unpack it first";
    if (text.starts_with("PK\x03\x04")) return "it is a zip archive: unpack it first";
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
        return "it is in UTF-16: save it as UTF-8";
    if (text.starts_with("<"))
        return "it looks like a web page; 'whitewater run --trace' writes the trace itself";
    return {};
}

}  // namespace

bool is_text_trace(ByteView bytes) {
    const std::string_view text = content_of(bytes);
    if (!text.starts_with("{")) return false;
    const std::string_view line = text.substr(0, text.find('\n'));
    const auto has = [line](std::string_view part) {
        return line.find(part) != std::string_view::npos;
    };
    return has(R"("format":"whitewater-trace")") || has(R"("format": "whitewater-trace")");
}

bool is_unknown_file(ByteView bytes) {
    const std::string_view text = content_of(bytes);
    return !text.empty() && !is_binary_trace(bytes) && !text.starts_with("{") &&
           resemblance(text).empty();
}

Result<Trace> read_trace(ByteView bytes, const std::string& file) {
    const Place place{file, 0, 0, 1};
    const std::string_view text = content_of(bytes);
    if (text.empty()) return Diagnostic{place, "the file is empty: it holds no trace", {}};
    if (is_binary_trace(bytes)) return from_binary(bytes, file);
    if (jsonl_start.starts_with(text))
        return Diagnostic{{file, 1, 0, 1}, "the trace is cut off in the middle of its header", {}};
    if (text.starts_with("{")) return from_jsonl(as_text(bytes), file);
    std::string message = "this is not a trace of Whitewater";
    if (const std::string hint = resemblance(text); !hint.empty()) message += ": " + hint;
    return Diagnostic{place, message, {}};
}

}  // namespace whitewater::sim
