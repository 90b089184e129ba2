// Reads the first line of chaos and the clauses of a chaos block.
#include "scenarios/language/chaos.hpp"
#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

constexpr Range<std::uint32_t> some_nodes{1, max_nodes};
constexpr Range<std::uint32_t> some_links{1, max_nodes * max_nodes};

// "1..2 nodes", or a selector.
Victims parse_victims(Cursor& line, Words follow) {
    if (selector_starts(line) || !line.number_starts()) {
        return parse_selector(line, Naming::nodes, follow);
    }
    const auto count = line.counts("the number of nodes", some_nodes);
    if (!line.accept("node")) line.expect("nodes", "1..2 nodes");
    return count;
}

ChaosOnMachines parse_chaos_on_machines(Cursor& line, std::string_view statement) {
    ChaosOnMachines chaos;
    const Words follow = words_after_machines(statement);
    const bool may_omit_victims = statement == "clock" || statement == "disk";
    if (!may_omit_victims || line.number_starts() || selector_starts(line))
        chaos.who = parse_victims(line, follow);
    chaos.fault = parse_machine_fault(line, statement, FaultUse::chaos);
    return chaos;
}

Range<std::uint32_t> parse_link_count(Cursor& line) {
    const auto count = line.counts("the number of links", some_links);
    if (!line.accept("link")) line.expect("links", "1..3 links");
    return count;
}

ChaosOnLinks parse_chaos_slow(Cursor& line) {
    const auto links = parse_link_count(line);
    line.expect("by", "slow 1..3 links by 20ms..200ms");
    return {links, Slow{line.durations()}};
}

ChaosOnLinks parse_chaos_message_rule(Cursor& line, MessageRule::Effect effect) {
    ChaosOnLinks chaos;
    MessageRule rule{effect};
    chaos.message_kind = line.word<MessageKind>();
    rule.answer = parse_answer(line, chaos.message_kind);
    if (auto links = parse_optional_links(line, {"by", "every"})) chaos.links = std::move(*links);
    if (line.number_starts()) rule.share = line.ratios();
    if (effect == MessageRule::Effect::delay) {
        line.expect("by", "delay any 50% by 10ms..50ms");
        rule.by = line.durations();
    }
    if (effect == MessageRule::Effect::duplicate && line.accept("by")) rule.by = line.durations();
    chaos.fault = rule;
    return chaos;
}

ChaosPartition parse_chaos_partition(Cursor& line) {
    if (line.accept("any")) return {};
    const PartitionShape shape = line.accept("isolate")  ? PartitionShape::isolate
                                 : line.accept("bridge") ? PartitionShape::bridge
                                                         : PartitionShape::split;
    return {shape, parse_selector(line, Naming::nodes, {"every", "any", "isolate", "bridge"})};
}

ChaosAction parse_chaos_action(Cursor& line) {
    if (const auto effect = value_for<MessageRule::Effect>(line.peek().text)) {
        line.take();
        return parse_chaos_message_rule(line, *effect);
    }
    if (const auto rows = machine_faults_with(line.peek().text, FaultUse::chaos);
        !rows.empty() && line.accept(rows.front()->verb))
        return parse_chaos_on_machines(line, rows.front()->verb);
    if (line.accept("partition")) return parse_chaos_partition(line);
    if (line.accept("cut")) return ChaosOnLinks{parse_link_count(line), Cut{}};
    if (line.accept("slow")) return parse_chaos_slow(line);
    if (line.accept("transfer")) {
        line.expect("leadership", "transfer leadership every 2s..5s");
        return ChaosRequest{ChaosRequest::Kind::transfer};
    }
    if (line.accept("snapshot"))
        return ChaosRequest{ChaosRequest::Kind::snapshot, parse_victims(line, {"every"})};
    if (line.accept("do")) {
        std::string name = parse_operation_name(line);
        return ChaosRequest{ChaosRequest::Kind::operation, parse_victims(line, {"every"}),
                            std::move(name)};
    }
    if (line.accept("members")) {
        if (line.accept("any")) {
            ChaosRequest request{ChaosRequest::Kind::any_members};
            if (line.accept("learners"))
                request.who = parse_selector(line, Naming::nodes, {"every"});
            return request;
        }
        if (!line.accept("by") || !line.accept("one"))
            line.fail_here("write 'members any' or 'members by one'");
        return ChaosRequest{ChaosRequest::Kind::one_member};
    }
    line.fail_choice(
        "a clause of chaos",
        {"crash", "kill", "pause", "wipe", "partition", "cut", "slow", "drop", "delay", "duplicate",
         "hold", "damage", "clock", "disk", "apply", "transfer", "members", "snapshot", "do"});
    return {};
}

}  // namespace

ChaosClause parse_chaos_clause(Cursor& line) {
    ChaosClause clause;
    const Spot first = line.peek().at;
    clause.action = parse_chaos_action(line);
    line.expect("every", "every 2s..5s");
    const Spot every_at = line.peek().at;
    clause.every = line.durations();
    if (!line.failed() && clause.every.min.us == 0) {
        line.fail(every_at, "a clause that fires every 0s never ends; write at least 1us");
    }
    if (line.accept("for")) clause.lasting = line.durations();
    clause.is_precaution = parse_precaution(line);
    line.expect_end({"for"});
    clause.at = line.since(first);
    return clause;
}

Chaos parse_chaos(Cursor& line) {
    Chaos chaos;
    if (!line.is("for")) {
        const Token token = line.peek();
        const bool is_known = token.kind == Token::Kind::word && !profile_text(token.text).empty();
        if (!is_known) line.fail_choice("a profile of chaos", profile_names());
        chaos.profile = line.take().text;
    }
    line.expect("for", "for 20s");
    chaos.lasting = line.duration();
    line.expect_end();
    return chaos;
}

}  // namespace whitewater::scenarios
