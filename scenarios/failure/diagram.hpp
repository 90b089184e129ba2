// Draws events of a trace as a sequence diagram for Mermaid.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/trace.hpp"

namespace whitewater::scenarios {

struct MermaidSize {
    std::size_t most_lines = 150;          // arrows and notes
    std::size_t most_characters = 45'000;  // by default, GitHub and Mermaid refuse 50,000
};

struct DiagramContent {
    std::vector<bool> wanted;  // for each event, the first at index 0
    // If they don't all fit, the diagram shows the first ones, or the last ones before the failure.
    bool prefers_last = false;
    sim::Seq marked = 0;  // an event to highlight, if it is drawn
    std::string mark{};   // what to say about it
};

// Appends an arrow for each message when it arrives or is lost, and a note for each other event.
// Notes say where events are missing. Returns the number of events that didn't fit.
std::size_t draw_diagram(const sim::Trace& trace, const DiagramContent& content,
                         const MermaidSize& size, std::string& out);

}  // namespace whitewater::scenarios
