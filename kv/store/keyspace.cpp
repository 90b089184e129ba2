// How a change updates the stamp of its key, the size, and the hash.
#include "kv/store/keyspace.hpp"

#include <bit>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::kv {

namespace {

constexpr std::size_t header_size = 16;                  // the revision and the number of pairs
constexpr std::uint64_t bytes_per_pair = 2 * 4 + 3 * 8;  // two lengths and a stamp

std::uint64_t bits(std::int64_t number) {
    return static_cast<std::uint64_t>(number);
}

// No store lives long enough for a number that could overflow.
std::int64_t read_number(Reader& from) {
    return static_cast<std::int64_t>(from.u64() & (UINT64_MAX >> 2));
}

}  // namespace

const Keyspace::Held* Keyspace::find(std::string_view key) const {
    const auto found = pairs_.find(key);
    return found == pairs_.end() ? nullptr : &found->second;
}

[[gnu::flatten]] void Keyspace::put(std::string_view key, std::string_view value) {
    revision_ = completed_ + 1;
    auto found = pairs_.lower_bound(key);
    if (found == pairs_.end() || KeyOrder()(key, found->first)) found = insert(found, key);
    const Stamp& old = found->second.stamp;
    assign(found->second, value,
           {old.version == 0 ? revision_ : old.created, revision_, old.version + 1});
}

void Keyspace::remove(std::string_view key) {
    const auto found = pairs_.find(key);
    if (found == pairs_.end()) return;
    revision_ = completed_ + 1;
    size_ -= bytes_per_pair + key.size() + found->second.value.size();
    hash_ ^= found->second.word;
    pairs_.erase(found);
}

// REQUIRES: the key is new.
Keyspace::Pairs::iterator Keyspace::insert(Pairs::const_iterator before, std::string_view key) {
    size_ += bytes_per_pair + key.size();
    return pairs_.emplace_hint(before, key, Held{{}, {}, hash_text(key), 0});
}

void Keyspace::assign(Held& held, std::string_view value, const Stamp& stamp) {
    const std::uint64_t life = bits(stamp.modified) ^ std::rotl(bits(stamp.created), 21) ^
                               std::rotl(bits(stamp.version), 42);
    const std::uint64_t word = mix(hash_text(value, held.key_hash) ^ life);
    hash_ ^= held.word ^ word;
    size_ += value.size();
    size_ -= held.value.size();
    held.value = value;
    held.stamp = stamp;
    held.word = word;
}

void Keyspace::save(Bytes& out) const {
    FixedWriter to = appending(header_size + static_cast<std::size_t>(size_), out);
    to.u64(bits(revision_));
    to.u64(pairs_.size());
    for (const auto& [key, held] : pairs_) {
        to.blob(as_bytes(key));
        to.blob(as_bytes(held.value));
        for (const auto number : {held.stamp.created, held.stamp.modified, held.stamp.version})
            to.u64(bits(number));
    }
}

[[gnu::flatten]] std::optional<Keyspace> Keyspace::load(Reader& from) {
    Keyspace keys;
    keys.completed_ = keys.revision_ = read_number(from);
    for (std::uint64_t left = from.u64(); left > 0 && from.ok(); --left) {
        const std::string_view key = as_text(from.blob());
        const std::string_view value = as_text(from.blob());
        const Stamp stamp{read_number(from), read_number(from), read_number(from)};
        if (!keys.pairs_.empty() && key <= keys.pairs_.rbegin()->first) return std::nullopt;
        keys.assign(keys.insert(keys.pairs_.end(), key)->second, value, stamp);
    }
    if (!from.ok()) return std::nullopt;
    return keys;
}

}  // namespace whitewater::kv
