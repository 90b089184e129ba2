// Gives out ports by the rules of Linux, except that a port is free as soon as it is closed.
#include <sys/syscall.h>

#include <algorithm>
#include <threads/calls/ports.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

std::vector<PortHolder*>& port_holders() {
    static auto* const holders = new std::vector<PortHolder*>;  // constructors may need it
    return *holders;
}

// Returns the next free port of Linux's range for ephemeral ports, or 0 if all are taken.
template <class IsTaken>
std::uint32_t free_port(const IsTaken& is_taken) {
    constexpr std::uint32_t first = 32'768, count = 28'232;
    static std::uint32_t tried = 0;
    for (std::uint32_t attempt = 0; attempt < count; ++attempt) {
        const std::uint32_t port = first + tried++ % count;
        if (!is_taken(port)) return port;
    }
    return 0;
}

}  // namespace

long read_address(const SystemCall& call, Address& address) {
    if (call.integer(2) < static_cast<int>(sizeof(sockaddr_in))) return -EINVAL;
    if (call.arguments[1] == 0) return -EFAULT;
    const auto& given = *call.pointer<const sockaddr_in>(1);
    address = {ntohl(given.sin_addr.s_addr), ntohs(given.sin_port)};
    if (given.sin_family == AF_INET) return 0;
    if (given.sin_family != AF_UNSPEC) return -EAFNOSUPPORT;
    // Linux lets old programs bind to an address in which they have set only the port.
    if (call.number == SYS_bind) return address.host == INADDR_ANY ? 0 : -EAFNOSUPPORT;
    refuse_call("with AF_UNSPEC");
}

long give_address(Address address, const SystemCall& call) {
    const sockaddr_in told{AF_INET, htons(address.port), {htonl(address.host)}, {}};
    return give_bytes(bytes_in(told), call, 1);
}

// A listener for exactly this host goes before one for any. Listeners with SO_REUSEPORT share the
// connections by the ports from which those come.
PortHolder* PortHolder::listener_for(Address from, Address to) {
    for (const in_addr_t host : {to.host, in_addr_t{INADDR_ANY}}) {
        std::vector<PortHolder*> listeners;
        for (PortHolder* holder : port_holders())
            if (holder->is_listening && holder->local.port == to.port && holder->local.host == host)
                listeners.push_back(holder);
        if (!listeners.empty()) return listeners[from.port % listeners.size()];
    }
    return nullptr;
}

bool PortHolder::is_taken(Address address) const {
    for (const PortHolder* other : port_holders()) {
        if (other == this || other->local.port != address.port) continue;
        const bool has_any_host = other->local.host == INADDR_ANY || address.host == INADDR_ANY;
        if (!has_any_host && other->local.host != address.host) continue;
        if (options.is_on(SO_REUSEPORT) && other->options.is_on(SO_REUSEPORT)) continue;
        const bool both_reuse = options.is_on(SO_REUSEADDR) && other->options.is_on(SO_REUSEADDR);
        if (!both_reuse || other->is_listening) return true;
    }
    return false;
}

long PortHolder::claim_port(Address address) {
    if (local.port != 0) return -EINVAL;
    if (address.port == 0)
        address.port = free_port([](std::uint32_t port) {
            return std::any_of(port_holders().begin(), port_holders().end(),
                               [port](PortHolder* holder) { return holder->local.port == port; });
        });
    if (address.port == 0 || is_taken(address)) return -EADDRINUSE;
    share_port(address);
    return 0;
}

void PortHolder::share_port(Address address) {
    local = address;
    port_holders().push_back(this);
}

void PortHolder::release_port() {
    std::vector<PortHolder*>& holders = port_holders();
    holders.erase(std::remove(holders.begin(), holders.end(), this), holders.end());
}

long PortHolder::begin_listening() {
    if (is_taken(local)) return -EADDRINUSE;
    is_listening = true;
    return 0;
}

}  // namespace ww::threads
