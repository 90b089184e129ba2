// How a client finds the leader, and when it retries.
#include "kv/client/client.hpp"

#include <algorithm>
#include <utility>

#include "kv/client/connections.hpp"
#include "kv/store/transaction_requests.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"

namespace whitewater::kv {

namespace {

// The pause after a refusal that names no leader: about one round trip, randomized.
constexpr Duration pause_min = milliseconds(10);
constexpr Duration pause_max = milliseconds(30);
constexpr std::int64_t most_patience_in_pause = 8;

OperationResult without_answer(OperationResult::Ending ending) {
    return {ending, {}, 0, 0, nobody};
}

}  // namespace

std::string describe(OperationKind kind, const OperationResult& result) {
    if (result.ending == OperationResult::Ending::refused) return "refused";
    if (result.ending == OperationResult::Ending::timed_out) return "timeout";
    if (result.response.outcome != Outcome::ok) return "failed";
    if (kind != OperationKind::get && kind != OperationKind::call) return "ok";
    if (!result.response.value.has_value()) return "none";
    // A value can look like an outcome.
    const std::string& value = *result.response.value;
    for (const char* outcome : {"ok", "none", "failed", "refused", "timeout"})
        if (value == outcome) return '"' + value + '"';
    constexpr std::size_t longest = 1'000;  // a scenario's comment quotes the sentence
    return value.size() <= longest ? value : std::string(utf8_prefix(value, longest)) + "...";
}

Client::Client(sim::Machine& machine, ClientListener& listener, ClientSettings settings)
    : machine_(machine), listener_(listener), settings_(settings), sequence_(settings.sequence) {}

Key Client::key() const {
    return Key(settings_.seed)
        .with("client")
        .with(machine_.id().value)
        .with(queue_.front().op.value)
        .with(attempts_);
}

void Client::submit(Task&& task) {
    if (settings_.uses_transactions)
        if (const auto same = as_transaction(task.request)) task.transaction = encode(*same);
    queue_.push_back(std::move(task));
    if (queue_.size() == 1) begin();
}

void Client::follow(NodeId leader) {
    leader_ = leader;
    if (!queue_.empty() && queue_.front().via == nobody && (target_ != leader || is_pausing_))
        attempt();
}

void Client::abandon_all() {
    queue_.clear();
    machine_.set_timer(LocalTime::never());
}

void Client::begin() {
    ++sequence_;
    attempts_ = 0;
    refused_ = 0;
    const Task& task = queue_.front();
    give_up_at_ = machine_.now() + task.timeout.value_or(settings_.timeout) * task.patience;
    listener_.on_invoke(machine_.id(), queue_.front());
    attempt();
}

void Client::attempt() {
    ++attempts_;
    is_pausing_ = false;
    target_ = choose_server();
    send();
}

bool Client::must_not_repeat() const {
    return settings_.connections != nullptr && queue_.front().request.kind != OperationKind::get;
}

void Client::send() {
    const Task& task = queue_.front();
    Command command;
    command.op = task.op;
    command.client = machine_.id();
    command.sequence = sequence_;
    command.session = session_;
    command.attempt = attempts_;
    command.kind = task.request.kind;
    command.is_transaction = !task.transaction.empty();
    if (command.is_transaction) {
        if (command.kind != OperationKind::get) command.kind = OperationKind::put;
        command.argument = task.transaction;
    } else {
        command.key = task.request.key;
        command.argument = task.request.argument;
        command.expected = task.request.expected;
    }
    scratch_.clear();
    encode(command, scratch_);
    sim::MessageLabel label;
    label.kind = std::to_underlying(raft::MessageKind::request);
    label.term = task.op.value;
    label.index = attempts_;
    label.op = task.op;
    label.is_numbered = settings_.connections == nullptr;
    const Duration wait = task.attempt.value_or(settings_.attempt) * task.patience;
    machine_.set_timer(std::min(give_up_at_, machine_.now() + wait));
    machine_.send(target_, label, scratch_);
}

bool Client::asks_any_reader() const {
    return !settings_.readers.is_empty() && attempts_ == 1 &&
           queue_.front().request.kind == OperationKind::get;
}

// Returns the requested replica, a reader, or the last known leader. Otherwise, returns a random
// server other than the one that was just asked.
NodeId Client::choose_server() const {
    if (queue_.front().via != nobody) return queue_.front().via;
    if (leader_ != nobody && !asks_any_reader()) return leader_;
    NodeSet candidates = asks_any_reader() ? settings_.readers : settings_.servers;
    if (candidates.size() > 1) candidates.erase(target_);
    std::uint64_t skip = uniform(key().with("server"), 0, candidates.size() - 1);
    for (const NodeId server : candidates) {
        if (skip == 0) return server;
        --skip;
    }
    CHECK(false, "a client without servers");
    return nobody;
}

void Client::receive(NodeId from, ByteView bytes) {
    std::optional<Reply> reply = decode_reply(bytes);
    if (!reply.has_value() || queue_.empty() || reply->op != queue_.front().op) return;
    if (reply->status == ReplyStatus::refused || reply->status == ReplyStatus::busy)
        return handle_refusal(*reply);
    // When this attempt's time is up, a read is repeated, and a write ends. A server that fails at
    // once would otherwise get thousands of writes whose outcome stays unknown.
    if (reply->status == ReplyStatus::unknown) {
        if (must_not_repeat()) give_up_at_ = machine_.now();
        return;
    }
    if (!asks_any_reader()) leader_ = from;
    if (reply->status != ReplyStatus::done) return handle_session(*reply);
    OperationResult result{OperationResult::Ending::answered, std::move(reply->response),
                           reply->index, reply->entry_term, from};
    if (settings_.uses_transactions && !queue_.front().transaction.empty()) {
        const std::optional<Answer> answer = decode_answer(result.response.value.value_or(""));
        CHECK(answer.has_value(), "a transaction got a malformed answer");
        if (answer->failure != Failure::none) result.ending = OperationResult::Ending::timed_out;
        result.response = response_to(queue_.front().request, *answer);
    }
    finish(result);
}

void Client::handle_refusal(const Reply& reply) {
    if (reply.attempt != attempts_ || is_pausing_) return;
    ++refused_;
    if (queue_.front().via != nobody) return give_up();
    const bool is_redirect = reply.leader != nobody && reply.leader != target_;
    leader_ = is_redirect || reply.status == ReplyStatus::busy ? reply.leader : nobody;
    if (is_redirect) return attempt();
    pause();
}

// An operation must stay in one session, or it could be executed twice. So only the next one gets a
// new session (§6.3).
void Client::handle_session(const Reply& reply) {
    if (reply.status == ReplyStatus::expired) {
        session_ = 0;
        return finish(without_answer(OperationResult::Ending::timed_out));
    }
    if (session_ != 0) return;
    session_ = static_cast<std::uint32_t>(reply.index);
    attempt();
}

void Client::pause() {
    is_pausing_ = true;
    // Without a leader, the refusals of hasty clients would be most of a stalled run's events.
    const Task& task = queue_.front();
    const std::int64_t patience =
        task.has_long_pauses ? std::min(task.patience, most_patience_in_pause) : 1;
    const Duration rest = uniform(key().with("pause"), pause_min, pause_max) * patience;
    machine_.set_timer(std::min(give_up_at_, machine_.now() + rest));
}

void Client::timer_fired() {
    if (queue_.empty()) return;
    if (machine_.now() >= give_up_at_) return give_up();
    if (!is_pausing_ && must_not_repeat() &&
        !settings_.connections->withdraw(machine_.id(), sequence_, attempts_))
        return send();                   // which only asks for the reply
    if (!is_pausing_) leader_ = nobody;  // it did not answer in time, so try another server
    attempt();
}

void Client::give_up() {
    using enum OperationResult::Ending;
    const bool had_no_effect = refused_ == attempts_;
    OperationResult result = without_answer(had_no_effect ? refused : timed_out);
    if (had_no_effect && must_not_repeat()) result.response = Response::not_done();
    finish(result);
}

void Client::finish(const OperationResult& result) {
    const auto done = std::move(queue_.front().done);
    machine_.set_timer(LocalTime::never());
    if (result.ending != OperationResult::Ending::answered) leader_ = nobody;
    listener_.on_result(machine_.id(), queue_.front(), result);
    // `done` may submit or abandon operations, so first remove this one and start the next.
    queue_.pop_front();
    if (!queue_.empty()) begin();
    if (done) done(result);
}

}  // namespace whitewater::kv
