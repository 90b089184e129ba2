// A value from EDN or JSON, and its place in the file.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::linearizability {

// Letter case never matters for a keyword.
inline bool is_same_word(std::string_view a, std::string_view b) {
    return std::ranges::equal(a, b,
                              [](char x, char y) { return in_lower_case(x) == in_lower_case(y); });
}

// A value doesn't own its text and items. They belong to the text that it was read from and to a
// DataStore, so copies are cheap.
struct Datum {
    enum class Kind : std::uint8_t {
        nil,      // nil in EDN, null in JSON
        boolean,  // `integer` is 0 or 1
        integer,
        text,  // a string
        name,  // a keyword or symbol, without its colon; or a number that is no 64-bit integer, as
               // written
        list,  // a list, vector or set; `integer` is 1 for a set
        map    // `items` holds keys and values in turn
    };

    class Items {
      public:
        Items() = default;
        Items(const Datum* first, std::size_t count) : first_(first), count_(count) {}

        std::size_t size() const { return count_; }
        bool empty() const { return count_ == 0; }
        const Datum& operator[](std::size_t i) const { return first_[i]; }
        const Datum* begin() const { return first_; }
        const Datum* end() const { return first_ + count_; }

      private:
        const Datum* first_ = nullptr;
        std::size_t count_ = 0;
    };

    Kind kind = Kind::nil;
    int line = 0;    // starts at 1
    int column = 0;  // starts at 1 and counts bytes
    std::int64_t integer = 0;
    std::string_view text;  // for a text or a name, and for an integer such as 07
    Items items;

    bool is_nil() const { return kind == Kind::nil; }
    bool is_word() const { return kind == Kind::text || kind == Kind::name; }
    bool is_list_of(std::size_t count) const { return kind == Kind::list && items.size() == count; }

    // Returns the value of the text or name `key` in a map. Returns nullptr if there is none, or if
    // this is not a map.
    const Datum* find(std::string_view key) const;
    // Does the same but, if there is none, also takes a key in another letter case.
    const Datum* field(std::string_view key) const;
};

// Formats a value for messages: 3, "3", [1 2], nil. Equal values have equal texts: maps and sets
// are sorted, and 1.50 becomes 1.5.
std::string to_text(const Datum& datum);
// Returns a text without its quotes, and other values as above.
std::string text_of(const Datum& datum);

// Returns true if both have the same text. This is quicker than comparing the texts.
bool is_same_value(const Datum& a, const Datum& b);

// Copies of sequences, which never move.
template <class T>
class StableCopies {
  public:
    const T* add(const T* first, std::size_t count) {
        if (blocks_.empty() || blocks_.back().capacity() - blocks_.back().size() < count) {
            constexpr std::size_t bytes_per_block = 65'536;
            blocks_.emplace_back();
            blocks_.back().reserve(std::max(count, bytes_per_block / sizeof(T)));
        }
        std::vector<T>& block = blocks_.back();
        const std::size_t start = block.size();
        block.insert(block.end(), first, first + count);
        return block.data() + start;
    }

  private:
    std::vector<std::vector<T>> blocks_;
};

// Owns the items of values, and texts that are not written literally in the file.
class DataStore {
  public:
    std::string_view keep(std::string_view text) {
        return text.empty() ? text
                            : std::string_view(texts_.add(text.data(), text.size()), text.size());
    }
    // Returns the text in lower case.
    std::string_view keyword(std::string_view text) {
        const auto is_upper = [](char c) { return c != in_lower_case(c); };
        return std::ranges::any_of(text, is_upper) ? keep(in_lower_case(text)) : text;
    }
    Datum::Items keep(const Datum::Items& items) {
        return items.empty() ? items
                             : Datum::Items(items_.add(items.begin(), items.size()), items.size());
    }

  private:
    StableCopies<char> texts_;
    StableCopies<Datum> items_;
};

// Characters and numbers as EDN and JSON write them.

inline bool is_space(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == '\v';
}
constexpr bool is_control(char c) {
    return static_cast<unsigned char>(c) < ' ';
}
// Returns true for words that were meant as numbers: 12, -3, 1.0, and even 1x.
inline bool looks_like_a_number(std::string_view word) {
    const bool is_signed = word.size() > 1 && (word.front() == '-' || word.front() == '+');
    return !word.empty() && is_digit(is_signed ? word[1] : word.front());
}

// Returns true if all of `text` is one number in JSON's syntax.
bool is_json_number(std::string_view text);

// Returns the same text for 1.5, 1.50, 15e-1, and 1.5M. Other words remain as they are.
std::string plain_number(std::string_view word);

// Appends the UTF-8 encoding of the code point.
//
// REQUIRES: `point` is below 0x110000 and is not a surrogate (0xD800 to 0xDFFF).
void append_utf8(std::string& text, std::uint32_t point);

}  // namespace whitewater::linearizability
