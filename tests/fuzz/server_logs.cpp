// Fuzzes the reader and the judge of server logs. Errors must name the file, and the verdict must
// not depend on how the events of different servers interleave.
#include <algorithm>

#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tools/analysis/server_logs/judge.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    const std::string_view text = as_text(ByteView{data, size});
    importers::is_server_log(text);
    importers::ServerLogs logs;
    importers::LogOptions options;
    if (text.contains("shard")) options.renamings = {{"group", "span.shard"}, {"leader", "won"}};
    if (const auto added = importers::add_server_log(text, "fuzzed.log", logs, options); !added) {
        const Diagnostic& problem = added.errors().front();
        CHECK(!problem.message.empty() && problem.place.file == "fuzzed.log" &&
              problem.place.line > 0 && problem.place.column > 0);
        return 0;
    }
    for (const importers::IgnoredInLogs& each : logs.doubts)
        CHECK(each.count > 0 && each.line > 0 && !each.what.empty());
    const analysis::ServerLogVerdict verdict = analysis::judge_server_logs(logs);
    for (const raft::Violation& each : verdict.findings.all()) CHECK(!each.sentence.empty());
    const auto by_server = [](const importers::ServerEvent& a, const importers::ServerEvent& b) {
        return a.server > b.server;
    };
    std::ranges::stable_sort(logs.events, by_server);
    const analysis::ServerLogVerdict again = analysis::judge_server_logs(logs);
    CHECK(again.findings.is_empty() == verdict.findings.is_empty());
    return 0;
}
