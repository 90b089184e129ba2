// Reads the conditions of `await`, `expect`, `always`, and `never`.
#include <algorithm>
#include <limits>
#include <utility>

#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

constexpr Range<std::uint64_t> any_number{0, std::numeric_limits<std::uint64_t>::max()};

using Test = Condition::Test;

// Reads the nodes that a condition is about: a selector, "any of A", or "any server".
Selector parse_subject(Cursor& line, const std::vector<std::string_view>& follow) {
    if (!line.is("any")) return parse_selector(line, Naming::nodes, follow);
    SelectorItem item;
    item.pick = Pick::any_of;
    item.at = line.take().at;
    if (line.accept("of"))
        item.argument.push_back(parse_selector(line, Naming::nodes, follow));
    else if (!line.accept("node"))
        line.expect("server", "any server is candidate");
    return {{item}, {}, line.since(item.at)};
}

// Rejects the selectors that can't list the voters of a configuration.
void check_voters(Cursor& line, const Selector& voters) {
    refuse_list_of_learners(line, voters);
    if (!line.failed() && voters.items.front().pick == Pick::any_of)
        line.fail(voters.at, "'members =' lists all voters; write 'any of n4 n5 is voter'");
}

// Reads a part of a condition, with one overload for each type.
struct PartReader {
    Cursor& line;
    std::string_view example;
    std::vector<std::string_view> follow;  // the words that may come next, to suggest corrections

    void operator()(std::string_view word) const { line.expect(word, example); }
    void operator()(Selector* who) const { *who = parse_subject(line, follow); }
    void operator()(Syntax::OptionalNodes nodes) const {
        if (line.accept(nodes.word)) (*this)(&nodes.who->emplace());
    }
    void operator()(std::optional<Links>* links) const { *links = parse_optional_links(line, {}); }
    void operator()(NodeId* client) const { *client = line.client(); }
    void operator()(Syntax::Number number) const {
        *number.value = line.count(number.noun, any_number);
    }
    void operator()(Syntax::StoreKey key) const { *key.text = line.text("a key"); }
    void operator()(Syntax::Value value) const { *value.text = line.text("a value"); }
    void operator()(Syntax::Term term) const {
        const bool is_number = !line.name_starts();
        if (!is_number) *term.name = line.defined_name(Meaning::term);
        if (is_number || line.accept("+")) *term.number = line.count("the term", any_number);
    }
    void operator()(Syntax::Terms* terms) const { *terms = parse_terms(line); }
    void operator()(Syntax::Moment moment) const {
        if (line.name_starts())
            *moment.name = line.defined_name(Meaning::time);
        else
            *moment.time = line.time();
    }
    void operator()(Syntax::Outcomes outcomes) const {
        const Scope::Binding* binding = line.scope().find(line.peek().text);
        *outcomes.operation = line.defined_name(Meaning::operation);
        if (!line.failed()) *outcomes.allowed = parse_outcomes(line, binding->operation);
    }
    void operator()(Syntax::Answer reply) const { *reply.answer = parse_answer(line, *reply.kind); }
    template <class Enum>
    void operator()(Enum* value) const {
        *value = line.word<Enum>();
    }
};

// Returns the keywords with which a part can start.
std::vector<std::string_view> first_words(const Syntax::Part& part) {
    if (const auto* word = std::get_if<std::string_view>(&part)) return {*word};
    if (std::holds_alternative<Presence*>(part)) return words_for<Presence>();
    if (std::holds_alternative<Syntax::Terms*>(part)) return {"terms"};
    return {};
}

// Returns the keywords with which part `index` of any of these kinds can start.
std::vector<std::string_view> words_at(std::size_t index, std::vector<Test> kinds) {
    std::vector<std::string_view> words;
    for (Test& kind : kinds)
        if (const Syntax syntax = syntax_of(kind); index < syntax.parts.size())
            for (const std::string_view word : first_words(syntax.parts[index]))
                if (!std::ranges::contains(words, word)) words.push_back(word);
    return words;
}

template <class... Kinds>
std::vector<Test> one_of_each(const std::variant<Kinds...>&) {
    return {Kinds{}...};
}

class ConditionParser {
  public:
    ConditionParser(Cursor& line, Words follow) : line_(line), follow_(follow) {}

    // Reads a condition. Its first word decides which kinds it can be: the outcome of a named
    // operation, something about a client, a kind with its own keyword, or something about nodes.
    Test parse() {
        const std::string& word = line_.peek().text;
        const Scope::Binding* name = line_.scope().find(word);
        if (line_.is("->", 1) || (name != nullptr && name->meaning == Meaning::operation))
            return read_best({HasOutcome{}});
        if (read_address(word).letter == 'c') return read_best({ClientIdle{}});
        // A name from `let` takes precedence over an unreserved keyword, so adding a kind of
        // condition breaks no existing scenario.
        // `leader` is also a selector, so leader_or_role() reads it.
        std::vector<Test> kinds;
        if (name == nullptr && !line_.is("leader"))
            for (Test& kind : condition_kinds())
                for (const std::string_view first : first_words(syntax_of(kind).parts.front()))
                    if (line_.is(first)) kinds.push_back(kind);
        if (!kinds.empty()) return read_best(kinds);
        if (selector_starts(line_) || line_.is("any")) return leader_or_role();
        unknown_condition();
        return Converged{};  // a placeholder, because the line has failed
    }

  private:
    // Parses the first of these kinds that fits. If none does, reports the error of the kind that
    // got furthest in the line.
    Test read_best(const std::vector<Test>& kinds) {
        const Test* best = &kinds.front();
        int furthest = 0;
        for (const Test& kind : kinds) {
            Cursor trial = line_;
            read(trial, kind, kinds);
            if (!trial.failed()) return read(line_, kind, kinds);
            if (trial.mistake().at.column <= furthest) continue;
            furthest = trial.mistake().at.column;
            best = &kind;
        }
        return read(line_, *best, kinds);
    }

    // Parses a condition of the kind `test`. `kinds` are all kinds that start with the same word,
    // from which error messages suggest keywords.
    Test read(Cursor& line, Test test, const std::vector<Test>& kinds) const {
        const Syntax syntax = syntax_of(test);
        for (std::size_t i = 0; i < syntax.parts.size(); ++i) {
            const std::vector<std::string_view> words = words_at(i, kinds);
            const auto is_next = [&line](std::string_view word) { return line.is(word); };
            if (words.size() > 1 && !first_words(syntax.parts[i]).empty() &&
                std::ranges::none_of(words, is_next))
                line.fail_choice("a keyword", words);
            const std::vector<std::string_view> follow =
                i + 1 < syntax.parts.size() ? words_at(i + 1, kinds) : follow_;
            std::visit(PartReader{line, syntax.example, follow}, syntax.parts[i]);
        }
        return test;
    }

    void unknown_condition() {
        if (line_.is("no") || line_.is("not"))
            line_.fail_here(
                "a condition can't be negated; write 'never leader for 2s' or 'expect leaders = "
                "0'");
        line_.fail_choice("a condition", words_at(0, condition_kinds()));
    }

    // Returns true if the next word was probably not meant as a node: it names none, neither here
    // nor later in the file, and no "is" follows it.
    bool is_unknown_word() const {
        const std::string& word = line_.peek().text;
        const Scope& scope = line_.scope();
        const bool is_count = word[0] <= '9' || (word == "one" && line_.is("of", 1));
        const bool is_address = read_address(word.substr(0, word.find(".."))).letter != 0;
        return !line_.is("is", 1) && !is_reserved(word) && !is_count && !is_address &&
               scope.bound_on(word) == 0 && scope.bound_later_on(word) == 0;
    }

    // Reads a condition about nodes: "leader [among A]", "A is ROLE", or "A is in joint
    // configuration", where A may also start with "leader". After a mistake, `line_` has the error,
    // and the result is only a placeholder.
    Test leader_or_role() {
        const Spot first = line_.peek().at;
        if (is_unknown_word()) {
            unknown_condition();
            return Converged{};
        }
        Selector who = parse_subject(line_, {"is"});
        if (line_.accept("is")) {
            if (line_.accept("in")) {
                for (const char* keyword : {"joint", "configuration"})
                    line_.expect(keyword, "n1 is in joint configuration");
                return IsJoint{std::move(who)};
            }
            // In `leader is n1`, the user has put a node in place of the role.
            const std::string& word = line_.peek().text;
            if (read_address(word).letter != 0 || line_.scope().bound_on(word) > 0)
                line_.fail_here(fmt::format("expected a role; write '{} is leader'", word));
            HasRole test{std::move(who), line_.word<Role>()};
            if (line_.is("on") && test.role != Role::voter)
                line_.fail_here(
                    "'on' can only follow 'is voter'; a server has no opinion on other roles");
            if (line_.accept("on")) test.on = parse_subject(line_, follow_);
            return test;
        }
        refuse_comparison();
        // Without "is", only `leader` and `leader among A` are conditions.
        const bool is_leader = who.items.size() == 1 && (who.items[0].pick == Pick::leader ||
                                                         who.items[0].pick == Pick::leader_among);
        if (is_leader && who.except.empty()) {
            if (who.items[0].pick == Pick::leader) return HasLeader{};
            return HasLeader{std::move(who.items[0].argument[0])};  // the A of `leader among A`
        }
        if (is_leader) {
            line_.fail(line_.since(first), "to exclude nodes, write 'leader among all except ...'");
        } else {
            line_.expect("is", "n1 is leader");
        }
        return Converged{};
    }

    // Rejects "leader = 1" and "leader = n1", which look valid, and says what to write instead.
    void refuse_comparison() {
        if (!line_.is("=") && !line_.is("==") && !value_for<Comparison>(line_.peek().text)) return;
        const bool is_number = read_count(line_.peek(1).text).value.has_value();
        line_.fail_here(is_number ? "to count leaders, write 'leaders = 1'"
                                  : "to name the leader, write 'n1 is leader'");
    }

    Cursor& line_;
    std::vector<std::string_view> follow_;
};

}  // namespace

std::vector<Condition::Test> condition_kinds() {
    return one_of_each(Test());
}

Syntax syntax_of(Condition::Test& test) {
    return std::visit([](auto& kind) { return kind.syntax(); }, test);
}

// Reads the condition of a step such as `await`, and rejects attempts to combine several. `follow`
// has the words that may come after it, from which an error suggests a correction.
Condition parse_condition(Cursor& line, Words follow) {
    const Spot first = line.peek().at;
    Condition condition;
    condition.test = ConditionParser(line, follow).parse();
    if (const auto* members = std::get_if<MembersAre>(&condition.test))
        check_voters(line, members->who);
    for (const std::string_view word : {"and", "or", "&&", "|", ","})
        if (line.is(word))
            line.fail_here("conditions can't be combined; write a step for each of them");
    condition.at = line.since(first);
    return condition;
}

}  // namespace whitewater::scenarios
