// Sets up OpenSSL: TLS 1.2 or later, verified certificates, and HTTP/2 as the protocol.
#include "tools/server/net/tls.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <cstring>

namespace whitewater::server {

namespace {

constexpr unsigned char http2[] = {2, 'h', '2'};

// NOLINTNEXTLINE(readability-function-size): OpenSSL chose the parameters
int choose_protocol(SSL*, const unsigned char** chosen, unsigned char* size,
                    const unsigned char* offered, unsigned offered_size, void*) {
    const int status = SSL_select_next_proto(const_cast<unsigned char**>(chosen), size, http2,
                                             sizeof http2, offered, offered_size);
    return status == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

Diagnostic unusable(const std::string& file, const char* what) {
    const unsigned long error = ERR_get_error();
    ERR_clear_error();
    const char* const reason = ERR_SYSTEM_ERROR(error) ? std::strerror(ERR_GET_REASON(error))
                                                       : ERR_reason_error_string(error);
    return {{file},
            fmt::format("cannot use this file as {}: {}", what, reason ? reason : "unknown error"),
            ""};
}

}  // namespace

Result<Tls> load_tls(const std::optional<TlsFiles>& files, TlsRole role) {
    if (!files) return Tls();
    const bool is_server = role == TlsRole::server;
    Tls tls(SSL_CTX_new(is_server ? TLS_server_method() : TLS_client_method()), SSL_CTX_free);
    SSL_CTX* const context = tls.get();
    SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
    SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    if (!files->certificate.empty()) {
        if (SSL_CTX_use_certificate_chain_file(context, files->certificate.c_str()) != 1)
            return unusable(files->certificate, "a certificate");
        if (SSL_CTX_use_PrivateKey_file(context, files->key.c_str(), SSL_FILETYPE_PEM) != 1 ||
            SSL_CTX_check_private_key(context) != 1)
            return unusable(files->key, "the key of the certificate");
    }
    if (!files->authority.empty() &&
        SSL_CTX_load_verify_file(context, files->authority.c_str()) != 1)
        return unusable(files->authority, "the certificate of an authority");
    if (files->authority.empty() && !is_server) SSL_CTX_set_default_verify_paths(context);
    if (!files->authority.empty() || !is_server)
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    // The trusted certificate need not be a root.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    if (is_server)
        SSL_CTX_set_alpn_select_cb(context, choose_protocol, nullptr);
    else
        SSL_CTX_set_alpn_protos(context, http2, sizeof http2);
    return tls;
}

}  // namespace whitewater::server
