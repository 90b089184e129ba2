// Runs `whitewater check` on texts, for the tests of what it reads.
#pragma once

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>
#include <string_view>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools {

inline CommandResult checked(const std::string& text, std::vector<std::string> options = {}) {
    options.insert(options.begin(), file_of("history", text));
    return result_of(check_command, options);
}

// Succeeds if the command has this exit code and printed all phrases, wherever it broke its lines.
inline ::testing::AssertionResult ends_with(const CommandResult& result, int code,
                                            std::initializer_list<std::string_view> phrases = {}) {
    std::string all;
    for (const char c : result.out + result.err)
        if (c != ' ' && c != '\n')
            all += c;
        else if (!all.ends_with(' '))
            all += ' ';
    if (result.code != code)
        return ::testing::AssertionFailure() << "exit code " << result.code << ": " << all;
    for (const std::string_view phrase : phrases)
        if (!all.contains(phrase))
            return ::testing::AssertionFailure() << "no '" << phrase << "' in: " << all;
    return ::testing::AssertionSuccess();
}

// Returns the call and the ok of one operation in EDN.
inline std::string edn_pair(const std::string& process, const std::string& f,
                            const std::string& asked, const std::string& answer) {
    const auto line = [&](const char* type, const std::string& value) {
        return fmt::format("{{:type :{}, :process {}, :f :{}, :value {}}}\n", type, process, f,
                           value);
    };
    return line("invoke", asked) + line("ok", answer);
}
inline std::string edn_write(const std::string& value) {
    return edn_pair("0", "write", value, value);
}
inline std::string edn_read(const std::string& value) {
    return edn_pair("1", "read", "nil", value);
}

// Returns a put of "1" and a get in JSON Lines. The arguments are more fields of the get's events.
inline std::string put_and_get(const std::string& of_call, const std::string& of_end) {
    return R"({"p":1,"e":"invoke","f":"put","k":"x","v":"1"})"
           "\n"
           R"({"p":1,"e":"ok"})"
           "\n"
           R"({"p":1,"e":"invoke","f":"get","k":"x")" +
           of_call + "}\n" + R"({"p":1,"e":"ok")" + of_end + "}\n";
}

}  // namespace whitewater::tools
