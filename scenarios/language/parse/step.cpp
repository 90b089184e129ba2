// Reads steps. The steps about time and checks are read here, and all others by functions that
// grammar.hpp declares.
#include <algorithm>
#include <array>
#include <string_view>

#include "scenarios/language/parse/cursor.hpp"
#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/step.hpp"
#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

namespace {

// Reads the steps that restart servers with another version, setting, or option.

// In both functions, `statement` is the step's first word, which has already been read.

// The settings in which servers may differ. The checks and the clients rely on the others, such as
// the way of reading, for the whole cluster.
constexpr std::array settings_of_one_server{
    Setting::raft_pre_vote, Setting::raft_check_quorum, Setting::raft_snapshot_every,
    Setting::raft_keep,     Setting::raft_batch,        Setting::raft_inflight};

void parse_option_of_server(Cursor& line, ServerSettings& settings) {
    const Spot name_spot = line.peek().at;
    const std::string name = line.text("the name of an option, as in 'with option pipeline off'");
    const std::string value = line.text("its value, as in 'with option pipeline off'");
    if (!settings.options.emplace(name, value).second)
        line.fail(name_spot, fmt::format("the option '{}' is set twice on this line", name));
}

void parse_setting_of_server(Cursor& line, ServerSettings& settings) {
    line.accept("raft");  // people copy the line of the setup
    std::vector<std::string_view> known;
    for (const SettingRow& row : setting_table::of_raft(settings.raft)) {
        const auto& allowed = settings_of_one_server;
        if (!std::ranges::contains(allowed, row.setting)) continue;
        known.push_back(row.part());
        if (!line.is(row.part())) continue;
        if (!settings.written.insert(row.setting).second)
            return line.fail_here(fmt::format("'{}' is set twice on this line", row.part()));
        line.take();
        return parse_value(line, row);
    }
    known.emplace_back("option");
    line.fail_choice("a setting that a restart can change", known);
}

// Returns true for `upgrade`, `downgrade`, and `restart A with ...`. A plain `restart` is a fault.
bool is_planned_restart(const Cursor& line, std::string_view statement) {
    if (statement != "restart") return statement == "upgrade" || statement == "downgrade";
    // `restart minority with n1 just with learners` has the word twice, but no settings.
    for (std::size_t i = 1; line.peek(i).kind != Token::Kind::end; ++i)
        if (line.is("with", i) && !line.is("minority", i - 1) && !line.is("just", i - 1))
            return true;
    return false;
}

Administration parse_planned_restart(Cursor& line, std::string_view statement) {
    using enum Administration::Kind;
    Administration request{restart, parse_selector(line, Naming::nodes, {"with"})};
    if (statement == "upgrade") request.kind = upgrade;
    if (statement == "downgrade") request.kind = downgrade;
    if (request.changes_version() && (line.is("to") || line.is("from")))
        line.fail_here("a scenario names no version; pass the old one as --upgrade-from");
    if (!line.accept("with")) {
        line.expect_end({"with"});
        return request;
    }
    do {
        if (line.accept("option"))
            parse_option_of_server(line, request.settings);
        else
            parse_setting_of_server(line, request.settings);
    } while (!line.at_end());
    return request;
}

bool is_one_of(std::string_view word, Words words) {
    return std::ranges::contains(words, word);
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

Action parse_statement(Cursor& line, std::string_view statement) {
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
    known.append_range(setup_words());
    known.append_range(step_words());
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
           (read_address(first.text).letter == 'c' || std::ranges::contains(words, first.text));
}

Action parse_action(Cursor& line) {
    if (!statement_starts(line)) {
        fail_statement(line);
        return Wait{};
    }
    if (read_address(line.peek().text).letter == 'c') return parse_client_operation(line);
    const std::string_view statement = line.take().text;
    Action action = parse_statement(line, statement);
    if (!line.failed() && line.is("every")) {
        line.fail_here(
            "'every' belongs in a chaos block; indent this line below a line like 'chaos for 20s'");
    }
    line.expect_end();
    return action;
}

// Reads the steps that change the cluster's members, leader, or snapshots.

namespace {

// Splits `members n1 n2 learners n3` into voters and learners. `learners` is also a selector, so it
// begins the list of learners only if a node or a name follows it.
void split_off_learners(Cursor& line, Administration& request) {
    std::vector<SelectorItem>& items = request.who.items;
    const auto word = std::ranges::adjacent_find(items, [](const auto& keyword, const auto& next) {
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
