// Carries the messages of raft.hpp over TCP, with asio. It knows nothing of Whitewater.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <raft.hpp>
#include <string_view>

namespace example {

// A message on the wire.
struct Frame {
    Number from = 0;
    Message message{};
    std::size_t size = 0;
};

// Returns the frame with which the bytes begin, or nullopt if it is incomplete.
std::optional<Frame> first_frame(std::string_view bytes);

// Server N listens at port 7000 of the host "nN". Messages are lost if their connection fails.
class Transport {
  public:
    using Receiver = std::function<void(Number from, const Message& message)>;

    explicit Transport(Number id);
    ~Transport();

    // Starts several threads, which may call `receive` at the same time.
    void listen(Receiver receive);
    // Returns at once. Any thread may call it.
    void send(Number to, const Message& message);

  private:
    class Sockets;
    std::unique_ptr<Sockets> sockets_;
};

}  // namespace example
