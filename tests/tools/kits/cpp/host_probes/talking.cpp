// Servers whose replies say only "ok". Each sends two requests to the next, which answers them on
// the same connection.
#include <arpa/inet.h>
#include <unistd.h>

#include <cassert>
#include <thread>
#include <whitewater.hpp>

namespace host_probes {

constexpr std::size_t size_of_message = 2;

sockaddr_in address_of(ww::ServerId server) {
    return {AF_INET, htons(7'000), {htonl(0x0a00'0000 + server)}, {}};
}

// A request is its index as two digits.
std::optional<ww::Message> decode(const ww::Connection& connection, std::string_view bytes,
                                  ww::Inbox& inbox) {
    if (bytes.size() < size_of_message) return std::nullopt;
    ww::Message message{connection.peer, ww::MessageKind::plain};
    message.data = bytes.substr(0, size_of_message);
    if (connection.is_dialed) return message;
    std::deque<std::string>& requests = inbox.at(connection.id);
    std::printf("the reply to n%u answers %s\n", connection.peer, requests.at(0).c_str());
    requests.pop_front();
    return message;
}

void answer_requests(int listener) {
    const int connection = accept(listener, nullptr, nullptr);
    usleep(100'000);  // so both requests have arrived
    for (char request[size_of_message]; read(connection, request, sizeof request) > 0;) {
        assert(write(connection, "o", 1) == 1);
        assert(write(connection, "k", 1) == 1);
    }
}

void send_requests(ww::ServerId self, ww::ServerId peer) {
    usleep(100'000);  // until the peer listens
    const int connection = socket(AF_INET, SOCK_STREAM, 0);
    const sockaddr_in address = address_of(peer);
    assert(connect(connection, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
    const std::string requests = std::to_string(10 * self + 1) + std::to_string(10 * self + 2);
    assert(write(connection, requests.data(), requests.size()) == 2 * size_of_message);
}

class Talking : public ww::Server {
  public:
    Talking(ww::Host& /*host*/, const ww::Start& start) {
        const int listener = socket(AF_INET, SOCK_STREAM, 0);
        const sockaddr_in address = address_of(start.id);
        assert(bind(listener, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
        assert(listen(listener, 1) == 0);
        std::thread(answer_requests, listener).detach();
        std::thread(send_requests, start.id, start.id % start.members.size() + 1).detach();
    }

    void on_propose(ww::RequestId /*request*/, const std::string& /*command*/) override {}
    ww::Status status() override { return {}; }
};

}  // namespace host_probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"talking"};
    raft.decode_with_inbox = host_probes::decode;
    return ww::describe<host_probes::Talking>(raft);
}
