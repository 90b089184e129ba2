// Builds the message of a failed CHECK, which doesn't depend on the build's folder.
#include "sim/base/check_failure.hpp"

#include <fmt/format.h>

#include <string_view>
#include <utility>

#include "sim/base/check.hpp"

namespace whitewater {

namespace {

// Returns the project's root as the compiler saw it: this file's path without its known end.
constexpr std::string_view project_root() {
    constexpr std::string_view here = __FILE__;
    constexpr std::string_view within_project = "sim/base/check_failure.cpp";
    static_assert(here.ends_with(within_project));
    return here.substr(0, here.size() - within_project.size());
}

}  // namespace

CheckFailure::CheckFailure(std::string file, int line, std::string sentence)
    : CheckFailure(std::move(file), line, std::move(sentence), "") {}

CheckFailure::CheckFailure(std::string file, int line, std::string sentence, std::string condition)
    : std::logic_error(fmt::format("{}:{}: {}", file, line, sentence)),
      file_(std::move(file)),
      line_(line),
      sentence_(std::move(sentence)),
      condition_(std::move(condition)) {}

std::string project_path(const char* file) {
    std::string_view path = file;
    if (path.starts_with(project_root())) path.remove_prefix(project_root().size());
    // ccache may have made the path relative to the build's folder.
    while (path.starts_with("../")) path.remove_prefix(3);
    return std::string(path);
}

void check_failed(const char* file, int line, const char* condition) {
    throw CheckFailure(project_path(file), line, condition);
}

void check_failed(const char* sentence, std::source_location caller) {
    check_failed(caller.file_name(), static_cast<int>(caller.line()), sentence);
}

}  // namespace whitewater
