// Exchanges bytes with a program through memory. tools/kits/go/ww/mailbox.go is the other side.
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "scenarios/adapters/transport/executable.hpp"
#include "scenarios/adapters/transport/transport.hpp"
#include "scenarios/adapters/transport/turns.hpp"

namespace whitewater::adapters {

#ifdef __x86_64__

namespace {

// The memory through which we and the program pass bytes. Before a side ends its turn, it points
// `data` and `size` at the bytes for the other side.
struct Mailbox {
    void (*end_of_turn)() = turns::end_of_turn;
    const std::uint8_t* data = nullptr;
    std::uint64_t size = 0;
};

// Returns what the kernel would put on the stack: arguments, environment, and auxiliary vector.
std::vector<std::uint64_t> initial_stack_for(const Executable& executable, const char* variable) {
    // The first word is argc. A null pointer ends the arguments, and another the environment. The
    // words point into `executable` and `variable`, so those must stay alive.
    std::vector<std::uint64_t> words{executable.arguments().size()};
    const auto add = [&](const char* text) {
        words.push_back(reinterpret_cast<std::uint64_t>(text));
    };
    for (const std::string& argument : executable.arguments()) add(argument.c_str());
    add(nullptr);
    add(variable);
    add("GOMAXPROCS=1");  // so Go idles while we run; of two values, the first wins
    for (char** inherited = environ; *inherited != nullptr; ++inherited) add(*inherited);
    add(nullptr);
    // The program gets our own values of these entries. AT_NULL ends the vector, so it comes last.
    constexpr std::uint64_t types[] = {AT_PAGESZ, AT_RANDOM, AT_SYSINFO_EHDR, AT_SECURE, AT_NULL};
    for (const std::uint64_t type : types) words.insert(words.end(), {type, ::getauxval(type)});
    return words;
}

// Returns false if a program should rather get its own memory. The heap of an ended program is
// freed only with the worker, so we stop once a program has used 512 MiB. And `ulimit -v` is meant
// to limit each process alone, not the sum of both.
bool has_memory_to_share() {
    constexpr long most_kib = 512 << 10;
    rusage of_ended{};
    rlimit limit{};
    return ::getrusage(RUSAGE_CHILDREN, &of_ended) == 0 && of_ended.ru_maxrss < most_kib &&
           ::getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur == RLIM_INFINITY;
}

class SharedMemory final : public Transport {
  public:
    explicit SharedMemory(const Executable& executable)
        : executable_(executable), variable_(mailbox_variable) {
        variable_ += "=" + std::to_string(reinterpret_cast<std::uintptr_t>(&mailbox_));
        turns::start_program(executable.entry(), initial_stack_for(executable, variable_.c_str()));
    }

    ~SharedMemory() override {
        if (!turns::status_of_program()) turns::end_program();
        executable_.unload();
    }

    bool write(ByteView bytes) override {
        unsent_.append_range(bytes);
        return true;
    }

    bool receive(Bytes& into) override {
        mailbox_.data = unsent_.data();
        mailbox_.size = unsent_.size();
        turns::continue_program();
        unsent_.clear();
        if (turns::status_of_program()) return false;
        into.insert(into.end(), mailbox_.data, mailbox_.data + mailbox_.size);
        return true;
    }

    bool wait_for_output() override { return true; }  // starting it has already waited for output
    int final_status() override { return *turns::status_of_program(); }

  private:
    const Executable& executable_;
    std::string variable_;
    Mailbox mailbox_;
    Bytes unsent_;
};

}  // namespace

std::unique_ptr<Transport> start_in_our_memory(const Executable& executable) {
    if (!turns::is_supported() || !has_memory_to_share() || !executable.load()) return nullptr;
    auto transport = std::make_unique<SharedMemory>(executable);
    if (turns::status_of_program()) return nullptr;
    const std::string& path = executable.arguments().front();
    ::prctl(PR_SET_NAME, path.c_str() + path.rfind('/') + 1);  // for ps and top
    return transport;
}

#else

std::unique_ptr<Transport> start_in_our_memory(const Executable&) {
    return nullptr;
}

#endif

}  // namespace whitewater::adapters
