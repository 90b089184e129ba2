// Represents values as small numbers. Equal strings have equal numbers, and appending copies no
// text.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/probe_table.hpp"

namespace whitewater::linearizability {

// A value of one key. It has a meaning only for the `Values` that returned it.
using ValueId = std::uint32_t;

// A polynomial hash of a text, modulo 2^64. It doesn't depend on how the text was assembled.
using TextHash = std::uint64_t;

// All values that one key may hold. A value is a chain of pieces: the value that was appended to,
// and the text that was appended. So a search can append to long strings a million times without
// copying them, and it compares states by comparing numbers.
//
// If two hashes are equal, the texts are compared. So no result depends on luck.
class Values {
  public:
    static constexpr ValueId none = 0;               // the key is missing
    static constexpr ValueId empty = 1;              // the empty string
    static constexpr ValueId impossible = 2;         // equal to no value that a key can hold
    static constexpr ValueId unknown = 0xFFFFFFFFU;  // returned by find(); not a value

    Values();

    // Returns the value of `text`, which must outlive this object.
    ValueId intern(std::string_view text);
    ValueId intern_optional(const std::optional<std::string_view>& value) {
        return value ? intern(*value) : none;
    }

    // Returns the value of `text`, or `unknown` if there is none yet.
    ValueId find(std::string_view text) const;

    // Does the same for a text with a known hash. The empty text has the hash 0. If `b` has n
    // characters, then hash(b) = hash(ab) - hash(a) * hash_factor^n.
    ValueId find(std::string_view text, TextHash hash) const;
    static constexpr TextHash hash_factor = 0x9E3779B97F4A7C15U;
    static constexpr TextHash extended(TextHash hash, char next) {
        return hash * hash_factor + std::uint64_t{static_cast<unsigned char>(next)} + 1;
    }

    // Returns the value of `base` followed by `suffix`. If `base` is none, that is `suffix`.
    //
    // REQUIRES: `suffix` came from intern().
    ValueId append(ValueId base, ValueId suffix);

    // Returns true if `whole` begins with `start`. none is a prefix only of itself.
    //
    // REQUIRES: `whole` came from intern() or is none.
    bool starts_with(ValueId whole, ValueId start);

    // Returns true if `whole` begins with `base` followed by `suffix`. Unlike append(), this
    // creates no value.
    //
    // REQUIRES: `suffix` came from intern(). So did `whole`, or it is none.
    bool starts_with(ValueId whole, ValueId base, ValueId suffix);

    // Returns the number of values. Every ValueId is smaller.
    std::size_t size() const { return nodes_.size(); }
    void reserve(std::size_t count) {
        nodes_.reserve(count);
        by_text_.reserve(count);
    }

    bool has_text(ValueId value) const { return value != none && value != impossible; }
    // REQUIRES: `value` came from intern().
    std::string_view text(ValueId value) const { return nodes_[value].piece; }
    std::size_t length(ValueId value) const { return nodes_[value].length; }

  private:
    struct Node {
        ValueId parent = none;
        std::string_view piece;  // the text that it adds to its parent
        std::size_t length = 0;  // of the whole text
        TextHash hash = 0;
        ValueId known_prefix_of = none;  // the last `whole` that was found to begin with this value
    };

    ValueId add(ValueId parent, std::string_view piece);
    bool equal(ValueId value, ValueId base, std::string_view suffix) const;

    std::vector<Node> nodes_;
    ProbeTable by_text_;
    ProbeTable by_append_;                    // (base, suffix) -> index into the two vectors below
    std::vector<std::uint64_t> append_keys_;  // base << 32 | suffix
    std::vector<ValueId> append_results_;
};

}  // namespace whitewater::linearizability
