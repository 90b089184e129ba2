// A client of the store: it finds the leader, sends requests, retries, and eventually gives up.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "kv/store/command.hpp"
#include "sim/base/fifo.hpp"
#include "sim/base/prng.hpp"
#include "sim/interface/process.hpp"

namespace whitewater::kv {

// How an operation ended, as far as its client knows.
struct OperationResult {
    enum class Ending : std::uint8_t {
        answered,
        refused,    // every attempt was refused, but a copy still in flight may take effect
        timed_out,  // the outcome is unknown
    };
    Ending ending{};
    Response response;        // answered; also not_done() if it was refused, and no copy can arrive
    std::uint64_t index = 0;  // answered: the log index at which the store was read or written
    std::uint64_t term = 0;   // answered: the term of that entry; 0 for a read without a log entry
    NodeId by;                // answered: the replica that answered

    bool is_answered() const { return ending == Ending::answered; }
};
// Returns the result in the words of the scenario language: "ok", a value, "none", "failed",
// "refused" or "timeout".
std::string describe(OperationKind kind, const OperationResult& result);

// One operation that a client should carry out.
struct Task {
    OperationId op;  // unique in the run; keys the operation's random draws
    Request request;
    NodeId via;  // ask only this replica and ignore redirects; nobody: find the leader
    std::function<void(const OperationResult&)> done;  // may submit more tasks; may be empty
    // An encoded transaction to send instead of `request`, whose kind must be get if it changes
    // nothing. The value of the response is then its encoded answer.
    std::string transaction{};
    std::optional<Duration> timeout{};  // instead of ClientSettings::timeout
    std::int64_t patience = 1;          // multiplies the timeout, and the time for each attempt
    std::optional<Duration> attempt{};  // instead of ClientSettings::attempt
    bool has_long_pauses = false;       // `patience` also lengthens the pause after a refusal
};

class ClientListener {
  public:
    virtual ~ClientListener() = default;
    virtual void on_invoke(NodeId client, const Task& task) = 0;
    virtual void on_result(NodeId client, const Task& task, const OperationResult& result) = 0;
};

class Connections;

struct ClientSettings {
    std::uint64_t seed = 1;
    NodeSet servers;
    Duration attempt = milliseconds(300);  // timeout of one request
    Duration timeout = seconds(5);         // of the operation, including retries and pauses
    bool uses_transactions = false;        // it converts requests to transactions, and answers back
    // Its operations are numbered from the next number on. If an earlier client had the same
    // address, this must be at least the last number of that one.
    std::uint64_t sequence = 0;
    NodeSet readers{};  // a read first goes to a random one of these; none: to the leader
    Connections* connections = nullptr;  // not null: the servers have no sessions
};

// Carries out one operation at a time and queues the others. All retries of an operation have the
// same sequence number, so that the store's session applies it at most once (§6.3).
class Client : public sim::Process {
  public:
    // `machine` and `listener` must outlive the client.
    Client(sim::Machine& machine, ClientListener& listener, ClientSettings settings);

    void start() override {}
    void receive(NodeId from, ByteView bytes) override;
    void timer_fired() override;
    void synced(std::uint8_t, sim::Ticket, sim::SyncResult) override {}

    void submit(Task&& task);
    // Tells the client whom it can ask after a membership change, as a directory would (§6.1).
    void use_servers(NodeSet servers) { settings_.servers = servers; }
    void use_readers(NodeSet readers) { settings_.readers = readers; }
    // Tells the client who leads now. If it waits for another server, it retries at once.
    void follow(NodeId leader);
    bool is_idle() const { return queue_.empty(); }
    // Drops the current operation and all queued ones. Their outcome stays unknown.
    void abandon_all();
    // Ends the current operation as its timeout would. REQUIRES: there is one.
    void give_up();

  private:
    void begin();
    void attempt();
    void send();
    bool must_not_repeat() const;
    NodeId choose_server() const;
    bool asks_any_reader() const;
    void handle_refusal(const Reply& reply);
    void handle_session(const Reply& reply);
    void pause();
    void finish(const OperationResult& result);
    Key key() const;

    sim::Machine& machine_;
    ClientListener& listener_;
    ClientSettings settings_;
    Fifo<Task> queue_;  // the front is the current operation
    std::uint64_t sequence_ = 0;
    std::uint32_t session_ = 0;
    std::uint32_t attempts_ = 0;  // of the current operation
    std::uint32_t refused_ = 0;   // refused attempts
    NodeId target_;               // of the latest attempt
    NodeId leader_;               // as far as the client knows; nobody: unknown
    bool is_pausing_ = false;     // between two attempts
    LocalTime give_up_at_;
    Bytes scratch_;
};

}  // namespace whitewater::kv
