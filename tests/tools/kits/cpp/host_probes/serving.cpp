// A key-value service of one server with a state of its own, with or without threads.
#include <cstdlib>
#include <whitewater.hpp>

namespace host_probes {

class Serving : public ww::Server {
  public:
    Serving(ww::Host& host, const ww::Start& start)
        : host_(host), id_(start.id), term_(start.disk.term), keys_(start.disk.keys) {
        if (id_ == 1) tick_ = host.now() + start.election_timeout_min;
    }

    void on_tick() override {
        tick_ = {};
        role_ = ww::Role::candidate;
        host_.save({term_ + 1, id_});
        ++term_;
        role_ = ww::Role::leader;
        ww::Message greeting{2, ww::MessageKind::plain, "hello"};
        greeting.text = "my own field";
        host_.send(greeting);
    }

    void on_request(ww::RequestId id, const ww::Request& request) override {
        if (std::getenv("FORGETS_REQUESTS") != nullptr) return Server::on_request(id, request);
        if (role_ != ww::Role::leader) return host_.refuse(id);
        const auto found = keys_.find(request.key);
        const bool is_missing = found == keys_.end();
        if (request.kind == WW_GET)
            return host_.answer(
                id, is_missing ? ww::Response{WW_NO_MATCH} : ww::Response{WW_DONE, found->second});
        if (request.kind == WW_CAS && (is_missing || found->second != request.expected))
            return host_.answer(id, {WW_NO_MATCH});
        ww::Save save{term_, id_};
        save.keys[request.key] = keys_[request.key] = request.value;
        host_.save(save);
        host_.answer(id, {});
    }

    void on_operation(const std::string& name, std::uint64_t /*random*/) override {
        host_.observe({name, 1, keys_["x"]});
    }

    void on_propose(ww::RequestId /*id*/, const std::string& /*command*/) override {}
    ww::Status status() override { return {role_, term_, 0, 0, tick_}; }

  private:
    ww::Host& host_;
    ww::ServerId id_;
    ww::Term term_;
    std::map<std::string, std::string> keys_;
    ww::Role role_ = ww::Role::follower;
    ww::Time tick_{};
};

}  // namespace host_probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"serving", "1", WW_OWN_STATE | WW_SUPPORTS_MEMBERSHIP};
    raft.requests = WW_GET | WW_PUT | WW_CAS;
    raft.operations = "audit";
    return ww::describe<host_probes::Serving>(raft);
}
