// Loads a Go adapter into the memory of this process, as execve() would into a new one.
#pragma once

#include <elf.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::tools {

// The variable of the environment with the address of the mailbox (shared_memory.cpp). A program
// whose file has this name knows that layout, so another layout needs another name.
inline constexpr std::string_view mailbox_variable = "WHITEWATER_MAILBOX_1";

// Returns the words of a command. Returns none if a shell would do more than remove single quotes.
std::vector<std::string> plain_words_of(std::string_view command);

class Executable {
  public:
    // Returns null unless the command is a path and plain arguments, and that file is a program for
    // x86-64 that knows the mailbox and has no C library.
    static std::unique_ptr<Executable> named_by(const std::string& command);
    ~Executable();
    Executable(const Executable&) = delete;

    // Maps the file. Returns false if its addresses are in use.
    bool load() const;
    // REQUIRES: it is loaded, and its program has ended.
    void unload() const;
    std::uint64_t entry() const { return entry_; }
    const std::vector<std::string>& arguments() const { return arguments_; }

  private:
    explicit Executable(std::vector<std::string> arguments);
    bool read_segments();
    bool mentions_mailbox(const Elf64_Phdr& segment) const;
    bool load(const Elf64_Phdr& segment) const;

    std::vector<std::string> arguments_;
    int file_;  // stays open, because a new build may take its name during a campaign
    std::uint64_t entry_ = 0;
    std::vector<Elf64_Phdr> segments_;
};

}  // namespace whitewater::tools
