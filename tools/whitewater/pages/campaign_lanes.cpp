// Draws events as SVG from their records. No text of a user or a guest gets into the picture.
#include "tools/whitewater/pages/campaign_lanes.hpp"

#include <fmt/format.h>

#include <optional>

#include "kv/store/trace_schema.hpp"

namespace whitewater::tools {

namespace {

constexpr int mark_y = 16;  // in pixels: the middle of a sentence's first line
constexpr std::string_view dot_shape = R"(<circle r="5"/>)";
constexpr std::string_view cross_shape = R"(<path d="M-5-5 5 5M-5 5 5-5"/>)";
constexpr std::string_view right_arrowhead = R"(<path d="M-12-4-7 0-12 4"/>)";
constexpr std::string_view left_arrowhead = R"(<path d="M12-4 7 0 12 4"/>)";

struct LaneArrow {
    NodeId sender;
    NodeId receiver;
};

std::optional<LaneArrow> arrow_of(const sim::Record& event) {
    if (event.node == nobody || event.peer == nobody || event.node == event.peer)
        return std::nullopt;
    if (event.kind == sim::Kind::send || event.kind == sim::Kind::drop)
        return LaneArrow{event.node, event.peer};
    if (event.kind == sim::Kind::deliver || has_kind(event, kv::TraceKind::result))
        return LaneArrow{event.peer, event.node};
    return std::nullopt;
}

// Wraps the shapes in an SVG element. Screen readers skip it, because the sentences say the same.
std::string svg_element(const std::string& shapes) {
    return R"(<svg aria-hidden="true">)" + shapes + "</svg>";
}

}  // namespace

EventLanes::EventLanes(const std::vector<scenarios::ShortExplanation::Event>& events) {
    for (const scenarios::ShortExplanation::Event& event : events) {
        if (event.record.node != nobody) lanes_.insert(event.record.node);
        if (arrow_of(event.record)) lanes_.insert(event.record.peer);
    }
}

std::string EventLanes::names() const {
    std::string shapes;
    for (const NodeId lane : lanes_)
        shapes += fmt::format(R"(<text x="{}" y="{}">{}</text>)", position_of(lane), mark_y,
                              name_of(lane));
    return svg_element(shapes);
}

// Returns the SVG beside one event's sentence: a piece of each lane, a dot on the event's own, and
// an arrow if the event is a message. A cross marks a crash, and the end of a lost message.
std::string EventLanes::row(const sim::Record& event) const {
    std::string shapes;
    for (const NodeId lane : lanes_)
        shapes +=
            fmt::format(R"(<line class="lane" x1="{0}" x2="{0}" y2="100%"/>)", position_of(lane));
    const std::optional<LaneArrow> arrow = arrow_of(event);
    const bool is_lost = event.kind == sim::Kind::drop;
    if (arrow) {
        shapes += fmt::format(R"(<line class="{0}" x1="{1}" x2="{2}" y1="{3}" y2="{3}"/>)",
                              is_lost ? "lost" : "message", position_of(arrow->sender),
                              position_of(arrow->receiver), mark_y);
        // The lanes are in the order of their IDs, from left to right.
        const std::string_view head =
            arrow->sender < arrow->receiver ? right_arrowhead : left_arrowhead;
        shapes += shape_on(arrow->receiver, is_lost ? cross_shape : head);
    }
    // An event such as a partition belongs to no server, so it crosses all lanes.
    if (event.node == nobody)
        shapes += fmt::format(R"(<line class="everywhere" x2="100%" y1="{0}" y2="{0}"/>)", mark_y);
    else
        shapes += shape_on(event.node, event.kind == sim::Kind::crash ? cross_shape : dot_shape);
    return svg_element(shapes);
}

// Returns the middle of the lane as a percentage, so that the style sheet can choose the width.
std::string EventLanes::position_of(NodeId lane) const {
    const auto index = static_cast<std::size_t>(std::distance(lanes_.begin(), lanes_.find(lane)));
    return fmt::format("{}%", (100 * index + 50) / lanes_.size());
}

// Moves a shape to its lane. A path can't use percentages, but a nested SVG element can.
std::string EventLanes::shape_on(NodeId lane, std::string_view shape) const {
    return fmt::format(R"(<svg x="{}" y="{}">{}</svg>)", position_of(lane), mark_y, shape);
}

}  // namespace whitewater::tools
