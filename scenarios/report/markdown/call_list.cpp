// Merges the calls with the trace, and chooses those that fit.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/report/markdown/failure_report.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t largest_call_list = 64'000;  // in bytes
constexpr std::size_t longest_call_line = 240;
constexpr std::size_t max_call_bytes = 1'500;   // in bytes
constexpr std::size_t max_cause_bytes = 6'000;  // in bytes, for the call that caused the failure
// The calls of the same server to keep before and after the cause.
constexpr std::size_t calls_around_cause = 4;
// The bytes of a line that says how many calls were left out.
constexpr std::size_t omission_line_bytes = 70;

// Returns true for an event that is listed between the Raft's calls, such as a fault or a crash.
bool is_between_calls(const sim::Record& event) {
    using enum kv::TraceKind;
    using enum sim::Kind;
    const auto step_kind = kv::step_kind(event);
    return event.kind == fault_on || event.kind == fault_off || event.kind == crash ||
           event.kind == disk_lost || event.kind == file_lost || event.kind == clock_changed ||
           event.kind == file_damaged || has_kind(event, invoke) || has_kind(event, result) ||
           has_kind(event, violation) || has_kind(event, replaced) ||
           step_kind == kv::StepKind::closing || step_kind == kv::StepKind::elect;
}

// Returns true if an event at a server with our Raft is listed as an action of its call. Disk
// events are left out, and so are vote_sent and ack_sent, which repeat a send.
bool is_own_action(const sim::Record& event) {
    using enum kv::TraceKind;
    if (event.kind < sim::Kind::first_program_kind) return event.kind == sim::Kind::send;
    return !has_kind(event, vote_sent) && !has_kind(event, ack_sent);
}

// A call with its actions, or an event between calls.
struct CallItem {
    // The priority of an item if the list is too long. The last two ranks are never listed.
    enum class Rank : std::uint8_t { near_cause, in_story, ordinary, repeated, late };

    const CallPart* call = nullptr;  // null: it is an event
    NodeId node;
    Time time;
    std::string head;
    std::vector<std::string> actions{};
    std::string meaning{};  // its text without the parts that vary, to detect repeats
    bool changes = false;
    Rank rank = Rank::ordinary;
};

class CallList {
  public:
    explicit CallList(const RecordedRun& run) : run_(run), formatter_(run.trace) {
        const std::set<sim::Seq> elect_faults = faults_of_elect(run.trace);
        std::size_t next = 0;
        for (const sim::Record& event : run.trace.records) {
            for (; next < run.calls.size() && run.calls[next].after < event.seq; ++next)
                add(run.calls[next]);
            if (!elect_faults.contains(event.seq)) add(event);
        }
        for (; next < run.calls.size(); ++next) add(run.calls[next]);
        mark_repeats();
        rank();
    }

    // Returns the list of calls, with `mark` beside the one that caused the failure. One line
    // counts each series of items that were left out.
    std::string text(const std::string& mark) const {
        const std::vector<bool> listed = choose();
        std::string text;
        std::size_t next = 0;  // the first item that is neither listed nor counted yet
        for (std::size_t i = 0; i < items_.size(); ++i) {
            if (!listed[i]) continue;
            text += omission_line(std::exchange(next, i + 1), i);
            text += text_of(i, i == cause_ ? "   <== " + mark : "", max_bytes_of(i));
        }
        return text + omission_line(next, items_.size());
    }

    std::string last() const {
        constexpr std::size_t room = 700;
        for (std::size_t i = items_.size(); i-- > 0;)
            if (items_[i].call != nullptr) return text_of(i, "", room);
        return {};
    }

  private:
    // Returns the line that counts the items from `first` up to, but not including, `end`.
    std::string omission_line(std::size_t first, std::size_t end) const {
        const auto gap = std::span(items_).subspan(first, end - first);
        if (gap.empty()) return {};
        const auto repeated = std::ranges::count(gap, CallItem::Rank::repeated, &CallItem::rank);
        return fmt::format("{:11}... {} {}\n", "", gap.size(),
                           repeated == std::ssize(gap) ? "idle or repeated" : "more, left out");
    }

    std::size_t max_bytes_of(std::size_t index) const {
        return index == cause_ ? max_cause_bytes : max_call_bytes;
    }

    static std::string line_of(std::string_view text) {
        return cut_to(printable(text), longest_call_line);
    }

    // Adds an event of the trace to the list. A fault, a crash, or a client's operation becomes an
    // item of its own. With our own Raft, a server's other events are the actions of its latest
    // call.
    void add(const sim::Record& event) {
        if (is_between_calls(event)) {
            items_.push_back({nullptr, event.node, event.time,
                              fmt::format("{:>10} -- {}", time_with_six_decimals(event.time),
                                          line_of(formatter_.describe(event)))});
            items_.back().rank = CallItem::Rank::in_story;
        } else if (actions_are_events_ && latest_.contains(event.node) && is_own_action(event)) {
            const bool changes = event.kind != sim::Kind::send &&
                                 !has_kind(event, kv::TraceKind::ignored) &&
                                 !has_kind(event, kv::TraceKind::leased);
            CallItem& item = items_[latest_[event.node]];
            item.actions.push_back(line_of(formatter_.describe_at_node(event)));
            // mark_repeats() compares `meaning`. The end of a lease differs each time, so it stays
            // out.
            if (!has_kind(event, kv::TraceKind::leased)) item.meaning += item.actions.back();
            item.changes |= changes;
        }
    }

    // Adds a part of the calls to the list. A call begins a new item, and an action or a logged
    // line joins the latest item of its server.
    void add(const CallPart& part) {
        std::string text = part.text;
        if (part.kind == CallPart::Kind::call) {
            if (const sim::Record* input = input_of_call(run_, part))
                text = formatter_.describe_at_node(*input);
            latest_[part.node] = items_.size();
            items_.push_back({&part, part.node, part.time,
                              fmt::format("{:>10} {} {}", time_with_six_decimals(part.time),
                                          name_of(part.node), line_of(text))});
        }
        // A part before its server's first call has no item to join.
        if (!latest_.contains(part.node)) return;
        // An end-to-end test of etcd has hundreds of sends, writes, and syncs per second.
        const bool is_action = part.kind != CallPart::Kind::call;
        if (hides_log_ && is_action && part.topic == CallPart::Topic::traffic) return;
        CallItem& item = items_[latest_[part.node]];
        if (part.kind == CallPart::Kind::remark) {
            item.actions.push_back("log: " +
                                   line_of(text.substr(0, text.find_last_not_of('\n') + 1)));
            // Two logged lines that differ only in their numbers count as a repeat.
            text = without_digits(text);
        } else if (is_action) {
            item.actions.push_back(line_of(text));
        }
        if (!part.words.empty() && !hides_log_)
            item.actions.push_back("  \"" + line_of(part.words) + "\"");
        item.meaning += text;
        item.changes |= part.kind == CallPart::Kind::change;
    }

    // Marks the calls that are idle or repeat an earlier call. A call counts as a repeat only if
    // its server's state hasn't changed in between.
    void mark_repeats() {
        std::map<NodeId, std::set<std::string>> seen;
        for (CallItem& item : items_) {
            if (item.call == nullptr) continue;
            if (item.changes) seen[item.node].clear();
            const CallPart::Topic topic = item.call->topic;
            const bool is_hidden_traffic = hides_log_ && topic == CallPart::Topic::traffic;
            const sim::Record* const input = input_of_call(run_, *item.call);
            const bool is_sync = input != nullptr && input->kind == sim::Kind::sync_done;
            const bool is_idle = item.actions.empty() &&
                                 (topic == CallPart::Topic::tick || is_sync || is_hidden_traffic);
            if (is_idle || !seen[item.node].insert(item.meaning).second)
                item.rank = CallItem::Rank::repeated;
        }
    }

    // Finds the item of the cause, and gives each item its priority for a list that is too long.
    // The cause and the nearest calls of its server come first, and then the calls that the
    // explanation cites.
    void rank() {
        std::vector<const CallPart*> in_story;
        for (const explain::Sentence& sentence : run_.explanation.sentences)
            for (const sim::Seq event : sentence.events)
                if (const auto call = call_of_event(run_, event))
                    in_story.push_back(&run_.calls[*call]);
        const std::optional<std::size_t> cause = call_of_cause(run_);
        // After the failure, only the calls that the explanation names are of interest.
        const Time end =
            std::max(run_.result.findings.front().at, cause ? run_.calls[*cause].time : Time{});
        cause_ = items_.size();  // no item is the cause so far
        for (std::size_t i = 0; i < items_.size(); ++i) {
            if (items_[i].time > end && items_[i].rank != CallItem::Rank::repeated)
                items_[i].rank = CallItem::Rank::late;
            if (std::ranges::contains(in_story, items_[i].call))
                items_[i].rank = CallItem::Rank::in_story;
            if (cause && items_[i].call == &run_.calls[*cause]) cause_ = i;
        }
        if (cause_ < items_.size()) rank_near_cause();
    }

    void rank_near_cause() {
        items_[cause_].rank = CallItem::Rank::near_cause;
        const auto add_neighbor = [this](CallItem& item, std::size_t& count) {
            if (item.node != items_[cause_].node || item.rank == CallItem::Rank::repeated) return;
            item.rank = CallItem::Rank::near_cause;
            ++count;
        };
        for (std::size_t i = cause_, count = 0; i-- > 0 && count < calls_around_cause;)
            add_neighbor(items_[i], count);
        for (std::size_t i = cause_, count = 0; ++i < items_.size() && count < calls_around_cause;)
            add_neighbor(items_[i], count);
    }

    // Returns for each item whether it is listed. Items are taken by their rank, and then by their
    // distance from the cause, until their text fills the list.
    std::vector<bool> choose() const {
        // Calls before the cause matter more than those after it.
        constexpr std::size_t factor_after_cause = 4;
        std::vector<std::tuple<CallItem::Rank, std::size_t, std::size_t>> order;
        for (std::size_t i = 0; i < items_.size(); ++i)
            if (items_[i].rank < CallItem::Rank::repeated)
                order.emplace_back(items_[i].rank,
                                   i <= cause_ ? cause_ - i : factor_after_cause * (i - cause_), i);
        std::ranges::sort(order);
        // The extra element lets the last item look at `listed[i + 1]`.
        std::vector<bool> listed(items_.size() + 1, false);
        std::size_t used = omission_line_bytes;
        for (const auto& [rank, distance, i] : order) {
            // An item in the middle of a gap splits it, which costs another line about omitted
            // items.
            const bool has_gap_before = i > 0 && !listed[i - 1];
            used += text_of(i, "", max_bytes_of(i)).size() +
                    (has_gap_before && !listed[i + 1] ? omission_line_bytes : 0);
            if (used > largest_call_list) break;
            listed[i] = true;
        }
        return listed;
    }

    // Returns the lines of an item. If its actions exceed `room` bytes, only the first and last
    // stay.
    std::string text_of(std::size_t index, const std::string& mark, std::size_t room) const {
        const std::vector<std::string>& actions = items_[index].actions;
        const auto line = [&actions](std::size_t i) {
            return fmt::format("{:16}{}\n", "", actions[i]);
        };
        std::string front = items_[index].head + mark + "\n";
        std::string back;
        std::size_t first = 0;
        std::size_t last = actions.size();
        // Take lines from both ends in turn, while the longest possible line would still fit. The
        // mark doesn't count, because choose() measures an item without it.
        while (first < last && front.size() + back.size() - mark.size() < room - longest_call_line)
            if (first <= actions.size() - last)
                front += line(first++);
            else
                back.insert(0, line(--last));
        if (first < last) front += fmt::format("{:16}... {} more lines\n", "", last - first);
        return front + back;
    }

    const RecordedRun& run_;
    explain::EventFormatter formatter_;
    const bool actions_are_events_ = !calls_include_actions(run_);
    const bool hides_log_ = kv::traits_in(run_.trace).hides_log;
    std::vector<CallItem> items_;
    std::map<NodeId, std::size_t> latest_;  // the item of each server's latest call
    std::size_t cause_ = 0;                 // the index of the cause's item, or items_.size()
};

}  // namespace

// Returns the text of calls.txt in a failure's folder: a legend, the calls to each server's Raft
// with the cause marked, and any threads that were waiting at the end.
std::string call_list(const RecordedRun& run) {
    const char* legend = calls_include_actions(run)
                             ? "`log:` and the texts in quotes are the library's own words.\n"
                               "A crash during a save prevents the later actions of that call."
                             : "`<-` is a message that arrives, and `->` one that leaves.";
    const char* mark =
        is_last_call_to_blame(run) ? "the server fails here" : explain::mark_of(run.explanation);
    std::string text = fmt::format(
        "A line with a server is a call to its Raft, and the indented lines say what that did.\n"
        "Lines with `--` happen outside of the Raft.\n"
        "{}\n{}\n\n{}",
        kv::traits_in(run.trace).hides_log
            ? "Segments, writes, and syncs are left out. `whitewater show --all` has them."
            : "An `elect` step makes a server's timer expire, and drops its rivals' messages.",
        legend, CallList(run).text(mark));
    if (!run.result.stacks.empty())
        text += "\nThreads that were waiting at the end:\n" + printable_lines(run.result.stacks);
    return text;
}

std::string last_call_text(const RecordedRun& run) {
    return CallList(run).last();
}

}  // namespace whitewater::scenarios
