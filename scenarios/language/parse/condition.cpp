// Reads the conditions of `await`, `expect`, `always`, and `never`.
#include <limits>

#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

constexpr Range<std::uint64_t> any_number{0, std::numeric_limits<std::uint64_t>::max()};

using Test = decltype(Condition::test);

class ConditionParser {
  public:
    ConditionParser(Cursor& line, Words follow) : line_(line), follow_(follow) {}

    Test parse() {
        if (const auto* name = line_.scope().find(line_.peek().text);
            line_.is("->", 1) || (name != nullptr && name->meaning == Meaning::operation))
            return outcome();
        if (line_.accept("leaders")) {
            const auto comparison = line_.word<Comparison>();
            return LeaderCount{comparison, line_.count("the number of leaders", any_number)};
        }
        if (line_.accept("term")) return term();
        if (line_.accept("log")) return log();
        if (line_.accept("committed")) return committed();
        if (line_.accept("store")) return store();
        if (line_.accept("converged")) return Converged{};
        if (line_.accept("members")) {
            line_.expect("=", "members = n1 n2 n3");
            return MembersAre{nodes()};
        }
        if (line_.accept("messages")) return messages();
        if (line_.accept("fired")) return Fired{line_.word<FaultKind>()};
        if (line_.accept("load")) {
            line_.expect("done", "load done");
            return LoadDone{};
        }
        if (read_address(line_.peek().text).letter == 'c') {
            const NodeId client = line_.client();
            line_.expect("idle", "c1 idle");
            return ClientIdle{client};
        }
        if (selector_starts(line_)) return leader_or_role();
        unknown_condition();
        return Converged{};
    }

  private:
    Selector nodes() { return parse_selector(line_, Naming::nodes, follow_); }

    void unknown_condition() {
        if (line_.is("no") || line_.is("not"))
            line_.fail_here(
                "a condition can't be negated; write 'never leader for 2s' or 'expect leaders = "
                "0'");
        line_.fail_choice("a condition", {"leader", "leaders", "term", "log", "committed", "store",
                                          "converged", "load", "members", "messages", "fired"});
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

    // Reads "leader [among A]" or "A is ROLE", where A may also start with "leader".
    Test leader_or_role() {
        const Spot first = line_.peek().at;
        if (is_unknown_word()) {
            unknown_condition();
            return Converged{};
        }
        Selector who = parse_selector(line_, Naming::nodes, {"is"});
        if (line_.accept("is")) {
            const std::string& word = line_.peek().text;
            if (read_address(word).letter != 0 || line_.scope().bound_on(word) > 0)
                line_.fail_here(fmt::format("expected a role; write '{} is leader'", word));
            return HasRole{std::move(who), line_.word<Role>()};
        }
        refuse_comparison();
        const bool is_leader = who.items.size() == 1 && (who.items[0].pick == Pick::leader ||
                                                         who.items[0].pick == Pick::leader_among);
        if (is_leader && who.except.empty()) {
            if (who.items[0].pick == Pick::leader) return HasLeader{};
            return HasLeader{std::move(who.items[0].argument[0])};
        }
        if (is_leader) {
            line_.fail(line_.since(first), "to exclude nodes, write 'leader among all except ...'");
        } else {
            line_.expect("is", "n1 is leader");
        }
        return Converged{};
    }

    // "leader = 1" and "leader = n1" look as if they should work.
    void refuse_comparison() {
        if (!line_.is("=") && !line_.is("==") && !value_for<Comparison>(line_.peek().text)) return;
        const bool is_number = read_count(line_.peek(1).text).value.has_value();
        line_.fail_here(is_number ? "to count leaders, write 'leaders = 1'"
                                  : "to name the leader, write 'n1 is leader'");
    }

    Test term() {
        TermIs test;
        line_.expect("of", "term of n1 > 3");
        test.who = parse_selector(line_, Naming::nodes, {});
        test.comparison = line_.word<Comparison>();
        const bool is_number = !line_.name_starts();
        if (!is_number) test.base = line_.defined_name(Meaning::term);
        if (is_number || line_.accept("+")) test.term = line_.count("the term", any_number);
        return test;
    }

    Test outcome() {
        HasOutcome test;
        const Scope::Binding* operation = line_.scope().find(line_.peek().text);
        test.operation = line_.defined_name(Meaning::operation);
        if (line_.failed()) return test;
        test.outcomes = parse_outcomes(line_, operation->operation);
        return test;
    }

    Test log() {
        LogHas test;
        line_.expect("of", "log of n1 holds 7");
        test.who = parse_selector(line_, Naming::nodes, {"holds", "lacks", "terms"});
        if (line_.is("terms")) return LogIs{std::move(test.who), parse_terms(line_)};
        test.presence = line_.word<Presence>();
        test.value = line_.text("a value");
        return test;
    }

    Test committed() {
        Committed test;
        test.value = line_.text("a value");
        if (line_.accept("on")) test.on = nodes();
        return test;
    }

    Test store() {
        line_.expect("of", "store of n1 holds x = 1");
        Selector who = parse_selector(line_, Naming::nodes, {"holds", "lacks"});
        const Presence presence = line_.word<Presence>();
        std::string key = line_.text("a key");
        if (presence == Presence::lacks) return StoreLacks{std::move(who), std::move(key)};
        line_.expect("=", "store of n1 holds x = 1");
        return StoreHolds{std::move(who), std::move(key), line_.text("a value")};
    }

    Test messages() {
        MessageCount test;
        test.kind = line_.word<MessageKind>();
        test.links = parse_optional_links(line_, {});
        test.comparison = line_.word<Comparison>();
        test.count = line_.count("the number of messages", any_number);
        line_.expect("since", "since 2.500s");
        if (line_.name_starts())
            test.since_name = line_.defined_name(Meaning::time);
        else
            test.since = line_.time();
        return test;
    }

    Cursor& line_;
    Words follow_;
};

}  // namespace

Condition parse_condition(Cursor& line, Words follow) {
    const Spot first = line.peek().at;
    Condition condition;
    condition.test = ConditionParser(line, follow).parse();
    for (const std::string_view word : {"and", "or", "&&", "|", ","})
        if (line.is(word))
            line.fail_here("conditions can't be combined; write a step for each of them");
    condition.at = line.since(first);
    return condition;
}

}  // namespace whitewater::scenarios
