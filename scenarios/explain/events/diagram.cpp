// Writes a trace as a sequence diagram for Mermaid.
#include "scenarios/explain/events/diagram.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::explain {

using sim::Trace;

namespace {

// Characters that have a meaning in Mermaid, and similar characters that it draws. Mermaid's own
// escapes, such as #59; do not work in notes.
constexpr std::array<std::pair<char, std::string_view>, 5> lookalikes = {
    {{'#', "\u266F"}, {';', "\u037E"}, {'<', "\u2039"}, {'&', "\uFF06"}, {'\\', "\u2216"}}};

constexpr std::size_t max_label_length = 110;  // longer ones would push the lifelines far apart

// Returns the time of the trace's first finding, or Time::never() if no finding names an event.
Time failed_at(const Trace& trace) {
    const bool has_time = !trace.findings.empty() && trace.findings.front().event != 0;
    return has_time ? trace.findings.front().at : Time::never();
}

// Returns how many of the lines from `first` on fit after `used` characters.
template <class Iterator>
std::size_t count_that_fit(Iterator first, const Iterator& last, std::size_t used,
                           const MermaidSize& size) {
    std::size_t count = 0;
    for (; first != last && count < size.most_lines; ++first, ++count) {
        used += first->size();
        if (used >= size.most_characters) break;
    }
    return count;
}

class Diagram {
  public:
    Diagram(const Trace& trace, const DiagramContent& content)
        : trace_(trace), formatter_(trace), content_(content) {
        for (const Record& record : trace.records) {
            if (!is_drawn(record)) continue;
            if (record.node != nobody) participants_.insert(record.node);
            if (ends_message(record) && record.peer != nobody) participants_.insert(record.peer);
        }
    }

    // Appends the diagram to `out`, and returns the number of events that didn't fit into `size`.
    // It keeps the first events or, with `prefers_last`, the last ones up to the failure. Notes say
    // how many are left out at each end.
    std::size_t write(const MermaidSize& size, std::string& out) const {
        out += fmt::format("sequenceDiagram\n    %% {}, seed {}\n",
                           mermaid_text(trace_.scenario_file), trace_.seed);
        for (const NodeId id : participants_)
            out += fmt::format("    participant {}\n", name_of(id));
        const Time end = content_.prefers_last ? failed_at(trace_) : Time::never();
        std::vector<std::string> lines;
        std::size_t lines_up_to_failure = 0;
        for (const Record& record : trace_.records) {
            if (!is_drawn(record)) continue;
            lines.push_back(line_of(record));
            if (record.time <= end) lines_up_to_failure = lines.size();
        }
        std::size_t first = 0;
        std::size_t last = count_that_fit(lines.begin(), lines.end(), out.size(), size);
        if (content_.prefers_last && last < lines.size()) {
            last = lines_up_to_failure;
            // Count backward from the failure.
            first = last - count_that_fit(lines.rend() - static_cast<std::ptrdiff_t>(last),
                                          lines.rend(), out.size(), size);
        }
        if (first > 0) out += note_over_all(fmt::format("{} earlier events left out", first));
        for (std::size_t i = first; i < last; ++i) out += lines[i];
        const std::size_t later = lines.size() - last;
        if (later > 0) out += note_over_all(fmt::format("{} later events left out", later));
        if (participants_.is_empty()) out += "    participant nobody\n";
        return first + later;
    }

  private:
    // A message is drawn when it arrives or is lost, not when it is sent.
    bool is_drawn(const Record& record) const {
        return content_.wanted[record.seq - 1] && record.kind != Kind::send;
    }

    std::string line_of(const Record& record) const {
        const std::string words =
            mermaid_text(cut_to(diagram_words(formatter_, record), max_label_length));
        const std::string when = time_with_six_decimals(record.time);
        const std::string node = name_of(record.node);
        if (record.kind == Kind::deliver)
            return fmt::format("    {}->>{}: {} {}\n", name_of(record.peer), node, when, words);
        if (record.kind == Kind::drop)
            return fmt::format("    {}-x{}: {} {}\n", node, name_of(record.peer), when, words);
        if (record.node == nobody) return note_over_all(when + " " + words);
        return fmt::format("    Note over {}: {} {}\n", node, when, words);
    }

    std::string note_over_all(const std::string& words) const {
        if (participants_.is_empty()) return fmt::format("    Note over nobody: {}\n", words);
        NodeId last;
        for (const NodeId id : participants_) last = id;
        const NodeId first = participants_.lowest();
        const std::string over =
            first == last ? name_of(first) : name_of(first) + "," + name_of(last);
        return fmt::format("    Note over {}: {}\n", over, words);
    }

    const Trace& trace_;
    EventFormatter formatter_;
    const DiagramContent& content_;
    NodeSet participants_;
};

}  // namespace

// Replaces everything that has a meaning in Mermaid: the characters in `lookalikes`, %% (a comment
// or directive), and $$ (a formula).
std::string mermaid_text(const std::string& text) {
    std::string result;
    for (const char c : printable(text)) {
        const auto lookalike =
            std::ranges::find_if(lookalikes, [&](const auto& pair) { return pair.first == c; });
        const bool is_doubled = (c == '%' || c == '$') && result.ends_with(c);
        if (is_doubled) result += ' ';
        if (lookalike == lookalikes.end())
            result += c;
        else
            result += lookalike->second;
    }
    return result;
}

std::string diagram_words(const EventFormatter& formatter, const Record& record) {
    std::string words = formatter.describe_at_node(record);
    for (const char* arrow : {"<- ", "-x "}) {
        const std::string start = arrow + name_of(record.peer) + " ";
        if (ends_message(record) && words.starts_with(start)) words.erase(0, start.size());
    }
    return words;
}

std::size_t draw_diagram(const Trace& trace, const DiagramContent& content, const MermaidSize& size,
                         std::string& out) {
    return Diagram(trace, content).write(size, out);
}

}  // namespace whitewater::explain
