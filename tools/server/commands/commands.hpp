// The commands of whitewater-server, and the options that they share.
#pragma once

#include "tools/server/config/config.hpp"
#include "tools/server/grpc/channel.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::server {

using tools::Parsed;

// Each takes the words after its name, and returns an exit code.
int serve_command(const Words& words);
int cluster_command(const Words& words);
int key_put_command(const Words& words);
int key_get_command(const Words& words);
int key_delete_command(const Words& words);
int bench_command(const Words& words);

// The exit codes beside 0 and 2. They resemble the verdicts with the same numbers.
inline constexpr int exit_not_found = 1;
inline constexpr int exit_unavailable = 4;  // nothing was changed
inline constexpr int exit_unknown = 8;      // the request may have taken effect

inline constexpr std::string_view usual_folder = "whitewater-cluster";

// Returns a value for an option. `usual` is its default, unless it is empty.
boost::program_options::typed_value<std::string>* value(const char* name,
                                                        std::string_view usual = "");
// These two add an error if the option's value is not a positive duration, or not in the range.
Duration duration_of(const Parsed& parsed, const char* option, std::vector<Diagnostic>& errors);
std::uint64_t count_within(const Parsed& parsed, const char* option, Range<std::uint64_t> range,
                           std::vector<Diagnostic>& errors);
// Returns the path that an option names. A shell leaves the `~` in "--dir=~/x" as it is.
std::string file_of(const Parsed& parsed, const char* option);
// Reads the servers of a cluster, as in "2" or "n2".
Result<NodeSet> servers_named(const Words& words, const Config& config);

// The servers that a command is to use.
struct Targets {
    enum class Source : std::uint8_t { endpoints, file, usual_port };

    std::vector<Connection::Target> servers;
    Source source = Source::endpoints;
    std::uint64_t cluster = 0;            // of the file
    std::optional<TlsFiles> usual_tls{};  // applies unless the options name other files

    // Returns an error if this answer to Status shows that the user didn't mean its server. Another
    // store may listen at an address that the user hasn't typed, and must not be written to.
    std::optional<Diagnostic> stranger(const Address& address, const Status& status,
                                       const std::string& response) const;
};

// Adds the options that say where a cluster is, and reads them.
void add_target_options(boost::program_options::options_description& options);
Result<Targets> targets_of(const Parsed& parsed);

}  // namespace whitewater::server
