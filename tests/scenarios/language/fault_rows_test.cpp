// The parser follows the table of faults.
#include <gtest/gtest.h>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios::fault_rows_test {
namespace {

TEST(FaultRows, OfMachinesAreReadAsTheyArePrinted) {
    for (const FaultRow& row : fault_rows) {
        FaultRow::What what = row.what;
        auto* fault = std::get_if<MachineFault>(&what);
        if (fault == nullptr) continue;
        // `loses` has no default for its files.
        if (auto* loss = std::get_if<DiskLoses>(fault)) loss->files = FilePattern("*.log");
        const std::string step = to_text(*fault, "n1");
        const Result<Scenario> scenario = parse(step + "\n", "row");
        ASSERT_TRUE(scenario) << step;
        const auto& read = std::get<FaultStep>(scenario.value().steps.at(0).action);
        EXPECT_EQ(std::get<OnMachines>(read.fault).fault, *fault) << step;
        EXPECT_EQ(bool(parse(step + " for 1s\n", "row")), may_have_duration(read)) << step;
    }
}

TEST(FaultRows, ThatRepairOrActOnceAreNoClauses) {
    const auto is_clause = [](const std::string& fault) {
        return bool(parse("chaos for 1s\n    " + fault + " every 100ms\n", "row"));
    };
    EXPECT_TRUE(is_clause("disk fails sync"));
    EXPECT_TRUE(is_clause("clock leader freezes"));
    for (const char* fault : {"disk fails sync once", "disk mends", "clock mends", "restart all"})
        EXPECT_FALSE(is_clause(fault)) << fault;
}

}  // namespace
}  // namespace whitewater::scenarios::fault_rows_test
