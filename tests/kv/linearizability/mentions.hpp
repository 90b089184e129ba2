// Compares messages by the facts in them, so that tests don't break when a message is reworded.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace whitewater::linearizability {

// Succeeds if `text` contains all `facts` in this order.
inline ::testing::AssertionResult mentions(const std::string& text,
                                           const std::vector<std::string>& facts) {
    std::size_t at = 0;
    for (const std::string& fact : facts) {
        const std::size_t found = text.find(fact, at);
        if (found == std::string::npos)
            return ::testing::AssertionFailure() << "missing: " << fact << "\nin: " << text;
        at = found + fact.size();
    }
    return ::testing::AssertionSuccess();
}

}  // namespace whitewater::linearizability
