// Reads the texts of old steps and requests, and adds their names to the schema.
#include <string>

#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/script.hpp"
#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

namespace {

using WordViews = std::vector<std::string_view>;

// The numbers and words that these events have in a trace, copied from kv/store/trace_schema.hpp.
constexpr Kind requested_event{97};
constexpr DetailKey duration_key{35};
constexpr DetailKey for_load_key{36};

Schema::LabelList step_labels() {
    return {"step",
            {"other", "closing", "round", "wait", "at", "await", "elect", "let", "expect", "watch",
             "fault", "request", "operation", "load", "stop_load", "chaos", "repeat"}};
}

Schema::LabelList request_labels() {
    return {
        "request",
        {"other", "transfer", "add", "add_learner", "promote", "remove", "members", "snapshot"}};
}

std::uint8_t label_in(const Schema::LabelList& list, std::string_view word) {
    return static_cast<std::uint8_t>(position_in(list.words, word).value_or(0));
}

std::string_view kind_of_step(std::string_view verb) {
    if (verb == "always" || verb == "never") return "watch";
    if (verb == "stop") return "stop_load";
    if (verb == "isolate" || verb == "bridge" || fault_with_verb(verb) != 0) return "fault";
    if (label_in(request_labels(), verb) != 0) return "request";
    return address_named(verb) ? "operation" : verb;
}

// Adds the duration if the words end with it, and `marker` precedes it.
void add_duration(WordViews words, std::string_view marker, DetailList& details) {
    if (words.size() > 3 && words[words.size() - 3] == "just") words.resize(words.size() - 3);
    if (words.size() < 2 || words[words.size() - 2] != marker) return;
    if (const auto lasting = amount_in(words.back())) details.add(duration_key, *lasting);
}

// Reads "load c1 c3..c5 put ...".
NodeSet clients_of_load(const WordViews& words) {
    NodeSet clients;
    for (std::size_t i = 1; i < words.size(); ++i) {
        const std::size_t dots = words[i].find("..");
        const auto first = address_named(words[i].substr(0, dots));
        const auto last =
            dots == std::string_view::npos ? first : address_named(words[i].substr(dots + 2));
        if (!first || !last || !is_client(*first)) break;
        for (NodeId id = *first; id <= *last; ++id.value) clients.insert(id);
    }
    return clients;
}

}  // namespace

// Derives the label and the details of a step or a request, such as its servers and its duration,
// from its text. Newer traces store those, but old ones have only the text.
void upgrade_step_or_request(Record& event, std::string_view text, DetailList& details) {
    if (event.kind != step_event && event.kind != requested_event) return;
    const WordViews words = split_at_spaces(text);
    if (words.empty()) return;
    if (event.kind == requested_event) {
        const bool is_learner = text.find(" as learner") != std::string_view::npos;
        event.label = label_in(request_labels(), is_learner ? "add_learner" : words[0]);
        details.add(DetailKey::nodes, addresses_in(text));
        return add_duration(words, "for", details);
    }
    const std::string_view kind = kind_of_step(words[0]);
    event.label = label_in(step_labels(), kind);
    if (kind == "load") details.add(DetailKey::nodes, clients_of_load(words));
    if (text.starts_with("await load done ")) details.add(for_load_key, true);
    if (kind == "operation" || kind == "expect") return;  // they may end with any key and value
    std::string_view word_before_duration = "for";
    if (kind == "wait") word_before_duration = "wait";
    if (kind == "await") word_before_duration = "within";
    add_duration(words, word_before_duration, details);
}

void upgrade_script_schema(Schema& schema) {
    for (const Schema::LabelList& list : simulator_schema().labels)
        if (list.name == "fault" || list.name == "io") schema.labels.push_back(list);
    schema.labels.push_back(step_labels());
    schema.labels.push_back(request_labels());
    for (Schema::KindRow& row : schema.kinds) {
        if (row.kind == Kind::fault_on || row.kind == Kind::fault_off) row.label = "fault";
        if (row.kind == step_event) row.label = "step";
        if (row.kind == requested_event) row.label = "request";
    }
    schema.details.push_back({duration_key, "lasting_us", DetailType::number});
    schema.details.push_back({for_load_key, "for_load", DetailType::flag});
}

}  // namespace whitewater::sim
