// Keeps the options of a socket. Most tune a real network, so they are only read back.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstring>
#include <threads/calls/clocks.hpp>
#include <threads/calls/socket_options.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

enum class OptionForm {
    flag,
    number,
    buffer_size,
    timeout,
    linger,
    algorithm,
    device,
    extra_data,  // a flag that adds a control message to the results of recvmsg()
    fixed,       // another number than the first would change what other calls return
    constant,    // Linux only tells it
};

struct KnownOption {
    int level, option;
    OptionForm form;
    int first_value = 0;
};

constexpr int prefer_busy_poll = 69, busy_poll_budget = 70;  // older headers lack them
constexpr std::size_t size_of_name = 16;                     // of a device or an algorithm

// An option that is missing here, such as TCP_INFO, tells or changes what the kit doesn't simulate.
constexpr KnownOption known_options[] = {
    {SOL_SOCKET, SO_REUSEADDR, OptionForm::flag},
    {SOL_SOCKET, SO_REUSEPORT, OptionForm::flag},
    {SOL_SOCKET, SO_RCVTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_SNDTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_LINGER, OptionForm::linger},
    {IPPROTO_IP, IP_FREEBIND, OptionForm::flag},
    {IPPROTO_IP, IP_TRANSPARENT, OptionForm::flag},
    // These limit the calls that the kit answers.
    {SOL_SOCKET, SO_ZEROCOPY, OptionForm::flag},
    {SOL_SOCKET, SO_PASSCRED, OptionForm::extra_data},
    {SOL_SOCKET, SO_PASSSEC, OptionForm::extra_data},
    {SOL_SOCKET, SO_TIMESTAMP, OptionForm::extra_data},
    {SOL_SOCKET, SO_TIMESTAMPNS, OptionForm::extra_data},
    {IPPROTO_TCP, TCP_INQ, OptionForm::extra_data},
    {SOL_SOCKET, SO_RCVLOWAT, OptionForm::fixed, 1},
    {SOL_SOCKET, SO_PEEK_OFF, OptionForm::fixed, -1},
    {SOL_SOCKET, SO_TIMESTAMPING, OptionForm::fixed},
    {IPPROTO_TCP, TCP_REPAIR, OptionForm::fixed},
    // The rest have no effect.
    {SOL_SOCKET, SO_KEEPALIVE, OptionForm::flag},
    {SOL_SOCKET, SO_BROADCAST, OptionForm::flag},
    {SOL_SOCKET, SO_DONTROUTE, OptionForm::flag},
    {SOL_SOCKET, SO_OOBINLINE, OptionForm::flag},
    {SOL_SOCKET, SO_PRIORITY, OptionForm::number},
    {SOL_SOCKET, SO_BUSY_POLL, OptionForm::number},
    {SOL_SOCKET, SO_DEBUG, OptionForm::flag},
    {SOL_SOCKET, SO_NO_CHECK, OptionForm::flag},
    {SOL_SOCKET, SO_BSDCOMPAT, OptionForm::flag},
    {SOL_SOCKET, SO_RXQ_OVFL, OptionForm::flag},
    {SOL_SOCKET, SO_WIFI_STATUS, OptionForm::flag},
    {SOL_SOCKET, SO_NOFCS, OptionForm::flag},
    {SOL_SOCKET, SO_LOCK_FILTER, OptionForm::flag},
    {SOL_SOCKET, SO_SELECT_ERR_QUEUE, OptionForm::flag},
    {SOL_SOCKET, prefer_busy_poll, OptionForm::flag},
    {SOL_SOCKET, busy_poll_budget, OptionForm::number},
    {SOL_SOCKET, SO_MARK, OptionForm::number},
    {SOL_SOCKET, SO_MAX_PACING_RATE, OptionForm::number, -1},
    {SOL_SOCKET, SO_INCOMING_CPU, OptionForm::number, -1},
    {SOL_SOCKET, SO_BINDTOIFINDEX, OptionForm::number},
    {SOL_SOCKET, SO_BINDTODEVICE, OptionForm::device},
    {SOL_SOCKET, SO_SNDLOWAT, OptionForm::constant, 1},
    {SOL_SOCKET, SO_INCOMING_NAPI_ID, OptionForm::constant},
    {SOL_SOCKET, SO_RCVBUF, OptionForm::buffer_size, 131'072},
    {SOL_SOCKET, SO_SNDBUF, OptionForm::buffer_size, 16'384},
    {IPPROTO_IP, IP_TOS, OptionForm::number},
    {IPPROTO_IP, IP_TTL, OptionForm::number, 64},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, OptionForm::flag},
    {IPPROTO_IP, IP_PKTINFO, OptionForm::flag},
    {IPPROTO_IP, IP_RECVERR, OptionForm::flag},
    {IPPROTO_IP, IP_RECVOPTS, OptionForm::flag},
    {IPPROTO_IP, IP_RETOPTS, OptionForm::flag},
    {IPPROTO_IP, IP_RECVTOS, OptionForm::flag},
    {IPPROTO_IP, IP_RECVTTL, OptionForm::flag},
    {IPPROTO_IP, IP_RECVORIGDSTADDR, OptionForm::flag},
    {IPPROTO_IP, IP_PASSSEC, OptionForm::flag},
    {IPPROTO_IP, IP_CHECKSUM, OptionForm::flag},
    {IPPROTO_IP, IP_MULTICAST_LOOP, OptionForm::flag, 1},
    {IPPROTO_IP, IP_MULTICAST_ALL, OptionForm::flag, 1},
    {IPPROTO_IP, IP_MTU_DISCOVER, OptionForm::number, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_MINTTL, OptionForm::number},
    {IPPROTO_IP, IP_UNICAST_IF, OptionForm::number},
    {IPPROTO_TCP, TCP_NODELAY, OptionForm::flag},
    {IPPROTO_TCP, TCP_CORK, OptionForm::flag},
    {IPPROTO_TCP, TCP_QUICKACK, OptionForm::flag, 1},
    {IPPROTO_TCP, TCP_MAXSEG, OptionForm::number, 536},
    {IPPROTO_TCP, TCP_KEEPIDLE, OptionForm::number, 7'200},
    {IPPROTO_TCP, TCP_KEEPINTVL, OptionForm::number, 75},
    {IPPROTO_TCP, TCP_KEEPCNT, OptionForm::number, 9},
    {IPPROTO_TCP, TCP_SYNCNT, OptionForm::number, 6},
    {IPPROTO_TCP, TCP_LINGER2, OptionForm::number, 60},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, OptionForm::number},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, OptionForm::number},
    {IPPROTO_TCP, TCP_FASTOPEN, OptionForm::number},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, OptionForm::number},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP, OptionForm::number},
    {IPPROTO_TCP, TCP_SAVE_SYN, OptionForm::number},
    {IPPROTO_TCP, TCP_TX_DELAY, OptionForm::number},
    {IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS, OptionForm::flag},
    {IPPROTO_TCP, TCP_THIN_DUPACK, OptionForm::flag},
    {IPPROTO_TCP, TCP_FASTOPEN_CONNECT, OptionForm::flag},
    {IPPROTO_TCP, TCP_FASTOPEN_NO_COOKIE, OptionForm::flag},
    {IPPROTO_TCP, TCP_CONGESTION, OptionForm::algorithm},
};

[[noreturn]] void refuse_option(const SystemCall& call) {
    refuse_call("with the option " + std::to_string(call.integer(2)) + " of level " +
                std::to_string(call.integer(1)));
}

const KnownOption& option_in(const SystemCall& call) {
    int option = call.integer(2);
    if (call.number == SYS_setsockopt && call.integer(1) == SOL_SOCKET) {
        if (option == SO_RCVBUFFORCE) option = SO_RCVBUF;
        if (option == SO_SNDBUFFORCE) option = SO_SNDBUF;
    }
    for (const KnownOption& known : known_options)
        if (known.level == call.integer(1) && known.option == option) return known;
    refuse_option(call);
}

// Returns the fewest bytes with which an option can be set.
std::size_t size_of_option(const KnownOption& known) {
    if (known.form == OptionForm::timeout) return sizeof(timeval);
    if (known.form == OptionForm::linger) return sizeof(linger);
    if (known.form == OptionForm::device) return 0;
    return known.form == OptionForm::algorithm || known.level == IPPROTO_IP ? 1 : sizeof(int);
}

// Returns the text that setsockopt() gets, which needs no null at its end.
std::string name_in(const SystemCall& call) {
    const char* const given = call.pointer<const char>(3);
    const auto size = static_cast<std::size_t>(call.integer(4));
    return size == 0 ? "" : std::string(given, strnlen(given, std::min(size, size_of_name - 1)));
}

int number_in(const SystemCall& call) {
    const bool is_byte = call.integer(4) < static_cast<int>(sizeof(int));
    return is_byte ? *call.pointer<const unsigned char>(3) : *call.pointer<const int>(3);
}

// Returns the error with which Linux rejects a value, or 0.
long check_value(const KnownOption& known, const SystemCall& call) {
    constexpr std::string_view algorithms =
        " bbr bic cdg cubic dctcp highspeed htcp hybla illinois lp nv reno scalable vegas veno "
        "westwood yeah ";
    switch (known.form) {
        case OptionForm::timeout: {
            const long microseconds = call.pointer<const timeval>(3)->tv_usec;
            return microseconds < 0 || microseconds >= 1'000'000 ? -EDOM : 0;
        }
        case OptionForm::algorithm:
            return algorithms.find(" " + name_in(call) + " ") == std::string::npos ? -ENOENT : 0;
        case OptionForm::device: {
            const std::string name = name_in(call);
            return name.empty() || name == "lo" || name == "eth0" ? 0 : -ENODEV;
        }
        case OptionForm::fixed: {
            const bool means_one = known.option == SO_RCVLOWAT && number_in(call) == 0;
            if (number_in(call) != known.first_value && !means_one) refuse_option(call);
            return 0;
        }
        default:
            return known.form == OptionForm::constant ? -ENOPROTOOPT : 0;
    }
}

std::string padded(std::string bytes, std::size_t size) {
    bytes.resize(size);
    return bytes;
}

std::string first_value_of(const KnownOption& known) {
    if (known.form == OptionForm::algorithm) return padded("cubic", size_of_name);
    if (known.form == OptionForm::device) return "";
    return padded(std::string(bytes_in(known.first_value)),
                  std::max(size_of_option(known), sizeof(int)));
}

// Returns the value as Linux reads it back. It doubles the size of a buffer, for its own records.
std::string stored_value(const KnownOption& known, const SystemCall& call) {
    constexpr int largest_buffer = 212'992;
    switch (known.form) {
        case OptionForm::flag:
        case OptionForm::extra_data:
            return std::string(bytes_in(number_in(call) != 0 ? 1 : 0));
        case OptionForm::number:
            return std::string(bytes_in(number_in(call)));
        case OptionForm::buffer_size: {
            const bool is_forced = call.integer(2) != known.option;
            const int largest = is_forced ? INT32_MAX / 2 : largest_buffer;
            return std::string(bytes_in(2 * std::clamp(number_in(call), 1, largest)));
        }
        case OptionForm::algorithm:
            return padded(name_in(call), size_of_name);
        case OptionForm::device:
            return name_in(call).empty() ? "" : name_in(call) + '\0';
        case OptionForm::fixed:
            return first_value_of(known);
        default:
            return {call.pointer<const char>(3), size_of_option(known)};
    }
}

}  // namespace

long SocketOptions::set(const SystemCall& call) {
    if (call.integer(1) == IPPROTO_IPV6) return -ENOPROTOOPT;
    const KnownOption& known = option_in(call);
    if (call.integer(4) < static_cast<int>(size_of_option(known))) return -EINVAL;
    if (call.arguments[3] == 0 && call.integer(4) > 0) return -EFAULT;
    if (const long error = check_value(known, call)) return error;
    values_[{known.level, known.option}] = stored_value(known, call);
    return 0;
}

long SocketOptions::tell(const SystemCall& call) const {
    if (call.integer(1) == IPPROTO_IPV6) return -EOPNOTSUPP;
    const KnownOption& known = option_in(call);
    const auto found = values_.find({known.level, known.option});
    return give_option(found != values_.end() ? found->second : first_value_of(known), call);
}

template <class Value>
Value SocketOptions::value_of(int option, int level) const {
    Value value{};
    const auto found = values_.find({level, option});
    if (found != values_.end()) std::memcpy(&value, found->second.data(), sizeof value);
    return value;
}

bool SocketOptions::is_on(int option) const {
    return value_of<int>(option, SOL_SOCKET) != 0;
}

std::uint64_t SocketOptions::timeout(int option) const {
    const auto time = value_of<timeval>(option, SOL_SOCKET);
    return microseconds_in({time.tv_sec, time.tv_usec * 1'000});
}

bool SocketOptions::resets_on_close() const {
    const auto value = value_of<linger>(SO_LINGER, SOL_SOCKET);
    return value.l_onoff != 0 && value.l_linger == 0;
}

bool SocketOptions::binds_to_any_host() const {
    return value_of<int>(IP_FREEBIND, IPPROTO_IP) + value_of<int>(IP_TRANSPARENT, IPPROTO_IP) > 0;
}

void SocketOptions::check_transfer(const SystemCall& call) const {
    if (call.number == SYS_sendto || call.number == SYS_sendmsg) {
        const int flags = call.integer(call.number == SYS_sendto ? 3 : 2);
        if ((flags & MSG_ZEROCOPY) != 0 && is_on(SO_ZEROCOPY)) refuse_call("with MSG_ZEROCOPY");
    }
    if (call.number != SYS_recvmsg || call.pointer<msghdr>(1)->msg_controllen == 0) return;
    for (const KnownOption& known : known_options)
        if (known.form == OptionForm::extra_data && value_of<int>(known.option, known.level) != 0)
            refuse_call("for a control message");
}

long give_bytes(std::string_view bytes, const SystemCall& call, std::size_t position) {
    auto* const size = call.pointer<socklen_t>(position + 1);
    if (size == nullptr || call.arguments[position] == 0) return -EFAULT;
    bytes.copy(call.pointer<char>(position), *size);
    *size = static_cast<socklen_t>(bytes.size());
    return 0;
}

// Unlike that of an address, the size of an option is cut to that of the buffer.
long give_option(std::string_view value, const SystemCall& call) {
    const auto* const size = call.pointer<socklen_t>(4);
    return size == nullptr ? -EFAULT : give_bytes(value.substr(0, *size), call, 3);
}

}  // namespace ww::threads
