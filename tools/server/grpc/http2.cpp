// Connects the callbacks of nghttp2 to Http2::Events.
#include "tools/server/grpc/http2.hpp"

#include <nghttp2/nghttp2.h>

#include <array>

#include "sim/base/check.hpp"
#include "tools/server/net/connection.hpp"

namespace whitewater::server {

namespace {

// The bytes that the other side may send without waiting, for each stream and for all together.
constexpr std::int32_t window = 4 << 20;

std::uint8_t* c_bytes(std::string_view text) {
    return const_cast<std::uint8_t*>(as_bytes(text).data());  // nghttp2 only copies them
}

std::vector<nghttp2_nv> fields_of(const Headers& headers) {
    std::vector<nghttp2_nv> fields;
    fields.reserve(headers.size());
    for (const auto& [name, value] : headers)
        fields.push_back({c_bytes(name), c_bytes(value), name.size(), value.size(), 0});
    return fields;
}

bool ends_stream(const nghttp2_frame_hd& head) {
    const bool is_of_stream = head.type == NGHTTP2_HEADERS || head.type == NGHTTP2_DATA;
    return is_of_stream && (head.flags & NGHTTP2_FLAG_END_STREAM) != 0;
}

}  // namespace

// NOLINTBEGIN(readability-function-size): nghttp2 chose the parameters
struct Http2::Callbacks {
    static Http2& of(void* self) { return *static_cast<Http2*>(self); }

    static int header(nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name,
                      std::size_t name_size, const std::uint8_t* value, std::size_t value_size,
                      std::uint8_t, void* self) {
        of(self).events_.on_header(frame->hd.stream_id, as_text({name, name_size}),
                                   as_text({value, value_size}));
        return 0;
    }

    static int data(nghttp2_session*, std::uint8_t, StreamId stream, const std::uint8_t* bytes,
                    std::size_t size, void* self) {
        of(self).events_.on_data(stream, as_text({bytes, size}));
        return 0;
    }

    static int frame(nghttp2_session*, const nghttp2_frame* frame, void* self) {
        const nghttp2_frame_hd& head = frame->hd;
        if (head.type == NGHTTP2_SETTINGS) of(self).has_greeted_ = true;
        if (head.type == NGHTTP2_HEADERS) of(self).events_.on_headers_end(head.stream_id);
        if (ends_stream(head)) of(self).events_.on_end(head.stream_id);
        return 0;
    }

    // After its answer, a server closes a stream that the client has left open (RFC 9113, 8.1).
    static int sent(nghttp2_session* session, const nghttp2_frame* frame, void* self) {
        const StreamId stream = frame->hd.stream_id;
        if (of(self).side_ == Side::server && ends_stream(frame->hd) &&
            nghttp2_session_get_stream_remote_close(session, stream) == 0)
            nghttp2_submit_rst_stream(session, 0, stream, NGHTTP2_NO_ERROR);
        return 0;
    }

    static int close(nghttp2_session*, StreamId stream, std::uint32_t, void* self) {
        of(self).bodies_.erase(stream);
        of(self).events_.on_close(stream);
        return 0;
    }

    static ssize_t body(nghttp2_session* session, StreamId stream, std::uint8_t* to,
                        std::size_t room, std::uint32_t* flags, nghttp2_data_source*, void* self) {
        Body& body = of(self).bodies_[stream];
        const std::size_t size = body.bytes.copy(reinterpret_cast<char*>(to), room, body.sent);
        body.sent += size;
        if (body.sent == body.bytes.size()) *flags |= NGHTTP2_DATA_FLAG_EOF;
        if (body.sent == body.bytes.size() && of(self).side_ == Side::server) {
            *flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
            nghttp2_submit_trailer(session, stream, fields_of({{"grpc-status", "0"}}).data(), 1);
        }
        return static_cast<ssize_t>(size);
    }

    static constexpr nghttp2_data_provider bodies{{}, body};
};
// NOLINTEND(readability-function-size)

Http2::Http2(Side side, Events& events) : side_(side), events_(events) {
    nghttp2_session_callbacks* callbacks = nullptr;
    nghttp2_option* options = nullptr;
    CHECK(nghttp2_session_callbacks_new(&callbacks) == 0 && nghttp2_option_new(&options) == 0);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, Callbacks::header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, Callbacks::data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, Callbacks::frame);
    nghttp2_session_callbacks_set_on_frame_send_callback(callbacks, Callbacks::sent);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, Callbacks::close);
    nghttp2_option_set_no_closed_streams(options, 1);
    // Some versions of etcdctl send a whole URL as the authority, which HTTP forbids.
    nghttp2_option_set_no_http_messaging(options, 1);
    const auto create =
        side == Side::server ? nghttp2_session_server_new2 : nghttp2_session_client_new2;
    CHECK(create(&session_, callbacks, this, options) == 0);
    nghttp2_session_callbacks_del(callbacks);
    nghttp2_option_del(options);

    const std::array<nghttp2_settings_entry, 2> settings{
        {{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, max_streams},
         {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, window}}};
    nghttp2_submit_settings(session_, 0, settings.data(), settings.size());
    nghttp2_session_set_local_window_size(session_, 0, 0, window);
}

Http2::~Http2() {
    nghttp2_session_del(session_);
}

bool Http2::receive(ByteView bytes) {
    return nghttp2_session_mem_recv(session_, bytes.data(), bytes.size()) >= 0;
}

ByteView Http2::next_output() {
    const std::uint8_t* bytes = nullptr;
    const ssize_t size = nghttp2_session_mem_send(session_, &bytes);
    return size <= 0 ? ByteView() : ByteView(bytes, static_cast<std::size_t>(size));
}

void Http2::flush(Connection& connection) {
    while (connection.unsent() < 256U << 10U) {
        const ByteView bytes = next_output();
        if (bytes.empty()) return;
        connection.send(bytes);
    }
}

bool Http2::is_over() const {
    return nghttp2_session_want_read(session_) == 0 && nghttp2_session_want_write(session_) == 0;
}

bool Http2::takes_requests() const {
    return nghttp2_session_check_request_allowed(session_) != 0;
}

StreamId Http2::request(const Headers& headers, std::string body) {
    const StreamId stream = nghttp2_submit_request(session_, nullptr, fields_of(headers).data(),
                                                   headers.size(), &Callbacks::bodies, nullptr);
    CHECK(stream > 0, "cannot open a stream: {}", nghttp2_strerror(stream));
    bodies_[stream] = {std::move(body)};
    return stream;
}

void Http2::respond(StreamId stream, const Headers& headers, std::string body) {
    bodies_[stream] = {std::move(body)};
    nghttp2_submit_response(session_, stream, fields_of(headers).data(), headers.size(),
                            &Callbacks::bodies);
}

void Http2::respond(StreamId stream, const Headers& headers) {
    nghttp2_submit_response(session_, stream, fields_of(headers).data(), headers.size(), nullptr);
}

void Http2::cancel(StreamId stream) {
    nghttp2_submit_rst_stream(session_, 0, stream, NGHTTP2_CANCEL);
}

// Requests that are already on their way are still answered.
void Http2::say_goodbye() {
    nghttp2_submit_shutdown_notice(session_);
}

}  // namespace whitewater::server
