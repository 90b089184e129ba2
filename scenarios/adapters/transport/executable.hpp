// Loads a Go adapter into the memory of this process, as execve() would into a new one.
#pragma once

#include <elf.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::adapters {

// The environment variable that tells a program the address of the Mailbox (shared_memory.cpp). We
// assume that an executable which contains this string knows the Mailbox's layout. So change the
// name whenever the layout changes.
inline constexpr std::string_view mailbox_variable = "WHITEWATER_MAILBOX_1";

// Splits a command into words. Returns an empty list if a shell would do more than remove single
// quotes.
std::vector<std::string> split_simple_command(std::string_view command);

class Executable {
  public:
    // Opens the command's executable. Returns null unless the command is a path with plain
    // arguments, and that file is a static program for x86-64 that contains `mailbox_variable` and
    // has no C library.
    static std::unique_ptr<Executable> named_by(const std::string& command);
    ~Executable();
    Executable(const Executable&) = delete;

    // Maps the file. Returns false if its addresses are in use.
    bool load() const;
    // Unmaps the file. REQUIRES: it is loaded, and its program has ended.
    void unload() const;
    std::uint64_t entry() const { return entry_; }
    const std::vector<std::string>& arguments() const { return arguments_; }

  private:
    explicit Executable(std::vector<std::string> arguments);
    bool read_segments();
    bool mentions_mailbox(const Elf64_Phdr& segment) const;
    bool load(const Elf64_Phdr& segment) const;

    std::vector<std::string> arguments_;
    int file_;  // kept open, because a rebuild may replace the file during a campaign
    std::uint64_t entry_ = 0;
    std::vector<Elf64_Phdr> segments_;
};

}  // namespace whitewater::adapters
