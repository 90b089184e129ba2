// Translates between the numbers of a trace and the names in its schema.
#pragma once

#include <bitset>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// A list of words that stand for their positions. A word is ignored if it is empty, repeats an
// earlier word, isn't UTF-8, or starts with a digit or sign. Its position then stays a number. So
// translating a value in both directions never changes it.
class WordList {
  public:
    WordList() = default;
    explicit WordList(std::vector<std::string> words);

    // Returns an empty view if the number has no word.
    std::string_view word(std::uint64_t number) const;
    std::optional<std::uint64_t> number(std::string_view word) const;

  private:
    std::vector<std::string> words_;
    std::map<std::string, std::uint64_t, std::less<>> numbers_;
};

// Finds the names of one schema quickly. If a label, `a`, `b`, or a fact's field has the name of a
// label list, its values are words of that list.
class Names {
  public:
    // A part of a record whose meaning depends on the kind: its label, `a`, or `b`.
    struct Column {
        std::string key;                  // the name in the schema, or "label", "a", or "b"
        bool is_named = false;            // whether the schema says that this kind uses it
        const WordList* words = nullptr;  // null if its values are numbers
    };
    struct KindNames {
        Column label;
        Column a;
        Column b;
        std::bitset<256> details{};  // by key: those of the schema whose names no column has

        bool may_have(DetailKey key) const { return details[std::to_underlying(key)]; }
    };

    struct DetailNames {
        std::string key;  // empty: the schema doesn't have this detail
        DetailType type{};
        const WordList* words = nullptr;
    };

    // Copies what it needs from the schema.
    explicit Names(const Schema& schema);
    Names(const Names&) = delete;
    Names& operator=(const Names&) = delete;

    const KindNames& of(Kind kind) const { return rows_[std::to_underlying(kind)]; }
    const DetailNames& of(DetailKey key) const { return details_[std::to_underlying(key)]; }
    const WordList& details() const { return detail_keys_; }
    const WordList& kinds() const { return kinds_; }
    const WordList& fields() const { return fields_; }
    // Returns the words for a field's values, or null if they are numbers.
    const WordList* values_of_field(std::uint8_t field) const { return field_values_[field]; }

  private:
    const WordList* list_named(const std::string& name) const;
    Column column(const std::string& name, const char* plain_key) const;

    std::map<std::string, WordList> lists_;
    WordList kinds_;
    WordList fields_;
    std::vector<KindNames> rows_;  // indexed by kind
    std::vector<const WordList*> field_values_;
    std::vector<DetailNames> details_;  // indexed by key
    WordList detail_keys_;
};

// Returns the address with a name such as "n3", "c1", or "-", or nullopt if there is none.
std::optional<NodeId> address_named(std::string_view name);

// Returns what the schema calls this kind of event; empty if it doesn't have the kind.
inline std::string_view name_of(Kind kind, const Schema& schema) {
    for (const Schema::KindRow& row : schema.kinds)
        if (row.kind == kind) return row.name;
    return {};
}

// Returns whether `id` is nobody, n1..n63, or c1..c63.
constexpr bool is_address(NodeId id) {
    return id == nobody || is_node(id) || (is_client(id) && id.value <= 64 + max_clients);
}

}  // namespace whitewater::sim
