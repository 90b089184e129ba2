// Simulates pipes. Like a socket, a pipe is never full.
#include <poll.h>
#include <sys/syscall.h>

#include <threads/calls/pipes.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

// The state that both ends share. An end is null once it is closed.
struct PipeBuffer {
    std::string unread;
    Descriptor *reader = nullptr, *writer = nullptr;
    int claimed_size = 1 << 16;  // it is only read back
};

class PipeEnd final : public Descriptor {
  public:
    // `access` is O_RDONLY or O_WRONLY.
    PipeEnd(std::shared_ptr<PipeBuffer> buffer, int access) : buffer_(std::move(buffer)) {
        flags = access;
        type = S_IFIFO;
        own_end() = this;
    }

    ~PipeEnd() override {
        own_end() = nullptr;
        if (other_end() != nullptr) other_end()->note_change();
    }

    std::uint32_t readiness() const override {
        const bool is_alone = other_end() == nullptr;
        if (!is_reader()) return is_alone ? POLLOUT | POLLERR : POLLOUT;
        std::uint32_t bits = is_alone ? POLLHUP : 0;
        if (!buffer_->unread.empty()) bits |= POLLIN;
        return bits;
    }

    long read(char* bytes, std::size_t size) override {
        const std::size_t count = buffer_->unread.copy(bytes, size);
        buffer_->unread.erase(0, count);
        return static_cast<long>(count);
    }

    long write(std::string_view bytes) override {
        if (bytes.empty()) return 0;
        if (buffer_->reader == nullptr) return -EPIPE;
        buffer_->unread += bytes;
        buffer_->reader->note_change();
        return static_cast<long>(bytes.size());
    }

    std::string_view input() const override { return buffer_->unread; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number != SYS_fcntl) return std::nullopt;
        const int command = call.integer(1);
        if (command != F_SETPIPE_SZ && command != F_GETPIPE_SZ) return std::nullopt;
        if (command == F_SETPIPE_SZ) buffer_->claimed_size = call.integer(2);
        return buffer_->claimed_size;
    }

  private:
    bool is_reader() const { return (flags & O_ACCMODE) == O_RDONLY; }
    Descriptor*& own_end() const { return is_reader() ? buffer_->reader : buffer_->writer; }
    Descriptor* other_end() const { return is_reader() ? buffer_->writer : buffer_->reader; }

    std::shared_ptr<PipeBuffer> buffer_;
};

}  // namespace

long make_pipe(const SystemCall& call) {
    const int flags = call.number == SYS_pipe2 ? call.integer(1) : 0;
    if ((flags & O_DIRECT) != 0) refuse_call("with O_DIRECT");
    if (has_unknown_flags(flags)) return -EINVAL;
    const auto buffer = std::make_shared<PipeBuffer>();
    int* const numbers = call.pointer<int>(0);
    numbers[0] = install(std::make_shared<PipeEnd>(buffer, O_RDONLY), flags);
    numbers[1] = install(std::make_shared<PipeEnd>(buffer, O_WRONLY), flags);
    return 0;
}

}  // namespace ww::threads
