// Walks the stack in a signal handler, and looks its addresses up in ELF files.
#include "scenarios/workers/stack.hpp"

#include <cxxabi.h>
#include <dlfcn.h>
#include <execinfo.h>
#include <fmt/format.h>
#include <link.h>

#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <span>

#include "scenarios/verdict/findings/crash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::workers {

namespace {

// The index of the frame that crashed. note_stack(), the signal handler, and its trampoline come
// before it.
constexpr std::size_t interrupted_frame = 3;

CrashStack* noted_stack = nullptr;
bool keeps_own_frames = false;
constexpr std::string_view own_file = "/proc/self/exe";

// Copies the stack to `noted_stack`, from the frame with the index `top` on. It leaves out
// Whitewater's own frames, because the crash's ID should name a function of the Raft. A frame is
// stored as a file and an offset, which the main process turns into a name.
[[gnu::noinline]] void note_stack(std::size_t top) {
    std::array<void*, CrashStack::most_frames> addresses{};
    const auto count =
        static_cast<std::size_t>(::backtrace(addresses.data(), CrashStack::most_frames));
    Dl_info own_program{};
    ::dladdr(&noted_stack, &own_program);  // any address in Whitewater itself will do
    noted_stack->size = 0;
    for (std::size_t i = top; i < count; ++i) {
        // All frames but the top one hold return addresses, which may lie just past their function.
        // So look up the byte before.
        const char* code = static_cast<const char*>(addresses[i]) - (i > top ? 1 : 0);
        Dl_info object{};
        if (::dladdr(code, &object) == 0) continue;
        const bool is_own = object.dli_fbase == own_program.dli_fbase;
        if (is_own && !keeps_own_frames) continue;
        CrashStack::Frame frame{};
        // The last byte stays 0, and ends a path that is too long.
        (is_own ? own_file : object.dli_fname).copy(frame.file.data(), frame.file.size() - 1);
        frame.offset = static_cast<std::uintptr_t>(code - static_cast<char*>(object.dli_fbase));
        noted_stack->frames[noted_stack->size++] = frame;
    }
}

void on_fatal_signal(int signal) {
    note_stack(interrupted_frame);
    std::raise(signal);  // the default action is back, so this ends the process
}

template <class Struct>
Struct read_at(std::ifstream& file, std::uint64_t offset) {
    Struct value{};
    if (static_cast<std::uint64_t>(file.tellg()) != offset)
        file.seekg(static_cast<std::streamoff>(offset));
    file.read(reinterpret_cast<char*>(&value), sizeof value);
    return value;
}

// Returns the symbol of the function at this offset, or "". Unlike dladdr(), it knows static ones.
std::string symbol_in(const char* path, std::uintptr_t offset) {
    std::ifstream file(path, std::ios::binary);
    const auto header = read_at<ElfW(Ehdr)>(file, 0);
    const auto section = [&](std::size_t index) {
        return read_at<ElfW(Shdr)>(file, header.e_shoff + index * sizeof(ElfW(Shdr)));
    };
    for (std::size_t i = 0; i < header.e_shnum; ++i) {
        const auto table = section(i);
        // A stripped file has only SHT_DYNSYM, with its exported functions.
        if (table.sh_type != SHT_SYMTAB && table.sh_type != SHT_DYNSYM) continue;
        for (std::uint64_t position = 0; position < table.sh_size && file;
             position += sizeof(ElfW(Sym))) {
            const auto symbol = read_at<ElfW(Sym)>(file, table.sh_offset + position);
            const bool is_function = ELF64_ST_TYPE(symbol.st_info) == STT_FUNC;
            const bool contains_offset =
                offset >= symbol.st_value && offset < symbol.st_value + symbol.st_size;
            if (!is_function || !contains_offset) continue;
            std::string name;
            const auto names = section(table.sh_link);  // the strings of this table of symbols
            file.seekg(static_cast<std::streamoff>(names.sh_offset + symbol.st_name));
            std::getline(file, name, '\0');
            return name;
        }
    }
    return {};
}

// The shrinker asks for the same few, and a test program has many symbols.
const std::string& own_symbol(std::uintptr_t offset) {
    static std::map<std::uintptr_t, std::string> symbols;
    if (!symbols.contains(offset)) symbols[offset] = symbol_in(own_file.data(), offset);
    return symbols[offset];
}

// Returns the demangled name of a function, without what changes from build to build: a suffix such
// as ".cold", and Rust's hash.
std::string function_of(std::string symbol) {
    constexpr std::size_t hash_length = 20;  // "17h", 16 hexadecimal digits, and the closing "E"
    const std::size_t hash = symbol.rfind("17h");
    if (hash != std::string::npos && symbol.size() == hash + hash_length)
        symbol.replace(hash, hash_length, "E");
    symbol = symbol.substr(0, symbol.find('.'));
    if (!symbol.starts_with("_Z")) return symbol;
    const std::unique_ptr<char, void (*)(void*)> demangled(
        abi::__cxa_demangle(symbol.c_str(), nullptr, nullptr, nullptr), std::free);
    return demangled == nullptr ? symbol : scenarios::function_in(demangled.get());
}

// In Rust's newer mangling, the first crate follows its hash: "_RNvNtCsgEmfK2I1SDS_3std7process".
bool is_of_standard_library(std::string_view symbol) {
    if (symbol.starts_with("_R"))
        return starts_with_any(symbol.substr(symbol.find('_', symbol.find("Cs")) + 1),
                               {"3std", "4core", "5alloc", "7___rustc"});
    return starts_with_any(symbol,
                           {"_ZSt", "_ZNSt", "_ZNKSt", "_ZN9__gnu_cxx", "_ZN3std", "_ZN4core"});
}

}  // namespace

void include_own_frames() {
    keeps_own_frames = true;
}

void prepare_stack_walks() {
    void* top = nullptr;
    ::backtrace(&top, 1);
}

// Installs a handler for each fatal signal that has no handler yet. The handler runs only once,
// and on a stack of its own, so that it also works after a stack overflow.
void note_stack_at_crash(CrashStack& stack) {
    static std::array<char, 65'536> handler_memory;
    noted_stack = &stack;
    std::atexit([] { note_stack(0); });
    stack_t handler_stack{};
    handler_stack.ss_sp = handler_memory.data();
    handler_stack.ss_size = handler_memory.size();
    ::sigaltstack(&handler_stack, nullptr);
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT}) {
        struct sigaction action{};
        if (::sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) continue;
        action.sa_handler = on_fatal_signal;
        action.sa_flags = static_cast<int>(SA_ONSTACK | SA_RESETHAND);
        ::sigaction(signal, &action, nullptr);
    }
}

// Names the functions in which a worker has crashed, from the top. It skips the language's runtime,
// and stops after the function that is to blame and its caller, because naming a frame is slow.
std::vector<std::string> top_frames(const CrashStack& stack) {
    std::vector<std::string> frames;
    int own_functions = 0;
    for (const auto& [path, offset] : std::span(stack.frames).first(stack.size)) {
        const std::string file = std::filesystem::path(path.data()).filename();
        if (starts_with_any(file, {"libc.", "libm.", "libpthread.", "libstdc++.", "libc++",
                                   "libgcc_s.", "ld-", "linux-vdso."}))
            continue;
        const bool is_own = path.data() == own_file;
        const std::string symbol = is_own ? own_symbol(offset) : symbol_in(path.data(), offset);
        if (is_of_standard_library(symbol) ||
            (is_own && symbol.substr(0, 20).contains("10whitewater")))
            continue;
        frames.push_back(symbol.empty() ? fmt::format("{}+{:#x}", file, offset)
                                        : function_of(symbol));
        if (!scenarios::is_helper(frames.back()) && ++own_functions == 2) break;
    }
    return frames;
}

}  // namespace whitewater::workers
