// Writes and reads a chunk of a binary trace: consecutive events with their facts and texts, stored
// in columns.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/trace.hpp"

namespace whitewater::sim {

// The columns of a chunk, in the order of the file. tools/docs/traces.md describes them.
enum class ChunkColumn : std::uint8_t {
    wide,
    state_entity,
    state_field,
    state_value,
    kind,
    node,
    mask,
    time,
    label,
    peer,
    cause,
    msg,
    op,
    term,
    a,
    b,
    fact_seq,
    fact_field,
    fact_entity,
    fact_before,
    fact_after,
    text_seq,
    text_size,
    text_bytes,
    long_text,
    long_bytes,
    detail_seq,
    detail_key,
    detail_value,
};
inline constexpr std::size_t chunk_columns = 29;
const char* name_of(ChunkColumn column);

// A chunk stores a text of this size or more only if no other text begins with it.
inline constexpr std::size_t long_text_size = 64;

// The first event of a chunk and the sizes of its lists.
struct ChunkRange {
    Seq first = 1;
    std::uint64_t events = 0;
    std::uint64_t facts = 0;
    std::uint64_t texts = 0;
};

// The value of each field of each entity at one moment of the run. It is 0 until it is set.
class FieldState {
  public:
    using Key = std::pair<std::uint8_t, std::uint8_t>;  // entity, field

    std::uint64_t at(Key key) const {
        const std::vector<std::uint64_t>& fields = fields_[key.first];
        return key.second < fields.size() ? fields[key.second] : 0;
    }
    // Returns a reference that is valid until the next call.
    std::uint64_t& slot(Key key) {
        std::vector<std::uint64_t>& fields = fields_[key.first];
        if (key.second >= fields.size()) fields.resize(std::size_t{key.second} + 1);
        return fields[key.second];
    }
    void set(Key key, std::uint64_t value) { slot(key) = value; }
    // Returns the values other than 0, by increasing key.
    std::vector<std::pair<Key, std::uint64_t>> values() const;

    friend bool operator==(const FieldState& a, const FieldState& b) {
        return a.values() == b.values();
    }

  private:
    std::array<std::vector<std::uint64_t>, 256> fields_;  // by entity
};

// Returns the state before the first event, which is the `before` of the first fact of each field.
FieldState initial_state(const Trace& trace);

struct ChunkStart {
    ChunkRange range;
    std::size_t fact = 0;  // position of the chunk's first fact in the trace
    std::size_t text = 0;  // position of the chunk's first text
};

// Returns the columns of a chunk, each after its size. Advances `state` from the start of the chunk
// to its end. REQUIRES: the trace violates no invariant, except that its first events may be
// missing.
Bytes encode_chunk(const Trace& trace, const ChunkStart& start, FieldState& state);

// Appends the events, facts, and texts of a chunk to `trace`, and advances `state`. The first chunk
// sets the state, and each later chunk must start with it. Returns an error, or an empty string.
// After an error, `trace` holds a part of the chunk. Memory is proportional to `columns`.
std::string decode_chunk(ByteView columns, const ChunkRange& range, FieldState& state,
                         Trace& trace);

}  // namespace whitewater::sim
