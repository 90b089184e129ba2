// Answers a test's questions about the cluster, or skips the test if the adapter doesn't tell.
#include <fmt/format.h>

#include "scenarios/testing/application/referee.hpp"
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/raft_under_test.hpp"

namespace whitewater::test {

namespace {

using detail::Objection;

void require_evidence(detail::Case& live, raft::EvidenceSet evidence, const char* what,
                      Caller caller) {
    if (!live.cluster().safety().findings().has(evidence))
        live.end_with(Objection::Kind::skip, fmt::format("its adapter doesn't report {}", what),
                      caller);
}

// A whole server may report its role without a term, which the checkers can't use.
void require_roles(detail::Case& live, Caller caller) {
    if (!live.cluster().settings().traits.hides_log)
        require_evidence(live, {raft::Evidence::roles}, "roles", caller);
}

NodeId existing_server(detail::Case& live, Node node, Caller caller) {
    const std::uint32_t count = live.recording().setup.machines();
    const NodeId id{static_cast<std::uint32_t>(node)};
    if (id.value < 1 || id.value > count)
        live.refuse(fmt::format("there is no {}: the nodes are n1..n{}", to_string(node), count),
                    caller);
    return id;
}

}  // namespace

Duration ClusterView::now() const {
    return Duration(case_->cluster().world().now().us);
}

std::vector<Node> ClusterView::nodes() const {
    std::vector<Node> all;
    for (const NodeId id : case_->cluster().servers()) all.push_back(detail::node_of(id));
    return all;
}

std::optional<Node> ClusterView::leader(Caller caller) const {
    require_roles(*case_, caller);
    return case_->cluster().leader(case_->cluster().servers()).transform(detail::node_of);
}

Role ClusterView::role(Node node, Caller caller) const {
    require_roles(*case_, caller);
    const kv::ServerView& view = case_->cluster().view(existing_server(*case_, node, caller));
    if (!view.is_up) return Role::down;
    if (view.role == raft::Role::leader) return Role::leader;
    if (view.role == raft::Role::follower) return Role::follower;
    return view.role == raft::Role::learner ? Role::learner : Role::candidate;
}

ServerStatus ClusterView::server(Node node, Caller caller) const {
    require_evidence(*case_, {raft::Evidence::log, raft::Evidence::disk}, "the log", caller);
    require_evidence(*case_, {raft::Evidence::commits}, "the commit index", caller);
    const kv::ServerView& view = case_->cluster().view(existing_server(*case_, node, caller));
    return {.id = node,
            .role = role(node, caller),
            .term = view.term.value,
            .last_index = view.last.value,
            .durable_index = view.durable.value,
            .commit_index = view.committed.value,
            .applied_index = view.applied.value};
}

std::vector<ServerStatus> ClusterView::servers(Caller caller) const {
    std::vector<ServerStatus> all;
    all.reserve(case_->cluster().servers().size());
    for (const NodeId id : case_->cluster().servers())
        all.push_back(server(detail::node_of(id), caller));
    return all;
}

std::optional<LogEntry> ClusterView::entry(Node node, std::uint64_t index, Caller caller) const {
    require_evidence(*case_, {raft::Evidence::log}, "the log", caller);
    return case_->observations().entry(existing_server(*case_, node, caller), index);
}

std::optional<std::string> ClusterView::value(Node node, const std::string& key,
                                              Caller caller) const {
    if (case_->cluster().settings().traits.has_own_state)
        case_->end_with(Objection::Kind::skip,
                        "value() can't look into its own state machine; ask a client instead",
                        caller);
    const kv::Store* store = case_->cluster().store(existing_server(*case_, node, caller));
    return store == nullptr ? std::nullopt : store->read(key);
}

const StateMachine* ClusterView::state_machine(Node node, Caller caller) const {
    if (!case_->recording().setup.application)
        case_->refuse("state() needs Options::state_machine", caller);
    const kv::Store* store = case_->cluster().store(existing_server(*case_, node, caller));
    // A store has no application after a restore that has failed.
    const kv::Application* application = store == nullptr ? nullptr : store->application();
    return application == nullptr ? nullptr : &detail::object_in(*application);
}

const void* ClusterView::started_server(Node node, Caller caller) const {
    if (!testing::raft_under_test().has_objects_of_test)
        case_->refuse(
            "server_object() needs an adapter without threads, which WHITEWATER_RAFT "
            "or WHITEWATER_ADAPTER names",
            caller);
    const NodeId id = existing_server(*case_, node, caller);
    const bool is_up = case_->cluster().store(id) != nullptr;
    return is_up ? case_->cluster().consensus(id).started_server() : nullptr;
}

std::vector<Operation> ClusterView::history() const {
    const std::size_t count = case_->cluster().operations().history().size();
    std::vector<Operation> all;
    all.reserve(count);
    for (std::size_t i = 0; i < count; ++i) all.push_back(detail::operation_at(i, *case_));
    return all;
}

}  // namespace whitewater::test
