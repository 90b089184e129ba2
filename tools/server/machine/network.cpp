// Keeps the connections between servers, and decides who may use them.
#include "tools/server/machine/network.hpp"

#include "sim/trace/journal.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

namespace {

constexpr std::size_t max_waiting = 128U << 20U;  // bytes for one receiver
constexpr Duration redial_delay = milliseconds(50);

}  // namespace

struct Network::Link {
    Link(Network& network, NodeId peer)
        : redial(network.loop_, [&network, peer] { network.dial(peer); }) {}

    bool is_open() const { return connection && connection->has_opened(); }

    std::optional<Connection> connection;
    Timer redial;
};

Network::Network(EventLoop& loop, DataDirectory& directory, Settings settings)
    : loop_(loop),
      directory_(directory),
      settings_(std::move(settings)),
      listener_(loop, {settings_.servers.at(self().value - 1), settings_.accepting,
                       std::size_t{2} * max_nodes, [this](Connection&) {
                           return std::make_unique<PeerSession>(PeerSession::Handlers{
                               [this](const Greeting& greeting) { return accepts(greeting); },
                               [this](const Envelope& on, ByteView bytes) { receive(on, bytes); }});
                       }}) {
    const auto count = static_cast<std::uint32_t>(settings_.servers.size());
    for (const NodeId peer : NodeSet::first(count) - NodeSet::of(self())) {
        links_[peer] = std::make_unique<Link>(*this, peer);
        dial(peer);
    }
}

Network::~Network() = default;

void Network::dial(NodeId peer) {
    Link& link = *links_[peer];
    link.connection.emplace(loop_, Connection::Target{settings_.servers[peer.value - 1],
                                                      settings_.dialing, settings_.patience});
    const auto closed = [&link, peer](const std::string& why) {
        log(Level::warning, "no connection to a peer", {{"peer", name_of(peer)}, {"reason", why}});
        link.connection.reset();
        link.redial.set_in(redial_delay);
    };
    link.connection->start({.received = [](ByteView) {}, .closed = closed});
    const Manifest& own = directory_.manifest();
    const std::uint64_t expected = own.peers.contains(peer) ? own.peers.at(peer) : 0;
    link.connection->send(encode(Greeting{own.cluster, self(), peer, own.identity, expected}));
}

// Raft relies on each server to remember its votes and its log. One that has lost its disk would
// look like a new one, so each server remembers whom it has met.
bool Network::accepts(const Greeting& greeting) {
    const auto refuse = [](const std::string& why) {
        log(Level::warning, "refused a peer", {{"reason", why}});
        return false;
    };
    Manifest own = directory_.manifest();
    if (greeting.cluster != own.cluster) return refuse("it belongs to another cluster");
    if (greeting.to != self() || !links_.contains(greeting.from))
        return refuse("it has other addresses for the servers");
    const auto [known, is_new] = own.peers.emplace(greeting.from, greeting.identity);
    if (known->second != greeting.identity)
        return refuse(name_of(greeting.from) + " has lost its data");
    if (greeting.expected != 0 && greeting.expected != own.identity)
        throw directory_.damage(name_of(greeting.from) + " knows this server with other data");
    try {
        if (is_new) directory_.save(own);
    } catch (const std::system_error& error) {
        return refuse(error.what());
    }
    log(Level::info, "a peer has connected", {{"peer", name_of(greeting.from)}});
    return true;
}

void Network::receive(const Envelope& envelope, ByteView bytes) const {
    if (sim::server_of(envelope.to) == self() && !blocked_.contains(sim::server_of(envelope.from)))
        settings_.deliver(envelope, bytes);
}

void Network::send(const Envelope& envelope, ByteView bytes) {
    const NodeId server = sim::server_of(envelope.to);
    if (server == self()) return send_locally(envelope, bytes);
    ++sent_;
    const auto link = links_.find(server);
    if (link == links_.end() || !link->second->is_open() || blocked_.contains(server) ||
        link->second->connection->unsent() > max_waiting) {
        ++lost_;
        return;
    }
    link->second->connection->send(encode(envelope, bytes.size()));
    link->second->connection->send(bytes);
}

void Network::send_locally(const Envelope& envelope, ByteView bytes) {
    if (local_bytes_ > max_waiting) return;
    local_bytes_ += bytes.size();
    loop_.post([this, envelope, copy = Bytes(bytes.begin(), bytes.end())] {
        local_bytes_ -= copy.size();
        settings_.deliver(envelope, copy);
    });
}

NodeSet Network::reachable() const {
    NodeSet peers;
    for (const auto& [peer, link] : links_)
        if (link->is_open()) peers.insert(peer);
    return peers - blocked_;
}

void Network::report(Metrics& metrics) const {
    metrics.gauge("peers_connected", "Other servers that this one can reach.", reachable().size());
    metrics.counter("peer_messages_total", "Messages for other servers.",
                    {{"fate=\"sent\"", sent_ - lost_}, {"fate=\"dropped\"", lost_}});
}

}  // namespace whitewater::server
