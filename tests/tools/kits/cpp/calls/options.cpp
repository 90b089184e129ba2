// Probes the rarer options of sockets, and the flags of the calls that send and receive.
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <initializer_list>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

// Notes the first value of each option, and the one after it was set to 1.
void note_options(Seen& seen, int level, std::initializer_list<int> options) {
    const int fresh = new_socket();
    for (const int option : options) {
        seen.result(option_of(fresh, level, option) + 1);
        seen.result(set_option(fresh, level, option, 1));
        seen.result(option_of(fresh, level, option));
    }
}

void note_name(Seen& seen, int level, int option, std::string_view name) {
    const int fresh = new_socket();
    seen.result(setsockopt(fresh, level, option, name.data(), name.size()));
    std::array<char, 32> told{};
    socklen_t size = told.size();
    seen.result(getsockopt(fresh, level, option, told.data(), &size));
    seen.text(told.data());
    seen.result(size);
}

// One byte, with room for a control message.
struct Envelope {
    char byte = 'x';
    iovec part{&byte, 1};
    struct {
        std::size_t size = CMSG_LEN(sizeof(int));
        int level = SOL_SOCKET, type = SCM_RIGHTS, descriptor = STDIN_FILENO;
    } control;
    msghdr header{nullptr, 0, &part, 1, &control, sizeof control, 0};
};

}  // namespace

PROBE(options_without_an_effect) {
    note_options(seen, SOL_SOCKET,
                 {SO_RCVLOWAT, SO_NO_CHECK, SO_RXQ_OVFL, SO_SELECT_ERR_QUEUE, SO_MAX_PACING_RATE,
                  SO_INCOMING_CPU, SO_TIMESTAMP, SO_ZEROCOPY});
    note_options(seen, IPPROTO_IP,
                 {IP_PKTINFO, IP_RECVERR, IP_RECVTOS, IP_RECVTTL, IP_MINTTL, IP_MULTICAST_LOOP});
    note_options(seen, IPPROTO_TCP, {TCP_SAVE_SYN, TCP_INQ});
    const int fresh = new_socket();
    seen.result(set_option(fresh, IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DO));
    seen.result(setsockopt(fresh, IPPROTO_IP, IP_TTL, "\7", 1));
    seen.result(option_of(fresh, IPPROTO_IP, IP_TTL));
    seen.result(set_option(fresh, SOL_SOCKET, SO_SNDLOWAT, 1));
}

PROBE(options_with_a_name) {
    note_name(seen, IPPROTO_TCP, TCP_CONGESTION, "reno");
    seen.result(setsockopt(new_socket(), IPPROTO_TCP, TCP_CONGESTION, "none", 4));
    for (const char* device : {"", "lo", "missing"})
        note_name(seen, SOL_SOCKET, SO_BINDTODEVICE, device);
}

PROBE(bind_to_unusual_addresses) {
    sockaddr_in address{};
    const auto* const generic = reinterpret_cast<const sockaddr*>(&address);
    seen.result(bind(new_socket(), generic, sizeof address));
    constexpr in_addr_t for_documentation = 0xc0'00'02'01;  // 192.0.2.1
    address = {AF_INET, 0, {htonl(for_documentation)}, {}};
    const int free_socket = new_socket();
    set_option(free_socket, IPPROTO_IP, IP_FREEBIND, 1);
    seen.result(bind(free_socket, generic, sizeof address));
    seen.result(socket(AF_UNSPEC, SOCK_STREAM, 0));
}

PROBE(rare_flags_of_transfers) {
    const Connected ends;
    seen.result(send(ends.client, "abc", 3, MSG_TRUNC | MSG_ZEROCOPY));
    poll_for(ends.server, POLLIN, 5'000);
    std::string room = "....";
    seen.result(recv(ends.server, room.data(), 4, MSG_ERRQUEUE));
    seen.result(recv(ends.server, room.data(), 2, MSG_TRUNC));
    seen.result(recv(ends.server, room.data(), 4, MSG_PEEK | MSG_WAITALL | MSG_DONTWAIT));
    seen.text(room);
    Envelope envelope;
    seen.result(sendmsg(ends.client, &envelope.header, 0));
}

PROBE(time_of_arrival) {
    const Connected ends;
    set_option(ends.server, SOL_SOCKET, SO_TIMESTAMP, 1);
    write(ends.client, "x", 1);
    Envelope envelope;
    seen.result(recvmsg(ends.server, &envelope.header, 0));
}

PROBE(send_without_a_copy) {
    const Connected ends;
    set_option(ends.client, SOL_SOCKET, SO_ZEROCOPY, 1);
    seen.result(send(ends.client, "x", 1, MSG_ZEROCOPY));
}

}  // namespace probes
