// Finds the place of an assertion, and joins the lines of its message.
#include "scenarios/testing/assertion.hpp"

#include <fmt/format.h>

#include <charconv>

#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::testing {

void find_place_in_message(test::detail::Objection& assertion) {
    const std::size_t end = assertion.message.find(":\n");
    if (!assertion.file.empty() || end == 0 || end == std::string::npos) return;
    const std::string place = assertion.message.substr(0, end);
    const std::size_t colon = place.rfind(':');
    if (colon == std::string::npos) return;
    const char* const last = place.data() + place.size();
    if (std::from_chars(&place[colon + 1], last, assertion.line).ptr != last) return;
    assertion.file = place.substr(0, colon);
    assertion.message.erase(0, end + 2);
}

std::string place_text(const std::string& file, int line) {
    return fmt::format("{}:{}", printable(file.substr(file.rfind('/') + 1)), line);
}

std::string in_one_line(const test::detail::Objection& assertion) {
    constexpr std::size_t most_bytes = 1'000;
    std::string text =
        assertion.file.empty() ? "" : "in " + place_text(assertion.file, assertion.line) + ":";
    for (const std::string_view word : parts_between(assertion.message))
        text.append(text.empty() ? "" : " ").append(word);
    return cut_to(printable(text), most_bytes);
}

}  // namespace whitewater::testing
