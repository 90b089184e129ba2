// Prints the setup lines.
#include <fmt/format.h>

#include <type_traits>

#include "scenarios/language/print/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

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
    check_failed(__FILE__, __LINE__, "this setting has no row");
}

Phrase phrase_of(const Setup& setup, const std::set<Setting>& settings) {
    Phrase phrase;
    Setup values = setup;
    for (const SettingRow& row : setting_rows(values)) {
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

std::vector<Setting> changed_settings(const Setup& setup) {
    std::vector<Setting> changed;
    Setup values = setup;
    for (const SettingRow& row : setting_rows(values))
        if (row.setting != Setting::log && is_changed(row) &&
            (changed.empty() || changed.back() != row.setting))
            changed.push_back(row.setting);
    return changed;
}

}  // namespace whitewater::scenarios
