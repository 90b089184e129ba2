// Generates random setups, comments, and selectors.
#include "scenarios/language/chaos.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "tests/scenarios/language/generator.hpp"

namespace whitewater::scenarios::random {

namespace {

// Draws a value that a row of the table of settings allows.
struct ValueDraw {
    using Form = SettingRow::Form;

    const SettingRow::Values& values;

    void operator()(bool* value) const { *value = maybe(); }
    void operator()(std::uint32_t* value) const {
        if (values.form == Form::server) return;         // n1 always exists
        *value = static_cast<std::uint32_t>(count(20));  // so that all machines fit
    }
    void operator()(std::uint64_t* value) const {
        if (values.form == Form::sector)
            *value = maybe() ? 512 : 4'096;
        else if (values.form == Form::size)
            *value = between(1, 5'000) * (maybe() ? 1024 : 1);
        else
            *value = count(maybe() ? 3 : values.most);
    }
    void operator()(Duration* value) const {
        *value = values.form == Form::with_sign ? signed_duration() : duration();
        if (values.form == Form::positive || values.form == Form::positive_or_off)
            *value = *value + microseconds(1);
    }
    void operator()(Range<Duration>* value) const {
        (*this)(&value->min);
        (*this)(&value->max);
        *value = ordered(value->min, value->max);
    }
    void operator()(Ratio* value) const {
        const auto percent = static_cast<std::int64_t>(std::min<std::uint64_t>(values.most, 100));
        *value = ratio(Ratio::percent(percent).ppm);
    }
    void operator()(Range<Ratio>* value) const {
        const Ratio first = drift();
        *value = ordered(first, drift());
    }
    void operator()(std::optional<std::string>* value) const { *value = "m" + text(); }
    void operator()(std::optional<MustViolate>* value) const {
        MustViolate& must = value->emplace();
        must.property = "p" + text();
        while (maybe()) must.alternatives.push_back("p" + text());
        must.seeds = between(1, 1000);
    }
    void operator()(InitialLogs*) const {}  // they depend on the number of machines
    void operator()(Requirements* value) const {
        value->emplace();
        while (maybe()) (*value)->insert(any_word<Feature>());
    }
    void operator()(OptionValues* options) const {
        *options = {{"storage", "async"}, {"a.b", "1"}};
    }
    template <class Enum>
    void operator()(Enum* value) const {
        *value = any_word<Enum>();
    }

    std::uint64_t count(std::uint64_t most) const {
        if (values.form == Form::positive) return between(1, most);
        return maybe() ? below(most) : most;
    }
};

}  // namespace

Setup Generator::setup() {
    Setup s;
    for (const SettingRow& row : setting_rows(s))
        if (maybe()) std::visit(ValueDraw{row.values}, row.field);
    if (maybe())
        s.nodes = static_cast<std::uint32_t>(between(1, max_nodes - s.learners - s.spares));
    if (s.clients == 0) s.clients = max_clients;  // the steps need a client
    if (s.raft.reads == ReadMethod::lease) s.raft.check_quorum = true;
    if (maybe()) s.logs = logs(s.machines());
    return s;
}

std::vector<std::uint64_t> Generator::log_terms() {
    std::vector<std::uint64_t> terms{between(1, 3)};
    for (auto count = below(8); count > 0; --count) terms.push_back(terms.back() + below(3));
    return terms;
}

// The logs have a common beginning. Then each may have entries of a term of its own, so that no two
// logs contradict Log Matching.
std::map<NodeId, std::vector<std::uint64_t>> Generator::logs(std::uint32_t machines) {
    const std::vector<std::uint64_t> common = log_terms();
    std::map<NodeId, std::vector<std::uint64_t>> logs;
    for (const NodeId id : NodeSet::first(machines)) {
        if (maybe()) continue;
        std::vector<std::uint64_t> log = common;
        log.resize(between(1, common.size()));
        log.insert(log.end(), below(3), 100 + id.value);
        logs.emplace(id, std::move(log));
    }
    return logs;
}

std::string Generator::comment() {
    return "# comment " + std::to_string(below(1000));
}

Layout Generator::layout() {
    Layout layout;
    if (below(4) == 0) layout.above = {"", comment()};
    if (below(4) == 0) layout.beside = comment();
    return layout;
}

NodeId Generator::any_node() {
    return node(static_cast<std::uint32_t>(between(1, setup_.machines())));
}

NodeId Generator::any_client() {
    return client(static_cast<std::uint32_t>(between(1, setup_.clients)));
}

Range<NodeId> Generator::clients() {
    const NodeId first = any_client();
    return ordered(first, any_client());
}

SelectorItem Generator::one_node() {
    SelectorItem item;
    if (!names_.empty() && maybe()) {
        item.pick = Pick::name;
        item.name = names_[below(names_.size())];
    } else if (maybe()) {
        item.pick = Pick::leader;
    } else {
        item.pick = Pick::node;
        item.node = any_node();
    }
    return item;
}

SelectorItem Generator::range(Naming naming) {
    const NodeId first = any_node();
    const bool is_of_clients = naming == Naming::nodes_and_clients && maybe();
    const Range<NodeId> ends = is_of_clients ? clients() : ordered(first, any_node());
    SelectorItem item;
    item.pick = ends.min == ends.max ? Pick::node : Pick::range;
    item.node = ends.min;
    if (item.pick == Pick::range) item.last = ends.max;
    return item;
}

SelectorItem Generator::item(Naming naming) {
    if (maybe()) return one_node();
    if (below(4) == 0) return range(naming);
    SelectorItem item;
    if (naming == Naming::nodes_and_clients && maybe()) {
        item.pick = Pick::node;
        item.node = any_client();
    } else if (below(4) == 0) {
        item.pick = maybe() ? Pick::follower_of : Pick::minority_with;
        item.argument.push_back({{one_node()}, {}, {}});
    } else {
        item.pick = any_word<Pick>();
    }
    return item;
}

std::vector<SelectorItem> Generator::items(Naming naming) {
    std::vector<SelectorItem> items;
    for (auto count = between(1, 3); count > 0; --count) items.push_back(item(naming));
    return items;
}

Selector Generator::selector(Naming naming) {
    Selector selector;
    selector.items = items(naming);
    const bool ends_in_argument = below(4) == 0;
    if (!ends_in_argument && below(3) == 0) selector.except = items(naming);
    if (!ends_in_argument) return selector;
    SelectorItem last;
    last.pick = maybe() ? Pick::leader_among : Pick::some_of;
    if (last.pick == Pick::some_of) last.count = static_cast<std::uint32_t>(between(1, 3));
    last.argument.push_back({items(Naming::nodes), {}, {}});
    if (maybe()) last.argument[0].except = items(Naming::nodes);
    selector.items.push_back(std::move(last));
    return selector;
}

std::optional<Selector> Generator::maybe_selector() {
    return maybe() ? std::optional(selector()) : std::nullopt;
}

Links Generator::links() {
    Selector from = selector(Naming::nodes_and_clients);
    return {std::move(from), selector(Naming::nodes_and_clients)};
}

std::string Generator::new_name() {
    names_.push_back("node_" + std::to_string(names_.size()));
    return names_.back();
}

}  // namespace whitewater::scenarios::random
