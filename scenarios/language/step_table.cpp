// Names the rows of each kind of line. A new kind doesn't compile until it has some.
#include "scenarios/language/step_table.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

// A visitor of steps, faults, chaos clauses, and conditions.
struct RowFinder {
    StepRows rows;

    void add(std::string_view name) { rows.push_back(&step_row(name)); }

    void operator()(const Wait&) { add("wait"); }
    void operator()(const At&) { add("at"); }
    void operator()(const Let&) { add("let"); }
    void operator()(const Repeat&) { add("repeat"); }
    void operator()(const Chaos&) { add("chaos"); }
    void operator()(const Elect&) { add("elect"); }
    void operator()(const ClientOperation&) { add("operation"); }
    void operator()(const Load&) { add("load"); }
    void operator()(const StopLoad&) { add("stop load"); }
    void operator()(const Await& await) { add_check("await", await.condition); }
    void operator()(const Expect& expect) { add_check("expect", expect.condition); }
    void operator()(const Watch& watch) { add_check("always", watch.condition); }

    void operator()(const FaultStep& step) { std::visit(*this, step.fault); }
    void operator()(const Partition&) { add("partition"); }
    void operator()(const ChaosPartition&) { add("partition"); }
    void operator()(const Isolate&) { add("isolate"); }
    void operator()(const Bridge&) { add("bridge"); }
    void operator()(const Release&) { add("release"); }
    void operator()(const Heal&) { add("heal"); }
    void operator()(const OnMachines& on) { add_fault(on.fault); }
    void operator()(const ChaosOnMachines& on) { add_fault(on.fault); }
    void operator()(const OnLinks& on) { add_fault(on.fault, on.message_kind); }
    void operator()(const ChaosOnLinks& on) { add_fault(on.fault, on.message_kind); }

    void operator()(const Administration& request) {
        // In the order of Administration::Kind.
        constexpr std::string_view names[] = {
            "transfer", "add", "add as learner", "promote", "remove",    "members",
            "snapshot", "do",  "force cluster",  "upgrade", "downgrade", "restart with"};
        add(names[std::to_underlying(request.kind)]);
        if (request.learners) add("members with learners");
    }
    void operator()(const ChaosRequest& request) {
        // In the order of ChaosRequest::Kind.
        constexpr std::string_view names[] = {"transfer", "members by one", "members", "snapshot",
                                              "do"};
        add(names[std::to_underlying(request.kind)]);
        const bool names_learners = request.kind == ChaosRequest::Kind::any_members &&
                                    std::holds_alternative<Selector>(request.who);
        if (names_learners) add("members with learners");
    }

  private:
    void add_fault(const MachineFault& fault) {
        add(row_of(fault).label);
        if (std::holds_alternative<ApplyFails>(fault)) add("failing state machine");
        if (const auto* rot = std::get_if<DiskRots>(&fault)) {
            if (rot->area == DiskRots::Area::snapshot) add("stored snapshot");
            if (!rot->files.is_empty()) add("in some files");
        }
        const auto* fails = std::get_if<DiskFails>(&fault);
        if (fails != nullptr && !fails->files.is_empty()) {
            add("in some files");
            add("errors of some files");
        }
        const auto* crash = std::get_if<Crash>(&fault);
        if (crash == nullptr || !crash->at) return;
        if (crash->at->action == CrashAt::IoAction::rename) add("at a rename");
        if (crash->at->action == CrashAt::IoAction::stall) add("during a stall");
    }

    void add_fault(const LinkFault& fault, MessageKind kind) {
        using enum MessageKind;
        add(row_of(fault).label);
        add_kind_of_message(kind);
        if (kind == install_snapshot || kind == install_snapshot_reply) add("install_snapshot");
        if (kind == timeout_now) add("timeout_now");
        if (kind == read_index || kind == read_index_reply) add("read_index");
    }

    // The harness itself sends the requests of clients, and their replies.
    void add_kind_of_message(MessageKind kind) {
        if (kind != MessageKind::any && kind != MessageKind::request && kind != MessageKind::reply)
            add("kind of message");
    }

    // `messages timeout_now = 0` is a fair question for a Raft without transfers, so a count of
    // messages needs less than a fault for them.
    void add_check(std::string_view name, const Condition& condition) {
        const Condition::Test& test = condition.test;
        add(name);
        if (const auto* count = std::get_if<MessageCount>(&test)) add_kind_of_message(count->kind);
        if (std::holds_alternative<LogIs>(test)) add("log terms");
        if (std::holds_alternative<LogHas>(test)) add("log holds");
        if (std::holds_alternative<Committed>(test)) add("committed");
        if (std::holds_alternative<StoreHolds>(test) || std::holds_alternative<StoreLacks>(test))
            add("store");
    }
};

// Returns the nodes of a selector such as "n1 n3..n5"; nullopt if they depend on the run.
std::optional<NodeSet> literal_nodes(const Selector& who) {
    if (!who.except.empty()) return std::nullopt;
    NodeSet nodes;
    for (const SelectorItem& item : who.items) {
        if (item.pick != Pick::node && item.pick != Pick::range) return std::nullopt;
        const NodeId last = item.pick == Pick::range ? item.last : item.node;
        for (NodeId id = item.node; id <= last; ++id.value) nodes.insert(id);
    }
    return nodes;
}

// Follows the members from step to step, for as long as they are the same in every run. Once they
// depend on the run, only the runner's Administrator can refuse a change that the Raft doesn't
// allow.
class MemberFollower {
  public:
    explicit MemberFollower(const Setup& setup) : voters_(NodeSet::first(setup.nodes)) {}

    // Appends the rows that the step has because of the steps before it, such as "add after a wipe"
    // or "one voter". Some Rafts don't support those cases. Call it for each step in order.
    void add_rows(const Step& step, StepRows& rows) {
        if (const auto* on = fault_in<OnMachines>(step.action); on && is_permanent(on->fault))
            wiped_.push_back(on->who);
        // Go on only for a change of members. `snapshot` and the kinds after it change none.
        const auto* request = std::get_if<Administration>(&step.action);
        if (request != nullptr && request->kind == Kind::force_cluster) is_certain_ = false;
        if (request == nullptr || request->kind == Kind::transfer ||
            request->kind >= Kind::snapshot)
            return;
        for (const Selector& who : wiped_)
            if (*request == Administration{Kind::add, who})
                rows.push_back(&step_row("add after a wipe"));
        const std::optional<NodeSet> who = literal_nodes(request->who);
        const std::optional<NodeSet> learners =
            literal_nodes(request->learners.value_or(Selector{}));
        // A selector such as `leader` depends on the run, so from then on the voters are unknown.
        is_certain_ = is_certain_ && who && learners;
        if (is_certain_) change(request->kind, *who, *learners, rows);
        if (request->lasting) is_certain_ = false;  // it may fail
    }

  private:
    using Kind = Administration::Kind;

    // Applies a change of members to the known voters, and appends a row for each special case that
    // it causes: a voter becomes a learner, a removed server returns, or few voters remain.
    void change(Kind kind, NodeSet who, NodeSet learners, StepRows& rows) {
        // Only `members A learners B` has `learners`. For `add A as learner`, they are in `who`.
        const NodeSet new_learners = kind == Kind::add_learner ? who : learners;
        if (!(new_learners & voters_).is_empty()) rows.push_back(&step_row("demotion"));
        if (kind != Kind::remove && !(who & removed_).is_empty())
            rows.push_back(&step_row("second add"));
        if (kind == Kind::members) {
            removed_ = removed_ | (voters_ - who - learners);
            voters_ = who;
        } else if (kind == Kind::add || kind == Kind::promote) {
            voters_ = voters_ | who;
        } else {
            // This is `remove` or `add_learner`. Either way, these servers no longer vote.
            if (kind == Kind::remove) removed_ = removed_ | who;
            voters_ = voters_ - who;
        }
        if (voters_.size() == 1) rows.push_back(&step_row("one voter"));
        if (voters_.size() == 2) rows.push_back(&step_row("two voters"));
    }

    NodeSet voters_;
    NodeSet removed_;
    std::vector<Selector> wiped_;
    bool is_certain_ = true;
};

void add_needs_of_setup(const Scenario& scenario, std::vector<RowUse>& uses) {
    const auto add = [&](std::string_view name, Setting setting) {
        uses.push_back({&step_row(name), spot_of(scenario, setting), "", nullptr});
    };
    const Setup& setup = scenario.setup;
    if (setup.nodes == 1) add("one voter", Setting::nodes);
    if (setup.nodes == 2) add("two voters", Setting::nodes);
    if (setup.learners > 0) add("learners", Setting::learners);
    if (setup.spares > 0) add("spares", Setting::spares);
    if (!setup.logs.empty()) add("log", Setting::log);
    if (setup.liveness == LivenessScope::each_voter) add("each-voter", Setting::liveness);
    if (setup.liveness == LivenessScope::idle) add("idle", Setting::liveness);
    if (setup.liveness == LivenessScope::calm) add("calm", Setting::liveness);
}

constexpr bool has_step_row(const FaultRow& fault) {
    for (const StepRow& row : step_rows)
        if (row.name == fault.label) return true;
    return fault.verb.empty();  // no scenario can write the fault "other"
}
static_assert(std::ranges::all_of(fault_rows, has_step_row),
              "say in step_table.hpp what the new fault needs");

}  // namespace

const StepRow& step_row(std::string_view name) {
    for (const StepRow& row : step_rows)
        if (row.name == name) return row;
    check_failed("step_table.hpp lacks a row");
}

StepRows rows_of(const Action& action) {
    RowFinder finder;
    std::visit(finder, static_cast<const ActionVariant&>(action));
    return finder.rows;
}

StepRows rows_of(const ChaosAction& action) {
    RowFinder finder;
    std::visit(finder, action);
    return finder.rows;
}

std::vector<RowUse> needs_of_lines(const Scenario& scenario) {
    std::vector<RowUse> uses;
    MemberFollower members(scenario.setup);
    for (const Step& step : scenario.steps) {
        StepRows rows = rows_of(step.action);
        members.add_rows(step, rows);
        for (const StepRow* row : rows)
            if (row->need) uses.push_back({row, step.at, step.text, &step});
    }
    add_needs_of_setup(scenario, uses);
    return uses;
}

}  // namespace whitewater::scenarios
