// Escapes text, and remembers what could not be written.
#include "tools/whitewater/support/output/print.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>

#include "scenarios/host/files.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/verdict/exit_code.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

// The output that was lost so far.
struct Losses {
    int out = 0;  // the first errno of standard output
    int err = 0;
    bool file = false;
    bool has_stopped_command = false;  // a closed pipe has set is_interrupted(), and no signal
};
Losses losses;

// Programs read standard output, so it must not get other text.
bool has_data = false;

// Keeps the first errno of a stream. If its reader has gone, the command stops as after Ctrl-C.
void note_error(int& error) {
    if (error != 0) return;
    error = errno != 0 ? errno : EIO;
    if (error == EPIPE && host::request_stop()) losses.has_stopped_command = true;
}

void write(std::FILE* to, std::string_view text, int& error) {
    errno = 0;
    if (std::fwrite(text.data(), 1, text.size(), to) != text.size()) note_error(error);
}

// Returns true if all characters are ASCII and harmless, as nearly always.
bool is_plain(std::string_view text) {
    return std::ranges::all_of(
        text, [](char c) { return (c >= ' ' && c < '\x7F') || c == '\n' || c == '\t'; });
}

// The colors come last, so they are the only escape codes in the output.
void write_escaped(std::FILE* to, std::string_view text, std::size_t width, int& error) {
    const auto decorate = has_colors(fileno(to)) ? highlighted : nullptr;
    if (width == 0 && decorate == nullptr && is_plain(text)) return write(to, text, error);
    write(to, wrapped_lines(printable_lines(text), width, 2, decorate), error);
}

class Console final : public host::Notifier {
  public:
    void on_note(std::string_view text) override { print_err_wrapped(fmt::format("{}\n", text)); }
    void on_warning(const Diagnostic& warning) override { print_diagnostic(warning); }
    void on_build(std::string_view script) override {
        print_err_lines(fmt::format("{}\n", script));
    }
    void on_output(std::string_view bytes) override { print_err_bytes(bytes); }
    void on_lost_file(std::string_view problem) override { print_unwritten(problem); }
};

}  // namespace

void print_lines(std::string_view text) {
    write_escaped(stdout, text, 0, losses.out);
}

void print_err_lines(std::string_view text) {
    write_escaped(stderr, text, 0, losses.err);
}

void print_wrapped(std::string_view text) {
    write_escaped(stdout, text, terminal_width(STDOUT_FILENO), losses.out);
}

void print_err_wrapped(std::string_view text) {
    write_escaped(stderr, text, terminal_width(STDERR_FILENO), losses.err);
}

void print_json_lines(std::string_view lines) {
    if (is_plain(lines)) return print_bytes(lines);
    std::string text;
    while (!lines.empty()) {
        const std::string_view character =
            lines.substr(0, std::max<std::size_t>(1, character_size(lines)));
        const bool is_harmless = character == "\n" || !controls_terminal(character);
        text +=
            is_harmless ? std::string(character) : fmt::format("\\u{:04x}", code_point(character));
        lines.remove_prefix(character.size());
    }
    print_bytes(text);
}

void print_bytes(std::string_view bytes) {
    has_data = true;
    write(stdout, bytes, losses.out);
}

void print_err_bytes(std::string_view bytes) {
    write(stderr, bytes, losses.err);
}

void flush_output() {
    errno = 0;
    // The start of a worker flushes, too, and ignores the result.
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) note_error(losses.out);
}

void print_unwritten(std::string_view problem) {
    losses.file = true;
    print_err("whitewater: {}\n", problem);
}

bool write_output(const std::string& name, std::string_view contents) {
    return host::write_or_notify(name, contents, console());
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

host::Notifier& console() {
    static Console notifier;
    return notifier;
}

void prepare_output() {
    // Otherwise, the first file that is opened would become standard output.
    for (int standard = 0; standard <= 2; ++standard)
        if (::fcntl(standard, F_GETFD) < 0)
            ::open("/dev/null", standard == STDIN_FILENO ? O_WRONLY : O_RDONLY);
    // A write beyond the limit on the size of files then fails, as on a full disk.
    std::signal(SIGXFSZ, SIG_IGN);
}

int final_exit_code(int code) {
    using scenarios::OutputFate;
    flush_output();
    OutputFate output = OutputFate::complete;
    if (losses.out != 0 || losses.err != 0 || losses.file) output = OutputFate::lost;
    if (losses.has_stopped_command) output = OutputFate::abandoned;
    code = exit_code_of_command(code, output);
    const bool has_only_lost_output = code == scenarios::output_failed;
    // If the reader has gone, as in `whitewater run ... | head`, it has seen enough of a failure.
    if (losses.out != 0 && (losses.out != EPIPE || has_only_lost_output))
        print_err("whitewater: cannot write to standard output: {}\n", std::strerror(losses.out));
    if (losses.err != 0 && losses.out == 0 && has_only_lost_output && !has_data) {
        print_out("whitewater: cannot write to standard error: {}\n", std::strerror(losses.err));
        flush_output();
    }
    losses = {};
    has_data = false;
    return code;
}

}  // namespace whitewater::tools
