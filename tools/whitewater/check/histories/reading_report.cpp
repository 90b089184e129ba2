// Sums up the lines, operations, and fields of a history that the reader ignored.
#include "tools/whitewater/check/histories/reading_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::tools {

using namespace linearizability;

namespace {

constexpr std::array<const char*, 4> kinds_of_omissions = {"line", "operation", "field",
                                                           "assumption"};

const char* kind_of(const Omission& omission) {
    return kinds_of_omissions[std::to_underlying(omission.kind)];
}

std::uint64_t count_of_kind(const Log& log, Ignored::Kind kind) {
    std::uint64_t count = 0;
    for (const Omission& omission : log.omissions.all())
        count += omission.kind == kind ? omission.count : 0;
    return count;
}

std::string first_place(const Log& log, const Omission& omission) {
    return fmt::format("line {}{}", omission.line,
                       omission.file == log.file ? "" : " of " + omission.file);
}

// Returns true if the omission's name is one of our words, and not a word of the file.
bool has_our_name(const Omission& omission) {
    return omission.kind == Ignored::Kind::line || omission.kind == Ignored::Kind::assumption;
}

// Returns "'node' in line 1", or "line 7, cut-off".
std::string first_text(const Log& log, const Omission& omission) {
    constexpr std::size_t longest = 60;
    const std::string_view name = utf8_prefix(omission.name, longest);
    if (has_our_name(omission)) return fmt::format("{}, {}", first_place(log, omission), name);
    return fmt::format("'{}' in {}", name, first_place(log, omission));
}

// Returns "2 fields (first: 'node' in line 1)", or "" if the log has no omission of this kind.
std::string count_text(const Log& log, Ignored::Kind kind) {
    for (const Omission& first : log.omissions.all())
        if (first.kind == kind)
            return fmt::format("{} (first: {})", counted(count_of_kind(log, kind), kind_of(first)),
                               first_text(log, first));
    return "";
}

// Turns a line of `doubt.readings`, such as "--field key=NAME", into words for a shell.
std::string option_for_reading(std::string_view line, const Omission& doubt) {
    const std::size_t space = std::min(line.find(' '), line.size());
    std::string value(line.substr(std::min(space + 1, line.size())));
    if (const std::size_t name = value.find("=NAME"); name != std::string::npos)
        value.replace(name + 1, std::strlen("NAME"), doubt.name);
    return std::string(line.substr(0, space)) + (value.empty() ? "" : " " + shell_word(value));
}

// Returns true if the option leaves every answer in the history, and on its key. `group` and
// --exact split keys, and `outcome`, `fail`, and `info` drop answers.
bool keeps_evidence(std::string_view option) {
    return has_any(option,
                   {" client=", " time=", " unit=", " result=", " swapped=", " miss=", " ok="});
}

}  // namespace

// Returns the line that tells the user how the file was read: its format, and how many lines,
// operations, and fields were ignored or assumptions made, each with the first example.
std::string format_and_ignored_text(const Log& log) {
    std::string ignored;
    for (const auto kind : {Ignored::Kind::line, Ignored::Kind::operation, Ignored::Kind::field})
        if (const std::string count = count_text(log, kind); !count.empty())
            ignored += (ignored.empty() ? "" : ", ") + count;
    const std::string assumed = count_text(log, Ignored::Kind::assumption);
    const bool is_jepsen_log = log.format == Format::etcd;
    return fmt::format(
        "read as {}; ignored {}{}", is_jepsen_log ? "Jepsen's log" : log.format_name(),
        ignored.empty() ? "nothing" : ignored, assumed.empty() ? "" : "; made " + assumed);
}

std::string doubt_text(const Log& log, const Omission& doubt) {
    return fmt::format(
        "{} {}", has_our_name(doubt) ? first_place(log, doubt) : first_text(log, doubt), doubt.why);
}

// Builds the field "ignored" of the JSON output: how many lines, operations, and fields the reader
// left out, how many assumptions it made, and where each name first occurs. "matters" marks those
// that are among `doubts`.
nlohmann::ordered_json ignored_json(const Log& log, const std::vector<Omission>& doubts) {
    nlohmann::ordered_json ignored;
    for (std::size_t i = 0; i < kinds_of_omissions.size(); ++i)
        ignored[fmt::format("{}s", kinds_of_omissions[i])] =
            count_of_kind(log, static_cast<Ignored::Kind>(i));
    ignored["first"] = nlohmann::ordered_json::array();
    for (const Omission& omission : log.omissions.all()) {
        const bool matters = std::ranges::any_of(doubts, [&](const Omission& doubt) {
            return doubt.name == omission.name && doubt.doubt == omission.doubt;
        });
        ignored["first"].push_back({{"kind", kind_of(omission)},
                                    {"name", omission.name},
                                    {"count", omission.count},
                                    {"file", omission.file},
                                    {"line", omission.line},
                                    {"matters", matters}});
    }
    return ignored;
}

std::vector<std::string> commands_to_settle(const analysis::HistoryResult& result,
                                            const std::string& command) {
    std::vector<std::string> commands;
    std::ptrdiff_t safe_count = 0;  // of the first commands, which keep all evidence
    std::string ignoring_all = command;
    for (const Omission& doubt : result.doubts) {
        for (const std::string_view line : lines_of(doubt.readings)) {
            const std::string longer = command + " " + option_for_reading(line, doubt);
            if (std::ranges::contains(commands, longer)) continue;
            commands.insert(keeps_evidence(line) ? commands.begin() + safe_count++ : commands.end(),
                            longer);
        }
        ignoring_all += " --ignore " + shell_word(doubt.name);
    }
    const bool fails = result.judged.judgement == Judgement::not_linearizable;
    if (!result.doubts.empty())
        commands.insert(fails ? commands.begin() + safe_count : commands.end(), ignoring_all);
    return commands;
}

}  // namespace whitewater::tools
