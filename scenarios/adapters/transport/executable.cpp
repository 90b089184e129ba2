// Reads and maps the segments of a static ELF file.
#include "scenarios/adapters/transport/executable.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace whitewater::adapters {

namespace {

constexpr std::uint64_t page_bytes = 4096;

template <class Struct>
bool read_struct(int file, std::uint64_t offset, Struct& into) {
    return ::pread(file, &into, sizeof into, static_cast<off_t>(offset)) == sizeof into;
}

char* first_page_of(const Elf64_Phdr& segment) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the file chooses the address
    return reinterpret_cast<char*>(segment.p_vaddr - segment.p_vaddr % page_bytes);
}

int protection_of(const Elf64_Phdr& segment) {
    return PROT_READ | ((segment.p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
           ((segment.p_flags & PF_X) != 0 ? PROT_EXEC : 0);
}

}  // namespace

// Splits a command into words, as a shell would. It understands only spaces and single quotes, and
// returns no words for anything that needs a real shell, such as a variable or a redirection.
std::vector<std::string> split_simple_command(std::string_view command) {
    constexpr std::string_view for_the_shell = "\t\n\"\\$`&|;<>()*?[]{}#~!";
    std::vector<std::string> words;
    bool is_quoted = false;
    bool is_in_word = false;
    for (const char c : command) {
        if (c == ' ' && !is_quoted) {
            is_in_word = false;
            continue;
        }
        if (!std::exchange(is_in_word, true)) words.emplace_back();
        // In "A=1 ./server", the first word sets a variable. Later words may contain "=".
        const bool is_assignment = c == '=' && words.size() == 1;
        if (!is_quoted && (is_assignment || for_the_shell.contains(c))) return {};
        if (c == '\'')
            is_quoted = !is_quoted;
        else
            words.back() += c;
    }
    if (is_quoted) return {};
    return words;
}

std::unique_ptr<Executable> Executable::named_by(const std::string& command) {
    std::vector<std::string> words = split_simple_command(command);
    if (words.empty() || !words.front().contains('/')) return nullptr;
    std::unique_ptr<Executable> executable(new Executable(std::move(words)));
    if (!executable->read_segments()) return nullptr;
    for (const Elf64_Phdr& segment : executable->segments_)
        if (segment.p_flags == PF_R && executable->mentions_mailbox(segment)) return executable;
    return nullptr;
}

Executable::Executable(std::vector<std::string> arguments)
    : arguments_(std::move(arguments)),
      file_(::open(arguments_.front().c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)) {}

Executable::~Executable() {
    if (file_ >= 0) ::close(file_);
}

// Collects the segments to load, and returns false if the file is unsuitable. Thread-local storage
// indicates a C library, and a second one in our memory would corrupt our heap.
bool Executable::read_segments() {
    Elf64_Ehdr header{};
    // We neither relocate nor link, so the program must have fixed addresses (ET_EXEC), and must
    // not ask for a dynamic linker (PT_INTERP).
    if (!read_struct(file_, 0, header) || std::memcmp(header.e_ident, ELFMAG, SELFMAG) != 0 ||
        header.e_type != ET_EXEC || header.e_machine != EM_X86_64)
        return false;
    entry_ = header.e_entry;
    const auto size = static_cast<std::uint64_t>(::lseek(file_, 0, SEEK_END));
    for (std::size_t i = 0; i < header.e_phnum; ++i) {
        Elf64_Phdr segment{};
        // The segment must lie within the file. Subtracting avoids an overflow of offset plus size.
        if (!read_struct(file_, header.e_phoff + i * sizeof segment, segment) ||
            segment.p_type == PT_INTERP || segment.p_type == PT_TLS || segment.p_offset > size ||
            segment.p_filesz > size - segment.p_offset)
            return false;
        if (segment.p_type == PT_LOAD) segments_.push_back(segment);
    }
    return true;
}

bool Executable::mentions_mailbox(const Elf64_Phdr& segment) const {
    std::string bytes(static_cast<std::size_t>(segment.p_filesz), '\0');
    return ::pread(file_, bytes.data(), bytes.size(), static_cast<off_t>(segment.p_offset)) > 0 &&
           bytes.contains(mailbox_variable);
}

bool Executable::load() const {
    return std::ranges::all_of(segments_,
                               [this](const Elf64_Phdr& segment) { return load(segment); });
}

void Executable::unload() const {
    for (const Elf64_Phdr& segment : segments_)
        ::munmap(first_page_of(segment), segment.p_vaddr % page_bytes + segment.p_memsz);
}

// Maps the segment's part of the file, and zeros for the rest of the segment.
bool Executable::load(const Elf64_Phdr& segment) const {
    const std::uint64_t padding = segment.p_vaddr % page_bytes;
    const std::uint64_t stored = padding + segment.p_filesz;
    char* const begin = first_page_of(segment);
    const int protection = protection_of(segment);
    if (::mmap(begin, std::max(stored, padding + segment.p_memsz), protection,
               MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0) != begin ||
        ::mmap(begin, stored, protection, MAP_PRIVATE | MAP_FIXED, file_,
               static_cast<off_t>(segment.p_offset - padding)) != begin)
        return false;
    if ((protection & PROT_WRITE) != 0)
        std::memset(begin + stored, 0, (page_bytes - stored % page_bytes) % page_bytes);
    return true;
}

}  // namespace whitewater::adapters
