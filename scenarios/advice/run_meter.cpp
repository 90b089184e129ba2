// Joins each event with its details, and passes it to the checks of the servers' behavior.
#include "scenarios/advice/run_meter.hpp"

#include <fmt/ranges.h>

#include <utility>
#include <variant>

#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios {

namespace {

// A valid design of a Raft, and the budgets that don't apply to it because they assume another.
struct RaftDesign {
    bool (*is_used)(const duties::Model&);
    const char* id;
    const char* reason;
    std::set<std::string_view> exempt_budgets;
};
const RaftDesign raft_designs[] = {
    // An append answers a fetch, so it comes only on demand, needs no reply, and may be dropped.
    {[](const duties::Model& run) { return run.has_seen_fetch(); },
     "not_checked.budgets_for_pushing",
     "this Raft's followers pull their entries",
     {"early_elections", "late_heartbeats", "untold_terms", "unanswered_appends", "refused_appends",
      "late_commits", "wrong_status"}},
    {[](const duties::Model& run) { return run.traits.limits_bytes; },
     "not_checked.budgets_for_windows",
     "this Raft has its own limit on the bytes in flight",
     {"late_entries", "slow_writes"}},
};

}  // namespace

// Feeds the events of a run to the model and its watchers. An event's details arrive after the
// event, so it holds each event back until its details or the next event come.
class RunMeter::Duties {
  public:
    Duties(const Setup& setup, std::set<Feature> lacking, raft::Traits traits)
        : model(setup, std::move(lacking), traits) {}

    void add(const sim::Record& event) {
        finish({});
        is_over_ = is_over_ || event.seq > most_events || event.seq < last_.seq;
        is_over_ = is_over_ || kv::is_request_to_force(event);  // the model knows only one cluster
        last_trigger_ = is_over_ ? duties::Trigger::nothing : duties::trigger_of(event);
        if (last_trigger_ != duties::Trigger::nothing) last_ = event;
    }

    // Passes the last event to the checks, now that its details are known. A second call does
    // nothing.
    void finish(sim::Details details) {
        if (last_trigger_ == duties::Trigger::nothing) return;
        const duties::Trigger what = std::exchange(last_trigger_, duties::Trigger::nothing);
        advance_to(last_.time);
        if (!is_node(last_.node)) return model.follow_others(last_, details);
        const duties::TrackedEvent event = model.read(what, last_, details);
        if (!event.is(duties::Trigger::other))
            for (const auto watch : duties::watchers) watch(model, event);
        model.follow(event);
    }

    void ask(NodeId id, LocalTime now, const raft::Input& input) {
        const auto* change = std::get_if<raft::ChangeMembers>(&input);
        const auto* transfer = std::get_if<raft::TransferLeadership>(&input);
        if (is_over_ || (change == nullptr && transfer == nullptr)) return;
        finish({});
        advance_to(std::max(model.now(), model[id].clock.true_time(now)));
        if (change != nullptr) duties::on_asked_to_change(model, model[id], *change);
        if (transfer != nullptr) duties::on_asked_to_transfer(model, model[id], transfer->to);
    }

    duties::Model model;

  private:
    // The model remembers each message, so it follows only the beginning of a very long run.
    // Nor does it follow the repetition of a failed run.
    static constexpr sim::Seq most_events = 200'000;

    void advance_to(Time now) {
        if (now <= model.now()) return;
        model.advance_to(now);
        if (now < next_look_) return;
        next_look_ = now + model.raft.heartbeat;
        for (const NodeId id : model.machines) duties::look_at_timers(model, model[id]);
    }

    sim::Record last_;
    duties::Trigger last_trigger_ = duties::Trigger::nothing;
    Time next_look_;
    bool is_over_ = false;
};

// A wrapper that shows requests for transfers and changes of members to the meter. The trace
// doesn't say when a request is repeated, or to which server. The audit's look-ahead has such
// servers, too, but its run fails, and the counts of a failed run are dropped.
class RunMeter::MeteredServer final : public kv::WrappedConsensus {
  public:
    MeteredServer(Duties& run_duties, NodeId id, std::unique_ptr<raft::Consensus> inner)
        : WrappedConsensus(std::move(inner)), duties_(run_duties), id_(id) {}

    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        duties_.ask(id_, now, input);
        WrappedConsensus::step(now, input, effects);
    }

  private:
    Duties& duties_;
    NodeId id_;
};

RunMeter::RunMeter(const Setup& setup, std::set<Feature> lacking, raft::Traits traits)
    : costs_(setup), duties_(std::make_unique<Duties>(setup, std::move(lacking), traits)) {}

RunMeter::~RunMeter() = default;

kv::ConsensusFactory RunMeter::watching(kv::ConsensusFactory factory) {
    return [this, create = std::move(factory)](const raft::Settings& settings) {
        return std::make_unique<MeteredServer>(*duties_, settings.self, create(settings));
    };
}

void RunMeter::on_record(const sim::Record& event, std::string_view text) {
    costs_.on_record(event, text);
    duties_->add(event);
}

void RunMeter::on_details(sim::Details details) {
    costs_.on_details(details);
    duties_->finish(details);
}

// Returns the counts of wasted work, and then those of the duties. A budget gets an empty count if
// the run can't be judged by it: the Raft doesn't report enough, or has a design that it doesn't
// fit.
BudgetCounts RunMeter::counts() const {
    const duties::Model& model = duties_->model;
    BudgetCounts measured;
    for (const Cost& cost : costs_.costs()) measured.push_back({cost});
    for (const Count& count : model.counts())
        measured.push_back(model.is_reported(raft::Evidence::roles) ? count : Count{});
    // Each budget counts entries or kinds of messages, and a whole server, such as etcd, shows
    // neither.
    if (!model.is_reported(raft::Evidence::log)) measured.assign(measured.size(), {});
    // The budgets assume that all servers have the same timeouts. Skip a run in which one differs.
    if (model.raft.has_own_election()) measured.assign(measured.size(), {});
    for (const RaftDesign& design : raft_designs) {
        if (!design.is_used(model)) continue;
        for (std::size_t i = 0; i < measured.size(); ++i)
            if (design.exempt_budgets.contains(all_budgets()[i].name)) measured[i] = {};
    }
    return measured;
}

std::vector<Exemption> RunMeter::exemptions() const {
    std::vector<Exemption> for_designs;
    for (const RaftDesign& design : raft_designs)
        if (design.is_used(duties_->model))
            for_designs.push_back(
                {design.id, fmt::format("the budgets {}", fmt::join(design.exempt_budgets, ", ")),
                 design.reason});
    return for_designs;
}

}  // namespace whitewater::scenarios
