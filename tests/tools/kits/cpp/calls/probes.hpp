// Small uses of system calls, which run on Linux and in the kit. `compare` checks what they see.
#pragma once

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/stat.h>

#include <string>
#include <string_view>

namespace probes {

// The results of one probe, in their order. They must not depend on the machine or on timing.
class Seen {
  public:
    // Notes the result of a call, or for a negative one, the name of errno.
    void result(long value);
    // Notes "ok" instead of a number that may vary, such as a descriptor.
    void success(long value);
    // Notes the result of a function of POSIX threads, which returns its error.
    void error(int number);
    void fact(bool is_true);
    void text(std::string_view words);

    std::string line;
};

bool add_probe(const char* name, void (*run)(Seen&));

// Runs the probes that the variable PROBES names, and prints one line for each.
void run_chosen();

sockaddr_in loopback(int port);
int new_socket();
int bind_to(int socket, int port);
int dial(int socket, int port);
int port_of(int socket);
int set_option(int socket, int level, int option, int value);
// Returns the value, or -1.
int option_of(int socket, int level, int option);
// Returns the events that have happened, after waiting for at most `milliseconds`.
int poll_for(int descriptor, int events, int milliseconds = 0);
// Reads once. Returns the bytes in brackets, or the name of the error.
std::string read_text(int descriptor, std::size_t size = 64);

// Returns a descriptor for reading and writing, at the end of the content.
int make_file(const char* path, std::string_view content, int folder = AT_FDCWD);
std::string content_of(const char* path);
struct stat status_of(int descriptor);

// A listener at a free port of the loopback, and both ends of one connection to it.
struct Connected {
    Connected();
    int listener, client, server;
};

struct Pipe {
    explicit Pipe(int flags = 0);
    int reader, writer;
};

}  // namespace probes

#define PROBE(name)                                              \
    void name(Seen& seen);                                       \
    const bool name##_is_added = probes::add_probe(#name, name); \
    void name(Seen& seen)
