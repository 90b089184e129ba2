// Reports an exception or another crash as a finding. Only the kit itself calls these functions.
#pragma once

#include <cxxabi.h>
#include <whitewater.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <functional>
#include <memory>
#include <string>
#include <typeinfo>
#include <vector>

namespace ww::internal {

// The names of functions, the innermost first.
using Stack = std::vector<std::string>;

inline std::string joined(const Stack& stack) {
    std::string text;
    for (const std::string& function : stack) text += (text.empty() ? "" : " < ") + function;
    return text;
}

inline std::string demangled(const char* name) {
    const std::unique_ptr<char, void (*)(void*)> text(
        abi::__cxa_demangle(name, nullptr, nullptr, nullptr), std::free);
    return text ? text.get() : name;
}

inline void report_crash(ww_harness* harness, const char* kind, const char* message,
                         const Stack& stack) {
    std::vector<const char*> frames(stack.size());
    std::transform(stack.begin(), stack.end(), frames.begin(),
                   [](const std::string& name) { return name.c_str(); });
    if (!stack.empty()) harness->log(harness, ("it fails in " + joined(stack)).c_str());
    const ww_crash crash{sizeof(ww_crash), kind, message, frames.data(),
                         static_cast<std::uint32_t>(frames.size())};
    harness->crashed(harness, &crash);
}

// Describes the exception that is being handled.
struct Thrown {
    Thrown() : kind(demangled(abi::__cxa_current_exception_type()->name())) {
        try {
            throw;  // this unwinds only as far as here, so the stack of the first throw stays
        } catch (const std::exception& error) {
            message = error.what();
        } catch (...) {
            message = "it is no std::exception";
        }
    }

    std::string kind, message;
};

// Makes a call of an adapter without threads. If an exception leaves it, `stack` has the place of
// the throw. The function is null in an adapter that wasn't built with whitewater_add_adapter().
[[gnu::weak]] void watch_call(ww_harness* harness, const std::function<void()>& call, Stack& stack);

// Lets watch_call() see system calls, too. It is null in the same case.
[[gnu::weak]] void prepare_to_watch();

}  // namespace ww::internal
