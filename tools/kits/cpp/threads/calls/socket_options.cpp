// Keeps the options of a socket. Most tune a real network, so they are only read back.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <threads/calls/clocks.hpp>
#include <threads/calls/socket_options.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

enum class OptionForm { flag, number, buffer_size, timeout, linger };

struct KnownOption {
    int level, option;
    OptionForm form;
    int first_value = 0;
};

// An option that is missing here, such as SO_RCVLOWAT, would change what other calls return.
constexpr KnownOption known_options[] = {
    {SOL_SOCKET, SO_REUSEADDR, OptionForm::flag},
    {SOL_SOCKET, SO_REUSEPORT, OptionForm::flag},
    {SOL_SOCKET, SO_RCVTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_SNDTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_LINGER, OptionForm::linger},
    // The rest have no effect.
    {SOL_SOCKET, SO_KEEPALIVE, OptionForm::flag},
    {SOL_SOCKET, SO_BROADCAST, OptionForm::flag},
    {SOL_SOCKET, SO_DONTROUTE, OptionForm::flag},
    {SOL_SOCKET, SO_OOBINLINE, OptionForm::flag},
    {SOL_SOCKET, SO_PRIORITY, OptionForm::number},
    {SOL_SOCKET, SO_BUSY_POLL, OptionForm::number},
    {SOL_SOCKET, SO_RCVBUF, OptionForm::buffer_size, 131'072},
    {SOL_SOCKET, SO_SNDBUF, OptionForm::buffer_size, 16'384},
    {IPPROTO_IP, IP_TOS, OptionForm::number},
    {IPPROTO_IP, IP_TTL, OptionForm::number, 64},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, OptionForm::flag},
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
};

const KnownOption& option_in(const SystemCall& call) {
    for (const KnownOption& known : known_options)
        if (known.level == call.integer(1) && known.option == call.integer(2)) return known;
    refuse_call("with the option " + std::to_string(call.integer(2)) + " of level " +
                std::to_string(call.integer(1)));
}

std::size_t size_of_option(OptionForm form) {
    if (form == OptionForm::timeout) return sizeof(timeval);
    return form == OptionForm::linger ? sizeof(linger) : sizeof(int);
}

// Returns the value as Linux reads it back. It doubles the size of a buffer, for its own records.
std::string stored_value(OptionForm form, const SystemCall& call) {
    constexpr int largest_buffer = 212'992;
    const int number = *call.pointer<const int>(3);
    if (form == OptionForm::flag) return std::string(bytes_in(number != 0 ? 1 : 0));
    if (form == OptionForm::buffer_size)
        return std::string(bytes_in(2 * std::clamp(number, 1, largest_buffer)));
    return {call.pointer<const char>(3), size_of_option(form)};
}

}  // namespace

long SocketOptions::set(const SystemCall& call) {
    if (call.integer(1) == IPPROTO_IPV6) return -ENOPROTOOPT;
    const KnownOption& known = option_in(call);
    if (call.integer(4) < static_cast<int>(size_of_option(known.form))) return -EINVAL;
    if (call.arguments[3] == 0) return -EFAULT;
    if (known.form == OptionForm::timeout) {
        const long microseconds = call.pointer<const timeval>(3)->tv_usec;
        if (microseconds < 0 || microseconds >= 1'000'000) return -EDOM;
    }
    values_[{known.level, known.option}] = stored_value(known.form, call);
    return 0;
}

long SocketOptions::tell(const SystemCall& call) const {
    if (call.integer(1) == IPPROTO_IPV6) return -EOPNOTSUPP;
    const KnownOption& known = option_in(call);
    const auto found = values_.find({known.level, known.option});
    if (found != values_.end()) return give_option(found->second, call);
    std::string value(bytes_in(known.first_value));
    value.resize(size_of_option(known.form));
    return give_option(value, call);
}

template <class Value>
Value SocketOptions::value_of(int option) const {
    Value value{};
    const auto found = values_.find({SOL_SOCKET, option});
    if (found != values_.end()) std::memcpy(&value, found->second.data(), sizeof value);
    return value;
}

bool SocketOptions::is_on(int option) const {
    return value_of<int>(option) != 0;
}

std::uint64_t SocketOptions::timeout(int option) const {
    const auto time = value_of<timeval>(option);
    return microseconds_in({time.tv_sec, time.tv_usec * 1'000});
}

bool SocketOptions::resets_on_close() const {
    const auto value = value_of<linger>(SO_LINGER);
    return value.l_onoff != 0 && value.l_linger == 0;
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
