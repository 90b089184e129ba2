// How connections open, read, and write, and when a listener closes those that it has accepted.
#include "tools/server/net/connection.hpp"

#include <netinet/tcp.h>

#include <algorithm>
#include <optional>
#include <system_error>

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>

namespace whitewater::server {

namespace asio = boost::asio;
using boost::system::error_code;
using Tcp = asio::ip::tcp;

namespace {

constexpr Duration time_to_become_known = seconds(10);
constexpr Duration patience = seconds(30);

// Each operation in progress owns the socket, so it outlives its user until they have ended.
class Socket final : public Connection, public std::enable_shared_from_this<Socket> {
  public:
    // Without an address in `target`, `tcp` is an accepted connection.
    Socket(EventLoop& loop, Tcp::socket tcp, Target target)
        : loop_(loop), tcp_(std::move(tcp)), target_(std::move(target)) {}

    void start(Handlers handlers) override {
        handlers_ = std::move(handlers);
        if (is_dialing()) return dial();
        shake_hands();
    }

    void send(ByteView bytes) override {
        queued_.append_range(bytes);
        if (!has_opened_ || std::exchange(is_writing_, true)) return;
        loop_.post([self = shared_from_this()] { self->write(); });
    }

    void close() {
        is_closed_ = true;
        opening_.set(LocalTime::never());
        error_code ignored;
        tcp_.close(ignored);
    }

    std::size_t unsent() const override { return queued_.size() + writing_.size(); }
    bool has_opened() const override { return has_opened_; }

  private:
    bool is_dialing() const { return target_.address.port != 0; }

    // Returns a handler that calls `next` unless the operation has failed or the socket is closed.
    template <class Next>
    auto then(const Next& next) {
        return [self = shared_from_this(), next](error_code error, const auto&... results) -> void {
            if (error) self->fail(error.message());
            if (!self->is_closed_) next(results...);
        };
    }

    void dial() {
        opening_.set_in(target_.patience);
        const auto connect = [this](const auto& endpoints) {
            asio::async_connect(tcp_, endpoints,
                                then([this](const Tcp::endpoint&) { shake_hands(); }));
        };
        const Address& address = target_.address;
        error_code is_name;
        const asio::ip::address number = asio::ip::make_address(address.host, is_name);
        if (!is_name) return connect(std::vector{Tcp::endpoint(number, address.port)});
        const auto resolver = std::make_shared<Tcp::resolver>(loop_.context());
        resolver->async_resolve(address.host, std::to_string(address.port),
                                then([resolver, connect](const auto& found) { connect(found); }));
    }

    // Without these limits, TCP would retry less and less often during a partition, and would never
    // notice a silent client whose machine is gone.
    void set_options() {
        const auto set = [this](int level, int option, std::int64_t value) {
            const auto number = static_cast<int>(value);
            setsockopt(tcp_.native_handle(), level, option, &number, sizeof number);
        };
        set(IPPROTO_TCP, TCP_NODELAY, 1);
        set(IPPROTO_TCP, TCP_USER_TIMEOUT, target_.patience.us / 1'000);
        set(SOL_SOCKET, SO_KEEPALIVE, 1);
        set(IPPROTO_TCP, TCP_KEEPIDLE, 10);
        set(IPPROTO_TCP, TCP_KEEPINTVL, 5);
    }

    void shake_hands() {
        set_options();
        if (!target_.tls) return open();
        SSL_CTX_up_ref(target_.tls.get());
        asio::ssl::context context(target_.tls.get());
        SSL* const ssl = encrypted_.emplace(tcp_, context).native_handle();
        const char* const host = target_.address.host.c_str();
        if (is_dialing() && X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) != 1) {
            SSL_set1_host(ssl, host);
            SSL_set_tlsext_host_name(ssl, host);
        }
        using Side = asio::ssl::stream_base;
        encrypted_->async_handshake(is_dialing() ? Side::client : Side::server,
                                    then([this] { open(); }));
    }

    void open() {
        has_opened_ = true;
        opening_.set(LocalTime::never());
        read();
        is_writing_ = true;
        loop_.post([self = shared_from_this()] { self->write(); });
    }

    void read() {
        auto next = then([this](std::size_t size) {
            handlers_.received(ByteView(incoming_).first(size));
            if (size == incoming_.size() && size < 256U << 10U) incoming_.resize(4 * size);
            if (!is_closed_) read();
        });
        if (encrypted_)
            return encrypted_->async_read_some(asio::buffer(incoming_), std::move(next));
        tcp_.async_read_some(asio::buffer(incoming_), std::move(next));
    }

    void write() {
        if (is_closed_) return;
        if (writing_.capacity() > 1U << 20U) writing_ = Bytes();
        writing_.clear();
        if (queued_.empty()) {
            is_writing_ = false;
            if (handlers_.writable) handlers_.writable();
            return;
        }
        writing_.swap(queued_);
        auto next = then([this](std::size_t) { write(); });
        const auto at_once = [](error_code error, std::size_t) { return error ? 0 : SIZE_MAX; };
        if (encrypted_)
            return asio::async_write(*encrypted_, asio::buffer(writing_), std::move(next));
        asio::async_write(tcp_, asio::buffer(writing_), at_once, std::move(next));
    }

    void fail(const std::string& why) {
        if (is_closed_) return;
        close();
        handlers_.closed(why);
    }

    EventLoop& loop_;
    Tcp::socket tcp_;
    std::optional<asio::ssl::stream<Tcp::socket&>> encrypted_;
    Target target_;
    Timer opening_{loop_, [this] { shared_from_this()->fail("no answer in time"); }};
    Handlers handlers_;
    Bytes incoming_ = Bytes(4'096);  // grows while the other side sends much
    Bytes queued_;
    Bytes writing_;
    bool has_opened_ = false;
    bool is_writing_ = false;  // or about to
    bool is_closed_ = false;
};

// Returns the pointer for the user of a socket. Its owners are counted apart from the operations in
// progress, and the last of them closes the socket.
std::shared_ptr<Connection> for_user(const std::shared_ptr<Socket>& socket) {
    return {socket.get(), [socket](Connection*) { socket->close(); }};
}

}  // namespace

std::shared_ptr<Connection> Connection::to(EventLoop& loop, const Target& target) {
    return for_user(std::make_shared<Socket>(loop, Tcp::socket(loop.context()), target));
}

struct Listener::Acceptor : std::enable_shared_from_this<Acceptor> {
    Acceptor(EventLoop& its_loop, Listener& its_owner) : loop(its_loop), owner(its_owner) {}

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
                for_user(std::make_shared<Socket>(self->loop, std::move(accepted), target)));
            self->accept();
        });
    }

    EventLoop& loop;
    Listener& owner;  // gone once `tcp` is closed
    Tcp::acceptor tcp{loop.context()};
    Timer retry{loop, [this] { accept(); }};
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

void Listener::admit(const std::shared_ptr<Connection>& connection) {
    if (visits_.size() >= settings_.max_visitors) {
        const auto is_unknown = [](const Visit& visit) { return !visit.visitor->is_known(); };
        const auto is_idle = [](const Visit& visit) { return visit.visitor->is_idle(); };
        auto oldest = std::ranges::find_if(visits_, is_unknown);
        if (oldest == visits_.end()) oldest = std::ranges::find_if(visits_, is_idle);
        if (oldest == visits_.end()) return;
        visits_.erase(oldest);
    }
    const auto visit =
        visits_.insert(visits_.end(), Visit{connection, settings_.welcome(*connection)});
    const auto received = [this, visit](ByteView bytes) {
        if (!visit->visitor->receive(bytes)) visits_.erase(visit);
    };
    const auto closed = [this, visit](const std::string&) { visits_.erase(visit); };
    const auto writable = [this, visit] {
        if (!visit->visitor->send_more()) visits_.erase(visit);
    };
    connection->start({received, closed, writable});
}

void Listener::remove_idlers() {
    const LocalTime long_ago = steady_now() - time_to_become_known;
    visits_.remove_if([long_ago](const Visit& visit) {
        return visit.visitor->is_known() ? visit.visitor->is_stuck() : visit.began < long_ago;
    });
    sweep_.set_in(seconds(1));
}

}  // namespace whitewater::server
