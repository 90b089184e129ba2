// Reads logs that are written as the terms of their entries: "terms 1 1 4".
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

// No run gets near this term, however long it is.
constexpr std::uint64_t max_term = 1'000'000'000;

struct LogTokens {
    std::vector<std::uint64_t> terms;
    std::vector<Spot> places;  // of each term
};

LogTokens parse_log_tokens(Cursor& line) {
    LogTokens log;
    line.expect("terms", "terms 1 1 4");
    do {
        const Spot at = line.peek().at;
        const std::uint64_t term = line.count("the term of an entry", {1, max_term});
        if (!line.failed() && !log.terms.empty() && term < log.terms.back())
            line.fail(at, fmt::format("terms never decrease along a log, but {} follows {}", term,
                                      log.terms.back()));
        log.terms.push_back(term);
        log.places.push_back(at);
    } while (line.number_starts());
    return log;
}

// Log Matching (§3.5): if both logs have the same term at some index, they are the same up to
// there.
void check_log_matching(Cursor& line, const LogTokens& log, NodeId other,
                        const std::vector<std::uint64_t>& terms) {
    const std::size_t shorter = std::min(log.terms.size(), terms.size());
    std::size_t first = 0;  // position of the first difference
    while (first < shorter && log.terms[first] == terms[first]) ++first;
    for (std::size_t i = first; i < shorter; ++i) {
        if (log.terms[i] != terms[i]) continue;
        return line.fail(
            log.places[i],
            fmt::format("no Raft can have these logs: entry {0} has term {1} here and in the log "
                        "of {2}, so all earlier entries must be the same, too, but entry {3} has "
                        "term {4} here and {5} there",
                        i + 1, terms[i], name_of(other), first + 1, log.terms[first],
                        terms[first]));
    }
}

NodeId owner_named(Cursor& line, const Token& token) {
    const Address address = read_address(token.text);
    if (token.kind != Token::Kind::word || address.letter != 'n') {
        line.fail_here(
            line.is("of")
                ? "this line sets up a log; to check one, write 'expect log of n1 holds 7'"
                : fmt::format("expected a node, such as 'n1', but found {}", line.here()));
        return nobody;
    }
    if (address.number == 0 || address.number > max_nodes) {
        line.fail(token.at, fmt::format("there is no {}", token.text));
        return nobody;
    }
    return node(address.number);
}

// Reads "n1" or "n2..n5".
NodeSet parse_owners(Cursor& line, const std::vector<SetupLine>& earlier) {
    const auto [first, last] = Cursor::ends_of(line.peek());
    const Range<NodeId> range{owner_named(line, first), owner_named(line, last)};
    if (!line.failed() && range.max < range.min) line.fail_backwards(line.peek());
    NodeSet owners;
    for (NodeId id = range.min; !line.failed() && id <= range.max; ++id.value) {
        owners.insert(id);
        for (const SetupLine& before : earlier)
            if (before.logs_of.contains(id))
                line.fail_here(fmt::format("the log of {} is already set on line {}", name_of(id),
                                           before.at.line));
    }
    line.take();
    return owners;
}

}  // namespace

std::vector<std::uint64_t> parse_terms(Cursor& line) {
    return parse_log_tokens(line).terms;
}

SetupLine parse_log(Cursor& line, Scenario& scenario) {
    SetupLine written;
    written.settings = {Setting::log};
    line.expect("log", "log n1 terms 1 1 4");
    const Spot first = line.peek().at;
    do {
        const Spot at = line.peek().at;
        const NodeSet owners = parse_owners(line, scenario.source.setup);
        const NodeSet twice = owners & written.logs_of;
        if (!twice.is_empty())
            line.fail(at, fmt::format("{} is named twice", name_of(twice.lowest())));
        written.logs_of = written.logs_of | owners;
    } while (!line.is("terms") && !line.at_end());
    written.at = line.since(first);
    const LogTokens log = parse_log_tokens(line);
    line.expect_end();
    auto& logs = scenario.setup.logs;
    for (const auto& [other, terms] : logs) check_log_matching(line, log, other, terms);
    if (line.failed()) return {};
    for (const NodeId owner : written.logs_of) logs[owner] = log.terms;
    return written;
}

}  // namespace whitewater::scenarios
