// The interface through which a library tells the user something while it works. No library
// prints, so its caller decides where the words go.
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <type_traits>

#include "sim/base/result.hpp"
#include "sim/base/text.hpp"

namespace whitewater::host {

// Formats a message, and escapes the control characters in its arguments. That includes newlines,
// so that no name from a file can look like another message.
template <class... Args>
std::string format_escaped(fmt::format_string<const Args&...> format, const Args&... args) {
    const auto escaped = []<class T>(const T& argument) -> decltype(auto) {
        if constexpr (std::is_convertible_v<const T&, std::string_view>)
            return printable(argument);
        else
            return argument;
    };
    // fmt 9 has no get(), and fmt 12 deprecates the conversion.
    if constexpr (requires { format.get(); })
        return fmt::format(fmt::runtime(format.get()), escaped(args)...);
    else
        return fmt::format(fmt::runtime(format), escaped(args)...);
}

class Notifier {
  public:
    virtual ~Notifier() = default;

    // Receives a remark on the work, such as "building @etcd", without a line break at its end.
    virtual void on_note(std::string_view text) = 0;
    // Receives a warning about a line of the user's input.
    virtual void on_warning(const Diagnostic& warning) = 0;
    // Receives the `build` script of a project, just before it runs.
    virtual void on_build(std::string_view script) = 0;
    // Receives what another program, such as a compiler, has printed. It is not escaped.
    virtual void on_output(std::string_view bytes) = 0;
    // Receives the reason why a file could not be written. The work goes on, but must not pass.
    virtual void on_lost_file(std::string_view problem) = 0;

    // Passes a formatted message to on_note().
    template <class... Args>
    void note(fmt::format_string<const Args&...> format, const Args&... args) {
        on_note(format_escaped<Args...>(format, args...));
    }
};

// Drops everything, so it suits only work that writes no file.
class SilentNotifier : public Notifier {
  public:
    void on_note(std::string_view /*text*/) override {}
    void on_warning(const Diagnostic& /*warning*/) override {}
    void on_build(std::string_view /*script*/) override {}
    void on_output(std::string_view /*bytes*/) override {}
    void on_lost_file(std::string_view /*problem*/) override {}
};

}  // namespace whitewater::host
