// Lets the module read a compressed trace. It can't inflate, but the browser can.
#pragma once

#include "sim/base/bytes.hpp"

namespace whitewater::live {

// Makes the next calls of sim::inflated() return consecutive parts of `chunks`, which must stay
// valid until then.
void supply_inflated(ByteView chunks);

}  // namespace whitewater::live
