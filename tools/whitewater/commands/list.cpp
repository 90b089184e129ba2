// whitewater list: prints the names of scenarios and what they are about, or those of Rafts.
#include <fmt/ranges.h>

#include "scenarios/host/library.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

// Returns the first sentence of the comment that the scenario starts with.
std::string first_sentence(const scenarios::Scenario& scenario) {
    const std::string text = fmt::format("{}", fmt::join(scenario.source.lines, "\n"));
    std::string comment = host::field_of_comment(text, "Bug");
    if (!comment.empty()) return comment + ".";
    std::string_view rest = text;
    comment = host::take_comment(rest);
    const std::size_t end = comment.find(". ");
    return end == std::string::npos ? comment : comment.substr(0, end + 1);
}

int list_rafts(const Parsed& parsed) {
    if (!parsed.files.empty()) refuse("--rafts", "takes no FILE");
    for (const std::string& name : or_refuse(rafts::shipped_libraries())) {
        const rafts::LibraryManifest manifest = or_refuse(rafts::manifest_of(name));
        print_out("{:<12} {:<27} {:<7} {}  (tried: {})\n", name, manifest.library, manifest.version,
                  manifest.folder.string(), rafts::tried_versions(manifest));
    }
    return 0;
}

}  // namespace

int list_command(const Words& words) {
    const Help help{"usage: whitewater list [--rafts | FILE...]",
                    "Lists scenarios, one per line. The default is @all. Use @recipes for short "
                    "examples to copy, or @upstream for bugs found in Raft libraries.\n" +
                        std::string(about_names),
                    /*needs_file=*/false};
    po::options_description options("options");
    options.add_options()(
        "rafts", "list the bundled adapters for --raft, with their libraries and versions");
    Parsed parsed = parse_words(words, options, help);
    if (parsed.has("rafts")) return list_rafts(parsed);
    const bool lists_all = parsed.files.empty();
    if (lists_all) parsed.files = {"@all"};

    std::vector<Diagnostic> errors;
    for (const host::ScenarioFile& file :
         or_refuse(host::find_scenarios(parsed.files, console()))) {
        if (const Result<scenarios::Scenario> scenario = host::load_scenario(file))
            print_out("{:<42}  {}\n", file.name, first_sentence(*scenario));
        else
            errors.append_range(scenario.errors());
    }
    // A script may run every name that it reads here, so only people are told of the others.
    if (lists_all && terminal_width() != 0)
        print_out("\nFor short scenarios to copy, run 'whitewater list @recipes'.\n");
    return errors.empty() ? 0 : report_errors(errors);
}

}  // namespace whitewater::tools
