// A history: what clients asked the store, when, and what it answered.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kv/linearizability/history/probe_table.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/shared_texts.hpp"
#include "sim/base/time.hpp"

namespace whitewater::linearizability {

// The value of a key. std::nullopt means that the key is missing; messages call it "none".
using Value = std::optional<std::string>;
// A value whose text belongs to something else.
using ValueView = std::optional<std::string_view>;

enum class Kind : std::uint8_t {
    get,     // returns the value, or none
    put,     // stores `argument`
    remove,  // makes the key missing; succeeds even if it already is
    append,  // appends `argument`; on a missing key, stores it
    cas,     // stores `argument` if the key holds what was expected; fails otherwise
    call,    // hands `argument` to an application beside the store, and changes no value
};

// A request for one key. `argument` comes first because the checker reads it most.
struct Request {
    Kind kind = Kind::get;
    bool expects_none = false;  // cas: the key must be missing, so `expected` is empty
    std::string argument;       // put, append, cas: the text to write
    std::string key;
    std::string expected;  // cas: the value that the key must hold

    static Request get(std::string key);
    static Request put(std::string key, std::string value);
    static Request remove(std::string key);
    static Request append(std::string key, std::string suffix);
    static Request cas(std::string key, std::string expected, std::string value);
    static Request create(std::string key, std::string value);  // a cas that expects none
    // All calls share a key that is no UTF-8, so that no scenario can give it a value.
    static Request call(std::string command);

    friend bool operator==(const Request&, const Request&) = default;
};

// A request whose texts belong to something else. It takes half of the memory.
struct RequestView {
    Kind kind = Kind::get;
    bool expects_none = false;
    std::string_view argument;
    std::string_view key;
    std::string_view expected;

    RequestView() = default;
    // NOLINTNEXTLINE(google-explicit-constructor)
    RequestView(const Request& r)
        : kind(r.kind),
          expects_none(r.expects_none),
          argument(r.argument),
          key(r.key),
          expected(r.expected) {}

    // Returns true if a cas stores its argument when the key holds `value`.
    bool expects(const ValueView& value) const {
        return value ? !expects_none && *value == expected : expects_none;
    }
    Value expected_value() const { return expects_none ? Value() : Value(expected); }

    friend bool operator==(const RequestView&, const RequestView&) = default;
};

enum class Outcome : std::uint8_t {
    unknown,        // no answer: it may take effect at any time after its call, or never
    ok,             // it took effect; for a get, `value` is the answer
    failed,         // a cas that found something other than `expected` and doesn't say what
    failed_seeing,  // a cas that found `value` instead of `expected`
    not_done        // it certainly never took effect
};

// The client's knowledge of the result.
struct Response {
    Outcome outcome = Outcome::unknown;
    Value value;  // set only for an `ok` get or call, and for `failed_seeing`

    static Response done();  // for put, remove, append, and a cas that stored its argument
    static Response read(Value seen);  // for get
    static Response cas_failed();
    static Response cas_failed_seeing(Value seen);
    static Response not_done();

    friend bool operator==(const Response&, const Response&) = default;
};

// A response whose text belongs to something else.
struct ResponseView {
    Outcome outcome = Outcome::unknown;
    ValueView value;

    ResponseView() = default;
    // NOLINTNEXTLINE(google-explicit-constructor)
    ResponseView(const Response& response) : outcome(response.outcome), value(response.value) {}

    friend bool operator==(const ResponseView&, const ResponseView&) = default;
};

// The number of an event (a call or a return) in its history. Positions alone decide which event
// came first. Times are only displayed and may be equal.
using Position = std::uint32_t;
inline constexpr Position never_returned = std::numeric_limits<Position>::max();

// One operation of one client on one key.
struct Operation {
    OperationId id;
    NodeId client = nobody;
    std::uint32_t key_number = 0;  // keys are numbered from 0 in the order of their first use
    Position call_position = 0;
    Position return_position = never_returned;  // never_returned if the outcome is unknown
    ResponseView response;                      // its text belongs to the history
    RequestView request;                        // likewise
    Time call_time;                             // the times are only displayed
    Time return_time = Time::never();
    bool is_final = false;  // Whitewater has added it at the end of a run
};

// Returns the name of a client, such as "c2" for client(2).
std::string client_name(NodeId client);
// Describes an operation for messages, such as "c2's get of x" or "c1's put of \"5\" to x".
// Shortens long values.
std::string describe(const Operation& operation);
// Returns "none" or the string in quotes. A long string is shortened in the middle.
std::string describe(const ValueView& value);

// Records a history. Call invoke(), complete(), and abandon() in the order in which the events
// happened. A client may have any number of open operations.
class History {
  public:
    // The meaning of the `now` arguments: moments or, for files without times, line numbers.
    enum class Clock : std::uint8_t { moments, lines };

    // `initial` is the value of every key at first.
    explicit History(Value initial = {}, Clock clock = Clock::moments)
        : initial_(std::move(initial)), clock_(clock) {}

    // Reserves memory for `count` operations.
    void reserve(std::size_t count);

    // Records a call. Returns the operation's index in operations().
    //
    // REQUIRES: `id` is not 0 and is new in this history.
    std::size_t invoke(OperationId id, NodeId client, const RequestView& request, Time now = {});

    // Records an answer.
    //
    // REQUIRES: `id` is open, and the response suits the request: `failed` and `failed_seeing` are
    // only for cas, and `unknown` is never allowed.
    void complete(OperationId id, const ResponseView& response, Time now = {});

    // Records that the client gave up. The outcome remains unknown, even if an answer arrives
    // later. Operations that are still open are treated the same way.
    //
    // REQUIRES: `id` is open.
    void abandon(OperationId id, Time now = {});

    // Marks all later operations as those that Whitewater adds at the end of a run.
    void begin_final_operations() { are_final_ = true; }

    const Value& initial() const { return initial_; }

    // Formats a time for messages: "1.204s" or "line 73".
    std::string when(Time time) const;

    // Returns a time that when() shows as this text. Use it for all times of a history, or for
    // none. Such times are equal if their texts are, and no other has come between them.
    Time quote(std::string_view text);

    // Returns all operations in the order of their calls.
    const std::vector<Operation>& operations() const { return operations_; }
    std::size_t size() const { return operations_.size(); }

    // Returns how many different keys the operations use.
    std::size_t key_count() const { return first_use_.size(); }

    // Returns the index of `id` in operations(), or nullopt if it isn't there.
    std::optional<std::size_t> find(OperationId id) const {
        const std::uint32_t index = index_of(id);
        return index == nowhere ? std::nullopt : std::optional<std::size_t>(index);
    }
    // Does the same but returns `nowhere` instead of nullopt. It suits code that runs at every
    // event.
    static constexpr std::uint32_t nowhere = CompactProbeTable::absent;
    std::uint32_t index_of(OperationId id) const {
        const std::uint32_t index = recall(id);
        return index != nowhere ? index : index_near(id, size());
    }
    // Does the same, and is fastest if `guess` is off by only a few operations.
    std::uint32_t index_near(OperationId id, std::size_t guess) const;

    // Returns how many operations have neither completed nor been abandoned.
    std::size_t open_count() const {
        return static_cast<std::size_t>(std::ranges::count(open_, true));
    }

    // Returns how many operations were answered, without those that were `not_done`. Every
    // linearization contains them all.
    std::size_t answered_count() const { return answered_count_; }

  private:
    // A cache of recently called operations, indexed by the hash of their IDs. Most lookups are for
    // open operations, which are usually found here.
    struct Recent {
        OperationId id;
        std::uint32_t index = 0;
    };
    static constexpr std::size_t recent_count = 256;

    // Returns `nowhere` unless the index follows from the ID, or is in that cache.
    std::uint32_t recall(OperationId id) const {
        if (has_counted_ids_)
            return id.value - 1 < size() ? static_cast<std::uint32_t>(id.value - 1) : nowhere;
        const Recent& recent = recent_[mix(id.value) % recent_count];
        return recent.id == id && id.value != 0 ? recent.index : nowhere;
    }
    std::size_t open_index(OperationId id) const;
    std::uint32_t number_of(std::string_view key);

    Value initial_;
    Clock clock_;
    std::string quotes_;  // each ends with a zero byte, and its time is its offset
    std::vector<Operation> operations_;
    // The texts of the operations. Copies of a history share them.
    std::shared_ptr<SharedTexts> texts_ = std::make_shared<SharedTexts>();
    std::vector<bool> open_;       // by index in operations_
    bool has_counted_ids_ = true;  // the IDs are 1, 2, 3, and so on, so no search is necessary
    // Otherwise: ID -> index in operations_. Only a search that needs it brings it up to date.
    mutable CompactProbeTable index_of_;
    std::vector<Recent> recent_ = std::vector<Recent>(recent_count);
    ProbeTable keys_;                       // key -> its number
    std::vector<std::uint32_t> first_use_;  // by key number: index in operations_
    std::size_t answered_count_ = 0;
    Position next_position_ = 0;
    bool are_final_ = false;
};

}  // namespace whitewater::linearizability
