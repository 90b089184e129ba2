// Holds the current request and its answer.
#include "tools/page/engine/exchange.hpp"

#include <stdexcept>

#include "sim/trace/files/file.hpp"
#include "sim/trace/files/json.hpp"

namespace whitewater::live {

namespace {

std::string current_request;

}  // namespace

// Returns where to write the next request.
extern "C" char* whitewater_request(std::size_t size) {
    current_request.resize(size);
    return current_request.data();
}

std::string_view request() {
    return current_request;
}

sim::Trace trace_in(std::string_view file) {
    Result<sim::Trace> trace = sim::read_trace(as_bytes(file), "trace");
    if (!trace) throw std::runtime_error(trace.errors().front().message);
    return std::move(*trace);
}

// Runs `work`, and returns the table through which JavaScript finds its parts in our memory. No
// exception may reach JavaScript, so the first part holds the error, or is empty.
PartTable answer_of(const std::function<Parts()>& work) {
    // Both are static, because JavaScript reads them after this call, until it makes the next one.
    static Parts parts;
    static std::vector<std::uintptr_t> table;
    parts.clear();  // frees the last answer before `work` needs memory
    try {
        parts = work();
        parts.insert(parts.begin(), "");
    } catch (const std::bad_alloc&) {
        parts = {"this run is too large for a browser; 'whitewater show' can print it"};
    } catch (const std::exception& failure) {
        parts = {failure.what()};
    }
    // The table has the number of parts, and then the address and the size of each.
    table = {parts.size()};
    for (const std::string& part : parts)
        table.insert(table.end(), {reinterpret_cast<std::uintptr_t>(part.data()), part.size()});
    return table.data();
}

}  // namespace whitewater::live

// Rejects a trace in JSON Lines. This replaces the real reader, which would make every page larger.
whitewater::Result<whitewater::sim::Trace> whitewater::sim::from_jsonl(std::string_view text,
                                                                       const std::string& file) {
    const char* const message =
        is_text_trace(as_bytes(text))
            ? "this trace is in JSON Lines; create its page with 'whitewater view TRACE'"
            : "this is not a trace of Whitewater";
    return about(file, message);
}
