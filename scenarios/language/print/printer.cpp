// Prints a whole scenario in canonical form, with aligned columns and all comments.
#include <fmt/format.h>

#include <algorithm>
#include <type_traits>

#include "scenarios/language/print/lines.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t body_column = 11;  // leaves two spaces after "partition"
constexpr std::size_t tail_column = 38;  // of "within", "for", "->", and comments, if the body fits
constexpr std::size_t block_indent = 4;
// Longer clauses don't move the columns of the others. One could be as long as the file.
constexpr std::size_t widest_clause = 100;

std::string padded(std::string text, std::size_t column, std::size_t least_gap) {
    const std::size_t width = count_characters(text);
    text.append(width + least_gap > column ? least_gap : column - width, ' ');
    return text;
}

std::string aligned(const Phrase& phrase, std::size_t indent) {
    std::string text = std::string(indent, ' ') + phrase.statement;
    if (!phrase.body.empty()) text = padded(std::move(text), indent + body_column, 1) + phrase.body;
    if (!phrase.tail.empty()) text = padded(std::move(text), tail_column, 2) + phrase.tail;
    return text;
}

Phrase phrase_of_step(const Step& step) {
    Phrase phrase = phrase_of(step.action);
    if (!step.is_quality) return phrase;
    return {quality_word, phrase.statement + " " + phrase.body, phrase.tail};
}

class Printer {
  public:
    explicit Printer(const Scenario& scenario) : scenario_(scenario) {}

    std::string print() {
        print_setup();
        bool is_first = true;
        for (const Step& step : scenario_.steps) {
            const bool starts_blank = !step.layout.above.empty() && step.layout.above[0].empty();
            if (is_first && !text_.empty() && !starts_blank) text_ += '\n';
            is_first = false;
            const std::size_t indent = step.depth * block_indent;
            line(aligned(phrase_of_step(step), indent), step.layout, indent);
            if (const auto* chaos = std::get_if<Chaos>(&step.action))
                clauses(chaos->clauses, indent + block_indent);
        }
        above(scenario_.source.below, 0);
        return std::move(text_);
    }

  private:
    void print_setup() {
        std::set<Setting> written;
        NodeSet logs_left;
        for (const auto& log : scenario_.setup.logs) logs_left.insert(log.first);
        OptionValues options_left = scenario_.setup.options;
        const auto print_line = [&](const SetupLine& line) {
            if (line.settings.contains(Setting::option)) {
                if (const auto set = options_left.extract(line.option))
                    option(set.key(), set.mapped(), line.layout);
            } else if (line.settings.contains(Setting::log)) {
                logs_left = logs_left - logs(line.logs_of & logs_left, line.layout);
            } else {
                written.insert_range(line.settings);
                setup_line(line.settings, line.layout);
            }
        };
        for (const SetupLine& line : scenario_.source.setup) print_line(line);
        // A program may have changed settings that no line of the source sets.
        for (SetupLine& line : lines_for(scenario_.setup)) {
            std::erase_if(line.settings, [&](Setting one) { return written.contains(one); });
            print_line(line);
        }
    }

    void option(const std::string& name, const std::string& value, const Layout& layout) {
        line(aligned({"option", print_text(name) + " " + print_text(value), ""}, 0), layout, 0);
    }

    // Prints the log of the first of these nodes, for all that have the same. Returns them.
    NodeSet logs(NodeSet owners, const Layout& layout) {
        if (owners.is_empty()) return {};
        const auto& terms = scenario_.setup.logs.at(owners.lowest());
        NodeSet same;
        for (const NodeId id : owners)
            if (scenario_.setup.logs.at(id) == terms) same.insert(id);
        line(aligned(log_phrase(same, terms), 0), layout, 0);
        return same;
    }

    void setup_line(const std::set<Setting>& settings, const Layout& layout) {
        const Phrase phrase = phrase_of(rows_, settings);
        if (!phrase.statement.empty()) line(aligned(phrase, 0), layout, 0);
    }

    // Prints the clauses of a chaos block. Each block has its own columns.
    void clauses(const std::vector<ChaosClause>& clauses, std::size_t indent) {
        constexpr std::size_t gap = 3;
        std::size_t every_column = 0;
        std::size_t for_column = 0;
        const auto widen = [](std::size_t& column, std::size_t width) {
            if (width <= widest_clause) column = std::max(column, width);
        };
        const auto body_of = [indent](const ChaosPhrase& phrase) {
            return padded(std::string(indent, ' ') + phrase.statement, indent + body_column, 1) +
                   phrase.body;
        };
        for (const ChaosClause& clause : clauses) {
            widen(every_column, body_of(phrase_of(clause)).size() + gap);
        }
        for (const ChaosClause& clause : clauses) {
            widen(for_column, every_column + phrase_of(clause).every.size() + gap);
        }
        for (const ChaosClause& clause : clauses) {
            const ChaosPhrase phrase = phrase_of(clause);
            std::string text = padded(body_of(phrase), every_column, gap) + phrase.every;
            if (!phrase.lasting.empty()) {
                text = padded(std::move(text), for_column, gap) + phrase.lasting;
            }
            line(std::move(text), clause.layout, indent);
        }
    }

    void line(std::string text, const Layout& layout, std::size_t indent) {
        above(layout.above, indent);
        if (!layout.beside.empty()) {
            text = padded(std::move(text), tail_column, 3) + layout.beside;
        }
        text_ += text + "\n";
    }

    void above(const std::vector<std::string>& lines, std::size_t indent) {
        for (const std::string& comment : lines) {
            if (!comment.empty()) text_ += std::string(indent, ' ') + comment;
            if (!comment.empty() || !text_.empty()) text_ += '\n';
        }
    }

    const Scenario& scenario_;
    Setup values_ = scenario_.setup;
    SettingRows rows_ = setting_rows(values_);
    std::string text_;
};

}  // namespace

std::string print(const Scenario& scenario) {
    return Printer(scenario).print();
}

// Prints the setup lines.

namespace {

// Prints the value of a setting, with one overload for each type. "" means that there is none.
struct ValuePrinter {
    SettingRow::Form form;

    std::string operator()(const bool* is_on) const { return *is_on ? "on" : "off"; }
    std::string operator()(const std::uint32_t* value) const { return count(*value); }
    std::string operator()(const std::uint64_t* value) const { return count(*value); }
    std::string operator()(const Range<Duration>* value) const {
        const bool is_off = form == SettingRow::Form::positive_or_off && value->max == Duration{};
        return is_off ? "off" : to_text(*value);
    }
    std::string operator()(const LatencyShape* shape) const {
        return std::string(*shape == LatencyShape::uniform ? "" : word_for(*shape));
    }
    std::string operator()(const std::optional<std::string>* text) const {
        return *text ? print_text(**text) : "";
    }
    std::string operator()(const std::optional<MustViolate>* value) const {
        const std::optional<MustViolate>& must = *value;
        if (!must) return "";
        std::string properties = print_text(must->property);
        for (const std::string& alternative : must->alternatives)
            properties += " or " + print_text(alternative);
        return fmt::format("violate {} within {} seeds", properties, must->seeds);
    }
    std::string operator()(const InitialLogs*) const { return ""; }  // log_phrase() prints them
    std::string operator()(const Requirements* value) const {
        if (!*value) return "";
        std::string words;
        for (const Feature feature : **value)
            words += fmt::format("{}{}", words.empty() ? "" : " ", word_for(feature));
        return words.empty() ? "nothing" : words;
    }
    std::string operator()(const OptionValues*) const { return ""; }  // each has its own line
    template <class T>
    std::string operator()(const T* value) const {
        if constexpr (std::is_enum_v<T>)
            return std::string(word_for(*value));
        else
            return to_text(*value);
    }

    std::string count(std::uint64_t value) const {
        if (form == SettingRow::Form::size || form == SettingRow::Form::sector)
            return size_to_text(value);
        if (form == SettingRow::Form::server) return fmt::format("n{}", value);
        const bool is_off = form == SettingRow::Form::positive_or_off && value == 0;
        return is_off ? "off" : std::to_string(value);
    }
};

}  // namespace

std::string_view statement_of(Setting setting) {
    for (const SettingRow& row : setting_rows())
        if (row.setting == setting) return row.statement();
    check_failed("this setting has no row");
}

Phrase phrase_of(Setup setup, const std::set<Setting>& settings) {
    return phrase_of(setting_rows(setup), settings);
}

Phrase phrase_of(const SettingRows& rows, const std::set<Setting>& settings) {
    Phrase phrase;
    for (const SettingRow& row : rows) {
        if (!settings.contains(row.setting)) continue;
        const std::string value = std::visit(ValuePrinter{row.values.form}, row.field);
        if (value.empty()) continue;
        phrase.statement = row.statement();
        if (!phrase.body.empty()) phrase.body += ' ';
        phrase.body += row.part().empty() ? value : fmt::format("{} {}", row.part(), value);
    }
    return phrase;
}

std::string print_terms(const std::vector<std::uint64_t>& terms) {
    std::string text = "terms";
    for (const std::uint64_t term : terms) text += fmt::format(" {}", term);
    return text;
}

Phrase log_phrase(NodeSet owners, const std::vector<std::uint64_t>& terms) {
    std::string text;
    while (!owners.is_empty()) {
        Range<NodeId> range(owners.lowest());
        while (owners.contains(NodeId{range.max.value + 1})) ++range.max.value;
        // Three nodes or more are written as a range.
        if (range.max.value < range.min.value + 2) range.max = range.min;
        text += print_range(range) + " ";
        for (NodeId id = range.min; id <= range.max; ++id.value) owners.erase(id);
    }
    return {"log", text + print_terms(terms), ""};
}

std::vector<Setting> changed_settings(Setup setup) {
    std::vector<Setting> changed;
    for (const SettingRow& row : setting_rows(setup))
        if (row.setting != Setting::log && is_changed(row) &&
            (changed.empty() || changed.back() != row.setting))
            changed.push_back(row.setting);
    return changed;
}

}  // namespace whitewater::scenarios
