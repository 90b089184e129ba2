// A parser for both EDN and JSON.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/result.hpp"

namespace whitewater::linearizability {

enum class Syntax : std::uint8_t { edn, json };

// A table for each kind of token says which characters end it.
using Endings = std::array<bool, 256>;

consteval Endings endings_where(bool (*ends)(char)) {
    Endings table{};
    for (std::size_t byte = 0; byte < table.size(); ++byte)
        table[byte] = ends(static_cast<char>(byte));
    return table;
}

// The part of a string that needs no unescaping.
inline constexpr Endings ends_plain_text =
    endings_where([](char c) { return is_control(c) || c == '"' || c == '\\'; });

// Returns the text from `position` up to the next of `ends`, and moves `position` there.
inline std::string_view take_token(std::string_view text, std::size_t& position,
                                   const Endings& ends) {
    const std::size_t start = position;
    std::size_t end = start;
    while (end < text.size() && !ends[static_cast<unsigned char>(text[end])]) ++end;
    position = end;
    return {text.data() + start, end - start};
}

// Reads one value after the other.
//
// Values may be nested up to 64 levels deep, and a map must not contain a key twice. All of JSON
// and EDN is accepted, with two simplifications for EDN: tags, such as #inst, are skipped, and
// characters, such as \a, become texts. So is what Clojure and Python print beyond them, such as
// #"regex", #<Object>, and NaN.
class DataParser {
  public:
    // `first_line` is the number of the text's first line. The text and `store` must outlive the
    // values.
    DataParser(std::string_view text, Syntax syntax, DataStore& store, int first_line = 1)
        : text_(text), syntax_(syntax), store_(store), line_(first_line) {}

    // Skips the first `count` characters.
    //
    // REQUIRES: nothing was read, and there is no newline among them.
    void skip(std::size_t count) { at_ = count; }

    // Reads the next value. Returns false at the end of the text and after an error.
    bool next(Datum& datum);

    // Reads the next map for a caller that soon forgets it: `datum.items` remains valid only until
    // the next call, but all that they refer to remains valid. If the text has lists of maps, this
    // returns the maps in them.
    bool next_event(Datum& datum);

    // Returns the error, if there was one. It names `file`, line, and column.
    std::optional<Diagnostic> error(const std::string& file) const;

    // Returns true if the error is that the text ends within its last event, or within the list
    // around the events.
    bool is_cut_off() const;

  private:
    enum class Lifetime : std::uint8_t { of_store, until_next_call };

    bool is_at_end() const { return at_ == text_.size(); }
    char peek() const { return is_at_end() ? '\0' : text_[at_]; }
    int column() const { return static_cast<int>(at_ - line_start_) + 1; }
    char take();

    bool fail(std::string_view message);
    bool fail_at(const Datum& datum, std::string_view message);

    bool skip_blanks();
    bool skip_any_blanks();
    bool skip_after_hash();
    bool read(Datum& datum, int depth);
    bool read_edn(Datum& datum, int depth);
    bool read_after_hash(Datum& datum, int depth);
    bool read_items(Datum& datum, Datum::Kind kind, char close, int depth);
    bool has_no_key_twice(const Datum& map);
    bool read_string(Datum& datum);
    bool read_escapes(Datum& datum);
    bool read_escape(std::string& text);
    bool read_code_point(std::string& text);
    bool read_hex(std::uint32_t& point);
    std::string_view take_word();
    bool read_word(Datum& datum);
    bool read_json_word(Datum& datum);

    std::string_view text_;
    Syntax syntax_;
    DataStore& store_;
    int line_;
    std::size_t at_ = 0;
    std::size_t line_start_ = 0;
    std::size_t event_start_ = 0;
    std::vector<Datum> items_;  // of the containers that are being read, one after the other
    Lifetime lifetime_ = Lifetime::of_store;  // of the items of a map that is in no other value
    std::optional<Datum> list_;               // where the list begins in which next_event() is
    char list_end_ = ']';
    int ignoring_ = 0;  // how many ignored values are being read, one within the other
    std::string message_;
    int error_line_ = 0;
    int error_column_ = 0;
};

// Returns the value of EDN that makes up all of `text`, or nullopt. "[a][1]" is no such value.
std::optional<Datum> whole_value(std::string_view text, DataStore& store, int line);

}  // namespace whitewater::linearizability
