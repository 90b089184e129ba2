// Finds the fields of an etcd report that this version doesn't know.
#pragma once

#include <string_view>

#include "kv/linearizability/readers/datum.hpp"
#include "kv/linearizability/readers/ignored/omissions.hpp"

namespace whitewater::linearizability {

// Notes each unknown field in one operation of a report, at any depth. Go writes the fields that a
// request doesn't use, too, so only one with a value other than zero raises a doubt.
void note_unknown_etcd_fields(const Datum& operation, std::string_view file, Omissions& omissions);

}  // namespace whitewater::linearizability
