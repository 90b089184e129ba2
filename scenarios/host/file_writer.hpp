// Replaces a file in one step, so that nothing can leave half of it.
#pragma once

#include <sys/stat.h>

#include <csignal>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace whitewater::host {

// Removes the temporary files that killed processes have left in the folder and below it.
void remove_abandoned_files(const std::filesystem::path& folder);

// Holds back the signals that end a program. Those that arrived take effect when this object is
// destroyed.
class HeldSignals {
  public:
    HeldSignals();
    ~HeldSignals();
    HeldSignals(const HeldSignals&) = delete;
    HeldSignals& operator=(const HeldSignals&) = delete;

    // Returns whether a signal has arrived that will end the program. Then clean up soon. Signals
    // that the program handles itself don't count.
    bool will_end_program() const;

  private:
    sigset_t before_{};
};

// Writes to a temporary file in the same folder. commit() puts it in the place of the old file. So
// a full disk, a crash, or Ctrl-C leaves the old contents or the new ones. The new file gets the
// permissions of the old one, and links still lead to it.
//
// Devices, pipes, and names such as /dev/stdout can't be replaced. They are written directly.
class FileWriter {
  public:
    explicit FileWriter(std::string name);
    // Deletes the temporary file unless commit() has used it.
    ~FileWriter() { discard(); }
    FileWriter(const FileWriter&) = delete;
    FileWriter& operator=(const FileWriter&) = delete;

    // Does nothing after an error, which commit() will report.
    void write(std::string_view text);
    // Completes the file. Returns an empty string, or what went wrong: "cannot write run.trace: No
    // space left on device". Call it once, after the last write().
    std::string commit();

    std::size_t bytes() const { return bytes_; }

  private:
    void open();
    void open_temporary(const struct stat* old);
    void replace();
    void close();
    void discard();
    void fail(std::string_view where = "");
    bool is_ended();

    std::string name_;
    std::string target_;     // the file behind the links
    std::string temporary_;  // empty if there is none
    int descriptor_ = -1;
    std::string problem_;  // the first one
    std::size_t bytes_ = 0;
    std::optional<HeldSignals> signals_;  // while there is a temporary file
};

// Follows links and returns the final path. The file need not exist.
std::filesystem::path end_of_links(std::filesystem::path path);

// Returns the number of the open file that a name such as /dev/stdout or /dev/fd/3 stands for, or
// -1 for other names.
int descriptor_named(std::filesystem::path path);

}  // namespace whitewater::host
