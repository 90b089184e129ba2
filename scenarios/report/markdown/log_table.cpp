// Shows the logs side by side. Neighboring entries share a column if each server treats them alike.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_context.hpp"
#include "scenarios/report/markdown/markdown.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if both events may belong to one call. It doesn't compare their nodes, because the
// checks and the network add their events between those of a call.
bool is_of_same_call(const sim::Record& event, const sim::Record& earlier) {
    return event.time == earlier.time && earlier.kind != sim::Kind::deliver &&
           event.kind != sim::Kind::deliver && event.kind != sim::Kind::timer_fired;
}

class LogTable {
  public:
    // Replays the trace up to the event `last`, to get each server's state and log at that moment.
    LogTable(const sim::Trace& trace, sim::Seq last) : trace_(trace) {
        kv::ObservationDecoder decoder(trace);
        // A restarting server reports each recovered entry as an event. If `last` falls among
        // those, read on to their end, or the table would show only a part of its log. The
        // checks may put a violation between two of those events, which doesn't end the start.
        const sim::Record* start = nullptr;
        for (const sim::Record& event : trace.records) {
            const bool is_starting =
                start != nullptr && event.time == start->time &&
                (event.node == start->node || has_kind(event, kv::TraceKind::violation));
            if (event.seq > last && !is_starting) {
                // Another Raft reports its new role at the end of a call, after the vote that it
                // has sent in that role.
                if (last == 0 || !is_of_same_call(event, trace.records[last - 1])) break;
                if (!has_kind(event, kv::TraceKind::role_changed)) continue;
            }
            if (has_kind(event, kv::TraceKind::recovered)) start = &event;
            if (const auto observation = decoder.observation(event)) views_.follow(*observation);
            follow(event);
        }
    }

    // Returns a table in Markdown with one row for each server: its state, and its entries near the
    // index `focus`. A legend explains the marks that occur. Returns "" if the Raft reports no
    // logs.
    std::string text(raft::Index focus) const {
        if (servers_.is_empty() || unreported_.contains(raft::Evidence::log)) return {};
        const std::vector<Column> columns = columns_near(focus);
        std::string head = "|Server|State|";
        std::string separator = "|---|---|";
        for (const Column& column : columns) {
            head += column.first == column.last
                        ? fmt::format("Entry {}|", column.first)
                        : fmt::format("Entries {}-{}|", column.first, column.last);
            separator += "---|";
        }
        std::string rows;
        for (const NodeId id : servers_) {
            rows += fmt::format("|{}|{}|", name_of(id), state_of(id));
            for (const Column& column : columns) rows += column.cells.at(id) + "|";
            rows += "\n";
        }
        std::string legend;
        if (columns.empty()) legend += "No server has stored an entry.\n";
        // A trace names its Raft only if that is not our own.
        if (!trace_.raft.empty())
            legend += "This is what each server has stored or reported; its memory may be ahead.\n";
        if (rows.contains("|**"))
            legend += "Bold entries are within that server's last recorded commit index.\n";
        if (rows.contains("|down") && !columns.empty())
            legend += "A server that is down shows the log that it had before.\n";
        return fmt::format("{}\n{}\n{}{}{}", head, separator, rows, legend.empty() ? "" : "\n",
                           legend);
    }

  private:
    struct Column {
        std::uint64_t first = 0;
        std::uint64_t last = 0;
        std::map<NodeId, std::string> cells{};
    };

    // Notes what the table needs besides the logs: crashes, snapshots, what the Raft doesn't
    // report, and the command in each entry.
    void follow(const sim::Record& event) {
        using enum kv::TraceKind;
        if (event.kind == sim::Kind::crash) views_[event.node].went_down();
        if (has_kind(event, recovered)) {
            servers_.insert(event.node);
            snapshots_.erase(event.node);
        }
        if (has_kind(event, snapshot_taken) || has_kind(event, snapshot_loaded))
            snapshots_[event.node] = event.a;
        if (has_kind(event, unreported)) unreported_.insert(raft::Evidence{event.label});
        if (kv::step_kind(event) == kv::StepKind::closing) liveness_phase_ = event.seq;
        if (has_kind(event, invoke))
            requests_[event.op] = kv::shown_request(trace_, event.seq, liveness_phase_);
        if (has_kind(event, proposed))
            commands_.emplace(raft::EntryId{{event.term}, {event.a}}, requests_[event.op]);
    }

    // Returns the cell with a server's state, such as "leader, term 2, snapshot at 5".
    std::string state_of(NodeId id) const {
        const kv::ServerView& view = views_[id];
        if (!view.is_up) return "down";
        std::string state = fmt::format("term {}", view.term);
        // n1 votes for itself, and waits for that save. A trace of another Raft shows it as a
        // candidate only afterwards, so "follower" could be false.
        const bool may_be_candidate = !trace_.raft.empty() && view.role == raft::Role::follower &&
                                      view.vote == id && view.leader == nobody;
        if (!unreported_.contains(raft::Evidence::roles) && !may_be_candidate)
            state = fmt::format("{}, {}", name_of(view.role), state);
        // This turns "pre_candidate" into "pre-candidate".
        std::ranges::replace(state, '_', '-');
        if (const auto snapshot = snapshots_.find(id); snapshot != snapshots_.end())
            state += fmt::format(", snapshot at {}", snapshot->second);
        return state;
    }

    // Returns the cell for one entry of a server's log: its term, in bold if it is committed, and
    // with a remark if it isn't on the disk. The entry at `focus` also shows its command.
    std::string cell_of(const kv::ServerView& view, raft::Index index, raft::Index focus) const {
        constexpr std::size_t longest_command = 24;
        if (index > view.last) return {};
        const raft::EntryId entry{view.term_at(index), index};
        // Term 0 means that the trace doesn't tell the entry's term.
        std::string cell = entry.term == raft::Term{} ? "?" : fmt::format("term {}", entry.term);
        // Show the command only if it is unambiguous. A buggy Raft may give two commands the same
        // index and term.
        if (index == focus && commands_.count(entry) == 1 &&
            !explain::has_ambiguous_entries(trace_))
            if (const std::string_view command = commands_.find(entry)->second; !command.empty())
                cell += ": " + markdown_escaped(cut_to(command, longest_command));
        if (index <= view.committed) cell = fmt::format("**{}**", cell);
        const bool is_unsynced =
            index > view.durable && !unreported_.contains(raft::Evidence::disk);
        return is_unsynced ? cell + " (unsynced)" : cell;
    }

    // Returns the few columns that fit into the table of logs. Neighboring entries share a column
    // if each server has the same cell for them. The columns end just after the index `focus`, or
    // at the end of the longest log if that is 0.
    std::vector<Column> columns_near(raft::Index focus) const {
        constexpr std::size_t most_columns = 4;
        raft::Index end;
        for (const NodeId id : servers_) end = std::max(end, views_[id].last);
        std::vector<Column> columns;
        for (std::uint64_t index = 1; index <= end.value; ++index) {
            Column column{index, index};
            for (const NodeId id : servers_) column.cells[id] = cell_of(views_[id], {index}, focus);
            if (!columns.empty() && columns.back().cells == column.cells) {
                columns.back().last = index;
                continue;
            }
            // The table is full. Stop if a column after `focus` is in it, or else drop the oldest
            // column.
            if (columns.size() == most_columns) {
                if (focus != raft::Index{} && columns.back().first > focus.value) break;
                columns.erase(columns.begin());
            }
            columns.push_back(std::move(column));
        }
        return columns;
    }

    const sim::Trace& trace_;
    const raft::TermNotation notation_{kv::traits_in(trace_)};
    sim::Seq liveness_phase_ = ~sim::Seq{0};  // its first event, once that has come
    kv::ServerViews views_;
    NodeSet servers_;  // that have started
    std::set<raft::Evidence> unreported_;
    std::map<NodeId, std::uint64_t> snapshots_;  // the last index of each server's latest one
    std::map<OperationId, std::string> requests_;
    std::multimap<raft::EntryId, std::string_view> commands_;
};

}  // namespace

std::string log_table(const RecordedRun& run, sim::Seq event, raft::Index focus) {
    // A trace that contradicts itself has no explanation, and can't be decoded.
    if (run.explanation.sentences.empty()) return {};
    return LogTable(run.trace, event).text(focus);
}

}  // namespace whitewater::scenarios
