// How the store executes commands, each one at most once.
#include "kv/store.hpp"

#include "sim/base/hash.hpp"

namespace whitewater::kv {

namespace {

// The hash of the state is the exclusive or of one word for each pair and each session. So the cost
// of a change does not depend on the size of the store.
std::uint64_t pair_word(std::uint64_t key_hash, std::string_view value) {
    return mix(hash_text(value, key_hash));
}

std::uint64_t session_word(NodeId client, std::uint64_t sequence, const Store::Result& result) {
    std::uint64_t word = combine(client.value, sequence);
    word = combine(combine(word, result.index), result.term);
    word = combine(word, static_cast<std::uint64_t>(result.response.outcome));
    const linearizability::Value& value = result.response.value;
    return value.has_value() ? mix(hash_text(*value, word)) : mix(word);
}

}  // namespace

Store::Session& Store::session_of(NodeId client) {
    const std::size_t slot = client.value - 65;
    if (slot >= session_by_client_.size()) session_by_client_.resize(slot + 1);
    return session_by_client_[slot];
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
    execute(command, session.result.response);
    update_hash(command.client, session);
    return session.result;
}

void Store::expire_sessions(std::uint64_t index) {
    for (Session& each : session_by_client_) {
        if (index - each.used <= session_expiry_) continue;
        hash_ ^= each.word;
        each = {};
    }
}

// Returns true if the command's session is open. Otherwise, passing_ is the result. A command can't
// both open a session and be executed, because it may be the retry of one in an expired session.
bool Store::keep_alive(const Command& command, Session& session, std::uint64_t index) {
    expire_sessions(index);
    if (command.session != 0 && command.session != session.id) {
        passing_ = {Taken::expired, {}, index, 0};
        return false;
    }
    if (session.id == 0) session.id = static_cast<std::uint32_t>(index);
    session.used = index;
    update_hash(command.client, session);
    passing_ = {Taken::opened, {}, session.id, 0};
    return command.session != 0;
}

void Store::update_hash(NodeId client, Session& session) {
    std::uint64_t word = session_word(client, session.sequence, session.result);
    if (session.id != 0) word = mix(combine(combine(word, session.id), session.used));
    hash_ ^= session.word ^ word;
    session.word = word;
}

// Overwrites `response`.
void Store::execute(const Command& command, Response& response) {
    const auto found = values_.find(command.key);
    const bool is_there = found != values_.end();
    response.outcome = Outcome::ok;
    response.value.reset();
    switch (command.kind) {
        case OperationKind::get:
            if (is_there) response.value = found->second.value;
            break;
        case OperationKind::put:
            set(found, command.key, command.argument);
            break;
        case OperationKind::remove:
            if (is_there) remove(found);
            break;
        case OperationKind::append:
            set(found, command.key,
                (is_there ? found->second.value : std::string()) + std::string(command.argument));
            break;
        case OperationKind::cas:
            if (is_there && found->second.value == command.expected)
                return set(found, command.key, command.argument);
            response.outcome = Outcome::failed_seeing;
            if (is_there) response.value = found->second.value;
            break;
    }
}

// `found` is the position of the key, or the end if the key is new.
void Store::set(Values::iterator found, std::string_view key, std::string_view value) {
    if (found == values_.end())
        found = values_.emplace(std::string(key), Held{{}, hash_text(key), 0}).first;
    Held& held = found->second;
    const std::uint64_t word = pair_word(held.key_hash, value);
    hash_ ^= held.word ^ word;
    held.value = value;
    held.word = word;
}

void Store::remove(Values::iterator found) {
    hash_ ^= found->second.word;
    values_.erase(found);
}

// The pairs come first. The sessions must follow, or a server that loads the snapshot would execute
// a retry again (§6.3).
Bytes Store::snapshot() const {
    Bytes bytes;
    Writer to(bytes);
    to.u64(values_.size());
    for (const auto& [key, held] : values_) {
        to.blob(as_bytes(key));
        to.blob(as_bytes(held.value));
    }
    for (const Session& session : session_by_client_) {
        const Result& result = session.result;
        for (const std::uint64_t word : {session.sequence, result.index, result.term}) to.u64(word);
        to.u8(static_cast<std::uint8_t>(result.response.outcome));
        to.u8(result.response.value ? 1 : 0);
        if (result.response.value) to.blob(as_bytes(*result.response.value));
        if (session_expiry_ == 0) continue;
        to.u32(session.id);
        to.u64(session.used);
    }
    return bytes;
}

std::optional<Store> Store::restore(ByteView snapshot, std::uint64_t session_expiry) {
    Store store(session_expiry);
    Reader from(snapshot);
    for (std::uint64_t left = from.u64(); left > 0 && from.ok(); --left) {
        const std::string_view key = as_text(from.blob());
        store.set(store.values_.end(), key, as_text(from.blob()));
    }
    for (std::uint32_t ordinal = 1; from.ok() && !from.at_end(); ++ordinal) {
        Session& session = store.session_by_client_.emplace_back();
        session.sequence = from.u64();
        session.result.index = from.u64();
        session.result.term = from.u64();
        session.result.response.outcome = static_cast<Outcome>(from.u8());
        if (from.u8() != 0) session.result.response.value = std::string(as_text(from.blob()));
        if (session_expiry > 0) {
            session.id = from.u32();
            session.used = from.u64();
        }
        if (session.sequence > 0 || session.id != 0) store.update_hash(client(ordinal), session);
    }
    if (!from.ok()) return std::nullopt;
    return store;
}

std::map<std::string, std::string> Store::contents() const {
    std::map<std::string, std::string> pairs;
    for (const auto& [key, held] : values_) pairs.emplace(key, held.value);
    return pairs;
}

std::optional<std::string> Store::read(std::string_view key) const {
    const auto found = values_.find(key);
    if (found == values_.end()) return std::nullopt;
    return found->second.value;
}

}  // namespace whitewater::kv
