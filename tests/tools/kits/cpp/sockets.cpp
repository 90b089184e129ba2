// Tests sockets on the loopback. The same tests run on Linux, and in the kit.
#include <arpa/inet.h>
#include <netdb.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cassert>
#include <cerrno>
#include <string>
#include <thread>

#include "tests/tools/kits/cpp/primitives.hpp"

namespace {

sockaddr* generic(sockaddr_in& address) {
    return reinterpret_cast<sockaddr*>(&address);
}

// A listener at a free port, and one connection to it.
struct Sockets {
    Sockets() {
        socklen_t size = sizeof address;
        assert(bind(listener, generic(address), size) == 0 && listen(listener, 8) == 0);
        assert(getsockname(listener, generic(address), &size) == 0 && address.sin_port != 0);
        std::thread acceptor([this] { server = accept(listener, nullptr, nullptr); });
        assert(connect(client, generic(address), size) == 0);
        acceptor.join();
    }

    sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    int listener = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    int server = -1;
};

// Returns the bytes, or the number of the error.
std::string received(int from, std::size_t size, int flags = 0) {
    std::string text(size, ' ');
    const ssize_t count = recv(from, text.data(), size, flags);
    return count < 0 ? std::to_string(errno) : text.substr(0, static_cast<std::size_t>(count));
}

int ready_bits(int descriptor, short events) {
    pollfd asked{descriptor, events, 0};
    assert(poll(&asked, 1, 5'000) == 1);
    return asked.revents;
}

void bytes_flow_in_order_until_a_half_close() {
    const Sockets s;
    std::thread writer([&] {
        std::string text = "abcde";
        const iovec parts[] = {{text.data(), 2}, {nullptr, 0}, {&text[2], 3}};
        assert(writev(s.client, parts, 3) == 5);
        usleep(10'000);
        assert(send(s.client, "fg", 2, 0) == 2 && shutdown(s.client, SHUT_WR) == 0);
    });
    char first = 0;
    iovec part{&first, 1};
    msghdr header{nullptr, 0, &part, 1, nullptr, 0, 0};
    assert(recvmsg(s.server, &header, MSG_PEEK) == 1 && first == 'a');
    assert(received(s.server, 3, MSG_PEEK) == "abc" && received(s.server, 1) == "a");
    assert(received(s.server, 5, MSG_WAITALL) == "bcdef");
    writer.join();
    int unread = 0;
    assert(ioctl(s.server, FIONREAD, &unread) == 0 && unread == 1);
    assert(received(s.server, 9) == "g" && received(s.server, 9).empty());
    assert(send(s.client, "h", 1, MSG_NOSIGNAL) == -1 && errno == EPIPE);
    assert(write(s.server, "back", 4) == 4 && received(s.client, 9) == "back");
}

void reads_time_out() {
    const Sockets s;
    assert(received(s.server, 1, MSG_DONTWAIT) == std::to_string(EAGAIN));
    timeval limit{0, 10'000};
    assert(setsockopt(s.server, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) == 0);
    assert(received(s.server, 1) == std::to_string(EAGAIN));
    fd_set readable{};
    FD_SET(s.server, &readable);
    assert(select(s.server + 1, &readable, nullptr, nullptr, &limit) == 0);
    assert(!FD_ISSET(s.server, &readable) && write(s.client, "a", 1) == 1);
    FD_SET(s.server, &readable);
    FD_SET(s.listener, &readable);
    assert(select(FD_SETSIZE, &readable, nullptr, nullptr, nullptr) == 1);
    assert(FD_ISSET(s.server, &readable) && !FD_ISSET(s.listener, &readable));
}

void a_loop_that_finds_a_socket_ready_lets_time_pass() {
    const Sockets s;
    std::thread writer([&] {
        usleep(10'000);
        assert(write(s.client, "a", 1) == 1);
    });
    while (ready_bits(s.server, POLLIN | POLLOUT) == POLLOUT) continue;
    writer.join();
}

void a_close_with_unread_data_resets() {
    const Sockets s;
    assert(write(s.client, "ab", 2) == 2 && received(s.server, 1) == "a" && close(s.server) == 0);
    assert(received(s.client, 1) == std::to_string(ECONNRESET) && received(s.client, 1).empty());
    assert(send(s.client, "c", 1, MSG_NOSIGNAL) == -1 && errno == EPIPE);
}

void only_the_first_write_to_a_closed_peer_succeeds() {
    const Sockets s;
    assert(close(s.server) == 0 && received(s.client, 1).empty());
    assert(write(s.client, "a", 1) == 1 && (ready_bits(s.client, 0) & POLLHUP) != 0);
    assert(send(s.client, "b", 1, MSG_NOSIGNAL) == -1 && errno == EPIPE);
}

void both_ends_agree_on_their_addresses() {
    Sockets s;
    sockaddr_in own{}, seen{};
    socklen_t size = sizeof own;
    assert(getsockname(s.client, generic(own), &size) == 0);
    assert(getpeername(s.server, generic(seen), &size) == 0);
    assert(own.sin_port == seen.sin_port && seen.sin_addr.s_addr == htonl(INADDR_LOOPBACK));
    assert(bind(socket(AF_INET, SOCK_STREAM, 0), generic(s.address), size) == -1);
    assert(errno == EADDRINUSE);
    const addrinfo hints{AI_NUMERICHOST, AF_INET, SOCK_STREAM, 0, 0, nullptr, nullptr, nullptr};
    addrinfo* found = nullptr;
    assert(getaddrinfo("127.0.0.1", "80", &hints, &found) == 0);
    assert(reinterpret_cast<sockaddr_in*>(found->ai_addr)->sin_port == htons(80));
    freeaddrinfo(found);
}

// Returns the result of a connect that doesn't block.
int dialed_with_epoll(sockaddr_in address) {
    const int dialer = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), epoll = epoll_create1(0);
    assert(connect(dialer, generic(address), sizeof address) == -1 && errno == EINPROGRESS);
    epoll_event event{EPOLLOUT | EPOLLET, {}};
    assert(epoll_ctl(epoll, EPOLL_CTL_ADD, dialer, &event) == 0);
    assert(epoll_wait(epoll, &event, 1, -1) == 1);
    int error = -1;
    socklen_t size = sizeof error;
    assert(getsockopt(dialer, SOL_SOCKET, SO_ERROR, &error, &size) == 0);
    return error;
}

// The open connection keeps Linux from giving the port to another program.
void a_port_refuses_once_its_listener_has_ended() {
    Sockets s;
    assert(dialed_with_epoll(s.address) == 0 && ready_bits(s.listener, POLLIN) == POLLIN);
    assert(accept(s.listener, nullptr, nullptr) >= 0);
    std::thread acceptor([&] { assert(accept(s.listener, nullptr, nullptr) == -1); });
    usleep(10'000);
    assert(shutdown(s.listener, SHUT_RDWR) == 0);
    acceptor.join();
    assert(dialed_with_epoll(s.address) == ECONNREFUSED);
    assert(connect(socket(AF_INET, SOCK_STREAM, 0), generic(s.address), sizeof s.address) == -1);
    assert(errno == ECONNREFUSED);
}

}  // namespace

void test_sockets() {
    bytes_flow_in_order_until_a_half_close();
    reads_time_out();
    a_loop_that_finds_a_socket_ready_lets_time_pass();
    a_close_with_unread_data_resets();
    only_the_first_write_to_a_closed_peer_succeeds();
    both_ends_agree_on_their_addresses();
    a_port_refuses_once_its_listener_has_ended();
}
