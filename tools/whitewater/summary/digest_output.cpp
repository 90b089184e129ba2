// Prints a command's final summary, and writes it as Markdown and JUnit.
#include "tools/whitewater/summary/digest_output.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

namespace {

// Appends to the summary of a GitHub Actions step, unless it would reach 1 MiB. GitHub shows
// nothing at all of a larger one.
void append_to_step_summary(const std::string& file, const std::string& markdown) {
    constexpr std::uintmax_t limit = std::uintmax_t{1} << 20;
    std::error_code ignored;
    const Result<std::string> earlier =
        std::filesystem::exists(file, ignored) ? host::read_text(file, limit) : "";
    if (!earlier)
        return print_unwritten("cannot add to " + file + ": " + earlier.errors().front().message);
    const std::string text = *earlier + (earlier->empty() ? "" : "\n\n") + markdown;
    if (text.size() >= limit)
        return print_unwritten("cannot add to " + file + ": GitHub's limit is 1 MiB");
    write_output(file, text);
}

}  // namespace

void add_verbose_option(po::options_description& options) {
    options.add_options()(
        "verbose,v", "also print skipped checks, exemptions, advice, and suggested next steps");
}

void add_digest_options(po::options_description& options, const char* json) {
    add_verbose_option(options);
    options.add_options()("json", json)(
        "markdown", po::value<std::string>()->value_name("FILE"),
        "write the summary as Markdown for a pull request, or append it to $GITHUB_STEP_SUMMARY")(
        "junit", text_value("FILE"), "write the results as JUnit XML for a CI server");
}

DigestOptions digest_options_in(const Parsed& parsed) {
    return {.verbose = parsed.has("verbose"),
            .json = parsed.has("json"),
            .markdown_file = text_of(parsed, "markdown"),
            .junit_file = text_of(parsed, "junit")};
}

void write_summary_files(const campaign::Digest& digest, const DigestOptions& options) {
    if (!options.junit_file.empty()) write_output(options.junit_file, to_junit(digest));
    const std::string& file = options.markdown_file;
    if (file.empty()) return;
    const char* const step_summary = std::getenv("GITHUB_STEP_SUMMARY");
    if (step_summary != nullptr && *step_summary != 0 && host::is_one_file(file, step_summary))
        append_to_step_summary(file, to_markdown(digest));
    else
        write_output(file, to_markdown(digest));
}

void print_digest(campaign::Digest digest, const DigestOptions& options) {
    digest.totals += options.ending;
    const int descriptor = options.json ? STDERR_FILENO : STDOUT_FILENO;
    const campaign::Length length =
        options.verbose ? campaign::Length::complete : campaign::Length::brief;
    const std::string text =
        (has_colors(descriptor) ? "\n" : "") + to_text(digest, length, terminal_width(descriptor));
    (options.json ? print_err_wrapped : print_wrapped)(text);
}

void publish(const campaign::Digest& digest, const DigestOptions& options) {
    write_summary_files(digest, options);
    print_digest(digest, options);
    if (options.json) print_json_lines(scenarios::json_line(to_json(digest)));
}

int report_nothing_applicable(const campaign::SimulationOptions& simulation,
                              const DigestOptions& options) {
    const campaign::Plan plan = campaign::plan_of(simulation, {});
    const campaign::Summary summary(plan);
    publish(summary.digest(), options);
    return summary.finish(console());
}

int report_internal_error(const scenarios::Finding& error) {
    print_err("internal error: {}\n", error.sentence);
    return exit_code(error.verdict);
}

}  // namespace whitewater::tools
