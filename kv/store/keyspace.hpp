// The keys and values of the store, in order, with the revisions in which they changed.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/bytes.hpp"

namespace whitewater::kv {

// Counts the commands that have changed the keyspace. As in etcd, an empty one has revision 1.
using Revision = std::int64_t;

// The life of a key. All three numbers are 0 while it doesn't exist.
struct Stamp {
    Revision created = 0;
    Revision modified = 0;
    std::int64_t version = 0;  // the number of writes since it was created
    friend bool operator==(const Stamp&, const Stamp&) = default;
};

// Holds only the newest value of each key. Changes belong to the next revision, and end_revision()
// completes that one.
class Keyspace {
  public:
    struct Held {
        std::string value;
        Stamp stamp;
        std::uint64_t key_hash = 0;
        std::uint64_t word = 0;  // the pair's part of the hash
    };
    // Orders keys by their bytes. Most keys are so short that a call of memcmp takes longer.
    struct KeyOrder {
        using is_transparent = void;
        bool operator()(std::string_view a, std::string_view b) const {
            for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i)
                if (a[i] != b[i]) return std::char_traits<char>::lt(a[i], b[i]);
            return a.size() < b.size();
        }
    };
    using Pairs = std::map<std::string, Held, KeyOrder>;

    const Pairs& pairs() const { return pairs_; }
    // Returns null if the key does not exist.
    const Held* find(std::string_view key) const;

    void put(std::string_view key, std::string_view value);
    void remove(std::string_view key);
    // Does nothing if nothing has changed since the last call.
    void end_revision() { completed_ = revision_; }
    // Returns the revision of the last change, even if it isn't complete.
    Revision revision() const { return revision_; }

    // Returns the bytes that save() writes for the pairs.
    std::uint64_t size() const { return size_; }
    // Returns a hash of everything, in O(1).
    std::uint64_t hash() const {
        return hash_ + static_cast<std::uint64_t>(revision_ - 1) * 0x9E3779B97F4A7C15U;
    }

    // Appends the revision and all pairs.
    void save(Bytes& out) const;
    // Returns nullopt if the bytes are malformed.
    static std::optional<Keyspace> load(Reader& from);

  private:
    Pairs::iterator insert(Pairs::const_iterator before, std::string_view key);
    void assign(Held& held, std::string_view value, const Stamp& stamp);

    Pairs pairs_;
    Revision revision_ = 1;
    Revision completed_ = 1;
    std::uint64_t size_ = 0;
    std::uint64_t hash_ = 0;  // the exclusive or of the words of all pairs
};

}  // namespace whitewater::kv
