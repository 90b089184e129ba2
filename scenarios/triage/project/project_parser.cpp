// Reads whitewater.toml, and refuses each key and type that it doesn't know.

// toml++ 3.3 has assertions that some invalid files break, such as "[=", although it then reports
// them properly. So we disable the assertions. With NDEBUG, they would become assumptions for the
// optimizer.
#undef NDEBUG
#define TOML_ASSERT(condition) static_assert(true)
#define TOML_ENABLE_FORMATTERS 0
#include <fmt/ranges.h>
#include <toml++/toml.h>

#include <algorithm>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/triage/project/project.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

using Keys = std::vector<std::string_view>;

const Keys top_keys = {"raft",    "command",   "source",        "version",   "build",
                       "fail-on", "scenarios", "set",           "options",   "profile",
                       "known",   "format",    "base-fallback", "known-bugs"};
const Keys profile_keys = {"seeds", "search", "scenario-seeds", "base", "upgrade-from"};
const Keys known_keys = {"failure", "id", "reason", "link"};

// A limit that prevents a stack overflow, because toml++ recurses for each dot in a key.
constexpr std::ptrdiff_t most_dots_per_line = 200;

// Returns what to do about a key that isn't one of `keys`.
std::string hint_for(std::string_view key, const Keys& keys) {
    if (std::ranges::contains(top_keys, key))
        return "; move it above the first line with [brackets]";
    if (std::ranges::contains(profile_keys, key))
        return "; move it below a line such as [profile.default]";
    if (std::ranges::contains(known_keys, key)) return "; move it below a line [[known]]";
    const std::string guess = did_you_mean(key, keys);
    return guess.empty() ? fmt::format("; the keys are {}", fmt::join(keys, ", ")) : guess;
}

class ProjectParser {
  public:
    ProjectParser(std::string_view text, const std::string& file)
        : text_(text), lines_(lines_of(text)) {
        project_.file = file;
    }

    // Returns the project, or its mistakes in the order of their lines.
    Result<Project> parse() {
        // Check this before parsing, because toml++ recurses for each dot, and could overflow the
        // stack.
        for (toml::source_index i = 0; i < lines_.size(); ++i)
            if (std::ranges::count(lines_[i], '.') > most_dots_per_line)
                return value_at({{i + 1, 1}, {}, {}})
                    .mistake("this line has over 200 dots; split it");
        try {
            read_top(toml::parse(text_));
        } catch (const toml::parse_error& error) {
            refuse_syntax(error);
        }
        if (errors_.empty()) return project_;
        std::ranges::stable_sort(errors_, {}, [](const auto& error) { return error.place.line; });
        return errors_;
    }

  private:
    // Returns a value without a text that points to this part of the file, for an error message.
    ProjectValue value_at(const toml::source_region& region) const {
        const auto [line, column] = region.begin;
        const bool has_width = region.end.line == line && region.end.column > column;
        ProjectValue value{.place = {project_.file, static_cast<int>(line),
                                     static_cast<int>(column),
                                     has_width ? static_cast<int>(region.end.column - column) : 1}};
        if (line >= 1 && line <= lines_.size()) value.line = lines_[line - 1];
        if (value.line.ends_with('\r')) value.line.pop_back();
        return value;
    }

    void refuse(const ProjectValue& value, std::string message) {
        constexpr std::size_t most_errors = 20;
        if (errors_.size() < most_errors) errors_.push_back(value.mistake(std::move(message)));
    }

    void refuse_syntax(const toml::parse_error& error) {
        std::string_view what = error.description();
        if (what.starts_with("Error while")) what.remove_prefix(what.find(": ") + 2);
        const char* hint = "a line is key = \"text\", [profile.NAME], or [[known]]";
        if (what.contains("redefine")) hint = "write it only once";
        if (what.contains("utf-8")) hint = "save the file as UTF-8";
        refuse(value_at(error.source()), fmt::format("{}; {}", what, hint));
    }

    void check_keys(const toml::table& table, const Keys& keys) {
        for (const auto& [key, node] : table)
            if (!std::ranges::contains(keys, key))
                refuse(value_at(key.source()),
                       fmt::format("there is no key '{}' here{}", key.str(), hint_for(key, keys)));
    }

    ProjectValue text_in(const toml::node* node, std::string_view example) {
        if (node == nullptr) return {};
        ProjectValue value = value_at(node->source());
        value.text = node->value_or("");
        if (!value)
            refuse(value, fmt::format("expected a text in quotes, such as \"{}\"", example));
        return value;
    }

    // Returns the strings of an array. A single string counts as an array of one.
    std::vector<ProjectValue> texts_in(const toml::node* node, std::string_view example) {
        if (node == nullptr) return {};
        if (!node->is_array()) return {text_in(node, example)};
        std::vector<ProjectValue> values;
        for (const toml::node& text_node : *node->as_array())
            values.push_back(text_in(&text_node, example));
        return values;
    }

    // Returns the node as a table. Returns an empty table if it is missing, or has another type,
    // which is an error.
    const toml::table& table_in(const toml::node* node, std::string_view header) {
        static const toml::table empty;
        if (node == nullptr) return empty;
        if (node->is_table()) return *node->as_table();
        refuse(value_at(node->source()),
               fmt::format("write a line {}, and its keys below it", header));
        return empty;
    }

    // Reads the top level of whitewater.toml and its tables into `project_`. It goes on after a
    // mistake, so that the user sees all mistakes at once.
    void read_top(const toml::table& top) {
        // A later format may have other keys, so its number is the only mistake worth telling.
        if (const toml::node* format = top.get("format");
            format != nullptr && format->value_exact<std::int64_t>() != 1)
            return refuse(
                value_at(format->source()),
                "this Whitewater reads only format = 1; a higher one needs a later version");
        check_keys(top, top_keys);
        read_raft(top);
        // The second argument of text_in() and its kin is an example for error messages, not a
        // default.
        project_.fail_on = text_in(top.get("fail-on"), "advice");
        // This refuses "harm", which always fails a run, and an unknown word, which yields nullopt.
        if (project_.fail_on && raft::gravity_named(project_.fail_on.text) <= raft::Gravity::harm)
            refuse(project_.fail_on, R"(write "advice" or "hazard")");
        const ProjectValue fallback = text_in(top.get("base-fallback"), "release");
        if (fallback && fallback.text != "release" && fallback.text != "none")
            refuse(fallback, R"(write "release" or "none")");
        project_.base_fallback = fallback;
        project_.scenarios = texts_in(top.get("scenarios"), "@all");
        project_.known_bugs = texts_in(top.get("known-bugs"), "@upstream/etcd");
        project_.settings = texts_in(top.get("set"), "nodes=3");
        for (const auto& [name, node] : table_in(top.get("options"), "[options]"))
            project_.options[std::string(name.str())] = text_in(&node, "on");
        for (const auto& [name, node] : table_in(top.get("profile"), "[profile.default]"))
            project_.profiles[std::string(name.str())] =
                read_profile(table_in(&node, "[profile.default]"));
        const toml::node* known = top.get("known");
        if (known == nullptr) return;
        if (!known->is_array())
            return refuse(value_at(known->source()), "begin each entry with a line [[known]]");
        for (const toml::node& entry : *known->as_array()) read_known(entry);
    }

    // Reads the keys that name the Raft under test, and refuses combinations that contradict each
    // other or lack a Raft.
    void read_raft(const toml::table& top) {
        project_.raft = text_in(top.get("raft"), "@hashicorp");
        project_.command = text_in(top.get("command"), "./adapter");
        project_.source = text_in(top.get("source"), ".");
        project_.version = text_in(top.get("version"), "v1.6.0");
        project_.build = text_in(top.get("build"), "make adapter");
        if (project_.raft && project_.command)
            refuse(project_.command, "'raft' already names the Raft; remove one of the two");
        if (project_.source && project_.version)
            refuse(project_.version, "'source' already names the code; remove one of the two");
        // After an earlier mistake, such as a misspelled key, the Raft may only seem to be missing.
        for (const ProjectValue& code_choice : {project_.source, project_.version})
            if (code_choice && !project_.raft && errors_.empty())
                refuse(code_choice, "this needs a library, such as raft = \"@hashicorp\"");
        // Otherwise, the project would test Whitewater's own Raft, and pass.
        if (project_.build && !project_.raft && !project_.command && errors_.empty())
            refuse(project_.build, "name the adapter that this builds, with 'raft' or 'command'");
    }

    Project::Profile read_profile(const toml::table& table) {
        check_keys(table, profile_keys);
        return {text_in(table.get("seeds"), "1..1000"), text_in(table.get("search"), "2h"),
                text_in(table.get("scenario-seeds"), "1..10"),
                text_in(table.get("base"), "origin/main..."),
                text_in(table.get("upgrade-from"), "v1.6.1")};
    }

    // Reads one [[known]] entry, which accepts a failure. It must name either a kept failure or an
    // ID, and give a reason.
    void read_known(const toml::node& node) {
        const std::size_t errors_before = errors_.size();
        const toml::table& table = table_in(&node, "[[known]]");
        check_keys(table, known_keys);
        Project::Known known{text_in(table.get("failure"), "whitewater/failures/lost-write"),
                             text_in(table.get("id"), "budget.traffic"),
                             text_in(table.get("reason"), "The vote is two writes."),
                             text_in(table.get("link"), "https://example.com/issues/1")};
        known.first_line = static_cast<int>(node.source().begin.line);
        for (const auto& [key, value] : table)
            known.last_line = std::max(known.last_line, static_cast<int>(value.source().end.line));
        project_.known.push_back(known);
        // A misspelled key or a wrong value would look missing below, so don't report it twice.
        if (errors_.size() > errors_before) return;
        if (bool(known.failure) == bool(known.id))
            refuse(value_at(node.source()), "this entry needs either a 'failure' or an 'id'");
        else if (!known.reason)
            refuse(value_at(node.source()),
                   "say why this is known, as in reason = \"See issue 12.\"");
    }

    std::string_view text_;
    std::vector<std::string_view> lines_;
    Project project_;
    std::vector<Diagnostic> errors_;
};

}  // namespace

Result<Project> parse_project(std::string_view text, const std::string& file) {
    const Result<std::string_view> plain = plain_text_in(text, file);
    return plain ? ProjectParser(*plain, file).parse() : plain.errors();
}

}  // namespace whitewater::scenarios
