// Decomposes a value into what produced it: a write, and the appends that followed it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {

class Decomposition {
  public:
    // The history must outlive this object. Once it has visited more than `max_visits` items, or as
    // much text as takes the same time, it reports several ways for each value.
    explicit Decomposition(const KeyHistory& history, std::uint64_t max_visits = ~std::uint64_t{0});

    // Finds out how the key can have come to hold `value`, as seen by an operation that returned at
    // `seen`. `ways` is 0, 1, or 2, which means several. If it is 1, `items` are the items that
    // produced the value, the latest last. The first is a write, or `items.size()` for the key's
    // initial value; the others are appends. Items at the front that an earlier call has reported
    // may be missing, except for one. The result is valid until the next call.
    //
    // For texts that were appended to, a way counts only if all its parts were called before
    // `seen`. If there is no such way, one with later parts is returned. If several items can have
    // produced a part, one is guessed: the latest that occurs in the text only once. Usually that
    // is right, because most repeated texts recur only after a long time.
    //
    // This is fast if the values come sorted by text, because only the difference to the previous
    // text is decomposed.
    struct Parts {
        std::uint8_t ways = 0;
        bool is_guess = false;
        const std::vector<Item>& items;
    };
    Parts decompose(ValueId value, Position seen);

    std::uint64_t visits() const { return visits_; }

  private:
    // The items that write one value, or that append one text.
    struct Producers {
        std::uint8_t count = 0;  // 2 means several
        Item item = no_item;     // one of them; other_producer_ leads to the others
    };
    // How one prefix of the current text can have been produced.
    struct Prefix {
        bool has_way = false;
        bool is_guess = false;
        bool is_reported = false;
        Item last = no_item;      // its last part
        std::uint32_t start = 0;  // where that was appended; if written, the length
        Position called = 0;      // the latest call of any of its parts
        TextHash hash = 0;
        // Some ways were not in time. This is the earliest moment at which one of them would be.
        Position late = never_returned;
        // `first_late` is the smallest `late` of this prefix and all shorter ones. `last_choice` is
        // the moment from which on all their alternative ways are in time.
        Position first_late = never_returned;
        Position last_choice = 0;
    };

    std::uint32_t length_of(ValueId value) const {
        return static_cast<std::uint32_t>(history_.values.length(value));
    }
    void add_producers();
    void add(Producers& producers, Item producer);
    void decompose_text(std::string_view text);
    void revise_prefixes();
    void begin_text();
    void decompose_prefix(std::string_view text, std::uint32_t end);
    void combine(Prefix& prefix, std::uint32_t start, Producers last, const Prefix& base);
    void consider(Prefix& prefix, std::uint32_t start, Item last, const Prefix& base);
    bool is_in(const Prefix& prefix, Item item);
    Position call_of(Item item) const {
        return item < history_.items.size() ? history_.items[item].call : 0;
    }
    Producers producers_of(const std::vector<Producers>& by_value, std::string_view text,
                           TextHash hash);

    const KeyHistory& history_;
    const std::uint64_t max_visits_;
    std::uint64_t visits_ = 0;
    std::vector<Producers> writers_;    // by value
    std::vector<Producers> appenders_;  // by the text that they append
    std::vector<Item> other_producer_;  // by item: another that produces the same, or no_item
    std::vector<std::uint8_t> is_written_length_;   // by length: 1 if such a text is written
    std::vector<std::uint8_t> is_appended_length_;  // by length: 1 if one is appended
    std::vector<TextHash> powers_;  // by length of appended texts: the factor's powers; see Values
    bool is_always_ambiguous_ = false;  // because an empty text is appended somewhere

    std::string_view text_;            // the current text
    Position seen_ = 0;                // when it was seen
    std::vector<Prefix> prefixes_;     // by length
    std::vector<std::uint32_t> live_;  // lengths of the prefixes that can be appended to, ascending
    std::vector<Item> items_;          // the result
};

}  // namespace whitewater::linearizability
