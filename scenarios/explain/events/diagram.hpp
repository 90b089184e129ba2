// Draws events of a trace as a sequence diagram for Mermaid.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

struct MermaidSize {
    std::size_t most_lines = 150;          // arrows and notes
    std::size_t most_characters = 45'000;  // by default, GitHub and Mermaid refuse 50,000
};

struct DiagramContent {
    std::vector<bool> wanted;  // whether to draw each event; event 1 is at index 0
    // If the wanted events don't all fit, keep the last ones before the failure instead of the
    // first.
    bool prefers_last = false;
};

class EventFormatter;

// Returns the text with look-alikes for everything that has a meaning in Mermaid.
std::string mermaid_text(const std::string& text);

// Returns the description of an event without the nodes, which its arrow or note shows already.
std::string diagram_words(const EventFormatter& formatter, const sim::Record& record);

// Appends an arrow for each message when it arrives or is lost, and a note for each other event.
// Notes say where events are missing. Returns the number of events that didn't fit.
std::size_t draw_diagram(const sim::Trace& trace, const DiagramContent& content,
                         const MermaidSize& size, std::string& out);

}  // namespace whitewater::explain
