// Reads steps. The steps about time and checks are read here, and all others by functions that
// grammar.hpp declares.
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/other_words.hpp"
#include "scenarios/language/parse/restart.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

namespace {

bool is_one_of(std::string_view word, Words words) {
    return std::find(words.begin(), words.end(), word) != words.end();
}

Wait parse_wait(Cursor& line) {
    const Token& next = line.peek();
    if (selector_starts(line) || is_reserved(next.text))
        line.fail_here(
            "'wait' needs a duration; to wait for a condition, write 'await leader within 2s'");
    return {line.duration()};
}

Expect parse_expect(Cursor& line) {
    Expect expect{parse_condition(line, {})};
    if (line.is("within")) line.fail_here("'expect' doesn't wait; write 'await ... within 2s'");
    if (line.is("for")) line.fail_here("'expect' checks only now; write 'always ... for 2s'");
    expect.condition.just_with = parse_just_with(line);
    return expect;
}

Await parse_await(Cursor& line) {
    Await await;
    await.condition = parse_condition(line, {"as", "within"});
    const Spot as = line.peek().at;
    if (line.accept("as")) {
        await.name = line.new_name();
        if (!std::holds_alternative<HasLeader>(await.condition.test)) {
            line.fail(line.since(as),
                      "'as' can only follow 'leader' or 'leader among ...', which find one node");
        }
    }
    line.expect("within", "within 2s");
    await.within = line.duration();
    if (await.name && line.is("just"))
        line.fail_here("later steps need this name, so no Raft can leave the step out");
    await.condition.just_with = parse_just_with(line);
    line.expect_end();
    if (await.name && !line.failed()) line.scope().bind(*await.name, {as.line});
    return await;
}

Elect parse_elect(Cursor& line) {
    Elect elect;
    elect.who = parse_selector(line, Naming::nodes, {"within"});
    if (line.accept("within")) elect.within = line.duration();
    line.expect_end({"within"});
    return elect;
}

At parse_at(Cursor& line) {
    const bool is_name = line.is("+", 1) || line.scope().find(line.peek().text) != nullptr;
    if (!is_name) return {line.time(), ""};
    At at;
    at.base = line.defined_name(Meaning::time);
    line.expect("+", "at " + at.base + " + 500ms");
    at.time = line.time();
    return at;
}

// Returns what the name of a line such as "let NAME = now" will stand for. `now` can also be the
// name of a node.
Meaning meaning_of_let(const Cursor& line) {
    if (line.is("term", 2)) return Meaning::term;
    const bool is_time = line.is("now", 2) && line.scope().find("now") == nullptr;
    return is_time ? Meaning::time : Meaning::nodes;
}

Let parse_let(Cursor& line) {
    Let let;
    const int number = line.peek().at.line;
    const Meaning meaning = meaning_of_let(line);
    let.name = line.new_name(meaning);
    line.expect("=", "let mate = follower of old");
    if (meaning == Meaning::time) {
        line.take();
        let.value = Now{};
    } else if (meaning == Meaning::term) {
        line.take();
        line.expect("of", "let before = term of n1");
        let.value = TermOf{parse_selector(line, Naming::nodes)};
    } else {
        let.value = parse_selector(line, Naming::nodes);
    }
    line.expect_end();
    if (!line.failed()) line.scope().bind(let.name, {number, meaning});
    return let;
}

Repeat parse_repeat(Cursor& line) {
    Repeat repeat;
    repeat.times = line.count("the number of rounds", {1, max_repeated_steps});
    if (!line.accept("time")) line.expect("times", "repeat 9 times");
    line.expect_end();
    return repeat;
}

Watch parse_watch(Cursor& line, Watch::Demand demand) {
    Watch watch;
    watch.demand = demand;
    watch.condition = parse_condition(line, {"for"});
    watch.lasting = parse_optional_for(line);
    watch.condition.just_with = parse_just_with(line);
    line.expect_end({"for"});
    return watch;
}

Action parse_statement(Cursor& line, const std::string& statement) {
    if (statement == "wait") return parse_wait(line);
    if (statement == "at") return parse_at(line);
    if (statement == "await") return parse_await(line);
    if (statement == "elect") return parse_elect(line);
    if (statement == "let") return parse_let(line);
    if (statement == "expect") return parse_expect(line);
    if (const auto demand = value_for<Watch::Demand>(statement)) return parse_watch(line, *demand);
    if (statement == "load") return parse_load(line);
    if (statement == "chaos") return parse_chaos(line);
    if (statement == "repeat") return parse_repeat(line);
    if (statement == "stop" && !selector_starts(line)) {
        line.expect("load", "stop load");
        return StopLoad{};
    }
    if (is_one_of(statement,
                  {"transfer", "add", "promote", "remove", "members", "snapshot", "do", "force"})) {
        return parse_administration(line, statement);
    }
    if (is_planned_restart(line, statement)) return parse_planned_restart(line, statement);
    return parse_fault(line, statement);
}

// Returns true for "put" and for words from elsewhere, such as "write".
bool names_operation(std::string_view word) {
    return value_for<OperationKind>(word).has_value() ||
           !our_word_for(word, words_for<OperationKind>()).empty();
}

// Fails because no line starts with the next token.
void fail_statement(Cursor& line) {
    std::vector<std::string_view> known;
    for (const std::string_view word : setup_words()) known.push_back(word);
    for (const std::string_view word : step_words()) known.push_back(word);
    if (!line.is(quality_word)) known.emplace_back(quality_word);
    const Token& token = line.peek();
    std::string guess = did_you_mean(token.text, known);
    if (line.is("network")) guess = " here; write 'partition n1 n2 | rest'";
    if (names_operation(token.text))
        guess = "; an operation starts with its client, as in 'c1 put x 1'";
    line.fail_here(fmt::format("unknown statement {}{}", line.here(), guess));
}

}  // namespace

bool statement_starts(const Cursor& line) {
    const Token& first = line.peek();
    const auto words = step_words();
    return first.kind == Token::Kind::word &&
           (read_address(first.text).letter == 'c' ||
            std::find(words.begin(), words.end(), first.text) != words.end());
}

Action parse_action(Cursor& line) {
    if (!statement_starts(line)) {
        fail_statement(line);
        return Wait{};
    }
    if (read_address(line.peek().text).letter == 'c') return parse_client_operation(line);
    const std::string statement = line.take().text;
    Action action = parse_statement(line, statement);
    if (!line.failed() && line.is("every")) {
        line.fail_here(
            "'every' belongs in a chaos block; indent this line below a line like 'chaos for 20s'");
    }
    line.expect_end();
    return action;
}

}  // namespace whitewater::scenarios
