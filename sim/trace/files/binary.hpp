// Writes and reads binary traces, for archives and the replay page. See tools/docs/formats.md.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"
#include "sim/trace/files/chunk.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

struct DirectoryEntry;

inline constexpr std::uint64_t largest_chunk = 65'536;  // events

// Returns the file for `trace`, which is always the same for the same trace. Only tests need chunks
// smaller than the largest. REQUIRES: 1 <= events_per_chunk <= largest_chunk; the trace violates no
// invariant (invariants.hpp); no column of a chunk reaches 4 GiB.
Bytes to_binary(const Trace& trace, std::uint64_t events_per_chunk = largest_chunk);

// Records a run as to_binary() would write it, but while it runs. Memory holds the current chunk
// and the compressed chunks before it.
class BinaryRecording : public Sink {
  public:
    // `initial` holds the values of the fields before the first event.
    explicit BinaryRecording(std::uint64_t events_per_chunk = largest_chunk,
                             FieldState initial = {});
    ~BinaryRecording() override;
    BinaryRecording(const BinaryRecording&) = delete;

    // REQUIRES: the records and facts violate no invariant of a trace (invariants.hpp).
    void on_record(const Record& record, std::string_view text) override;
    void on_details(Details details) override { chunk_.details(details); }
    void on_fact(const Fact& fact) override;
    void on_remark(Seq last, std::string_view text) override { on_text(last, text); }
    // Adds the text of the last event, which may be empty: a trace can distinguish an empty text
    // from none. REQUIRES: on_record() got no text for this event; called at most once per event.
    void on_text(Seq seq, std::string_view text) { chunk_.text(seq, text); }

    // Returns the whole file. `about` provides the seed, scenario, schema, and verdict; its events
    // are ignored. REQUIRES: called once, at the end.
    Bytes file(const Trace& about);

    std::uint64_t events() const { return events_; }

  private:
    void pack(const std::vector<TraceFinding>& findings);

    std::uint64_t events_per_chunk_;
    FieldState state_;
    ChunkEncoder chunk_{state_};  // the current chunk
    Bytes packed_chunks_;
    std::vector<DirectoryEntry> directory_;  // offsets are relative to the first chunk
    std::uint64_t events_ = 0;
};

// Reads a binary trace; from_binary(to_binary(trace)) equals `trace` in every field. Errors say
// what is wrong and where, for example that the file is cut off, too new, or damaged in one chunk.
// Memory stays within a fixed multiple of the file's size, whatever the file claims. `file` is its
// name.
Result<Trace> from_binary(ByteView bytes, const std::string& file);

// Returns whether `bytes` starts like a binary trace, even one that was cut off.
bool is_binary_trace(ByteView bytes);

}  // namespace whitewater::sim
