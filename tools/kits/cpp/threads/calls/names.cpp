// Replaces the functions that look up names, because the C library's would ask real servers. Only
// "localhost" and names such as "n3" exist. Each function is weak, as in replaced_functions.cpp.
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>

#include <cstdlib>
#include <string_view>
#include <threads/endings.hpp>
#include <threads/sockets.hpp>

namespace ww::threads {

namespace {

std::optional<in_addr> address_in_digits(const char* name) {
    in_addr given{};
    if (inet_aton(name, &given) == 0) return std::nullopt;
    return given;
}

std::optional<in_addr> address_named(const char* name) {
    if (const std::optional<in_addr> given = address_in_digits(name)) return given;
    if (std::string_view(name) == "localhost") return in_addr{htonl(INADDR_LOOPBACK)};
    const int id = name[0] == 'n' ? std::atoi(name + 1) : 0;
    if (id < 1 || id > 254 || name != "n" + std::to_string(id)) return std::nullopt;
    return in_addr{htonl(network_of_servers + static_cast<in_addr_t>(id))};
}

std::optional<in_addr> host_for(const char* name, int flags) {
    if (name == nullptr) return in_addr{htonl((flags & AI_PASSIVE) != 0 ? 0 : INADDR_LOOPBACK)};
    return (flags & AI_NUMERICHOST) != 0 ? address_in_digits(name) : address_named(name);
}

// Returns nullopt for a name such as "http".
std::optional<in_port_t> port_for(const char* service) {
    if (service == nullptr) return 0;
    char* end = nullptr;
    const unsigned long port = std::strtoul(service, &end, 10);
    if (*end != '\0') return std::nullopt;
    return htons(static_cast<in_port_t>(port));
}

struct FoundAddress : addrinfo {
    sockaddr_in address;
    std::string name;
};

struct FoundInterface : ifaddrs {
    FoundInterface(const char* interface, in_addr_t host, in_addr_t network_mask)
        : ifaddrs{},
          address{AF_INET, 0, {htonl(host)}, {}},
          mask{AF_INET, 0, {htonl(network_mask)}, {}},
          name(interface) {
        ifa_name = name.data();
        ifa_flags = IFF_UP | IFF_RUNNING;
        ifa_addr = reinterpret_cast<sockaddr*>(&address);
        ifa_netmask = reinterpret_cast<sockaddr*>(&mask);
    }

    sockaddr_in address, mask;
    std::string name;
};

// A global constructor runs before the server has its own address.
ifaddrs* list_interfaces() {
    auto* const loopback = new FoundInterface("lo", INADDR_LOOPBACK, IN_CLASSA_NET);
    loopback->ifa_flags |= IFF_LOOPBACK;
    if (own_server() == 0) return loopback;
    const in_addr_t own_host = network_of_servers + own_server();
    loopback->ifa_next = new FoundInterface("eth0", own_host, IN_CLASSC_NET);
    return loopback;
}

}  // namespace

#pragma GCC visibility push(default)
extern "C" {

// Resolves "localhost", a server's name such as "n3", or an address in digits, without asking any
// name server. The result is always one address of IPv4.
[[gnu::weak]] int getaddrinfo(const char* name, const char* service, const addrinfo* hints,
                              addrinfo** result) {
    const addrinfo wanted = hints == nullptr ? addrinfo{} : *hints;
    if (name == nullptr && service == nullptr) return EAI_NONAME;
    if (name == nullptr && (wanted.ai_flags & AI_CANONNAME) != 0) return EAI_BADFLAGS;
    if (wanted.ai_family == AF_INET6) return EAI_NONAME;
    if (wanted.ai_family != AF_INET && wanted.ai_family != AF_UNSPEC) return EAI_FAMILY;
    const std::optional<in_addr> host = host_for(name, wanted.ai_flags);
    const std::optional<in_port_t> port = port_for(service);
    if (!host || (!port && (wanted.ai_flags & AI_NUMERICSERV) != 0)) return EAI_NONAME;
    if (!port) refuse_function(__func__, "with the name of a service");
    // One allocation holds the result and all that it points to. freeaddrinfo() deletes it.
    auto* const found =
        new FoundAddress{{}, {AF_INET, *port, *host, {}}, name == nullptr ? "" : name};
    const bool is_for_datagrams = wanted.ai_socktype == SOCK_DGRAM;
    found->ai_flags = wanted.ai_flags;
    found->ai_family = AF_INET;
    found->ai_socktype = is_for_datagrams ? SOCK_DGRAM : SOCK_STREAM;
    found->ai_protocol = is_for_datagrams ? IPPROTO_UDP : IPPROTO_TCP;
    found->ai_addrlen = sizeof found->address;
    found->ai_addr = reinterpret_cast<sockaddr*>(&found->address);
    if ((wanted.ai_flags & AI_CANONNAME) != 0) found->ai_canonname = found->name.data();
    *result = found;
    return 0;
}

[[gnu::weak]] void freeaddrinfo(addrinfo* result) noexcept {
    delete static_cast<FoundAddress*>(result);
}

// Resolves the same names as getaddrinfo(). As in the C library, the next call overwrites the
// result. The list of aliases is empty, so it shares the null at the end of `addresses`.
[[gnu::weak]] hostent* gethostbyname(const char* name) {
    static in_addr address;
    static std::array<char, NI_MAXHOST> own_name;
    static char* addresses[] = {reinterpret_cast<char*>(&address), nullptr};
    static hostent found{own_name.data(), &addresses[1], AF_INET, sizeof address, addresses};
    const std::optional<in_addr> host = address_named(name);
    if (!host) {
        h_errno = HOST_NOT_FOUND;
        return nullptr;
    }
    address = *host;
    const std::size_t length = std::string_view(name).copy(own_name.data(), own_name.size() - 1);
    own_name[length] = '\0';
    return &found;
}

[[gnu::weak]] int getifaddrs(ifaddrs** result) noexcept {
    *result = list_interfaces();
    return 0;
}

[[gnu::weak]] void freeifaddrs(ifaddrs* first) noexcept {
    while (first != nullptr) {
        ifaddrs* const next = first->ifa_next;
        delete static_cast<FoundInterface*>(first);
        first = next;
    }
}

}  // extern "C"
#pragma GCC visibility pop

}  // namespace ww::threads
