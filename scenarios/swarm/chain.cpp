// Draws the dials of a chain, and strings its freezes, operations, and reads together.
#include "scenarios/swarm/chain.hpp"

#include "scenarios/language/applicability.hpp"
#include "scenarios/swarm/shares.hpp"

namespace whitewater::scenarios {

namespace {

std::vector<std::string> a_few_of(const std::vector<std::string>& names, const Draws& draws) {
    std::vector<std::string> chosen;
    if (names.empty()) return chosen;
    for (std::uint32_t left = draws.between(1, 3); left > 0; --left)
        chosen.push_back(names[draws[std::to_string(left)].index_below(names.size())]);
    return chosen;
}

// Lists the move several times, so that a uniform choice respects its weight.
void add_weighted(const Move& move, const Draws& draws, std::vector<Move>& moves) {
    moves.insert(moves.end(), move.weight * draws[move.name].any_of({1U, 2U, 4U}), move);
}

// Returns about `percent` of the possible moves.
std::vector<Move> weighted_subset(const std::vector<Move>& moves, std::uint32_t percent,
                                  const Draws& draws) {
    std::vector<Move> subset;
    for (const Move& move : moves)
        if (move.is_possible && draws[move.name].between(1, 100) <= percent)
            add_weighted(move, draws, subset);
    return subset;
}

void write_one_of(const std::vector<Move>& moves, Chain& chain) {
    if (!moves.empty()) moves[chain.script.draw().index_below(moves.size())].write(chain);
}

void choose_first_leader(Chain& chain) {
    Script& script = chain.script;
    if (!chain.may_write("elect")) return script.add("await leader within {}", chain.timeouts(10));
    const NodeId first = script.one_of(NodeSet::first(script.setup().nodes));
    script.add("elect {} within {}", name_of(first), chain.timeouts(4));
}

// Lets a state machine or a disk lag for the whole chain.
void add_lasting_lag(Chain& chain) {
    enum class Lag : std::uint8_t { none, one_applies, all_apply, one_disk };
    using enum Lag;
    const Draws draws = chain.dials["lag"];
    const Lag lag = draws.any_of({none, one_applies, one_applies, all_apply, one_disk});
    if (lag == one_applies && chain.applies_late)
        chain.script.add("apply {} slow by {}", chain.victim, chain.time_of_freeze());
    if (lag == all_apply && chain.applies_late)
        chain.script.add("apply {} slow by {}", chain.all_servers(),
                         chain.trips(draws["by"].any_of({1, 2, 4})));
    if (lag == one_disk)
        chain.script.add("disk {} slow by {}", chain.victim, chain.time_of_freeze());
}

// Shuts a server down while the latest operation is half done, and starts it again. This makes no
// draw of the script, so the chain's other steps are the same as without it.
void stop_amid_work(const Draws& draws, Chain& chain) {
    Script& script = chain.script;
    const std::string selector = draws["leader"].one_in(2) ? "leader" : chain.victim;
    const std::string name = chain.name_server(selector);
    script.wait(chain.trip * draws["after"].between(1, 100) / 100);
    script.add("stop {0} just in case\nrestart {0} just in case", name);
}

}  // namespace

Chain::Chain(Script& steps, const Swarm& swarm, Leadership leadership)
    : script(steps),
      dials(steps.draw()),
      is_steady(leadership == Leadership::steady),
      trip(trip_of_chain(steps.setup(), swarm)),
      pace(trip * dials["pace"].any_of({30, 50, 70, 120}) / 100),
      applies_late(swarm.applies_late || !is_for_guest(swarm)),
      own_operations(a_few_of(swarm.operations, dials["own operations"])),
      victim(name_of(steps.one_of(steps.servers()))),
      lacking_(lacking_features(swarm)) {
    // A user who has fixed when snapshots are taken wants no others.
    if (swarm.fixed.contains(Setting::raft_snapshot_every)) lacking_.insert(Feature::snapshots);
}

bool Chain::may_write(std::string_view row) const {
    return can_meet(step_row(row), lacking_);
}

std::string Chain::server(std::uint32_t percent_leader) {
    if (happens(percent_leader)) return "leader";
    if (happens(dials["focus"].any_of({20U, 60U}))) return victim;
    return name_of(script.one_of(script.servers()));
}

std::string Chain::target(std::uint32_t percent_leader) {
    return server(is_steady ? percent_leader / 3 : percent_leader);
}

std::string Chain::name_server(const std::string& selector) {
    std::string name = fmt::format("server{}", ++names_);
    script.add("let {} = {}", name, selector);
    return name;
}

std::string Chain::timeouts(std::int64_t count) const {
    return to_text(two_digits(script.setup().raft.election.min * count));
}

// Returns a random time that spans several operations. Each takes about a round trip and a pause.
std::string Chain::time_of_freeze() {
    const Duration usual = (trip + pace) * dials["span"].any_of({4, 12, 12, 25});
    return to_text(two_digits(usual * script.draw().any_of({50, 70, 100, 140, 200}) / 100));
}

void Chain::put(const std::string& via) {
    // Limits in bytes go wrong where large and small entries follow each other.
    const bool is_large = dials["large values"].one_in(4) && happens(30);
    add_request(fmt::format("put x {:x>{}}", requests_ + 1, is_large ? 150 : 1), via);
}

void Chain::get(const std::string& via) {
    add_request("get x", via);
}

// The clients take turns, because each may wait for a server that never answers.
void Chain::add_request(const std::string& request, const std::string& via) {
    const std::uint32_t clients = script.setup().clients;
    if (clients > 0) script.add("c{} {} via {}", requests_++ % clients + 1, request, via);
}

// Draws a chain: a small cluster, the kinds of operations and freezes that it uses, and a number of
// rounds. Each round has one operation, and perhaps a freeze before it and a read after it. The
// freezes outlast several rounds, so old messages and saves overlap with new operations.
Scenario random_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed) {
    const auto leadership = draws["leadership"].any_of({Leadership::contested, Leadership::steady});
    Setup setup = setup_for_chain(draws["setup"], swarm, leadership);
    setup.seed = seed;
    Script script(draws["steps"], setup, swarm.missing);
    Chain chain(script, swarm, leadership);
    const Draws& dials = chain.dials;
    const std::uint32_t percent_kept = dials["share"].any_of({50U, 80U});
    std::vector<Move> operations = weighted_subset(operations_for(chain), percent_kept, dials);
    // Writes are never left out, because without them, logs never differ.
    add_weighted(writing_for(chain), dials, operations);
    const std::vector<Move> freezes =
        weighted_subset(freezes_for(chain), percent_kept * 7 / 10, dials);
    const std::uint32_t percent_freezes = chain.is_steady
                                              ? dials["freezes"].any_of({10U, 15U, 25U})
                                              : dials["freezes"].any_of({15U, 30U, 45U});
    const bool has_stops = swarm.can_shut_down && dials["stops"].one_in(2);

    choose_first_leader(chain);
    add_lasting_lag(chain);
    // Only the end of a run shows a stall, and later operations often free what was stuck. So two
    // chains of five are short.
    for (int rounds_left = dials["length"].any_of({4, 10, 40, 60, 100}); rounds_left > 0;
         --rounds_left) {
        if (chain.happens(percent_freezes)) write_one_of(freezes, chain);
        if (!dials["never awaits"].one_in(5))
            script.add("await leader within {}", chain.timeouts(2));
        write_one_of(operations, chain);
        if (const Draws stop = dials["stop"][std::to_string(rounds_left)];
            has_stops && stop.one_in(8))
            stop_amid_work(stop, chain);
        constexpr std::uint32_t percent_via_leader = 30;
        if (chain.happens(dials["reads"].any_of({30U, 80U})))
            chain.get(chain.server(percent_via_leader));
        script.wait_up_to(chain.pace * 2);
    }
    return game_of(script);
}

}  // namespace whitewater::scenarios
