// Reads a folder of recorded histories, and the table of their verdicts.
#include "tests/tools/importers/known_logs.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <sstream>

#include "kv/linearizability/readers/store_history.hpp"
#include "sim/base/check.hpp"
#include "tests/support/project_file.hpp"
#include "tests/tools/importers/read_log.hpp"

namespace whitewater::linearizability {
namespace {

// Returns a log without its text for each row of the form `| NAME | OPERATIONS | ok or bad |`.
std::map<std::string, KnownLog> rows_of_verdicts(const std::string& readme) {
    std::map<std::string, KnownLog> rows;
    std::istringstream lines(readme);
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with('|')) continue;
        std::ranges::replace(line, '|', ' ');
        KnownLog log;
        std::string verdict;
        std::istringstream(line) >> log.name >> log.operations >> verdict;
        if (verdict != "ok" && verdict != "bad") continue;
        log.judgement = verdict == "ok" ? Judgement::ok : Judgement::not_linearizable;
        rows[log.name] = log;
    }
    return rows;
}

bool is_named_like_a_history(const std::filesystem::path& file) {
    const std::string ending = file.extension().string();
    return ending == ".log" || ending == ".txt" || ending == ".edn" || ending == ".jsonl";
}

}  // namespace

Result<std::vector<KnownLog>> known_logs_in(const std::string& folder) {
    const std::string readme = folder + "/README.md";
    const auto error = [&](const std::string& what) {
        return Diagnostic{{readme, 0, 0, 1}, what, ""};
    };
    if (!std::filesystem::is_regular_file(readme))
        return error("this file is missing; it must list the histories and their verdicts");
    std::map<std::string, KnownLog> rows = rows_of_verdicts(testing::read_file(readme));
    std::vector<KnownLog> logs;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
        if (!entry.is_regular_file() || !is_named_like_a_history(entry.path())) continue;
        auto row = rows.extract(entry.path().filename().string());
        if (row.empty()) return error(entry.path().string() + " has no row of its own");
        row.mapped().text = testing::read_file(entry.path().string());
        logs.push_back(std::move(row.mapped()));
    }
    if (!rows.empty()) return error("the folder lacks " + rows.begin()->first);
    if (logs.empty()) return error("the folder has no history");
    std::ranges::sort(logs, {}, &KnownLog::name);
    return logs;
}

Result<std::vector<KnownLog>> recorded_logs() {
    const char* folder = std::getenv("WHITEWATER_HISTORIES");
    if (folder == nullptr || *folder == '\0') return std::vector<KnownLog>{};
    return known_logs_in(folder);
}

History history_of(const KnownLog& log) {
    const Result<Log> read = read_log(log.text, log.name);
    CHECK(read.has_value(), "{}", to_text(read.errors().front()));
    const std::optional<StoreModel> model = suggested_store_model(read.value());
    CHECK(model.has_value(), "{} is not the history of a store", log.name);
    const Result<History> history = store_history(read.value(), *model);
    CHECK(history.has_value(), "{}", to_text(history.errors().front()));
    return history.value();
}

}  // namespace whitewater::linearizability
