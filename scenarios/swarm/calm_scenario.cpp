// Chooses the cluster of a calm scenario, the messages that it holds back, and its requests.
#include "scenarios/swarm/calm_scenario.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "scenarios/language/applicability.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

constexpr const char* calm_election = "elect n1 within 300s\n";

Setup slow_setup(const Swarm& swarm) {
    Setup setup = swarm.base.setup;
    if (!swarm.fixed.contains(Setting::nodes)) setup.nodes = 3;
    setup.clients = 1;
    setup.liveness = LivenessScope::calm;
    setup.is_lenient = true;
    setup.limit = Setup().limit;
    setup.attempt = setup.timeout = seconds(5);
    setup.raft.election = {seconds(50), seconds(100)};
    setup.raft.heartbeat = seconds(10);
    setup.raft.own_election = {};
    setup.network = {};
    setup.disk.sync = DiskSettings().sync;
    // A Raft may take the time 0 for that of its last message, and then wait for a heartbeat.
    setup.clock = {{seconds(1'000), seconds(1'000)}, {}};
    return setup;
}

Result<Scenario> calm_scenario_of(const Setup& setup, const std::string& steps) {
    Scenario head;
    head.setup = setup;
    return parse(print(head) + "\n" + steps, "a calm scenario");
}

class CalmScript {
  public:
    CalmScript(std::uint64_t seed, const Swarm& swarm)
        : draws_(Key(seed).with("calm")), swarm_(swarm), setup_(slow_setup(swarm)) {
        setup_.seed = seed;
        draw_cluster();
        draw_settings();
    }

    // One kind of scenario holds a link, so that a request overtakes another. The other kind holds
    // all acknowledgments, and reads at each member while nothing can be committed.
    std::string write() {
        const bool holds_all = draws_["holds all"].one_in(2);
        // Otherwise, the requests meet a leader that has committed nothing in its term.
        const bool is_warm = !draws_["cold"].in_percent(holds_all ? 35 : 20);
        if (is_warm) warm_up();
        const NodeSet may_be_silent = (setup_.nodes >= 3 ? followers_ : NodeSet()) | learners_;
        if (!may_be_silent.is_empty() && draws_["has silent"].one_in(4)) {
            const NodeId silent = draws_["silent"].one_of(may_be_silent);
            steps_ += fmt::format("isolate {} just in case\n", name_of(silent));
            awake_.erase(silent);
        }
        const bool holds = holds_all ? hold_acknowledgments() : hold_link();
        write_requests(is_warm && !holds ? Repeating::allowed : Repeating::forbidden);
        if (holds_all) {
            wait(draws_["before reads"].any_of({0, 8, 30}));
            for (const NodeId id : awake_)
                steps_ += fmt::format("c{} get x via {}\n", ++setup_.clients, name_of(id));
        }
        if (holds) wait(draws_["held"].any_of({10, 25, 50}));
        return steps_;
    }

    const Setup& setup() const { return setup_; }

  private:
    bool has(Feature feature) const { return !swarm_.missing.contains(feature); }
    template <class T>
    void set(Setting setting, T& value, const T& drawn) const {
        if (!swarm_.fixed.contains(setting)) value = drawn;
    }

    void draw_cluster() {
        const std::uint32_t voters = draws_["voters"].any_of({1U, 1U, 2U, 2U, 3U, 3U, 3U, 4U, 5U});
        set(Setting::nodes, setup_.nodes, std::max(voters, fewest_voters(swarm_.missing)));
        const bool can_grow = !swarm_.fixed.contains(Setting::nodes) ||
                              (setup_.nodes > 1 && setup_.machines() + 3 <= max_nodes);
        if (can_grow && has(Feature::learners))
            set(Setting::learners, setup_.learners,
                draws_["learners"].any_of({0U, 0U, 1U, 1U, 2U}));
        if (can_grow && has(Feature::membership)) set(Setting::spares, setup_.spares, 1U);
        for (std::uint32_t i = 2; i <= setup_.nodes + setup_.learners; ++i)
            (i <= setup_.nodes ? followers_ : learners_).insert(NodeId{i});
        awake_ = NodeSet::of(NodeId{1}) | followers_ | learners_;
    }

    // An option may inject a fault or a delay, which hides other delays. So most keep their
    // default.
    void draw_settings() {
        RaftSettings& raft = setup_.raft;
        set(Setting::raft_pre_vote, raft.pre_vote, draws_["pre-vote"].in_percent(70));
        set(Setting::raft_follower_reads, raft.follower_reads,
            has(Feature::follower_reads) && draws_["follower reads"].in_percent(70));
        if (draws_["batch"].one_in(3)) set(Setting::raft_batch, raft.batch, {1});
        if (draws_["inflight"].one_in(3)) set(Setting::raft_inflight, raft.inflight, {1});
        if (draws_["keep"].one_in(2)) set(Setting::raft_keep, raft.keep, {0});
        if (draws_["other reads"].in_percent(40)) {
            const bool can_lease = has(Feature::leases) && raft.check_quorum;
            set(Setting::raft_reads, raft.reads,
                can_lease && draws_["leases"].one_in(2) ? ReadMethod::lease : ReadMethod::log);
        }
        const auto percent = draws_["share of options"].any_of({10U, 25U, 50U});
        for (const auto& [name, values] : swarm_.options)
            if (const Draws option = draws_["options"][name];
                values.size() > 1 && option.in_percent(percent))
                setup_.options.emplace(name, values[1 + option.index_below(values.size() - 1)]);
    }

    void wait(int ms) {
        if (ms > 0) steps_ += fmt::format("wait {}ms\n", ms);
    }

    void warm_up() {
        wait(150);
        for (int i = draws_["writes"].any_of({1, 1, 3}); i > 0; --i)
            steps_ += fmt::format("c1 put x {} via n1\nwait 100ms\n", i);
        wait(200);
    }

    bool hold_acknowledgments() {
        if (setup_.machines() == 1) return false;
        steps_ += fmt::format("hold append_entries_reply from n1..n{0} to n1..n{0} just in case\n",
                              setup_.machines());
        return true;
    }

    bool hold_link() {
        if (awake_.size() == 1 || draws_["holds link"].one_in(2)) return false;
        const std::string peer = name_of(draws_["peer"].one_of(awake_ - NodeSet::of(NodeId{1})));
        steps_ += draws_["direction"].one_in(2)
                      ? fmt::format("hold any from n1 to {} just in case\n", peer)
                      : fmt::format("hold any from {} to n1 just in case\n", peer);
        return true;
    }

    enum class Repeating : std::uint8_t { forbidden, allowed };

    // A request with `for 1ms` is made once, because a repetition may send what the first forgot.
    // But some changes take two requests, so a lone one may be repeated until it takes effect.
    void write_requests(Repeating repeating) {
        constexpr int most_tries = 12;
        int left = draws_["requests"].any_of({1, 2, 2, 3, 3});
        const bool repeats = repeating == Repeating::allowed && left == 1;
        for (int i = 0; i < most_tries && left > 0; ++i) {
            const Draws draws = draws_["request"][std::to_string(i)];
            const std::string line = request(draws, repeats ? "" : " for 1ms") + "\n";
            ++setup_.clients;
            const Result<Scenario> longer = calm_scenario_of(setup_, steps_ + line);
            if (line == "\n" || !longer || first_obstacle(*longer, swarm_.missing)) {
                --setup_.clients;
                continue;
            }
            steps_ += line;
            if (--left > 0) wait(draws["gap"].any_of({0, 0, 2, 6, 15}));
        }
    }

    // Returns a step, or "" if the cluster has no server for it. The Raft may lack its feature.
    std::string request(const Draws& draws, const char* once) {
        const NodeSet leader = NodeSet::of(NodeId{1});
        const NodeSet voters = followers_.is_empty() ? NodeSet() : followers_ | leader;
        const NodeSet spare =
            setup_.spares == 0 ? NodeSet() : NodeSet::of(NodeId{setup_.machines()});
        // Overlapping requests often concern the same server.
        const auto about = [&](NodeSet nodes, const std::string& start, const std::string& end) {
            if (nodes.is_empty()) return std::string();
            if (focus_ == nobody || !nodes.contains(focus_) || draws["same server"].one_in(2))
                focus_ = draws["server"].one_of(nodes);
            return start + name_of(focus_) + end;
        };
        const std::string asker = fmt::format("c{}", setup_.clients + 1);
        const std::string as_learner = std::string(" as learner") + once;
        const std::uint32_t kind = draws["kind"].between(1, 20);
        if (kind <= 3)
            return about(draws["at leader"].one_in(2) ? leader : awake_,
                         fmt::format("{} put x w{} via ", asker, setup_.clients), "");
        if (kind <= 8) return about(awake_, asker + " get x via ", "");
        if (kind <= 10) return about(spare, "add ", kind == 9 ? once : as_learner);
        if (kind <= 12) return about(learners_ & awake_, "promote ", once);
        if (kind <= 14) return about(voters, "add ", as_learner);
        if (kind <= 16) return about(voters | learners_, "remove ", once);
        if (kind <= 18) return about(followers_ & awake_, "transfer leadership to ", once);
        if (kind == 19) return about(awake_, "snapshot ", "");
        if (followers_.is_empty() || spare.is_empty()) return {};
        const NodeSet replaced = NodeSet::of(draws["server"].one_of(followers_));
        return fmt::format("members {}{}", names_of((voters - replaced) | spare), once);
    }

    Draws draws_;
    const Swarm& swarm_;
    Setup setup_;
    std::string steps_ = calm_election;
    NodeSet followers_;  // the voters other than n1
    NodeSet learners_;
    NodeSet awake_;  // the members that aren't isolated
    NodeId focus_;   // the server of the last request
};

Scenario checked_calm_scenario(const Setup& setup, const std::string& steps) {
    Result<Scenario> scenario = calm_scenario_of(setup, steps);
    CHECK(bool(scenario), "the swarm wrote a wrong calm scenario: {}",
          to_text(scenario.errors().front()));
    return std::move(scenario.value());
}

}  // namespace

bool allows_calm_scenarios(const Swarm& swarm) {
    constexpr std::uint32_t most_machines = 16;  // each member needs a client
    return !swarm.missing.contains(Feature::visible_log) &&
           !swarm.fixed.contains(Setting::raft_election) &&
           !swarm.fixed.contains(Setting::raft_heartbeat) &&
           swarm.base.setup.machines() <= most_machines;
}

Scenario calm_scenario(std::uint64_t seed, const Swarm& swarm) {
    CalmScript script(seed, swarm);
    const std::string steps = script.write();
    return checked_calm_scenario(script.setup(), steps);
}

Scenario plain_calm_scenario(const Swarm& swarm) {
    return checked_calm_scenario(slow_setup(swarm), calm_election);
}

}  // namespace whitewater::scenarios
