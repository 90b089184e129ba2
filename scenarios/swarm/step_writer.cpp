// Fills in the value of each kind of step.
#include "scenarios/swarm/step_writer.hpp"

#include <utility>

namespace whitewater::scenarios {

DEFINE_SPECIAL_MEMBERS(Who);

Who::Who(NodeId id) : Who(NodeSet::of(id)) {}

Who::Who(NodeSet ids) {
    items.reserve(ids.size());
    for (const NodeId id : ids) {
        items.emplace_back().pick = Pick::node;
        items.back().node = id;
    }
}

Who::Who(Pick word) {
    items.emplace_back().pick = word;
}

Who::Who(std::initializer_list<Pick> words) {
    for (const Pick word : words) items.emplace_back().pick = word;
}

Who Who::named(std::string name) {
    Who who(Pick::name);
    who.items.back().name = std::move(name);
    return who;
}

Who Who::one_of(Who some) {
    Who who(Pick::some_of);
    who.items.back().argument.push_back(std::move(some));
    return who;
}

Who Who::without(Who others) const {
    Who who = *this;
    who.except = std::move(others.items);
    return who;
}

Links from_to(Who from, Who to) {
    return {std::move(from), std::move(to)};
}

FaultWords FaultWords::lasting(Duration time) const {
    step_.lasting = time;
    return *this;
}

FaultWords FaultWords::just_in_case() const {
    step_.is_precaution = true;
    return *this;
}

FaultWords FaultWords::nth(std::uint64_t message) const {
    rule().nth = message;
    return *this;
}

FaultWords FaultWords::percent(std::int64_t share) const {
    rule().share = Ratio::percent(share);
    return *this;
}

FaultWords FaultWords::by(Duration latency) const {
    rule().by = latency;
    return *this;
}

MessageRule& FaultWords::rule() const {
    return std::get<MessageRule>(std::get<OnLinks>(step_.fault).fault);
}

Load burst_of_writes(std::uint32_t clients) {
    Load load;
    load.clients = {{client(1), client(clients)}};
    load.mix = {share_of(OperationKind::put, 100)};
    load.keys = 3;
    load.every = {microseconds(1), microseconds(100)};
    load.is_precaution = true;
    return load;
}

ChaosClause optional_clause(ChaosAction action, Range<Duration> every,
                            std::optional<Range<Duration>> lasting) {
    ChaosClause clause;
    clause.action = std::move(action);
    clause.every = every;
    clause.lasting = lasting;
    clause.is_precaution = true;
    return clause;
}

// Adds a step with the defaults of its kind, and returns that. Steps are large, so this doesn't
// build one elsewhere to move it.
template <class Kind>
Kind& StepWriter::append() {
    constexpr std::size_t usual_steps = 128;
    if (steps_.empty()) steps_.reserve(usual_steps);
    Step& step = steps_.emplace_back();
    step.depth = depth_;
    return step.action.emplace<Kind>();
}

template <class Fault>
FaultWords StepWriter::append_fault(Fault fault) {
    auto& step = append<FaultStep>();
    step.fault = std::move(fault);
    return FaultWords(step);
}

std::vector<Step> StepWriter::take_paragraph() {
    if (!steps_.empty()) steps_.front().layout.above.emplace_back();
    return take_steps();
}

void StepWriter::add(Action action) {
    append<Wait>();
    steps_.back().action = std::move(action);
}

void StepWriter::begin_repeat(std::uint64_t times) {
    append<Repeat>().times = times;
    ++depth_;
}

Who StepWriter::let(std::string name, Who who) {
    append<Let>() = {name, Selector(std::move(who))};
    return Who::named(std::move(name));
}

void StepWriter::let_now(std::string name) {
    append<Let>() = {std::move(name), Now{}};
}

void StepWriter::await(Condition::Test test, Duration within) {
    auto& step = append<Await>();
    step.condition.test = std::move(test);
    step.within = within;
}

void StepWriter::await_leader(Duration within) {
    await(HasLeader{}, within);
}

void StepWriter::await_leader_among(Who some, Duration within) {
    await(HasLeader{std::move(some)}, within);
}

void StepWriter::await_role(Who who, Role role, Duration within) {
    await(HasRole{std::move(who), role}, within);
}

void StepWriter::await_messages(Messages messages, Duration within) {
    MessageCount test{messages.kind,  {}, Comparison::greater_or_equal,
                      messages.count, {}, std::move(messages.since)};
    if (messages.links) test.links = std::move(*messages.links);
    await(std::move(test), within);
}

FaultWords StepWriter::inject(Who who, const MachineFault& fault) {
    return append_fault(OnMachines{std::move(who), fault});
}

FaultWords StepWriter::partition(Who one_side, Who other_side) {
    Partition fault;
    fault.groups.push_back(std::move(one_side));
    fault.groups.push_back(std::move(other_side));
    return append_fault(std::move(fault));
}

FaultWords StepWriter::isolate(Who who) {
    return append_fault(Isolate{std::move(who), {}});
}

FaultWords StepWriter::cut(Links links) {
    return append_fault(OnLinks{std::move(links), Cut{}});
}

FaultWords StepWriter::slow(Links links, Duration by) {
    return append_fault(OnLinks{std::move(links), Slow{by}});
}

void StepWriter::heal() {
    append_fault(Heal{});
}

FaultWords StepWriter::disturb(MessageRule::Effect effect, MessageKind kind, Links links) {
    return append_fault(
        OnLinks{.links = std::move(links), .fault = MessageRule{effect}, .message_kind = kind});
}

FaultWords StepWriter::drop(MessageKind kind, Links links) {
    return disturb(MessageRule::Effect::drop, kind, std::move(links));
}

FaultWords StepWriter::hold(MessageKind kind, Links links) {
    return disturb(MessageRule::Effect::hold, kind, std::move(links));
}

void StepWriter::release() {
    append_fault(Release{});
}

void StepWriter::release(MessageKind kind, Links links) {
    append_fault(Release{kind, std::move(links)});
}

Administration& StepWriter::request(Administration::Kind kind, Who who,
                                    std::optional<Duration> lasting) {
    auto& step = append<Administration>();
    step.kind = kind;
    step.who = std::move(who);
    step.lasting = lasting;
    return step;
}

void StepWriter::snapshot(Who who) {
    request(Administration::Kind::snapshot, std::move(who));
}

void StepWriter::transfer_to(Who successor) {
    request(Administration::Kind::transfer, std::move(successor), milliseconds(1));
}

void StepWriter::change_members(NodeSet voters, NodeSet learners, Duration lasting) {
    Administration& change = request(Administration::Kind::members, voters, lasting);
    if (!learners.is_empty()) change.learners = Who(learners);
}

void StepWriter::do_operation(const std::string& name, Who who) {
    request(Administration::Kind::operation, std::move(who)).operation = name;
}

void StepWriter::put(NodeId sender, std::string value, Who via) {
    get(sender, std::move(via));
    auto& step = std::get<ClientOperation>(steps_.back().action);
    step.kind = OperationKind::put;
    step.value = std::move(value);
}

void StepWriter::get(NodeId sender, Who via) {
    auto& step = append<ClientOperation>();
    step.client = sender;
    step.key = "x";
    step.via = std::move(via);
}

void StepWriter::chaos(Duration lasting, std::vector<ChaosClause> clauses) {
    append<Chaos>() = {"", std::move(clauses), lasting};
}

}  // namespace whitewater::scenarios
