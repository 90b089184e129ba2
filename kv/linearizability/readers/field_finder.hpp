// Finds the fields of a line by name, however they are nested, spelled, or renamed.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kv/linearizability/recorded/datum.hpp"

namespace whitewater::linearizability {

// The user's --field options: pairs of our name for a field or a value, and the file's name for it.
using Renamings = std::vector<std::pair<std::string, std::string>>;

// Returns our name for a value, such as "put" for 1 or "PUT". The value 1 may also stand for an
// outcome, so `is_wanted` selects among our names.
template <class IsWanted>
std::string standard_name_of(const Datum& value, const Renamings& renamings, IsWanted is_wanted) {
    const std::string word = text_of(value);
    for (const auto& [ours, theirs] : renamings)
        if (is_same_word(theirs, word) && is_wanted(ours)) return ours;
    return in_lower_case(word);
}

// Returns true for nil, "", [], and {}.
bool is_blank(const Datum& value);

// Returns true for a text such as "" or "NOT_FOUND", with which clients log a missing key.
bool may_stand_for_nil(const Datum& value);

// Returns the value that a word of CSV or logfmt stands for: nil, a boolean, a number, or a text.
Datum datum_of_word(std::string_view word, int line, std::size_t column);

// Returns the name of a field, which stands before its value, or "" for nullptr.
// REQUIRES: `value` points to a value among the items of a map.
inline std::string_view name_of_field(const Datum* value) {
    return value == nullptr ? std::string_view() : std::prev(value)->text;
}

// Looks up the fields of one JSON object or CSV row, including nested ones, and remembers which
// were used. The object must outlive the lookups.
class FieldFinder {
  public:
    using Names = std::initializer_list<std::string_view>;
    // Where a lookup searches: only in the map that prefer_map_of() chose, or at any depth.
    enum class Reach : std::uint8_t { home, anywhere };

    struct Field {
        const Datum* name;
        const Datum* value;
        std::size_t parent;     // 1 + the index of the enclosing field; 0 at the top
        bool is_taken = false;  // true if a reader has used it
        bool is_open = false;   // true if a reader has used a field nested in this one
    };

    explicit FieldFinder(const Renamings& renamings) : renamings_(renamings) {}
    // Starts over with the fields of `map`.
    void assign(const Datum& map);

    // Returns the field that the user gave for the first name, or else the first unused field with
    // one of the names, or nullptr. "Input.Key" is a path, and "entryTerm" equals "entry_term".
    const Field* find(Names names, Reach reach = Reach::anywhere);
    // Finds a field as find() does, marks it as used, and returns its value or nullptr.
    const Datum* take(Names names, Reach reach = Reach::anywhere);
    // Makes lookups prefer the map that holds this field. At first, they prefer the outermost map.
    void prefer_map_of(const Field& field) { preferred_map_ = field.parent; }

    const std::vector<Field>& fields() const { return fields_; }
    // Appends the name, and then the value, of each field that no reader has used.
    void add_unused(std::vector<Datum>& unused) const;
    // Returns an error's text if two different fields have fitted a name equally well, or else "".
    const std::string& ambiguity() const { return ambiguity_; }
    // Returns an error's text that lists the fields, and says how to name the right one.
    std::string missing(std::string_view name) const;

  private:
    void add(const Datum& map, std::size_t parent);
    bool has_path(const Field& field, std::string_view path) const;
    bool is_used(const Field& field) const;
    std::string path_of(const Field& field) const;

    const Renamings& renamings_;
    std::vector<Field> fields_;
    std::size_t preferred_map_ = 0;
    std::string ambiguity_;
};

}  // namespace whitewater::linearizability
