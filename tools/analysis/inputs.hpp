// Reads all that `whitewater check` is given: traces, histories, and the logs of servers.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"
#include "sim/base/bytes.hpp"
#include "sim/trace/trace.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::analysis {

struct TraceOrHistory {
    std::string file;
    std::variant<sim::Trace, linearizability::Log> contents;
};

struct Inputs {
    std::deque<Bytes> texts;                 // the files' contents, into which the histories point
    std::vector<TraceOrHistory> recordings;  // each gets its own verdict
    importers::ServerLogs logs;              // of one cluster
    std::vector<std::string> files;          // all that were read
    std::vector<std::string> skipped;        // files in folders that are no trace, history, or log
    std::vector<Diagnostic> errors;
    std::optional<linearizability::Log> joined;  // all histories as one, if each is of one client
};

// Returns true if the text is a history rather than a trace of Whitewater.
bool is_history(std::string_view text);

enum class HistoryGrouping : std::uint8_t { apart, together };

// Reads the files, and those in the folders. If there is a `format`, each is read as a history in
// it. The files of one etcd report always form one history, even with HistoryGrouping::apart.
Inputs read_inputs(const std::vector<std::string>& names,
                   std::optional<linearizability::Format> format, HistoryGrouping histories,
                   const importers::LogOptions& options);

}  // namespace whitewater::analysis
