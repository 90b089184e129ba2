// Simulates sockets. Their buffers are never full, and of their options, only the two timeouts
// and SO_LINGER have an effect.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/utsname.h>

#include <cstring>
#include <deque>
#include <threads/clocks.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/sockets.hpp>
#include <utility>
#include <whitewater/host.hpp>

namespace ww::threads {

namespace {

// The two ends of a stream within one server have the peer 0, and numbers that differ in this bit.
constexpr std::uint64_t other_end = std::uint64_t{1} << 63;

struct Address {
    in_addr_t host = INADDR_ANY;  // in the order of the host, as is the port
    std::uint32_t port = 0;

    bool is_loopback() const { return host >> 24 == IN_LOOPBACKNET; }
};

// The data of WW_STREAM_CONNECT.
struct Dial {
    Address from, to;
};

class Socket;

struct Network {
    ServerId self = 0;
    const Raft* description = nullptr;
    std::map<std::uint64_t, Socket*> streams;
    std::map<std::uint32_t, Socket*> listeners;  // by port
    std::uint64_t last_stream = 0;
    std::uint32_t last_port = 32'767;
};

Network& network() {
    static auto* const only = new Network;  // constructors may need it
    return *only;
}

void act_on(const Connection& stream, std::uint32_t action, const Message& message = {}) {
    if (stream.peer == 0)
        return receive_from_stream({sizeof(ww_event), action, stream.peer, 0, stream.id ^ other_end,
                                    internal::bytes_of(message.data)});
    constexpr const char* texts[] = {"connect", "accept", nullptr, "close", "reset"};
    ww_message sent = internal::message_of(message);
    if (action != WW_STREAM_WRITE) sent.kind = WW_PLAIN_MESSAGE;
    sent.to = stream.peer;
    sent.text = texts[action - WW_STREAM_CONNECT];
    sent.stream = stream.id;
    sent.stream_action = action;
    scheduler().harness()->send(scheduler().harness(), &sent);
}

void warn(const char* sentence) {
    scheduler().harness()->warn(scheduler().harness(), sentence);
}

// Copies a result to the buffer at this position of a call. The next argument has its size.
template <class Value>
long give(const Value& value, const SystemCall& call, std::size_t position) {
    if (call.arguments[position] == 0) return 0;
    socklen_t& size = *call.pointer<socklen_t>(position + 1);
    std::memcpy(call.pointer<void>(position), &value, std::min<std::size_t>(size, sizeof value));
    size = sizeof value;
    return 0;
}

long give_address(Address address, const SystemCall& call) {
    return give(sockaddr_in{AF_INET, htons(address.port), {htonl(address.host)}, {}}, call, 1);
}

Address address_in(const SystemCall& call) {
    const auto& given = *call.pointer<const sockaddr_in>(1);
    return {ntohl(given.sin_addr.s_addr), ntohs(given.sin_port)};
}

class Socket final : public Descriptor {
  public:
    Socket() = default;
    Socket(const Connection& stream, const Dial& addresses)
        : phase_(Phase::open), stream_(stream), local_(addresses.to), remote_(addresses.from) {
        network().streams[stream.id] = this;
    }
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;

    // A close with unread input resets, so that the peer learns that its data was lost.
    ~Socket() override {
        if (phase_ == Phase::listening) network().listeners.erase(local_.port);
        if (network().streams.erase(stream_.id) == 0) return;
        if (phase_ == Phase::dialing || !unread_.empty() || resets_on_close_)
            act_on(stream_, WW_STREAM_RESET);
        else
            shut_down(SHUT_WR);
    }

    std::uint32_t readiness() const override {
        if (phase_ == Phase::listening) return backlog_.empty() ? 0 : POLLIN;
        if (phase_ == Phase::dialing) return 0;
        // The two ends of a pipe have no port. One of them hangs up as soon as the other is closed.
        const bool is_over =
            phase_ != Phase::open || (has_input_ended_ && (has_shut_write_ || local_.port == 0));
        return POLLOUT | (unread_.empty() ? 0 : POLLIN) | (error_ != 0 ? POLLERR : 0) |
               (has_input_ended_ ? POLLIN | POLLRDHUP : 0) | (is_over ? POLLHUP : 0);
    }

    long read(char* bytes, std::size_t size) override {
        if (unread_.empty()) return phase_ == Phase::fresh ? -ENOTCONN : -std::exchange(error_, 0);
        const std::size_t count = unread_.copy(bytes, size);
        unread_.erase(0, count);
        return static_cast<long>(count);
    }

    long write(std::string_view bytes) override {
        if (error_ != 0) return -std::exchange(error_, 0);
        if (phase_ == Phase::dialing) return -EAGAIN;
        const bool is_broken_pipe = local_.port == 0 && has_input_ended_;
        if (phase_ != Phase::open || has_shut_write_ || is_broken_pipe) return -EPIPE;
        if (unsent_.empty()) unsent_since_ = scheduler().now();
        unsent_ += bytes;
        send_whole_messages();
        return static_cast<long>(bytes.size());
    }

    std::string_view input() const override { return unread_; }
    std::optional<long> answer(const SystemCall& call) override;
    void receive(const ww_event& event);
    // Returns false if this listener doesn't have the address that was dialed.
    bool offer(const Connection& stream, const Dial& dial);

  private:
    enum class Phase { fresh, listening, dialing, open, ended };

    void send_whole_messages();
    long bind(Address address);
    long listen();
    long accept(const SystemCall& call);
    long connect(Address remote);
    long shut_down(int how);
    long set_option(const SystemCall& call);

    Phase phase_ = Phase::fresh;
    Connection stream_;
    Address local_, remote_;
    std::deque<std::shared_ptr<Socket>> backlog_;
    std::string unread_;
    std::string unsent_;  // the beginning of a message
    Instant unsent_since_ = 0;
    std::uint64_t longest_dial_ = 0;  // 0: forever
    int error_ = 0;                   // only one call reports it
    bool has_input_ended_ = false, has_shut_write_ = false, resets_on_close_ = false;
};

void Socket::send_whole_messages() {
    constexpr std::uint64_t longest_pause = 1'000'000;
    const auto decode = stream_.peer == 0 ? nullptr : network().description->decode;
    const Uninterrupted whole;  // or another thread might write meanwhile
    for (; !unsent_.empty(); unsent_since_ = scheduler().now()) {
        const std::optional<Message> message =
            decode == nullptr ? Message{0, MessageKind::other, unsent_} : decode(stream_, unsent_);
        if (!message) break;
        if (message->data.empty() || unsent_.rfind(message->data, 0) != 0)
            refuse("the data of a message from decode() must be the first bytes that it got");
        unsent_.erase(0, message->data.size());
        act_on(stream_, WW_STREAM_WRITE, *message);
    }
    if (!unsent_.empty() && scheduler().now() - unsent_since_ > longest_pause)
        warn(
            "decode() has found no message in bytes that were written a second ago, so they aren't "
            "sent; check how it finds a message's end");
}

long Socket::bind(Address address) {
    if (local_.port != 0) return -EINVAL;
    const bool is_own = address.host == network_of_servers + network().self;
    if (address.host != INADDR_ANY && !address.is_loopback() && !is_own) return -EADDRNOTAVAIL;
    if (network().listeners.count(address.port) > 0) return -EADDRINUSE;
    local_ = {address.host, address.port == 0 ? ++network().last_port : address.port};
    return 0;
}

long Socket::listen() {
    if (phase_ != Phase::fresh) return phase_ == Phase::listening ? 0 : -EINVAL;
    bind({});  // unless it has a port
    if (!network().listeners.try_emplace(local_.port, this).second) return -EADDRINUSE;
    phase_ = Phase::listening;
    return 0;
}

bool Socket::offer(const Connection& stream, const Dial& dial) {
    if (local_.host != INADDR_ANY && local_.host != dial.to.host) return false;
    backlog_.push_back(std::make_shared<Socket>(stream, dial));
    backlog_.back()->resets_on_close_ = true;  // until it is accepted
    note_change();
    return true;
}

long Socket::accept(const SystemCall& call) {
    if (phase_ != Phase::listening) return -EINVAL;
    if (!await_input()) return -EAGAIN;
    if (backlog_.empty()) return -EINVAL;  // another thread has shut it down
    const std::shared_ptr<Socket> accepted = std::move(backlog_.front());
    backlog_.pop_front();
    accepted->resets_on_close_ = resets_on_close_;
    give_address(accepted->remote_, call);
    return install(accepted, call.number == SYS_accept4 ? call.integer(3) : 0);
}

long Socket::connect(Address remote) {
    if (phase_ == Phase::dialing) return -EALREADY;
    if (phase_ == Phase::open || phase_ == Phase::listening) return -EISCONN;
    if (error_ != 0) return -std::exchange(error_, 0);
    if (remote.host == INADDR_ANY) remote.host = INADDR_LOOPBACK;
    const ServerId self = network().self;
    const ServerId peer = remote.is_loopback() ? self : remote.host - network_of_servers;
    if (peer != self && (peer == 0 || peer > 254)) return -ENETUNREACH;
    if (peer != self && (self == 0 || (network().description->supports & WW_SUPPORTS_STREAMS) == 0))
        refuse(
            "it dials another server; give ww::Raft a function `decode`, or WW_SUPPORTS_STREAMS");
    bind({});  // unless it has a port
    local_.host = remote.is_loopback() ? INADDR_LOOPBACK : network_of_servers + self;
    remote_ = remote;
    phase_ = Phase::dialing;
    has_input_ended_ = has_shut_write_ = false;
    stream_ = {++network().last_stream, peer == self ? 0 : peer, true};
    network().streams[stream_.id] = this;
    const Dial dial{local_, remote_};
    act_on(stream_, WW_STREAM_CONNECT, {0, {}, internal::text_of({&dial, sizeof dial})});
    if (remote.is_loopback() && error_ != 0)
        warn(
            "it dials a port of its own 127.0.0.1 at which nobody listens; if it means another "
            "server, give it an address such as 10.0.0.2");
    if (!is_blocking) return -EINPROGRESS;
    const Instant deadline = longest_dial_ == 0 ? never : scheduler().now() + longest_dial_;
    while (phase_ == Phase::dialing && scheduler().now() < deadline) await_change(deadline);
    if (phase_ == Phase::dialing) return -EINPROGRESS;
    return phase_ == Phase::open ? 0 : after_retry(-std::exchange(error_, 0));
}

long Socket::shut_down(int how) {
    if (phase_ == Phase::listening) {
        network().listeners.erase(local_.port);
        backlog_.clear();
        phase_ = Phase::ended;
    } else if (phase_ != Phase::open) {
        return -ENOTCONN;
    } else if (how != SHUT_RD && !std::exchange(has_shut_write_, true)) {
        if (!unsent_.empty()) act_on(stream_, WW_STREAM_WRITE, {0, MessageKind::other, unsent_});
        act_on(stream_, WW_STREAM_CLOSE);
    }
    has_input_ended_ |= how != SHUT_WR;
    note_change();
    return 0;
}

long Socket::set_option(const SystemCall& call) {
    if (call.integer(1) != SOL_SOCKET) return 0;
    if (call.integer(2) == SO_RCVTIMEO || call.integer(2) == SO_SNDTIMEO) {
        const timeval& time = *call.pointer<const timeval>(3);
        (call.integer(2) == SO_RCVTIMEO ? longest_wait : longest_dial_) =
            microseconds_in({time.tv_sec, time.tv_usec * 1'000});
    }
    if (const auto* const value = call.pointer<const linger>(3); call.integer(2) == SO_LINGER)
        resets_on_close_ = value->l_onoff != 0 && value->l_linger == 0;
    return 0;
}

std::optional<long> Socket::answer(const SystemCall& call) {
    switch (call.number) {
        case SYS_bind:
            return bind(address_in(call));
        case SYS_listen:
            return listen();
        case SYS_accept:
        case SYS_accept4:
            return accept(call);
        case SYS_connect:
            return connect(address_in(call));
        case SYS_shutdown:
            return shut_down(call.integer(1));
        case SYS_getsockname:
            return give_address(local_, call);
        case SYS_getpeername:
            return phase_ == Phase::open ? give_address(remote_, call) : -ENOTCONN;
        case SYS_setsockopt:
            return set_option(call);
        case SYS_getsockopt:
            if (call.integer(1) != SOL_SOCKET) return give(0, call, 3);
            if (call.integer(2) == SO_ERROR) return give(std::exchange(error_, 0), call, 3);
            return give(call.integer(2) == SO_TYPE ? int{SOCK_STREAM} : 0, call, 3);
        default:
            return std::nullopt;
    }
}

void Socket::receive(const ww_event& event) {
    if (event.kind == WW_STREAM_ACCEPT) phase_ = Phase::open;
    if (event.kind == WW_STREAM_WRITE) unread_ += internal::text_of(event.data);
    if (event.kind == WW_STREAM_CLOSE) has_input_ended_ = true;
    if (event.kind == WW_STREAM_RESET || event.kind == WW_STREAM_TIMEOUT) {
        error_ = has_input_ended_ ? EPIPE : ECONNRESET;
        if (phase_ == Phase::dialing) error_ = ECONNREFUSED;
        if (event.kind == WW_STREAM_TIMEOUT) error_ = ETIMEDOUT;
        phase_ = Phase::ended;
        has_input_ended_ = true;
        network().streams.erase(stream_.id);
    }
    note_change();
}

long make_pair_of_sockets(int* numbers, int flags) {
    const std::uint64_t id = ++network().last_stream;
    for (const std::uint64_t each : {id, id ^ other_end})
        *numbers++ = install(std::make_shared<Socket>(Connection{each}, Dial{}), flags);
    return 0;
}

}  // namespace

void join_network(ServerId self, const Raft& description) {
    network().self = self;
    network().description = &description;
}

std::optional<long> answer_for_network(const SystemCall& call) {
    if (call.number == SYS_uname) {
        utsname& names = *call.pointer<utsname>(0) = {"Linux", "", "6.1.0", "", "x86_64", ""};
        ("n" + std::to_string(network().self)).copy(names.nodename, sizeof names.nodename - 1);
        return 0;
    }
    const int type = call.integer(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (call.number == SYS_pipe2)
        return make_pair_of_sockets(call.pointer<int>(0), call.integer(1));
    if (call.number != SYS_socket && call.number != SYS_socketpair) return std::nullopt;
    // Libraries try IPv6 or the C library's local services first, and can do without.
    if (call.number == SYS_socket && call.integer(0) != AF_INET) return -EAFNOSUPPORT;
    if (type != SOCK_STREAM) refuse("it opens a socket for datagrams, which isn't simulated");
    if (call.number == SYS_socket) return install(std::make_shared<Socket>(), call.integer(1));
    return make_pair_of_sockets(call.pointer<int>(3), call.integer(1));
}

void receive_from_stream(const ww_event& event) {
    const Connection stream{event.id, event.peer};
    if (const auto found = network().streams.find(event.id); found != network().streams.end())
        return found->second->receive(event);
    if (event.kind == WW_STREAM_WRITE) act_on(stream, WW_STREAM_RESET);  // it is closed
    if (event.kind != WW_STREAM_CONNECT) return;
    Dial dial;
    std::memcpy(&dial, event.data.data, sizeof dial);
    const auto listener = network().listeners.find(dial.to.port);
    const bool is_heard =
        listener != network().listeners.end() && listener->second->offer(stream, dial);
    act_on(stream, is_heard ? WW_STREAM_ACCEPT : WW_STREAM_RESET);
}

}  // namespace ww::threads
