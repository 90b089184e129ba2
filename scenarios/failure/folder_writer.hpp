// Writes the folder that a failure leaves, for the command line and for tests.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/failure/failure_report.hpp"
#include "scenarios/failure/files.hpp"
#include "scenarios/failure/harm/search.hpp"
#include "scenarios/failure/saved_options.hpp"

namespace whitewater::scenarios {

class FoundFiles;

// The program that found the failure, as far as the folder remembers it.
struct Finder {
    SavedOptions options;  // without the settings that the scenario has
    std::string raft{};    // its title and hash; empty: ours
    RaftSource source{};   // relative to the working directory
    std::vector<std::string> raft_flags{};
    // The command of a test program that repeats the failure; empty for the command line.
    std::string test_command{};
    bool needs_test = false;  // only that program has the Raft, or the property that failed
    OptionValues defaults{};  // of the adapter's options
};

// Decides what each file holds. A derived class says how runs are made and bytes are stored.
class FolderWriter {
  public:
    explicit FolderWriter(Finder finder) : finder_(std::move(finder)) {}
    virtual ~FolderWriter() = default;

    // Creates the folder for a run that failed, and removes the files of an earlier failure there.
    // `symptom` is the ID with which the failure began, if the judge has been asked. Returns false
    // if something could not be written.
    bool save(const FailureFolder& folder, const Scenario& scenario, const RunResult& result,
              const std::string& symptom = "");
    // Does the same, but writes only what other commands need to repeat the run. That takes no run.
    bool save_briefly(const FailureFolder& folder, const Scenario& scenario,
                      const RunResult& result, const std::string& symptom);
    // Adds the other files to such a folder, which takes as long as several runs.
    bool add_report(const FailureFolder& folder, const Scenario& scenario, const RunResult& result);
    // Adds the shrunk run, of which the report, the page, and the command then speak. Returns false
    // if it doesn't fail again, after Ctrl-C, or if something could not be written.
    bool add(const FailureFolder& folder, const Shrunk& shrunk);
    // Does the same, and tells what a search of its futures has found. The harm gets a folder.
    bool add(const FailureFolder& folder, const Shrunk& shrunk, const HarmAnswer& answer);

    // Returns the text of the file with a shrunk scenario.
    std::string text_of(const Shrunk& shrunk) const;
    // Returns the command that runs a scenario which was saved for this finder.
    std::string command_for(const std::string& file, std::uint64_t seed) const;

    // Replaces a file. Returns false if that fails.
    virtual bool write(const std::string& file, std::string_view content) = 0;

  private:
    // These run the scenario with its own seed. result_of() returns nullopt after Ctrl-C.
    virtual std::optional<RunResult> result_of(const Scenario& scenario) = 0;
    // Fills in the trace and the calls. Returns the trace as a binary file, or nothing if the first
    // event ended the process.
    virtual Bytes record(RecordedRun& run) = 0;
    // Runs the scenario once more, with the options of FoundFiles::watching().
    virtual void repeat(const Scenario& /*scenario*/, FoundFiles& /*files*/) {}
    // Returns the page that replays a run; empty if this program has none.
    virtual std::string page_of(const Bytes& /*trace*/, const RecordedRun& /*run*/,
                                const std::string& /*command*/) {
        return {};
    }
    // Copies an earlier shrunk scenario. A program that only adds to new folders has none.
    virtual bool keep(const std::string& /*earlier*/, const std::string& /*copy*/) { return true; }

    bool begin(const FailureFolder& folder, const std::string& scenario,
               const std::string& verdict);
    bool keep_earlier(const FailureFolder& folder, const Shrunk& shrunk);
    void add_plain_form(const FailureFolder& folder, const RecordedRun& run);
    // `context` says what a search for harm has found. `report` replaces the run's own, unless it
    // is empty. Returns the run, or nullopt where add() returns false.
    std::optional<RecordedRun> save_shrunk(const FailureFolder& folder, const Shrunk& shrunk,
                                           const ReportContext& context, const std::string& report);
    // Records the run, and writes the files that tell of it, except for the report.
    bool tell(const FailureFolder& folder, RecordedRun& run, const char* trace_name);
    ReportContext context_of(const Shrunk& shrunk) const;
    std::string report_of(const RecordedRun& run, ReportContext context) const;

    Finder finder_;
};

}  // namespace whitewater::scenarios
