// Property tests of a Raft cluster, and of your state machine on it, with GoogleTest and
// RapidCheck. Link whitewater::testing.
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
// A failed assert(), a segfault, or a hang fails only its test, with a failure folder. A copy of
// the process, which simulate() has forked, then goes on with the other tests. If the process had
// threads, which a copy lacks, the program starts again instead.
//
// Structs grow only at their end.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include <whitewater/detail/machine_factory.hpp>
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

// A simple specification of your service, for Options::model. It must give the same answers.
class ReferenceModel {
  public:
    virtual ~ReferenceModel() = default;
    virtual std::string apply(std::string_view command) = 0;
};

// Your replicated service, for Options::state_machine. Each start of a server gets a new object,
// and Whitewater makes further ones for these checks, which run for each call:
//
// - All objects give the same answer, and reach the same state.
// - That also holds for a new object, and for a used one, which restore() has just given the
//   latest snapshot. Their wall clocks show the years 2200 and 1970.
//
// So objects must share no state, use no random numbers, and take the time from current_entry().
// An exception, or a failed assertion of any kind, fails the test. The shrinker removes calls, so
// answer a command that makes no sense in the present state with an error, and don't assert.
//
// States are compared by digest() if you override it. Otherwise, they are compared by == if your
// class itself declares that, and by snapshot() if it doesn't. That misses whatever the snapshot
// lacks until a command reads it, so prefer `bool operator==(const MyClass&) const = default`.
class StateMachine : public ReferenceModel {
  public:
    // Executes a committed command, and returns its answer. A client's retries never get here.
    // Commands, answers, and snapshots may be any bytes.
    std::string apply(std::string_view command) override = 0;
    virtual std::string snapshot() const = 0;
    // Replaces the whole state.
    virtual void restore(std::string_view snapshot) = 0;
    // Returns equal bytes for equal states. Reports quote it, so prefer text.
    virtual std::string digest() const { return snapshot(); }

    // Lets a derived class default its ==. It takes no derived class, whose fields it would ignore.
    template <std::same_as<StateMachine> Base>
    friend constexpr bool operator==(const Base&, const Base&) {
        return true;
    }
};

// The log entry of a call.
struct AppliedEntry {
    std::uint64_t index = 0;  // it increases, but skips the entries that are no calls
    std::uint64_t term = 0;
    // The clock of the server that proposed the call, in microseconds. A run begins on 1 January
    // 2000. If the servers' clocks differ, the time can go backward.
    std::chrono::system_clock::time_point time{};
};
// Returns the entry whose command apply() is executing. Anywhere else, it throws.
AppliedEntry current_entry();

// Returns a function that makes a T from copies of these arguments.
template <class T, class... Argument>
auto make(Argument... arguments) {
    return [=] { return std::make_unique<T>(arguments...); };
}

// One operation of a client, including its retries. All but a call go to the key-value store.
struct Operation {
    enum class Kind { get, put, remove, append, cas, call };
    enum class Outcome {
        unknown,  // it is still open, or has timed out; it may take effect at any time, or never
        ok,       // for a call: it has an answer, whatever that says
        failed,   // a cas has found another value
        refused,  // by each server that was asked; only a duplicated request could take effect
    };

    int client = 0;
    Kind kind{};
    std::string key{};
    std::string argument{};                 // the value that it writes or appends, or its command
    std::optional<std::string> expected{};  // by a cas
    Outcome outcome{};
    std::optional<std::string> value{};  // of a get or a call; nullopt: no such key, or not ok()
    Duration invoked{};
    std::optional<Duration> completed{};  // nullopt if the outcome is unknown
    bool is_added_by_whitewater = false;  // recover() writes and reads to see that all works

    bool ok() const { return outcome == Outcome::ok; }
    // Returns true if it was executed and answered (ok or failed) at most `limit` after its call.
    bool completed_within(Duration limit) const;
};

// The result of a Client's operation.
struct Reply : Operation {
    // Fails the test unless ok() is true.
    void expect_ok(Caller caller = {}) const;
    // Fails the test unless this get or call is ok(), and has returned `wanted`; nullopt: no key.
    void expect_value(const std::optional<std::string>& wanted, Caller caller = {}) const;

  private:
    friend class PendingReply;
    detail::Case* case_ = nullptr;
    std::size_t step_ = 0;
};

// An operation that a client has begun, or queued behind its earlier ones.
class PendingReply {
  public:
    // Returns true if it has an answer, or if its client has given up.
    bool is_done() const;
    // Waits until is_done().
    Reply await(Caller caller = {}) const;

  private:
    friend class Client;
    explicit PendingReply(detail::Case& in_case);

    detail::Case* case_;
    std::size_t step_;
    std::uint64_t operation_;
};

// A handle to a simulated client. It finds the leader and retries, as a real client would. An
// operation waits until it has an answer, or gives up after Options::client_timeout. Partitions
// don't separate a client from any server. Keys and values must be UTF-8.
class Client {
  public:
    // Returns a handle that asks only this server. If that doesn't lead, it usually refuses.
    [[nodiscard]] Client via(Node server) const;

    // Sends a command to your StateMachine, which executes it at most once.
    Reply call(const std::string& command, Caller caller = {}) const;
    Reply get(const std::string& key, Caller caller = {}) const;
    Reply put(const std::string& key, const std::string& value, Caller caller = {}) const;
    Reply append(const std::string& key, const std::string& value, Caller caller = {}) const;
    Reply remove(const std::string& key, Caller caller = {}) const;  // ok even if it is missing
    // Compare and swap: writes `value` if the key holds `expected`.
    Reply cas(const std::string& key, const std::string& expected, const std::string& value,
              Caller caller = {}) const;

    // These return at once, so that several clients can work at the same time.
    PendingReply begin_call(const std::string& command, Caller caller = {}) const;
    PendingReply begin_get(const std::string& key, Caller caller = {}) const;
    PendingReply begin_put(const std::string& key, const std::string& value,
                           Caller caller = {}) const;
    PendingReply begin_append(const std::string& key, const std::string& value,
                              Caller caller = {}) const;
    PendingReply begin_remove(const std::string& key, Caller caller = {}) const;
    PendingReply begin_cas(const std::string& key, const std::string& expected,
                           const std::string& value, Caller caller = {}) const;

  private:
    friend class Cluster;
    Client(detail::Case& in_case, int number) : case_(&in_case), number_(number) {}
    using Texts = std::vector<std::string>;
    std::string step_for(const char* verb, const Texts& texts, Caller caller) const;
    PendingReply begin(const char* verb, const Texts& texts, Caller caller) const;
    Reply complete(const char* verb, const Texts& texts, Caller caller) const;

    detail::Case* case_;
    int number_;
    std::optional<Node> via_{};
};

// A fault of one server or of its links to the others, which ends by itself.
struct Outage {
    enum class Kind {
        isolate,
        crash,
        kill,  // unlike a crash, it loses no writes
        pause,
        // These three hit `percent` of the messages that the server sends.
        drop,
        delay,      // by `latency`
        duplicate,  // the copy is `latency` late
        cut_outgoing,
        cut_incoming,
    };
    enum class Target { leader, follower };  // any server, if there is no such one
    Kind kind{};
    Target target{};
    Duration delay{};  // after the previous outage has begun
    Duration duration{};
    int percent = 100;
    Duration latency = std::chrono::milliseconds(100);
};

// Generates up to 20 outages from `isolate` to `pause`. Each begins at most 1 s after the previous
// one.
template <class Item = Outage>  // so that only its users pay for compiling it
rc::Gen<std::vector<Item>> outages(Duration max_duration);
// Does the same for the kinds from `drop` on, with latencies of up to 500 ms.
template <class Item = Outage>
rc::Gen<std::vector<Item>> network_faults(Duration max_duration);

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

    // These two return null while the server is down. The pointer is valid until the next call that
    // acts, or until the predicate returns.

    // Returns the server's StateMachine, which may lag behind those of other servers.
    template <class T>
    const T* state(Node node, Caller caller = {}) const {
        return as<T>(state_machine(node, caller));
    }
    // Returns the server object of the sans-I/O adapter that WHITEWATER_RAFT or WHITEWATER_ADAPTER
    // names. T is your ww::Server, or in C, what your start() returns a pointer to.
    template <class T>
    const T* server_object(Node node, Caller caller = {}) const {
        const void* const started = started_server(node, caller);
        if constexpr (requires { T::behind(started); })
            return as<T>(T::behind(started));
        else
            return static_cast<const T*>(started);
    }

  private:
    friend class Cluster;
    explicit ClusterView(detail::Case& in_case) : case_(&in_case) {}
    const StateMachine* state_machine(Node node, Caller caller) const;
    const void* started_server(Node node, Caller caller) const;
    // Throws for a wrong type, which would otherwise look like a server that is always down.
    template <class T, class Base>
    static const T* as(const Base* object) {
        return object == nullptr ? nullptr : &dynamic_cast<const T&>(*object);
    }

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
    // Calls your StateMachine with these commands in the background, one after each `pause`. The
    // clients take turns, and a busy one queues its call.
    template <class = void>  // so that start_workload({}) means the function above
    void start_workload(const std::vector<std::string>& commands,
                        Duration pause = std::chrono::milliseconds(50), Caller caller = {}) {
        start_calls(commands, pause, caller);
    }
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
    // Injects the outages in their order, in the background.
    void start_outages(const std::vector<Outage>& plan, OutageLimits limits = {},
                       Caller caller = {});
    // Waits until all outages and all commands in the background have ended. So do recover(), and
    // the end of the body. Before that, they begin only while the test waits in run_*, inject(), or
    // for an operation, and not during await_leader(), await_convergence(), or step().
    void await_background(Caller caller = {});
    // Does the same as start_outages() and await_background().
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

  private:
    void start_calls(const std::vector<std::string>& commands, Duration pause, Caller caller);
};

struct Options {
    int nodes = 3;
    int clients = 1;
    std::string setup{};  // other setup lines of a scenario, such as "raft check-quorum off"
    std::optional<std::uint64_t> seed{};  // runs only one case, with this seed
    // Each server runs it beside the key-value store, as in `.state_machine = make<Bank>()`. The
    // test is skipped for an adapter that has a state machine of its own.
    // It fails if no case applies a call, or if there is no model, and start_workload()'s commands
    // never change the state.
    detail::MachineFactory state_machine{};
    std::function<std::unique_ptr<ReferenceModel>()> model{};  // optional, beside a state machine
    std::optional<Duration> client_timeout{};  // for one operation; the default is 5 s

    // The previous version of the state machine, as in `make<BankV1>()`. An object of the new one
    // that restores its snapshot must equal one that has applied the log, in its state and in its
    // next answer. That log leaves out the commands for which `is_new_command` returns true.
    detail::MachineFactory upgrade_from{};
    std::function<bool(std::string_view command)> is_new_command{};
    bool can_downgrade = false;  // true: demand the same of the old version and a new snapshot
    // Returns a readable form of a binary command, for reports.
    std::function<std::string(std::string_view command)> describe{};
    // True: the state machine sees the real wall clock, so the test can't tell if it depends on it.
    bool uses_real_clock = false;
};

// Runs `body` on a new cluster for each of RapidCheck's cases, under all built-in checks. There are
// 100, unless RC_PARAMS sets max_success. Each has another seed, and `*generator` draws a value.
// The first failure is shrunk, saved as failure_of_SUITE.TEST, and reported once to GoogleTest. It
// is fatal if your assertion was. In a RapidCheck property, the calls after that do nothing.
// GTEST_SKIP() discards one case, and skips the test only if it does so in all.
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
