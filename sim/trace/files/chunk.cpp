// Writes a chunk, from memory or event by event, and holds what the encoder and decoder share.
#include "sim/trace/files/chunk.hpp"

#include <map>
#include <utility>

#include "sim/base/check.hpp"

namespace whitewater::sim {

namespace {

// REQUIRES: is_address(fact.entity).
FieldState::Key key_of(const Fact& fact) {
    return {static_cast<std::uint8_t>(fact.entity.value), fact.field};
}

}  // namespace

const char* name_of(ChunkColumn column) {
    static constexpr std::array<const char*, chunk_columns> names = {
        "wide",        "state_entity", "state_field", "state_value", "kind",        "node",
        "mask",        "time",         "label",       "peer",        "cause",       "msg",
        "op",          "term",         "a",           "b",           "fact_seq",    "fact_field",
        "fact_entity", "fact_before",  "fact_after",  "text_seq",    "text_size",   "text_bytes",
        "long_text",   "long_bytes",   "detail_seq",  "detail_key",  "detail_value"};
    return names[std::to_underlying(column)];
}

std::vector<std::pair<FieldState::Key, std::uint64_t>> FieldState::values() const {
    std::vector<std::pair<Key, std::uint64_t>> all;
    for (std::size_t entity = 0; entity < fields_.size(); ++entity) {
        for (std::size_t field = 0; field < fields_[entity].size(); ++field) {
            const std::uint64_t value = fields_[entity][field];
            const Key key{static_cast<std::uint8_t>(entity), static_cast<std::uint8_t>(field)};
            if (value != 0) all.emplace_back(key, value);
        }
    }
    return all;
}

FieldState initial_state(const Trace& trace) {
    std::map<FieldState::Key, std::uint64_t> first;
    for (const Fact& fact : trace.facts) first.emplace(key_of(fact), fact.before);
    FieldState state;
    for (const auto& [key, before] : first) state.set(key, before);
    return state;
}

// Stores only the parts of an event that differ from the prediction, and a mask that names them.

namespace {

// Writes a varint that nearly always has one byte. The shortcut makes a traced run 1% faster.
void write_small(ColumnWriter& column, std::uint64_t value) {
    if (value < 0x80) return column.byte(static_cast<std::uint8_t>(value));
    column.varint(value);
}

}  // namespace

void ChunkEncoder::begin(Seq first) {
    range_ = {.first = first};
    first_time_ = {};
    for (ColumnWriter& column : columns_) column.clear();
    time_ = 0;
    last_fact_ = last_text_ = last_detail_ = first - 1;
    long_texts_.clear();
    last_long_text_ = 0;
    predictions_.clear();
    numbers_.clear();
    for (NumberWriter::Column* column :
         {&state_value_, &op_, &term_, &a_, &b_, &fact_before_, &fact_after_, &detail_value_})
        column->last = 0;
    checkpoint();
}

void ChunkEncoder::checkpoint() {
    for (const auto& [key, value] : state_.values()) {
        at(ChunkColumn::state_entity).byte(key.first);
        at(ChunkColumn::state_field).byte(key.second);
        numbers_.number(state_value_, 0, value);
    }
}

void ChunkEncoder::event(const Record& record) {
    if (range_.events++ == 0) first_time_ = record.time;
    const auto kind = std::to_underlying(record.kind);
    at(ChunkColumn::kind).byte(kind);
    at(ChunkColumn::node).byte(static_cast<std::uint8_t>(record.node.value));

    // Most parts are as predicted. They take no space and aren't in the mask.
    std::uint64_t mask = 0;
    const auto note = [&mask](EventPart part, std::uint64_t given) {
        mask |= given << static_cast<unsigned>(part);
    };
    const auto time = static_cast<std::uint64_t>(record.time.us);
    note(EventPart::time, at(ChunkColumn::time).varint_unless_0(time - time_));
    time_ = time;

    const bool is_of_another_label = predictions_.label(record.kind) != record.label;
    note(EventPart::label, is_of_another_label);
    if (is_of_another_label) at(ChunkColumn::label).byte(record.label);
    Predictions::Row& likely = predictions_.of(record.kind, record.label);

    const bool is_with_another_peer = likely.peer != record.peer.value;
    note(EventPart::peer, is_with_another_peer);
    if (is_with_another_peer)
        at(ChunkColumn::peer).byte(static_cast<std::uint8_t>(record.peer.value));

    const bool has_another_cause = predictions_.cause() != record.cause;
    note(EventPart::cause, has_another_cause);
    if (has_another_cause)
        write_small(at(ChunkColumn::cause), record.cause == 0 ? 0 : record.seq - record.cause);
    const bool is_about_another_message = likely_message(record) != record.msg;
    note(EventPart::msg, is_about_another_message);
    if (is_about_another_message)
        at(ChunkColumn::msg).varint(record.msg == 0 ? 0 : record.seq - record.msg + 1);

    note(EventPart::op, numbers_.name(op_, record.op.value));
    note(EventPart::term, numbers_.number(term_, likely.term, record.term));
    note(EventPart::a, numbers_.number(a_, likely.a, record.a));
    note(EventPart::b, numbers_.number(b_, likely.b, record.b));
    write_small(at(ChunkColumn::mask), mask);
    predictions_.learn(record, likely);
}

void ChunkEncoder::details(Details of_last_event) {
    const Seq seq = range_.first + range_.events - 1;
    for (const Detail& detail : of_last_event) {
        write_small(at(ChunkColumn::detail_seq), seq - std::exchange(last_detail_, seq));
        at(ChunkColumn::detail_key).byte(std::to_underlying(detail.key));
        const std::uint64_t likely = std::exchange(predictions_.detail(detail.key), detail.value);
        if (!numbers_.number(detail_value_, likely, detail.value)) detail_value_.codes.byte(0);
    }
}

void ChunkEncoder::fact(const Fact& fact) {
    const auto entity = static_cast<std::uint8_t>(fact.entity.value);
    const FieldState::Key key{entity, fact.field};
    std::uint64_t& held = state_.slot(key);
    const bool is_elsewhere = entity != predictions_.node();
    const bool is_after_other = held != fact.before;
    write_small(at(ChunkColumn::fact_seq), fact.seq - last_fact_);
    write_small(at(ChunkColumn::fact_field),
                fact_head(fact.field, {.entity = is_elsewhere, .before = is_after_other}));
    if (is_elsewhere) at(ChunkColumn::fact_entity).byte(entity);
    if (is_after_other) numbers_.number(fact_before_, held, fact.before);
    if (!numbers_.number(fact_after_, fact.before, fact.after)) fact_after_.codes.varint(0);
    held = fact.after;
    last_fact_ = fact.seq;
    ++range_.facts;
}

void ChunkEncoder::text(Seq seq, std::string_view text) {
    at(ChunkColumn::text_seq).varint(seq - last_text_);
    at(ChunkColumn::text_size).varint(text.size());
    last_text_ = seq;
    ++range_.texts;
    if (text.size() < long_text_size) return at(ChunkColumn::text_bytes).bytes(as_bytes(text));
    const std::size_t index = long_texts_.add(text);
    at(ChunkColumn::long_text).varint(zigzag_difference(last_long_text_, index));
    last_long_text_ = index;
}

Bytes ChunkEncoder::columns() {
    for (std::size_t i = 0; i < long_texts_.size(); ++i) {
        at(ChunkColumn::long_bytes).varint(long_texts_.at(i).size());
        at(ChunkColumn::long_bytes).bytes(as_bytes(long_texts_.at(i)));
    }
    long_texts_.clear();
    std::size_t size = 0;
    for (const ColumnWriter& column : columns_) size += 4 + column.view().size();
    Bytes result;
    result.reserve(size);
    Writer writer(result);
    for (const ColumnWriter& column : columns_) {
        CHECK(column.view().size() < (std::uint64_t{1} << 32), "a column has 4 GiB");
        writer.blob(column.view());
    }
    return result;
}

}  // namespace whitewater::sim
