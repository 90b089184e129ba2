// The parts of a command line that a saved result remembers: the options, and the Raft.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"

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

// Returns the scenario's text with "# found with: RAFT" as its first line, replacing an older such
// line. An empty `raft` means our own, which gets no comment.
std::string with_found_with(std::string_view scenario, std::string_view raft);

// Returns the Raft in the "# found with:" comment, such as "libmine 1.4.0, 5f0c21ab", or "".
std::string found_with(const std::vector<std::string>& lines);

}  // namespace whitewater::scenarios
