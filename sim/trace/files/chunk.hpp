// Writes and reads a chunk of a binary trace: consecutive events with their facts and texts, stored
// in columns. This is their format; binary_layout.hpp has that of the file around them.
//
// An inflated chunk has 29 columns, and the last chunk of a failed run one more. Each is a u32 size
// followed by that many bytes. A varint has seven bits per byte, the lowest first, and the top bit
// is set if more bytes follow. A difference is a zigzag number: 0, -1, 1, -2, 2 become 0, 1, 2, 3,
// 4. Every varint is below 2^53.
//
// A chunk stores only the parts of an event that differ from a prediction, and the event's mask has
// a bit for each of them. At the start of a chunk, every prediction is 0:
//
//   Bit  Part   Prediction
//   1    time   that of the previous event
//   2    cause  that of the previous event
//   4    peer   that of the chunk's last event with the same kind and label
//   8    a      the same
//   16   b      the same
//   32   term   the same
//   64   label  that of the chunk's last event of the same kind
//   128  msg    for a `send` (kind 2), its own `seq`; for a `deliver` or `drop` (3, 4), its cause;
//               otherwise 0
//   256  op     0
//
//   #   Column        One per               Type    Value
//   0   wide          wide number           u64     see below
//   1   state_entity  state value           u8      address
//   2   state_field   state value           u8      field
//   3   state_value   state value           number  likely value: 0. The column has all values that
//                                                   aren't 0 at the chunk's start
//   4   kind          event                 u8
//   5   node          event                 u8      address
//   6   mask          event                 varint
//   7   time          event with bit 1      varint  microseconds since the previous event; for the
//                                                   chunk's first event, since 0
//   8   label         with bit 64           u8
//   9   peer          with bit 4            u8      address
//   10  cause         with bit 2            varint  `seq - cause`, or 0 for none
//   11  msg           with bit 128          varint  `seq - msg + 1`, or 0 for none
//   12  op            with bit 256          name
//   13  term          with bit 32           number  likely value: the prediction
//   14  a             with bit 8            number  the same
//   15  b             with bit 16           number  the same
//   16  fact_seq      fact                  varint  `seq` minus that of the previous fact; for the
//                                                   first fact, minus (the chunk's first `seq` - 1)
//   17  fact_field    fact                  varint  4 * field, + 1 if the fact isn't about its
//                                                   event's node, + 2 if `before` differs from the
//                                                   prediction
//   18  fact_entity   fact with + 1         u8      address
//   19  fact_before   fact with + 2         number  likely value: what the last fact set this field
//                                                   to, or else the state at the chunk's start.
//                                                   That is also the prediction
//   20  fact_after    fact                  number  likely value: `before`
//   21  text_seq      text                  varint  like fact_seq
//   22  text_size     text                  varint  in bytes
//   23  text_bytes    text below 64 bytes           the text
//   24  long_text     long text             varint  which text of the next column it begins: the
//                                                   difference from the last such number, which is
//                                                   0 at first
//   25  long_bytes    stored long text              its size as a varint, then its bytes
//   26  detail_seq    detail                varint  like fact_seq
//   27  detail_key    detail                u8      increasing within an event. `nodes` repeats the
//                                                   key for each address, and `groups` adds a 0
//                                                   after each group
//   28  detail_value  detail                number  likely value: the chunk's last one for this key
//   29  findings                                    the JSON list that is in the header of JSON
//                                                   Lines
//
// Wide numbers are 2^48 or more: hashes, operations, and negative numbers. They resemble no
// neighbor, so the column `wide` stores each once, and other columns refer to it.
//
// A number is a varint that depends on the likely value:
//
//   Code  Meaning
//   0     the likely value; in most columns the number is omitted instead
//   odd   (code - 1) / 2 is the difference from the likely value, or from 0 if that is wide
//   even  code / 2 is a reference
//
// A name is a varint with a reference. A reference of 1 is the next wide number of the chunk that
// no earlier reference has named. A reference of 2 + d is the wide number whose position differs by
// d from that of the column's last reference, which is 0 at first. References count in this order:
// the state, then each event (op, term, a, b), each followed by its details and its facts (before,
// after).
//
// A long text has 64 bytes or more. Appending makes many texts that begin alike, so a chunk stores
// only the long texts that don't begin another one.
//
// The state at the start of the first chunk is the `before` of the first fact of each field. That
// of later chunks follows from the facts.
//
// Version 3 has only the first 26 columns. Version 2 has the first 24, and text_bytes holds the
// texts of all sizes.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/shared_texts.hpp"
#include "sim/trace/files/chunk_predictions.hpp"
#include "sim/trace/files/columns.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The columns of a chunk, in the order of the file.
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

// Appends the events, facts, and texts of a chunk to `trace`, and advances `state`. The first chunk
// sets the state, and each later chunk must start with it. Returns an error, or an empty string.
// After an error, `trace` holds a part of the chunk. Memory is proportional to `columns`.
std::string decode_chunk(ByteView columns, const ChunkRange& range, FieldState& state,
                         Trace& trace);

// Encodes events, facts, and texts directly into the columns, and reuses their memory for the next
// chunk. Add details and then facts right after their event, and texts in the order of events.
// REQUIRES: they violate no invariant of a trace (invariants.hpp).
class ChunkEncoder {
  public:
    // Each fact updates `state`, which holds the state before the first chunk and must outlive the
    // encoder.
    explicit ChunkEncoder(FieldState& state) : state_(state) {}

    // Starts a chunk whose first event will be `first`.
    void begin(Seq first);

    void event(const Record& record);
    void details(Details of_last_event);
    void fact(const Fact& fact);
    void text(Seq seq, std::string_view text);

    // Describe the chunk so far.
    const ChunkRange& range() const { return range_; }
    Time first_time() const { return first_time_; }
    Time last_time() const { return Time{static_cast<std::int64_t>(time_)}; }

    // Ends the chunk and returns its columns, each after its size.
    Bytes columns();

  private:
    ColumnWriter& at(ChunkColumn column) { return columns_[std::to_underlying(column)]; }
    void checkpoint();

    FieldState& state_;
    ChunkRange range_;
    Time first_time_;

    std::array<ColumnWriter, chunk_columns> columns_;
    std::uint64_t time_ = 0;
    Seq last_fact_ = 0;
    Seq last_text_ = 0;
    Seq last_detail_ = 0;
    LongTexts long_texts_;
    std::size_t last_long_text_ = 0;  // its index
    Predictions predictions_;
    NumberWriter numbers_{at(ChunkColumn::wide)};
    NumberWriter::Column state_value_{at(ChunkColumn::state_value)};
    NumberWriter::Column op_{at(ChunkColumn::op)};
    NumberWriter::Column term_{at(ChunkColumn::term)};
    NumberWriter::Column a_{at(ChunkColumn::a)};
    NumberWriter::Column b_{at(ChunkColumn::b)};
    NumberWriter::Column fact_before_{at(ChunkColumn::fact_before)};
    NumberWriter::Column fact_after_{at(ChunkColumn::fact_after)};
    NumberWriter::Column detail_value_{at(ChunkColumn::detail_value)};
};

}  // namespace whitewater::sim
