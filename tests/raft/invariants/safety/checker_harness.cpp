// Builds the observations of the harness's servers.
#include "tests/raft/invariants/safety/checker_harness.hpp"

#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

template <class Select>
std::string ids_in(const Findings& findings, Select select) {
    std::string ids;
    for (const Violation& each : findings.all())
        if (select(each.gravity) && !ids.contains(each.id + ' ')) ids += each.id + ' ';
    return ids;
}

}  // namespace

Observation CheckerHarness::of(NodeId n, ObservationKind kind) const {
    Observation o;
    o.kind = kind;
    o.node = n;
    o.term = servers_[n.value].memory.term;
    return o;
}

void CheckerHarness::observe(Observation o) {
    now = now + milliseconds(1);
    safety.observe(o, now, ++event_);
}

void CheckerHarness::term(NodeId n, std::uint64_t term) {
    memory(n).term = {term};
    memory(n).vote = nobody;
    observe(of(n, ObservationKind::term_changed));
}

void CheckerHarness::role(NodeId n, Role role) {
    Observation o = of(n, ObservationKind::role_changed);
    o.role = role;
    observe(o);
}

void CheckerHarness::voted(NodeId n, NodeId candidate) {
    memory(n).vote = candidate;
    Observation o = of(n, ObservationKind::voted);
    o.peer = candidate;
    observe(o);
}

void CheckerHarness::send_vote(NodeId n, NodeId candidate) {
    send_vote(n, candidate, memory(n).term.value);
}

void CheckerHarness::send_vote(NodeId n, NodeId candidate, std::uint64_t term) {
    Observation o = of(n, ObservationKind::vote_sent);
    o.peer = candidate;
    o.term = {term};
    observe(o);
}

void CheckerHarness::request(NodeId n, MessageKind kind, std::uint64_t term) {
    now = now + milliseconds(1);
    safety.sent({n, n == node(1) ? node(2) : node(1), kind, {term}}, now, ++event_);
}

void CheckerHarness::count_vote(NodeId n, NodeId voter) {
    Observation o = of(n, ObservationKind::vote_received);
    o.peer = voter;
    observe(o);
}

void CheckerHarness::append(NodeId n, std::uint64_t term) {
    append(n, term, 0);
}

void CheckerHarness::append(NodeId n, std::uint64_t term, std::uint64_t command) {
    const State& state = memory(n);
    const std::uint64_t before = state.hash.empty() ? 0 : state.hash.back();
    append_hashed(n, {{term}, {state.log.size() + 1}}, combine(combine(before, term), command));
}

void CheckerHarness::append_hashed(NodeId n, EntryId entry, std::uint64_t hash) {
    memory(n).log.push_back(entry);
    memory(n).hash.push_back(hash);
    Observation o = of(n, ObservationKind::appended);
    o.entry = entry;
    o.hash = hash;
    observe(o);
}

void CheckerHarness::truncate(NodeId n, std::uint64_t from) {
    Observation o = of(n, ObservationKind::truncated);
    o.entry = {{}, {from}};
    memory(n).log.resize(from - 1);
    memory(n).hash.resize(from - 1);
    observe(o);
}

void CheckerHarness::ack(NodeId n, NodeId leader, std::uint64_t match) {
    ack(n, leader, match, memory(n).term.value);
}

void CheckerHarness::ack(NodeId n, NodeId leader, std::uint64_t match, std::uint64_t term) {
    Observation o = of(n, ObservationKind::ack_sent);
    o.peer = leader;
    o.term = {term};
    o.entry = {{}, {match}};
    observe(o);
}

void CheckerHarness::match(NodeId n, NodeId follower, std::uint64_t match) {
    Observation o = of(n, ObservationKind::match_advanced);
    o.peer = follower;
    o.entry = {{}, {match}};
    observe(o);
}

void CheckerHarness::commit(NodeId n, std::uint64_t index) {
    Observation o = of(n, ObservationKind::commit_advanced);
    o.entry = memory(n).log.at(index - 1);
    o.hash = memory(n).hash.at(index - 1);
    observe(o);
}

void CheckerHarness::apply(NodeId n, std::uint64_t index) {
    apply(n, index, memory(n).hash.at(index - 1));
}

void CheckerHarness::apply(NodeId n, std::uint64_t index, std::uint64_t state) {
    Observation o = of(n, ObservationKind::applied);
    o.entry = memory(n).log.at(index - 1);
    o.hash = state;
    observe(o);
}

void CheckerHarness::begin_write(NodeId n) {
    Server& s = servers_[n.value];
    s.writes.push_back(s.memory);
    Observation o = of(n, ObservationKind::persisting);
    o.peer = s.memory.vote;
    o.entry = s.memory.log.empty() ? EntryId{} : s.memory.log.back();
    o.token = {s.done + s.writes.size()};
    observe(o);
}

void CheckerHarness::end_write(NodeId n) {
    Server& s = servers_[n.value];
    s.disk = s.writes.front();
    s.writes.erase(s.writes.begin());
    Observation o = of(n, ObservationKind::persisted);
    o.token = {++s.done};
    observe(o);
}

void CheckerHarness::acknowledge(NodeId n, std::uint64_t index) {
    now = now + milliseconds(1);
    safety.acknowledged(memory(n).log.at(index - 1), n, now, ++event_);
}

void CheckerHarness::crash(NodeId n) {
    Server& s = servers_[n.value];
    s.writes.clear();
    s.done = 0;
    s.memory = {};
    safety.crashed(n);
}

void CheckerHarness::recover(NodeId n) {
    Server& s = servers_[n.value];
    s.memory = s.disk;
    Observation o = of(n, ObservationKind::recovered);
    o.peer = s.memory.vote;
    if (!s.memory.log.empty()) {
        o.entry = s.memory.log.back();
        o.hash = s.memory.hash.back();
    }
    observe(o);
    for (std::size_t i = 0; i < s.memory.log.size(); ++i) {
        Observation appended = of(n, ObservationKind::appended);
        appended.entry = s.memory.log[i];
        appended.hash = s.memory.hash[i];
        observe(appended);
    }
}

void CheckerHarness::configure(NodeId n, const Configuration& next) {
    append(n, memory(n).term.value);
    use(n, next, memory(n).log.size());
}

void CheckerHarness::use(NodeId n, const Configuration& members, std::uint64_t index) {
    Observation o = of(n, ObservationKind::configured);
    o.entry = memory(n).log.at(index - 1);
    o.configuration = members;
    observe(o);
}

void CheckerHarness::snapshot(NodeId n, ObservationKind kind, NodeId from, std::uint64_t index) {
    Observation o = of(n, kind);
    o.entry = memory(from).log.at(index - 1);
    o.hash = memory(from).hash.at(index - 1);
    if (kind == ObservationKind::snapshot_loaded) {
        memory(n).log = memory(from).log;
        memory(n).hash = memory(from).hash;
        memory(n).log.resize(index);
        memory(n).hash.resize(index);
    }
    observe(o);
}

void CheckerHarness::hide(Evidence evidence) {
    Observation o = of(n1, ObservationKind::unreported);
    o.detail = static_cast<std::uint8_t>(evidence);
    observe(o);
}

void CheckerHarness::sync(NodeId n) {
    begin_write(n);
    while (!servers_[n.value].writes.empty()) end_write(n);
}

void CheckerHarness::elect(NodeId n, std::uint64_t new_term, NodeId voter) {
    term(n, new_term);
    role(n, Role::candidate);
    voted(n, n);
    sync(n);
    vote_for(n, voter);
    role(n, Role::leader);
}

void CheckerHarness::vote_for(NodeId candidate, NodeId voter) {
    if (memory(voter).term != memory(candidate).term) term(voter, memory(candidate).term.value);
    role(voter, Role::follower);
    voted(voter, candidate);
    sync(voter);
    send_vote(voter, candidate);
    count_vote(candidate, voter);
}

void CheckerHarness::replicate(NodeId leader, NodeId follower) {
    append(leader, memory(leader).term.value);
    sync(leader);
    catch_up(leader, follower);
}

void CheckerHarness::catch_up(NodeId leader, NodeId follower) {
    if (memory(follower).term != memory(leader).term) term(follower, memory(leader).term.value);
    copy_log(leader, follower);
    sync(follower);
    ack(follower, leader, memory(follower).log.size());
    match(leader, follower, memory(follower).log.size());
}

void CheckerHarness::copy_log(NodeId from, NodeId to) {
    const State& source = memory(from);
    std::size_t same = 0;
    while (same < memory(to).log.size() && source.hash.at(same) == memory(to).hash[same]) ++same;
    if (same < memory(to).log.size()) truncate(to, same + 1);
    for (; same < source.log.size(); ++same) append_hashed(to, source.log[same], source.hash[same]);
}

std::string CheckerHarness::broken() const {
    std::string names;
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        if (safety.findings().count(check) != 0) names += std::string(name_of(check)) + ' ';
    }
    return names;
}

std::string CheckerHarness::failures() const {
    return ids_in(safety.findings(), [](Gravity gravity) { return gravity != Gravity::advice; });
}

std::string CheckerHarness::advice() const {
    return ids_in(safety.findings(), [](Gravity gravity) { return gravity == Gravity::advice; });
}

const Violation* CheckerHarness::first(Check check) const {
    for (const Violation& violation : safety.findings().all()) {
        if (violation.check == check) return &violation;
    }
    return nullptr;
}

::testing::AssertionResult CheckerHarness::reports(
    Check check, std::initializer_list<std::string_view> words) const {
    const Violation* violation = first(check);
    if (violation == nullptr)
        return ::testing::AssertionFailure() << name_of(check) << " found no violation";
    for (const std::string_view word : words) {
        if (violation->sentence.contains(word)) continue;
        return ::testing::AssertionFailure() << "no " << word << " in: " << violation->sentence;
    }
    return ::testing::AssertionSuccess();
}

}  // namespace whitewater::raft
