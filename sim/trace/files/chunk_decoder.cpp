// Reads a chunk of a binary trace, even if it is damaged.
#include <fmt/format.h>

#include <utility>

#include "sim/trace/files/chunk.hpp"
#include "sim/trace/files/chunk_predictions.hpp"
#include "sim/trace/files/columns.hpp"
#include "sim/trace/files/header.hpp"

namespace whitewater::sim {

namespace {

// Version 2 of the format had only these columns, and `text_bytes` held the texts of all sizes.
constexpr std::size_t columns_of_version_2 = 24;
constexpr std::size_t columns_of_version_3 = 26;

class ChunkDecoder {
  public:
    ChunkDecoder(const ChunkRange& range, Trace& trace) : range_(range), trace_(trace) {}

    // Finds the columns. Returns false if they don't fill `bytes` or are too short for the chunk's
    // counts. So after this call, each event, fact, and text has at least one byte.
    bool split(ByteView bytes) {
        Reader reader(bytes);
        for (std::size_t i = 0; i < chunk_columns; ++i) {
            if (i == columns_of_version_2) has_long_texts_ = !reader.at_end();
            if (!has_long_texts_ || (i == columns_of_version_3 && reader.at_end())) break;
            columns_[i] = ColumnReader(reader.blob());
        }
        if (!reader.at_end()) findings_ = as_text(reader.blob());
        details_left_ = at(ChunkColumn::detail_key).size();
        return reader.ok() && reader.at_end() && at(ChunkColumn::kind).size() == range_.events &&
               at(ChunkColumn::fact_seq).size() >= range_.facts &&
               at(ChunkColumn::text_seq).size() >= range_.texts;
    }

    FieldState checkpoint() {
        FieldState state;
        const std::size_t size = at(ChunkColumn::state_entity).size();
        for (std::size_t i = 0; i < size; ++i) {
            const std::uint8_t entity = at(ChunkColumn::state_entity).byte();
            const std::uint8_t field = at(ChunkColumn::state_field).byte();
            state.set({entity, field}, numbers_.number(state_value_, 0));
        }
        return state;
    }

    void events_and_facts(FieldState& state) {
        next_fact();
        next_detail();
        facts_of(range_.first - 1, state);
        for (std::uint64_t i = 0; i < range_.events; ++i) {
            trace_.records.push_back(event(range_.first + i));
            details_of(range_.first + i);
            facts_of(range_.first + i, state);
        }
        is_within_range_ = facts_left_ == 0 && details_left_ == 0;
    }

    void texts() {
        const std::vector<std::string_view> long_texts = stored_long_texts();
        Seq seq = range_.first - 1;
        for (std::uint64_t i = 0; i < range_.texts; ++i) {
            seq += at(ChunkColumn::text_seq).varint();
            const std::uint64_t size = at(ChunkColumn::text_size).varint();
            if (size < long_text_size || !has_long_texts_)
                trace_.add_text(seq, as_text(at(ChunkColumn::text_bytes).bytes(size)));
            else
                trace_.texts.emplace_back(seq, long_text(long_texts, size));
        }
        is_within_range_ = is_within_range_ && seq < range_.first + range_.events;
    }

    // Returns false if the chunk has findings that are malformed, or not the first of the trace.
    bool findings() {
        if (!findings_) return true;
        const auto read = read_findings(*findings_);
        if (!read || !trace_.findings.empty()) return false;
        trace_.findings = *read;
        return true;
    }

    // Returns a sentence about the first column that was too short, too long, or malformed, or an
    // empty string.
    std::string problem() const {
        if (!is_within_range_)
            return "a fact, detail, or text belongs to an event of another chunk";
        for (std::size_t i = 0; i < chunk_columns; ++i) {
            if (!columns_[i].is_used_up())
                return fmt::format("its column '{}' does not hold what it should",
                                   name_of(static_cast<ChunkColumn>(i)));
        }
        return {};
    }

  private:
    ColumnReader& at(ChunkColumn column) { return columns_[std::to_underlying(column)]; }

    Record event(Seq seq) {
        Record record;
        record.seq = seq;
        record.kind = static_cast<Kind>(at(ChunkColumn::kind).byte());
        record.node.value = at(ChunkColumn::node).byte();
        const std::uint64_t mask = at(ChunkColumn::mask).varint();
        if (mask > all_event_parts) at(ChunkColumn::mask).reject();
        const auto has = [mask](EventPart part) {
            return (mask >> static_cast<unsigned>(part) & 1U) != 0;
        };
        if (has(EventPart::time)) time_ += at(ChunkColumn::time).varint();
        record.time.us = static_cast<std::int64_t>(time_);
        record.label =
            has(EventPart::label) ? at(ChunkColumn::label).byte() : predictions_.label(record.kind);
        Predictions::Row& likely = predictions_.of(record.kind, record.label);
        record.peer.value = has(EventPart::peer) ? at(ChunkColumn::peer).byte() : likely.peer;
        record.cause = predictions_.cause();
        if (has(EventPart::cause)) record.cause = before(seq, at(ChunkColumn::cause).varint());
        record.msg = likely_message(record);
        if (has(EventPart::msg)) record.msg = before(seq + 1, at(ChunkColumn::msg).varint());
        if (has(EventPart::op)) record.op.value = numbers_.name(op_);
        record.term = has(EventPart::term) ? numbers_.number(term_, likely.term) : likely.term;
        record.a = has(EventPart::a) ? numbers_.number(a_, likely.a) : likely.a;
        record.b = has(EventPart::b) ? numbers_.number(b_, likely.b) : likely.b;
        predictions_.learn(record, likely);
        return record;
    }
    // A distance of 0 means that there is no such event.
    static Seq before(Seq seq, std::uint64_t distance) {
        return distance == 0 ? 0 : seq - distance;
    }

    void next_detail() {
        if (details_left_ > 0) detail_seq_ += at(ChunkColumn::detail_seq).varint();
    }
    void details_of(Seq seq) {
        for (; details_left_ > 0 && detail_seq_ == seq; next_detail()) {
            const DetailKey key{at(ChunkColumn::detail_key).byte()};
            std::uint64_t& value = predictions_.detail(key);
            value = numbers_.number(detail_value_, value);
            trace_.details.push_back({seq, value, key});
            --details_left_;
        }
    }

    void next_fact() {
        if (facts_left_ > 0) fact_seq_ += at(ChunkColumn::fact_seq).varint();
    }
    void facts_of(Seq seq, FieldState& state) {
        for (; facts_left_ > 0 && fact_seq_ <= seq; next_fact()) {
            fact(state);
            --facts_left_;
        }
    }
    void fact(FieldState& state) {
        const std::uint64_t head = at(ChunkColumn::fact_field).varint();
        const FactParts given = parts_of(head);
        if (head > fact_head(255, {true, true})) at(ChunkColumn::fact_field).reject();
        const auto field = static_cast<std::uint8_t>(head >> 2U);
        const std::uint8_t entity =
            given.entity ? at(ChunkColumn::fact_entity).byte() : predictions_.node();
        std::uint64_t& held = state.slot({entity, field});
        const std::uint64_t before = given.before ? numbers_.number(fact_before_, held) : held;
        held = numbers_.number(fact_after_, before);
        trace_.facts.push_back({fact_seq_, NodeId{entity}, field, before, held});
    }

    // Returns the texts in the memory of the trace.
    std::vector<std::string_view> stored_long_texts() {
        std::vector<std::string_view> texts;
        ColumnReader& column = at(ChunkColumn::long_bytes);
        while (!column.is_used_up()) {
            const ByteView bytes = column.bytes(column.varint());
            if (bytes.size() < long_text_size) {
                column.reject();
                break;
            }
            texts.push_back(trace_.keep(as_text(bytes)));
        }
        return texts;
    }
    // Returns the beginning of a stored text. So even if a damaged file claims many long texts,
    // they take no memory.
    std::string_view long_text(const std::vector<std::string_view>& stored, std::uint64_t size) {
        long_text_ = apply_zigzag(long_text_, at(ChunkColumn::long_text).varint());
        if (long_text_ < stored.size() && size <= stored[long_text_].size())
            return stored[long_text_].substr(0, static_cast<std::size_t>(size));
        at(ChunkColumn::long_text).reject();
        return {};
    }

    const ChunkRange& range_;
    Trace& trace_;
    std::array<ColumnReader, chunk_columns> columns_;
    std::optional<std::string_view> findings_;
    std::uint64_t time_ = 0;
    std::uint64_t facts_left_ = range_.facts;
    Seq fact_seq_ = range_.first - 1;
    std::uint64_t details_left_ = 0;
    Seq detail_seq_ = range_.first - 1;
    bool has_long_texts_ = true;
    std::uint64_t long_text_ = 0;  // the index of the last one
    Predictions predictions_;
    NumberReader numbers_{at(ChunkColumn::wide)};
    NumberReader::Column state_value_{at(ChunkColumn::state_value)};
    NumberReader::Column op_{at(ChunkColumn::op)};
    NumberReader::Column term_{at(ChunkColumn::term)};
    NumberReader::Column a_{at(ChunkColumn::a)};
    NumberReader::Column b_{at(ChunkColumn::b)};
    NumberReader::Column fact_before_{at(ChunkColumn::fact_before)};
    NumberReader::Column fact_after_{at(ChunkColumn::fact_after)};
    NumberReader::Column detail_value_{at(ChunkColumn::detail_value)};
    bool is_within_range_ = true;
};

}  // namespace

std::string decode_chunk(ByteView columns, const ChunkRange& range, FieldState& state,
                         Trace& trace) {
    ChunkDecoder decoder(range, trace);
    if (!decoder.split(columns)) return "its columns do not add up to the chunk";
    const FieldState checkpoint = decoder.checkpoint();
    if (range.first == 1) state = checkpoint;
    if (checkpoint != state) return "its state does not follow from the chunks before it";
    decoder.events_and_facts(state);
    decoder.texts();
    return decoder.findings() ? decoder.problem() : "its findings are corrupt";
}

}  // namespace whitewater::sim
