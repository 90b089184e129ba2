// Formats the comparison of two runs as text.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"
#include "tools/whitewater/support/text_lines.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"
#include "tools/whitewater/traces/diff/table.hpp"
#include "tools/whitewater/traces/show/event_formatter.hpp"

namespace whitewater::tools {

using sim::Record;
using sim::Trace;

namespace {

// Returns "3.250ms later" or "12us earlier".
std::string shift_text(std::int64_t us) {
    const std::int64_t size = us < 0 ? -us : us;
    const char* const direction = us < 0 ? "earlier" : "later";
    if (size < 1'000) return fmt::format("{}us {}", size, direction);
    return fmt::format("{}.{:03}ms {}", size / 1'000, size % 1'000, direction);
}

class ComparisonFormatter {
  public:
    ComparisonFormatter(const Trace& a, const Trace& b, const Comparison& comparison,
                        const DiffOptions& options)
        : a_(a),
          b_(b),
          comparison_(comparison),
          options_(options),
          formatter_a_(a),
          formatter_b_(b) {}

    std::string text() {
        for (const std::string& each : head_lines(a_, b_, options_)) line(each);
        line("");
        if (comparison_.differences.empty()) {
            same();
            return std::move(out_);
        }
        scenario_differences();
        if (comparison_.roots.empty())
            line("apart from that, the runs are the same");
        else
            first_difference();
        other_differences();
        line("");
        line(fmt::format("the same in both runs: {}, of {} in A and {} in B",
                         counted(comparison_.same, "event"), a_.records.size(), b_.records.size()));
        return std::move(out_);
    }

  private:
    // If the line must be wrapped, the other lines begin with `indent` spaces.
    void line(const std::string& text, std::size_t indent = 4) {
        std::string cut = text.substr(0, text.find_last_not_of(' ') + 1);
        if (options_.width > 0) cut = std::string(first_characters(cut, options_.width));
        if (options_.wrap >= table_indent + 20) cut = wrapped(cut, options_.wrap, indent);
        out_ += cut + '\n';
    }

    void same() {
        line(fmt::format("no differences: all {} match in content and time",
                         counted(comparison_.same, "event")));
        if (a_.fingerprint != b_.fingerprint)
            line(
                "but the fingerprints differ: events at the same instant are in another order, or "
                "counters such as tokens differ");
    }

    void scenario_differences() {
        std::vector<const Difference*> list;
        for (const Difference& each : comparison_.differences)
            if (each.root == from_scenario) list.push_back(&each);
        if (list.empty()) return;
        line("steps and faults that differ:");
        table(list);
        line("");
    }

    void first_difference() {
        const Difference& difference = comparison_.differences[comparison_.roots.front()];
        line(fmt::format("first difference, at {}: {}", full_time(time_of(difference)),
                         what_differs(difference)));
        for (const std::string& row :
             field_table({a_, formatter_a_, difference.a}, {b_, formatter_b_, difference.b}))
            line("  " + row);
        line("");
        consequences();
    }

    std::string what_differs(const Difference& difference) const {
        if (is_end_of_message(difference) && difference.kind == Difference::Kind::changed)
            return "the same message ended differently";
        if (is_end_of_message(difference) && difference.kind == Difference::Kind::moved)
            return "the same message arrived at a different time";
        switch (difference.kind) {
            case Difference::Kind::moved:
                return "the same event at a different time or with a different cause";
            case Difference::Kind::changed:
                if (kind_of(difference) == "invoke") return changed_request(difference);
                return "the same event with different details";
            case Difference::Kind::only_a:
                return "an event that is only in A";
            case Difference::Kind::only_b:
                break;
        }
        return "an event that is only in B";
    }
    std::string changed_request(const Difference& difference) const {
        const Record& in_a = a_.records[difference.a - 1];
        const Record& in_b = b_.records[difference.b - 1];
        return fmt::format("{} asks for something different: {} in A, {} in B", name_of(in_a.node),
                           printable(a_.text_of(in_a.seq)), printable(b_.text_of(in_b.seq)));
    }
    bool is_end_of_message(const Difference& difference) const {
        if (difference.a == 0) return false;
        const sim::Kind kind = a_.records[difference.a - 1].kind;
        return kind == sim::Kind::deliver || kind == sim::Kind::drop;
    }

    void consequences() {
        std::vector<const Difference*> notable;
        Tally tally;
        const std::size_t first = comparison_.roots.front();
        for (std::size_t i = first + 1; i < comparison_.differences.size(); ++i) {
            const Difference& each = comparison_.differences[i];
            if (each.root != 0) continue;
            tally.count(each, event_of(each).node);
            if (is_notable(each)) notable.push_back(&each);
        }
        if (tally.all() == 0) return line("it had no consequences");
        line(
            fmt::format("consequences of the first difference: {}", counted(tally.all(), "event")));
        for (const std::string& row : tally.rows()) line("  " + row);
        if (notable.empty()) return;
        line("");
        table(notable);
        late_results(notable);
    }

    // Client results and violations matter most, so this lists those beyond the limit, too.
    void late_results(const std::vector<const Difference*>& list) {
        std::vector<const Difference*> last;
        for (std::size_t i = options_.most; i < list.size(); ++i) {
            const std::string_view kind = kind_of(*list[i]);
            if (kind == "violation" || kind == "result") last.push_back(list[i]);
        }
        if (last.empty()) return;
        line("");
        line("later consequences that clients or checkers saw:");
        table(last);
    }
    std::string_view kind_of(const Difference& difference) const {
        return name_of(event_of(difference).kind, (difference.a != 0 ? a_ : b_).schema);
    }
    Time time_of(const Difference& difference) const {
        Time time = Time::never();
        if (difference.a != 0) time = a_.records[difference.a - 1].time;
        if (difference.b != 0) time = std::min(time, b_.records[difference.b - 1].time);
        return time;
    }

    const Record& event_of(const Difference& difference) const {
        return difference.a != 0 ? a_.records[difference.a - 1] : b_.records[difference.b - 1];
    }

    // Leaves out minor events and those that only happened at a different time.
    bool is_notable(const Difference& difference) const {
        if (difference.kind == Difference::Kind::moved) return false;
        return (difference.a != 0 ? formatter_a_ : formatter_b_).is_notable(event_of(difference));
    }

    void other_differences() {
        if (comparison_.roots.size() < 2) return;
        std::vector<const Difference*> list;
        for (std::size_t i = 1; i < comparison_.roots.size(); ++i)
            list.push_back(&comparison_.differences[comparison_.roots[i]]);
        line("");
        line(fmt::format("differences that do not follow from the first one: {}", list.size()));
        table(list);
        std::uint64_t rest = 0;
        for (const Difference& each : comparison_.differences)
            if (each.root != from_scenario && each.root > 0) ++rest;
        rest -= list.size();
        if (rest > 0) line(fmt::format("  and their consequences: {}", counted(rest, "event")));
    }

    void table(const std::vector<const Difference*>& list) {
        line(fmt::format("  {:>12} {:>9} {:>9}", "time", "A", "B"));
        const std::size_t shown = std::min(list.size(), options_.most);
        for (std::size_t i = 0; i < shown; ++i) row(*list[i]);
        if (shown < list.size())
            line(fmt::format("  and {} more; use --limit to see them", list.size() - shown));
    }

    void row(const Difference& difference) {
        const Record* const a = difference.a == 0 ? nullptr : &a_.records[difference.a - 1];
        const Record* const b = difference.b == 0 ? nullptr : &b_.records[difference.b - 1];
        const auto number = [](const Record* record) {
            return record == nullptr ? std::string("-") : std::to_string(record->seq);
        };
        std::string words;
        if (b == nullptr) words = "only in A: " + formatter_a_.describe(*a);
        if (a == nullptr) words = "only in B: " + formatter_b_.describe(*b);
        if (a != nullptr && b != nullptr) words = describe_both(*a, *b);
        line(fmt::format("  {:>12} {:>9} {:>9}  {}", full_time(time_of(difference)), number(a),
                         number(b), words),
             table_indent);
    }

    std::string describe_both(const Record& a, const Record& b) const {
        const std::string words_a = formatter_a_.describe(a);
        const std::string words_b = formatter_b_.describe(b);
        std::string words = words_a == words_b ? words_a : "A: " + words_a + " | B: " + words_b;
        const std::int64_t later = b.time.us - a.time.us;
        if (later != 0) words += fmt::format(", {} in B", shift_text(later));
        return words;
    }

    static constexpr std::size_t table_indent = 36;  // where the description in a row begins

    const Trace& a_;
    const Trace& b_;
    const Comparison& comparison_;
    const DiffOptions& options_;
    EventFormatter formatter_a_;
    EventFormatter formatter_b_;
    std::string out_;
};

}  // namespace

std::string format_comparison(const Trace& a, const Trace& b, const Comparison& comparison,
                              const DiffOptions& options) {
    return ComparisonFormatter(a, b, comparison, options).text();
}

}  // namespace whitewater::tools
