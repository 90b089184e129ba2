// Collects the parts of each request, refuses bad ones, and sends the responses.
#include "tools/server/grpc/server_session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace whitewater::server {

namespace {

constexpr std::string_view content_type = "application/grpc";

// Reads up to eight digits and a unit, such as "250m".
std::optional<Duration> parse_timeout(std::string_view text) {
    constexpr std::string_view units = "umSMH";
    constexpr std::int64_t scales[] = {1, 1'000, 1'000'000, 60'000'000, 3'600'000'000};
    if (text.size() < 2 || text.size() > 9) return std::nullopt;
    std::uint32_t count = 0;
    if (std::from_chars(text.data(), &text.back(), count).ptr != &text.back()) return std::nullopt;
    if (text.back() == 'n') return microseconds(count / 1'000);
    const std::size_t unit = units.find(text.back());
    if (unit == std::string_view::npos) return std::nullopt;
    return microseconds(count * scales[unit]);
}

const Status no_memory{Code::resource_exhausted, "too much data in transit; try again later"};
const Status no_memory_to_answer{Code::resource_exhausted,
                                 "the request was executed, but there is no memory for its answer"};

}  // namespace

ServerSession::ServerSession(Service& service, Connection* connection)
    : service_(service), connection_(connection) {}

ServerSession::~ServerSession() {
    service_.memory -= memory_;
}

bool ServerSession::receive(ByteView bytes) {
    if (!http2_.receive(bytes)) return false;
    for (const StreamId id : std::exchange(complete_, {})) serve(id);
    return send_more();
}

bool ServerSession::send_more() {
    if (connection_ != nullptr) http2_.flush(*connection_);
    return !http2_.is_over() || (connection_ != nullptr && connection_->unsent() > 0);
}

bool ServerSession::is_stuck() const {
    if (streams_.empty()) return false;
    return steady_now() - streams_.begin()->second.began > service_.longest_call;
}

void ServerSession::on_header(StreamId id, std::string_view name, std::string_view value) {
    Stream& stream = streams_[id];
    if (name == ":path") stream.call.method = value.substr(0, 200);
    if (name == "content-type") stream.is_grpc = value.starts_with(content_type);
    if (name == "grpc-timeout") stream.call.timeout = parse_timeout(value);
    if (name == "hasleader") stream.call.needs_leader = value == "true";
}

// A client that opens a stream may wait for the server before it sends a message, so its refusal
// can't wait for one. But it isn't sent at once, either. The Go client would then report only
// "EOF", and Python's etcd3 opens the next stream without a pause.
void ServerSession::on_headers_end(StreamId id) {
    Stream& stream = streams_[id];
    if (stream.is_taken || !stream.is_grpc) return;
    stream.refusal = service_.screen(stream.call.method);
    if (stream.refusal.code == Code::ok) return;
    if (service_.loop == nullptr) return refuse_silent_streams();
    if (!silence_)
        silence_.emplace(*service_.loop, [this] {
            refuse_silent_streams();
            send_more();
        });
    silence_->set(std::min(silence_->deadline(), steady_now() + milliseconds(200)));
}

void ServerSession::refuse_silent_streams() {
    for (const auto& [id, stream] : streams_)
        if (!stream.is_taken && stream.refusal.code != Code::ok) respond(id, stream.refusal, "");
}

// A call is served as soon as its first message is there.
void ServerSession::on_data(StreamId id, std::string_view bytes) {
    Stream& stream = streams_[id];
    if (stream.is_taken) return;
    std::string& request = stream.call.request;
    request += bytes;
    if (const Status status = check(stream, bytes.size()); status.code != Code::ok)
        return respond(id, status, "");
    if (request.size() < prefix_size || request.size() - prefix_size < size_in_prefix(request))
        return;
    request.resize(prefix_size + size_in_prefix(request));
    request.erase(0, prefix_size);
    stream.is_taken = true;
    complete_.push_back(id);
}

Status ServerSession::check(Stream& stream, std::size_t new_bytes) {
    const std::string& request = stream.call.request;
    if (!stream.is_grpc) return {Code::internal, "this server speaks only gRPC"};
    if (stream.refusal.code != Code::ok) return stream.refusal;
    if (!reserve(stream, new_bytes)) return no_memory;
    if (request.size() < prefix_size) return {};
    if (request.front() != '\0') return {Code::unimplemented, "messages must not be compressed"};
    if (size_in_prefix(request) <= service_.max_request) return {};
    return {Code::resource_exhausted,
            fmt::format("grpc: received message larger than max ({} vs. {})",
                        size_in_prefix(request), service_.max_request)};
}

bool ServerSession::reserve(Stream& stream, std::size_t bytes) {
    if (service_.memory + bytes > service_.max_memory || memory_ + bytes > service_.max_memory / 2)
        return false;
    memory_ += bytes;
    service_.memory += bytes;
    stream.memory += bytes;
    return true;
}

void ServerSession::release(Stream& stream) {
    memory_ -= stream.memory;
    service_.memory -= std::exchange(stream.memory, 0);
}

void ServerSession::on_end(StreamId id) {
    const Stream& stream = streams_[id];
    const Status empty{Code::internal, "the request has no message"};
    if (!stream.is_taken) respond(id, stream.refusal.code == Code::ok ? empty : stream.refusal, "");
}

void ServerSession::on_close(StreamId id) {
    if (auto stream = streams_.extract(id)) release(stream.mapped());
}

void ServerSession::serve(StreamId id) {
    const auto stream = streams_.find(id);
    if (stream == streams_.end()) return;
    const Call call = std::move(stream->second.call);
    service_.serve(
        call, [weak = std::weak_ptr(self_), id](const Status& status, const std::string& response) {
            const std::shared_ptr<ServerSession*> self = weak.lock();
            if (!self) return;
            (*self)->respond(id, status, response);
            (*self)->send_more();
        });
}

// A small response is always sent, so that a client learns that its write has succeeded.
void ServerSession::respond(StreamId id, Status status, std::string_view response) {
    const auto found = streams_.find(id);
    if (found == streams_.end()) return;
    Stream& stream = found->second;
    stream.is_taken = true;
    std::string().swap(stream.call.request);
    release(stream);
    if (response.size() > 256 && !reserve(stream, response.size())) status = no_memory_to_answer;
    Headers headers{{":status", stream.is_grpc ? "200" : "415"},
                    {"content-type", content_type},
                    {"grpc-accept-encoding", "identity"}};
    if (status.code == Code::ok) return http2_.respond(id, headers, with_prefix(response));
    const std::string code = std::to_string(static_cast<int>(status.code));
    headers.insert(headers.end(), {{"grpc-status", code}, {"grpc-message", status.message}});
    http2_.respond(id, headers);
}

}  // namespace whitewater::server
