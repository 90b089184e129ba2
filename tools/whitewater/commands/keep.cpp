// whitewater keep: saves a failure in the project, so that each test tries it again.
#include <algorithm>
#include <cctype>
#include <filesystem>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/campaign/versions/project_build.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/triage/project/kept_failure.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/project/keep/keep.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Refuses the first wrong option. --name becomes the name of a folder in the project, so it may
// have only plain characters.
void check_keep_options(const Parsed& parsed) {
    for (const std::string option : {"known", "link", "name"})
        if (parsed.options.contains(option) && text_of(parsed, option.c_str()).empty())
            refuse("--" + option, "its value is empty");
    if (parsed.has("link") && !parsed.has("known"))
        refuse("--link", "belongs to a known failure; add --known REASON");
    const std::string name = text_of(parsed, "name");
    const auto is_plain = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_';
    };
    constexpr std::size_t longest_name = 100;
    if (name.size() > longest_name || !std::ranges::all_of(name, is_plain))
        refuse("--name", "use at most 100 letters, digits, '-', and '_'");
}

}  // namespace

// Runs `whitewater keep`, and returns the exit code. It reads all named failures before it copies
// any, so that a wrong name changes nothing.
int keep_command(const Words& words) {
    po::options_description options("options");
    auto add = options.add_options();
    add("known", text_value("REASON"),
        "mark the failure as a known bug, so that it doesn't fail the test");
    add("link", text_value("URL"), "link the known bug to this issue");
    add("no-shrink", "don't shrink a known bug first; it then covers more failures");
    add("name", text_value("NAME"),
        "save the failure under this name; if the name exists, add it as another example of that "
        "bug");
    const Help help{"usage: whitewater keep [OPTION]... FAILURE...",
                    "Saves a failure as a regression test. It copies the small files from the "
                    "failure folder to whitewater/failures, for you to commit. From then on, "
                    "'whitewater test' replays that failure first. With --known, it first shrinks "
                    "the failure for up to 30 seconds, to learn which features the bug needs, and "
                    "writes those to bug.txt in the new folder.\n"};
    Parsed parsed = parse_words(words, options, help);
    check_keep_options(parsed);
    for (std::string& folder : parsed.files) {
        // Also accept the path of a failure's report, because that is what `test` prints.
        const std::filesystem::path path = folder;
        if (path.filename() == scenarios::failure_files::report)
            folder = path.has_parent_path() ? path.parent_path() : ".";
        or_refuse(scenarios::read_example(folder));
    }

    // Without a lock, a second command at the same time would replace the entry of the first.
    const campaign::ProjectLock lock(or_refuse(campaign::project_here()), console());
    for (const std::string& folder : parsed.files) {
        const KeepRequest request{folder, text_of(parsed, "name"), text_of(parsed, "known"),
                                  text_of(parsed, "link"), !parsed.has("no-shrink")};
        try {
            // Each failure may add to whitewater.toml, so the project is read again for the next.
            keep_failure(or_refuse(campaign::project_here()), request);
        } catch (const EarlyExit&) {
            if (!host::is_interrupted()) throw;  // or else Ctrl-C may have caused the error
        }
        if (host::is_interrupted()) return exit_code(scenarios::Verdict::interrupted);
    }
    return 0;
}

}  // namespace whitewater::tools
