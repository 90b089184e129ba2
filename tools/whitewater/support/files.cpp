// Reads and writes whole files.
#include "tools/whitewater/support/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>
#include <system_error>

#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/support/output/file_writer.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

Result<Bytes> read_file(const std::string& name, std::uint64_t most) {
    const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(name.c_str(), "rb"),
                                                               std::fclose);
    if (file == nullptr)
        return about(name, fmt::format("cannot open the file: {}", std::strerror(errno)));
    Bytes bytes;
    std::error_code unknown_size;  // of a pipe, for example
    const auto size = std::filesystem::file_size(name, unknown_size);
    if (!unknown_size) bytes.reserve(std::min<std::uint64_t>(size, most));
    std::uint8_t block[1 << 16];
    std::size_t got = 0;
    while (bytes.size() <= most && (got = std::fread(block, 1, sizeof block, file.get())) > 0)
        bytes.insert(bytes.end(), block, block + got);
    if (std::ferror(file.get()) == 0) return bytes;
    return about(name, fmt::format("cannot read the file: {}", std::strerror(errno)));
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
