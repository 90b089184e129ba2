// Draws a few arrows and fewer notes, the most telling ones first.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/diagram.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t most_arrows = 12;
constexpr std::size_t most_notes = 5;
constexpr std::size_t most_words_in_diagram = 110;

// Returns the words wrapped into short lines. Mermaid moves two lifelines apart until the longest
// line between them fits, and GitHub then scales the whole picture down.
std::string label_of(const std::string& words) {
    constexpr std::size_t longest = 110;
    constexpr std::size_t width = 28;
    std::string rest = explain::mermaid_text(cut_to(words, longest));
    std::string label;
    while (rest.size() > width) {
        const std::size_t space = std::min(rest.rfind(' ', width), rest.find(' ', width));
        if (space == std::string::npos) break;
        label += rest.substr(0, space) + " <br/>";
        rest.erase(0, space + 1);
    }
    return label + rest;
}

class SmallDiagram {
  public:
    explicit SmallDiagram(const sim::Trace& trace)
        : trace_(trace), formatter_(trace), elect_faults_(faults_of_elect(trace)) {
        for (const sim::Record& event : trace.records) {
            if (explain::ends_message(event)) message_ends_.emplace(event.msg, event.seq);
            // A client may give up after a refusal, but no server has sent it that timeout.
            if (has_kind(event, kv::TraceKind::result) && event.cause != 0 &&
                kv::ResultWord{event.label} != kv::ResultWord::timeout)
                answers_.emplace(event.cause, event.seq);
            if (explain::wins_election(event)) last_votes_.insert(event.cause);
        }
    }

    // Adds the event that caused the failure, labeled with `mark`. Its highlight is translucent, so
    // the text can be read in a light and in a dark theme.
    void add_cause(sim::Seq seq, const std::string& mark) {
        const sim::Record& event = event_drawn_for(seq);
        add(event, fmt::format("{}: {}", mark, words_of(event)));
        marked_ = event.seq;
    }

    // Adds the event if it is a message, a crash, a start, or a fault of the scenario.
    void add_if_message_or_fault(sim::Seq seq) {
        const sim::Record& event = event_drawn_for(seq);
        if (explain::ends_message(event))
            add(event, words_of(event));
        else if (event.kind == sim::Kind::crash)
            add(event, CrashStyle{event.label} == CrashStyle::stopped ? "shuts down" : "crashes");
        else if (has_kind(event, kv::TraceKind::recovered) && event.time != Time{})
            add(event, "starts");
        else if (event.kind == sim::Kind::fault_on && !elect_faults_.contains(seq) &&
                 !crashes(event))
            add(event, fault_words(event));
    }

    // Adds the message that a server was handling, and up to `depth` - 1 that led to it.
    void add_messages_before(sim::Seq seq, int depth) {
        for (; seq != 0 && depth > 0; seq = event_at(seq).cause) {
            if (event_at(seq).kind == sim::Kind::timer_fired || kv::step_kind(event_at(seq)))
                return;
            if (event_at(seq).kind != sim::Kind::deliver) continue;
            add_if_message_or_fault(seq);
            --depth;
        }
    }

    // Adds the end of each fault that is drawn, unless it follows all else. Without it, a message
    // would seem to cross a cut link.
    void add_ends_of_faults() {
        std::map<std::uint64_t, sim::Seq> drawn_faults;  // their first events, by their numbers
        for (const sim::Record& event : trace_.records) {
            if (labels_.empty() || event.seq > labels_.rbegin()->first) return;
            if (event.kind == sim::Kind::fault_on && labels_.contains(event.seq))
                drawn_faults[event.a] = event.seq;
            if (event.kind == sim::Kind::fault_off && drawn_faults.contains(event.a))
                add_end(event_at(drawn_faults[event.a]), event);
        }
    }

    // Returns the diagram in Mermaid's syntax, with the events in the order of time, and the cause
    // highlighted. Returns "" if no event has a node.
    std::string text() const {
        if (participants_.is_empty()) return {};
        std::string text = "sequenceDiagram\n";
        std::string all_lifelines;
        for (const NodeId id : participants_) {
            text += fmt::format("    participant {}\n", name_of(id));
            // After the last pass, this spans from the first participant to the last.
            all_lifelines = fmt::format("{},{}", name_of(participants_.lowest()), name_of(id));
        }
        for (const auto& [seq, label] : labels_) {
            const std::string line =
                fmt::format("    {}: {}\n", mermaid_prefix_of(event_at(seq), all_lifelines), label);
            text += seq == marked_ ? fmt::format("    rect rgba(255,0,0,0.2)\n{}    end\n", line)
                                   : line;
        }
        return text;
    }

  private:
    const sim::Record& event_at(sim::Seq seq) const { return trace_.records[seq - 1]; }

    // Returns the event at which `seq` is drawn. For a send, that is the message's arrival or loss.
    const sim::Record& event_drawn_for(sim::Seq seq) const {
        const auto end = message_ends_.find(seq);
        return event_at(end == message_ends_.end() ? seq : end->second);
    }

    // If the diagram has no room for another note, the fault's own note says that it ends.
    void add_end(const sim::Record& fault, const sim::Record& end) {
        if (notes_left_ == 0) {
            labels_[fault.seq] = label_of(fault_words(fault) + " (only for a while)");
            return;
        }
        --notes_left_;
        labels_.try_emplace(end.seq, label_of("end of " + fault_words(fault)));
    }

    bool crashes(const sim::Record& fault) const {
        return fault.seq < trace_.records.size() &&
               event_at(fault.seq + 1).kind == sim::Kind::crash;
    }

    // Returns the text of the step that caused a fault, if there is one. "isolate n3" is easier to
    // read than the trace's "cut n3 <-> n1 n2 n3".
    std::string fault_words(const sim::Record& fault) const {
        const bool has_step =
            fault.cause != 0 && kv::step_kind(event_at(fault.cause)) == kv::StepKind::fault;
        return std::string(trace_.text_of(has_step ? fault.cause : fault.seq));
    }

    static std::string mermaid_prefix_of(const sim::Record& event,
                                         const std::string& all_lifelines) {
        const std::string node = name_of(event.node);
        if (event.kind == sim::Kind::deliver) return name_of(event.peer) + "->>" + node;
        if (event.kind == sim::Kind::drop) return node + "-x" + name_of(event.peer);
        return "Note over " + (event.node == nobody ? all_lifelines : node);
    }

    // Returns the label of an event. A reply to a client only says "done", so its arrow gets the
    // text of the client's result, which has the value.
    std::string words_of(const sim::Record& event) const {
        std::string plain = explain::diagram_words(formatter_, event);
        if (event.kind != sim::Kind::deliver) return plain;
        if (last_votes_.contains(event.seq))
            return plain + ", so " + name_of(event.node) + " leads";
        const auto answer = answers_.find(event.seq);
        if (answer == answers_.end()) return plain;
        sim::Record result = event_at(answer->second);
        result.a = 0;  // so that the label omits the log index
        const std::string words = formatter_.describe(result);
        return words.substr(words.find(": ") + 2);
    }

    void add(const sim::Record& event, const std::string& words) {
        const bool is_arrow = explain::ends_message(event);
        std::size_t& left = is_arrow ? arrows_left_ : notes_left_;
        if (left == 0 || words_ >= most_words_in_diagram || labels_.contains(event.seq)) return;
        --left;
        labels_[event.seq] = label_of(words);
        words_ += word_count(words) + word_count(mermaid_prefix_of(event, "all"));
        if (event.node != nobody) participants_.insert(event.node);
        if (is_arrow) participants_.insert(event.peer);
    }

    const sim::Trace& trace_;
    explain::EventFormatter formatter_;
    std::set<sim::Seq> elect_faults_;
    std::set<sim::Seq> last_votes_;              // the events that completed an election
    std::map<sim::Seq, sim::Seq> message_ends_;  // of each message: its first arrival, or its loss
    std::map<sim::Seq, sim::Seq> answers_;       // the results of clients, by their causes
    std::map<sim::Seq, std::string> labels_;
    NodeSet participants_;
    sim::Seq marked_ = 0;
    std::size_t arrows_left_ = most_arrows;
    std::size_t notes_left_ = most_notes;
    std::size_t words_ = 0;
};

// Returns the mark for the cause. If a server failed to do something, no event shows that. The
// server may have handled the marked input correctly, so that isn't "WRONG".
const char* label_of_cause(const RecordedRun& run) {
    if (!run.explanation.is_decision) return "START HERE";
    return run.explanation.is_omission ? "THE MISTAKE SHOWS" : "WRONG";
}

}  // namespace

// Returns a small sequence diagram of the failure in Mermaid's syntax, or "" without a cause. The
// diagram has room for only a few events, so they are offered by importance: the cause, its
// evidence, the messages that led to it, and then the rest of the explanation.
std::string report_diagram(const RecordedRun& run) {
    const sim::Seq cause = run.explanation.cause;
    if (cause == 0) return {};
    SmallDiagram diagram(run.trace);
    if (sentence_of_cause(run) != nullptr) diagram.add_cause(cause, label_of_cause(run));
    for (const sim::Seq event : run.explanation.evidence) diagram.add_if_message_or_fault(event);
    constexpr int messages_before_cause = 2;
    diagram.add_messages_before(cause, messages_before_cause);
    // The harm comes next, and then the story from the cause outward.
    std::vector<std::pair<sim::Seq, const explain::Sentence*>> order;
    for (const explain::Sentence& sentence : run.explanation.sentences) {
        const sim::Seq event = sentence.events.front();
        // A remark on the end of the run stands at its last event, whatever that is.
        if (event == run.trace.records.size() && sentence.check.empty()) continue;
        const sim::Seq distance = std::max(event, cause) - std::min(event, cause);
        // Only a sentence that reports a violation names a check. The distance 0 puts it first.
        order.emplace_back(sentence.check.empty() ? distance : 0, &sentence);
    }
    std::ranges::stable_sort(order, [](const auto& a, const auto& b) { return a.first < b.first; });
    // Offer the main event of every sentence before the supporting events of any.
    for (const auto& [distance, sentence] : order) {
        diagram.add_if_message_or_fault(sentence->events.front());
        diagram.add_messages_before(sentence->events.front(), 1);
    }
    for (const auto& [distance, sentence] : order)
        for (const sim::Seq event : sentence->events) {
            diagram.add_if_message_or_fault(event);
            diagram.add_messages_before(event, 1);
        }
    diagram.add_ends_of_faults();
    return diagram.text();
}

}  // namespace whitewater::scenarios
