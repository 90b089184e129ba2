// Connects the parts of a server, and ends them in order.
#include "tools/server/server.hpp"

#include <sys/resource.h>

#include <algorithm>

#include "sim/trace/fault_events.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

namespace {

// Raises the limit on open files. Clients must leave enough of them for the disk and the peers.
std::size_t room_for_clients() {
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
    return std::min<std::size_t>(files.rlim_cur / 2, 10'000);
}

sim::JournalHeader header_of(const Config& config, const Manifest& manifest) {
    return {config.id(), manifest.server, config.members().size(), manifest.starts,
            fmt::format(
                "nodes      {}\nraft       election {}..{} heartbeat {} snapshot-every {}\n",
                config.servers.size(), to_text(config.election.min), to_text(config.election.max),
                to_text(config.heartbeat), config.snapshot_every)};
}

}  // namespace

Server::Server(EventLoop& loop, const Config& config, NodeId self, const Certificates& certificates)
    : loop_(loop),
      config_(config),
      directory_(config[self].data, config.id(), self),
      tracer_(directory_.path(), header_of(config, directory_.manifest()), config.journal),
      network_(loop, directory_,
               {config, certificates.for_peers, certificates.to_peers,
                [this](const Envelope& envelope, ByteView bytes) { deliver(envelope, bytes); }}),
      host_{loop, tracer_,
            [this](const Envelope& envelope, ByteView bytes) { network_.send(envelope, bytes); }},
      gateway_(host_, config, directory_.manifest()),
      member_(host_, config, directory_,
              {[this](NodeId leader) { gateway_.follow(leader); },
               [this](AcknowledgedProgress promised) { network_.announce(promised); }}),
      etcd_(loop, config, member_, gateway_),
      // A request that is only a little too large gets etcd's own error, as it does there.
      service_{[this](const Call& call, const Respond& respond) { etcd_.serve(call, respond); },
               config.max_request + (512U << 10U), config.request_timeout + seconds(20),
               EtcdService::screen, &loop},
      clients_(loop,
               {config[self].client, certificates.for_clients, room_for_clients(),
                [this](Connection& c) { return std::make_unique<ServerSession>(service_, &c); }}) {
    if (const std::optional<Address>& address = config[self].metrics)
        scrapers_.emplace(loop, Listener::Settings{*address, nullptr, 32, [this](Connection& c) {
                                                       return std::make_unique<MetricsVisitor>(
                                                           c, [this] { return metrics(); });
                                                   }});
    member_.start();
    network_.start({member_.state().term.value, member_.state().last.value});
    log(Level::info, "serving",
        {{"server", name_of(self)},
         {"client", to_text(config[self].client)},
         {"peer", to_text(config[self].peer)},
         {"start", directory_.manifest().starts},
         {"version", WHITEWATER_VERSION}});
}

void Server::deliver(const Envelope& envelope, ByteView bytes) {
    if (is_client(envelope.to)) return gateway_.deliver(envelope, bytes);
    member_.deliver(envelope, bytes);
}

void Server::partition(NodeSet side) {
    const NodeSet rest = config_.members() - side;
    network_.block(side.contains(member_.id()) ? rest : side);
    const sim::Fault fault =
        side.is_empty() ? sim::Fault(sim::Heal{}) : sim::Partition{{side, rest}};
    tracer_.begin(0);
    sim::record_fault(tracer_.timeline(), {.kind = sim::Kind::fault_on}, fault);
    tracer_.flush();
    if (!side.is_empty()) log(Level::warning, "fault", {{"step", sim::to_text(fault, {})}});
}

void Server::shut_down() {
    if (shutdown_began_) return loop_.stop();
    log(Level::info, "shutting down", {{"open_requests", etcd_.open()}});
    shutdown_began_ = steady_now();
    clients_.stop_accepting();
    clients_.for_each([](Visitor& visitor) {
        static_cast<ServerSession&>(visitor).http2().say_goodbye();
        visitor.send_more();
    });
    go_on_shutting_down();
}

// Requests that were on their way are still served. At the end, the last answers get some time to
// leave.
void Server::go_on_shutting_down() {
    if (is_idle_) return loop_.stop();
    const Duration waited = steady_now() - *shutdown_began_;
    const bool is_handing_over =
        waited < config_.election.max && member_.hand_over(network_.reachable());
    if (!is_handing_over && waited > milliseconds(50)) {
        etcd_.close();
        is_idle_ = etcd_.open() == 0 || waited > config_.election.max * 3;
    }
    shutdown_.set_in(milliseconds(20));
}

Metrics Server::metrics() const {
    Metrics metrics;
    member_.report(metrics);
    network_.report(metrics);
    etcd_.report(metrics);
    metrics.gauge("client_connections", "Open connections of clients.", clients_.visitors());
    return metrics;
}

}  // namespace whitewater::server
