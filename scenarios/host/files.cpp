// Reads and writes whole files.
#include "scenarios/host/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>

#include "scenarios/host/file_writer.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::host {

std::uint64_t known_size_of(const std::string& name) {
    std::error_code is_unknown;
    const std::uintmax_t size = std::filesystem::file_size(name, is_unknown);
    return is_unknown ? 0 : size;
}

Result<void> read_blocks(std::FILE* file, const std::string& name, std::uint64_t most,
                         Bytes& bytes) {
    if (file == nullptr)
        return about(name, fmt::format("cannot open the file: {}", std::strerror(errno)));
    std::array<std::uint8_t, 1 << 16> block;
    std::size_t count = 0;
    while (bytes.size() <= most && (count = std::fread(block.data(), 1, block.size(), file)) > 0)
        bytes.insert(bytes.end(), block.data(), block.data() + count);
    if (std::ferror(file) == 0) return {};
    return about(name, fmt::format("cannot read the file: {}", std::strerror(errno)));
}

Result<Bytes> read_file(const std::string& name, std::uint64_t most) {
    Bytes bytes;
    bytes.reserve(std::min(known_size_of(name), most));
    const OpenFile file(std::fopen(name.c_str(), "rb"), std::fclose);
    if (const auto done = read_blocks(file.get(), name, most, bytes); !done) return done.errors();
    return bytes;
}

bool write_file(const std::string& name, std::string_view contents) {
    FileWriter file(name);
    file.write(contents);
    const std::string problem = file.commit();
    if (!problem.empty()) tools::print_unwritten(problem);
    return problem.empty();
}

void print_diagnostic(const Diagnostic& diagnostic) {
    const std::string text = to_text(diagnostic);
    const std::size_t end = text.find('\n') + 1;
    tools::print_err_wrapped(text.substr(0, end));
    tools::print_err_lines(text.substr(end));  // carets must stay below what they point at
}

int report_errors(const std::vector<Diagnostic>& diagnostics) {
    for (const Diagnostic& diagnostic : diagnostics) print_diagnostic(diagnostic);
    return scenarios::exit_code(scenarios::Verdict::usage);
}

}  // namespace whitewater::host
