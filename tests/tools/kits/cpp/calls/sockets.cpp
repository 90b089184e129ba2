// Probes sockets on the loopback.
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdlib>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

// `option` is SO_REUSEADDR or SO_REUSEPORT.
int socket_with(int option) {
    const int made = new_socket();
    set_option(made, SOL_SOCKET, option, 1);
    return made;
}

int new_listener(int socket) {
    bind_to(socket, 0);
    listen(socket, 8);
    return socket;
}

}  // namespace

PROBE(bind_twice) {
    const int first = new_socket();
    seen.result(bind_to(first, 0));
    seen.result(bind_to(first, 0));
    const int port = port_of(first);
    seen.result(bind_to(new_socket(), port));
    seen.result(bind_to(socket_with(SO_REUSEADDR), port));
    close(first);
    seen.result(bind_to(new_socket(), port));
}

PROBE(reuse_address) {
    const int first = socket_with(SO_REUSEADDR), second = socket_with(SO_REUSEADDR);
    bind_to(first, 0);
    seen.result(bind_to(second, port_of(first)));
    seen.result(listen(first, 1));
    seen.result(listen(second, 1));
    seen.result(bind_to(socket_with(SO_REUSEADDR), port_of(first)));
}

PROBE(reuse_port) {
    const int first = new_listener(socket_with(SO_REUSEPORT));
    const int port = port_of(first), second = socket_with(SO_REUSEPORT);
    seen.result(bind_to(second, port));
    seen.result(listen(second, 1));
    seen.result(bind_to(new_socket(), port));
    close(first);
    seen.result(dial(new_socket(), port));
    seen.success(accept(second, nullptr, nullptr));
}

PROBE(connection_holds_its_port) {
    const int listener = new_listener(socket_with(SO_REUSEADDR)), port = port_of(listener);
    dial(new_socket(), port);
    accept(listener, nullptr, nullptr);
    close(listener);
    seen.result(bind_to(new_socket(), port));
    seen.result(bind_to(socket_with(SO_REUSEADDR), port));
}

PROBE(port_after_close) {
    const Connected ends;
    const int port = port_of(ends.listener);
    close(ends.listener);
    close(ends.server);
    read_text(ends.client);
    close(ends.client);
    seen.result(bind_to(new_socket(), port));
}

PROBE(address_errors) {
    const int fresh = new_socket();
    sockaddr_in address = loopback(0);
    auto* const generic = reinterpret_cast<sockaddr*>(&address);
    seen.result(bind(fresh, generic, 4));
    seen.result(connect(fresh, generic, 4));
    address.sin_family = AF_INET6;
    seen.result(bind(fresh, generic, sizeof address));
    socklen_t size = 2;
    seen.result(getsockname(fresh, generic, &size));
    seen.result(size);
    seen.result(getpeername(fresh, generic, &size));
}

PROBE(calls_in_the_wrong_state) {
    const int fresh = new_socket();
    const Connected ends;
    seen.text(read_text(fresh));
    seen.result(send(fresh, "x", 1, MSG_NOSIGNAL));
    seen.result(accept(fresh, nullptr, nullptr));
    seen.result(shutdown(fresh, SHUT_RDWR));
    seen.text(read_text(ends.listener));
    seen.result(listen(ends.client, 1));
    seen.result(dial(ends.client, port_of(ends.listener)));
    seen.result(shutdown(ends.client, 7));
    seen.result(accept4(ends.listener, nullptr, nullptr, 1));
    seen.result(poll_for(new_socket(), POLLIN | POLLOUT));
}

PROBE(connect_again_tells_the_result) {
    const int port = port_of(new_listener(new_socket()));
    const int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    seen.result(dial(client, port));
    seen.result(poll_for(client, POLLOUT, 5'000));
    seen.result(dial(client, port));
    seen.result(dial(client, port));
}

PROBE(refused) {
    const int silent = new_socket();
    bind_to(silent, 0);
    seen.result(dial(new_socket(), port_of(silent)));
    const int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    seen.result(dial(client, port_of(silent)));
    seen.result(poll_for(client, POLLOUT, 5'000));
    seen.error(option_of(client, SOL_SOCKET, SO_ERROR));
    seen.error(option_of(client, SOL_SOCKET, SO_ERROR));
}

PROBE(options_are_read_back) {
    const int fresh = new_socket();
    seen.result(option_of(fresh, IPPROTO_TCP, TCP_NODELAY));
    set_option(fresh, IPPROTO_TCP, TCP_NODELAY, 5);
    seen.result(option_of(fresh, IPPROTO_TCP, TCP_NODELAY));
    seen.result(option_of(socket_with(SO_REUSEADDR), SOL_SOCKET, SO_REUSEADDR));
    set_option(fresh, IPPROTO_TCP, TCP_KEEPIDLE, 30);
    seen.result(option_of(fresh, IPPROTO_TCP, TCP_KEEPIDLE));
    seen.fact(option_of(fresh, SOL_SOCKET, SO_RCVBUF) > 0);
    set_option(fresh, SOL_SOCKET, SO_SNDBUF, 20'000);
    seen.result(option_of(fresh, SOL_SOCKET, SO_SNDBUF));
    for (const int option : {SO_TYPE, SO_DOMAIN, SO_PROTOCOL, SO_ACCEPTCONN})
        seen.result(option_of(new_listener(fresh), SOL_SOCKET, option));
}

PROBE(option_errors) {
    const int fresh = new_socket();
    const timeval invalid{0, 1'000'000};
    seen.result(setsockopt(fresh, SOL_SOCKET, SO_RCVTIMEO, &invalid, sizeof invalid));
    seen.result(set_option(fresh, SOL_SOCKET, SO_RCVTIMEO, 1));
    seen.result(setsockopt(fresh, SOL_SOCKET, SO_REUSEADDR, "", 1));
    seen.result(set_option(fresh, IPPROTO_IPV6, IPV6_V6ONLY, 1));
}

PROBE(accepted_socket_inherits_options) {
    const int listener = new_socket();
    const timeval limit{0, 20'000};
    setsockopt(listener, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    set_option(listener, IPPROTO_TCP, TCP_NODELAY, 1);
    seen.result(accept(new_listener(listener), nullptr, nullptr));
    fcntl(listener, F_SETFL, O_NONBLOCK);
    dial(new_socket(), port_of(listener));
    poll_for(listener, POLLIN, 5'000);
    const int accepted = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
    seen.result(option_of(accepted, IPPROTO_TCP, TCP_NODELAY));
    seen.result(fcntl(accepted, F_GETFL));
    seen.result(fcntl(accepted, F_GETFD));
    seen.text(read_text(accepted));
}

PROBE(reset_by_unread_bytes) {
    const Connected ends;
    write(ends.client, "x", 1);
    poll_for(ends.server, POLLIN, 5'000);
    close(ends.server);
    seen.text(read_text(ends.client));
    seen.text(read_text(ends.client));
}

PROBE(read_after_a_write_to_a_closed_peer) {
    const Connected ends;
    close(ends.server);
    poll_for(ends.client, POLLIN, 5'000);
    write(ends.client, "x", 1);
    poll_for(ends.client, 0, 5'000);
    seen.text(read_text(ends.client));
    seen.result(send(ends.client, "y", 1, MSG_NOSIGNAL));
}

PROBE(reset_by_linger_after_some_bytes) {
    const Connected ends;
    const linger at_once{1, 0};
    setsockopt(ends.server, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
    write(ends.server, "ab", 2);
    poll_for(ends.client, POLLIN, 5'000);
    close(ends.server);
    char room[8] = {};
    seen.result(recv(ends.client, room, sizeof room, MSG_WAITALL));
    seen.text(read_text(ends.client));
}

PROBE(closed_listener_resets_its_backlog) {
    const int listener = new_listener(new_socket()), client = new_socket();
    dial(client, port_of(listener));
    poll_for(listener, POLLIN, 5'000);
    close(listener);
    seen.text(read_text(client));
}

PROBE(half_close) {
    const Connected ends;
    shutdown(ends.client, SHUT_WR);
    seen.text(read_text(ends.server));
    seen.result(poll_for(ends.server, POLLIN | POLLOUT | POLLRDHUP));
    write(ends.server, "x", 1);
    seen.text(read_text(ends.client));
    shutdown(ends.client, SHUT_RD);
    seen.text(read_text(ends.client));
}

PROBE(peek) {
    const Connected ends;
    char room[8] = {};
    write(ends.client, "ab", 2);
    seen.result(recv(ends.server, room, sizeof room, MSG_PEEK));
    seen.result(recv(ends.server, room, sizeof room, MSG_WAITALL | MSG_DONTWAIT));
    seen.result(recv(ends.server, room, sizeof room, MSG_PEEK | MSG_DONTWAIT));
}

PROBE(pair_of_sockets) {
    int ends[2] = {};
    seen.result(socketpair(AF_INET, SOCK_STREAM, 0, ends));
    seen.result(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
    seen.result(option_of(ends[0], SOL_SOCKET, SO_DOMAIN));
    shutdown(ends[0], SHUT_WR);
    seen.result(write(ends[1], "x", 1));
    seen.text(read_text(ends[0]));
    seen.result(poll_for(ends[1], POLLIN | POLLOUT));
    close(ends[0]);
    seen.result(poll_for(ends[1], POLLIN | POLLOUT));
    seen.result(send(ends[1], "x", 1, MSG_NOSIGNAL));
}

PROBE(dial_missing_unix_socket) {
    const int local = socket(AF_UNIX, SOCK_STREAM, 0);
    const sockaddr_un address{AF_UNIX, "missing.socket"};
    seen.success(local);
    seen.result(connect(local, reinterpret_cast<const sockaddr*>(&address), sizeof address));
}

PROBE(short_write) {
    const Connected ends;
    const std::string large(16 << 20, 'x');
    set_option(ends.client, SOL_SOCKET, SO_SNDBUF, 20'000);
    seen.fact(send(ends.client, large.data(), large.size(), MSG_DONTWAIT) < 16 << 20);
}

PROBE(full_backlog) {
    const int listener = new_socket();
    bind_to(listener, 0);
    listen(listener, 0);
    int client = -1;
    for (int count = 0; count < 4; ++count) {
        client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
        dial(client, port_of(listener));
    }
    seen.fact(poll_for(client, POLLOUT, 20) == POLLOUT);
}

// `compare` listens at that port. The call passes by all functions that a linker could replace.
PROBE(port_of_another_program) {
    const auto client = static_cast<int>(syscall(SYS_socket, AF_INET, SOCK_STREAM, 0));
    seen.result(dial(client, std::atoi(std::getenv("REAL_PORT"))));
}

PROBE(ipv6) {
    seen.success(socket(AF_INET6, SOCK_STREAM, 0));
}

PROBE(datagrams) {
    seen.success(socket(AF_INET, SOCK_DGRAM, 0));
}

PROBE(bind_unix_socket) {
    const sockaddr_un address{AF_UNIX, "own.socket"};
    const int local = socket(AF_UNIX, SOCK_STREAM, 0);
    seen.result(bind(local, reinterpret_cast<const sockaddr*>(&address), sizeof address));
}

PROBE(urgent_byte) {
    seen.result(send(Connected().client, "x", 1, MSG_OOB));
}

PROBE(low_water_mark) {
    seen.result(set_option(new_socket(), SOL_SOCKET, SO_RCVLOWAT, 8));
}

}  // namespace probes
