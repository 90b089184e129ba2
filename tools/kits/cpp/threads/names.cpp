// Replaces the functions that look up names, because the C library's would ask real servers. Only
// "localhost" and names such as "n3" exist.
#include <arpa/inet.h>
#include <netdb.h>

#include <cstdlib>
#include <string_view>
#include <threads/sockets.hpp>

namespace ww::threads {

namespace {

std::optional<in_addr> address_named(const char* name) {
    if (in_addr given{}; inet_aton(name, &given) != 0) return given;
    if (std::string_view(name) == "localhost") return in_addr{htonl(INADDR_LOOPBACK)};
    const int id = name[0] == 'n' ? std::atoi(name + 1) : 0;
    if (id < 1 || id > 254 || name != "n" + std::to_string(id)) return std::nullopt;
    return in_addr{htonl(network_of_servers + static_cast<in_addr_t>(id))};
}

struct Found : addrinfo {
    sockaddr_in address;
};

}  // namespace

#pragma GCC visibility push(default)
extern "C" {

int getaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** result) {
    const bool is_passive = hints != nullptr && (hints->ai_flags & AI_PASSIVE) != 0;
    const char* const unnamed = is_passive ? "0.0.0.0" : "localhost";
    const std::optional<in_addr> host = address_named(name == nullptr ? unnamed : name);
    if (!host || (hints != nullptr && hints->ai_family == AF_INET6)) return EAI_NONAME;
    const auto port = static_cast<in_port_t>(service == nullptr ? 0 : std::atoi(service));
    auto* const found = new Found{{0, AF_INET, SOCK_STREAM, IPPROTO_TCP, sizeof(sockaddr_in)},
                                  {AF_INET, htons(port), *host}};
    found->ai_addr = reinterpret_cast<sockaddr*>(&found->address);
    *result = found;
    return 0;
}

void freeaddrinfo(addrinfo* result) noexcept {
    delete static_cast<Found*>(result);
}

hostent* gethostbyname(const char* name) {
    static in_addr address;
    static char* addresses[] = {reinterpret_cast<char*>(&address), nullptr};
    static hostent found{nullptr, &addresses[1], AF_INET, sizeof address, addresses};
    const std::optional<in_addr> host = address_named(name);
    address = host.value_or(in_addr{});
    return host ? &found : nullptr;
}

}  // extern "C"
#pragma GCC visibility pop

}  // namespace ww::threads
