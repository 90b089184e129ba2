// The parts of a command line that a saved result remembers: the options, and the Raft.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios {

// The options that can change a run or its verdict, apart from the Raft.
struct SavedOptions {
    std::vector<std::string> settings;        // from --set and --raft-option
    std::optional<std::uint64_t> max_events;  // per run; nullopt: the default
    std::set<std::string> known;              // signatures of findings to ignore
    bool strict = false;
    std::optional<raft::Gravity> fail_on;  // nullopt: the default for the Raft
    bool fail_idle = false;

    friend bool operator==(const SavedOptions&, const SavedOptions&) = default;
};

// `--raft-option storage=async` means `--set 'option storage=async'`.
inline constexpr std::string_view raft_option_prefix = "option ";

// Returns "NAME=VALUE" if the setting is one of --raft-option, and nullopt otherwise.
std::optional<std::string> raft_option_in(const std::string& setting);

nlohmann::ordered_json json_of(const SavedOptions& options);
// Reads what json_of() has written. Throws if a value is invalid.
SavedOptions saved_options_in(const nlohmann::ordered_json& json);

// Returns the options for a shell, each after a space.
std::string option_words(const SavedOptions& options);

// Where the command line finds the Raft under test. All fields are empty for our own Raft, and for
// one that is linked into a test program.
struct RaftSource {
    std::string file{};          // as for --raft
    std::string command{};       // as for --raft-command
    std::string version{};       // as for --raft-version
    std::string checkout{};      // as for --raft-source
    std::string upgrade_from{};  // as for --upgrade-from

    bool is_empty() const { return file.empty() && command.empty(); }
};

// Returns the options that name the Raft: "--raft @etcd --raft-version v3.6.0".
std::string raft_words(const RaftSource& source);
// Returns " --upgrade-from v3.5.0", or an empty string if there is only one version.
std::string upgrade_words(const RaftSource& source);

// How the failure was found: the options, the Raft, and the test program. The folder saves this, so
// that the failure can be repeated.
struct FailureOrigin {
    SavedOptions options;  // without the settings that the scenario has
    std::string raft{};    // the Raft's title and hash; empty for our own Raft
    RaftSource source{};   // relative to the working directory
    std::vector<std::string> raft_flags{};
    // The command of a test program that repeats the failure; empty for the command line.
    std::string test_command{};
    bool needs_test = false;     // only the test program can repeat the failure
    OptionValues defaults{};     // the default values of the adapter's options
    bool is_course_lab = false;  // the Raft is a student's solution of MIT's lab
    // The IDs in `options.known` that no user has declared. They are other failures of the run,
    // which would hide this one.
    std::set<std::string> behind{};
    std::string raft_option{};  // what a command needs to select the Raft, after a space

    // Returns the command line that repeats the failure with this scenario file.
    std::string command_for(const std::string& file, std::uint64_t seed) const;
};

// Returns the scenario's text with "# found with: RAFT" as its first line, replacing an older such
// line. An empty `raft` means our own, which gets no comment.
std::string with_found_with(std::string_view scenario, std::string_view raft);

// Returns the Raft in the "# found with:" comment, such as "libmine 1.4.0, 5f0c21ab", or "".
std::string found_with(const std::vector<std::string>& lines);

}  // namespace whitewater::scenarios
