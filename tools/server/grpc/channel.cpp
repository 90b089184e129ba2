// Sends requests, and ends each call with its response, a timeout, or the loss of the connection.
#include "tools/server/grpc/channel.hpp"

#include <fmt/format.h>

#include <charconv>
#include <map>

#include "tools/server/grpc/http2.hpp"

namespace whitewater::server {

namespace {

constexpr std::string_view cannot_connect = "cannot connect: ";

}  // namespace

class Channel::Session final : private Http2::Events {
  public:
    explicit Session(Channel& channel) : channel_(channel) {
        connection_->start({.received = [this](ByteView bytes) { receive(bytes); },
                            .closed = [this](const std::string& why) { fail(why); },
                            .writable = [this] { settle(); }});
    }

    bool takes_calls() const { return !has_failed_ && http2_.takes_requests(); }

    void call(const Call& call, Respond respond) {
        const Connection::Target& target = channel_.target_;
        const std::string authority = to_text(target.address);
        const std::string timeout = fmt::format("{}m", target.patience.us / 1'000);
        const StreamId id = http2_.request({{":method", "POST"},
                                            {":scheme", target.tls ? "https" : "http"},
                                            {":path", call.method},
                                            {":authority", authority},
                                            {"content-type", "application/grpc"},
                                            {"te", "trailers"},
                                            {"grpc-timeout", timeout}},
                                           with_prefix(call.request));
        open_[id] = {std::move(respond), steady_now() + target.patience};
        timer_.set(open_.begin()->second.deadline);
        http2_.flush(*connection_);
    }

  private:
    struct OpenCall {
        Respond respond;
        LocalTime deadline;
        Status status{Code::unavailable, "the server has broken off the call"};
        std::string response{};
    };

    void on_header(StreamId id, std::string_view name, std::string_view value) override {
        const auto call = open_.find(id);
        if (call == open_.end()) return;
        Status& status = call->second.status;
        if (name == "grpc-message") status.message = value;
        if (name != "grpc-status") return;
        auto code = static_cast<std::uint8_t>(Code::unknown);
        std::from_chars(value.data(), value.data() + value.size(), code);
        status.code = static_cast<Code>(code);
    }

    void on_data(StreamId id, std::string_view bytes) override {
        if (const auto call = open_.find(id); call != open_.end()) call->second.response += bytes;
    }

    // A server may answer before it has the whole request. Then the rest isn't needed.
    void on_end(StreamId id) override {
        const auto call = open_.find(id);
        if (call != open_.end() && call->second.status.code != Code::ok) http2_.cancel(id);
        on_close(id);
    }

    void on_close(StreamId id) override {
        if (auto call = open_.extract(id)) ended_.push_back(std::move(call.mapped()));
    }

    void receive(ByteView bytes) {
        if (!http2_.receive(bytes) || http2_.is_over())
            return fail("the server has said goodbye, or doesn't speak gRPC");
        settle();
    }

    void expire() {
        if (!connection_->has_opened()) return fail("no answer in time");
        while (!open_.empty() && open_.begin()->second.deadline <= steady_now()) {
            const StreamId id = open_.begin()->first;
            open_[id].status = {Code::deadline_exceeded, "no answer in time"};
            on_end(id);
        }
        if (!open_.empty()) timer_.set(open_.begin()->second.deadline);
        settle();
    }

    // Destroys the session.
    void fail(const std::string& why) {
        has_failed_ = true;
        const std::string_view what =
            connection_->has_opened() ? "the connection was lost: " : cannot_connect;
        while (!open_.empty()) {
            open_.begin()->second.status = {Code::unavailable, std::string(what) + why};
            on_close(open_.begin()->first);
        }
        settle();
        channel_.sessions_.remove_if([this](const Session& each) { return &each == this; });
    }

    // Sends what it can, and reports the calls that have ended.
    void settle() {
        if (!has_failed_) http2_.flush(*connection_);
        for (OpenCall& call : std::exchange(ended_, {})) {
            std::string& bytes = call.response;
            const bool is_whole =
                bytes.size() >= prefix_size && size_in_prefix(bytes) == bytes.size() - prefix_size;
            if (call.status.code == Code::ok)
                call.status = is_whole ? Status() : Status{Code::internal, "a malformed response"};
            call.respond(call.status, bytes.erase(0, prefix_size));
        }
    }

    Channel& channel_;
    std::shared_ptr<Connection> connection_ = Connection::to(channel_.loop_, channel_.target_);
    Timer timer_{channel_.loop_, [this] { expire(); }};
    std::map<StreamId, OpenCall> open_;  // so also by deadline
    std::vector<OpenCall> ended_;
    bool has_failed_ = false;
    Http2 http2_{Http2::Side::client, *this};
};

Channel::Channel(EventLoop& loop, Connection::Target target)
    : loop_(loop), target_(std::move(target)) {}

Channel::~Channel() = default;

void Channel::call(const Call& call, Respond respond) {
    if (sessions_.empty() || !sessions_.back().takes_calls()) sessions_.emplace_back(*this);
    sessions_.back().call(call, std::move(respond));
}

bool Channel::is_unsent(const Status& status) {
    return status.code == Code::unavailable && status.message.starts_with(cannot_connect);
}

}  // namespace whitewater::server
