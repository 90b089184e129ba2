// The game in which an operator forces a new cluster.
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

void write_and_read_a_little(Script& script) {
    for (std::uint32_t left = script.draw().between(1, 4); left > 0; --left)
        script.write(nobody, Script::Answer::awaited);
    if (script.draw().one_in(2)) script.read(nobody, Script::Answer::awaited);
}

void await_some_leader(Script& script) {
    script.add("await leader within {}", to_text(two_digits(script.timeout() * 20)));
}

// A library has to find the old members in its snapshot as well as in its log.
void perhaps_snapshot_survivor(Script& script) {
    if (!script.may_use(Feature::snapshots) || !script.draw().one_in(2)) return;
    script.add("snapshot survivor");
    script.wait_up_to(script.round() * 2);
}

// A survivor that was cut off lacks committed entries. If it led, it also has others of its own.
void cut_off_survivor(Script& script) {
    script.add("partition survivor | rest");
    script.write(nobody, Script::Answer::ignored);
    script.wait_up_to(script.timeout() * 4);
    write_and_read_a_little(script);
    script.add("heal");
}

void end_survivor(Script& script) {
    if (script.draw().one_in(2)) script.write(nobody, Script::Answer::ignored);
    script.wait_up_to(script.trip());
    script.add("{} survivor", script.draw().any_of({"stop", "kill", "crash"}));
}

void force_from_survivor(Script& script) {
    if (script.draw().one_in(4)) {
        script.add("restart survivor just in case");
        script.add("crash survivor after write #{} just in case", script.draw().between(1, 4));
    }
    script.add("force cluster from survivor");
    write_and_read_a_little(script);
}

}  // namespace

void play_forced_cluster(Script& script) {
    const Setup& setup = script.setup();
    const NodeSet spares = script.servers() - NodeSet::first(setup.nodes + setup.learners);
    script.add("let survivor = {}", name_of(script.one_of(NodeSet::first(setup.nodes))));
    await_some_leader(script);
    write_and_read_a_little(script);
    script.wait(script.round());
    perhaps_snapshot_survivor(script);
    if (script.draw().one_in(2)) write_and_read_a_little(script);
    if (script.draw().one_in(2)) cut_off_survivor(script);
    if (!script.draw().one_in(4)) end_survivor(script);
    force_from_survivor(script);

    for (std::uint32_t left = script.draw().between(1, 3); left > 0; --left) {
        if (!spares.is_empty() && script.draw().one_in(2)) {
            script.add("add {}", name_of(script.one_of(spares)));
            script.wait_up_to(script.timeout() * 4);
        }
        perhaps_snapshot_survivor(script);
        end_survivor(script);
        if (script.draw().one_in(6)) force_from_survivor(script);
        script.add("restart survivor just in case");
        await_some_leader(script);
        script.read(nobody, Script::Answer::awaited);
        write_and_read_a_little(script);
    }
}

}  // namespace whitewater::scenarios
