// Prints the table of needs for tests/kinds/check: a name, a feature, and advice, with tabs
// between.
#include <fmt/format.h>

#include "scenarios/language/step_table.hpp"

int main() {
    using namespace whitewater::scenarios;
    for (const StepRow& row : step_rows)
        fmt::print("{}\t{}\t{}\n", row.name, row.need ? row_of(*row.need).word : "", row.instead);
}
