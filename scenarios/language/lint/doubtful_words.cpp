// Finds the parts of lines that are ignored, or that mean something else than they seem to. Older
// files have such lines, so they are no mistakes.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/step_queries.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

bool are_adjacent(const Token& left, const Token& right) {
    const auto is_text = [](const Token& token) {
        return token.kind == Token::Kind::word || token.kind == Token::Kind::quoted;
    };
    return is_text(left) && is_text(right) && left.at.column + left.at.length == right.at.column;
}

// Returns true if a node after this item looks like its argument: "followers n2 n3".
bool looks_like_a_label(Pick pick) {
    return pick != Pick::node && pick != Pick::range && pick != Pick::name &&
           pick != Pick::leader && pick != Pick::former_leader && pick != Pick::rest;
}

// Returns true if the selector is written for several nodes.
bool is_plural(const Selector& selector) {
    const SelectorItem& first = selector.items.front();
    return selector.except.empty() && (selector.items.size() > 1 || first.pick == Pick::range ||
                                       first.pick == Pick::followers || first.pick == Pick::all ||
                                       first.pick == Pick::voters || first.count > 1);
}

// Returns the role that a selector demands of its servers, as "followers" does, or nullopt.
std::optional<Role> role_selected_by(const Selector& selector) {
    if (selector.items.size() != 1) return std::nullopt;
    const SelectorItem& item = selector.items.front();
    if (item.pick == Pick::leader || item.pick == Pick::leader_among) return Role::leader;
    if (item.pick == Pick::follower || item.pick == Pick::followers) return Role::follower;
    const bool picks_from_argument = item.pick == Pick::any_of || item.pick == Pick::some_of;
    if (!picks_from_argument || item.argument.empty()) return std::nullopt;
    return role_selected_by(item.argument.front());
}

class WordsCheck {
  public:
    explicit WordsCheck(const Scenario& scenario) : scenario_(scenario) {}

    // Returns the warnings about words that are valid, but probably don't mean what the user
    // thinks.
    std::vector<Warning> find() {
        int number = 0;
        for (const std::string& text : scenario_.source.lines) check_line(text, ++number);
        std::vector<const Step*> repeats;  // the `repeat` steps that enclose the current step
        const Step* before = nullptr;
        for (const Step& step : scenario_.steps) {
            std::visit([&](const auto& action) { check(action, step.at); }, step.action);
            if (const Condition* condition = condition_of(step)) check_condition(*condition);
            if (!repeats.empty()) check_tabs(repeats.back()->at, step.at);
            if (before != nullptr) check_profile(*before, step);
            // Leave the blocks that have ended. check_tabs() comes first, because a wrong mix of
            // tabs and spaces can be what ended the block.
            repeats.resize(std::min<std::size_t>(repeats.size(), step.depth));
            if (std::holds_alternative<Repeat>(step.action)) repeats.push_back(&step);
            before = &step;
        }
        check_first_restart();
        found_.append_range(unwritten_values(scenario_));
        return std::move(found_);
    }

  private:
    // Warns of text that the lexer reads differently from how it looks.
    void check_line(const std::string& text, int number) {
        const LexedLine line = lex_line(text, number);
        const std::vector<Token>& tokens = line.tokens;
        if (const auto other = first_lookalike(line))
            warn(other->place, fmt::format("{} counts as part of this word; {}, or put the word in "
                                           "double quotes",
                                           other->name, other->advice));
        for (std::size_t i = 1; i < tokens.size(); ++i)
            if (are_adjacent(tokens[i - 1], tokens[i]))
                warn(tokens[i].at, "this counts as a word of its own; put a space before it");
        if (line.comment.empty()) return;
        // A line always has an `end` token. Its column counts characters from 1, and `used` counts
        // the bytes before it.
        const Spot end = tokens.back().at;
        const std::size_t used =
            first_characters(text, static_cast<std::size_t>(end.column) - 1).size();
        const std::string_view rest = std::string_view(text).substr(used);
        // In "get x #1 -> 2", the comment swallows the expected outcome.
        const bool hides_outcome =
            line.comment.size() > 1 && line.comment[1] != ' ' && line.comment.contains("->");
        if (!line.is_blank() && (rest.starts_with('#') || hides_outcome))
            warn({number, end.column, columns_of(rest)},
                 "'#' starts a comment, so the rest of this line is ignored; put a value with '#' "
                 "in double quotes, or spaces around it");
        if (printable_lines(rest) != rest)
            warn(end, "this comment has a control character, which can hide text; delete it");
    }

    // Returns the text of the line at `place`, or "" if a program built this part.
    std::string_view text_at(const Spot& place) const {
        const auto index = static_cast<std::size_t>(place.line) - 1;
        return index < scenario_.source.lines.size() ? scenario_.source.lines[index]
                                                     : std::string_view();
    }
    std::string_view indentation_at(const Spot& place) const {
        return text_at(place).substr(0, static_cast<std::size_t>(std::max(place.column, 1)) - 1);
    }

    // Warns if a line and the first line of its block, `head`, mix tabs and spaces in their
    // indentation.
    void check_tabs(const Spot& head, const Spot& line) {
        const std::string_view outer = indentation_at(head);
        const std::string_view inner = indentation_at(line);
        if (outer.starts_with(inner) || inner.starts_with(outer)) return;
        warn(line, fmt::format("this line and line {} mix tabs and spaces, so it may be in the "
                               "wrong block; a tab counts as one space",
                               head.line));
    }

    void check_profile(const Step& before, const Step& step) {
        const auto* chaos = std::get_if<Chaos>(&before.action);
        if (chaos != nullptr && !chaos->profile.empty() && step.at.column > before.at.column)
            warn(step.at, "a profile of chaos has no clauses, so this step happens once");
    }

    // Warns of a `restart` before any step that could have stopped a server.
    void check_first_restart() {
        for (const Step& step : scenario_.steps) {
            // After a chaos or a change of members, a server may be down.
            if (std::holds_alternative<Chaos>(step.action) ||
                std::holds_alternative<Administration>(step.action))
                return;
            const auto* machines = fault_in<OnMachines>(step.action);
            if (machines == nullptr) continue;
            // Only the first fault of machines is judged, because it may stop a server. With `just
            // in case` or `lenient on`, a restart is allowed to have no effect.
            if (std::holds_alternative<Restart>(machines->fault) &&
                !std::get<FaultStep>(step.action).is_precaution && !scenario_.setup.is_lenient)
                warn(step.at,
                     fmt::format("'restart' only starts a server that is down; to reboot a "
                                 "running one, write 'kill {} for 100ms'",
                                 print_selector(machines->who)));
            return;
        }
    }

    void check(const Elect& elect, const Spot& /*place*/) { check_selector(elect.who); }
    void check(const Await& await, const Spot& /*place*/) {
        const auto* role = std::get_if<HasRole>(&await.condition.test);
        if (role == nullptr) return;
        const SelectorItem& item = role->who.items.front();
        if (item.pick == Pick::some_of && item.count == 1)
            warn(item.at,
                 fmt::format("'one of' picks a random server, and waits only for that one; "
                             "to wait for whichever is first, write 'any of {}'",
                             print_selector(item.argument.front())));
    }
    void check(const Load& load, const Spot& /*place*/) {
        if (load.via) check_selector(*load.via);
    }
    void check(const Let& let, const Spot& /*place*/) {
        if (const auto* nodes = std::get_if<Selector>(&let.value)) check_selector(*nodes);
        if (const auto* term = std::get_if<TermOf>(&let.value)) check_selector(term->who);
    }
    // Warns of `learners` where it selects the present learners, but reads as if it made new ones:
    // in `add n4 learners`, and in the middle of `members`. Also warns of a transfer to several
    // nodes.
    void check(const Administration& request, const Spot& /*place*/) {
        check_selector(request.who);
        const std::vector<SelectorItem>& items = request.who.items;
        if (request.kind == Administration::Kind::add && items.size() > 1 &&
            items.back().pick == Pick::learners)
            warn(items.back().at,
                 "this makes voters of these nodes and of today's learners; did you mean 'as "
                 "learner'?");
        for (std::size_t i = 1;
             request.kind == Administration::Kind::members && i + 1 < items.size(); ++i)
            if (items[i].pick == Pick::learners)
                warn(items[i].at,
                     "this makes voters of all these nodes; a list of learners begins with a name, "
                     "which 'let' can define");
        if (request.kind == Administration::Kind::transfer && is_plural(request.who))
            warn(request.who.at,
                 "only the lowest of these nodes is asked to lead; name one, or write 'one of'");
    }

    void check(const FaultStep& fault, const Spot& place) {
        for (const Selector* selector : selectors_of(fault)) check_selector(*selector);
        if (const auto* partition = std::get_if<Partition>(&fault.fault)) check_groups(*partition);
        if (!std::holds_alternative<OnLinks>(fault.fault)) return;
        std::optional<Spot> share;
        for (const Token& token : lex_line(text_at(place), place.line).tokens) {
            if (!token.text.ends_with('%')) continue;
            if (share) warn(*share, "this share is ignored, because another one follows");
            share = token.at;
        }
    }

    // Warns of a node that two groups of a partition name.
    void check_groups(const Partition& partition) {
        std::set<std::string> earlier;
        for (const Selector& group : partition.groups) {
            std::set<std::string> own;
            for (const SelectorItem& item : group.items) {
                // Only a node, a name, or `leader` certainly means the same in both groups, and
                // `except` may take it out again.
                if (!group.except.empty() || !(is_named(item) || item.pick == Pick::leader))
                    continue;
                const std::string name = print_selector({{item}, {}, {}});
                if (earlier.contains(name))
                    warn(item.at, "this is in two groups, so it reaches both");
                own.insert(name);
            }
            // Merge only now, because a node that one group names twice is harmless.
            earlier.merge(own);
        }
    }

    void check(const ClientOperation& operation, const Spot& place) {
        if (operation.via) check_selector(*operation.via);
        // In "cas x via n1", the user forgot the operands, and "via n1" was parsed in their place.
        const std::string& operand =
            operation.kind == OperationKind::cas ? operation.expected : operation.key;
        const bool is_node = read_address(operation.value).letter == 'n' ||
                             value_for<Pick>(operation.value).has_value();
        if ((operand == "via" && is_node) ||
            (operation.kind == OperationKind::cas && operand == "as"))
            warn(place, fmt::format("'{} {}' counts as operands here; some seem to be missing",
                                    operand, print_text(operation.value)));
        // After `put x none`, check_outcomes() warns that `get x -> none` doesn't mean that value.
        if (value_for<Outcome::Kind>(operation.value))
            outcome_values_.emplace(operation.key, operation.value);
        if (operation.kind == OperationKind::get) check_outcomes(operation, place);
    }

    void check_outcomes(const ClientOperation& get, const Spot& place) {
        std::set<std::string> values;
        std::set<std::string> words;
        for (const Outcome& outcome : get.outcomes) {
            if (outcome.kind == Outcome::Kind::value)
                values.insert(outcome.value);
            else
                words.emplace(word_for(outcome.kind));
        }
        for (const std::string& word : words)
            if (!values.contains(word) && outcome_values_.contains({get.key, word}))
                warn(place,
                     fmt::format("'{0}' is an outcome here; for the value, write \"{0}\"", word));
    }

    void check(const Chaos& chaos, const Spot& place) {
        for (const ChaosClause& clause : chaos.clauses) {
            check_tabs(place, clause.at);
            const bool can_end = std::visit(
                [this](const auto& action) { return check_clause(action); }, clause.action);
            if (clause.lasting && !can_end)
                warn(clause.at, "nothing undoes this, so its 'for' is ignored");
        }
    }
    template <class Other>
    void check(const Other& /*action*/, const Spot& /*place*/) {}

    // These check a chaos clause, and return true if `for` has an effect on it.
    bool check_clause(const ChaosOnMachines& on) {
        if (const auto* who = std::get_if<Selector>(&on.who)) check_selector(*who);
        return may_have_duration({OnMachines{{}, on.fault}});
    }
    bool check_clause(const ChaosOnLinks& on) {
        if (const auto* links = std::get_if<Links>(&on.links)) check_links(*links);
        return true;
    }
    bool check_clause(const ChaosPartition& partition) {
        if (partition.who) check_selector(*partition.who);
        return true;
    }
    bool check_clause(const ChaosRequest& request) {
        if (const auto* who = std::get_if<Selector>(&request.who)) check_selector(*who);
        return request.kind < ChaosRequest::Kind::snapshot;
    }

    void check_condition(const Condition& condition) {
        if (const auto* role = std::get_if<HasRole>(&condition.test)) check_role(*role);
        Condition::Test test = condition.test;
        for (const Syntax::Part& part : syntax_of(test).parts) {
            if (const auto* who = std::get_if<Selector*>(&part)) check_selector(**who);
            if (const auto* nodes = std::get_if<Syntax::OptionalNodes>(&part))
                if (*nodes->who) check_selector(**nodes->who);
            if (const auto* links = std::get_if<std::optional<Links>*>(&part))
                if (**links) check_links(***links);
        }
    }

    // Warns of "never follower is candidate". A condition selects its servers again at each event,
    // so a follower that becomes a candidate is no longer selected, and that line can't fail.
    void check_role(const HasRole& test) {
        const std::optional<Role> selected = role_selected_by(test.who);
        // Membership is independent of the role: a leader is usually a voter, too.
        const bool is_membership = test.role == Role::voter || test.role == Role::learner;
        if (!selected || *selected == test.role || is_membership) return;
        warn(test.who.at,
             fmt::format("this means whoever is a {0} at that moment, so the condition is never "
                         "true; to follow one server, write 'let s = {0}' and then 's is {1}'",
                         word_for(*selected), word_for(test.role)));
    }

    void check_links(const Links& links) {
        check_selector(links.from);
        check_selector(links.to);
    }

    // Warns of a selector such as `followers n2 n3`. It reads as "the followers n2 and n3", but
    // selects all followers, and also n2 and n3.
    void check_selector(const Selector& selector) {
        for (const auto* items : {&selector.items, &selector.except}) {
            const SelectorItem* before = nullptr;
            for (const SelectorItem& item : *items) {
                for (const Selector& argument : item.argument) check_selector(argument);
                if (before != nullptr && looks_like_a_label(before->pick) && is_named(item))
                    warn(item.at,
                         fmt::format("this means '{0}' and also '{1}'; if that is right, write "
                                     "'{1}' first",
                                     print_selector({{*before}, {}, {}}),
                                     print_selector({{item}, {}, {}})));
                before = &item;
            }
        }
    }

    void warn(const Spot& place, std::string message) {
        found_.push_back({place, std::move(message)});
    }

    const Scenario& scenario_;
    // Keys and values written so far whose value looks like an outcome, such as x = none.
    std::set<std::pair<std::string, std::string>> outcome_values_;
    std::vector<Warning> found_;
};

}  // namespace

std::vector<Warning> doubtful_words(const Scenario& scenario) {
    return WordsCheck(scenario).find();
}

}  // namespace whitewater::scenarios
