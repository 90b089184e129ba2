// Finds the fields of an etcd report that this version doesn't know.
#pragma once

#include <string_view>

#include "kv/linearizability/recorded/datum.hpp"
#include "kv/linearizability/recorded/omissions.hpp"

namespace whitewater::linearizability {

// Notes each unknown field in one operation of a report, at any depth. Go also writes unused
// fields, with their zero values, so only a field with another value makes the verdict doubtful.
void note_unknown_etcd_fields(const Datum& operation, std::string_view file, Omissions& omissions);

}  // namespace whitewater::linearizability
