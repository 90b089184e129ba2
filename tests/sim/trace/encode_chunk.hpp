// Encodes any part of a trace as one chunk, so that tests can forge the file around it.
#pragma once

#include "sim/trace/files/chunk.hpp"

namespace whitewater::sim {

struct ChunkStart {
    ChunkRange range;
    std::size_t fact = 0;  // position of the chunk's first fact in the trace
    std::size_t text = 0;  // position of the chunk's first text
};

// Returns the columns of a chunk, each after its size. Advances `state` from the start of the chunk
// to its end. REQUIRES: the trace violates no invariant, except that its first events may be
// missing.
inline Bytes encode_chunk(const Trace& trace, const ChunkStart& start, FieldState& state) {
    ChunkEncoder encoder(state);
    encoder.begin(start.range.first);
    std::size_t fact = start.fact;
    const std::size_t fact_end = start.fact + start.range.facts;
    const auto facts_up_to = [&](Seq seq) {
        while (fact < fact_end && trace.facts[fact].seq <= seq) encoder.fact(trace.facts[fact++]);
    };
    facts_up_to(start.range.first - 1);
    for (std::size_t i = 0; i < start.range.events; ++i) {
        const Record& record = trace.records[start.range.first - 1 + i];
        encoder.event(record);
        encoder.details(trace.details_of(record.seq));
        facts_up_to(record.seq);
    }
    while (fact < fact_end) encoder.fact(trace.facts[fact++]);
    for (std::size_t i = 0; i < start.range.texts; ++i) {
        const Trace::TextOf& text = trace.texts[start.text + i];
        encoder.text(text.seq, text.text);
    }
    return encoder.columns();
}

}  // namespace whitewater::sim
