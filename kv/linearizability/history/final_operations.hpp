// Names the operations that Whitewater adds at the end of a run, in the liveness phase.
//
// Their key "closing" and values such as "closing1.2" are part of every fingerprint, so traces and
// histories keep them. But the user never wrote them, so text for people has these labels instead.
#pragma once

#include <string>
#include <string_view>

#include "kv/linearizability/history/history.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {

inline constexpr std::string_view final_key = "closing";
inline constexpr std::string_view final_label_start = "Whitewater's final ";

// Returns "Whitewater's final write", or "... write #2" for a client's second one, whose value is
// "closing1.2". A read that checks one of the user's keys is "Whitewater's final read of x".
inline std::string final_label(const RequestView& request) {
    const std::string label(final_label_start);
    if (request.kind == Kind::get)
        return label + (request.key == final_key ? "read" : "read of " + printable(request.key));
    const std::size_t dot = request.argument.find('.');
    if (dot == std::string_view::npos || request.argument.ends_with(".1")) return label + "write";
    return label + "write #" + printable(request.argument.substr(dot + 1));
}

}  // namespace whitewater::linearizability
