// Reads the steps that inject faults.
#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

Selector nodes(Cursor& line, Words follow = {}) {
    return parse_selector(line, Naming::nodes, follow);
}
Selector anybody(Cursor& line, Words follow = {}) {
    return parse_selector(line, Naming::nodes_and_clients, follow);
}

Partition parse_partition(Cursor& line) {
    Partition partition;
    do partition.groups.push_back(anybody(line, {"for"}));
    while (line.accept("|"));
    if (partition.groups.size() < 2) line.expect("|", "partition n1 n2 | rest");
    return partition;
}

Isolate parse_isolate(Cursor& line) {
    Isolate isolate{anybody(line, {"from", "for"}), std::nullopt};
    if (line.accept("from")) isolate.from = anybody(line, {"for"});
    return isolate;
}

OnLinks parse_arrow(Cursor& line, Words follow) {
    OnLinks on;
    on.links.from = anybody(line);
    on.direction = line.word<Direction>();
    on.links.to = anybody(line, follow);
    return on;
}

OnLinks parse_slow(Cursor& line) {
    OnLinks on = parse_arrow(line, {"by"});
    line.expect("by", "slow n1 -> n2 by 50ms");
    on.fault = Slow{line.duration()};
    return on;
}

// Returns true if only "just in case" can follow.
bool is_complete(const Cursor& line) {
    return line.at_end() || line.is("just");
}

Heal parse_heal(Cursor& line) {
    if (is_complete(line) && !selector_starts(line)) return {};
    return {anybody(line)};
}

Release parse_release(Cursor& line) {
    if (is_complete(line)) return {};
    const auto kind = line.word<MessageKind>();
    if (value_for<ReplyAnswer>(line.peek().text))
        line.fail_here("'release' can't select by the answer; let 'hold' do that");
    return {kind, parse_links(line, {})};
}

void parse_rule_options(Cursor& line, MessageRule& rule, std::optional<Duration>& lasting) {
    bool has_by = false;
    while (!is_complete(line)) {
        const Spot at = line.peek().at;
        if (!has_by && line.accept("by")) {
            has_by = true;
            rule.by = line.duration();
            if (!line.failed() && rule.effect != MessageRule::Effect::delay &&
                rule.effect != MessageRule::Effect::duplicate) {
                line.fail(at, "'by' is for 'delay' and 'duplicate' only");
            }
        } else if (!lasting && line.is("for")) {
            lasting = parse_optional_for(line);
        } else if (line.peek().text.ends_with('%') || line.is("%", 1)) {
            rule.share = line.ratio();
        } else {
            line.expect_end({"by", "for"});
        }
    }
    if (!has_by && rule.effect == MessageRule::Effect::delay) {
        line.expect("by", "delay any from n1 to n2 by 30ms");
    }
}

FaultStep parse_message_rule(Cursor& line, MessageRule::Effect effect) {
    OnLinks on;
    MessageRule rule{effect};
    std::optional<Duration> lasting;
    on.message_kind = line.word<MessageKind>();
    rule.answer = parse_answer(line, on.message_kind);
    if (line.peek().kind == Token::Kind::ordinal) rule.nth = line.ordinal();
    on.links = parse_links(line, {"by", "for"});
    parse_rule_options(line, rule, lasting);
    on.fault = rule;
    return {std::move(on), lasting};
}

FaultStep parse_on_machines(Cursor& line, std::string_view statement) {
    OnMachines on;
    on.who = nodes(line, words_after_machines(statement));
    on.fault = parse_machine_fault(line, statement, FaultUse::step);
    return {std::move(on)};
}

FaultStep parse_any_fault(Cursor& line, std::string_view statement) {
    if (read_duration(line.peek().text).value)
        line.fail_here(fmt::format("'{}' is a fault; to let time pass, write 'wait {}'", statement,
                                   line.peek().text));
    const auto effect = value_for<MessageRule::Effect>(statement);
    if (effect) return parse_message_rule(line, *effect);
    if (statement == "partition") return {parse_partition(line)};
    if (statement == "isolate") return {parse_isolate(line)};
    if (statement == "bridge") return {Bridge{nodes(line, {"for"})}};
    if (statement == "cut") return {parse_arrow(line, {"for"})};
    if (statement == "slow") return {parse_slow(line)};
    if (statement == "heal") return {parse_heal(line)};
    if (statement == "release") return {parse_release(line)};
    return parse_on_machines(line, statement);
}

}  // namespace

ReplyAnswer parse_answer(Cursor& line, MessageKind kind) {
    if (!value_for<ReplyAnswer>(line.peek().text)) return ReplyAnswer::any;
    if (kind != MessageKind::request_vote_reply && kind != MessageKind::append_entries_reply &&
        kind != MessageKind::pre_vote_reply && kind != MessageKind::reply)
        line.fail_here(
            "only request_vote_reply, pre_vote_reply, append_entries_reply, and reply have an "
            "answer");
    return line.word<ReplyAnswer>();
}

bool may_have_duration(const FaultStep& step) {
    if (const auto* on = std::get_if<OnMachines>(&step.fault)) {
        // `crash n1 before sync #1 for 50ms` restarts n1 after 50 ms, or else calls the crash off.
        const auto* crash = std::get_if<Crash>(&on->fault);
        if (crash != nullptr && crash->at) return true;
        const FaultRow::Course course = row_of(on->fault).course;
        return course == FaultRow::Course::lasts || course == FaultRow::Course::awaits_io;
    }
    return !std::holds_alternative<Release>(step.fault) &&
           !std::holds_alternative<Heal>(step.fault);
}

FaultStep parse_fault(Cursor& line, std::string_view statement) {
    FaultStep step = parse_any_fault(line, statement);
    if (!step.lasting && may_have_duration(step)) step.lasting = parse_optional_for(line);
    step.is_precaution = parse_precaution(line);
    step.just_with = parse_just_with(line);
    return step;
}

}  // namespace whitewater::scenarios
