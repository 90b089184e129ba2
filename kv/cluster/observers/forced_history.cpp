// Splits a history where forced clusters begin, and compares each first state with the past.
#include "kv/cluster/observers/forced_history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.hpp"

namespace whitewater::kv {

namespace {

using linearizability::History;
using linearizability::Judgement;
using linearizability::Operation;
using linearizability::Position;

// One cluster's part of the history.
struct ClusterHistory {
    std::map<std::string_view, Operation> first_reads;  // by key; none for the first cluster
    std::vector<Operation> operations;
};

// The reader begins again if a crash interrupts the forced start, so its last answers count.
std::vector<ClusterHistory> split_into_clusters(const ForcedHistory& history) {
    std::vector<ClusterHistory> clusters(history.beginnings.size() + 1);
    std::size_t current = 0;
    for (std::size_t i = 0; i < history.whole.size(); ++i) {
        while (current + 1 < clusters.size() && history.beginnings[current].first_operation <= i)
            ++current;
        const Operation& operation = history.whole.operations()[i];
        if (current == 0 || operation.client != history.beginnings[current - 1].reader)
            clusters[current].operations.push_back(operation);
        else if (operation.response.outcome == Outcome::ok)
            clusters[current].first_reads[operation.request.key] = operation;
    }
    return clusters;
}

// Returns the history of one cluster, in which a put stands for each value that it began with.
History history_of_cluster(const ClusterHistory& cluster) {
    History history;
    for (const auto& [key, read] : cluster.first_reads) {
        if (!read.response.value) continue;
        const Request put = Request::put(std::string(key), std::string(*read.response.value));
        history.invoke(read.id, read.client, put, read.call_time);
        history.complete(read.id, Response::done(), read.return_time);
    }
    std::multimap<Position, const Operation*> events;  // at equal positions, calls come first
    for (const Operation& operation : cluster.operations)
        events.emplace(operation.call_position, &operation);
    for (const Operation& operation : cluster.operations)
        if (operation.response.outcome != Outcome::unknown)
            events.emplace(operation.return_position, &operation);
    for (const auto& [position, operation] : events) {
        if (history.find(operation->id))
            history.complete(operation->id, operation->response, operation->return_time);
        else
            history.invoke(operation->id, operation->client, operation->request,
                           operation->call_time);
    }
    return history;
}

// The first state of a forced cluster is one that the old cluster had at `kept_until`, or later. So
// its first reads must fit into the old history if they were called at that time.
ClusterHistory with_reads_of(const ClusterHistory& forced, ClusterHistory old, Time kept_until) {
    Position call = 0;
    for (const Operation& operation : old.operations)
        if (operation.response.outcome != Outcome::unknown && operation.return_time < kept_until)
            call = std::max(call, operation.return_position + 1);
    for (const auto& [key, read] : forced.first_reads)
        old.operations.emplace_back(read).call_position = call;
    return old;
}

// The deposed leader n1 has an append of "b" after "a" in its log, while the others commit "ac". If
// n1 survives and keeps that entry, x is "ab". That fits only if the lost answers are forgotten.
ClusterHistory without_answers_from(Time kept_until, ClusterHistory old) {
    for (Operation& operation : old.operations)
        if (operation.return_time >= kept_until && operation.response.outcome != Outcome::not_done)
            operation.response = {};
    return old;
}

// Tries the history with all its answers first, because that needs far less search.
linearizability::Verdict check_first_state(const ClusterHistory& forced, const ClusterHistory& old,
                                           Time kept_until,
                                           const linearizability::SearchBudget& budget) {
    linearizability::Verdict verdict =
        judge(history_of_cluster(with_reads_of(forced, old, kept_until)), budget);
    if (verdict.judgement == Judgement::ok) return verdict;
    const ClusterHistory kept = without_answers_from(kept_until, old);
    verdict = check(history_of_cluster(with_reads_of(forced, kept, kept_until)), budget);
    if (!verdict.violation) return verdict;
    linearizability::Violation& violation = *verdict.violation;
    const auto read = forced.first_reads.find(violation.key);
    if (read == forced.first_reads.end()) return verdict;
    violation.is_stale_read = false;
    violation.sentence = violation.headline = fmt::format(
        "quorum-loss recovery left {} as the value of {}, which follows neither from the writes "
        "that its survivor had to keep nor from later ones",
        linearizability::describe(read->second.response.value), printable(violation.key));
    return verdict;
}

linearizability::Verdict check_cluster(const ClusterHistory& cluster,
                                       const linearizability::SearchBudget& budget) {
    linearizability::Verdict verdict = check(history_of_cluster(cluster), budget);
    if (!verdict.violation) return verdict;
    const auto read = cluster.first_reads.find(verdict.violation->key);
    if (read == cluster.first_reads.end() || !read->second.response.value) return verdict;
    const std::string remark = fmt::format(" (quorum-loss recovery left {}, as if {} had put it)",
                                           linearizability::describe(read->second.response.value),
                                           name_of(read->second.client));
    verdict.violation->sentence += remark;
    verdict.violation->headline += remark;
    return verdict;
}

bool may_have_left(const Operation& write, const linearizability::ValueView& value) {
    const Outcome outcome = write.response.outcome;
    if (outcome != Outcome::ok && outcome != Outcome::unknown) return false;
    if (write.request.kind == OperationKind::remove) return !value;
    if (write.request.kind == OperationKind::append)
        return value && value->ends_with(write.request.argument);
    return value == write.request.argument;
}

// A write is certainly lost if it began after each write that may have left the value had ended.
std::uint64_t writes_missed_by(const Operation& read, const ClusterHistory& old) {
    Position last_origin = 0;
    std::vector<Position> calls;
    for (const Operation& write : old.operations) {
        if (write.key_number != read.key_number || write.request.kind == OperationKind::get)
            continue;
        if (may_have_left(write, read.response.value))
            last_origin = std::max(last_origin, write.return_position);
        if (write.response.outcome == Outcome::ok) calls.push_back(write.call_position);
    }
    std::erase_if(calls, [&](Position call) { return call < last_origin; });
    return calls.size();
}

}  // namespace

linearizability::Verdict check_clusters(const ForcedHistory& history,
                                        const linearizability::SearchBudget& budget) {
    if (history.beginnings.empty()) return check(history.whole, budget);
    const std::vector<ClusterHistory> clusters = split_into_clusters(history);
    std::vector<linearizability::Verdict> verdicts;
    for (std::size_t i = 0; i < clusters.size(); ++i) {
        if (i > 0 && history.checks_first_states)
            verdicts.push_back(check_first_state(clusters[i], clusters[i - 1],
                                                 history.beginnings[i - 1].kept_until, budget));
        verdicts.push_back(check_cluster(clusters[i], budget));
    }
    linearizability::Verdict total;
    total.judgement = Judgement::ok;
    for (const linearizability::Verdict& verdict : verdicts) {
        if (verdict.violation) return verdict;
        if (verdict.judgement == Judgement::undecided) total.judgement = Judgement::undecided;
        total.path = std::max(total.path, verdict.path);
        total.steps += verdict.steps;
    }
    return total;
}

std::uint64_t count_lost_writes(const ForcedHistory& history) {
    if (history.beginnings.empty()) return 0;
    const std::vector<ClusterHistory> clusters = split_into_clusters(history);
    std::uint64_t lost = 0;
    for (std::size_t i = 1; i < clusters.size(); ++i)
        for (const auto& [key, read] : clusters[i].first_reads)
            lost += writes_missed_by(read, clusters[i - 1]);
    return lost;
}

}  // namespace whitewater::kv
