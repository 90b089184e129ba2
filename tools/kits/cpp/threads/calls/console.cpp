// Turns the lines that the server prints into lines of its log.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <threads/calls/console.hpp>
#include <threads/descriptor.hpp>

namespace ww::threads {

namespace {

// The line that the server is printing, and the one before. Printing must not use the heap, because
// malloc() itself prints before it aborts.
std::array<char, 1024> printed_line{}, previous_line{};
std::size_t printed_size = 0;

long print(std::string_view text) {
    for (const char letter : text) {
        if (letter != '\n') {
            if (printed_size + 1 < printed_line.size()) printed_line[printed_size++] = letter;
            continue;
        }
        printed_line[printed_size] = '\0';
        scheduler().harness()->log(scheduler().harness(), printed_line.data());
        previous_line = printed_line;
        printed_size = 0;
    }
    return static_cast<long>(text.size());
}

class StandardOutput final : public Descriptor {
  public:
    StandardOutput() {
        flags = O_WRONLY;
        type = S_IFIFO;
    }

    std::uint32_t readiness() const override { return POLLOUT; }

    std::optional<long> answer(const SystemCall& call) override {
        const auto count = static_cast<std::size_t>(call.arguments[2]);
        if (call.number == SYS_write) return print({call.pointer<const char>(1), count});
        // A logger may sync its sink without asking whether that is a file.
        if (call.number == SYS_fsync || call.number == SYS_fdatasync) return 0;
        if (call.number != SYS_writev) return std::nullopt;
        long written = 0;
        for (std::size_t i = 0; i < count; ++i) {
            const iovec& part = call.pointer<const iovec>(1)[i];
            written += print({static_cast<const char*>(part.iov_base), part.iov_len});
        }
        return written;
    }
};

// Nobody types. So a loop that polls it never wakes, and a read finds the end at once.
class StandardInput final : public Descriptor {
  public:
    StandardInput() {
        flags = O_RDONLY;
        type = S_IFIFO;
    }

    std::uint32_t readiness() const override { return 0; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_read || call.number == SYS_readv) return 0;
        return std::nullopt;
    }
};

}  // namespace

void open_console() {
    install(std::make_shared<StandardInput>());
    install(std::make_shared<StandardOutput>());
    install(std::make_shared<StandardOutput>());
}

const char* last_printed_line() {
    return previous_line.data();
}

}  // namespace ww::threads
