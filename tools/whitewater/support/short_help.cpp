// Chooses the options for -h, and cuts their descriptions short.
#include "tools/whitewater/support/short_help.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

namespace {

// A command with more options than this shows only the everyday ones.
constexpr std::size_t max_unfiltered_options = 6;
constexpr auto everyday_options = std::to_array<std::string_view>(
    {"base", "brief", "explain", "for", "format", "from", "html", "model", "node", "output",
     "profile", "raft", "seed", "seeds", "swarm", "to", "trace", "until", "why"});

constexpr std::size_t short_help_width = 80;
constexpr std::size_t description_column = 24;

std::string_view before_first(std::string_view mark, std::string_view text) {
    return text.substr(0, text.find(mark));
}

}  // namespace

// Returns the text of -h, which fits on a screen: the first sentence of `about`, and the first
// clause about each option. A command with many options shows only the everyday ones.
std::string short_help(std::string_view about,
                       const boost::program_options::options_description& options) {
    const std::string sentence(before_first(". ", before_first(".\n", about)));
    std::string text = wrapped_lines(sentence + ".\n\n", short_help_width, 0);
    for (const auto& option : options.options()) {
        const std::string& name = option->long_name();
        if (options.options().size() > max_unfiltered_options &&
            std::count(everyday_options.begin(), everyday_options.end(), name) == 0)
            continue;
        const std::string form = fmt::format("  --{} {} ", name, option->format_parameter());
        const std::string line = fmt::format("{:<{}}{}", form, description_column,
                                             before_first("; ", option->description()));
        text += wrapped(line, short_help_width, description_column) + "\n";
    }
    return text + fmt::format("{:<{}}print the full help\n", "  --help", description_column);
}

}  // namespace whitewater::tools
