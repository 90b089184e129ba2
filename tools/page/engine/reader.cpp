// The calls that read a trace, describe and explain its events, and export it. The module holds one
// trace at a time. The page's side is tools/page/ui/src/engine/read.ts.
#include <array>
#include <cstring>
#include <memory>
#include <optional>
#include <stdexcept>
#include <tuple>

#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/why/reasons.hpp"
#include "scenarios/export/export.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/columns.hpp"
#include "sim/trace/files/header.hpp"
#include "sim/trace/files/parts.hpp"
#include "tools/page/engine/exchange.hpp"

namespace whitewater::live {

namespace {

using explain::EventFormatter;

struct OpenTrace {
    std::string file;
    std::unique_ptr<sim::TraceParts> parts;
    std::optional<explain::EventFormatter> formatter;
    sim::WidePositions positions;
    // The numbers too large for the page's columns, at their `positions`.
    std::vector<std::uint64_t> wide;
};
std::unique_ptr<OpenTrace> current;

// Returns -1 - the number's position in the list `wide`, and adds it there if it is new. The page
// gets this code for a hash or an operation's ID, which a double can't hold. Equal numbers have
// equal codes. Few numbers need one, so this isn't inlined into the loops.
[[gnu::noinline]] std::int32_t wide_code(std::uint64_t number) {
    const auto [position, is_new] = current->positions.find_or_add(number);
    if (is_new) current->wide.push_back(number);
    return -1 - static_cast<std::int32_t>(position);
}

// Returns a number in the form that the page stores: itself, or its code if it is too large.
std::int64_t coded(std::uint64_t number) {
    return number < sim::first_wide_number ? static_cast<std::int64_t>(number) : wide_code(number);
}

// Returns the number for a result of coded().
std::uint64_t decoded(double code) {
    return code >= 0 ? static_cast<std::uint64_t>(code)
                     : current->wide.at(static_cast<std::size_t>(-1 - code));
}

// Appends a column for each of the types, as the bytes of a typed array of JavaScript. `cells`
// returns a tuple with one row's values.
template <class... Cell, class Row, class Cells>
void add_columns(Parts& parts, const std::vector<Row>& rows, Cells cells) {
    parts.reserve(parts.size() + sizeof...(Cell));
    std::array ends{parts.emplace_back(rows.size() * sizeof(Cell), '\0').data()...};
    for (const Row& row : rows) {
        std::size_t column = 0;
        const auto append = [&](auto cell) {
            std::memcpy(ends[column], &cell, sizeof cell);
            ends[column++] += sizeof cell;
        };
        std::apply([&](auto... value) { (append(static_cast<Cell>(value)), ...); }, cells(row));
    }
}

using U8 = std::uint8_t;
using U32 = std::uint32_t;

const sim::Trace& read_next_part() {
    if (const auto done = current->parts->read_next(); !done)
        throw std::runtime_error(done.errors().front().message);
    return current->parts->so_far().trace;
}

}  // namespace

// Begins to read the binary trace in the request, and answers with its header.
extern "C" PartTable whitewater_read() {
    return answer_of([]() -> Parts {
        // For any other input, trace_in() throws an error that says what the file is.
        if (!sim::is_binary_trace(as_bytes(request()))) trace_in(request());
        current = std::make_unique<OpenTrace>();
        current->file = request();
        current->parts = sim::parts_of_binary(as_bytes(current->file), "trace");
        current->formatter.emplace(read_next_part(), explain::EventFormatter::Wording::sentences);
        return {header_json(current->parts->so_far())};
    });
}

// Answers with the columns of the events and facts of a part, in the order of trace.ts. The answer
// is empty after the last part. REQUIRES: the calls have the numbers 0, 1, 2, and so on.
extern "C" PartTable whitewater_part(std::size_t number) {
    return answer_of([&] {
        Parts parts;
        // whitewater_read() has already read part 0, for its header.
        if (number > 0) {
            if (current->parts->is_done()) return parts;
            read_next_part();
            current->formatter->follow_next_part();
        }
        const sim::Trace& trace = current->parts->so_far().trace;
        add_columns<double, U8, U8, U8, U8, U32, U32, double, double, double, std::int32_t>(
            parts, trace.records, [](const sim::Record& event) {
                return std::tuple{event.time.us,
                                  event.kind,
                                  event.label,
                                  event.node.value,
                                  event.peer.value,
                                  event.cause,
                                  event.msg,
                                  coded(event.term),
                                  coded(event.a),
                                  coded(event.b),
                                  event.op.value == 0 ? 0 : wide_code(event.op.value)};
            });
        // The second column packs the entity and the field into what trace.ts calls a slot.
        add_columns<U32, std::uint16_t, double, double>(
            parts, trace.facts, [](const sim::Fact& fact) {
                return std::tuple{fact.seq, 256 * fact.entity.value + fact.field,
                                  coded(fact.before), coded(fact.after)};
            });
        return parts;
    });
}

// Answers with the columns of the details, of the texts, and of the wide numbers.
// REQUIRES: all parts are read.
extern "C" PartTable whitewater_rest() {
    return answer_of([] {
        Parts parts;
        const sim::Trace& trace = current->parts->so_far().trace;
        add_columns<U32, U8, double>(parts, trace.details, [](const sim::Detail& detail) {
            return std::tuple{detail.seq, detail.key, coded(detail.value)};
        });
        // The texts stay in our memory, so the page gets only their addresses, which have 32 bits.
        add_columns<U32, U32, U32>(parts, trace.texts, [](const sim::Trace::TextOf& event_text) {
            return std::tuple{event_text.seq,
                              reinterpret_cast<std::uintptr_t>(event_text.text.data()),
                              event_text.text.size()};
        });
        // These must come last, because coded() may have added to them above.
        add_columns<std::uint64_t>(parts, current->wide,
                                   [](auto wide) { return std::tuple{wide}; });
        return parts;
    });
}

// Answers with the sentence for an event, followed by the lines that another Raft logged there. The
// module doesn't keep the events that it has read, so the request holds the event's fields, as
// doubles.
extern "C" PartTable whitewater_describe(std::size_t seq) {
    return answer_of([&] {
        std::array<double, 11> row{};
        request().copy(reinterpret_cast<char*>(row.data()), sizeof row);
        const auto [time, kind, label, node, peer, cause, msg, term, a, b, op] = row;
        const sim::Record event{.seq = seq,
                                .cause = static_cast<sim::Seq>(cause),
                                .kind = sim::Kind{static_cast<U8>(kind)},
                                .label = static_cast<U8>(label),
                                .node = NodeId{static_cast<U8>(node)},
                                .peer = NodeId{static_cast<U8>(peer)},
                                .msg = decoded(msg),
                                .term = decoded(term),
                                .op = OperationId{decoded(op)},
                                .a = decoded(a),
                                .b = decoded(b)};
        Parts lines = current->formatter->remarks(event);
        lines.insert(lines.begin(), current->formatter->describe(event));
        return lines;
    });
}

// Answers as `whitewater show --why` does: with the number of omitted faults, and then the event
// and the sentence of each reason. The request is a trace, or empty for that of the last call. This
// needs all events in memory, so the page asks a worker's instance, in which no trace is open.
extern "C" PartTable whitewater_why(std::size_t seq) {
    static sim::Trace trace;
    return answer_of([&] {
        if (!request().empty()) trace = trace_in(request());
        if (seq == 0 || seq > trace.records.size())
            throw std::runtime_error("the trace has no such event");
        const explain::Reasons reasons = explain::reasons_for(trace, seq);
        Parts parts{std::to_string(reasons.omitted_faults)};
        for (const explain::Reason& reason : reasons.lines) {
            parts.push_back(std::to_string(reason.event));
            parts.push_back(reason.sentence);
        }
        return parts;
    });
}

// Answers with what `whitewater trace --all --to FORMAT` writes, in pieces. The request is the
// format.
extern "C" PartTable whitewater_export() {
    return answer_of([] {
        const sim::Trace trace = trace_in(current->file);
        Parts pieces;
        const auto out = [&](std::string_view piece) { pieces.emplace_back(piece); };
        scenarios::EventFilter all_events;
        all_events.detail = scenarios::EventFilter::Detail::everything;
        if (request() == "perfetto")
            scenarios::write_perfetto(trace, all_events, out);
        else if (request() == "shiviz")
            scenarios::write_shiviz(trace, all_events, out);
        else if (const auto done = scenarios::write_history(trace, "trace", out); !done)
            throw std::runtime_error(done.errors().front().message);
        return pieces;
    });
}

}  // namespace whitewater::live
