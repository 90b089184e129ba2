// Whole servers that have no Raft, and whose answers a test writes.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios {

// By default, n1 leads, and all servers answer at once from one map, which no crash touches.
struct ToyServer {
    struct Script {
        std::function<void(ToyServer&, const ww_event&)> request = &ToyServer::execute;
        std::function<void(ToyServer&, const ww_event&)> other{};
        std::function<void(const ToyServer&, ww_status&)> status{};
        std::uint32_t requests = 0;
    };
    static inline std::map<std::string, std::string> data;

    static ww_raft described() {
        ww_raft raft = declaring(WW_OWN_STATE | WW_HIDDEN_LOG | WW_SUPPORTS_FILES |
                                 WW_SUPPORTS_STREAMS | WW_SUPPORTS_MEMBERSHIP);
        raft.header_version = WW_HEADER_VERSION;
        raft.operations = "compact watch";
        raft.start = [](ww_harness* its, const ww_start* from) -> void* {
            return new ToyServer{its, from->id, from->incarnation};
        };
        raft.step = [](void* server, const ww_event* event) {
            const auto& act = event->kind == WW_REQUEST ? script().request : script().other;
            if (act) act(*static_cast<ToyServer*>(server), *event);
        };
        raft.status = [](void* instance, ww_status* out) {
            static const ww_member both[] = {{1, 1}, {2, 1}};
            const auto& server = *static_cast<ToyServer*>(instance);
            out->role = server.id == 1 ? WW_LEADER : WW_FOLLOWER;
            out->term = 1;
            out->members = both;
            out->member_count = 2;
            if (script().status) script().status(server, *out);
        };
        raft.crash = [](void* server) { delete static_cast<ToyServer*>(server); };
        return raft;
    }

    static RunResult run(const std::string& steps, Script given, RunOptions options = {}) {
        script() = std::move(given);
        data.clear();
        ww_raft raft = described();
        raft.requests = script().requests;
        GuestRaft guest(raft);
        options.raft.guest = &guest;
        options.raft.name = "toy";
        options.consensus = guest.factory();
        return play("nodes 2\n" + steps, options);
    }

    static std::string text(ww_bytes bytes) {
        return std::string(as_text(raft::guest::view_of(bytes)));
    }

    void execute(const ww_event& event) const {
        const ww_request& request = *event.request;
        const std::string key = text(request.key);
        const bool exists = data.contains(key);
        if (request.kind == WW_GET)
            return exists ? answer(event, WW_DONE, data[key]) : answer(event, WW_NO_MATCH);
        if (request.kind == WW_CAS && (!exists || data[key] != text(request.expected)))
            return answer(event, WW_NO_MATCH);
        if (request.kind != WW_APPEND) data.erase(key);
        if (request.kind != WW_DELETE) data[key] += text(request.value);
        answer(event, WW_DONE);
    }
    void answer(const ww_event& event, std::uint32_t outcome, const std::string& value = "") const {
        const ww_answer given{sizeof given, outcome, event.id, {value.data(), value.size()}, 0};
        harness->answer(harness, &given);
    }

    ww_harness* harness;
    std::uint32_t id;
    std::uint64_t incarnation;

  private:
    static Script& script() {
        static Script current;
        return current;
    }
};

}  // namespace whitewater::scenarios
