// How the store executes commands, each one at most once.
#include "kv/store/store.hpp"

#include <algorithm>
#include <utility>

#include "kv/store/transaction.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::kv {

namespace {

// Sessions are in each snapshot, and there may be thousands. So they forget larger answers.
constexpr std::size_t max_kept_answer = 4'096;

std::uint64_t session_word(NodeId client, std::uint64_t sequence, const Store::Result& result) {
    std::uint64_t word = combine(client.value, sequence);
    word = combine(combine(word, result.index), result.term);
    word = combine(word, static_cast<std::uint64_t>(result.response.outcome));
    const linearizability::Value& value = result.response.value;
    return value.has_value() ? mix(hash_text(*value, word)) : mix(word);
}

}  // namespace

// Clients that are numbered without gaps need no search.
Store::Session& Store::session_of(NodeId client) {
    const std::size_t guess = client.value - 65;
    if (guess < sessions_.size() && sessions_[guess].client == client) return sessions_[guess];
    auto found = std::ranges::lower_bound(sessions_, client, {}, &Session::client);
    if (found == sessions_.end() || found->client != client) {
        found = sessions_.emplace(found);
        found->client = client;
    }
    return *found;
}

const Store::Result& Store::apply(const Command& command, std::uint64_t index, std::uint64_t term) {
    Session& session = session_of(command.client);
    if (session_expiry_ > 0 && !keep_alive(command, session, index)) return passing_;
    if (command.sequence < session.sequence) return passing_ = {Taken::outdated, {}, index, term};
    if (command.sequence == session.sequence) {
        session.result.taken = Taken::duplicate;
        return session.result;
    }
    session.sequence = command.sequence;
    session.result.taken = Taken::executed;
    session.result.index = index;
    session.result.term = term;
    execute(command, session.result);
    const linearizability::Value& answer = session.result.response.value;
    const bool is_kept = !command.is_transaction || !answer || answer->size() <= max_kept_answer;
    if (!is_kept) {
        passing_ = std::move(session.result);
        session.result = {Taken::executed, Response::read(encode(Answer{Failure::lost_answer})),
                          index, term};
    }
    update_hash(session);
    return is_kept ? session.result : passing_;
}

std::optional<Store::Result> Store::recall(NodeId client, std::uint64_t sequence,
                                           std::uint32_t session) const {
    const auto known = std::ranges::find(sessions_, client, &Session::client);
    if (session != 0 && (known == sessions_.end() || known->id != session))
        return Result{Taken::expired, {}};
    if (known == sessions_.end() || known->sequence < sequence) return std::nullopt;
    Result result = known->result;
    result.taken = known->sequence == sequence ? Taken::duplicate : Taken::outdated;
    return result;
}

void Store::expire_sessions(std::uint64_t index) {
    for (Session& each : sessions_) {
        if (index - each.used <= session_expiry_) continue;
        sessions_hash_ ^= each.word;
        const NodeId client = each.client;
        each = {};
        each.client = client;
    }
}

// Returns true if the command's session is open. Otherwise, passing_ is the result. A command can't
// both open a session and be executed, because it may be the retry of one in an expired session.
[[gnu::noinline]] bool Store::keep_alive(const Command& command, Session& session,
                                         std::uint64_t index) {
    expire_sessions(index);
    if (command.session != 0 && command.session != session.id) {
        passing_ = {Taken::expired, {}, index, 0};
        return false;
    }
    if (session.id == 0) session.id = static_cast<std::uint32_t>(index);
    session.used = index;
    update_hash(session);
    passing_ = {Taken::opened, {}, session.id, 0};
    return command.session != 0;
}

void Store::update_hash(Session& session) {
    std::uint64_t word = session_word(session.client, session.sequence, session.result);
    if (session.id != 0) word = mix(combine(combine(word, session.id), session.used));
    sessions_hash_ ^= session.word ^ word;
    session.word = word;
}

// Overwrites the response of `result`, which names the command's entry.
[[gnu::noinline]] void Store::execute(const Command& command, Result& result) {
    Response& response = result.response;
    response.outcome = Outcome::ok;
    response.value.reset();
    if (!command.is_transaction)
        change(command, result);
    else if (const std::optional<Transaction> transaction = decode_transaction(command.argument))
        response.value = encode(kv::execute(*transaction, keys_));
    else
        response.outcome = Outcome::not_done;
    keys_.end_revision();
}

// Executes a command for one key, or a call.
void Store::change(const Command& command, Result& result) {
    Response& response = result.response;
    switch (command.kind) {
        case OperationKind::get:
            response.value = read(command.key);
            break;
        case OperationKind::put:
            keys_.put(command.key, command.argument);
            break;
        case OperationKind::remove:
            keys_.remove(command.key);
            break;
        case OperationKind::append:
            keys_.put(command.key, read(command.key).value_or("").append(command.argument));
            break;
        case OperationKind::cas:
            if (auto value = read(command.key); value != command.expected)
                response = Response::cas_failed_seeing(std::move(value));
            else
                keys_.put(command.key, command.argument);
            break;
        case OperationKind::call: {
            const LoggedCall call{result.index, result.term, stamp_of(command), command.argument};
            response =
                application_ ? Response::read(application_->apply(call)) : Response::not_done();
            break;
        }
    }
}

// The pairs come first. The sessions must follow, or a server that loads the snapshot would execute
// a retry again (§6.3).
Bytes Store::snapshot() const {
    Bytes bytes;
    bytes.reserve(static_cast<std::size_t>(keys_.size()) + 64 * (sessions_.size() + 1));
    keys_.save(bytes);
    Writer to(bytes);
    if (application_) to.blob(as_bytes(application_->snapshot()));
    for (const Session& session : sessions_) {
        const Result& result = session.result;
        to.u32(session.client.value);
        for (const std::uint64_t word : {session.sequence, result.index, result.term}) to.u64(word);
        to.u8(std::to_underlying(result.response.outcome));
        to.u8(result.response.value ? 1 : 0);
        if (result.response.value) to.blob(as_bytes(*result.response.value));
        if (session_expiry_ == 0) continue;
        to.u32(session.id);
        to.u64(session.used);
    }
    return bytes;
}

std::optional<Store> Store::restore(ByteView snapshot, std::uint64_t session_expiry,
                                    std::unique_ptr<Application> application) {
    Store store(session_expiry, std::move(application));
    Reader from(snapshot);
    std::optional<Keyspace> keys = Keyspace::load(from);
    if (!keys) return std::nullopt;
    store.keys_ = std::move(*keys);
    if (store.application_) store.application_->restore(as_text(from.blob()));
    for (NodeId last = client(0); from.ok() && !from.at_end();) {
        Session& session = store.sessions_.emplace_back();
        session.client = {from.u32()};
        if (session.client <= std::exchange(last, session.client)) return std::nullopt;
        session.sequence = from.u64();
        session.result.index = from.u64();
        session.result.term = from.u64();
        session.result.response.outcome = static_cast<Outcome>(from.u8());
        if (from.u8() != 0) session.result.response.value = std::string(as_text(from.blob()));
        if (session_expiry > 0) {
            session.id = from.u32();
            session.used = from.u64();
        }
        if (session.sequence > 0 || session.id != 0) store.update_hash(session);
    }
    if (!from.ok()) return std::nullopt;
    return store;
}

std::map<std::string, std::string> Store::contents() const {
    std::map<std::string, std::string> pairs;
    for (const auto& [key, held] : keys_.pairs()) pairs.emplace(key, held.value);
    return pairs;
}

std::optional<std::string> Store::read(std::string_view key) const {
    const Keyspace::Held* const held = keys_.find(key);
    if (held == nullptr) return std::nullopt;
    return held->value;
}

Response Store::query(std::string_view transaction) const {
    const std::optional<Transaction> decoded = decode_transaction(transaction);
    if (!decoded || !changed_by(*decoded).empty()) return Response::not_done();
    return Response::read(encode(kv::query(*decoded, keys_)));
}

}  // namespace whitewater::kv
