// Chooses the events of the diagram, the most telling ones first.
#include <map>

#include "kv/trace_schema.hpp"
#include "scenarios/failure/diagram.hpp"
#include "scenarios/failure/event_formatter.hpp"
#include "scenarios/failure/failure_report.hpp"

namespace whitewater::scenarios {

namespace {

// Each has at most 140 bytes, unless it is full of characters that need replacing.
constexpr std::size_t most_drawn = 40;

class DiagramChoice {
  public:
    explicit DiagramChoice(const sim::Trace& trace) : trace_(trace), wanted_(trace.records.size()) {
        for (const sim::Record& event : trace.records)
            if (ends_message(event)) fates_.emplace(event.msg, event.seq);
    }

    // Returns the event that is drawn for this one, or 0. A message is drawn when it arrives.
    sim::Seq add(sim::Seq seq) {
        if (seq != 0 && at(seq).kind == sim::Kind::send) seq = fates_[seq];
        if (seq == 0 || wanted_[seq - 1]) return seq;
        if (count_ == most_drawn) return 0;
        wanted_[seq - 1] = true;
        ++count_;
        return seq;
    }

    // Adds the message that a server was handling, and up to `depth` - 1 that led to it.
    void add_messages_before(sim::Seq seq, int depth) {
        for (; seq != 0 && depth > 0; seq = at(seq).cause) {
            if (at(seq).kind == sim::Kind::timer_fired) return;
            if (at(seq).kind != sim::Kind::deliver) continue;
            add(seq);
            --depth;
        }
    }

    void add_milestones_before(sim::Seq last) {
        for (sim::Seq seq = last; seq != 0; --seq) {
            const sim::Record& event = at(seq);
            const bool is_election = has_kind(event, kv::TraceKind::role_changed) &&
                                     event.label == static_cast<std::uint8_t>(raft::Role::leader);
            const bool is_restart = event.kind == sim::Kind::boot && event.a > 1;
            if (is_election || is_restart || event.kind == sim::Kind::crash) add(seq);
        }
    }

    bool is_empty() const { return count_ == 0; }
    const std::vector<bool>& wanted() const { return wanted_; }

  private:
    const sim::Record& at(sim::Seq seq) const { return trace_.records[seq - 1]; }

    const sim::Trace& trace_;
    std::vector<bool> wanted_;
    std::size_t count_ = 0;
    std::map<sim::Seq, sim::Seq> fates_;  // of each message: its first arrival, or its loss
};

}  // namespace

std::string report_diagram(const RecordedRun& run, const std::string& mark) {
    const auto& sentences = run.explanation.sentences;
    DiagramChoice choice(run.trace);
    const sim::Seq cause = choice.add(run.explanation.cause);
    choice.add_messages_before(run.explanation.cause, 2);
    for (const kv::Sentence& sentence : sentences) choice.add(sentence.events.front());
    for (const kv::Sentence& sentence : sentences)
        choice.add_messages_before(sentence.events.front(), 1);
    choice.add_milestones_before(run.trace.records.size());
    for (const kv::Sentence& sentence : sentences)
        for (const sim::Seq event : sentence.events) {
            choice.add(event);
            choice.add_messages_before(event, 1);
        }
    if (choice.is_empty()) return {};
    std::string text;
    draw_diagram(run.trace, {choice.wanted(), true, has_stopped_itself(run) ? 0 : cause, mark},
                 {most_drawn, 5'800}, text);
    return text;
}

}  // namespace whitewater::scenarios
