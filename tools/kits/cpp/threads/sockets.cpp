// Simulates sockets. Their buffers are never full.
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/utsname.h>

#include <cstring>
#include <deque>
#include <threads/calls/ports.hpp>
#include <threads/endings.hpp>
#include <threads/sockets.hpp>
#include <utility>
#include <whitewater/host.hpp>

namespace ww::threads {

namespace {

// The two ends of a stream within one server have the peer 0, and numbers that differ in this bit.
constexpr std::uint64_t other_end = std::uint64_t{1} << 63;

// The data of WW_STREAM_CONNECT.
struct Dial {
    Address from, to;
};

class Socket;

struct Network {
    ServerId self = 0;
    const Raft* description = nullptr;
    std::map<std::uint64_t, Socket*> streams;
    std::uint64_t last_stream = 0;
};

Network& network() {
    static auto* const only = new Network;  // constructors may need it
    return *only;
}

// Sends an action such as WW_STREAM_WRITE to the other end of a stream. Within one server, that end
// gets it at once. Otherwise, it travels through Whitewater's network.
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

// A socket of AF_UNIX that isn't one of a pair. The C library dials such sockets for syslog() and
// for its cache of users, and can do without those services. On this machine, none runs.
class LocalSocket final : public Descriptor {
  public:
    LocalSocket() { type = S_IFSOCK; }

    std::uint32_t readiness() const override { return POLLOUT | POLLHUP; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_connect) return -ENOENT;
        if (call.number == SYS_setsockopt) return options_.set(call);
        if (call.number == SYS_fcntl || call.number == SYS_ioctl) return std::nullopt;
        refuse_call("for a socket of AF_UNIX");
    }

  private:
    SocketOptions options_;
};

class Socket final : public PortHolder {
  public:
    Socket() { type = S_IFSOCK; }
    // Makes an open one. Those of socketpair() have no addresses.
    Socket(const Connection& stream, const Dial& addresses) : Socket() {
        phase_ = Phase::open;
        stream_ = stream;
        remote_ = addresses.from;
        is_of_pair_ = addresses.to.port == 0;
        if (!is_of_pair_) share_port(addresses.to);
        network().streams[stream.id] = this;
    }

    // A close with unread input resets, so that the peer learns that its data was lost.
    ~Socket() override {
        if (network().streams.erase(stream_.id) == 0) return;
        const bool is_abrupt = is_in_backlog_ || options.resets_on_close();
        if (phase_ == Phase::dialing || !unread_.empty() || is_abrupt)
            act_on(stream_, WW_STREAM_RESET);
        else
            shut_down(SHUT_WR);
        if (is_of_pair_) hang_up_other_end();
    }

    std::uint32_t readiness() const override {
        if (is_listening) return backlog_.empty() ? 0 : POLLIN;
        if (phase_ == Phase::dialing) return 0;
        const bool is_over = phase_ != Phase::open || (has_input_ended_ && has_shut_write_);
        return POLLOUT | (unread_.empty() ? 0 : POLLIN) | (error_ != 0 ? POLLERR : 0) |
               (has_input_ended_ ? POLLIN | POLLRDHUP : 0) | (is_over ? POLLHUP : 0);
    }

    bool is_tcp() const override { return !is_of_pair_; }
    long check_read(std::size_t /*size*/) const override { return is_listening ? -ENOTCONN : 0; }

    long read(char* bytes, std::size_t size) override {
        if (phase_ == Phase::fresh) return -ENOTCONN;
        // The input had ended before the reset came, so only a write or SO_ERROR tells of it.
        if (unread_.empty() && error_ == EPIPE) return 0;
        if (unread_.empty()) return -std::exchange(error_, 0);
        const std::size_t count = unread_.copy(bytes, size);
        unread_.erase(0, count);
        return static_cast<long>(count);
    }

    long write(std::string_view bytes) override {
        if (phase_ == Phase::dialing && is_blocking()) await_end_of_dial();
        if (error_ != 0) return -std::exchange(error_, 0);
        if (phase_ == Phase::dialing) return after_retry(-EAGAIN);
        if (phase_ != Phase::open || has_shut_write_) return -EPIPE;
        if (unsent_.empty()) unsent_since_ = scheduler().now();
        unsent_ += bytes;
        send_whole_messages();
        return static_cast<long>(bytes.size());
    }

    std::string_view input() const override { return unread_; }
    std::optional<long> answer(const SystemCall& call) override;
    void receive(const ww_event& event);
    // Puts a new connection into the backlog of this listener.
    void offer(const Connection& stream, const Dial& dial);

  private:
    enum class Phase { fresh, dialing, open, ended };

    void send_whole_messages();
    long bind(const SystemCall& call);
    long listen();
    long accept(const SystemCall& call);
    long connect(const SystemCall& call);
    void dial(Address remote, ServerId peer);
    void await_end_of_dial();
    long shut_down(int how);
    void hang_up_other_end() const;
    long tell_address(Address address, const SystemCall& call) const;
    long tell_option(const SystemCall& call);

    Phase phase_ = Phase::fresh;
    Connection stream_;
    Address remote_;
    std::deque<std::shared_ptr<Socket>> backlog_;
    std::string unread_;
    std::string unsent_;  // the beginning of a message
    Instant unsent_since_ = 0;
    int error_ = 0;  // only one call reports it
    bool has_input_ended_ = false, has_shut_write_ = false;
    bool is_in_backlog_ = false, is_of_pair_ = false;
    bool is_dial_unreported_ = false;  // connect() has returned EINPROGRESS
};

// Sends each complete message that the program has written, and keeps the rest. The adapter's
// decode() finds where a message ends and what it says, so that faults and checks can see it.
void Socket::send_whole_messages() {
    constexpr std::uint64_t longest_pause = 1'000'000;  // in microseconds
    // A stream within this server has the peer 0. Whitewater never sees its bytes, so they need no
    // decoding. Without a decoder, all unsent bytes leave as one message.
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

long Socket::bind(const SystemCall& call) {
    if (is_of_pair_) refuse_call("for a socket of AF_UNIX");
    Address address;
    if (const long error = read_address(call, address)) return error;
    const bool is_own = address.host == network_of_servers + network().self;
    const bool is_local = address.host == INADDR_ANY || address.is_loopback() || is_own;
    return is_local || options.binds_to_any_host() ? claim_port(address) : -EADDRNOTAVAIL;
}

long Socket::listen() {
    if (phase_ != Phase::fresh) return -EINVAL;
    claim_port({});  // unless it has one
    return begin_listening();
}

void Socket::offer(const Connection& stream, const Dial& dial) {
    const auto offered = std::make_shared<Socket>(stream, dial);
    offered->is_in_backlog_ = true;
    offered->options = options;
    offered->longest_wait = longest_wait;
    backlog_.push_back(offered);
    note_change();
}

long Socket::accept(const SystemCall& call) {
    const int new_flags = call.number == SYS_accept4 ? call.integer(3) : 0;
    if (!is_listening || has_unknown_flags(new_flags)) return -EINVAL;
    if (!await_input()) return -EAGAIN;
    if (backlog_.empty()) return -EINVAL;  // another thread has shut it down
    const std::shared_ptr<Socket> accepted = std::move(backlog_.front());
    backlog_.pop_front();
    accepted->is_in_backlog_ = false;
    give_address(accepted->remote_, call);  // if the caller wants it
    return install(accepted, new_flags);
}

// Answers connect() with the results of Linux, by dialing the server that has this address. A
// program that doesn't block may call it again to learn how its dial has ended.
long Socket::connect(const SystemCall& call) {
    Address remote;
    if (const long error = read_address(call, remote)) return error;
    if (phase_ == Phase::dialing) return after_retry(-EALREADY);
    const bool was_unreported = std::exchange(is_dial_unreported_, false);
    // After EINPROGRESS, the first call that finds the dial finished gets its result: 0 here, or
    // `error_` below. Only later calls get EISCONN.
    if (phase_ == Phase::open && was_unreported) return 0;
    if (phase_ == Phase::open || is_listening) return -EISCONN;
    if (error_ != 0) return -std::exchange(error_, 0);
    if (remote.host == INADDR_ANY) remote.host = INADDR_LOOPBACK;
    const ServerId self = network().self;
    // Server n3 has the address 10.0.0.3. An address below that network wraps around to a huge ID.
    const ServerId peer = remote.is_loopback() ? self : remote.host - network_of_servers;
    constexpr ServerId last_host = 254;  // of the servers' network
    if (peer != self && (peer == 0 || peer > last_host)) return -ENETUNREACH;
    // `self` is 0 before the server boots, as in a global constructor. `description` is null then.
    if (peer != self && (self == 0 || (network().description->supports & WW_SUPPORTS_STREAMS) == 0))
        refuse(
            "it dials another server; give ww::Raft a function `decode`, or WW_SUPPORTS_STREAMS");
    dial(remote, peer == self ? 0 : peer);
    if (is_blocking()) await_end_of_dial();
    // A blocking socket is still dialing only if its SO_SNDTIMEO has expired.
    is_dial_unreported_ = !is_blocking() || phase_ == Phase::dialing;
    if (is_dial_unreported_) return -EINPROGRESS;
    return phase_ == Phase::open ? 0 : after_retry(-std::exchange(error_, 0));
}

// Opens a new stream to `peer`, which is 0 for this server itself. Its first data holds both
// addresses, so that the other end can find the listener.
void Socket::dial(Address remote, ServerId peer) {
    claim_port({});  // unless it has one
    if (local.host == INADDR_ANY)
        local.host = remote.is_loopback() ? INADDR_LOOPBACK : network_of_servers + network().self;
    remote_ = remote;
    phase_ = Phase::dialing;
    has_input_ended_ = has_shut_write_ = false;
    stream_ = {++network().last_stream, peer, /*is_dialed=*/true};
    network().streams[stream_.id] = this;
    const Dial addresses{local, remote_};
    act_on(stream_, WW_STREAM_CONNECT, {0, {}, internal::text_of({&addresses, sizeof addresses})});
    // Within one server, act_on() delivers at once, so a refusal has already set `error_`.
    if (remote.is_loopback() && error_ != 0)
        warn(
            "it dials a port of its own 127.0.0.1 at which nobody listens; if it means another "
            "server, give it an address such as 10.0.0.2");
}

void Socket::await_end_of_dial() {
    const std::uint64_t longest = options.timeout(SO_SNDTIMEO);
    const Instant deadline = longest == 0 ? never : scheduler().now() + longest;
    while (phase_ == Phase::dialing && scheduler().now() < deadline) await_change(deadline);
}

// Answers shutdown() as Linux does. A listener stops listening, and a dial is canceled. An open
// stream sends the rest of its bytes, and then tells the peer that no more will follow.
long Socket::shut_down(int how) {
    if (how != SHUT_RD && how != SHUT_WR && how != SHUT_RDWR) return -EINVAL;
    if (is_listening) {
        if (how == SHUT_WR) return 0;
        is_listening = false;
        release_port();
        backlog_.clear();
        phase_ = Phase::ended;
    } else if (phase_ == Phase::dialing) {  // this is how one thread cancels another's connect()
        act_on(stream_, WW_STREAM_RESET);
        // End this side, too. That sets ECONNREFUSED, but the peer hasn't refused anything.
        receive({sizeof(ww_event), WW_STREAM_RESET});
        error_ = ECONNRESET;
    } else if (phase_ != Phase::open) {
        return -ENOTCONN;
    } else if (how != SHUT_RD && !std::exchange(has_shut_write_, true)) {
        // No later write can complete this message, so it leaves without being decoded.
        if (!unsent_.empty()) act_on(stream_, WW_STREAM_WRITE, {0, MessageKind::other, unsent_});
        act_on(stream_, WW_STREAM_CLOSE);
    }
    has_input_ended_ |= how != SHUT_WR;
    note_change();
    return 0;
}

// Lets writes to the other socket of a pair fail from now on. With TCP, the first write to a closed
// peer still succeeds, but with socketpair(), it fails at once.
void Socket::hang_up_other_end() const {
    const auto found = network().streams.find(stream_.id ^ other_end);
    if (found == network().streams.end()) return;
    found->second->has_shut_write_ = true;
    found->second->note_change();
}

long Socket::tell_address(Address address, const SystemCall& call) const {
    if (is_of_pair_) return give_bytes(bytes_in(sa_family_t{AF_UNIX}), call, 1);
    return give_address(address, call);
}

// Answers getsockopt(). The options that describe this socket's state are answered here, and those
// that a program can set by `options`.
long Socket::tell_option(const SystemCall& call) {
    // The arguments begin with (socket, level, option).
    if (call.integer(1) != SOL_SOCKET) return options.tell(call);
    const auto give = [&call](int value) { return give_option(bytes_in(value), call); };
    switch (call.integer(2)) {
        case SO_ERROR:
            return give(std::exchange(error_, 0));
        case SO_TYPE:
            return give(SOCK_STREAM);
        case SO_DOMAIN:
            return give(is_of_pair_ ? AF_UNIX : AF_INET);
        case SO_PROTOCOL:
            return give(is_of_pair_ ? 0 : int{IPPROTO_TCP});
        case SO_ACCEPTCONN:
            return give(is_listening ? 1 : 0);
        default:
            return options.tell(call);
    }
}

// Answers the system calls that are special to sockets. Returns nullopt for any other, which then
// gets the answer that all descriptors share.
std::optional<long> Socket::answer(const SystemCall& call) {
    switch (call.number) {
        case SYS_bind:
            return bind(call);
        case SYS_listen:
            return listen();
        case SYS_accept:
        case SYS_accept4:
            return accept(call);
        case SYS_connect:
            return connect(call);
        case SYS_shutdown:
            return shut_down(call.integer(1));
        case SYS_getsockname:
            return tell_address(local, call);
        case SYS_getpeername:
            return phase_ == Phase::open ? tell_address(remote_, call) : -ENOTCONN;
        case SYS_setsockopt: {
            const long result = options.set(call);
            longest_wait = options.timeout(SO_RCVTIMEO);  // for await_input()
            return result;
        }
        case SYS_getsockopt:
            return tell_option(call);
        case SYS_ioctl:
            if (call.integer(1) != TIOCOUTQ) return std::nullopt;
            return *call.pointer<int>(2) = 0;  // no byte waits to be sent
        default:
            options.check_transfer(call);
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

int kind_of_socket(const SystemCall& call) {
    return call.integer(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
}

}  // namespace

void join_network(ServerId self, const Raft& description) {
    network().self = self;
    network().description = &description;
}

ServerId own_server() {
    return network().self;
}

long make_socket(const SystemCall& call) {
    if (call.integer(0) == AF_UNIX)
        return install(std::make_shared<LocalSocket>(), call.integer(1));
    // Libraries try IPv6 first, and can do without, as on a kernel that lacks it.
    if (call.integer(0) == AF_INET6) return -EAFNOSUPPORT;
    if (call.integer(0) <= AF_UNSPEC || call.integer(0) >= AF_MAX) return -EAFNOSUPPORT;
    if (call.integer(0) != AF_INET)
        refuse_call("for the family " + std::to_string(call.integer(0)));
    if (kind_of_socket(call) != SOCK_STREAM) refuse_call("for datagrams");
    if (call.integer(2) == IPPROTO_UDP) return -EPROTONOSUPPORT;
    constexpr int multipath_tcp = 262;  // with one path, it is plain TCP
    if (call.integer(2) != 0 && call.integer(2) != IPPROTO_TCP && call.integer(2) != multipath_tcp)
        refuse_call("for another protocol");
    return install(std::make_shared<Socket>(), call.integer(1));
}

long make_pair_of_sockets(const SystemCall& call) {
    if (call.integer(0) != AF_UNIX) return -EOPNOTSUPP;
    if (kind_of_socket(call) != SOCK_STREAM) refuse_call("for datagrams");
    const std::uint64_t first = ++network().last_stream;
    int* number = call.pointer<int>(3);
    for (const std::uint64_t id : {first, first ^ other_end})
        *number++ = install(std::make_shared<Socket>(Connection{id}, Dial{}), call.integer(1));
    return 0;
}

long tell_name_of_machine(const SystemCall& call) {
    utsname& names = *call.pointer<utsname>(0) = {"Linux", "", "6.1.0", "", "x86_64", ""};
    ("n" + std::to_string(network().self)).copy(names.nodename, sizeof names.nodename - 1);
    return 0;
}

void receive_from_stream(const ww_event& event) {
    const Connection stream{event.id, event.peer};
    if (const auto found = network().streams.find(event.id); found != network().streams.end())
        return found->second->receive(event);
    if (event.kind == WW_STREAM_WRITE) act_on(stream, WW_STREAM_RESET);  // it is closed
    if (event.kind != WW_STREAM_CONNECT) return;
    Dial dial;
    std::memcpy(&dial, event.data.data, sizeof dial);
    auto* const listener = static_cast<Socket*>(PortHolder::listener_for(dial.from, dial.to));
    if (listener != nullptr) listener->offer(stream, dial);
    act_on(stream, listener != nullptr ? WW_STREAM_ACCEPT : WW_STREAM_RESET);
}

}  // namespace ww::threads
