// Writes the folder that a failure leaves, for the command line and for tests.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/failure/files.hpp"
#include "scenarios/failure/recorded_run.hpp"
#include "scenarios/failure/saved_options.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// How the runs of a failure are made, and how its files are written.
class FolderHost {
  public:
    virtual ~FolderHost() = default;

    // These run the scenario with its own seed. result() returns nullopt after Ctrl-C.
    virtual std::optional<RunResult> result(const Scenario& scenario) = 0;
    // Fills in the trace and the calls. Returns the trace as a binary file, or nothing if the first
    // event ended the process.
    virtual Bytes record(RecordedRun& run) = 0;
    // Replaces a file. Returns false if that fails.
    virtual bool write(const std::string& file, std::string_view content) = 0;
    // Returns the page that replays a run; empty if this program has none.
    virtual std::string page(const Bytes& /*trace*/, const RunResult& /*result*/,
                             const std::string& /*command*/) {
        return {};
    }
};

// The program that found the failure, as far as the folder remembers it.
struct Finder {
    SavedOptions options;  // without the settings that the scenario has
    std::string raft{};    // its title and hash; empty: ours
    RaftSource source{};   // relative to the working directory
    std::vector<std::string> raft_flags{};
    // The command of a test program that repeats the failure; empty for the command line.
    std::string test_command{};
    bool needs_test = false;  // only that program has the Raft, or the property that failed
};

// Returns the command that runs a scenario which was saved for this finder.
std::string command_for_saved(const Finder& finder, const std::string& file, std::uint64_t seed);

class FolderWriter {
  public:
    // `host` must outlive this object.
    FolderWriter(std::string path, Finder finder, FolderHost& host)
        : path_(std::move(path)), finder_(std::move(finder)), host_(host) {}

    // Creates the folder for a run that failed, and removes the files of an earlier failure there.
    // Returns false if something could not be written.
    bool save(const Scenario& scenario, const RunResult& result);
    // Adds the shrunk run, of which the report, the page, and the command then speak. Returns false
    // if it doesn't fail again, after Ctrl-C, or if something could not be written.
    bool add(const Shrunk& shrunk);
    // Does the same, and tells what a search of `runs` futures has found. `harm` gets a folder.
    bool add(const Shrunk& shrunk, const std::optional<Shrunk>& harm, std::uint64_t runs);

  private:
    void remove_harm() const;
    std::string file(const char* name) const;
    std::string verdict_text(const Scenario& scenario, const RunResult& result) const;
    void save_plain_form(const RecordedRun& run);
    // Records the run, and writes the files that tell of it. `text` is that of its scenario.
    bool tell(RecordedRun& run, const std::string& text, std::string_view scenario_file);

    std::string path_;
    Finder finder_;
    FolderHost& host_;
    std::string harm_section_;
};

}  // namespace whitewater::scenarios
