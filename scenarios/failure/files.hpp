// The names of the files in the folder of a failure.
#pragma once

#include <cstdint>

namespace whitewater::scenarios {

// The version of the files in the folders of campaigns and failures. Their field "format" names it.
// Version 1 has no IDs, exemptions, or times, and is still read.
inline constexpr std::uint64_t folder_format_version = 2;

// The ID of a failure that a test's own property found.
inline constexpr const char* failed_property = "property.failed";

// The files in the folder. The last three are about the shrunk run, once there is one.
namespace failure_files {
inline constexpr const char* scenario = "failure.scenario";  // as it ran, with its seed
inline constexpr const char* trace = "failure.trace";
inline constexpr const char* verdict = "verdict.json";
inline constexpr const char* standard_error = "stderr.txt";  // if the Raft wrote anything
inline constexpr const char* plain = "plain.scenario";       // each fault is a step
inline constexpr const char* shrunk = "shrunk.scenario";
inline constexpr const char* shrunk_trace = "shrunk.trace";  // older folders lack it
inline constexpr const char* harm_note = "harm.txt";  // one line: what a broken rule leads to
inline constexpr const char* harm = "harm";  // the folder of that failure, if one was found
inline constexpr const char* report = "REPORT.md";
inline constexpr const char* reproduce = "REPRODUCE";
inline constexpr const char* page = "replay.html";
}  // namespace failure_files

}  // namespace whitewater::scenarios
