// Turns the reason and the frames of a crash into words that are the same for every seed.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/verdict/findings/crash.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t longest_reason = 60;
constexpr std::size_t longest_place = 40;

bool is_ascii(char c) {
    return static_cast<unsigned char>(c) < 0x80;
}

bool is_in_word(char c) {
    return is_digit(c) || (in_lower_case(c) >= 'a' && in_lower_case(c) <= 'z') || !is_ascii(c);
}

// REQUIRES: `words` has a space before and after each word.
bool is_one_of(std::string_view words, const std::string& word) {
    return words.contains(" " + word + " ");
}

// Returns the length of the data that the text starts with, or 0: a value in braces, or in quotes
// with an escape. REQUIRES: the text isn't empty.
std::size_t leading_data_length(std::string_view text) {
    if (text[0] == '"' || text[0] == '\'') {
        std::size_t end = 1;
        while (end < text.size() && text[end] != text[0]) end += text[end] == '\\' ? 2U : 1U;
        return text.substr(0, end).contains('\\') ? end + 1 : 0;
    }
    if (text[0] != '{') return 0;
    std::size_t depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '{') ++depth;
        if (text[i] == '}' && --depth == 0) return i + 1;
    }
    return 0;
}

struct ReasonToken {
    std::string_view word;  // empty if the token stands for none
    std::size_t length = 0;
};

// Returns the word, the sign, the data, or else the character that the text starts with.
// REQUIRES: the text isn't empty.
ReasonToken first_token_of(std::string_view text) {
    // The first match wins, so longer signs come first. Arrows are listed without a word, or their
    // ">" would count as a comparison.
    constexpr std::pair<std::string_view, const char*> signs[] = {
        {"->", ""},   {"=>", ""},   {"<=", "le"}, {">=", "ge"},
        {"==", "eq"}, {"!=", "ne"}, {"<", "lt"},  {">", "gt"}};
    std::size_t length = 0;
    while (length < text.size() && is_in_word(text[length])) ++length;
    if (length > 0) return {text.substr(0, length), length};
    for (const auto& [sign, word] : signs)
        if (text.starts_with(sign)) return {word, sign.size()};
    // Data such as "{index: 7}" differs from seed to seed, so it gives no word.
    return {"", std::clamp<std::size_t>(leading_data_length(text), 1, text.size())};
}

// Splits the text into words and numbers. A comparison is a word, too.
std::vector<std::string> words_of(std::string_view text) {
    std::vector<std::string> words;
    while (!text.empty()) {
        const auto [word, length] = first_token_of(text);
        if (!word.empty()) words.emplace_back(word);
        text.remove_prefix(length);
    }
    return words;
}

// Returns true for a decimal or hexadecimal number. A word such as "dead" or "face" counts only if
// it has a digit or at least eight letters.
bool is_number(const std::string& word) {
    const bool is_hexadecimal =
        word.find_first_not_of("0123456789abcdefABCDEF") == std::string::npos;
    return is_digit(word[0]) ||
           (is_hexadecimal && (word.size() >= 8 || std::ranges::any_of(word, is_digit)));
}

// Returns the words of a reason that are the same for every seed: no numbers, units, or dates.
// Repeats collapse, so a list of any length gives the same words.
std::vector<std::string> stable_words(std::string_view reason) {
    constexpr std::string_view units = " ns us \u00b5s ms s m h B KB KiB MB MiB AM PM ";
    constexpr std::string_view dates =
        " Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun ";
    std::vector<std::string> words;
    bool follows_number = false;
    for (std::string word : words_of(reason)) {
        const bool is_unit = follows_number && is_one_of(units, word);
        follows_number = is_number(word);
        if (follows_number || is_unit || is_one_of(dates, word)) continue;
        std::erase_if(word, is_digit);
        word = in_lower_case(word);
        // "n" is what remains of "n3".
        if (word != "n" && (words.empty() || words.back() != word)) words.push_back(word);
    }
    return words;
}

// Joins the ASCII words with '_', as many as fit.
std::string joined_words(const std::vector<std::string>& words, std::size_t longest) {
    std::string text;
    for (const std::string& word : words) {
        if (!std::ranges::all_of(word, is_ascii)) continue;
        if (!text.empty() && text.size() + word.size() >= longest) break;
        text += (text.empty() ? "" : "_") + word.substr(0, longest);
    }
    return in_lower_case(text);
}

// Returns true for a reason that C++'s standard library or our kit for C++ has worded.
bool is_generic_in_cpp(std::string_view reason) {
    return starts_with_any(
        reason, {"std::out_of_range", "std::bad_", "std::length_error", "std::system_error",
                 "signal: ", "deadlock: ", "endless loop: "});
}

// Returns the ID for a crash with this reason and place, or the finding's current ID if both are
// empty. The ID is the same for every seed: the reason without numbers, and the function's name. A
// hash is added if either had to be shortened, or if the failed line of code is known.
std::string crash_id(const Finding& finding, std::string_view reason, const CrashPlace& place) {
    const std::vector<std::string> words = stable_words(reason);
    if (words.empty() && place.name.empty()) return finding.id;
    const std::string whole = fmt::format("{}", fmt::join(words, "_"));
    std::string variant = joined_words(words, longest_reason);
    const bool is_whole = variant == whole && place.name.size() <= longest_place;
    // A NullPointerException in VoteHandler.handle isn't the one in AppendHandler.handle. A message
    // that the library wrote itself tells such bugs apart, and survives a move to another class.
    const bool is_generic = words.size() <= 1 || is_generic_in_cpp(reason) ||
                            has_any(reason, {"runtime error", "NullPointer", "OutOfBounds",
                                             "unwrap()", "out of bounds"});
    // The function's class, `owner`, is added only where the reason is too generic.
    std::string name =
        is_generic && !place.owner.empty() ? place.owner + " " + place.name : place.name;
    std::ranges::replace_if(name, [](char c) { return !is_in_word(c); }, ' ');
    if (!name.empty())
        variant += (variant.empty() ? "in_" : "_in_") + joined_words(words_of(name), longest_place);
    if (!is_whole || !place.code.empty())
        variant = id_for(variant.empty() ? "reason" : variant, whole + place.name + place.code);
    return finding.name() + "." + variant;
}

// Returns true for a part of a function's name that the compiler has added. An edit may change it.
bool is_generated(std::string part) {
    constexpr std::size_t rust_hash_length = 17;  // an 'h' and 16 hexadecimal digits
    if (part.size() == rust_hash_length && part[0] == 'h' && is_number(part.substr(1))) return true;
    std::erase_if(part, is_digit);
    return part.empty() || is_one_of(" func gowrap deferwrap -range -fm {{closure}} ", part);
}

// Returns "append" for "raft.(*log).append.func1", "Log.lambda$append$0", and "Log::append(int)".
std::string bare_name(std::string_view frame) {
    if (frame.ends_with(')') || frame.ends_with(") const"))
        frame = frame.substr(0, frame.rfind('('));
    while (true) {
        const std::size_t mark = frame.find_last_of(".:$[]- ");
        if (mark == std::string_view::npos) return std::string(frame);
        std::string part(frame.substr(frame[mark] == '-' ? mark : mark + 1));
        if (!is_generated(part)) return part;
        frame = frame.substr(0, mark);
    }
}

}  // namespace

// Returns true if the frame is a function that only reports a failure, such as an assertion, a
// logger, or a part of the runtime. A crash's ID names the caller instead, or different bugs would
// share it. Most names must match as a whole: check() and verify() are helpers, but checkQuorum()
// and verifyLeader() are not.
bool is_helper(std::string_view frame) {
    constexpr std::string_view names =
        " abort bug bugon check checkargument checkfailed checknotnull checkstate die ensure "
        "expect fail invariant must require unreachable unwrap verify rustbeginunwind ";
    std::string name = in_lower_case(bare_name(frame));
    std::erase(name, '_');
    return is_one_of(names, name) || has_any(name, {"assert", "panic", "fatal"}) ||
           has_any(frame, {"assert.", "Assert", "Preconditions.", "Requires.", "Validate.", "/zap",
                           "/logrus.", "/zerolog."}) ||
           starts_with_any(frame, {"runtime.", "runtime/", "internal/", "log.", "java.", "jdk.",
                                   "sun.", "kotlin.", "std::", "core::", "alloc::"});
}

CrashPlace first_own_function(const std::vector<std::string>& frames) {
    const auto own = std::ranges::find_if_not(frames, is_helper);
    if (own == frames.end()) return {};
    const std::string name = bare_name(*own);
    std::vector<std::string> outer = words_of(own->substr(0, own->rfind(name)));
    std::erase(outer, "lambda");
    // The part before the name is a class if it is capitalized, unlike the package "main". A Go
    // receiver may be in lowercase, but has the form "(*raftLog)".
    const bool is_class = !outer.empty() && (outer.back()[0] != in_lower_case(outer.back()[0]) ||
                                             has_any(*own, {"(*"}));
    return {.name = name, .owner = is_class ? outer.back() : ""};
}

std::string exit_path_in(const std::vector<std::string>& frames) {
    std::vector<std::string> names;
    // A frame without a symbol, such as "libmine.so+0x1a2b", changes with each edit.
    for (const std::string& frame : frames)
        if (names.size() < 2 && !is_helper(frame) && !has_any(frame, {"+0x"}))
            names.insert(names.begin(), bare_name(frame));
    return fmt::to_string(fmt::join(names, " > "));
}

std::string crash_reason(std::string_view kind, std::string_view message) {
    message = message.substr(0, message.find('\n'));
    return fmt::format("{}{}{}", kind, kind.empty() || message.empty() ? "" : ": ", message);
}

// Gives the finding an ID from the crash's reason and place. Its aliases get the IDs that
// earlier versions gave this crash, so that users' lists of known failures still match. `old` is
// the crash as those versions parsed it.
void identify(Finding& finding, const CrashReport& crash, const CrashReport& old) {
    // The Go kit recovers a panic to report it, and panics again. Go then adds "[recovered]", which
    // the same program didn't print with an earlier kit.
    const std::string unrecovered = old.reason.substr(0, old.reason.rfind(" [recovered"));
    std::vector<std::string> old_ids = {finding.id, crash_id(finding, old.reason, old.old_place),
                                        crash_id(finding, unrecovered, old.old_place)};
    if (is_generic_in_cpp(crash.reason))  // --known also takes its ID without the class
        old_ids.push_back(crash_id(finding, crash.reason, {crash.place.name, crash.place.code}));
    finding.id = crash_id(finding, crash.reason, crash.place);
    finding.kind = finding_kind(finding.id);
    old_ids.erase(std::ranges::unique(old_ids).begin(), old_ids.end());
    std::erase(old_ids, finding.id);
    finding.aliases.former_ids = std::move(old_ids);
}

// A kit marks its own panics with the first frame "whitewater.panic". The stack alone can't tell,
// because a library may also fail inside the kit's replacement of the runtime. is_helper() skips
// that frame, so the old ID is unchanged. The Go kit can't report frames for a fatal error, or
// while it encodes the first entry, so those are recognized by their message.
bool is_adapter_kit_panic(const CrashReport& crash, const std::vector<std::string>& frames) {
    if (!frames.empty()) return frames.front() == "whitewater.panic";
    return starts_with_any(crash.reason,
                           {"panic: sim.Encode: ", "fatal error: Status must not block",
                            "fatal error: a goroutine waits for a real socket"});
}

}  // namespace whitewater::scenarios
