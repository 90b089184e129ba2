// Reads the steps of clients: single operations and loads.
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/suggest.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the outcomes that an operation can have, as messages list them.
std::vector<std::string_view> outcomes_of(OperationKind kind) {
    if (kind == OperationKind::get) return {"VALUE", "none", "refused", "timeout"};
    if (kind == OperationKind::call) return {"VALUE", "refused", "timeout"};
    if (kind == OperationKind::cas) return {"ok", "failed", "refused", "timeout"};
    return {"ok", "refused", "timeout"};
}

bool returns_value(OperationKind kind) {
    return kind == OperationKind::get || kind == OperationKind::call;
}

// Fails with "'kept' is not an outcome of 'put'; known: ok refused timeout".
void fail_outcome(Cursor& line, const Token& token, OperationKind operation) {
    const auto outcomes = outcomes_of(operation);
    std::string guess = did_you_mean(token.text, outcomes);
    if (returns_value(operation)) {
        guess = fmt::format("; if it is the value, write \"{}\";", token.text);
    }
    line.fail(token.at, fmt::format("'{}' is not an outcome of '{}'{} known: {}", token.text,
                                    word_for(operation), guess.empty() ? ";" : guess,
                                    fmt::join(outcomes, " ")));
}

Outcome parse_outcome(Cursor& line, std::optional<OperationKind> known) {
    const OperationKind operation = known.value_or(OperationKind::get);
    const Token token = line.peek();
    if (token.kind != Token::Kind::word && token.kind != Token::Kind::quoted) {
        line.fail_here(fmt::format("expected an outcome, but found {}; known: {}", line.here(),
                                   fmt::join(outcomes_of(operation), " ")));
        return {};
    }
    if (operation != OperationKind::call) line.require_utf8();
    line.take();
    // These take two words, because `-> any` expects the value "any".
    if (token.kind == Token::Kind::word && token.text == "any") {
        if (line.accept("answer")) return {Outcome::Kind::any_answer, ""};
        if (line.accept("outcome")) return {Outcome::Kind::any_outcome, ""};
    }
    const auto kind = value_for<Outcome::Kind>(token.text);
    if (!known) return {kind.value_or(Outcome::Kind::value), ""};
    if (token.kind == Token::Kind::word && kind) {
        const auto outcomes = outcomes_of(operation);
        if (!std::ranges::contains(outcomes, token.text)) {
            fail_outcome(line, token, operation);
        }
        return {*kind, ""};
    }
    if (!returns_value(operation)) fail_outcome(line, token, operation);
    return {Outcome::Kind::value, token.text};
}

// Reads "for 10s" or "for 100 operations".
void parse_load_end(Cursor& line, Load& load) {
    const std::string& amount = line.peek(1).text;
    const bool is_number = amount.find_first_not_of("0123456789") == std::string::npos;
    if (!is_number || line.peek(2).kind != Token::Kind::word || is_unit(line.peek(2).text)) {
        load.lasting = parse_optional_for(line);
        return;
    }
    line.take();
    load.operations =
        line.count("the number of operations", {1, std::numeric_limits<std::uint32_t>::max()});
    if (!line.accept("operation")) line.expect("operations", "for 100 operations");
}

// Reads the options at the end of a load.
void parse_load_options(Cursor& line, Load& load) {
    while (!line.at_end() && !line.is("just")) {
        if (!load.via && line.accept("via")) {
            load.via = parse_selector(line, Naming::nodes, {"for"});
        } else if (!load.lasting && !load.operations && line.is("for")) {
            parse_load_end(line, load);
        } else {
            line.expect_end({"via", "for"});
        }
    }
}

void parse_load_clients(Cursor& line, Load& load) {
    NodeSet listed;
    do {
        const Spot at = line.peek().at;
        const Range<NodeId> range = line.clients();
        if (line.failed()) return;
        for (NodeId id = range.min; id <= range.max; ++id.value) {
            if (listed.contains(id)) line.fail(at, name_of(id) + " is listed twice");
            listed.insert(id);
        }
        const auto place = std::ranges::find_if(
            load.clients, [&range](const Range<NodeId>& other) { return range.max < other.min; });
        load.clients.insert(place, range);
    } while (read_address(Cursor::ends_of(line.peek()).first.text).letter == 'c');
}

void parse_mix(Cursor& line, Load& load) {
    const Spot first = line.peek().at;
    Ratio sum;
    do {
        const Token token = line.peek();
        Load::Share share;
        share.kind = line.word<OperationKind>();
        if (share.kind == OperationKind::call)
            line.fail(token.at, "a load can't make up the commands of calls");
        share.share = line.ratio();
        const bool repeated = std::ranges::any_of(
            load.mix, [&](const auto& other) { return other.kind == share.kind; });
        if (repeated) line.fail(token.at, fmt::format("'{}' is listed twice", token.text));
        sum.ppm += share.share.ppm;
        load.mix.push_back(share);
    } while (!line.at_end() && !line.is("on") && !line.is("every") && !line.is("for"));
    if (!line.failed() && sum != Ratio::percent(100)) {
        line.fail(line.since(first),
                  fmt::format("the shares add up to {}, not 100%", to_text(sum)));
    }
}

void parse_operands(Cursor& line, ClientOperation& operation) {
    using enum OperationKind;
    if (operation.kind == call) {
        operation.value = line.bytes("a command");
        return;
    }
    operation.key = line.text("a key");
    if (operation.kind == cas) operation.expected = line.text("the value to compare with");
    if (operation.kind != get && operation.kind != remove) operation.value = line.text("a value");
}

}  // namespace

ClientOperation parse_client_operation(Cursor& line) {
    ClientOperation operation;
    operation.client = line.client();
    operation.kind = line.word<OperationKind>();
    parse_operands(line, operation);
    if (line.accept("via")) operation.via = parse_selector(line, Naming::nodes);
    const Spot as = line.peek().at;
    if (line.accept("as")) operation.name = line.new_name(Meaning::operation);
    if (line.is("->")) operation.outcomes = parse_outcomes(line, operation.kind);
    if (line.is("within") && operation.outcomes.empty())
        line.fail_here("'within' follows an outcome, as in 'c1 put x 1 -> ok within 100ms'");
    if (line.accept("within")) operation.within = line.duration();
    if (!operation.name.empty() && !operation.outcomes.empty()) {
        line.fail(as, "'->' checks the outcome here, so the operation needs no name");
    }
    line.expect_end({"via", "as", "->", "within"});
    if (!operation.name.empty() && !line.failed()) {
        line.scope().bind(operation.name, {as.line, Meaning::operation, operation.kind});
    }
    return operation;
}

std::vector<Outcome> parse_outcomes(Cursor& line, std::optional<OperationKind> kind) {
    std::vector<Outcome> outcomes;
    line.expect("->", "first -> ok");
    do outcomes.push_back(parse_outcome(line, kind));
    while (line.accept("or"));
    return outcomes;
}

Load parse_load(Cursor& line) {
    Load load;
    parse_load_clients(line, load);
    parse_mix(line, load);
    line.expect("on", "on 5 keys");
    load.keys = line.count("the number of keys", {1, std::numeric_limits<std::uint32_t>::max()});
    if (!line.accept("key")) line.expect("keys", "on 5 keys");
    line.expect("every", "every 5ms..20ms");
    load.every = line.durations();
    parse_load_options(line, load);
    load.is_precaution = parse_precaution(line);
    return load;
}

}  // namespace whitewater::scenarios
