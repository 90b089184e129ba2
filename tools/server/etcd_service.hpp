// Answers the calls of etcd's clients.
#pragma once

#include "tools/server/etcd/translation.hpp"
#include "tools/server/gateway.hpp"
#include "tools/server/heavy_requests.hpp"
#include "tools/server/local_reads.hpp"

namespace whitewater::server {

class EtcdService {
  public:
    // All four must outlive the service.
    EtcdService(EventLoop& loop, const Config& config, const Member& member, Gateway& gateway)
        : config_(config),
          member_(member),
          gateway_(gateway),
          local_reads_(loop, member),
          heavy_(loop) {}

    // Returns the error for a method that this service lacks, and ok for the others.
    static Status screen(std::string_view method);
    // REQUIRES: the method has passed screen().
    void serve(const Call& call, const Respond& respond);
    // From now on, refuses new requests for keys.
    void close() { is_closed_ = true; }
    std::size_t open() const { return gateway_.open() + local_reads_.open() + heavy_.waiting(); }
    void report(Metrics& metrics) const;

  private:
    struct Request;
    using Shared = std::shared_ptr<Request>;

    void serve(KvMethod method, const Call& call, const Respond& respond);
    Status admit(const KvRequest& request, const Call& call) const;
    void forward(const Shared& request, const EventLoop::Handler& ended = [] {});
    void forward_in_turn(const Shared& request);
    void conclude(const Shared& request, const kv::Answer& answer, raft::Index index);
    void respond(const Request& request, const kv::Answer& answer) const;
    void serve_alarm(const Call& call, const Respond& respond) const;
    std::string status() const;
    std::string members() const;
    etcd::Header header() const;

    const Config& config_;
    const Member& member_;
    Gateway& gateway_;
    LocalReads local_reads_;
    HeavyRequests heavy_;
    bool is_closed_ = false;
    std::map<std::pair<KvMethod, Code>, std::uint64_t> requests_;
    Histogram read_times_;
    Histogram write_times_;  // including all of Txn
};

}  // namespace whitewater::server
