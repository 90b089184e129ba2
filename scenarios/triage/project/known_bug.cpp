// Reads and writes the lines that describe a known bug, and refuses each word that it doesn't know.
#include "scenarios/triage/project/known_bug.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "scenarios/language/parse/suggest.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Those after "Issue" are only for people.
const std::vector<std::string_view> field_names = {
    "Bug", "IDs", "Needs", "Later", "Rate", "Issue", "Cause", "Control", "Found by", "Run with"};

std::string with_single_spaces(std::string_view text) {
    return fmt::to_string(fmt::join(parts_between(text, " \t\r"), " "));
}

class BugParser {
  public:
    BugParser(const std::string& file, BugText form) : file_(file), form_(form) {}

    Result<KnownBug> parse(std::string_view text) {
        read_fields(text);
        if (!first_error_ && !fields_.contains("IDs"))
            return about(file_,
                         fmt::format("a known bug needs a line such as '{}IDs: recovery.no_leader'",
                                     form_ == BugText::own_file ? "" : "# "));
        const std::string& issue = fields_["Issue"].value;
        const std::string& title = fields_["Bug"].value;
        const Field& needs = fields_["Needs"];
        KnownBug bug{file_,
                     title.empty() ? file_ : title,
                     issue.starts_with("https://") ? issue : file_,
                     {ids_in(fields_["IDs"]), needs_in(needs), rate_in(fields_["Rate"]),
                      ids_in(fields_["Later"])},
                     {needs.value, {file_, needs.line}, std::string(needs.source)}};
        if (first_error_) return *first_error_;
        return bug;
    }

  private:
    struct Field {
        int line = 0;
        std::string_view source{};
        std::string value{};
    };

    void refuse(const Field& field, std::string message) {
        if (first_error_) return;
        first_error_ =
            Diagnostic{{file_, field.line}, std::move(message), std::string(field.source)};
    }

    // A scenario's comment may go on with prose after an empty line. In a file of its own, a line
    // that starts with '#' is a remark.
    void read_fields(std::string_view text) {
        const bool is_comment = form_ == BugText::comment_of_scenario;
        Field* last = nullptr;
        bool may_be_prose = false;
        int number = 0;
        for (std::string_view line : lines_of(text)) {
            const Field here{++number, line};
            if (with_single_spaces(line).empty() || (!is_comment && line.starts_with('#')))
                continue;
            if (is_comment && !line.starts_with('#')) return;
            if (is_comment) line.remove_prefix(line.starts_with("# ") ? 2 : 1);
            const std::string name = with_single_spaces(line.substr(0, line.find(':')));
            const bool is_field = std::ranges::contains(field_names, name);
            may_be_prose |= is_comment && name.empty();
            if (is_field && line.contains(':')) {
                const auto [field, is_first] = fields_.try_emplace(name, here);
                if (!is_first)
                    return refuse(
                        here, fmt::format("line {} already has '{}'", field->second.line, name));
                last = &field->second;
                last->value = with_single_spaces(line.substr(line.find(':') + 1));
            } else if (last != nullptr && !name.empty() && starts_with_any(line, {" ", "\t"})) {
                last->value += (last->value.empty() ? "" : " ") + with_single_spaces(line);
            } else if (may_be_prose) {
                last = nullptr;
            } else {
                return refuse(
                    here, "expected a line that starts with Bug:, IDs:, Needs:, Later:, or Rate:");
            }
        }
    }

    std::set<std::string> ids_in(const Field& field) {
        std::set<std::string> ids;
        for (const std::string_view id : parts_between(field.value, " ,")) {
            if (id.find_first_of(".*") == std::string_view::npos)
                refuse(
                    field,
                    fmt::format("'{0}' is no whole ID; for all IDs of a check, write '{0}.*'", id));
            ids.emplace(id);
        }
        return ids;
    }

    Ingredients needs_in(const Field& field) {
        const std::vector<std::string_view> names = plain_ingredient_names();
        Ingredients needs;
        for (const std::string_view part : parts_between(field.value, ",")) {
            const std::string need = with_single_spaces(part);
            for (const std::string& name : alternatives_in(need)) {
                const bool has_prefix = kind_of_ingredient(name) != IngredientKind::circumstance;
                if (has_prefix || std::ranges::contains(names, name)) continue;
                std::string hint = did_you_mean(name, names);
                if (hint.empty())
                    hint = fmt::format("; write 'option NAME VALUE', or one of {}",
                                       fmt::join(names, ", "));
                refuse(field, fmt::format("a bug can't need '{}'{}", name, hint));
            }
            needs.insert(need);
        }
        return needs;
    }

    Rate rate_in(const Field& field) {
        constexpr std::uint64_t most_runs = 1'000'000'000'000;
        const std::vector<std::string_view> words = parts_between(field.value, " ");
        if (words.size() == 3 && words[1] == "of") {
            const auto runs = whole_number<std::uint64_t>(words[0]);
            const auto total = whole_number<std::uint64_t>(words[2]);
            if (runs && total && *runs <= *total && *total <= most_runs)
                return {.runs = *runs, .total = *total};
        }
        if (!words.empty())
            refuse(field, "write the failed runs and all runs, as in 'Rate: 12 of 3000'");
        return {};
    }

    const std::string& file_;
    BugText form_;
    std::map<std::string, Field> fields_;
    std::optional<Diagnostic> first_error_;
};

}  // namespace

Result<KnownBug> parse_known_bug(std::string_view text, const std::string& file, BugText form) {
    const Result<std::string_view> plain = plain_text_in(text, file);
    return plain ? BugParser(file, form).parse(*plain) : plain.errors();
}

std::string known_bug_text(const FailureCause& cause) {
    const auto line = [](std::string_view name, const auto& words, std::string_view separator) {
        return printable(fmt::format("{}:{}{}", name, words.empty() ? "" : " ",
                                     fmt::join(words, separator))) +
               "\n";
    };
    return "# A failure is this bug if it begins with one of the IDs, and its run has all the "
           "needs.\n"
           "# The later IDs are excused only after that, in the same run. You may edit these "
           "lines.\n" +
           line("IDs", cause.symptoms, " ") + line("Needs", cause.needs, ", ") +
           line("Later", cause.later, " ");
}

}  // namespace whitewater::scenarios
