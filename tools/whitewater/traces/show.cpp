// Writes the lines of `whitewater show`.
#include "tools/whitewater/traces/show.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/why/reasons.hpp"
#include "scenarios/export/text_buffer.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/report/saved/files.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/fault_events.hpp"
#include "tools/whitewater/support/output/style.hpp"

namespace whitewater::tools {

using sim::Fact;
using sim::Record;
using sim::Seq;
using sim::Trace;

namespace {

bool may_lose_messages(const FaultRow& row) {
    return !std::holds_alternative<MachineFault>(row.what) &&
           row.course != FaultRow::Course::repairs;
}

// Returns the style that makes faults, leaders, and violations stand out.
Style style_of(const Record& record, const explain::EventFormatter& formatter) {
    const auto kind = static_cast<kv::TraceKind>(record.kind);
    if (kind == kv::TraceKind::violation) return Style::bad;
    if (kind == kv::TraceKind::step) return Style::command;
    for (const sim::Kind fault :
         {sim::Kind::fault_on, sim::Kind::fault_off, sim::Kind::crash, sim::Kind::drop,
          sim::Kind::sync_failed, sim::Kind::disk_lost, sim::Kind::file_error, sim::Kind::file_lost,
          sim::Kind::file_damaged})
        if (record.kind == fault) return Style::warning;
    return formatter.importance(record) == explain::Importance::milestone ? Style::strong
                                                                          : Style::plain;
}

scenarios::EventFilter with_remarks(scenarios::EventFilter filter) {
    filter.with_remarks = true;
    return filter;
}

class EventPrinter {
  public:
    EventPrinter(const Trace& trace, const ShowOptions& options, const sim::TextOut& out)
        : trace_(trace),
          options_(options),
          formatter_(trace),
          selected_(scenarios::selected_events(trace, with_remarks(options), formatter_)),
          columns_(trace, formatter_.names(), options.nodes),
          seq_width_(std::max<std::size_t>(5, std::to_string(trace.records.size()).size())),
          out_(out) {}

    // Writes one row for each selected event. It follows the other events, too, because the columns
    // show the current role and term of each node. With --why, a row also shows what its event has
    // changed.
    void write() {
        head(options_.why ? count_of_causes() : "");
        // The facts of event 0 are the state before the run began.
        std::size_t next_fact = follow_facts(0, 0);
        std::size_t shown = 0;
        for (const Record& record : trace_.records) {
            columns_.follow(record);
            if (options_.why) follow_faults(record);
            const std::size_t first_fact = next_fact;
            next_fact = follow_facts(next_fact, record.seq);
            if (selected_[record.seq - 1]) {
                event(record);
                if (options_.why) changes(first_fact, next_fact);
                if (options_.why && record.kind == sim::Kind::drop) loss_reasons(record);
                ++shown;
            }
            if (!options_.why) assertion_after(record);
            out_.flush_if_large();
        }
        out_.text() += '\n';
        line(fmt::format("{} of {} events", shown, trace_.records.size()));
    }

    // Writes the short answer to --why: one row for each reason, beside the roles and terms that
    // the nodes had at its event.
    // REQUIRES: `options_.why` is set, and the reasons are sorted by their events.
    void write(const explain::Reasons& reasons) {
        head(fmt::format("why event {}", *options_.why));
        std::size_t next_fact = follow_facts(0, 0);
        auto reason = reasons.lines.begin();
        for (const Record& record : trace_.records) {
            columns_.follow(record);
            next_fact = follow_facts(next_fact, record.seq);
            for (; reason != reasons.lines.end() && reason->event == record.seq; ++reason)
                row(record, printable(reason->sentence));
            if (reason == reasons.lines.end()) break;
        }
        out_.text() += '\n';
        if (reasons.omitted_faults > 0)
            line(counted(reasons.omitted_faults, "more fault") + " also stood in the way");
        line("add --all for the whole chain of causes");
    }

  private:
    // Applies the changes of state that the event `seq` has made, which begin at `index` among the
    // trace's facts. Returns the index of the first fact after them.
    std::size_t follow_facts(std::size_t index, Seq seq) {
        for (; index < trace_.facts.size() && trace_.facts[index].seq == seq; ++index) {
            const Fact& fact = trace_.facts[index];
            columns_.follow(fact);
            if (!options_.why) continue;
            Seq& setter = last_set_by_[{fact.entity, fact.field}];
            if (setter != 0) set_before_[index] = setter;
            setter = seq;
        }
        return index;
    }

    // Tracks what can lose a message: active network faults, and crashed nodes.
    void follow_faults(const Record& record) {
        if (record.kind == sim::Kind::fault_on && may_lose_messages(sim::row_of(record)))
            active_faults_[record.a] = record.seq;
        if (record.kind == sim::Kind::fault_off) active_faults_.erase(record.a);
        if (record.kind == sim::Kind::crash) down_since_[record.node] = record.seq;
        if (record.kind == sim::Kind::boot) down_since_.erase(record.node);
    }

    std::string fitted(const std::string& text, std::size_t indent) const {
        std::string cut = text.substr(0, text.find_last_not_of(' ') + 1);
        if (options_.width > 0) cut = std::string(first_characters(cut, options_.width));
        if (options_.wrap <= narrow_indent) return cut;
        return wrapped(cut, options_.wrap,
                       options_.wrap >= indent + least_words ? indent : narrow_indent);
    }

    void line(const std::string& text, std::size_t indent = 2, Style style = Style::plain) {
        out_.text() += painted(fitted(text, indent), options_.has_colors ? style : Style::plain);
        out_.text() += '\n';
    }

    // Writes what comes before the events: which run this is, any `subject`, a legend, and the
    // headings of the columns.
    void head(const std::string& subject) {
        line(fmt::format("scenario {}", printable(trace_.scenario_file)));
        line(fmt::format("seed {}  whitewater {}  fingerprint {:016x}", trace_.seed,
                         printable(trace_.version), trace_.fingerprint));
        if (!trace_.raft.empty()) line(fmt::format("raft {}", printable(trace_.raft)));
        if (!trace_.verdict.empty())
            line(fmt::format("verdict {}", printable(trace_.verdict)), 2,
                 trace_.verdict == "passed" ? Style::good : Style::bad);
        if (!subject.empty()) line(subject);
        line("roles: L leader, c candidate, p pre-candidate, . follower, o learner, z paused,", 2,
             Style::faint);
        line("  x down; the number is the term, and [ ] marks where the event happened", 2,
             Style::faint);
        out_.text() += '\n';
        line(fmt::format("{:>12} {:>{}}  {}", "time", "event", seq_width_, columns_.names()), 2,
             Style::strong);
    }

    std::string count_of_causes() const {
        const auto shown = std::ranges::count(selected_, true);
        const std::uint64_t events = shown == 0 ? 0 : static_cast<std::uint64_t>(shown) - 1;
        constexpr std::uint64_t many_events = 200;
        const bool is_long = events > many_events && options_.from == Time{0};
        return fmt::format("why event {}: {} led to it{}", *options_.why, counted(events, "event"),
                           is_long ? "; use --from to see only the latest" : "");
    }

    void row(const Record& record, const std::string& words) {
        const std::string text =
            fitted(fmt::format("{:>12} {:>{}}  {} {}", time_with_six_decimals(record.time),
                               record.seq, seq_width_, columns_.cells(record.node), words),
                   words_column());
        out_.text() += options_.has_colors ? in_colors(text, style_of(record, formatter_)) : text;
        out_.text() += '\n';
    }

    void event(const Record& record) {
        row(record, formatter_.describe(record));
        for (const std::string& remark : formatter_.remarks(record))
            below_event("> " + remark, Style::faint);
    }

    // A test's assertion is no event, because the run is the same without it.
    void assertion_after(const Record& record) {
        if (trace_.findings.empty() || record.time < options_.from || record.time > options_.to)
            return;
        const sim::TraceFinding& first = trace_.findings.front();
        if (scenarios::finding_kind(first).is(scenarios::Variant::property_failed) &&
            first.event == record.seq)
            below_event("the test fails " + printable(first.sentence), Style::bad);
    }

    void below_event(const std::string& text, Style style = Style::plain) {
        line(std::string(words_column() + 1, ' ') + text, words_column() + 3, style);
    }

    // Makes the time and the number faint, and gives the description its style.
    std::string in_colors(std::string_view text, Style style) const {
        const std::string_view numbers = first_characters(text, 13 + seq_width_);
        const std::string_view columns = first_characters(text, words_column());
        return painted(numbers, Style::faint) + std::string(columns.substr(numbers.size())) +
               painted(text.substr(columns.size()), style);
    }

    // The column where the description of an event begins.
    std::size_t words_column() const { return columns_.names().size() + seq_width_ + 16; }

    // Writes the trace's facts (changes of a node's state) from `first` up to, but not including,
    // `end`. Each names the event that had set the old value, so that the user can continue with
    // --why from there.
    void changes(std::size_t first, std::size_t end) {
        for (std::size_t i = first; i < end; ++i) {
            explain::FactWords words = formatter_.describe(trace_.facts[i]);
            if (const auto set = set_before_.find(i); set != set_before_.end())
                words.before += fmt::format(" (since event {})", set->second);
            below_event(fmt::format("{}: {} -> {}", words.field, words.before, words.after));
        }
    }

    // Writes why a message was lost: all active network faults if it was cut off or dropped by a
    // rule, or the crash of its receiver. Each reason names its event.
    void loss_reasons(const Record& drop) {
        const auto why = static_cast<sim::DropCause>(drop.b);
        if (why == sim::DropCause::cut || why == sim::DropCause::rule)
            for (const auto& [ordinal, since] : active_faults_)
                below_event(fmt::format("active fault: {} (event {})",
                                        printable(trace_.text_of(since)), since));
        const auto down = down_since_.find(drop.peer);
        if (why == sim::DropCause::down && down != down_since_.end())
            below_event(fmt::format("{} is down (event {})", name_of(drop.peer), down->second));
    }

    // If fewer characters fit beside the columns, the rest of a line goes below them.
    static constexpr std::size_t least_words = 20;
    static constexpr std::size_t narrow_indent = 5;

    const Trace& trace_;
    const ShowOptions& options_;
    explain::EventFormatter formatter_;
    std::vector<bool> selected_;
    Columns columns_;
    std::map<std::uint64_t, Seq> active_faults_;  // by ordinal: the event with which each began
    std::map<NodeId, Seq> down_since_;
    std::size_t seq_width_;
    // By node and field: the event that has set the current value.
    std::map<std::pair<NodeId, std::uint8_t>, Seq> last_set_by_;
    std::map<std::size_t, Seq> set_before_;  // by fact: the event that had set the old value
    scenarios::TextBuffer out_;
};

}  // namespace

void write_events(const Trace& trace, const ShowOptions& options, const sim::TextOut& out) {
    CHECK(!options.why || (*options.why >= 1 && *options.why <= trace.records.size()),
          "there is no event {}", options.why.value_or(0));
    EventPrinter(trace, options, out).write();
}

void write_reasons(const Trace& trace, const ShowOptions& options, const sim::TextOut& out) {
    EventPrinter(trace, options, out).write(explain::reasons_for(trace, options.why.value()));
}

}  // namespace whitewater::tools
