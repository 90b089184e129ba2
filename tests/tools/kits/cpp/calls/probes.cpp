// Runs probes by their names, and has the steps that they share. Each socket is a probe's own.
#include "tests/tools/kits/cpp/calls/probes.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <sstream>

namespace probes {

namespace {

std::map<std::string, void (*)(Seen&)>& all_probes() {
    static std::map<std::string, void (*)(Seen&)> probes;
    return probes;
}

}  // namespace

void Seen::result(long value) {
    text(value < 0 ? strerrorname_np(errno) : std::to_string(value));
}

void Seen::success(long value) {
    text(value < 0 ? strerrorname_np(errno) : "ok");
}

void Seen::error(int number) {
    text(number == 0 ? "ok" : strerrorname_np(number));
}

void Seen::fact(bool is_true) {
    text(is_true ? "yes" : "no");
}

void Seen::text(std::string_view words) {
    line.append(" ").append(words);
}

bool add_probe(const char* name, void (*run)(Seen&)) {
    return all_probes().emplace(name, run).second;
}

void run_chosen() {
    const char* const chosen = std::getenv("PROBES");
    if (chosen == nullptr) {
        for (const auto& [name, run] : all_probes()) std::puts(name.c_str());
        return;
    }
    std::istringstream names(chosen);
    for (std::string name; names >> name;) {
        Seen seen;
        all_probes().at(name)(seen);
        std::printf("probe %s:%s;\n", name.c_str(), seen.line.c_str());
        std::fflush(stdout);
        for (int number = 3; number < 24; ++number) close(number);
    }
}

int make_file(const char* path, std::string_view content, int folder) {
    const int file = openat(folder, path, O_RDWR | O_CREAT | O_TRUNC, 0600);
    write(file, content.data(), content.size());
    return file;
}

std::string content_of(const char* path) {
    const int file = open(path, O_RDONLY);
    return file < 0 ? "missing" : read_text(file);
}

struct stat status_of(int descriptor) {
    struct stat status{};
    fstat(descriptor, &status);
    return status;
}

sockaddr_in loopback(int port) {
    return {AF_INET, htons(static_cast<in_port_t>(port)), {htonl(INADDR_LOOPBACK)}, {}};
}

int new_socket() {
    return socket(AF_INET, SOCK_STREAM, 0);
}

int bind_to(int socket, int port) {
    const sockaddr_in address = loopback(port);
    return bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

int dial(int socket, int port) {
    const sockaddr_in address = loopback(port);
    return connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

int port_of(int socket) {
    sockaddr_in address{};
    socklen_t size = sizeof address;
    getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size);
    return ntohs(address.sin_port);
}

int set_option(int socket, int level, int option, int value) {
    return setsockopt(socket, level, option, &value, sizeof value);
}

int option_of(int socket, int level, int option) {
    int value = 0;
    socklen_t size = sizeof value;
    return getsockopt(socket, level, option, &value, &size) == 0 ? value : -1;
}

int poll_for(int descriptor, int events, int milliseconds) {
    pollfd request{descriptor, static_cast<short>(events), 0};
    return poll(&request, 1, milliseconds) < 0 ? -1 : request.revents;
}

std::string read_text(int descriptor, std::size_t size) {
    std::string text(size, ' ');
    const ssize_t count = read(descriptor, text.data(), size);
    if (count < 0) return strerrorname_np(errno);
    return "[" + text.substr(0, static_cast<std::size_t>(count)) + "]";
}

Connected::Connected() : listener(new_socket()), client(new_socket()) {
    bind_to(listener, 0);
    listen(listener, 8);
    dial(client, port_of(listener));
    server = accept(listener, nullptr, nullptr);
}

Pipe::Pipe(int flags) {
    int ends[2] = {-1, -1};
    pipe2(ends, flags);
    reader = ends[0];
    writer = ends[1];
}

}  // namespace probes
