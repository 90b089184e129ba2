// whitewater kit: the steps that the kits of all languages share, so that none has to implement
// them.
#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/triage/causes/cause.hpp"
#include "scenarios/triage/project/project.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

constexpr const char* usage_of_kit =
    R"(usage: whitewater kit search [--from=DIR] --out=DIR [OPTION]... [-- FILE...]
       whitewater kit field NAME
       whitewater kit adapter PROJECT_FILE

The kits call these. 'search' is 'test' in a project, and otherwise 'explore', and then prints the
report of each failure. With --from, it looks for the project from that folder, and runs in it.
'field' prints a text of ./library.json, or each text of a list on a line.
'adapter' builds the Raft of a whitewater.toml, and prints its "file" or its "command" as JSON.
)";

// Prints the report of each cause that the search has found, without its Mermaid diagram.
void print_reports(const std::string& results) {
    for (const std::string& path : host::entries_of(results + "/failures").value_or(Words())) {
        const scenarios::FailureFolder folder(path);
        if (!folder.has(scenarios::cause_file)) continue;
        std::string report = folder.text_of(scenarios::failure_files::report);
        if (const std::size_t start = report.find("```mermaid\n"); start != std::string::npos)
            report.replace(start, report.find("```\n", start) + 3 - start,
                           "(The file has a diagram here.)");
        print_lines(fmt::format("\n{}\n{}", folder.file(scenarios::failure_files::report), report));
    }
}

// Runs the search that a kit's unit test asks for: `test` inside a project, and otherwise
// `explore`. `words` are the options, and after "--" the scenarios. After a failure, it prints the
// reports, because a test runner shows only the output. Returns the exit code.
int search_for_kit(Words words) {
    const auto end_of_options = std::ranges::find(words, "--");
    const bool has_files = words.end() - end_of_options > 1;
    // The kits write each value as --name=value. For a flag such as --swarm, only the key matters.
    std::map<std::string, std::string> options;
    for (auto word = words.begin(); word != end_of_options; ++word)
        if (const std::size_t equals = word->find('='); word->starts_with("--"))
            options[word->substr(2, equals - 2)] = word->substr(equals + 1);
    // Neither `test` nor `explore` has --from, so it must not be passed on.
    const auto from = options.extract("from");
    if (from) std::erase(words, "--from=" + from.mapped());

    auto project = scenarios::find_project(from ? from.mapped() : ".");
    // `test` lacks some options of `explore`. A unit test that passes --shard=1/2 must still work
    // after somebody has run `whitewater init`, so it ignores the project.
    for (const auto& option : options) {
        if (!project || is_option_of_test(option.first)) continue;
        print_err("This search ignores {}, because `whitewater test` has no --{}.\n",
                  scenarios::project_file, option.first);
        project.reset();
    }
    if (project && from) current_path(std::filesystem::absolute(*project).parent_path());

    // Default to 100 seeds, unless the project's profile chooses them. It does so only if no
    // scenario is named.
    const bool has_limit =
        options.contains("seeds") || options.contains("seed") || options.contains("for");
    if (!has_limit && (!project || has_files)) words.insert(words.begin(), "--seeds=1..100");
    if (!project && !has_files && !options.contains("swarm"))
        words.insert(words.begin(), "--swarm");
    if (!project) words.insert(words.begin(), "--no-project");
    const int code = call_command(project ? test_command : explore_command, words);
    if (code != 0) print_reports(options["out"]);
    return code;
}

// Builds the project's adapter for a test in C++, and says how to open it from any directory.
int print_adapter(const std::filesystem::path& file) {
    or_refuse(scenarios::read_project(file));
    const std::filesystem::path folder = std::filesystem::absolute(file).parent_path();
    current_path(folder);
    CommandOptions options;
    or_refuse(open_raft_of(scenarios::read_project(file.filename()).value(), {}, options));
    if (options.simulation.guest == nullptr) refuse(file, "it names no Raft");
    const rafts::Guest& guest = *options.simulation.guest;
    scenarios::Json adapter;
    if (!guest.is_program())
        adapter["file"] = guest.built() ? guest.built()->file
                                        : rafts::Guest::copy_of(folder / guest.source().file);
    else if (guest.built())
        adapter["command"] = shell_word(guest.built()->file);
    else
        adapter["command"] = fmt::format("cd {} && {}", shell_word(folder), guest.source().command);
    print_lines(scenarios::json_line(adapter));
    return 0;
}

}  // namespace

int kit_command(const Words& words) {
    if (!words.empty() && words[0] == "search")
        return search_for_kit({words.begin() + 1, words.end()});
    if (words.size() == 2 && words[0] == "adapter") return print_adapter(words[1]);
    if (words.size() == 2 && words[0] == "field") {
        for (const std::string& text : or_refuse(rafts::field_of_manifest(words[1])))
            print_lines(text + "\n");
        return 0;
    }
    const bool wants_help = words == Words{"--help"} || words == Words{"-h"};
    (wants_help ? print_lines : print_err_lines)(usage_of_kit);
    return wants_help ? 0 : exit_code(scenarios::Verdict::usage);
}

}  // namespace whitewater::tools
