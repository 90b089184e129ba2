// A client under test, with fake servers.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "kv/client/client.hpp"
#include "tests/kv/store/process_harness.hpp"

namespace whitewater::kv {

// The reaction of a fake server to a request.
enum class Reaction { ignore, answer, refuse };
struct Behavior {
    Reaction reaction = Reaction::ignore;
    NodeId leader{};  // refuse: the leader that it names
};

// Client c1 with the fake servers n1, n2 and n3. An attempt times out after 100 ms, an operation
// after 1 s.
class ClientTest : public ::testing::Test, public ClientListener {
  protected:
    struct Ended {
        Time at;
        OperationId op;
        OperationResult result;
    };
    struct Attempt {
        Time at;
        NodeId server;
        std::uint64_t sequence = 0;
        std::uint32_t attempt = 0;
        Request request;
    };

    ClientTest() {
        settings.servers = NodeSet::first(3);
        settings.attempt = milliseconds(100);
        settings.timeout = seconds(1);
        for (const NodeId server : settings.servers)
            processes.add_fake(server, [this, server](NodeId, ByteView bytes) {
                receive(server, decode_command(bytes).value());
            });
    }
    ~ClientTest() override = default;

    void boot() {
        processes.add(client(1), [this](sim::Machine& machine) {
            auto made = std::make_unique<Client>(machine, *this, settings);
            c1 = made.get();
            return made;
        });
    }
    void submit(std::uint64_t op, NodeId via = nobody) {
        c1->submit({OperationId{op}, Request::append("x", "v" + std::to_string(op)), via, {}});
    }
    // Sends a reply to the attempt from the server that received it.
    void reply(const Attempt& to, Behavior behavior) {
        Reply made;
        made.op = OperationId{std::stoull(to.request.argument.substr(1))};
        made.attempt = to.attempt;
        made.status =
            behavior.reaction == Reaction::answer ? ReplyStatus::done : ReplyStatus::refused;
        made.response = Response::done();
        made.index = 7;
        made.entry_term = 2;
        made.leader = behavior.leader;
        Bytes bytes;
        encode(made, bytes);
        processes.send(to.server, client(1), bytes);
    }
    std::vector<NodeId> servers_contacted() const {
        std::vector<NodeId> servers;
        for (const Attempt& a : attempts) servers.push_back(a.server);
        return servers;
    }

    ClientSettings settings;
    std::map<NodeId, Behavior> behaviors;
    std::vector<Attempt> attempts;
    std::vector<Ended> ended;
    std::vector<OperationId> invoked;
    Client* c1 = nullptr;
    ProcessHarness processes;

  private:
    void receive(NodeId server, const Command& command) {
        Request request;
        request.kind = command.kind;
        request.key = command.key;
        request.argument = command.argument;
        request.expected = command.expected;
        attempts.push_back({processes.time(), server, command.sequence, command.attempt, request});
        const Behavior behavior = behaviors[server];
        if (behavior.reaction != Reaction::ignore) reply(attempts.back(), behavior);
    }
    void on_invoke(NodeId, const Task& task) override { invoked.push_back(task.op); }
    void on_result(NodeId, const Task& task, const OperationResult& result) override {
        ended.push_back({processes.time(), task.op, result});
    }
};

}  // namespace whitewater::kv
