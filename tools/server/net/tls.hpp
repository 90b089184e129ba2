// The certificates with which connections are encrypted and verified.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "sim/base/result.hpp"

struct ssl_ctx_st;

namespace whitewater::server {

// Names of files in the PEM format. Empty: there is none.
struct TlsFiles {
    std::string certificate;
    std::string key;
    // The other side must have a certificate that this authority has signed. Without one, a server
    // accepts any client, and a client trusts the authorities of the system.
    std::string authority;
};

// Returns the files with which a client on a server's own machine can talk to it: it trusts the
// server's certificate, and shows the same one if that is necessary.
inline std::optional<TlsFiles> as_client(const std::optional<TlsFiles>& server) {
    if (server && server->authority.empty()) return TlsFiles{"", "", server->certificate};
    return server;
}

enum class TlsRole : std::uint8_t { server, client };

// The settings of OpenSSL for one role. Null means no TLS.
using Tls = std::shared_ptr<ssl_ctx_st>;

// Returns an error that names the file if one can't be used. Without `files`, returns null.
Result<Tls> load_tls(const std::optional<TlsFiles>& files, TlsRole role);

}  // namespace whitewater::server
