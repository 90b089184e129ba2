// Starts, finds, asks, and signals the servers of a local cluster.
#include "tools/server/commands/local_cluster.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>

#include "scenarios/run/real_files/processes.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/server/etcd/translation.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

namespace fs = std::filesystem;

namespace {

// The state of a process follows its name, which is in parentheses.
bool is_paused(pid_t process) {
    std::string line;
    std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), line);
    return line.contains(") T ");
}

void fill(LocalCluster::State& state, const Status& status, const std::string& bytes) {
    state.has_answered = status.code == Code::ok && state.answer.ParseFromString(bytes);
    state.problem = state.answer.errors().empty() ? status.message : state.answer.errors(0);
}

}  // namespace

bool await(Duration limit, const std::function<bool()>& condition) {
    for (const LocalTime end = steady_now() + limit; !condition(); usleep(20'000))
        if (steady_now() > end) return false;
    return true;
}

std::optional<pid_t> LocalCluster::process_of(NodeId server) const {
    return DataDirectory::owner(config_[server].data);
}

fs::path LocalCluster::log_of(NodeId server) const {
    return folder_ / (name_of(server) + ".log");
}

NodeSet LocalCluster::running() const {
    NodeSet servers;
    for (const NodeId server : config_.members())
        if (process_of(server)) servers.insert(server);
    return servers;
}

LocalCluster::States LocalCluster::states() const {
    const Result<Tls> tls = load_tls(as_client(config_.client_tls), TlsRole::client);
    EventLoop loop;
    std::list<Channel> channels;
    States states;
    std::size_t answers = 0;
    for (const NodeId server : config_.members()) {
        State& state = states[server];
        state.process = process_of(server);
        state.is_paused = state.process && is_paused(*state.process);
        if (!tls) state.problem = tls.errors().front().message;
        if (!state.process || state.is_paused || !tls) continue;
        channels.emplace_back(loop, Connection::Target{config_[server].client, *tls, seconds(2)})
            .call({std::string(status_path)}, [&](const Status& status, const std::string& bytes) {
                fill(state, status, bytes);
                if (++answers == channels.size()) loop.stop();
            });
    }
    if (!channels.empty()) loop.run();
    return states;
}

NodeId LocalCluster::leader_in(const States& states) {
    NodeId leader;
    for (const auto& [server, state] : states)
        if (state.leader() == server &&
            (leader == nobody || state.answer.raft_term() > states.at(leader).answer.raft_term()))
            leader = server;
    return leader;
}

// The server gets a session of its own, so that it outlives the terminal.
pid_t LocalCluster::spawn(NodeId server) const {
    Words words{fs::read_symlink("/proc/self/exe"),
                "serve",
                "--config",
                fs::absolute(folder_ / "cluster.yaml"),
                "--node",
                std::to_string(server.value),
                "--partition-file",
                fs::absolute(folder_ / "partition")};
    const Descriptor log(log_of(server), O_WRONLY | O_CREAT | O_APPEND);
    const auto process =
        scenarios::start_detached(std::move(words), {.output = log.number()}, environ);
    if (!process)
        throw std::system_error(process.error(), std::generic_category(), "cannot start a server");
    return *process;
}

Diagnostic LocalCluster::failure_of(NodeId server) const {
    std::ifstream log(log_of(server));
    std::string last;
    for (std::string line; std::getline(log, line);) last = line;
    const nlohmann::json event = nlohmann::json::parse(last, nullptr, false);
    return about(name_of(server),
                 fmt::format("{} (see {})", event.is_object() ? event.value("reason", last) : last,
                             log_of(server).string()));
}

// A server that has lost its data ends only when another one has greeted it. So this waits a little
// longer than until the first answer.
std::vector<Diagnostic> LocalCluster::start(NodeSet servers) const {
    std::map<NodeId, pid_t> children;
    for (const NodeId server : servers) children[server] = spawn(server);
    NodeSet failed;
    NodeSet silent;
    const auto is_settled = [&] {
        const States now = states();
        silent = {};
        for (const auto& [server, child] : children) {
            if (waitpid(child, nullptr, WNOHANG) != 0) failed.insert(server);
            if (!now.at(server).has_answered) silent.insert(server);
        }
        return (silent - failed).is_empty();
    };
    await(seconds(30), is_settled);
    usleep(150'000);
    is_settled();
    std::vector<Diagnostic> errors;
    for (const NodeId server : failed) errors.push_back(failure_of(server));
    for (const NodeId server : silent - failed)
        errors.push_back(about(name_of(server), "it runs, but " + states()[server].problem));
    return errors;
}

void LocalCluster::signal(NodeSet servers, int number) const {
    for (const NodeId server : servers)
        if (const std::optional<pid_t> process = process_of(server); process > 0)
            kill(*process, number);
}

bool LocalCluster::await_end(NodeSet servers, Duration limit) const {
    return await(limit, [&] { return (running() & servers).is_empty(); });
}

NodeSet LocalCluster::partition() const {
    std::ifstream text(folder_ / "partition");
    const Result<NodeSet> side =
        servers_named({std::istream_iterator<std::string>(text), {}}, config_);
    return side ? *side : NodeSet();
}

bool LocalCluster::set_partition(NodeSet side) const {
    if (!tools::write_output(folder_ / "partition", side.is_empty() ? "" : names_of(side) + "\n"))
        return false;
    signal(running(), SIGUSR1);
    return true;
}

}  // namespace whitewater::server
