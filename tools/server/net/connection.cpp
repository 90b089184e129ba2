// How a connection opens, reads, and writes.
#include <netinet/tcp.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/write.hpp>

#include "tools/server/net/socket.hpp"

namespace whitewater::server {

namespace asio = boost::asio;
using boost::system::error_code;
using Socket = Connection::Socket;

Socket::Socket(EventLoop& loop, Tcp::socket tcp, Target target)
    : loop_(loop),
      tcp_(std::move(tcp)),
      target_(std::move(target)),
      opening_(loop, [this] { shared_from_this()->fail("no answer in time"); }) {}

template <class Next>
auto Socket::then(Next next) {
    return [self = shared_from_this(), next](error_code error, auto... results) -> void {
        if (error) self->fail(error.message());
        if (!self->is_closed_) next(results...);
    };
}

void Socket::start(Handlers handlers) {
    handlers_ = std::move(handlers);
    if (is_dialing()) return dial();
    shake_hands();
}

void Socket::dial() {
    opening_.set_in(target_.patience);
    const auto connect = [this](const auto& endpoints) {
        asio::async_connect(tcp_, endpoints, then([this](const Tcp::endpoint&) { shake_hands(); }));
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
void Socket::set_options() {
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

void Socket::shake_hands() {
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

void Socket::open() {
    has_opened_ = true;
    opening_.set(LocalTime::never());
    read();
    is_writing_ = true;
    loop_.post([self = shared_from_this()] { self->write(); });
}

void Socket::read() {
    auto next = then([this](std::size_t size) {
        handlers_.received(ByteView(incoming_).first(size));
        if (size == incoming_.size() && size < 256U << 10U) incoming_.resize(4 * size);
        if (!is_closed_) read();
    });
    if (encrypted_) return encrypted_->async_read_some(asio::buffer(incoming_), std::move(next));
    tcp_.async_read_some(asio::buffer(incoming_), std::move(next));
}

void Socket::send(ByteView bytes) {
    queued_.insert(queued_.end(), bytes.begin(), bytes.end());
    if (!has_opened_ || std::exchange(is_writing_, true)) return;
    loop_.post([self = shared_from_this()] { self->write(); });
}

void Socket::write() {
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
    if (encrypted_) return asio::async_write(*encrypted_, asio::buffer(writing_), std::move(next));
    asio::async_write(tcp_, asio::buffer(writing_), at_once, std::move(next));
}

void Socket::fail(const std::string& why) {
    if (is_closed_) return;
    close();
    handlers_.closed(why);
}

void Socket::close() {
    is_closed_ = true;
    opening_.set(LocalTime::never());
    error_code ignored;
    tcp_.close(ignored);
}

Connection::Connection(EventLoop& loop, const Target& target)
    : socket_(std::make_shared<Socket>(loop, Socket::Tcp::socket(loop.context()), target)) {}

Connection::~Connection() {
    socket_->close();
}

void Connection::start(Handlers handlers) {
    socket_->start(std::move(handlers));
}

void Connection::send(ByteView bytes) {
    socket_->send(bytes);
}

std::size_t Connection::unsent() const {
    return socket_->unsent();
}

bool Connection::has_opened() const {
    return socket_->has_opened();
}

}  // namespace whitewater::server
