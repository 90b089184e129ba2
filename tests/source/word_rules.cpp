// Finds words that would make a run depend on more than its seed, that print unsafely, or that
// test a finding's text.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/base/text.hpp"
#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

enum class Match { word, prefix, suffix, qualified };

struct Ban {
    Match match;
    std::string_view text;
    std::string_view reason;
};

constexpr std::string_view unordered = "has no fixed order";
constexpr std::string_view unkeyed = "draw with a Key that names the cause (sim/base/prng.hpp)";
constexpr std::string_view inexact = "rounds differently between machines; use integers";
constexpr std::string_view outside = "a run must not depend on the clock or the environment";
constexpr std::string_view threads = "a run uses one thread";
constexpr std::string_view address = "addresses differ from run to run";
constexpr std::string_view unsafe =
    "use tools/whitewater/support/output/print.hpp, which escapes text";
constexpr std::string_view silent = "a library doesn't print; return an error, or tell a Notifier";

// Banned in sim, raft, kv, and scenarios/language.
constexpr std::array deterministic = {
    Ban{Match::prefix, "unordered_", unordered},
    Ban{Match::qualified, "std::hash", "differs between libraries; use sim/base/hash.hpp"},
    Ban{Match::suffix, "_distribution", "differs between libraries; use sim/base/prng.hpp"},
    Ban{Match::suffix, "_engine", unkeyed},
    Ban{Match::prefix, "mt19937", unkeyed},
    Ban{Match::word, "random_device", unkeyed},
    Ban{Match::word, "rand", unkeyed},
    Ban{Match::word, "srand", unkeyed},
    Ban{Match::qualified, "std::shuffle", unkeyed},
    Ban{Match::qualified, "std::sample", unkeyed},
    Ban{Match::suffix, "ranges::shuffle", unkeyed},
    Ban{Match::suffix, "ranges::sample", unkeyed},
    Ban{Match::word, "float", inexact},
    Ban{Match::word, "double", inexact},
    Ban{Match::word, "getenv", outside},
    Ban{Match::word, "secure_getenv", outside},
    Ban{Match::word, "setlocale", outside},
    Ban{Match::qualified, "std::locale", outside},
    Ban{Match::word, "system_clock", outside},
    Ban{Match::word, "steady_clock", outside},
    Ban{Match::word, "high_resolution_clock", outside},
    Ban{Match::word, "clock_gettime", outside},
    Ban{Match::word, "gettimeofday", outside},
    Ban{Match::qualified, "std::time", outside},
    Ban{Match::qualified, "std::clock", outside},
    Ban{Match::qualified, "std::thread", threads},
    Ban{Match::qualified, "std::jthread", threads},
    Ban{Match::qualified, "std::this_thread", threads},
    Ban{Match::qualified, "std::async", threads},
    Ban{Match::qualified, "std::mutex", threads},
    Ban{Match::qualified, "std::atomic", threads},
    Ban{Match::word, "thread_local", threads},
    Ban{Match::word, "uintptr_t", address},
    Ban{Match::word, "intptr_t", address},
    Ban{Match::qualified, "std::owner_less", address},
};

// Banned in the command line, and in the libraries below it.
constexpr std::array printing = {
    Ban{Match::qualified, "fmt::print", unsafe},
    Ban{Match::qualified, "std::print", unsafe},
    Ban{Match::qualified, "std::println", unsafe},
    Ban{Match::qualified, "std::cout", unsafe},
    Ban{Match::qualified, "std::cerr", unsafe},
    Ban{Match::qualified, "std::printf", unsafe},
    Ban{Match::qualified, "std::fprintf", unsafe},
    Ban{Match::qualified, "std::puts", unsafe},
    Ban{Match::qualified, "std::fputs", unsafe},
    Ban{Match::qualified, "std::fwrite", unsafe},
    Ban{Match::qualified, "std::ofstream", "use write_file(), which never leaves half a file"},
};

// Banned in the libraries below the command line, beside `printing`.
constexpr std::array streams = {
    Ban{Match::word, "stdout", silent},    Ban{Match::word, "stderr", silent},
    Ban{Match::word, "printf", silent},    Ban{Match::word, "puts", silent},
    Ban{Match::word, "perror", silent},    Ban{Match::prefix, "print_err", silent},
    Ban{Match::word, "print_out", silent}, Ban{Match::word, "print_lines", silent},
};

// Banned in every file.
constexpr std::array everywhere = {
    Ban{Match::qualified, "std::format", "use fmt::format"},
};

bool matches(const Ban& ban, const Word& word) {
    switch (ban.match) {
        case Match::word:
            return word.name == ban.text;
        case Match::prefix:
            return word.name.starts_with(ban.text);
        case Match::suffix:
            return word.qualified.ends_with(ban.text);
        case Match::qualified:
            return word.qualified == ban.text;
    }
    return false;
}

// A C++ test and the weaver are programs. Ours is about to end after a failed assertion, so that
// file may print by itself.
bool must_not_print(std::string_view path) {
    return starts_with_any(path, {"scenarios/", "tools/analysis/", "tools/importers/"}) &&
           !starts_with_any(path, {"scenarios/testing/", "scenarios/bugs/weave/"}) &&
           !path.ends_with("/failed_assertion.cpp");
}

bool must_print_safely(std::string_view path) {
    return path.starts_with("tools/whitewater/") &&
           !path.starts_with("tools/whitewater/support/output/print.");
}

// Returns the first argument of the template whose brackets open at `code[at]`.
std::string_view first_argument(std::string_view code, std::size_t at) {
    if (at >= code.size() || code[at] != '<') return {};
    int depth = 0;
    for (std::size_t end = at; end < code.size(); ++end) {
        if (code[end] == '<' || code[end] == '(') ++depth;
        if (code[end] == '>' || code[end] == ')') --depth;
        if (depth == 0 || (depth == 1 && code[end] == ','))
            return code.substr(at + 1, end - at - 1);
    }
    return {};
}

bool is_ordered_by_address(std::string_view code, const Word& word) {
    constexpr std::array sorted = {"std::map", "std::set", "std::flat_map", "std::flat_set"};
    if (!std::ranges::contains(sorted, word.qualified)) return false;
    return first_argument(code, word.at + word.name.size()).ends_with('*');
}

// Returns true if `code` begins with a test of a finding's text against a literal, such as
// `.id == "` or `->sentence.contains("`.
bool tests_text_of_finding(std::string_view code) {
    const auto skip = [&code](std::initializer_list<std::string_view> choices) {
        for (const std::string_view choice : choices) {
            if (!code.starts_with(choice)) continue;
            code.remove_prefix(choice.size());
            return true;
        }
        return false;
    };
    return skip({".front().", "[0].", "().", "()->", ".", "->"}) &&
           skip({"id", "name()", "name", "sentence"}) &&
           skip({" == \"", " != \"", ".starts_with(\"", ".ends_with(\"", ".contains(\""});
}

}  // namespace

Findings branches_on_text(const SourceFile& file) {
    if (!file.path.starts_with("scenarios/") && !file.path.starts_with("tools/")) return {};
    constexpr std::array subjects = {"finding", "findings", "violation", "failure", "worst"};
    Findings findings;
    const std::string code = code_of(file.text);
    for (const Word& word : words_of(code))
        if (std::ranges::contains(subjects, word.name) &&
            tests_text_of_finding(std::string_view(file.text).substr(word.at + word.name.size())))
            findings.push_back({file.path, word.line,
                                "ask the finding's kind (scenarios/verdict/findings/kind.hpp)"});
    return findings;
}

bool must_be_deterministic(std::string_view path) {
    for (const std::string_view folder :
         {"sim/", "raft/", "kv/", "scenarios/language/", "scenarios/explain/"})
        if (path.starts_with(folder)) return true;
    return false;
}

Findings banned_words(const SourceFile& file) {
    Findings findings;
    const std::string code = code_of(file.text);
    const auto judge = [&](const Word& word, const auto& bans) {
        for (const Ban& ban : bans)
            if (matches(ban, word))
                findings.push_back(
                    {file.path, word.line, fmt::format("'{}': {}", word.qualified, ban.reason)});
    };
    for (const Word& word : words_of(code)) {
        judge(word, everywhere);
        if (must_print_safely(file.path) || must_not_print(file.path)) judge(word, printing);
        // A worker redirects the streams, to capture what the Raft under test prints.
        if (must_not_print(file.path) && file.path != "scenarios/workers/worker.cpp")
            judge(word, streams);
        if (!must_be_deterministic(file.path)) continue;
        judge(word, deterministic);
        if (is_ordered_by_address(code, word))
            findings.push_back(
                {file.path, word.line, fmt::format("a pointer as key: {}", address)});
    }
    return findings;
}

}  // namespace whitewater::source
