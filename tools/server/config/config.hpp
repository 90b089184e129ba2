// The settings of a cluster, from its cluster.yaml. tools/server/README.md describes each of them.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/range.hpp"
#include "sim/base/time.hpp"
#include "tools/server/net/address.hpp"
#include "tools/server/net/tls.hpp"

namespace whitewater::server {

struct ServerConfig {
    Address client;
    Address peer;
    std::optional<Address> metrics;
    std::filesystem::path data;
};

struct Config {
    std::string name;
    std::vector<ServerConfig> servers;  // n1 comes first
    Range<Duration> election{milliseconds(500), seconds(1)};
    Duration heartbeat = milliseconds(50);
    Duration request_timeout = seconds(7);
    std::uint64_t snapshot_every = 100'000;
    std::uint64_t max_request = 1'536U << 10U;
    std::uint64_t max_store = 256U << 20U;
    std::uint64_t journal = 0;  // bytes; 0: none
    std::optional<TlsFiles> client_tls;
    std::optional<TlsFiles> peer_tls;

    NodeSet members() const { return NodeSet::first(static_cast<std::uint32_t>(servers.size())); }
    const ServerConfig& operator[](NodeId server) const { return servers.at(server.value - 1); }
    // Returns the number by which servers and their data recognize the cluster.
    std::uint64_t id() const;
};

// Returns all mistakes, with their lines and columns. Paths in the text are relative to `file`.
Result<Config> parse_config(const std::string& text, const std::string& file);
Result<Config> load_config(const std::string& file);

}  // namespace whitewater::server
