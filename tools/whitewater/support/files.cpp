// Reads and writes whole files.
#include "tools/whitewater/support/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "scenarios/runner/verdict.hpp"
#include "tools/whitewater/support/output/file_writer.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

Diagnostic system_error_of(const std::string& name, const char* what) {
    return about(name, fmt::format("{}: {}", what, std::strerror(errno)));
}

}  // namespace

Result<Bytes> read_file(const std::string& name, std::uint64_t most) {
    std::FILE* file = std::fopen(name.c_str(), "rb");
    if (file == nullptr) return system_error_of(name, "cannot open the file");
    Bytes bytes;
    std::error_code unknown_size;  // of a pipe, for example
    const auto size = std::filesystem::file_size(name, unknown_size);
    if (!unknown_size) bytes.reserve(std::min<std::uint64_t>(size, most));
    std::uint8_t block[1 << 16];
    std::size_t got = 0;
    while (bytes.size() <= most && (got = std::fread(block, 1, sizeof block, file)) > 0)
        bytes.insert(bytes.end(), block, block + got);
    const bool failed = std::ferror(file) != 0;
    const Diagnostic why = failed ? system_error_of(name, "cannot read the file") : Diagnostic();
    std::fclose(file);
    if (failed) return why;
    return bytes;
}

bool write_file(const std::string& name, std::string_view contents) {
    FileWriter file(name);
    file.write(contents);
    const std::string problem = file.commit();
    if (!problem.empty()) print_unwritten(problem);
    return problem.empty();
}

void print_diagnostic(const Diagnostic& diagnostic) {
    const std::string text = to_text(diagnostic);
    const std::size_t end = text.find('\n') + 1;
    print_err_wrapped(text.substr(0, end));
    print_err_lines(text.substr(end));  // carets must stay below what they point at
}

int report_errors(const std::vector<Diagnostic>& diagnostics) {
    for (const Diagnostic& diagnostic : diagnostics) print_diagnostic(diagnostic);
    return scenarios::exit_code(scenarios::Verdict::usage);
}

}  // namespace whitewater::tools
