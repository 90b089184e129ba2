// Stands for an installed shared library, whose calls the adapter's linker never sees.
#include <arpa/inet.h>

#include <cstdlib>
#include <thread>

// Connects to the test's own listener, at 127.0.0.1 and the port in the variable PORT.
int connect_to_listener(int descriptor) {
    const auto port = static_cast<std::uint16_t>(std::atoi(std::getenv("PORT")));
    const sockaddr_in address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
    return connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

int dial_listener() {
    return connect_to_listener(socket(AF_INET, SOCK_STREAM, 0));
}

void dial_listener_in_thread() {
    std::thread(dial_listener).join();
}
