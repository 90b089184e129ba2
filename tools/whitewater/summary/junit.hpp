// Writes results in the XML format that CI servers read (JUnit).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/time.hpp"

namespace whitewater::tools {

struct JunitCase {
    enum class Outcome : std::uint8_t { passed, failed, skipped };

    std::string name;
    Outcome outcome{};
    std::string message{};  // why it failed or was skipped
    std::string type{};     // of the failure
    std::string details{};  // may have several lines
    Duration time{};
};

// Returns the XML, which is valid whatever bytes the strings hold. `title` is the `classname` of
// each case.
std::string junit_text(const std::string& title, const std::vector<JunitCase>& cases);

}  // namespace whitewater::tools
