// whitewater cluster: starts real servers on this machine, and does them harm.
#include <fmt/ranges.h>

#include <csignal>

#include "scenarios/language/parse/suggest.hpp"
#include "tools/server/commands/local_cluster.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

namespace fs = std::filesystem;
using tools::print_out;
using tools::report_errors;

namespace {

std::string role_of(NodeId server, const LocalCluster::State& state) {
    if (!state.process) return "down";
    if (state.is_paused) return "paused";
    if (!state.has_answered) return "silent";
    if (state.leader() == nobody) return "no leader";
    return state.leader() == server ? "leader" : "follower";
}

int status(const LocalCluster& cluster, NodeSet) {
    constexpr std::string_view row = "{:<7} {:<10} {:>5} {:>9} {:>9} {:>8}  {}\n";
    const LocalCluster::States states = cluster.states();
    std::string text =
        fmt::format(row, "server", "role", "term", "applied", "revision", "process", "address");
    for (const auto& [server, state] : states) {
        const bool is_known = state.has_answered;
        const auto cell = [is_known](auto number) {
            return is_known ? std::to_string(number) : "-";
        };
        const bool is_plain = state.problem.empty() || state.problem.ends_with("no leader");
        text += fmt::format(
            row, name_of(server), role_of(server, state), cell(state.answer.raft_term()),
            cell(state.answer.raft_applied_index()), cell(state.answer.header().revision()),
            state.process ? std::to_string(*state.process) : "-",
            to_text(cluster.config()[server].client) + (is_plain ? "" : "  " + state.problem));
    }
    if (const NodeSet side = cluster.partition(); !side.is_empty())
        text += fmt::format("partition {} | {}\n", names_of(side),
                            names_of(cluster.config().members() - side));
    tools::print_lines(text);
    return LocalCluster::leader_in(states) == nobody ? exit_unavailable : 0;
}

int start(const LocalCluster& cluster, NodeSet servers) {
    const bool is_first = cluster.running().is_empty();
    if (is_first && !cluster.partition().is_empty()) cluster.set_partition({});
    const std::vector<Diagnostic> errors = cluster.start(servers - cluster.running());
    if (!errors.empty()) {
        report_errors(errors);
        if (!is_first || cluster.has_majority()) return exit_unavailable;
        cluster.signal(servers, SIGTERM);  // a minority is of no use
        cluster.await_end(servers, seconds(5));
        return exit_unavailable;
    }
    const bool has_majority = cluster.has_majority();
    await(has_majority ? cluster.config().election.max * 5 : Duration{},
          [&] { return LocalCluster::leader_in(cluster.states()) != nobody; });
    const int code = status(cluster, servers);
    return has_majority ? code : 0;
}

// The leader stops last, so that it doesn't hand over to a server that is about to stop.
int stop(const LocalCluster& cluster, NodeSet servers) {
    const NodeSet running = servers & cluster.running();
    const NodeSet leader = running & NodeSet::of(LocalCluster::leader_in(cluster.states()));
    for (const NodeSet group : {running - leader, leader}) {
        cluster.signal(group, SIGTERM);
        cluster.signal(group, SIGCONT);
        if (cluster.await_end(group, cluster.config().election.max * 3 + seconds(10))) continue;
        tools::print_err("whitewater: killed {}: it did not stop\n",
                         list_of(group & cluster.running()));
        cluster.signal(group, SIGKILL);
        cluster.await_end(group, seconds(10));
    }
    print_out("stopped {}\n", list_of(running));
    return 0;
}

template <int number>
int signal(const LocalCluster& cluster, NodeSet servers) {
    if (const NodeSet down = servers - cluster.running(); !down.is_empty())
        return report_errors({about(names_of(down), "not running; 'cluster start' starts it")});
    cluster.signal(servers, number);
    if (number == SIGKILL && !cluster.await_end(servers, seconds(10))) return exit_unavailable;
    const char* const verb = number == SIGSTOP ? "paused" : "resumed";
    print_out("{} {}\n", number == SIGKILL ? "killed" : verb, list_of(servers));
    return 0;
}

int partition(const LocalCluster& cluster, NodeSet side) {
    const NodeSet rest = cluster.config().members() - side;
    if (rest.is_empty())
        return report_errors({about("partition", "name only the servers of one side")});
    if (cluster.set_partition(side))
        print_out("partition {} | {}\n", names_of(side), names_of(rest));
    return 0;
}

int heal(const LocalCluster& cluster, NodeSet) {
    if (cluster.set_partition({})) print_out("healed\n");
    return 0;
}

enum class Servers : std::uint8_t { none, all_by_default, some };

struct Action {
    std::string_view name;
    int (*run)(const LocalCluster&, NodeSet);
    Servers servers;
};
constexpr std::array actions{Action{"start", start, Servers::all_by_default},
                             Action{"stop", stop, Servers::all_by_default},
                             Action{"status", status, Servers::none},
                             Action{"kill", signal<SIGKILL>, Servers::some},
                             Action{"pause", signal<SIGSTOP>, Servers::some},
                             Action{"resume", signal<SIGCONT>, Servers::some},
                             Action{"partition", partition, Servers::some},
                             Action{"heal", heal, Servers::none}};

Result<NodeSet> servers_for(const Action& action, Words words, const LocalCluster& cluster) {
    const std::string name(action.name);
    if (action.servers == Servers::none && !words.empty()) return about(name, "name no servers");
    if (action.servers == Servers::some && words.empty())
        return about(name, fmt::format("name a server, as in '{0} 2' or '{0} leader'", name));
    if (words.empty()) return cluster.config().members();
    for (std::string& word : words) {
        if (word != "leader") continue;
        const NodeId leader = LocalCluster::leader_in(cluster.states());
        if (leader == nobody) return about(word, "there is none at the moment");
        word = name_of(leader);
    }
    return servers_named(words, cluster.config());
}

// Writes the settings of a new cluster. Each server has ten ports of its own, and uses three.
std::vector<Diagnostic> create(const fs::path& file, const Parsed& parsed) {
    std::vector<Diagnostic> errors;
    const std::uint64_t nodes = count_within(parsed, "nodes", {1, max_nodes}, errors);
    const std::uint64_t port = count_within(parsed, "port", {1, 65'535 - 10 * max_nodes}, errors);
    if (!errors.empty()) return errors;
    std::string text = fmt::format(
        "# A cluster on this machine. tools/server/README.md describes all settings.\n"
        "name: local-{:06x}\njournal: {}\nservers:\n",
        random_number() >> 40, parsed.has("trace") ? "64MiB" : "off");
    for (std::uint64_t i = 0; i < nodes; ++i)
        text += fmt::format(
            "  - id: {0}\n    client: 127.0.0.1:{1}\n    peer: 127.0.0.1:{2}\n"
            "    metrics: 127.0.0.1:{3}\n    data: n{0}\n",
            i + 1, port + 10 * i, port + 10 * i + 1, port + 10 * i + 2);
    fs::create_directories(file.parent_path());
    if (tools::write_output(file, text)) print_out("wrote {}\n", file.string());
    return {};
}

// The options of a new cluster may be repeated later, but they can't change it.
std::optional<Diagnostic> contradiction(const Parsed& parsed, const Config& config) {
    const auto differs = [&parsed](const char* option, std::size_t value) {
        return !parsed.options[option].defaulted() &&
               tools::text_of(parsed, option) != std::to_string(value);
    };
    if (!differs("nodes", config.servers.size()) && !differs("port", config[node(1)].client.port) &&
        (!parsed.has("trace") || config.journal > 0))
        return std::nullopt;
    return about(tools::text_of(parsed, "dir"),
                 "this cluster exists, and has other settings; delete its folder after 'cluster "
                 "stop', or choose another --dir");
}

const tools::Help cluster_help{
    "usage: whitewater cluster ACTION [SERVER]... [OPTION]...",
    "Controls a cluster of real servers on this machine. SERVER is a number or 'leader'.\n"
    "  start      start all or the given servers, creating the cluster if needed\n"
    "  stop       shut down all or the given servers gracefully\n"
    "  status     print each server's state; exit with 4 if there is no leader\n"
    "  kill       kill the given servers with SIGKILL\n"
    "  pause      suspend the given servers with SIGSTOP\n"
    "  resume     resume the given servers\n"
    "  partition  cut the given servers off from the others, but not from clients\n"
    "  heal       end the partition\n",
    false};

}  // namespace

int cluster_command(const Words& words) {
    boost::program_options::options_description options("options");
    auto add = options.add_options();
    add("dir", value("DIR", usual_folder), "keep settings, data, and logs in this folder");
    add("nodes", value("N", "3"), "create a new cluster with N servers");
    add("port", value("P", "2379"), "listen for clients on ports P, P+10, ... in a new cluster");
    add("trace", "write journals for 'whitewater trace merge' in a new cluster");
    const Parsed parsed = tools::parse_words(words, options, cluster_help);
    const std::string name = parsed.files.empty() ? "" : parsed.files.front();
    const auto* const action = std::ranges::find(actions, name, &Action::name);
    if (action == actions.end()) {
        std::vector<std::string_view> names(actions.size());
        std::ranges::transform(actions, names.begin(), std::mem_fn(&Action::name));
        tools::refuse("cluster", fmt::format("expected one of {}{}", fmt::join(names, ", "),
                                             scenarios::did_you_mean(name, names)));
    }
    const fs::path folder = file_of(parsed, "dir");
    const fs::path file = folder / "cluster.yaml";
    if (!fs::exists(file)) {
        if (action->run != start)
            tools::refuse(folder, "no cluster is here; 'cluster start' creates one");
        tools::refuse_any(create(file, parsed));
    }
    Config config = tools::or_refuse(load_config(file));
    tools::refuse_any(contradiction(parsed, config));
    const LocalCluster cluster(folder, std::move(config));
    const Result<NodeSet> servers =
        servers_for(*action, {parsed.files.begin() + 1, parsed.files.end()}, cluster);
    return servers ? action->run(cluster, *servers) : report_errors(servers.errors());
}

}  // namespace whitewater::server
