// Parses the command line of a subcommand: options, --help, and files.
#pragma once

#include <boost/program_options.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/host/text_lines.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

// The parsed words of one subcommand.
struct Parsed {
    // Returns true if the option was given, or has a default.
    bool has(const char* option) const { return options.contains(option); }

    po::variables_map options;
    Words files;
};

struct Help {
    std::string usage;  // the first line
    std::string about;  // what the command does
    bool needs_file = true;
};

// Returns the parsed words. If they ask for help or are wrong, prints the help or the error, and
// throws EarlyExit.
Parsed parse_words(const Words& words, const po::options_description& options, const Help& help);

// Describes the value of an option as a text, which the help calls `name`.
inline po::typed_value<std::string>* text_value(const char* name) {
    return po::value<std::string>()->value_name(name);
}

// Does the same for an option that may be repeated.
inline po::typed_value<Words>* text_values(const char* name) {
    return po::value<Words>()->composing()->value_name(name);
}

// Adds --fail-on.
void add_fail_on_option(po::options_description& options);
// Returns its value, or nullopt if it isn't given. Adds an error if it is wrong.
std::optional<raft::Gravity> fail_on_given(const Parsed& parsed, std::vector<Diagnostic>& errors);

// Adds --width, with the default 0.
void add_width_option(po::options_description& options);

// Adds --limit, with `purpose` as its help text, and its alias --most.
void add_limit_option(po::options_description& options, std::size_t by_default,
                      const char* purpose);
// Returns the value of --limit or --most. If it is not a number, adds an error and returns 0.
std::size_t limit_of(const Parsed& parsed, std::vector<Diagnostic>& errors);

// Returns the value of an option that is a string; empty if it was not given.
std::string text_of(const Parsed& parsed, const char* option);
// Returns the values of an option that may be repeated.
Words texts_of(const Parsed& parsed, const char* option);

// Returns the value of the option. If it is not a whole number, adds an error and returns nullopt.
// Returns nullopt, too, if it wasn't given and has no default. REQUIRES: the option is a string.
std::optional<std::uint64_t> count_of(const Parsed& parsed, const char* option,
                                      std::vector<Diagnostic>& errors);

}  // namespace whitewater::tools
