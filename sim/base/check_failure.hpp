// CheckFailure: the exception that a failed CHECK throws.
#pragma once

#include <source_location>
#include <stdexcept>
#include <string>

namespace whitewater {

// Reports a bug in our own code. kv::Cluster::step() catches it and ends the run with a finding.
class CheckFailure : public std::logic_error {
  public:
    CheckFailure(std::string file, int line, std::string sentence);
    CheckFailure(std::string file, int line, std::string sentence, std::string condition);

    // The source file of the check, relative to the project: "raft/core/log.cpp".
    const std::string& file() const { return file_; }
    int line() const { return line_; }
    // Says what is wrong, without the place. what() starts with the place: "raft/core/log.cpp:12:
    // ...".
    const std::string& sentence() const { return sentence_; }
    // The source text of the condition, which identifies the check. It may be empty.
    const std::string& condition() const { return condition_; }

  private:
    std::string file_;
    int line_;
    std::string sentence_;
    std::string condition_;
};

// Returns `file` (a __FILE__) relative to the project, so that messages don't depend on where the
// project was built. Returns the absolute path of a file outside the project unchanged.
std::string project_path(const char* file);

// Throws a CheckFailure. Headers that are installed call this, because CHECK would be a macro in
// the code of their users.
[[noreturn, gnu::cold]] void check_failed(
    const char* sentence, std::source_location caller = std::source_location::current());

}  // namespace whitewater
