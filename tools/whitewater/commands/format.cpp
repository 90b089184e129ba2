// whitewater format: prints scenario files in canonical form.

#include "scenarios/host/library.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Returns the canonical form of a file's text.
Result<std::string> formatted(const std::string& text, const std::string& name) {
    const Result<scenarios::Scenario> parsed = scenarios::parse_with_hints(text, name);
    if (!parsed) return parsed.errors();
    for (const Diagnostic& warning : warnings_about(*parsed)) print_diagnostic(warning);
    std::string canonical = scenarios::print(*parsed);
    // The canonical form can be longer, for example because of "at 9.000s".
    if (canonical != text && !scenarios::parse(canonical, name))
        return about(name,
                     "in canonical form, this file would be too large for a scenario, so it "
                     "stays as it is");
    return canonical;
}

}  // namespace

int format_command(const Words& words) {
    po::options_description options("options");
    auto add = options.add_options();
    add("in-place,i", "rewrite the files in place instead of printing them");
    add("check", "list the files that are not in canonical form, and exit with 5 if there are any");
    const Help help{"usage: whitewater format [OPTION]... FILE...",
                    "Prints scenario files in canonical form. Comments are preserved.\n" +
                        std::string(about_names)};
    const Parsed parsed = parse_words(words, options, help);

    const auto files = or_refuse(host::find_scenarios(parsed.files, console()));
    std::vector<Diagnostic> errors;
    bool all_canonical = true;
    for (const host::ScenarioFile& file : files) {
        const Result<std::string> text = host::read_scenario_text(file);
        const Result<std::string> result = text ? formatted(*text, file.name) : text;
        if (!result) {
            errors.append_range(result.errors());
            continue;
        }
        const bool is_unchanged = *result == *text;
        all_canonical = all_canonical && is_unchanged;
        if (parsed.has("check")) {
            if (!is_unchanged) print_out("{}\n", file.name);
        } else if (!parsed.has("in-place")) {
            print_lines(*result);
        } else if (!is_unchanged) {
            write_output(file.path, *result);
        }
    }
    refuse_any(errors);
    return parsed.has("check") && !all_canonical ? exit_code(scenarios::Verdict::expectation) : 0;
}

}  // namespace whitewater::tools
