// Formats the comparison of two runs as text.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/traces/diff/comparison_text.hpp"

namespace whitewater::tools {

using analysis::Difference;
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
    ComparisonFormatter(const Trace& a, const Trace& b, const analysis::Comparison& comparison,
                        const DiffOptions& options)
        : a_{a}, b_{b}, comparison_(comparison), options_(options) {}

    std::string text() {
        head(a_.trace, b_.trace);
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
                         counted(comparison_.same, "event"), a_.trace.records.size(),
                         b_.trace.records.size()));
        return std::move(out_);
    }

  private:
    // Appends a line. If it must be wrapped, its later parts begin with `indent` spaces.
    void line(const std::string& text, std::size_t indent = 4) {
        std::string cut = text.substr(0, text.find_last_not_of(' ') + 1);
        if (options_.width > 0) cut = std::string(first_characters(cut, options_.width));
        if (options_.wrap >= table_indent + 20) cut = wrapped(cut, options_.wrap, indent);
        out_ += cut + '\n';
    }

    // Names both runs, and their differences in version, seed, and scenario.
    void head(const Trace& a, const Trace& b) {
        head_of_run("A  " + printable(options_.name_a), a);
        head_of_run("B  " + printable(options_.name_b), b);
        if (a.version != b.version) line("the versions differ");
        if (a.seed != b.seed) line("the seeds differ, so all random choices differ, too");
        if (a.scenario == b.scenario) return;
        line("the scenarios differ:");
        own_lines('-', a.scenario, b.scenario);
        own_lines('+', b.scenario, a.scenario);
    }

    void head_of_run(const std::string& name, const Trace& trace) {
        line(name);
        line(fmt::format("   {} seed {}{}", printable(trace.scenario_file), trace.seed,
                         trace.verdict.empty() ? "" : ": " + printable(trace.verdict)));
        line(fmt::format("   {}, fingerprint {:016x}, whitewater {}",
                         counted(trace.records.size(), "event"), trace.fingerprint,
                         printable(trace.version)));
    }

    // Lists the lines of `text` that `other` lacks. Ignores their order, because moving a step
    // changes the events anyway.
    void own_lines(char sign, std::string_view text, std::string_view other) {
        constexpr std::size_t most = 8;
        const std::vector<std::string_view> others = lines_of(other);
        std::multiset<std::string_view> known(others.begin(), others.end());
        std::size_t own = 0;
        std::size_t number = 0;
        for (const std::string_view each : lines_of(text)) {
            ++number;
            if (known.extract(each).empty() && ++own <= most)
                line(fmt::format("  {} {:>3}: {}", sign, number, printable(each)));
        }
        if (own > most) line(fmt::format("  {} and {} more lines", sign, own - most));
    }

    void same() {
        line(fmt::format("no differences: all {} match in content and time",
                         counted(comparison_.same, "event")));
        if (a_.trace.fingerprint != b_.trace.fingerprint)
            line(
                "but the fingerprints differ: events at the same instant are in another order, or "
                "counters such as tokens differ");
    }

    void scenario_differences() {
        std::vector<const Difference*> list;
        for (const Difference& each : comparison_.differences)
            if (each.root == analysis::from_scenario) list.push_back(&each);
        if (list.empty()) return;
        line("steps and faults that differ:");
        table(list);
        line("");
    }

    void first_difference() {
        const Difference& difference = comparison_.differences[comparison_.roots.front()];
        const std::optional<Difference>& input = comparison_.input_of_first_root;
        const auto call = input ? call_table(a_, b_, *input) : std::vector<std::string>();
        line(fmt::format(
            "first difference, at {}: {}", time_with_six_decimals(time_of(difference)),
            call.empty() ? what_differs(difference)
                         : name_of(event_of(*input).node) + " answers the same input differently"));
        for (const std::string& row : call) line("  " + row, 13);
        // Compare the two events field by field only if they have the same time. If not, one of
        // them belongs to a later call.
        const bool is_in_one_call =
            difference.is_in_both() && a_.at(difference.a).time == b_.at(difference.b).time;
        if (!call.empty() && is_in_one_call) line("");
        if (call.empty() || is_in_one_call)
            for (const std::string& row : field_table(a_, b_, difference)) line("  " + row);
        line("");
        consequences();
    }

    std::string what_differs(const Difference& difference) const {
        if (difference.b == 0) return "an event that is only in A";
        if (difference.a == 0) return "an event that is only in B";
        const bool is_moved = difference.kind == Difference::Kind::moved;
        if (explain::ends_message(event_of(difference)))
            return is_moved ? "the same message arrived at a different time"
                            : "the same message ended differently";
        if (is_moved) return "the same event at a different time or with a different cause";
        if (kind_of(difference) != "invoke") return "the same event with different details";
        return fmt::format(
            "{} asks for something different: {} in A, {} in B", name_of(event_of(difference).node),
            printable(a_.trace.text_of(difference.a)), printable(b_.trace.text_of(difference.b)));
    }

    void consequences() {
        std::vector<const Difference*> notable;
        std::map<NodeId, std::array<std::uint64_t, 4>> counts;  // by node and Difference::Kind
        std::uint64_t all = 0;
        const std::size_t first = comparison_.roots.front();
        for (std::size_t i = first + 1; i < comparison_.differences.size(); ++i) {
            const Difference& each = comparison_.differences[i];
            if (each.root != 0) continue;
            ++counts[event_of(each).node][std::to_underlying(each.kind)];
            ++all;
            if (is_notable(each)) notable.push_back(&each);
        }
        if (all == 0) return line("it had no consequences");
        line(fmt::format("consequences of the first difference: {}", counted(all, "event")));
        line("           only in A only in B   changed different time");
        for (const auto& [place, by_kind] : counts) {
            const auto [moved, changed, only_a, only_b] = by_kind;
            line(fmt::format("  {:<8} {:>9} {:>9} {:>9} {:>14}",
                             place == nobody ? "scenario" : name_of(place), only_a, only_b, changed,
                             moved));
        }
        if (notable.empty()) return;
        line("");
        table(notable);
        late_results(notable);
    }

    // Lists the client results and violations that --limit has cut from the table, because they
    // matter most.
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

    // These are about the event in A or, if only B has it, in B.
    const ComparedRun& run_of(const Difference& difference) const {
        return difference.a != 0 ? a_ : b_;
    }
    const Record& event_of(const Difference& difference) const {
        return difference.a != 0 ? a_.at(difference.a) : b_.at(difference.b);
    }
    std::string_view kind_of(const Difference& difference) const {
        return run_of(difference).formatter.kind_of(event_of(difference));
    }

    // Returns the time of the differing event, or the earlier one if both runs have it.
    Time time_of(const Difference& difference) const {
        const Time time = event_of(difference).time;
        return difference.is_in_both() ? std::min(time, b_.at(difference.b).time) : time;
    }

    // Returns false for minor events, and for those that only happened at a different time.
    bool is_notable(const Difference& difference) const {
        return difference.kind != Difference::Kind::moved &&
               run_of(difference).formatter.is_notable(event_of(difference));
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
            if (each.root != analysis::from_scenario && each.root > 0) ++rest;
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
        const auto number = [](sim::Seq seq) { return seq == 0 ? "-" : std::to_string(seq); };
        line(fmt::format("  {:>12} {:>9} {:>9}  {}", time_with_six_decimals(time_of(difference)),
                         number(difference.a), number(difference.b), describe(difference)),
             table_indent);
    }

    std::string describe(const Difference& difference) const {
        if (difference.b == 0) return "only in A: " + a_.describe(difference.a);
        if (difference.a == 0) return "only in B: " + b_.describe(difference.b);
        const std::string words_a = a_.describe(difference.a);
        const std::string words_b = b_.describe(difference.b);
        std::string words = words_a == words_b ? words_a : "A: " + words_a + " | B: " + words_b;
        const std::int64_t later = b_.at(difference.b).time.us - a_.at(difference.a).time.us;
        if (later != 0) words += fmt::format(", {} in B", shift_text(later));
        return words;
    }

    static constexpr std::size_t table_indent = 36;  // where the description in a row begins

    ComparedRun a_;
    ComparedRun b_;
    const analysis::Comparison& comparison_;
    const DiffOptions& options_;
    std::string out_;
};

}  // namespace

std::string format_comparison(const Trace& a, const Trace& b,
                              const analysis::Comparison& comparison, const DiffOptions& options) {
    return ComparisonFormatter(a, b, comparison, options).text();
}

}  // namespace whitewater::tools
