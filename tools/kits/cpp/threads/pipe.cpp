// Reads and writes frames with calls that aren't trapped.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <threads/kernel.hpp>
#include <threads/pipe.hpp>

namespace ww::threads {

namespace {

constexpr std::size_t room_for_output = 1 << 28;

long input = -1, output = -1;
char* unsent = nullptr;
std::size_t unsent_size = 0;
std::array<char, 1 << 16> received{};
std::string_view unread;

void append(const void* bytes, std::size_t size) {
    if (size > room_for_output - unsent_size) {
        unsent_size = 0;
        exit_program("the actions of one event have more than 256 MiB");
    }
    if (size > 0) std::memcpy(unsent + unsent_size, bytes, size);
    unsent_size += size;
}

void write_all(long descriptor, std::string_view bytes) {
    while (!bytes.empty()) {
        const long written = call_kernel(
            {SYS_write, {descriptor, as_argument(bytes.data()), static_cast<long>(bytes.size())}});
        if (written < 0) return;
        bytes.remove_prefix(static_cast<std::size_t>(written));
    }
}

void flush() {
    write_all(output, {unsent, unsent_size});
    unsent_size = 0;
}

void read_exactly(void* bytes, std::size_t size) {
    for (auto* next = static_cast<char*>(bytes); size > 0;) {
        if (unread.empty()) {
            const long count =
                call_kernel({SYS_read, {input, as_argument(received.data()), received.size()}});
            if (count <= 0) exit_program();
            unread = {received.data(), static_cast<std::size_t>(count)};
        }
        const std::size_t count = unread.copy(next, size);
        unread.remove_prefix(count);
        next += count;
        size -= count;
    }
}

// Returns memory that isn't part of the server's heap. The kernel provides the pages that are used.
char* reserve_addresses(std::size_t size) {
    const long address = call_kernel({SYS_mmap,
                                      {0, static_cast<long>(size), PROT_READ | PROT_WRITE,
                                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0}});
    if (address < 0) exit_program("the kit can't reserve addresses for its frames");
    return reinterpret_cast<char*>(address);
}

}  // namespace

void open_pipe() {
    constexpr long first_free = 400;  // above the server's real files, and below simulated ones
    input = call_kernel({SYS_fcntl, {STDIN_FILENO, F_DUPFD, first_free}});
    output = call_kernel({SYS_fcntl, {STDOUT_FILENO, F_DUPFD, first_free}});
    const long nothing = call_kernel({SYS_open, {as_argument("/dev/null"), O_RDWR}});
    for (const long standard_stream : {STDIN_FILENO, STDOUT_FILENO})
        call_kernel({SYS_dup2, {nothing, standard_stream}});
    unsent = reserve_addresses(room_for_output);
}

FrameReader::FrameReader() {
    flush();
    std::uint32_t size = 0;
    read_exactly(&size, sizeof size);
    char first = 0;
    if (size > 0) read_exactly(&first, 1);
    size = std::max<std::uint32_t>(size, 1);
    // The frame that boots a server names the real folder, whose path has another length in each
    // run. On the heap, it would shift the addresses of all later objects.
    if (first != 'B') room_.resize(size);
    char* const start = first == 'B' ? reserve_addresses(size) : room_.data();
    *start = first;
    read_exactly(start + 1, size - 1);
    bytes_ = {start, size};
}

std::uint64_t FrameReader::number() {
    std::uint64_t number = 0;
    if (bytes_.size() - position_ < sizeof number) return 0;
    std::memcpy(&number, &bytes_[position_], sizeof number);
    position_ += sizeof number;
    return number;
}

ww_bytes FrameReader::bytes() {
    const std::size_t claimed = number();
    const ww_bytes found{bytes_.data() + position_, std::min(claimed, bytes_.size() - position_)};
    position_ += found.size;
    return found;
}

FrameWriter::FrameWriter(char letter) : beginning_(unsent_size) {
    const std::uint32_t size = 0;
    append(&size, sizeof size);
    append(&letter, 1);
}

FrameWriter::~FrameWriter() {
    const auto size = static_cast<std::uint32_t>(unsent_size - beginning_ - sizeof(std::uint32_t));
    std::memcpy(unsent + beginning_, &size, sizeof size);
}

FrameWriter& FrameWriter::operator<<(std::uint64_t number) {
    append(&number, sizeof number);
    return *this;
}

FrameWriter& FrameWriter::operator<<(ww_bytes bytes) {
    *this << bytes.size;
    append(bytes.data, bytes.size);
    return *this;
}

void exit_program(std::string_view message) {
    flush();
    write_all(STDERR_FILENO, message);
    if (!message.empty()) write_all(STDERR_FILENO, "\n");
    for (;;) call_kernel({SYS_exit_group, {message.empty() ? 0 : 2}});
}

}  // namespace ww::threads
