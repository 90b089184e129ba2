// Writes a chunk event by event while the run goes on.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/base/shared_texts.hpp"
#include "sim/trace/files/chunk.hpp"
#include "sim/trace/files/chunk_predictions.hpp"
#include "sim/trace/files/columns.hpp"
#include "sim/trace/files/numbers.hpp"

namespace whitewater::sim {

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
    ColumnWriter& at(ChunkColumn column) { return columns_[static_cast<std::size_t>(column)]; }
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
