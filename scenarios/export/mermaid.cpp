// Writes the events that a filter selects as a sequence diagram.
#include "scenarios/export/export.hpp"

namespace whitewater::scenarios {

std::size_t write_mermaid(const sim::Trace& trace, const EventFilter& filter,
                          const explain::MermaidSize& size, const TextOut& out) {
    const explain::DiagramContent content{
        selected_events(trace, filter, explain::EventFormatter(trace)),
        filter.selects_everything()};
    std::string text;
    const std::size_t left_out = explain::draw_diagram(trace, content, size, text);
    out(text);
    return left_out;
}

}  // namespace whitewater::scenarios
