// One side of an HTTP/2 connection, without its socket. The library nghttp2 does the work.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/bytes.hpp"

struct nghttp2_session;

namespace whitewater::server {

class Connection;

using StreamId = std::int32_t;
using Headers = std::vector<std::pair<std::string_view, std::string_view>>;

class Http2 {
  public:
    static constexpr std::uint32_t max_streams = 1'024;  // that a server keeps open at a time

    // Receives the parts of the streams during receive() and next_output(). It may submit and reset
    // streams, but must not call these two.
    class Events {
      public:
        virtual ~Events() = default;
        virtual void on_header(StreamId stream, std::string_view name, std::string_view value) = 0;
        virtual void on_headers_end(StreamId) {}
        virtual void on_data(StreamId stream, std::string_view bytes) = 0;
        virtual void on_end(StreamId) {}  // the other side has sent everything
        virtual void on_close(StreamId stream) = 0;
    };
    enum class Side : std::uint8_t { server, client };

    // `events` must outlive this object.
    Http2(Side side, Events& events);
    ~Http2();
    Http2(const Http2&) = delete;

    // Returns false if the other side has broken the protocol beyond repair.
    bool receive(ByteView bytes);
    // Returns the next bytes to send, which are valid until the next call; empty if there are none.
    ByteView next_output();
    // Passes output on while the connection has little to send. So a slow reader holds up only its
    // own streams.
    void flush(Connection& connection);

    bool has_greeted() const { return has_greeted_; }  // the other side has sent its settings
    bool is_over() const;                              // neither side has more to say
    bool takes_requests() const;

    // Returns the new stream.
    StreamId request(const Headers& headers, std::string body);
    // Sends headers, the body, and trailers that say that a call of gRPC has succeeded.
    void respond(StreamId stream, const Headers& headers, std::string body);
    void respond(StreamId stream, const Headers& headers);
    void cancel(StreamId stream);
    // Asks the other side to open no more streams.
    void say_goodbye();

  private:
    struct Callbacks;
    struct Body {
        std::string bytes;
        std::size_t sent = 0;
    };

    Side side_;
    Events& events_;
    nghttp2_session* session_ = nullptr;
    std::map<StreamId, Body> bodies_;  // that are being sent
    bool has_greeted_ = false;
};

}  // namespace whitewater::server
