// whitewater view: writes the page that replays a trace or a scenario, or one without either.

#include <filesystem>
#include <system_error>

#include "scenarios/campaign/pages/replay_page.hpp"
#include "scenarios/campaign/save/fault_experiments.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/report/result/trace_judgement.hpp"
#include "scenarios/report/saved/files.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"
#include "tools/whitewater/traces/trace_options.hpp"

namespace whitewater::tools {

namespace {

// Returns the default name of the page: "run.html" for "run.trace", "run.trace.jsonl",
// "run.scenario", and "@demos/run".
std::string page_name(std::string name) {
    if (const scenarios::FailureFolder folder(name); folder.is_complete())
        return folder.file(scenarios::failure_files::page);
    for (const std::string_view ending : {".jsonl", ".trace", ".scenario"})
        if (name.ends_with(ending)) name.erase(name.size() - ending.size());
    if (name.starts_with('@')) name.erase(0, name.find_last_of("@/") + 1);
    return name + ".html";
}

// Returns the page that --output names, or else the default one for `input`.
host::OutputFile page_for(const Parsed& parsed, const std::string& input) {
    if (parsed.has("output"))
        return {"--output", text_of(parsed, "output"), host::FileKind::replay_page};
    return {input, page_name(input), host::FileKind::replay_page, host::NameSource::derived};
}

// Returns the page to write for each trace, or the one page without any.
std::vector<host::OutputFile> pages_for(const Parsed& parsed, const Words& traces) {
    if (parsed.has("output") && traces.size() > 1)
        refuse("--output",
               "one page holds only one trace; leave out --output to write a page per trace");
    if (parsed.has("output") || traces.empty()) return {page_for(parsed, "whitewater")};
    std::vector<host::OutputFile> pages;
    for (const std::string& file : traces) {
        if (std::error_code none; std::filesystem::is_other(file, none))
            refuse(file, "not a regular file, so name the page with -o");
        pages.push_back(page_for(parsed, file));
    }
    return pages;
}

void write_page(const std::string& text, const std::string& page) {
    if (page == "-")
        print_bytes(text);
    else if (write_output(page, text))
        print_out("wrote {}; open it in a browser\n", page);
}

int view_one(const std::string& file, const std::string& page) {
    const Result<sim::Trace> trace = host::load_trace(file);
    if (!trace) return report_errors(trace.errors());
    const Result<scenarios::Judgement> judged =
        scenarios::judge(*trace, file, scenarios::ExplainMode::with_explanation);
    if (!judged) return report_errors(judged.errors());
    report_refuted_steps(judged->explanation, file);
    // The page gets the binary form in today's format, so it has nothing to convert.
    scenarios::ReplayReport report = scenarios::report_of(
        scenarios::findings_to_show(*judged, *trace), *trace, judged->explanation);
    report.faults = campaign::experiment_with_faults(*trace, judged->explanation);
    write_page(campaign::replay_page(sim::to_binary(*trace), report), page);
    return 0;
}

// Returns true if the command line names a scenario or a seed, which must be run first. Any other
// file counts as a trace.
bool names_run(const Parsed& parsed) {
    return parsed.has("seed") || std::ranges::any_of(parsed.files, [](const std::string& file) {
               return file.ends_with(".scenario") ||
                      (file.starts_with('@') && !std::filesystem::exists(file));
           });
}

// Runs a scenario and writes its page. Returns 0 if the page was written, even if the run failed.
int view_run(Parsed parsed) {
    if (parsed.files.size() > 1) refuse("FILE", "view one scenario at a time");
    const std::string name =
        parsed.files.empty() ? "seed-" + text_of(parsed, "seed") : parsed.files.front();
    const host::OutputFile output = page_for(parsed, name);
    refuse_any(host::output_errors(parsed.files, {output}));
    const std::string& page = output.name;
    parsed.options.try_emplace("html", page, false);
    prefer_project(parsed);
    std::error_code none;
    const auto before = std::filesystem::last_write_time(page, none);
    const int code = replay_as_parsed(parsed);
    return std::filesystem::last_write_time(page, none) == before ? code : 0;
}

}  // namespace

int view_command(const Words& words) {
    po::options_description options("options");
    options.add_options()("output,o", text_value("FILE"),
                          "write the replay page to this file; for a trace, - means standard "
                          "output (default: FILE with the extension .html, or whitewater.html)")(
        "seed", text_value("N"),
        "run the scenario with this seed; without a scenario, generate a random one from it");
    po::options_description of_runs("options for a scenario");
    add_verbose_option(of_runs);
    add_project_options(of_runs);
    add_simulation_options(of_runs);
    options.add(of_runs);
    const Help help{"usage: whitewater view [OPTION]... [FILE]...",
                    "Writes a run's replay page, a single HTML file that works offline. FILE is a "
                    "trace, a failure folder, or a scenario. Inside a project, a scenario runs "
                    "against the project's Raft. Without FILE, the replay page opens with a tour "
                    "of Raft and a choice of example runs.\n",
                    false};
    Parsed parsed = parse_words(words, options, help);
    if (names_run(parsed)) return view_run(parsed);
    for (const auto& each : of_runs.options())
        if (parsed.options.contains(each->long_name()))
            refuse("--" + each->long_name(), "needs a scenario or --seed");
    const Words named = parsed.files;
    refuse_any(use_traces_of_folders(parsed.files));
    const std::vector<host::OutputFile> pages = pages_for(parsed, named);
    refuse_any(host::output_errors(parsed.files, pages, host::Dash::is_standard_output));
    if (parsed.files.empty()) write_page(campaign::replay_page({}, {}), pages.front().name);
    int worst = 0;
    for (std::size_t i = 0; i < parsed.files.size(); ++i) {
        const int code = view_one(parsed.files[i], pages[i].name);
        if (worst == 0) worst = code;
    }
    return worst;
}

}  // namespace whitewater::tools
