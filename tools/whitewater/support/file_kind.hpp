// Recognizes what an existing file holds, before an output replaces it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace whitewater::tools {

enum class FileKind : std::uint8_t { other, scenario, history, trace, replay_page, campaign_page };

// The page of a campaign begins with this text in every version.
inline constexpr std::string_view start_of_campaign_page =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
    "<meta name=\"generator\" content=\"whitewater campaign\">\n";

// Returns the kind of a regular file, including one that an earlier version wrote. A scenario or a
// history that can't be parsed is recognized by its extension.
FileKind kind_of_file(const std::string& name);

}  // namespace whitewater::tools
