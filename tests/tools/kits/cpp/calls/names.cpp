// Probes the functions that look up names. None of these asks a server.
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

addrinfo hints_with(int flags, int type = SOCK_STREAM) {
    return {flags, AF_INET, type, 0, 0, nullptr, nullptr, nullptr};
}

// Returns a text such as "127.0.0.1:80/6", with the protocol, for each result.
std::string look_up(const char* name, const char* service, const addrinfo& hints) {
    addrinfo* results = nullptr;
    if (const int error = getaddrinfo(name, service, &hints, &results))
        return std::to_string(error);
    std::string text;
    for (const addrinfo* result = results; result != nullptr; result = result->ai_next) {
        char host[NI_MAXHOST] = {}, port[NI_MAXSERV] = {};
        getnameinfo(result->ai_addr, result->ai_addrlen, host, sizeof host, port, sizeof port,
                    NI_NUMERICHOST | NI_NUMERICSERV);
        if (result != results) text += ",";
        text += std::string(host) + ":" + port + "/" + std::to_string(result->ai_protocol);
        if (result->ai_canonname != nullptr) text += std::string("=") + result->ai_canonname;
    }
    freeaddrinfo(results);
    return text;
}

}  // namespace

PROBE(address_flags) {
    seen.text(look_up(nullptr, "80", hints_with(AI_PASSIVE)));
    seen.text(look_up(nullptr, "80", hints_with(0)));
    seen.text(look_up("127.0.0.1", nullptr, hints_with(AI_CANONNAME)));
    seen.text(look_up("127.0.0.1", "53", hints_with(0, SOCK_DGRAM)));
}

PROBE(address_lookup_errors) {
    seen.text(look_up("localhost", "1", hints_with(AI_NUMERICHOST)));
    seen.text(look_up("127.0.0.1", "http", hints_with(AI_NUMERICSERV)));
    seen.text(look_up(nullptr, nullptr, hints_with(0)));
    seen.text(look_up(nullptr, "1", hints_with(AI_CANONNAME)));
    addrinfo local = hints_with(0);
    local.ai_family = AF_UNIX;
    seen.text(look_up("127.0.0.1", "1", local));
}

PROBE(address_of_any_type) {
    seen.fact(look_up("127.0.0.1", "1", hints_with(0, 0)).find("/17") != std::string::npos);
}

PROBE(host_entry) {
    const hostent* const entry = gethostbyname("127.0.0.1");
    seen.text(entry->h_name);
    seen.result(entry->h_length);
    seen.result(entry->h_addr_list[0][0]);
    seen.fact(entry->h_addr_list[1] == nullptr);
}

PROBE(interfaces) {
    ifaddrs* interfaces = nullptr;
    seen.result(getifaddrs(&interfaces));
    for (const ifaddrs* next = interfaces; next != nullptr; next = next->ifa_next) {
        const auto* const address = reinterpret_cast<const sockaddr_in*>(next->ifa_addr);
        if (address == nullptr || address->sin_family != AF_INET) continue;
        if (address->sin_addr.s_addr != htonl(INADDR_LOOPBACK)) continue;
        seen.text(next->ifa_name);
        seen.fact((next->ifa_flags & IFF_LOOPBACK) != 0);
    }
    freeifaddrs(interfaces);
}

PROBE(name_of_service) {
    seen.text(look_up("127.0.0.1", "http", hints_with(0)));
}

}  // namespace probes
