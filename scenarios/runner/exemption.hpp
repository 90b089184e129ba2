// Something that didn't count in a run, and why.
#pragma once

#include <string>

namespace whitewater::scenarios {

struct Exemption {
    std::string id;      // never changes, such as "void.durability"; many runs are counted by it
    std::string what;    // a check, a finding's ID, or a part of a demand: "the recovery of n3"
    std::string reason;  // for people; it may follow the word "because"
    friend bool operator==(const Exemption&, const Exemption&) = default;
};

}  // namespace whitewater::scenarios
