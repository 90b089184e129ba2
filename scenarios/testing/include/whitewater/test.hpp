// Property tests of a Raft cluster, with GoogleTest and RapidCheck. Link whitewater::testing.
//
//     #include <whitewater/test.hpp>  // includes <gtest/gtest.h> and <rapidcheck.h>
//     using namespace whitewater::test;
//
//     TEST(MyRaft, KeepsAWriteAfterTheLeaderCrashes) {
//         simulate({.nodes = 3}, [](Cluster& cluster) {
//             cluster.client().put("x", "1").expect_ok();
//             cluster.crash(cluster.await_leader());
//             EXPECT_EQ(cluster.client().get("x").value, "1");
//         });
//     }
//
// Time is simulated. It passes only in the calls that wait: those of a Client, run_*, await_*,
// inject(), recover(), and some steps. Each call that acts is recorded as a step of a scenario, so
// a failure can be replayed and viewed without the test.
//
// There are two ways to assert. A failed expect_* or await_* is a step of that scenario, so you can
// keep it as a regression test. For anything else, use GoogleTest's macros, or RC_ASSERT.
//
// After a failure, the next call that acts ends the body with an exception. Don't catch that, and
// don't act in a destructor. GoogleTest hears of the failure only in the end, so HasFailure() stays
// false; use ASSERT_NO_FATAL_FAILURE. Call and assert only on the body's thread. If the Raft lacks
// what a call needs, the test is skipped.
//
// Structs grow only at their end.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>
#include <whitewater/detail/property_search.hpp>

namespace rc {
template <typename T>
class Gen;
}

namespace whitewater::test {

namespace detail {
class Case;
}

using Duration = std::chrono::microseconds;  // simulated time

enum class Node : int {};  // a server
inline constexpr Node n1{1}, n2{2}, n3{3}, n4{4}, n5{5}, n6{6}, n7{7};
std::string to_string(Node node);  // "n2", as steps write it

enum class Role { down, follower, candidate, leader, learner };

// A server's own view. While it is down, the numbers are those at its crash.
struct ServerStatus {
    Node id{};
    Role role{};
    std::uint64_t term = 0;
    std::uint64_t last_index = 0;     // of its log; the first entry has the index 1
    std::uint64_t durable_index = 0;  // the last entry that it has synced
    std::uint64_t commit_index = 0;   // this and the next may start from 0 again after a restart
    std::uint64_t applied_index = 0;
};

// A log also has entries that no client wrote, such as a new leader's no-op.
struct LogEntry {
    std::uint64_t term = 0;
    std::uint64_t hash = 0;  // of the log up to and including this entry
    bool operator==(const LogEntry&) const = default;
};

// One operation of a client on the key-value store, including its retries.
struct Operation {
    enum class Kind { get, put, remove, append, cas };
    enum class Outcome {
        unknown,  // it is still open, or has timed out; it may take effect at any time, or never
        ok,
        failed,   // a cas has found another value
        refused,  // by each server that was asked; only a duplicated request could take effect
    };

    int client = 0;
    Kind kind{};
    std::string key{};
    std::string argument{};                 // the value that it writes or appends
    std::optional<std::string> expected{};  // by a cas
    Outcome outcome{};
    std::optional<std::string> value{};  // returned by a get; nullopt: no such key, or not ok()
    Duration invoked{};
    std::optional<Duration> completed{};  // nullopt if the outcome is unknown
    bool is_added_by_whitewater = false;  // recover() writes and reads to see that all works

    bool ok() const { return outcome == Outcome::ok; }
    // Returns true if it was executed and answered (ok or failed) at most `limit` after its call.
    bool completed_within(Duration limit) const;
};

// The result of a Client's call.
struct Reply : Operation {
    // Fails the test unless ok() is true.
    void expect_ok(Caller caller = {}) const;
    // Fails the test unless this get is ok(), and has returned `wanted`; nullopt: no such key.
    void expect_value(const std::optional<std::string>& wanted, Caller caller = {}) const;

  private:
    friend class Client;
    detail::Case* case_ = nullptr;
    std::size_t step_ = 0;
};

// A handle to a simulated client. It finds the leader and retries, as a real client would. Each
// call waits until it has an answer, or gives up after 5 s. Partitions don't separate a client from
// any server. Keys and values must be UTF-8.
class Client {
  public:
    // Returns a handle that asks only this server. If that doesn't lead, it usually refuses.
    [[nodiscard]] Client via(Node server) const;

    Reply get(const std::string& key, Caller caller = {}) const;
    Reply put(const std::string& key, const std::string& value, Caller caller = {}) const;
    Reply append(const std::string& key, const std::string& value, Caller caller = {}) const;
    Reply remove(const std::string& key, Caller caller = {}) const;  // ok even if it is missing
    // Compare and swap: writes `value` if the key holds `expected`.
    Reply cas(const std::string& key, const std::string& expected, const std::string& value,
              Caller caller = {}) const;

  private:
    friend class Cluster;
    Client(detail::Case& in_case, int number) : case_(&in_case), number_(number) {}
    Reply call(const char* verb, const std::vector<std::string>& texts, Caller caller) const;

    detail::Case* case_;
    int number_;
    std::optional<Node> via_{};
};

// A fault of one server, which ends by itself.
struct Outage {
    enum class Kind { isolate, crash, kill, pause };  // unlike a crash, a kill loses no writes
    enum class Target { leader, follower };           // any server, if there is no such one
    Kind kind{};
    Target target{};
    Duration delay{};  // after the previous outage has begun
    Duration duration{};
};

// Generates up to 20 outages. Each begins at most 1 s after the previous one.
template <class Item = Outage>  // so that only its users pay for compiling it
rc::Gen<std::vector<Item>> outages(Duration max_duration);

struct OutageLimits {
    int max_down = 1;  // a further outage waits until one of these has ended
};

// Random operations of all clients, each 10 to 50 ms after the end of its previous one. The keys
// are x, y, z, k4, k5, and so on. Each write has a value of its own, such as "v2.17" for c2.
// An append adds ";" to that, so no appended value is part of another one.
struct Workload {
    int keys = 3;
    int gets = 1;  // these three are relative weights
    int puts = 1;
    int appends = 1;
};

// The state of the cluster now. No query takes time, or changes the run.
class ClusterView {
  public:
    Duration now() const;
    // Returns all servers, including learners, spares, and those that are down.
    std::vector<Node> nodes() const;
    // Returns the running server that leads the highest term, by its own belief. An isolated leader
    // may keep that belief for some time.
    std::optional<Node> leader(Caller caller = {}) const;
    Role role(Node node, Caller caller = {}) const;
    ServerStatus server(Node node, Caller caller = {}) const;
    std::vector<ServerStatus> servers(Caller caller = {}) const;
    // Returns nullopt if the log has no such entry, or a snapshot has replaced it.
    std::optional<LogEntry> entry(Node node, std::uint64_t index, Caller caller = {}) const;
    // Looks into a server's store, without a read. Returns nullopt if it lacks the key, or is down.
    std::optional<std::string> value(Node node, const std::string& key, Caller caller = {}) const;
    // Returns the operations of all clients, including open ones, in the order of their calls.
    std::vector<Operation> history() const;

  private:
    friend class Cluster;
    explicit ClusterView(detail::Case& in_case) : case_(&in_case) {}
    detail::Case* case_;
};

// It is called after each event, and must not act on the cluster.
using Predicate = std::function<bool(const ClusterView&)>;

// A running cluster. At first, no server leads. The cluster and its handles are valid until the
// body returns.
class Cluster : public ClusterView {
  public:
    explicit Cluster(detail::Case& in_case) : ClusterView(in_case) {}

    // Clients are numbered from 1 to Options::clients. Each runs one operation at a time.
    [[nodiscard]] Client client(int number = 1);
    void start_workload(const Workload& workload = {}, Caller caller = {});
    // Starts no further operation. Open ones go on.
    void stop_workload(Caller caller = {});

    void run_for(Duration duration, Caller caller = {});
    // This and the next three fail the test at their timeout. They return at once if their
    // condition holds already. The timeout of an await_* stretches for a Raft that needs longer
    // election timeouts, but no other duration does.
    void run_until(const std::string& description, const Predicate& predicate, Duration timeout,
                   Caller caller = {});
    // Returns leader(). Its followers may not know of it yet.
    Node await_leader(Duration timeout = std::chrono::seconds(5), Caller caller = {});
    Node await_leader_except(Node node, Duration timeout = std::chrono::seconds(5),
                             Caller caller = {});
    // Waits until all running members have one leader, the same term, and the same log, and have
    // applied it. That needs a healed network, and a pause between writes.
    void await_convergence(Duration timeout = std::chrono::seconds(5), Caller caller = {});

    // Cuts the power, so writes that weren't synced may be lost. The server must be up.
    void crash(Node node, Caller caller = {});
    // Starts a server from its disk. It must be down.
    void restart(Node node, Caller caller = {});
    // Cuts a server off from all others. Several can be isolated at once.
    void isolate(Node node, Caller caller = {});
    // Separates these servers from all others. It replaces an earlier partition, but no isolate().
    // A group of all servers, or of none, means heal().
    void partition(const std::vector<Node>& group, Caller caller = {});
    // Ends all network faults. It restarts no server.
    void heal(Caller caller = {});
    // Injects the outages in their order, and waits until all have ended.
    void inject(const std::vector<Outage>& plan, OutageLimits limits = {}, Caller caller = {});
    // Runs any other step of the scenario language, which `whitewater explain` describes:
    //
    //     cluster.step("pause " + to_string(leader) + " for 2s");
    //     cluster.step("c2 put x 1");  // doesn't wait; a busy client queues the operation
    //     cluster.step("await c2 idle within 10s");
    //
    // `repeat`, `restart ... with`, and `since 2.5s` work only in scenario files.
    void step(const std::string& line, Caller caller = {});

    // Fails the test if the predicate is false now, or after any event until the body returns.
    void always(const std::string& description, Predicate predicate, Caller caller = {});
    // Fails the test unless the predicate is true, now or after a later event, in some case. It
    // shows that the test reaches the state that it is about.
    void sometimes(const std::string& description, Predicate predicate, Caller caller = {});
    // Ends the run: stops the workload, ends all faults, and demands that the cluster recover. Only
    // queries may follow. Without this call, all that happens after the body, unseen by predicates.
    // With the setup `liveness off`, it only ends the run.
    void recover(Caller caller = {});
};

struct Options {
    int nodes = 3;
    int clients = 1;
    std::string setup{};  // other setup lines of a scenario, such as "raft check-quorum off"
    std::optional<std::uint64_t> seed{};  // runs only one case, with this seed
};

// Runs `body` on a new cluster for each of RapidCheck's cases, under all built-in checks. There are
// 100, unless RC_PARAMS sets max_success. Each has another seed, and `*generator` draws a value.
// The first failure is shrunk, saved as failure_of_SUITE.TEST, and reported once to GoogleTest. It
// is fatal if your assertion was. In a RapidCheck property, the calls after that do nothing.
//
// It tests the Raft that WHITEWATER_ADAPTER or WHITEWATER_RAFT names, or else that of
// whitewater.toml, or else Whitewater's own.
void simulate(const Options& options, const std::function<void(Cluster&)>& body,
              Caller caller = {});

std::ostream& operator<<(std::ostream& out, Node node);
std::ostream& operator<<(std::ostream& out, Role role);
std::ostream& operator<<(std::ostream& out, const ServerStatus& server);
std::ostream& operator<<(std::ostream& out, const LogEntry& entry);
std::ostream& operator<<(std::ostream& out, Operation::Outcome outcome);
std::ostream& operator<<(std::ostream& out, const Operation& operation);
std::ostream& operator<<(std::ostream& out, const Outage& outage);

}  // namespace whitewater::test

// The library itself is built without GoogleTest and RapidCheck, so that you can bring your own.
#ifndef WHITEWATER_WITHOUT_FRAMEWORKS
#include <whitewater/detail/frameworks.hpp>
#endif
