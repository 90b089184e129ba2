// Parses the command line of a subcommand.
#include "tools/whitewater/support/options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/program_options/options_description.hpp>
#include <sstream>
#include <string>
#include <string_view>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

// A command with more options than this shows only the everyday ones.
constexpr std::size_t max_unfiltered_options = 6;
constexpr auto everyday_options = std::to_array<std::string_view>(
    {"base", "brief", "explain", "for", "format", "from", "html", "model", "node", "output",
     "profile", "raft", "seed", "seeds", "swarm", "to", "trace", "until", "why"});

constexpr std::size_t help_width = 80;
constexpr std::size_t description_column = 24;

std::string_view before_first(std::string_view mark, std::string_view text) {
    return text.substr(0, text.find(mark));
}

// Returns the text of -h, which fits on a screen: the first sentence of `about`, and the first
// clause about each option. A command with many options shows only the everyday ones.
std::string short_help(std::string_view about, const po::options_description& options) {
    const std::string sentence(before_first(". ", before_first(".\n", about)));
    std::string text = wrapped_lines(sentence + ".\n\n", help_width, 0);
    for (const auto& option : options.options()) {
        const std::string& name = option->long_name();
        if (options.options().size() > max_unfiltered_options &&
            !std::ranges::contains(everyday_options, name))
            continue;
        const std::string form = fmt::format("  --{} {} ", name, option->format_parameter());
        const std::string line = fmt::format("{:<{}}{}", form, description_column,
                                             before_first("; ", option->description()));
        text += wrapped(line, help_width, description_column) + "\n";
    }
    return text + fmt::format("{:<{}}print the full help\n", "  --help", description_column);
}

// Returns the nearest option, or the command that does what the user is after.
std::string hint_for_option(std::string name, const po::options_description& options) {
    name.resize(std::min(name.find('='), name.size()));
    if (name == "--swarm" || name == "--for")
        return "; 'whitewater explore --swarm' searches and shrinks random scenarios, and "
               "'whitewater replay --seed N' reruns one";
    Words names;
    for (const auto& each : options.options()) names.push_back("--" + each->long_name());
    return scenarios::did_you_mean(name, {names.begin(), names.end()});
}

[[noreturn]] void refuse_words(const Help& help, const std::string& problem) {
    print_err("whitewater: {}\n", problem);
    print_err_lines(help.usage + "\n");
    throw EarlyExit(exit_code(scenarios::Verdict::usage));
}

std::string full_help(std::string_view about, const po::options_description& options) {
    std::ostringstream text;
    text << wrapped_lines(about, help_width, 0) << '\n' << options;
    return text.str();
}

}  // namespace

Parsed parse_words(const Words& words, const po::options_description& options, const Help& help) {
    po::options_description all;
    all.add(options).add_options()("help,h", "print this help; -h prints a summary");
    po::options_description with_files;
    with_files.add(all).add_options()("file", po::value<Words>()->composing());
    po::positional_options_description positional;
    positional.add("file", -1);
    Parsed parsed;
    try {
        po::store(po::command_line_parser(words).options(with_files).positional(positional).run(),
                  parsed.options);
        po::notify(parsed.options);
    } catch (const po::unknown_option& error) {
        refuse_words(help, error.what() + hint_for_option(error.get_option_name(), all));
    } catch (const po::error& error) {
        refuse_words(help, error.what());
    }
    if (parsed.has("help")) {
        const bool is_short = std::ranges::contains(words, "-h");
        print_lines(help.usage + "\n\n" +
                    (is_short ? short_help(help.about, options) : full_help(help.about, all)));
        throw EarlyExit(0);
    }
    parsed.files = texts_of(parsed, "file");
    if (parsed.files.empty() && help.needs_file)
        refuse_words(help, "name at least one file" +
                               (parsed.has("seed") ? hint_for_option("--swarm", all) : ""));
    return parsed;
}

void add_fail_on_option(po::options_description& options) {
    options.add_options()("fail-on", text_value("KIND"),
                          "fail on findings of this severity or worse: hazard or advice (default: "
                          "advice for Whitewater's own Raft, hazard for any other)");
}

std::optional<raft::Gravity> fail_on_given(const Parsed& parsed, std::vector<Diagnostic>& errors) {
    if (!parsed.has("fail-on")) return std::nullopt;
    const std::optional<raft::Gravity> lightest = raft::gravity_named(text_of(parsed, "fail-on"));
    if (lightest > raft::Gravity::harm) return lightest;
    errors.push_back(about("--fail-on", "write advice or hazard"));
    return std::nullopt;
}

void add_width_option(po::options_description& options) {
    options.add_options()("width", text_value("N")->default_value("0"),
                          "truncate lines to this many characters (0: don't; on a terminal, wrap)");
}

void add_limit_option(po::options_description& options, std::size_t by_default,
                      const char* purpose) {
    options.add_options()("limit", text_value("N")->default_value(std::to_string(by_default)),
                          purpose)("most", text_value("N"), "same as --limit");
}

std::size_t limit_of(const Parsed& parsed, std::vector<Diagnostic>& errors) {
    const bool is_alias = parsed.has("most") && parsed.options["limit"].defaulted();
    return count_of(parsed, is_alias ? "most" : "limit", errors).value_or(0);
}

std::string text_of(const Parsed& parsed, const char* option) {
    return !parsed.has(option) ? "" : parsed.options[option].as<std::string>();
}

Words texts_of(const Parsed& parsed, const char* option) {
    return parsed.has(option) ? parsed.options[option].as<Words>() : Words();
}

std::optional<std::uint64_t> count_of(const Parsed& parsed, const char* option,
                                      std::vector<Diagnostic>& errors) {
    if (!parsed.has(option)) return std::nullopt;
    const auto count = scenarios::read_count(text_of(parsed, option));
    if (!count.value) errors.push_back(about(fmt::format("--{}", option), count.problem));
    return count.value;
}

}  // namespace whitewater::tools
