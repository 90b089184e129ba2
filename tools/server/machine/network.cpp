// Keeps the connections between servers, and decides who may use them.
#include "tools/server/machine/network.hpp"

#include "sim/trace/files/journal.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

namespace {

constexpr std::size_t max_waiting = 128U << 20U;  // bytes for one receiver
constexpr Duration redial_delay = milliseconds(50);
constexpr Duration broadcast_pause = milliseconds(10);

}  // namespace

struct Network::Link {
    Link(Network& network, NodeId peer)
        : redial(network.loop_, [&network, peer] { network.dial(peer); }) {}

    bool is_open() const { return connection && connection->has_opened(); }

    std::shared_ptr<Connection> connection;  // null until it dials again
    Start told;                              // last, on this connection
    Bytes objection;                         // as much of it as has arrived
    Timer redial;
};

// A connection from another server. It counts only as long as that server's start is the latest.
class Network::Caller final : public PeerSession {
  public:
    Caller(Network& network, Connection& connection)
        : PeerSession({[&network](const Greeting& greeting) { return network.accepts(greeting); },
                       [this](const Envelope& on, ByteView bytes) { take(on, bytes); }}),
          network_(network),
          connection_(connection) {}

    // The connection isn't closed at once, so that the objection can leave.
    bool is_stuck() const override { return refused_ && steady_now() - *refused_ > seconds(1); }

  private:
    void take(const Envelope& envelope, ByteView bytes) {
        if (refused_) return;
        const NodeId peer = sim::server_of(envelope.from);
        if (envelope.to == nobody) {
            const std::vector<Start> told = decode_starts(bytes);
            if (told.empty() || !network_.starts_.admit(peer, told)) return refuse(peer);
            token_ = told.back().token;
            return;
        }
        if (token_ && token_ != network_.starts_.latest_of(peer).token) return refuse(peer);
        if (sim::server_of(envelope.to) == network_.self() && !network_.blocked_.contains(peer))
            network_.settings_.deliver(envelope, bytes);
    }

    void refuse(NodeId peer) {
        log(Level::warning, "refused a peer", {{"reason", name_of(peer) + " has outdated data"}});
        refused_ = steady_now();
        connection_.send(encode(std::array{network_.starts_.latest_of(peer)}));
    }

    Network& network_;
    Connection& connection_;
    std::optional<std::uint64_t> token_;  // none: the peer has an earlier version
    std::optional<LocalTime> refused_;
};

Network::Network(EventLoop& loop, DataDirectory& directory, Settings settings)
    : loop_(loop),
      directory_(directory),
      starts_(directory),
      settings_(std::move(settings)),
      listener_(loop, {settings_.config[self()].peer, settings_.accepting,
                       std::size_t{2} * max_nodes, [this](Connection& connection) {
                           return std::make_unique<Caller>(*this, connection);
                       }}) {}

Network::~Network() = default;

void Network::start(AcknowledgedProgress recovered) {
    starts_.begin(recovered);
    for (const NodeId peer : settings_.config.members() - NodeSet::of(self())) {
        links_[peer] = std::make_unique<Link>(*this, peer);
        dial(peer);
    }
}

void Network::dial(NodeId peer) {
    Link& link = *links_[peer];
    const Config& config = settings_.config;
    link.connection = Connection::to(
        loop_, {config[peer].peer, settings_.dialing, std::max(config.election.max, seconds(1))});
    const auto closed = [&link, peer](const std::string& why) {
        log(Level::warning, "no connection to a peer", {{"peer", name_of(peer)}, {"reason", why}});
        link.connection.reset();
        link.redial.set_in(redial_delay);
    };
    link.told = {};
    link.objection.clear();
    link.connection->start(
        {.received = [this, &link](ByteView bytes) { hear_objection(link, bytes); },
         .closed = closed});
    const Manifest& own = directory_.manifest();
    const std::uint64_t expected = own.peers.contains(peer) ? own.peers.at(peer) : 0;
    link.connection->send(encode(Greeting{own.cluster, self(), peer, own.identity, expected}));
    tell(link, starts_.own());
}

// Progress travels with the next message. A packet to each peer for each write would cost more than
// the write's own packets, so those leave at most once in each pause.
void Network::announce(AcknowledgedProgress promised) {
    if (!starts_.advance(promised)) return;
    if (steady_now() >= next_broadcast_) return broadcast_progress();
    broadcast_.set(next_broadcast_);
}

void Network::broadcast_progress() {
    next_broadcast_ = steady_now() + broadcast_pause;
    for (const auto& [peer, link] : links_)
        if (link->connection && link->connection->unsent() <= max_waiting &&
            !blocked_.contains(peer))
            tell(*link, starts_.own().last(1));
}

void Network::tell(Link& link, std::span<const Start> starts) {
    if (std::exchange(link.told, starts.back()) == starts.back()) return;
    const Bytes bytes = encode(starts);
    link.connection->send(encode(Envelope{self(), nobody}, bytes.size()));
    link.connection->send(bytes);
}

// A peer may also refuse an honest server, if it reads an old connection after a newer one. So only
// this server's own record decides.
void Network::hear_objection(Link& link, ByteView bytes) {
    if (link.objection.size() >= Start::size) return;
    Writer(link.objection).raw(bytes);
    for (const Start& known : decode_starts(link.objection)) starts_.verify(known);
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
    tell(*link->second, starts_.own().last(1));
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
