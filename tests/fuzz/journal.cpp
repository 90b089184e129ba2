// Fuzzes the journals of real servers. They are refused, or merged into a valid trace.
#include "sim/base/check.hpp"
#include "sim/trace/files/binary.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tools/importers/journals/merge.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    std::vector<importers::JournalFile> files;
    for (std::string_view rest = as_text({data, size}); !rest.empty();) {
        const std::string_view one = rest.substr(0, rest.find("\x89WWJ", 1));
        rest.remove_prefix(one.size());
        Result<sim::Journal> journal = sim::read_journal(as_bytes(one), "fuzzed");
        if (journal) files.push_back({"fuzzed", std::move(journal.value())});
    }
    if (files.empty()) return 0;
    const Result<importers::MergedTrace> merged = importers::merge_journals(files, Time::never());
    if (merged) CHECK(sim::from_binary(sim::to_binary(merged.value().trace), "merged").has_value());
    return 0;
}
