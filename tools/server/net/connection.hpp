// TCP connections, with or without TLS, and listeners that accept them.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <string>

#include "sim/base/bytes.hpp"
#include "tools/server/net/address.hpp"
#include "tools/server/net/event_loop.hpp"
#include "tools/server/net/tls.hpp"

namespace whitewater::server {

// A socket that never blocks. Dropping the last pointer to it closes it, and ends all calls of its
// handlers.
class Connection {
  public:
    // Only the event loop calls these. They may drop the connection.
    struct Handlers {
        std::function<void(ByteView)> received;
        std::function<void(const std::string& why)> closed;
        std::function<void()> writable{};  // it has opened, or sent everything; may be empty
    };
    struct Target {
        Address address;
        Tls tls{};
        // The connection fails if the other machine acknowledges nothing for this long.
        Duration patience{};
    };

    // Returns a connection that dials when it is started.
    static std::shared_ptr<Connection> to(EventLoop& loop, const Target& target);
    virtual ~Connection() = default;

    virtual void start(Handlers handlers) = 0;
    // Queues a copy of the bytes. Everything that was queued in one turn of the loop leaves at
    // once.
    virtual void send(ByteView bytes) = 0;
    virtual std::size_t unsent() const = 0;
    virtual bool has_opened() const = 0;  // false: none of its bytes can have arrived
};

// One accepted connection, and the protocol that is spoken on it.
class Visitor {
  public:
    virtual ~Visitor() = default;
    // Returns false to close the connection.
    virtual bool receive(ByteView bytes) = 0;
    virtual bool send_more() { return true; }  // everything has been sent
    // Returns true if the other side has shown that it speaks the protocol.
    virtual bool is_known() const = 0;
    // Returns true if it would lose nothing by having to connect again.
    virtual bool is_idle() const { return false; }
    // Returns true if it has kept something unfinished for too long.
    virtual bool is_stuck() const { return false; }
};

// Accepts connections, and limits what they can hold on to. A visitor must become known within ten
// seconds. If there are too many, an unknown or idle one has to make room.
class Listener {
  public:
    struct Settings {
        Address address;
        Tls tls;
        std::size_t max_visitors = 0;
        std::function<std::unique_ptr<Visitor>(Connection&)> welcome;
    };

    // Throws std::system_error if the address can't be used.
    Listener(EventLoop& loop, Settings settings);
    ~Listener();

    void stop_accepting();
    std::size_t visitors() const { return visits_.size(); }
    void for_each(const std::function<void(Visitor&)>& act);

  private:
    struct Visit {
        std::shared_ptr<Connection> connection;
        std::unique_ptr<Visitor> visitor;
        LocalTime began = steady_now();
    };
    struct Acceptor;

    void admit(const std::shared_ptr<Connection>& connection);
    void remove_idlers();

    Settings settings_;
    std::list<Visit> visits_;  // oldest first
    std::shared_ptr<Acceptor> acceptor_;
    Timer sweep_;
};

}  // namespace whitewater::server
