// Splits one line of JSON into its values, without building a tree.
//
// A long trace has millions of lines. Most of their values are short words and small numbers, for
// which nlohmann::json's lexer and its tree would take ten times as long as judging the run. So
// only the other values, such as a text with an escape, go to that library.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::sim {

// A value of a JsonLine. All that a list or an object contains follows it in memory.
struct JsonValue {
    enum class Type : std::uint8_t { number, text, yes, no, list, object, other };

    struct Iterator {
        const JsonValue* value;

        const JsonValue& operator*() const { return *value; }
        void operator++() { value += 1 + value->descendants; }
        bool operator==(const Iterator&) const = default;
    };
    // These iterate over the items of a list, or the members of an object.
    Iterator begin() const { return {this + 1}; }
    Iterator end() const { return {this + 1 + descendants}; }
    // Returns the last member of an object with this key, or null.
    const JsonValue* find(std::string_view wanted) const;

    Type type = Type::other;
    std::uint32_t size = 0;         // the number of its items or members
    std::uint32_t descendants = 0;  // likewise, but with theirs
    std::uint64_t number = 0;       // an integer; a negative one in two's complement
    std::string_view key{};         // if it is a member of an object
    std::string_view text{};        // of a string, without escapes
    std::string_view source{};      // as the line has it
};

// Read what the functions of json_text.hpp wrote. Return nullopt for anything else.
std::optional<std::uint64_t> number_in(const JsonValue& value);
std::optional<std::string> string_in(const JsonValue& value);

class JsonLine {
  public:
    // Returns the line's value, or null if it isn't JSON. The value is valid as long as `line`,
    // until the next call. REQUIRES: the line has less than 4 GiB.
    const JsonValue* parse(std::string_view line);

  private:
    bool skip(char mark);
    bool add_value();
    bool read_scalar(JsonValue& value);
    bool read_with_library(JsonValue& value);

    std::string_view rest_;
    std::vector<JsonValue> values_;
    std::vector<std::size_t> open_;  // the positions of the unclosed lists and objects
    std::deque<std::string> unescaped_;
};

}  // namespace whitewater::sim
