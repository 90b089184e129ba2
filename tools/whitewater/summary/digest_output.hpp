// Defines --verbose, --json, --markdown, and --junit, which choose the forms of a final summary.
#pragma once

#include <string>

#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::campaign {
struct Digest;
struct SimulationOptions;
}  // namespace whitewater::campaign

namespace whitewater::tools {

struct DigestOptions {
    bool verbose = false;
    bool json = false;
    std::string markdown_file;
    std::string junit_file{};
    std::string ending{};  // appended to the last line, such as "; tested etcd"
};

void add_verbose_option(boost::program_options::options_description& options);
// Adds --verbose, --json, --markdown, and --junit. `json` is the help for --json.
void add_digest_options(boost::program_options::options_description& options,
                        const char* json = "print the summary as JSON on standard output");
// Returns the values of the options for the summary, or defaults for those that the command lacks.
DigestOptions digest_options_in(const Parsed& parsed);

// Writes the JUnit and Markdown files that the options name. The file that GITHUB_STEP_SUMMARY
// names keeps what it has, because other commands of the step may have written to it.
void write_summary_files(const campaign::Digest& digest, const DigestOptions& options);
// Prints the text for people; with --json, on standard error.
void print_digest(campaign::Digest digest, const DigestOptions& options);
// Calls write_summary_files() and print_digest(). With --json, also prints the JSON.
void publish(const campaign::Digest& digest, const DigestOptions& options);

// Reports that the Raft can run none of the scenarios, and returns the exit code.
int report_nothing_applicable(const campaign::SimulationOptions& simulation,
                              const DigestOptions& options);
// Prints RecordedRun::recording_error for a command without a summary, and returns the exit code.
int report_internal_error(const scenarios::Finding& error);

}  // namespace whitewater::tools
