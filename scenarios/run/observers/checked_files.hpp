// Notes whether the files that an adapter declares as checked exist, because a wrong pattern would
// otherwise switch off rot in silence.
#pragma once

#include <array>
#include <set>
#include <string>
#include <string_view>

#include "kv/cluster/cluster.hpp"

namespace whitewater::scenarios {

// A field of ww_raft. Its name also stands in RunFigures::worked, so it never changes.
struct CheckedField {
    DiskRots::Area area;
    std::string_view name;
};

inline constexpr std::array checked_fields = {
    CheckedField{DiskRots::Area::log, "checked_log"},
    CheckedField{DiskRots::Area::meta, "checked_meta"},
    CheckedField{DiskRots::Area::snapshot, "checked_snapshot"},
};

// Returns the names of the fields that match a file which some server had at a start.
std::set<std::string> matched_checked_fields(const sim::CheckedFiles& checked,
                                             const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
