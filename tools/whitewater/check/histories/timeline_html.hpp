// A history's timeline as a web page.
#pragma once

#include <string>

#include "kv/linearizability/explain/timeline.hpp"

namespace whitewater::tools {

// Returns an HTML page that needs no network and no other file. Each client has a lane, and the
// page follows the reader's light or dark theme. Operations far from the violation are left out, so
// the page stays below about a megabyte.
std::string to_html(const linearizability::Timeline& timeline);

}  // namespace whitewater::tools
