// Scans a line field by field, and gives up on everything that needs a closer look.
#include "kv/linearizability/readers/formats.hpp"

#include <array>

#include "kv/linearizability/recorded/datum.hpp"

namespace whitewater::linearizability {
namespace {

constexpr std::uint32_t bit(char letter) {
    return 1U << (letter - 'a');
}

// Returns the first letter of a field of events, or '\0' for any other.
char field_named(std::string_view name) {
    if (name.size() != 1) return name == "id" ? 'i' : '\0';
    constexpr std::uint32_t known =
        bit('t') | bit('p') | bit('e') | bit('f') | bit('k') | bit('v') | bit('r');
    return name[0] >= 'a' && name[0] <= 'z' && (known & bit(name[0])) != 0 ? name[0] : '\0';
}

class PlainLine {
  public:
    PlainLine(std::string_view line, int number, DataStore& store)
        : line_(line), number_(number), store_(store) {}

    bool read(LoggedEvent& event) {
        event.clear();
        event.line = number_;
        event.column = 1;
        if (!skip('{')) return false;
        do {
            std::string_view name;
            Datum value;
            if (!take_name(name) || !skip_mark(':') || !take_value(value)) return false;
            const char field = field_named(name);
            if (field == '\0' ? !add_other_field(name, value, event)
                              : !store_field(field, value, event))
                return false;
        } while (skip_mark(','));
        const bool has_result = (seen_ & bit('r')) != 0;
        if (has_result && event.type != LoggedEvent::Type::ok) return false;
        return skip('}') && at_ == line_.size() && (seen_ & bit('e')) != 0 &&
               (seen_ & bit('p')) != 0;
    }

  private:
    char peek(std::size_t ahead = 0) const {
        return at_ + ahead < line_.size() ? line_[at_ + ahead] : '\0';
    }
    bool skip(char expected) {
        const bool is_there = peek() == expected;
        at_ += is_there ? 1 : 0;
        return is_there;
    }

    // Many programs write a blank after each comma and colon.
    bool skip_mark(char expected) {
        if (!skip(expected)) return false;
        skip(' ');
        return true;
    }

    // Returns false if the line has this field twice, or if it is one of ours in upper case.
    static bool add_other_field(std::string_view name, const Datum& value, LoggedEvent& event) {
        constexpr std::size_t max_fields = 32;
        std::vector<Datum>& fields = event.other_fields;
        for (std::size_t i = 0; i < fields.size(); i += 2)
            if (fields[i].text == name) return false;
        if (name.size() <= 2 && field_named(in_lower_case(name)) != '\0') return false;
        fields.emplace_back().text = name;
        fields.push_back(value);
        return fields.size() < 2 * max_fields;
    }

    bool take_value(Datum& value) {
        value.line = number_;
        value.column = static_cast<int>(at_) + 1;
        const char first = peek();
        if (first == '"') return take_string(value);
        if (is_digit(first)) return take_number(value);
        if (first == '[') return take_pair(value);
        constexpr std::array<std::string_view, 3> words = {"null", "false", "true"};
        for (std::size_t i = 0; i < words.size(); ++i) {
            if (!line_.substr(at_).starts_with(words[i])) continue;
            at_ += words[i].size();
            value.kind = i == 0 ? Datum::Kind::nil : Datum::Kind::boolean;
            value.integer = words[i] == "true" ? 1 : 0;
            return true;
        }
        return false;
    }

    bool take_name(std::string_view& text) {
        if (peek() != '"') return false;
        text = take_token(line_, ++at_, ends_plain_text);
        return skip('"');
    }

    bool take_string(Datum& value) {
        value.kind = Datum::Kind::text;
        return take_name(value.text);
    }

    bool take_number(Datum& value) {
        constexpr std::size_t max_digits = 19;
        const std::size_t start = at_;
        std::size_t digits = 0;
        std::uint64_t number = 0;
        for (; digits < max_digits && is_digit(peek(digits)); ++digits)
            number = 10 * number + static_cast<std::uint64_t>(peek(digits) - '0');
        at_ += digits;
        value.integer = static_cast<std::int64_t>(number);
        value.kind = Datum::Kind::integer;
        const bool has_leading_zero = line_[start] == '0' && at_ - start > 1;
        const bool goes_on = peek() != ',' && peek() != '}' && peek() != ']';
        return !has_leading_zero && !goes_on && value.integer >= 0;
    }

    // Reads the two values of a cas.
    bool take_pair(Datum& value) {
        std::array<Datum, 2> items;
        ++at_;
        if (peek() == '[' || !take_value(items[0]) || !skip_mark(',')) return false;
        if (peek() == '[' || !take_value(items[1]) || !skip(']')) return false;
        value.kind = Datum::Kind::list;
        value.items = store_.keep(Datum::Items(items.data(), items.size()));
        return true;
    }

    // Returns the text of a name, or of a number as it is written.
    std::string_view name_of(const Datum& value) const {
        if (value.kind == Datum::Kind::text) return value.text;
        const std::size_t start = static_cast<std::size_t>(value.column) - 1;
        return line_.substr(start, at_ - start);
    }

    // Returns false if the field is repeated, or has a value of the wrong kind.
    bool store_field(char field, const Datum& value, LoggedEvent& event) {
        if ((seen_ & bit(field)) != 0) return false;
        seen_ |= bit(field);
        const bool is_integer = value.kind == Datum::Kind::integer;
        const bool is_name = is_integer || value.kind == Datum::Kind::text;
        switch (field) {
            case 't':
                event.time = value.integer;
                event.has_time = true;
                return is_integer;
            case 'p': {
                const auto process = process_of(value);
                event.process = process.value_or(0);
                return process.has_value();
            }
            case 'e': {
                const auto type = event_type(value.text);
                event.type = type.value_or(LoggedEvent::Type::invoke);
                return type.has_value();
            }
            case 'i':
                event.id = name_of(value);
                return is_name;
            case 'f':
                event.f = store_.keyword(name_of(value));
                return is_name;
            case 'k':
                event.key = name_of(value);
                event.has_key = true;
                if (is_integer) event.key_kind = Datum::Kind::name;
                return is_name;
            case 'v':
                event.value = value;
                event.has_value = true;
                return true;
            default:
                break;
        }
        event.is_mismatch = value.integer == 0;
        return value.kind == Datum::Kind::boolean;
    }

    const std::string_view line_;
    const int number_;
    DataStore& store_;
    std::size_t at_ = 0;
    std::uint32_t seen_ = 0;  // a bit for each field
};

}  // namespace

bool read_plain_event(std::string_view line, int number, DataStore& store, LoggedEvent& event) {
    return PlainLine(line, number, store).read(event);
}

}  // namespace whitewater::linearizability
