// Sums up the lines, operations, and fields of a history that the reader ignored.
#include "tools/analysis/histories/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "scenarios/host/files.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

constexpr std::array<const char*, 4> kinds_of_omissions = {"line", "operation", "field",
                                                           "assumption"};

const char* kind_of(const Omission& omission) {
    return kinds_of_omissions[std::to_underlying(omission.kind)];
}

std::uint64_t count_of_kind(const Log& log, std::string_view kind) {
    std::uint64_t count = 0;
    for (const Omission& omission : log.omissions.all())
        count += kind_of(omission) == kind ? omission.count : 0;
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
            return fmt::format("{} (first: {})",
                               counted(count_of_kind(log, kind_of(first)), kind_of(first)),
                               first_text(log, first));
    return "";
}

}  // namespace

bool is_named_in(const std::vector<std::string>& names, const Omission& omission) {
    return std::ranges::any_of(names, [&omission](const std::string& name) {
        const auto is = [&name](std::string_view known) {
            return name == known || name == ':' + std::string(known);
        };
        return is(omission.name) || (!omission.role.empty() && is(omission.role));
    });
}

Result<std::vector<std::string>> remove_ignored_operations(Log& log,
                                                           const std::vector<std::string>& ignore) {
    constexpr std::string_view other_writes =
        " set mset update upsert insert swap add inc incr increment dec decr decrement transfer ";
    std::vector<std::string> sentences;
    for (const std::string& name : ignore) {
        const std::string kind = in_lower_case(name.substr(name.starts_with(':') ? 1 : 0));
        const auto is_of_kind = [&kind](const Logged& operation) { return operation.f == kind; };
        const auto is_named = [&](const Omission& omission) {
            return is_named_in({name}, omission);
        };
        if (is_known_operation(kind) || other_writes.contains(' ' + kind + ' ')) {
            // The name may also be that of a field, such as memcached's token "cas".
            if (std::ranges::any_of(log.omissions.all(), is_named) ||
                std::ranges::none_of(log.operations, is_of_kind))
                continue;
            return about("--ignore", fmt::format("the verdict on {} depends on '{}'; name only "
                                                 "unknown operations that change nothing",
                                                 log.file, kind));
        }
        for (const Logged& operation : log.operations) {
            if (!is_of_kind(operation)) continue;
            const Place place = log.place_of(operation.call_line);
            log.omissions.note({Ignored::Kind::operation, kind}, place.file, place.line);
        }
        if (const std::size_t count = std::erase_if(log.operations, is_of_kind))
            sentences.push_back(fmt::format("Assumed that '{}' is read-only, and left out {}.",
                                            kind, counted(count, "such operation")));
        if (log.with_spaces) std::erase_if(log.with_spaces->operations, is_of_kind);
    }
    return sentences;
}

std::vector<Omission> doubts_about(const Log& log, Judgement judgement,
                                   const std::vector<std::string>& ignore) {
    const Doubt relevant =
        judgement == Judgement::not_linearizable ? Doubt::of_violation : Doubt::of_pass;
    std::vector<Omission> doubts;
    for (const Omission& omission : log.omissions.all())
        if ((omission.doubt == relevant || omission.doubt == Doubt::of_any_verdict) &&
            !is_named_in(ignore, omission))
            doubts.push_back(omission);
    return doubts;
}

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
    for (const char* kind : kinds_of_omissions)
        ignored[fmt::format("{}s", kind)] = count_of_kind(log, kind);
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

}  // namespace whitewater::analysis
