// The inside of a connection. Only the sources of this folder include it, because Asio is large.
#pragma once

#include <optional>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "tools/server/net/connection.hpp"

namespace whitewater::server {

// Each operation in progress owns the socket, so it outlives its Connection until they have ended.
class Connection::Socket : public std::enable_shared_from_this<Socket> {
  public:
    using Tcp = boost::asio::ip::tcp;

    // Without an address in `target`, `tcp` is an accepted connection.
    Socket(EventLoop& loop, Tcp::socket tcp, Target target);

    void start(Handlers handlers);
    void send(ByteView bytes);
    void close();
    std::size_t unsent() const { return queued_.size() + writing_.size(); }
    bool has_opened() const { return has_opened_; }

  private:
    bool is_dialing() const { return target_.address.port != 0; }
    // Returns a handler that calls `next` unless the operation has failed or the socket is closed.
    template <class Next>
    auto then(Next next);
    void dial();
    void set_options();
    void shake_hands();
    void open();
    void read();
    void write();
    void fail(const std::string& why);

    EventLoop& loop_;
    Tcp::socket tcp_;
    std::optional<boost::asio::ssl::stream<Tcp::socket&>> encrypted_;
    Target target_;
    Timer opening_;
    Handlers handlers_;
    Bytes incoming_ = Bytes(4'096);  // grows while the other side sends much
    Bytes queued_;
    Bytes writing_;
    bool has_opened_ = false;
    bool is_writing_ = false;  // or about to
    bool is_closed_ = false;
};

}  // namespace whitewater::server
