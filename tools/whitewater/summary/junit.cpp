// The elements of a JUnit file.
#include "tools/whitewater/summary/junit.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.hpp"

namespace whitewater::tools {

namespace {

// Escapes text for an attribute or an element. XML has no way to write control characters,
// malformed UTF-8, U+FFFE, or U+FFFF, so these get a backslash.
std::string xml_escaped(const std::string& raw) {
    // This handles control characters and malformed UTF-8, and the loop handles the rest.
    const std::string text = printable_lines(raw);
    std::string escaped;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view character =
            rest.substr(0, std::max<std::size_t>(1, character_size(rest)));
        rest.remove_prefix(character.size());
        const std::uint32_t code = code_point(character);
        if (code == '&' || code == '<' || code == '>' || code == '"')
            escaped += fmt::format("&#{};", code);
        else if (code == 0xFFFE || code == 0xFFFF)
            escaped += fmt::format("\\u{:04x}", code);
        else
            escaped += character;
    }
    return escaped;
}

std::string time_of(Duration time) {
    return fmt::format(R"(time="{:.3f}")", static_cast<double>(time.us) / 1e6);
}

std::string content_of(const JunitCase& test) {
    if (test.outcome == JunitCase::Outcome::failed)
        return fmt::format(R"(<failure type="{}" message="{}">{}</failure>)",
                           xml_escaped(test.type), xml_escaped(test.message),
                           xml_escaped(test.details));
    std::string text;
    if (test.outcome == JunitCase::Outcome::skipped)
        text = fmt::format(R"(<skipped message="{}"/>)", xml_escaped(test.message));
    return test.details.empty()
               ? text
               : text + "<system-out>" + xml_escaped(test.details) + "</system-out>";
}

}  // namespace

// Returns a JUnit file with one suite, which has all cases and their totals. CI servers read that
// format. `title` is the `classname` of each case.
std::string junit_text(const std::string& title, const std::vector<JunitCase>& cases) {
    std::string text;
    Duration time;
    std::size_t failed = 0;
    std::size_t skipped = 0;
    for (const JunitCase& test : cases) {
        text += fmt::format("    <testcase classname=\"{}\" name=\"{}\" {}>{}</testcase>\n",
                            xml_escaped(title), xml_escaped(test.name), time_of(test.time),
                            content_of(test));
        time = time + test.time;
        failed += test.outcome == JunitCase::Outcome::failed ? 1 : 0;
        skipped += test.outcome == JunitCase::Outcome::skipped ? 1 : 0;
    }
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
        "  <testsuite name=\"whitewater\" tests=\"{}\" failures=\"{}\" errors=\"0\" skipped=\"{}\" "
        "{}>\n{}  </testsuite>\n</testsuites>\n",
        cases.size(), failed, skipped, time_of(time), text);
}

}  // namespace whitewater::tools
