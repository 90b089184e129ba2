// Which calls are served where, and how their ends become etcd's errors.
#include "tools/server/etcd_service.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"

namespace whitewater::server {

namespace {

std::string url_of(const Address& address, const std::optional<TlsFiles>& tls) {
    return (tls ? "https://" : "http://") + to_text(address);
}

}  // namespace

struct EtcdService::Request {
    KvMethod method{};
    kv::Transaction transaction;
    Respond respond;
    LocalTime deadline;
    bool is_deadline_of_client = false;

    void give_up(const Status& why) const {
        respond(is_deadline_of_client ? errors::deadline_exceeded : why, "");
    }
};

// The clients of etcd retry after `unavailable` and `internal`, but not after this code.
Status EtcdService::screen(std::string_view method) {
    if (method == status_path || method == member_list_path || method == alarm_path ||
        std::ranges::contains(kv_paths, method))
        return {};
    return {Code::unimplemented,
            "this server has only Range, Put, DeleteRange, Txn, Status, Alarm, and MemberList"};
}

void EtcdService::serve(const Call& call, const Respond& respond) {
    if (call.method == status_path) return respond({}, status());
    if (call.method == member_list_path) return respond({}, members());
    if (call.method == alarm_path) return serve_alarm(call, respond);
    const auto* const path = std::ranges::find(kv_paths, call.method);
    const auto method = static_cast<KvMethod>(path - kv_paths.begin());
    serve(method, call,
          [this, method, respond, began = steady_now()](const Status& status,
                                                        const std::string& response) {
              ++requests_[{method, status.code}];
              (method == KvMethod::range ? read_times_ : write_times_).add(steady_now() - began);
              respond(status, response);
          });
}

void EtcdService::serve(KvMethod method, const Call& call, const Respond& respond) {
    auto decoded = decode_request(method, call.request);
    if (const auto* const error = std::get_if<Status>(&decoded)) return respond(*error, "");
    auto& asked = std::get<KvRequest>(decoded);
    if (const Status status = admit(asked, call); status.code != Code::ok)
        return respond(status, "");
    const Duration timeout =
        std::min(call.timeout.value_or(config_.request_timeout), config_.request_timeout);
    const auto request =
        std::make_shared<Request>(Request{method, std::move(asked.transaction), respond,
                                          steady_now() + timeout, timeout == call.timeout});
    const kv::Store* const store = member_.store();
    const kv::Keyspace* const keys = store == nullptr ? nullptr : &store->keys();
    const bool writes = !kv::changed_by(request->transaction).empty();
    request->transaction.is_light = !writes;
    if (writes && looks_at_much(request->transaction, keys)) return forward_in_turn(request);
    if (!asked.may_be_stale || keys == nullptr) return forward(request);
    conclude(request, query(request->transaction, *keys), {});
}

void EtcdService::forward(const Shared& request, const EventLoop::Handler& ended) {
    const auto done = [this, request, ended](const kv::OperationResult& result) {
        using enum kv::OperationResult::Ending;
        ended();
        if (result.ending != answered)
            return request->give_up(result.ending == refused ? errors::no_leader
                                                             : errors::timed_out);
        const std::optional<kv::Answer> answer =
            kv::decode_answer(result.response.value.value_or(""));
        CHECK(answer.has_value(), "the leader's answer is malformed");
        conclude(request, *answer, {result.index});
    };
    gateway_.submit(request->transaction, request->deadline - steady_now(), done);
}

void EtcdService::forward_in_turn(const Shared& request) {
    heavy_.add([this, request](const EventLoop::Handler& ended) {
        if (steady_now() < request->deadline) return forward(request, ended);
        request->give_up(errors::too_many_requests);
        ended();
    });
}

// If a read turns out not to be light, this server repeats it once it has applied `index`. A server
// that has halted has no store, so it asks the leader again.
void EtcdService::conclude(const Shared& request, const kv::Answer& answer, raft::Index index) {
    const bool is_heavy = answer.failure == kv::Failure::large_answer ||
                          answer.failure == kv::Failure::costly_conditions;
    if (!is_heavy || !request->transaction.is_light) return respond(*request, answer);
    request->transaction.is_light = false;
    if (member_.store() == nullptr) return forward_in_turn(request);
    local_reads_.add({index, request->deadline, [this, request](const kv::Keyspace* keys) {
                          if (keys == nullptr) return request->give_up(errors::timed_out);
                          respond(*request, query(request->transaction, *keys));
                      }});
}

// The size of the store is that of this server's copy, so writes in progress can exceed the limit.
Status EtcdService::admit(const KvRequest& request, const Call& call) const {
    const kv::Store* const store = member_.store();
    if (is_closed_) return errors::stopped;
    if (call.request.size() > config_.max_request) return errors::too_large;
    if (call.needs_leader && member_.state().leader == nobody) return errors::no_leader;
    if (open() >= Gateway::max_open) return errors::too_many_requests;
    if (request.adds_data && store != nullptr &&
        store->keys().size() + call.request.size() > config_.max_store)
        return errors::no_space;
    return {};
}

void EtcdService::respond(const Request& request, const kv::Answer& answer) const {
    if (answer.failure != kv::Failure::none) return request.respond(status_of(answer), "");
    request.respond({}, encode_response(request.method, request.transaction, answer, header()));
}

etcd::Header EtcdService::header() const {
    etcd::Header result;
    result.set_cluster_id(config_.id());
    result.set_member_id(member_.id().value);
    result.set_raft_term(member_.state().term.value);
    if (const kv::Store* const store = member_.store())
        result.set_revision(store->keys().revision());
    return result;
}

// Health checks ask for the alarms. There never are any, because a full store takes puts again as
// soon as it has room.
void EtcdService::serve_alarm(const Call& call, const Respond& respond) const {
    etcd::AlarmRequest request;
    if (!request.ParseFromString(call.request) || request.action() > 2)
        return respond(errors::malformed, "");
    if (request.action() == 1)
        return respond({Code::unimplemented, "this server can't raise alarms"}, "");
    etcd::AlarmResponse response;
    *response.mutable_header() = header();
    respond({}, response.SerializeAsString());
}

// Clients compare the version with those of etcd, so it begins with that of the API.
std::string EtcdService::status() const {
    const kv::ServerState& state = member_.state();
    etcd::StatusResponse response;
    *response.mutable_header() = header();
    response.set_version(fmt::format("3.4.0{}{}", version_mark, WHITEWATER_VERSION));
    response.set_leader(state.leader.value);
    response.set_raft_term(state.term.value);
    response.set_raft_index(state.committed.value);
    response.set_raft_applied_index(state.applied.value);
    if (const kv::Store* const store = member_.store()) {
        response.set_db_size(static_cast<std::int64_t>(store->keys().size()));
        response.set_db_size_in_use(response.db_size());
    } else {
        response.add_errors(member_.halt_reason());
    }
    if (state.leader == nobody) response.add_errors(errors::no_leader.message);
    return response.SerializeAsString();
}

std::string EtcdService::members() const {
    etcd::MemberListResponse response;
    *response.mutable_header() = header();
    for (const NodeId id : config_.members()) {
        etcd::Member& member = *response.add_members();
        member.set_id(id.value);
        member.set_name(name_of(id));
        member.add_peer_urls(url_of(config_[id].peer, config_.peer_tls));
        member.add_client_urls(url_of(config_[id].client, config_.client_tls));
    }
    return response.SerializeAsString();
}

void EtcdService::report(Metrics& metrics) const {
    std::map<std::string, std::uint64_t> by_labels;
    for (const auto& [kind, count] : requests_) {
        const std::string path = path_of(kind.first);
        by_labels[fmt::format("method=\"{}\",code=\"{}\"", path.substr(path.rfind('/') + 1),
                              static_cast<int>(kind.second))] = count;
    }
    metrics.counter("requests_total", "Requests for keys, by gRPC's status code.", by_labels);
    metrics.gauge("requests_open", "Requests in progress.", open());
    metrics.histogram("read_seconds", "The time of Range.", read_times_);
    metrics.histogram("write_seconds", "The time of Put, DeleteRange, and Txn.", write_times_);
}

}  // namespace whitewater::server
