// Reads the options that several commands have.

#include "scenarios/host/files.hpp"
#include "scenarios/language/quantity.hpp"
#include "tools/server/commands/commands.hpp"
#include "tools/server/config/spellings.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"

namespace whitewater::server {

namespace po = boost::program_options;
using tools::text_of;

namespace {

Result<Targets> endpoints_in(const std::string& list) {
    Targets targets;
    for (const std::string& word : split_at_each(list + ',', ',')) {
        const auto [scheme, address] = read_url(word);
        if (scheme == Scheme::https) targets.usual_tls.emplace();
        if (!address)
            return about("--endpoints",
                         fmt::format("expected a host and a port, such as 127.0.0.1:2379, but "
                                     "found '{}'",
                                     word));
        targets.servers.push_back({*address});
    }
    return targets;
}

// Returns servers that have only their addresses so far.
Result<Targets> endpoints_of(const Parsed& parsed) {
    if (parsed.has("endpoints")) return endpoints_in(text_of(parsed, "endpoints"));
    const std::string file = file_of(parsed, "config");
    if (parsed.options["config"].defaulted() && !std::filesystem::exists(file))
        return Targets{{Connection::Target{{"127.0.0.1", 2379}}}, Targets::Source::usual_port};
    const Result<Config> config = load_config(file);
    if (!config) return config.errors();
    Targets targets{{}, Targets::Source::file, config->id(), as_client(config->client_tls)};
    for (const ServerConfig& each : config->servers) targets.servers.push_back({each.client});
    return targets;
}

}  // namespace

po::typed_value<std::string>* value(const char* name, std::string_view usual) {
    po::typed_value<std::string>* const result = po::value<std::string>()->value_name(name);
    return usual.empty() ? result : result->default_value(std::string(usual));
}

Duration duration_of(const Parsed& parsed, const char* option, std::vector<Diagnostic>& errors) {
    const auto duration = read_time(text_of(parsed, option));
    if (duration.value >= milliseconds(1)) return *duration.value;
    errors.push_back(about(fmt::format("--{}", option),
                           duration.value ? "expected at least 1ms" : duration.problem));
    return {};
}

std::uint64_t count_within(const Parsed& parsed, const char* option, Range<std::uint64_t> range,
                           std::vector<Diagnostic>& errors) {
    const std::uint64_t count = tools::count_of(parsed, option, errors).value_or(range.min);
    if (count < range.min || count > range.max)
        errors.push_back(about(fmt::format("--{}", option),
                               fmt::format("expected {} to {}", range.min, range.max)));
    return count;
}

std::string file_of(const Parsed& parsed, const char* option) {
    const std::string name = text_of(parsed, option);
    std::error_code ignored;
    return std::filesystem::exists(name, ignored) ? name : with_home(name);
}

Result<NodeSet> servers_named(const Words& words, const Config& config) {
    NodeSet servers;
    for (const std::string& word : words) {
        const auto number = scenarios::read_count(word.substr(word.starts_with('n') ? 1 : 0)).value;
        if (number < 1U || number > config.servers.size())
            return about(word,
                         fmt::format("there is no such server; they are numbered from 1 to {}",
                                     config.servers.size()));
        servers.insert(node(static_cast<std::uint32_t>(*number)));
    }
    return servers;
}

void add_target_options(po::options_description& options) {
    po::options_description where("the cluster");
    auto add = where.add_options();
    add("config", value("FILE", fmt::format("{}/cluster.yaml", usual_folder)),
        "connect to the servers in this file; if the default file is missing, put, get, and delete "
        "try 127.0.0.1:2379");
    add("endpoints", value("A,B,..."),
        "connect to these addresses instead, which may be etcd servers");
    add("timeout", value("TIME", "5s"), "time out a request after this long");
    add("cacert", value("FILE"), "use TLS, and trust this certificate authority");
    add("cert", value("FILE"), "present this client certificate");
    add("key", value("FILE"), "use this private key for the client certificate");
    options.add(where);
}

std::optional<Diagnostic> Targets::stranger(const Address& address, const Status& status,
                                            const std::string& response) const {
    const bool has_answered = status.code == Code::ok || status.code == Code::unimplemented;
    if (source == Source::endpoints || !has_answered) return std::nullopt;
    etcd::StatusResponse state;
    const bool is_ours = state.ParseFromString(response) && state.version().contains(version_mark);
    if (is_ours && (source == Source::usual_port || state.header().cluster_id() == cluster))
        return std::nullopt;
    return about(to_text(address),
                 fmt::format("this is {}, so nothing was written; if you mean it, add "
                             "--endpoints {}",
                             is_ours ? "a server of another cluster" : "not a server of Whitewater",
                             to_text(address)));
}

Result<Targets> targets_of(const Parsed& parsed) {
    std::vector<Diagnostic> errors;
    const Duration timeout = duration_of(parsed, "timeout", errors);
    if (!errors.empty()) return errors;
    Result<Targets> targets = endpoints_of(parsed);
    if (!targets) return targets;
    const TlsFiles given{file_of(parsed, "cert"), file_of(parsed, "key"),
                         file_of(parsed, "cacert")};
    if (given.certificate.empty() != given.key.empty())
        return about("--cert", "a certificate and its --key belong together");
    const bool is_given = !given.authority.empty() || !given.certificate.empty();
    const Result<Tls> tls = load_tls(is_given ? given : targets->usual_tls, TlsRole::client);
    if (!tls) return tls.errors();
    for (Connection::Target& server : targets->servers) server = {server.address, *tls, timeout};
    return targets;
}

}  // namespace whitewater::server
