// Reads selectors and links.
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/suggest.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if "one of A" or "2 of A" comes next. Elsewhere, `one` can be a name.
bool count_starts(const Cursor& line) {
    return (line.number_starts() || line.is("one")) && line.is("of", 1);
}

// Returns true if "just" begins "just in case" or "just with", and is not a name.
bool is_just(const Cursor& line) {
    if (!line.is("just")) return false;
    const Scope& scope = line.scope();
    return scope.find("just") == nullptr || line.is("with", 1) ||
           (line.is("in", 1) && line.is("case", 2) && scope.find("in") == nullptr);
}

// Limits "leader among one of leader among ...", so that a file can't exhaust the stack.
constexpr int max_nesting = 8;

class SelectorParser {
  public:
    SelectorParser(Cursor& line, Naming naming, const std::vector<std::string_view>& follow,
                   int depth = 0)
        : line_(line), naming_(naming), follow_(follow), depth_(depth) {}

    Selector parse() {
        const Spot first = line_.peek().at;
        Selector selector;
        selector.items = items();
        if (line_.accept("except")) selector.except = items();
        if (line_.is("except"))
            line_.fail_here(
                "a selector can have only one 'except'; list all nodes to exclude there");
        selector.at = line_.since(first);
        return selector;
    }

  private:
    // Returns true if "terms" begins the "terms 1 1 4" of a condition, and is not a name.
    bool is_terms() const {
        if (!line_.is("terms") || !std::ranges::contains(follow_, "terms")) return false;
        return line_.scope().find("terms") == nullptr ||
               (read_count(line_.peek(1).text).value && !line_.is("of", 2));
    }

    // Returns true if "garbling" is the style of a crash, and not a name.
    bool is_style() const {
        return line_.is("garbling") && line_.scope().find("garbling") == nullptr;
    }

    // Both words may be names, but no number of a crash follows a name.
    bool is_during_stall() const {
        return line_.is("during") && (line_.scope().find("during") == nullptr ||
                                      line_.peek(2).kind == Token::Kind::ordinal);
    }

    std::vector<SelectorItem> items() {
        std::vector<SelectorItem> items;
        while (selector_starts(line_) && !is_terms() && !is_style() && !is_during_stall())
            items.push_back(item());
        if (items.empty()) {
            const bool is_word = line_.peek().kind == Token::Kind::word;
            const std::string guess =
                is_word ? did_you_mean(line_.peek().text, words_for<Pick>()) : "";
            line_.fail_here(
                fmt::format("expected nodes, such as 'n1', 'leader', or a name, but found {}{}",
                            line_.here(), guess));
        }
        return items;
    }

    // After `let former = n1`, these words name two nodes.
    bool is_former_leader() const {
        return line_.is("former") && line_.is("leader", 1) &&
               line_.scope().find("former") == nullptr;
    }

    SelectorItem former_leader() {
        SelectorItem item;
        item.pick = Pick::former_leader;
        item.at = line_.take().at;
        line_.take();
        return item;
    }

    SelectorItem item() {
        if (count_starts(line_)) return some_of();
        if (is_former_leader()) return former_leader();
        const Token& token = line_.take();
        SelectorItem item;
        item.at = token.at;
        if (const auto pick = value_for<Pick>(token.text)) {
            item.pick = *pick;
            argument(item);
        } else if (read_address(token.text).letter != 0) {
            item.pick = Pick::node;
            item.node = node_named(token);
        } else if (token.text.contains("..")) {
            range(token, item);
        } else {
            item.pick = Pick::name;
            item.name = bound_name(token);
        }
        return item;
    }

    // Reads "one of A" or "2 of A".
    SelectorItem some_of() {
        SelectorItem item;
        item.pick = Pick::some_of;
        item.at = line_.peek().at;
        if (!line_.accept("one")) {
            const std::uint64_t count = line_.count("the number of nodes", {1, max_nodes});
            item.count = static_cast<std::uint32_t>(count);
        }
        line_.expect("of", "one of n1 n2");
        item.argument.push_back(inner(item.at, naming_));
        return item;
    }

    // Reads "n2..n5" or "c1..c20".
    void range(const Token& token, SelectorItem& item) {
        const auto [first, last] = Cursor::ends_of(token);
        const char letter = read_address(first.text).letter;
        if (letter == 0 || read_address(last.text).letter != letter) {
            return line_.fail(
                token.at, fmt::format("'{}' is not a range of nodes, such as n2..n5", token.text));
        }
        item.node = node_named(first);
        item.last = node_named(last);
        if (!line_.failed() && item.last < item.node) line_.fail_backwards(token);
        item.pick = item.node == item.last ? Pick::node : Pick::range;
        if (item.pick == Pick::node) item.last = nobody;
    }

    // Reads the optional argument of "leader", "follower", or "minority".
    void argument(SelectorItem& item) {
        if (item.pick == Pick::leader && line_.accept("among")) {
            item.pick = Pick::leader_among;
            item.argument.push_back(inner(item.at, Naming::nodes));
        } else if (item.pick == Pick::follower && line_.accept("of")) {
            item.pick = Pick::follower_of;
            item.argument.push_back(one_node());
        } else if (item.pick == Pick::minority && line_.accept("with")) {
            item.pick = Pick::minority_with;
            item.argument.push_back(one_node());
        }
    }

    // Reads a selector inside of this one. It extends to the next keyword.
    Selector inner(const Spot& at, Naming naming) {
        if (depth_ == max_nesting) line_.fail(at, "this selector is nested too deeply");
        return SelectorParser(line_, naming, follow_, depth_ + 1).parse();
    }

    // Reads a node, a name, or "leader".
    Selector one_node() {
        const Token& token = line_.peek();
        const bool is_one = line_.is("leader") || !is_reserved(token.text);
        if (!is_one || !line_.name_starts()) {
            line_.fail_here(
                fmt::format("expected one node, such as 'n1', 'leader', or a name, but found {}",
                            line_.here()));
            return {};
        }
        Selector selector;
        if (line_.accept("leader")) {
            SelectorItem& leader = selector.items.emplace_back();
            leader.pick = Pick::leader;
            leader.at = token.at;
        } else {
            selector.items.push_back(SelectorParser(line_, Naming::nodes, follow_).item());
        }
        selector.at = line_.since(token.at);
        return selector;
    }

    NodeId node_named(const Token& token) {
        const Address address = read_address(token.text);
        if (address.letter == 'c') {
            if (naming_ == Naming::nodes) {
                line_.fail(token.at, fmt::format("{} is a client, but only nodes are allowed here",
                                                 token.text));
                return nobody;
            }
            return line_.client_of(token);
        }
        const std::uint32_t machines = line_.scope().machines();
        if (address.number == 0 || address.number > machines) {
            line_.fail(token.at,
                       fmt::format("there is no {}: the nodes are n1..n{}", token.text, machines));
            return nobody;
        }
        return node(address.number);
    }

    std::string bound_name(const Token& token) {
        const Scope& scope = line_.scope();
        if (line_.is_defined(token, Meaning::nodes)) return token.text;
        if (token.text.contains(',') || token.text == "and") {
            line_.fail(
                token.at,
                "separate nodes by spaces, as in 'n1 n2', and write a step for each condition");
            return "";
        }
        const std::vector<std::string> names = scope.node_names();
        std::vector<std::string_view> candidates(names.begin(), names.end());
        candidates.append_range(words_for<Pick>());
        candidates.emplace_back("except");
        candidates.append_range(follow_);
        const std::string guess = did_you_mean(token.text, candidates);
        line_.fail(token.at, fmt::format("no node called '{}' here{} known: {}", token.text,
                                         guess.empty() ? ";" : guess, scope.known_nodes()));
        return "";
    }

    Cursor& line_;
    Naming naming_;
    const std::vector<std::string_view>& follow_;
    int depth_;
};

}  // namespace

// Returns true if "loses" says what happens to a disk, and is not a name.
static bool is_loss_of_file(const Cursor& line) {
    if (!line.is("loses")) return false;
    return line.scope().find("loses") == nullptr || (line.is("end", 1) && line.is("of", 2)) ||
           line.peek(2).kind == Token::Kind::quoted;
}

bool selector_starts(const Cursor& line) {
    const Token& token = line.peek();
    if (count_starts(line)) return true;
    // Any token that doesn't start with a letter or '_' ends a selector.
    if (!line.name_starts() || is_just(line) || is_loss_of_file(line)) return false;
    return value_for<Pick>(token.text).has_value() || !is_reserved(token.text);
}

Selector parse_selector(Cursor& line, Naming naming, const std::vector<std::string_view>& follow) {
    return SelectorParser(line, naming, follow).parse();
}

void refuse_list_of_learners(Cursor& line, const Selector& voters) {
    for (std::size_t i = 1; i < voters.items.size(); ++i)
        if (voters.items[i - 1].pick == Pick::learners && is_named(voters.items[i]))
            line.fail(
                voters.items[i - 1].at,
                "'members =' lists only the voters; to test a learner, write 'n2 is learner'");
}

bool is_named(const SelectorItem& item) {
    return item.pick == Pick::name ||
           ((item.pick == Pick::node || item.pick == Pick::range) && !is_client(item.node));
}

Links parse_links(Cursor& line, Words follow) {
    Links links;
    line.expect("from", "from n1 to n2");
    links.from = parse_selector(line, Naming::nodes_and_clients, {"to"});
    line.expect("to", "from n1 to n2");
    links.to = parse_selector(line, Naming::nodes_and_clients, follow);
    return links;
}

std::optional<Links> parse_optional_links(Cursor& line, Words follow) {
    if (!line.is("from")) return std::nullopt;
    return parse_links(line, follow);
}

std::optional<Duration> parse_optional_for(Cursor& line) {
    if (!line.accept("for")) return std::nullopt;
    return line.duration();
}

bool parse_precaution(Cursor& line) {
    if (line.is("with", 1) || !line.accept("just")) return false;
    line.expect("in", "crash leader just in case");
    line.expect("case", "crash leader just in case");
    return true;
}

std::optional<Feature> parse_just_with(Cursor& line) {
    if (!line.is("with", 1) || !line.accept("just")) return std::nullopt;
    line.take();
    return line.word<Feature>();
}

}  // namespace whitewater::scenarios
