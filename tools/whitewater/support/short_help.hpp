// The text of -h, which fits on a screen.
#pragma once

#include <boost/program_options/options_description.hpp>
#include <string>
#include <string_view>

namespace whitewater::tools {

// Returns the first sentence of `about`, and the options that most users need.
std::string short_help(std::string_view about,
                       const boost::program_options::options_description& options);

}  // namespace whitewater::tools
