// Reads the adapter's own table of symbols, which also has the functions that it doesn't export.
#include <elf.h>
#include <unwind.h>

#include <map>
#include <string_view>
#include <whitewater/stacks.hpp>

namespace ww::internal {

namespace {

// Returns the mangled name of the function at an address, or null. It searches the ELF symbol table
// of the adapter's file, because dladdr() knows only exported functions.
const char* symbol_at(Elf64_Addr address) {
    static const OwnFile file = map_own_file();
    const char* const program = file.bytes;
    if (program == nullptr) return nullptr;
    const auto& header = *reinterpret_cast<const Elf64_Ehdr*>(program);
    const auto* const sections = reinterpret_cast<const Elf64_Shdr*>(program + header.e_shoff);
    for (const Elf64_Shdr* table = sections; table != sections + header.e_shnum; ++table) {
        if (table->sh_type != SHT_SYMTAB) continue;
        const auto* const first = reinterpret_cast<const Elf64_Sym*>(program + table->sh_offset);
        const std::size_t count = table->sh_size / sizeof(Elf64_Sym);
        for (const Elf64_Sym* symbol = first; symbol != first + count; ++symbol) {
            // For an address before the symbol, this wraps around to a huge number.
            const Elf64_Addr offset_in_symbol = address - file.loaded_at - symbol->st_value;
            // `sh_link` is the number of the section that holds the symbols' names.
            if (offset_in_symbol < symbol->st_size)
                return program + sections[table->sh_link].sh_offset + symbol->st_name;
        }
    }
    return nullptr;
}

// Turns "void a::b<int>(int) const" into "a::b", and a lambda into its function and "{lambda#1}".
std::string plain_name(const std::string& signature) {
    std::string name;
    int depth = 0;  // of brackets, whose contents are dropped
    for (const char c : signature.substr(0, signature.find(" ["))) {  // such as " [clone .cold]"
        // The rest of an operator's name may have spaces and single brackets.
        if (name.size() >= 10 && name.compare(name.size() - 10, 10, "::operator") == 0) break;
        if (c == '(' || c == '<') ++depth;
        if (depth == 0) name += c;
        if (depth > 0 && (c == ')' || c == '>')) --depth;
    }
    constexpr std::string_view qualifier = " const";
    for (std::size_t position = 0; (position = name.find(qualifier)) != std::string::npos;)
        name.erase(position, qualifier.size());
    name.erase(0, name.rfind(' ') + 1);                         // the result of a template
    return name.substr(name.compare(0, 2, "::") == 0 ? 2 : 0);  // an anonymous namespace
}

// Returns the plain name of the function at an address, or an empty string. Each stall asks, and a
// large library has many symbols, so this remembers its answers.
const std::string& name_at(Elf64_Addr address) {
    static auto* const names = new std::map<Elf64_Addr, std::string>;
    const auto [known, is_new] = names->try_emplace(address);
    if (const char* const symbol = is_new ? symbol_at(address) : nullptr)
        known->second = plain_name(demangled(symbol));
    return known->second;
}

// Returns true if the function belongs to the library under test, so that it helps in a report.
bool tells_place(const std::string& name) {
    for (const char* beginning :
         {"ww::", "std::", "asio::", "boost::", "_", "pthread_", "clock_gettime", "gettimeofday"})
        if (name.rfind(beginning, 0) == 0) return false;
    return !name.empty();
}

}  // namespace

// Walks up the caller's stack with the unwinder, and keeps the names of the library's own
// functions.
Stack functions_on_stack(std::size_t most) {
    struct Walk {
        std::size_t most;
        Stack names;
    } walk{most, {}};
    const auto visit = [](_Unwind_Context* frame, void* argument) {
        Walk& progress = *static_cast<Walk*>(argument);
        int is_exact = 0;  // otherwise, it is the address after a call
        const Elf64_Addr address = _Unwind_GetIPInfo(frame, &is_exact);
        // A call may be its function's last instruction, so step back into the call.
        const std::string& name = name_at(address - (is_exact != 0 ? 0 : 1));
        if (tells_place(name)) progress.names.push_back(name);
        // _URC_NO_REASON tells the unwinder to go on with the next frame.
        return progress.names.size() < progress.most ? _URC_NO_REASON : _URC_END_OF_STACK;
    };
    _Unwind_Backtrace(visit, &walk);
    return walk.names;
}

// Walks up the stack to the frame in which libstdc++ calls a thread's function, and takes the name
// of the lambda from that frame's template arguments. Its symbol holds a text such as
// "std::thread::_Invoker<std::tuple<Raft::start()::{lambda()#1}".
std::string inlined_function_of_thread() {
    const auto visit = [](_Unwind_Context* frame, void* result) {
        // The frame has the address after a call, which may already lie in the next function.
        const char* const symbol = symbol_at(_Unwind_GetIP(frame) - 1);
        const std::string signature = symbol == nullptr ? "" : demangled(symbol);
        const std::string opening = "std::thread::_Invoker<std::tuple<";
        const std::size_t invoker = signature.find(opening);
        if (invoker == std::string::npos) return _URC_NO_REASON;
        const std::string arguments = signature.substr(invoker + opening.size());
        const std::size_t end_of_lambda = arguments.find('}');
        if (end_of_lambda == std::string::npos) return _URC_NO_REASON;  // not a lambda
        *static_cast<std::string*>(result) = plain_name(arguments.substr(0, end_of_lambda + 1));
        return _URC_END_OF_STACK;
    };
    std::string name;
    _Unwind_Backtrace(visit, &name);
    return name;
}

}  // namespace ww::internal
