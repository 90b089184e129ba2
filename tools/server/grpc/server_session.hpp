// The server's side of one gRPC connection: bytes go in, and calls come out.
#pragma once

#include <map>
#include <memory>

#include "tools/server/grpc/call.hpp"
#include "tools/server/grpc/http2.hpp"
#include "tools/server/net/connection.hpp"

namespace whitewater::server {

// The things that all connections of a server share.
struct Service {
    // It must respond once, now or later. The connection may be gone by then.
    std::function<void(const Call&, Respond)> serve;
    std::size_t max_request = 0;  // bytes
    Duration longest_call;        // a client that keeps a call open for longer is stuck
    // Returns the error for a method that the server lacks, and ok for the others.
    std::function<Status(std::string_view method)> screen = [](auto) { return Status(); };
    EventLoop* loop = nullptr;  // for timers; null: nothing is delayed
    // The requests and responses of all open calls may take this many bytes, and those of one
    // connection half of it.
    std::size_t max_memory = 256U << 20U;
    std::size_t memory = 0;
};

// Follows https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md.
class ServerSession final : public Visitor, private Http2::Events {
  public:
    // Both must outlive the session. Without a connection, take the output from http2().
    ServerSession(Service& service, Connection* connection);
    ~ServerSession() override;

    bool receive(ByteView bytes) override;
    bool send_more() override;
    bool is_known() const override { return http2_.has_greeted(); }
    bool is_idle() const override { return streams_.empty(); }
    bool is_stuck() const override;

    Http2& http2() { return http2_; }

  private:
    struct Stream {
        Call call;
        LocalTime began = steady_now();
        std::size_t memory = 0;
        Status refusal;  // of its method
        bool is_grpc = false;
        bool is_taken = false;  // it has been answered, or its call is complete
    };

    void on_header(StreamId id, std::string_view name, std::string_view value) override;
    void on_headers_end(StreamId id) override;
    void on_data(StreamId id, std::string_view bytes) override;
    void on_end(StreamId id) override;
    void on_close(StreamId id) override;

    void refuse_silent_streams();
    Status check(Stream& stream, std::size_t new_bytes);
    bool reserve(Stream& stream, std::size_t bytes);
    void release(Stream& stream);
    void serve(StreamId id);
    void respond(StreamId id, Status status, std::string_view response);

    Service& service_;
    Connection* connection_;
    std::size_t memory_ = 0;
    std::map<StreamId, Stream> streams_;  // oldest first
    std::vector<StreamId> complete_;      // to serve when nghttp2 has returned
    std::optional<Timer> silence_;
    std::shared_ptr<ServerSession*> self_ = std::make_shared<ServerSession*>(this);
    Http2 http2_{Http2::Side::server, *this};
};

}  // namespace whitewater::server
