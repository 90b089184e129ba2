// Reads the texts of old steps, requests, and faults, and adds their names to the schema.
#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "sim/base/text.hpp"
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
    const WordViews words = parts_between(text, " ");
    if (words.empty()) return;
    if (event.kind == requested_event) {
        const bool is_learner = text.contains(" as learner");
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

// Reads the texts of old faults, such as "delay reply #2 from n1 to c1 20% by 30ms".

namespace {

// By label: the words of a fault that remain without its details.
// clang-format off
constexpr auto forms = std::to_array<std::string_view>({
    "", "partition", "heal", "release", "cut", "slow by", "drop", "hold", "duplicate", "damage",
    "delay by", "crash", "crash at", "restart", "pause", "resume", "wipe", "disk slow by",
    "disk fails sync", "disk fails write", "disk fails sync once", "disk fails write once",
    "disk full", "disk rots meta", "disk rots log", "disk rots snapshot", "disk mends", "clock",
    "clock drift", "clock freezes", "clock mends"});
// clang-format on
constexpr auto styles =
    std::to_array<std::string_view>({"losing", "keeping", "prefix", "any", "tearing"});
constexpr auto actions = std::to_array<std::string_view>({"write", "sync", "send"});

std::optional<std::uint64_t> message_kind(std::string_view word, const Schema& schema) {
    if (word.starts_with("kind-")) return whole_number<std::uint64_t>(word.substr(5));
    for (const Schema::LabelList& list : schema.labels)
        if (list.name == "message") return position_in(list.words, word);
    return std::nullopt;
}

// Sorts the words of a fault into its form and its details.
class FaultTextParser {
  public:
    FaultTextParser(std::string_view verb, const Schema& schema) : schema_(schema), form_(verb) {
        if (verb == "cut" || verb == "slow") set_ = DetailKey::from;
    }

    void add(std::string_view word) {
        if (!add_place(word) && !add_value(word)) form_ += " " + std::string(word);
    }

    // Returns the number (label) of the fault's kind, or 0 if its words fit no known kind.
    std::uint8_t finish(DetailList& details) const {
        const std::uint64_t label = position_in(forms, form_).value_or(0);
        if (label == 0) return 0;
        if (form_ == "partition") details.add(DetailKey::groups, groups_);
        for (const auto& [key, nodes] : sets_) details.add(key, nodes);
        for (const auto& [key, value] : values_) details.add(key, value);
        return static_cast<std::uint8_t>(label);
    }

  private:
    // Takes a word that says where the fault applies, such as "n1" or "from". Returns false for any
    // other word.
    bool add_place(std::string_view word) {
        if (const NodeId id = address_named(word).value_or(nobody); id != nobody)
            (form_ == "partition" ? groups_.back() : sets_[set_]).insert(id);
        else if (word == "|")
            groups_.emplace_back();
        else if (word == "from")
            set_ = DetailKey::from;
        else if (word == "to" || word == "->" || word == "<->")
            set_ = DetailKey::to;
        else
            return false;
        if (word == "<->") values_[DetailKey::both_ways] = 1;
        return true;
    }

    // Takes a parameter, such as "30ms" or a kind of message. Returns false for any other word.
    bool add_value(std::string_view word) {
        using enum DetailKey;
        const DetailKey ratio = form_ == "clock drift" ? rate_ppm : share_ppm;
        DetailKey amount = by_us;
        if (word.starts_with('#'))
            amount = nth;
        else if (word.ends_with('%'))
            amount = ratio;
        if (set(amount, amount_in(word))) return true;
        // In "crash n1 before sync", the word "before" or "after" changes the form to "crash at",
        // and the next word names the action. Any other word of a crash is its style.
        if (form_ == "crash at") return set(moment_, position_in(actions, word));
        if (form_ != "crash") return word == "any" || set(messages, message_kind(word, schema_));
        if (word != "before" && word != "after") return set(style, position_in(styles, word));
        moment_ = word == "before" ? before : after;
        form_ = "crash at";
        return true;
    }

    bool set(DetailKey key, std::optional<std::uint64_t> value) {
        if (value) values_[key] = *value;
        return value.has_value();
    }

    const Schema& schema_;
    std::string form_;
    DetailKey set_ = DetailKey::nodes;  // the set to which the next address belongs
    DetailKey moment_ = DetailKey::before;
    std::vector<NodeSet> groups_ = {NodeSet()};
    std::map<DetailKey, NodeSet> sets_;
    std::map<DetailKey, std::uint64_t> values_;
};

}  // namespace

// Reads "#2" as 2, "1.5ms" as 1,500 microseconds, and "20%" as 200,000 ppm. It moves the decimal
// point in the text, which avoids floating point. A negative amount wraps around.
std::optional<std::uint64_t> amount_in(std::string_view word) {
    if (word.starts_with('#')) return whole_number<std::uint64_t>(word.substr(1));
    const bool is_negative = word.starts_with('-');
    if (is_negative || word.starts_with('+')) word.remove_prefix(1);
    const std::size_t unit_at = std::min(word.find_first_not_of("0123456789."), word.size());
    // The position of a unit is the power of ten that turns it into microseconds or into ppm.
    // The empty strings only fill the gaps, so an amount without a unit is rejected below.
    const auto units = std::to_array<std::string_view>({"us", "", "", "ms", "%", "", "s"});
    const std::optional<std::uint64_t> zeros = position_in(units, word.substr(unit_at));
    if (unit_at == 0 || unit_at == word.size() || !zeros) return std::nullopt;
    const std::size_t point = std::min(word.find('.'), unit_at);
    std::string decimals(word.substr(0, unit_at).substr(std::min(point + 1, unit_at)));
    decimals.resize(static_cast<std::size_t>(*zeros), '0');
    const auto amount = whole_number<std::uint64_t>(std::string(word.substr(0, point)) + decimals);
    return amount && is_negative ? 0 - *amount : amount;
}

std::uint8_t fault_with_verb(std::string_view verb) {
    for (std::size_t label = 1; label < forms.size(); ++label)
        if (forms[label].substr(0, forms[label].find(' ')) == verb)
            return static_cast<std::uint8_t>(label);
    return 0;
}

void upgrade_fault(Record& event, std::string_view text, const Schema& schema,
                   DetailList& details) {
    if (event.kind != Kind::fault_on && event.kind != Kind::fault_off) return;
    const std::vector<std::string_view> words = parts_between(text, " ");
    if (words.empty()) return;
    FaultTextParser fault(words.front(), schema);
    for (std::size_t i = 1; i < words.size(); ++i) fault.add(words[i]);
    event.label = fault.finish(details);
}

}  // namespace whitewater::sim
