// Follows each server through a run's events, and describes its state at each delivery.
#include "scenarios/campaign/runs/situations.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/store/command.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/host/text_lines.hpp"

namespace whitewater::campaign {

namespace {

// Packs small numbers into one, each as a digit with its own base.
class Digits {
  public:
    void add(std::uint32_t digit, std::uint32_t base) { number_ = number_ * base + digit; }
    // Adds how many of these conditions hold.
    void add_rank(std::initializer_list<bool> conditions) {
        add(static_cast<std::uint32_t>(std::ranges::count(conditions, true)),
            static_cast<std::uint32_t>(conditions.size() + 1));
    }
    SituationId number() const { return number_; }

  private:
    SituationId number_ = 0;
};

bool says_no(sim::Details message) {
    const std::optional<std::uint64_t> number = message.find(kv::TraceDetail::outcome);
    if (!number) return false;
    const auto outcome = static_cast<kv::MessageOutcome>(*number);
    return outcome == kv::MessageOutcome::refused || outcome == kv::MessageOutcome::rejected;
}

}  // namespace

SituationMeter::SituationMeter(const scenarios::Setup& setup, sim::Sink* next)
    : next_(next),
      first_members_(NodeSet::first(setup.nodes), NodeSet::first(setup.nodes + setup.learners)),
      transfer_time_(setup.raft.election.min) {}

void SituationMeter::on_record(const sim::Record& event, std::string_view text) {
    if (next_ != nullptr) next_->on_record(event, text);
    last_event_ = event;
    if (event.kind == sim::Kind::deliver && is_node(event.node) && is_node(event.peer))
        situations_.insert(situation_at(event));
    else if (has_kind(event, kv::TraceKind::requested))
        follow_transfer(event);
    else if (is_client(event.node) || is_client(event.peer))
        follow_client(event);
    else if (is_node(event.node))
        follow_server(event);
}

void SituationMeter::on_details(sim::Details details) {
    if (next_ != nullptr) next_->on_details(details);
    if (last_event_.kind == sim::Kind::send && says_no(details))
        rejections_.insert(last_event_.seq);
    if (!has_kind(last_event_, kv::TraceKind::configured)) return;
    servers_[last_event_.node.value].members = raft::Configuration(
        details.nodes(kv::TraceDetail::voters), details.nodes(kv::TraceDetail::learners),
        details.nodes(kv::TraceDetail::old_voters));
}

void SituationMeter::on_fact(const sim::Fact& fact) {
    if (next_ != nullptr) next_->on_fact(fact);
}

// Updates what the meter knows of a server from one of its events. In these events, `a` is an index
// of the log, and `b` is the number of a save.
void SituationMeter::follow_server(const sim::Record& event) {
    using enum kv::TraceKind;
    Server& server = servers_[event.node.value];
    const auto kind = static_cast<kv::TraceKind>(event.kind);
    // A restart forgets all else. on_details() replaces the members at the next `configured` event.
    if (kind == recovered) server = {.last = event.a, .members = first_members_};
    if (kind == recovered || kind == role_changed || kind == term_changed) server.term = event.term;
    if (kind == role_changed) {
        server.role = raft::Role{event.label};
        server.transfers_until = {};
    }
    if (kind == appended || kind == snapshot_loaded) server.last = event.a;
    if (kind == truncated) server.last = event.a - 1;  // `a` is the first removed index
    if (kind == committed || kind == snapshot_loaded) server.committed = event.a;
    if (kind == applied || kind == restored) server.applied = event.a;
    if (kind == persisting) server.begun_save = event.b;
    if (kind == persisted) server.ended_save = event.b;
}

// A read is open at a server from its arrival until that server replies, or its client gives up.
void SituationMeter::follow_client(const sim::Record& event) {
    const bool is_read = has_kind(event, kv::TraceKind::invoke) &&
                         kv::OperationKind{event.label} == kv::OperationKind::get;
    if (is_read) reads_.insert(event.op);
    if (has_kind(event, kv::TraceKind::result) && reads_.erase(event.op) > 0)
        for (Server& server : servers_) server.open_reads.erase(event.op);
    if (!is_node(event.node) || !reads_.contains(event.op)) return;
    if (event.kind == sim::Kind::deliver) servers_[event.node.value].open_reads.insert(event.op);
    if (event.kind == sim::Kind::send) servers_[event.node.value].open_reads.erase(event.op);
}

void SituationMeter::follow_transfer(const sim::Record& request) {
    if (kv::RequestKind{request.label} != kv::RequestKind::transfer) return;
    for (Server& server : servers_)
        if (server.role == raft::Role::leader)
            server.transfers_until = request.time + transfer_time_;
}

// Returns a number for the receiver's state and the message that it gets, with one digit for each
// property in the list of situations.hpp. Terms and indices count only by how they compare, so
// that the same situation has the same number in every run.
SituationId SituationMeter::situation_at(const sim::Record& delivery) const {
    constexpr std::uint32_t role_count = 5;  // the values of raft::Role
    const Server& receiver = servers_[delivery.node.value];
    const std::uint64_t index = delivery.a;  // the index of the log that the message names
    Digits digits;
    digits.add(static_cast<std::uint32_t>(receiver.role), role_count);
    digits.add(delivery.label, raft::message_kind_count);
    digits.add_rank({rejections_.contains(delivery.msg)});
    // add_rank() adds the number of true conditions: here 0 for an older term, 1 for the same, and
    // 2 for a newer one.
    digits.add_rank({delivery.term >= receiver.term, delivery.term > receiver.term});
    digits.add_rank({index >= receiver.committed, index >= receiver.last, index > receiver.last});
    for (const NodeId id : {delivery.node, delivery.peer})
        digits.add_rank(
            {receiver.members.members().contains(id), receiver.members.voters().contains(id)});
    digits.add_rank({receiver.members.is_joint()});
    digits.add_rank({receiver.begun_save > receiver.ended_save});
    digits.add_rank({receiver.committed > receiver.applied});
    digits.add_rank({!receiver.open_reads.empty()});
    digits.add_rank({delivery.time < receiver.transfers_until});
    return digits.number();
}

// Leaves in `situations` only those that no run with a lower RunId has reached, and notes this run
// as the first with each of them.
void SituationGrowth::add_run(const scenarios::RunId& run,
                              std::optional<std::set<SituationId>>& situations) {
    if (!situations) {
        ++unmeasured_;
        return;
    }
    measured_.push_back(run);
    std::erase_if(*situations, [&](SituationId situation) {
        const auto first = first_run_with_.find(situation);
        return first != first_run_with_.end() && first->second < run;
    });
    for (const SituationId situation : *situations) first_run_with_[situation] = run;
}

// REQUIRES: `runs` is at least 1, and at most the number of measured runs.
std::size_t SituationGrowth::reached_after(std::size_t runs) const {
    std::vector<scenarios::RunId> in_order = measured_;
    const auto last = in_order.begin() + static_cast<std::ptrdiff_t>(runs - 1);
    std::nth_element(in_order.begin(), last, in_order.end());
    std::size_t reached = 0;
    for (const auto& [situation, first_run] : first_run_with_)
        if (first_run <= *last) ++reached;
    return reached;
}

// Returns a line that compares the number of situations after all runs with that after fewer. It
// tells the user whether a longer search would still reach new ones.
std::string SituationGrowth::text() const {
    if (is_empty()) return "situations: unknown, because no run was made with --coverage";
    const std::size_t runs = measured_.size();
    const std::size_t reached = first_run_with_.size();
    std::string text = fmt::format("situations: {} after {}", reached, counted(runs, "run"));
    for (const std::size_t earlier : {runs / 2, runs / 4, runs / 8})
        if (earlier > 0) text += fmt::format(", {} after {}", reached_after(earlier), earlier);
    const std::size_t at_half_time = runs < 2 ? 0 : reached_after(runs / 2);
    if (at_half_time > 0)
        text += fmt::format("; the second half of the runs added {}%",
                            (reached - at_half_time) * 100 / at_half_time);
    if (unmeasured_ > 0)
        text += fmt::format("; that leaves out {} without --coverage", counted(unmeasured_, "run"));
    return text;
}

}  // namespace whitewater::campaign
