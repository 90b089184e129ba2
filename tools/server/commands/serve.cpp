// whitewater serve: runs one server until a signal or an error ends it.
#include <csignal>
#include <fstream>
#include <iterator>

#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/server/commands/commands.hpp"
#include "tools/server/report/log.hpp"
#include "tools/server/server.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

using tools::text_of;

namespace {

void apply_partition(const std::string& file, const Config& config, Server& server) {
    std::ifstream text(file);
    const Result<NodeSet> side =
        servers_named({std::istream_iterator<std::string>(text), {}}, config);
    if (side) return server.partition(*side);
    log(Level::warning, "ignored a malformed partition", {{"file", file}});
}

int run(const Config& config, NodeId self, const Server::Certificates& certificates,
        const std::string& partition_file) {
    const auto fail = [](const std::exception& failure, int code) {
        log(Level::error, "cannot run", {{"reason", failure.what()}});
        return code;
    };
    EventLoop loop;
    std::optional<Server> server;
    loop.on_signal(SIGTERM, [&] { server->shut_down(); });
    loop.on_signal(SIGINT, [&] { server->shut_down(); });
    loop.on_signal(SIGUSR1, [&] { apply_partition(partition_file, config, *server); });
    try {
        server.emplace(loop, config, self, certificates);
        apply_partition(partition_file, config, *server);
        loop.run();
    } catch (const Refusal& refusal) {
        return fail(refusal, exit_code(scenarios::Verdict::usage));
    } catch (const std::system_error& error) {
        return fail(error, exit_unavailable);
    } catch (const std::exception& bug) {
        return fail(bug, exit_code(scenarios::Verdict::internal_error));
    }
    log(Level::info, "stopped");
    return 0;
}

}  // namespace

int serve_command(const Words& words) {
    boost::program_options::options_description options("options");
    auto add = options.add_options();
    add("config", value("FILE", "cluster.yaml"), "read the cluster's settings from this file");
    add("node", value("N"), "run the server with this number");
    add("partition-file", value("FILE"),
        "partition the servers listed in this file from the others, for testing; SIGUSR1 reloads "
        "the file");
    const tools::Help help{
        "usage: whitewater serve [--config FILE] --node N",
        "Runs one server of a real cluster, and logs to standard error. On SIGTERM or Ctrl-C, it "
        "transfers leadership if it is the leader, and finishes the requests in flight. "
        "tools/server/README.md describes the settings.\n"
        "Exit codes: 0 stopped, 2 invalid settings, or corrupt or outdated data, 4 a port or the "
        "disk can't be used.\n",
        false};
    const Parsed parsed = tools::parse_words(words, options, help);
    if (!parsed.files.empty())
        tools::refuse(parsed.files.front(), "to name a file, write --config FILE");
    const Config config = tools::or_refuse(load_config(file_of(parsed, "config")));
    if (!parsed.has("node")) tools::refuse("--node", "say which server to run, as in --node 1");
    const NodeSet self = tools::or_refuse(servers_named({text_of(parsed, "node")}, config));
    const Server::Certificates certificates{
        tools::or_refuse(load_tls(config.client_tls, TlsRole::server)),
        tools::or_refuse(load_tls(config.peer_tls, TlsRole::server)),
        tools::or_refuse(load_tls(config.peer_tls, TlsRole::client))};
    return run(config, self.lowest(), certificates, file_of(parsed, "partition-file"));
}

}  // namespace whitewater::server
