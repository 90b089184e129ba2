// whitewater explain: says what a word of the output means, why it matters, and what to do.
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "scenarios/host/library.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/shrink/convincing.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/glossary/glossary.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

constexpr std::string_view list_of_topics = R"(usage: whitewater explain WORD

To write a scenario:
  recipes       short scenarios to copy, such as 'rolling restart'
  setup         the lines that describe the cluster
  steps         what can happen; ask for one, such as 'crash', to see examples
  conditions    what 'expect' and 'await' can test
  selectors     how to select servers

To understand the output:
  scenario, seed, fault, check, invariant, severity, shrink, adapter, known
  kind of failure, roles, messages, planted bugs, exit codes
  any ID, such as linearizability.no_order

'whitewater explain --all' lists all words.
)";

// Returns a command in which a planted bug violates the check; empty if @bugs has no such scenario.
std::string planted_bug_command(const std::string& check) {
    if (check.empty()) return {};
    const Result<std::vector<host::ScenarioFile>> files =
        host::find_scenarios({"@bugs"}, console());
    if (!files) return {};
    for (const host::ScenarioFile& file : *files) {
        const Result<scenarios::Scenario> scenario = host::load_scenario(file);
        if (scenario && scenario->setup.must && scenario->setup.must->property == check)
            return "whitewater run " + shell_word(file.name) + " --explain";
    }
    return {};
}

// Returns a command for each ID that a demo of a planted bug begins or ends with. A `must` line
// names only a check, so this runs the demos, which takes a fraction of a second.
std::map<std::string, std::string> demos_by_id() {
    std::map<std::string, std::string> commands;
    const Result<std::vector<host::ScenarioFile>> files =
        host::find_scenarios({"@bug_demos"}, console());
    if (!files) return commands;
    for (const host::ScenarioFile& file : *files) {
        const Result<scenarios::Scenario> scenario = host::load_scenario(file);
        if (!scenario) continue;
        scenarios::RunOptions options;
        options.seed = scenario->setup.seed;
        const scenarios::RunResult result = scenarios::run(*scenario, options);
        if (result.findings.empty()) continue;
        // The first ID is the earliest broken rule, and the second is the worst finding. If several
        // demos have an ID, the first demo stays.
        for (const std::string& id : {first_hazard_in(result), result.findings.front().id})
            commands.emplace(id, fmt::format("whitewater run {} --seed {} --explain",
                                             shell_word(file.name), options.seed));
    }
    return commands;
}

// Returns a command that shows the entry's failure with a planted bug. It prefers a bug with the
// entry's own ID to one that breaks the same check in another way.
std::string closest_example(const GlossaryEntry& entry) {
    if (!entry.word.starts_with(entry.check + ".")) return planted_bug_command(entry.check);
    static const std::map<std::string, std::string> demos = demos_by_id();
    return demos.contains(entry.word) ? demos.at(entry.word) : planted_bug_command(entry.check);
}

std::string paragraphs_of(const GlossaryEntry& entry) {
    if (!entry.page.empty()) return entry.page;
    std::string text = fmt::format("{}: {}\n", entry.word, entry.kind);
    const auto add = [&text](const std::string& title, const std::string& paragraph) {
        if (!paragraph.empty()) text += fmt::format("\n{}\n  {}\n", title, paragraph);
    };
    add("What it means", entry.meaning);
    add("Why it matters", entry.importance);
    add("What to do", entry.remedy);
    add("A planted bug that violates " + entry.check, closest_example(entry));
    add("See also", fmt::format("{}", fmt::join(entry.related, ", ")));
    return text;
}

void print_all_words() {
    std::set<std::string> words;
    for (const GlossaryEntry& entry : glossary()) words.insert(entry.word);
    print_lines(fmt::format("{}\n", fmt::join(words, "\n")));
}

// Scripts read the list of all words from a plain `whitewater explain`, so a pipe or a file gets
// that list, and the topics go to standard error.
void print_topics() {
    const bool is_on_terminal = terminal_width() != 0;
    if (is_on_terminal) return print_lines(list_of_topics);
    print_all_words();
    flush_output();
    print_err_lines(list_of_topics);
}

std::string hint_for_word(const std::string& word) {
    // A slash suggests a scenario such as @recipes/NAME, or a path, and not a typo.
    if (word.contains('/'))
        return word.starts_with('@')
                   ? "to read a scenario, use 'whitewater format NAME'"
                   : "for a failure folder, use 'whitewater replay FOLDER --explain'";
    const Words similar = similar_words(word);
    if (similar.empty()) return "'whitewater explain --all' lists all words";
    return fmt::format("did you mean '{}'?", fmt::join(similar, "' or '"));
}

}  // namespace

int explain_command(const Words& words) {
    const Help help{"usage: whitewater explain [WORD | --all]",
                    "Defines a term from Whitewater's output, and says why it matters and what to "
                    "do. WORD can be a term such as seed, a kind of failure such as 'lost write', "
                    "a failure ID, an exit code, an adapter such as @etcd, or an adapter's option. "
                    "For a scenario step such as crash, it prints the syntax and examples. Without "
                    "WORD, it lists the topics or, if the output is piped, all words.\n",
                    /*needs_file=*/false};
    po::options_description options("options");
    options.add_options()("all", "list all words, one per line");
    const Parsed parsed = parse_words(words, options, help);
    if (parsed.has("all")) {
        if (!parsed.files.empty()) refuse("--all", "takes no WORD");
        print_all_words();
        return 0;
    }
    if (parsed.files.empty()) {
        print_topics();
        return 0;
    }

    // `files` has the arguments that aren't options. Joining them lets `explain lost write` work
    // without quotes.
    const std::string word = fmt::format("{}", fmt::join(parsed.files, " "));
    Words texts;
    for (const GlossaryEntry& entry : entries_for(word)) texts.push_back(paragraphs_of(entry));
    if (texts.empty())
        refuse("whitewater explain",
               fmt::format("unknown word '{}'; {}", word, hint_for_word(word)));
    // The width is 0 for a pipe or a file.
    const std::size_t columns =
        terminal_width() == 0 ? 80 : std::min<std::size_t>(terminal_width(), 80);
    print_lines(wrapped_lines(fmt::format("{}", fmt::join(texts, "\n")), columns, 0));
    return 0;
}

}  // namespace whitewater::tools
