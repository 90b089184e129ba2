// How a listener accepts connections, and when it closes them.
#include <algorithm>
#include <system_error>

#include "tools/server/net/socket.hpp"

namespace whitewater::server {

using boost::system::error_code;
using Tcp = Connection::Socket::Tcp;

namespace {

constexpr Duration time_to_become_known = seconds(10);
constexpr Duration patience = seconds(30);

}  // namespace

struct Listener::Visit {
    explicit Visit(std::shared_ptr<Connection::Socket> socket) : connection(std::move(socket)) {}

    Connection connection;
    std::unique_ptr<Visitor> visitor;
    LocalTime began = steady_now();
};

struct Listener::Acceptor : std::enable_shared_from_this<Acceptor> {
    Acceptor(EventLoop& its_loop, Listener& its_owner)
        : loop(its_loop),
          owner(its_owner),
          tcp(loop.context()),
          retry(loop, [this] { accept(); }) {}

    void listen(const Address& address) {
        try {
            const Tcp::endpoint own = *Tcp::resolver(loop.context())
                                           .resolve(address.host, std::to_string(address.port))
                                           .begin();
            tcp = Tcp::acceptor(loop.context(), own);
        } catch (const boost::system::system_error& error) {
            throw std::system_error(error.code(), "cannot listen on " + to_text(address));
        }
        accept();
    }

    // An error means that the machine has no descriptors or memory left. That may pass.
    void accept() {
        tcp.async_accept([self = shared_from_this()](error_code error, Tcp::socket accepted) {
            if (!self->tcp.is_open()) return;
            if (error) return self->retry.set_in(milliseconds(100));
            const Connection::Target target{{}, self->owner.settings_.tls, patience};
            self->owner.admit(
                std::make_shared<Connection::Socket>(self->loop, std::move(accepted), target));
            self->accept();
        });
    }

    EventLoop& loop;
    Listener& owner;  // gone once `tcp` is closed
    Tcp::acceptor tcp;
    Timer retry;
};

Listener::Listener(EventLoop& loop, Settings settings)
    : settings_(std::move(settings)),
      acceptor_(std::make_shared<Acceptor>(loop, *this)),
      sweep_(loop, [this] { remove_idlers(); }) {
    acceptor_->listen(settings_.address);
    remove_idlers();
}

Listener::~Listener() {
    stop_accepting();
}

void Listener::stop_accepting() {
    error_code ignored;
    acceptor_->tcp.close(ignored);
}

void Listener::for_each(const std::function<void(Visitor&)>& act) {
    for (Visit& visit : visits_) act(*visit.visitor);
}

void Listener::admit(std::shared_ptr<Connection::Socket> socket) {
    if (visits_.size() >= settings_.max_visitors) {
        const auto is_unknown = [](const Visit& visit) { return !visit.visitor->is_known(); };
        const auto is_idle = [](const Visit& visit) { return visit.visitor->is_idle(); };
        auto oldest = std::find_if(visits_.begin(), visits_.end(), is_unknown);
        if (oldest == visits_.end()) oldest = std::find_if(visits_.begin(), visits_.end(), is_idle);
        if (oldest == visits_.end()) return;
        visits_.erase(oldest);
    }
    const auto visit = visits_.emplace(visits_.end(), std::move(socket));
    visit->visitor = settings_.welcome(visit->connection);
    const auto end = [this, visit] { visits_.erase(visit); };
    visit->connection.start({.received =
                                 [visit, end](ByteView bytes) {
                                     if (!visit->visitor->receive(bytes)) end();
                                 },
                             .closed = [end](const std::string&) { end(); },
                             .writable =
                                 [visit, end] {
                                     if (!visit->visitor->send_more()) end();
                                 }});
}

void Listener::remove_idlers() {
    const LocalTime long_ago = steady_now() - time_to_become_known;
    visits_.remove_if([long_ago](const Visit& visit) {
        return visit.visitor->is_known() ? visit.visitor->is_stuck() : visit.began < long_ago;
    });
    sweep_.set_in(seconds(1));
}

}  // namespace whitewater::server
