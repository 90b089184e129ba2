// Evaluates each kind of selector.
#include "scenarios/run/setup/selection.hpp"

#include <algorithm>
#include <utility>

#include "raft/interface/configuration.hpp"
#include "scenarios/language/print/print.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

namespace {

NodeSet nodes_in_range(const SelectorItem& item) {
    NodeSet range;
    for (NodeId id = item.node; id <= item.last; ++id.value) range.insert(id);
    return range;
}

// A server that a forced cluster has lost is no part of `all`, but `n2 is down` still holds.
NodeSet nodes_with_names(const kv::Cluster& cluster) {
    const kv::ClusterSettings& settings = cluster.settings();
    return NodeSet::first(settings.nodes + settings.learners + settings.spares) | cluster.clients();
}

// Returns true if the selector has `rest`, which depends on all other selectors of its line.
bool has_rest(const Selector& selector) {
    for (const auto* items : {&selector.items, &selector.except})
        for (const SelectorItem& item : *items)
            if (item.pick == Pick::rest ||
                (!item.argument.empty() && has_rest(item.argument.front())))
                return true;
    return false;
}

}  // namespace

NodeSet Selection::followers(NodeSet among) const {
    return (among & cluster_.up()).where([&](NodeId id) {
        return cluster_.view(id).role == raft::Role::follower;
    });
}

// Includes followers that don't know a leader yet.
NodeSet Selection::followers_of(NodeSet leaders, NodeSet among) const {
    const NodeSet known = followers(among - leaders).where([&](NodeId id) {
        const NodeId leader = cluster_.view(id).leader;
        return leader == nobody || leaders.contains(leader);
    });
    const std::optional<NodeId> leader = cluster_.leader(leaders & cluster_.servers());
    if (!known.is_empty() || !leader) return known;
    // n1 has just won, but its voters already ask for pre-votes again, because a vote doesn't reset
    // the timer of MicroRaft. Or they still name the leader of the last term, as in cornerstone.
    // They will follow at its first message.
    const raft::Term term = cluster_.view(*leader).term;
    return ((among - leaders) & cluster_.up()).where([&](NodeId id) {
        const kv::ServerView& view = cluster_.view(id);
        const bool follows = view.role == raft::Role::follower && view.term == term;
        return follows || (kv::is_campaigning(view.role) && view.term <= term);
    });
}

NodeSet Selection::union_of(const std::vector<SelectorItem>& items, const Context& context) const {
    NodeSet all;
    Context each = context;
    for (std::size_t i = 0; i < items.size(); ++i) {
        each.key = context.key.with(i);
        all = all | nodes_of(items[i], each);
    }
    return all;
}

NodeSet Selection::nodes_of(const Selector& selector, Context context) const {
    if (!selector.except.empty()) {
        const NodeSet excluded = union_of(selector.except, context);
        context.allowed = context.allowed - excluded;
        // Excluded nodes count as named, so `rest` doesn't include them.
        context.named = context.named | excluded;
    }
    return union_of(selector.items, context);
}

NodeSet Selection::nodes_of(const SelectorItem& item, const Context& context) const {
    if (item.pick == Pick::node) return NodeSet::of(item.node) & context.allowed;
    const raft::Configuration& configuration = cluster_.configuration();
    const NodeSet servers = cluster_.servers() & context.allowed;
    const NodeSet members = configuration.members() & servers;
    const NodeSet voters = configuration.voters() & servers;
    const auto majority = [&] { return cluster_.membership().quorum_of(configuration.voters()); };
    const auto minority = [&] { return configuration.voters().size() - majority(); };
    const auto argument = [this, &item, &context] {
        Context inner = context;
        inner.allowed = nodes_with_names(cluster_);
        return nodes_of(item.argument.front(), inner);
    };
    const auto one_leader = [this](NodeSet among) {
        const std::optional<NodeId> leader = cluster_.leader(among);
        return leader.has_value() ? NodeSet::of(*leader) : NodeSet();
    };
    switch (item.pick) {
        case Pick::node:  // most items are nodes, so those come before all else
            break;
        case Pick::range:
            return nodes_in_range(item) & context.allowed;
        case Pick::name: {
            const auto bound = names_.find(item.name);
            return bound == names_.end() ? NodeSet() : bound->second & context.allowed;
        }
        case Pick::leader:
            return one_leader(servers);
        case Pick::leader_among:
            return one_leader(argument() & context.allowed);
        case Pick::former_leader:
            return cluster_.seen().former_leader & servers;
        case Pick::followers:
            return followers(members);
        case Pick::follower:
            return sim::choose_nodes(followers(members), 1, context.key);
        case Pick::follower_of:
            return sim::choose_nodes(followers_of(argument(), members), 1, context.key);
        case Pick::all:
            return members;
        case Pick::voters:
            return voters;
        case Pick::rest:
            return servers - context.named;
        case Pick::majority:
            return sim::choose_nodes(voters, majority(), context.key);
        case Pick::minority:
            return sim::choose_nodes(voters, minority(), context.key);
        case Pick::minority_with: {
            const NodeSet core = argument();
            return core |
                   sim::choose_nodes(voters - core,
                                     minority() - std::min<std::uint64_t>(minority(), core.size()),
                                     context.key);
        }
        case Pick::learners:
            return members - voters;
        case Pick::spares:
            return servers - members;
        case Pick::any_of:
            return item.argument.empty() ? servers : argument() & context.allowed;
        case Pick::some_of: {
            const NodeSet candidates = argument() & context.allowed;
            if (candidates.size() < item.count) return {};
            return sim::choose_nodes(candidates, item.count, context.key.with("some of"));
        }
    }
    return {};
}

std::optional<Selector> Selection::missing_part(const Selector& selector, NodeSet chosen,
                                                const Context& context) const {
    if (chosen.is_empty()) return selector;
    if (selector.items.size() == 1) return std::nullopt;
    for (const SelectorItem& item : selector.items) {
        const bool is_one_node = item.pick == Pick::leader || item.pick == Pick::leader_among ||
                                 item.pick == Pick::follower || item.pick == Pick::follower_of ||
                                 item.pick == Pick::former_leader;
        if (!is_one_node) continue;
        Selector part{{item}, selector.except, item.at};
        if (nodes_of(part, context).is_empty()) return part;
    }
    return std::nullopt;
}

std::expected<std::vector<NodeSet>, Unmatched> Selection::choose(
    const std::vector<const Selector*>& line, Key key) const {
    Context context;
    context.allowed = nodes_with_names(cluster_);
    context.named = context.allowed;  // so `rest` matches nothing in this first pass
    NodeSet named;
    const bool needs_named =
        std::ranges::any_of(line, [](const Selector* selector) { return has_rest(*selector); });
    for (std::size_t i = 0; needs_named && i < line.size(); ++i) {
        context.key = key.with(i);
        named = named | nodes_of(*line[i], context);
        if (!line[i]->except.empty()) named = named | union_of(line[i]->except, context);
    }
    context.named = named;
    std::vector<NodeSet> chosen;
    chosen.reserve(line.size());
    for (std::size_t i = 0; i < line.size(); ++i) {
        context.key = key.with(i);
        chosen.push_back(nodes_of(*line[i], context));
        const std::optional<Selector> missing = missing_part(*line[i], chosen.back(), context);
        if (!missing) continue;
        const std::string words = words_of(*missing);
        const std::string sentence = "no " + words + " at " + to_text(cluster_.world().now());
        return std::unexpected(Unmatched{missing->at, sentence, words});
    }
    return chosen;
}

namespace {

// Differs from the scenario's text only in that it names a single node, to follow the word "no".
std::string words_of(const SelectorItem& item) {
    constexpr std::pair<Pick, const char*> singulars[] = {{Pick::followers, "follower"},
                                                          {Pick::all, "node"},
                                                          {Pick::voters, "voter"},
                                                          {Pick::learners, "learner"},
                                                          {Pick::spares, "spare"}};
    for (const auto& [pick, singular] : singulars)
        if (item.pick == pick) return singular;
    const auto argument = [&item] { return scenarios::words_of(item.argument.front()); };
    if (item.pick == Pick::leader_among) return "leader among " + argument();
    if (item.pick == Pick::follower_of) return "follower of " + argument();
    if (item.pick == Pick::minority_with) return "minority with " + argument();
    if (item.pick == Pick::some_of && item.count == 1) return argument();
    if (item.pick == Pick::any_of && !item.argument.empty()) return argument();
    return print_selector({{item}, {}, {}});
}

std::string words_of(const std::vector<SelectorItem>& items) {
    std::string words;
    for (const SelectorItem& item : items) words += (words.empty() ? "" : " ") + words_of(item);
    return words;
}

}  // namespace

std::string words_of(const Selector& selector) {
    std::string words = words_of(selector.items);
    if (!selector.except.empty()) words += " except " + words_of(selector.except);
    return words;
}

}  // namespace whitewater::scenarios
