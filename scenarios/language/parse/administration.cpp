// Reads the steps that change the cluster's members, leader, or snapshots.
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

// Splits `members n1 n2 learners n3` into voters and learners. `learners` is also a selector, so it
// begins the list of learners only if a node or a name follows it.
void split_off_learners(Cursor& line, Administration& request) {
    std::vector<SelectorItem>& items = request.who.items;
    const auto word =
        std::adjacent_find(items.begin(), items.end(), [](const auto& keyword, const auto& next) {
            return keyword.pick == Pick::learners && is_named(next);
        });
    if (word == items.end()) return;
    if (word == items.begin() || !request.who.except.empty())
        return line.fail(word->at,
                         "write the voters and then the learners, without 'except': 'members n1 n2 "
                         "learners n3'; to let today's learners vote, write 'learners' last");
    // The copy gives the learners a place in the source, for later errors.
    request.learners = request.who;
    request.learners->items.assign(word + 1, items.end());
    items.erase(word, items.end());
}

Administration parse_operation(Cursor& line) {
    Administration request{Administration::Kind::operation, {}};
    request.operation = parse_operation_name(line);
    request.who = parse_selector(line, Naming::nodes, {"seed"});
    if (line.accept("seed")) request.seed = line.count("the seed", {0, ~std::uint64_t{0}});
    return request;
}

}  // namespace

std::string parse_operation_name(Cursor& line) {
    if (line.peek().kind != Token::Kind::word) {
        line.fail_here("expected an operation of the adapter, as in 'do compact on n1', not " +
                       line.here());
        return {};
    }
    std::string name = line.take().text;
    line.expect("on", "do compact on n1");
    return name;
}

// Reads the rest of a step that asks something of the cluster, such as `add n6 as learner` or
// `transfer leadership to n2`. `statement` is the step's first word, which has already been read.
Administration parse_administration(Cursor& line, std::string_view statement) {
    if (statement == "do") return parse_operation(line);
    if (statement == "force") {
        line.expect("cluster", "force cluster from n1");
        line.expect("from", "force cluster from n1");
        return {Administration::Kind::force_cluster, parse_selector(line, Naming::nodes, {})};
    }
    if (statement == "transfer") {
        line.expect("leadership", "transfer leadership to n2");
        line.expect("to", "transfer leadership to n2");
    }
    using enum Administration::Kind;
    // The selector ends before "as" or "for". The lines below set the real kind.
    Administration request{snapshot, parse_selector(line, Naming::nodes, {"as", "for"})};
    if (statement == "snapshot") return request;
    if (statement == "transfer") request.kind = transfer;
    if (statement == "promote") request.kind = promote;
    if (statement == "remove") request.kind = remove;
    if (statement == "members") request.kind = members;
    if (request.kind == members) split_off_learners(line, request);
    if (statement == "add") request.kind = line.accept("as") ? add_learner : add;
    if (request.kind == add_learner) line.expect("learner", "add n6 as learner");
    if (line.accept("for")) request.lasting = line.duration();
    return request;
}

}  // namespace whitewater::scenarios
