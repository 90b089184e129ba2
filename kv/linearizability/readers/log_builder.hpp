// Combines calls and ends into operations, for each format.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/probe_table.hpp"
#include "kv/linearizability/readers/other_fields.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// Most files number their operations in the order of the calls. As long as each ID is a greater
// number than the one before, a new ID needs no search, and a recent one is found near the end. The
// first other ID turns the list into a hash table.
class IdIndex {
  public:
    // Returns the index of the operation with this ID.
    std::optional<std::uint32_t> find(std::string_view id,
                                      const std::vector<Logged>& operations) const;

    // Adds the operation that comes next in `operations`.
    //
    // REQUIRES: find(id, operations) returns nullopt.
    void add(std::string_view id, const std::vector<Logged>& operations);

  private:
    struct Numbered {
        std::uint64_t number;
        std::uint32_t index;
    };

    std::vector<Numbered> list_;  // ascending; empty once there is a table
    ProbeTable table_;
};

// The highest process number that is taken from a file as it is.
inline constexpr std::uint32_t max_process = 1'000'000'000;

// Numbers the processes that have names, such as "client-a". A later line may use any small number
// for another process. So a name first gets a number above max_process, and renumber() gives it a
// small one at the end.
class ProcessNames {
  public:
    // Returns the number of the process with this name, and assigns one if the name is new.
    std::uint32_t number_of(std::string_view name);
    bool contains(std::string_view name) const { return numbers_.contains(name); }

    // Returns what the file calls the process.
    std::string name_of(std::uint32_t process) const;

    // Gives each named process of the log a free small number, which is 7 for "client-7" if
    // possible, and fills Log::process_names.
    void renumber(Log& log) const;

  private:
    std::map<std::string, std::uint32_t, std::less<>> numbers_;
    std::vector<std::string> names_;  // by number, from max_process + 1 on
};

// One event of a file. What it refers to must outlive the log, or belong to the log's store.
struct LoggedEvent {
    enum class Type : std::uint8_t { invoke, ok, fail, info, disturbance };

    Type type = Type::invoke;
    bool is_unanswered = false;  // true if it is `info` only because its record shows no answer
    bool has_key = false;
    bool has_value = false;
    bool is_mismatch = false;
    bool has_time = false;
    std::uint32_t process = 0;
    std::string_view id;  // if empty, the process has one open operation at a time
    std::string_view f;   // for a disturbance, what it was
    std::string_view key;
    Datum value;
    std::int64_t time = 0;  // in the file's unit
    int line = 0;
    int column = 0;                     // 0 means the whole line
    std::vector<Datum> other_fields{};  // names and values in turn
    std::string time_rest{};            // the digits that `time` lacks; see ExactTime
    std::string_view time_text{};       // for messages; empty if `time` says it all
    Datum::Kind key_kind = Datum::Kind::text;
    // The file's names for the fields of the key and the value; empty if they are the usual ones.
    std::string_view key_field{};
    std::string_view value_field{};
    std::vector<StatedValue> stated{};

    // Sets the key. A number keeps its spelling.
    void take_key(const Datum& datum, DataStore& store);
    // Sets the time, or returns false if this is no number and no date.
    bool take_time(const Datum& datum);
    std::pair<std::int64_t, std::string_view> when() const { return {time, time_rest}; }

    // Makes this a new event, which needs no new memory for its fields.
    void clear();
};
std::optional<LoggedEvent::Type> event_type(std::string_view name);

// Where the number of a process or the ID of an operation means the same.
enum class ProcessScope : std::uint8_t { all_files, one_file };

std::string too_many_operations_text();

class LogBuilder {
  public:
    // With EventOrder::times, the events are collected until finish() sorts them.
    LogBuilder(Format format, const std::string& file, EventOrder order,
               ProcessScope scope = ProcessScope::all_files)
        : scope_(scope) {
        log_.format = format;
        log_.file = file;
        log_.order = order;
    }

    Log& log() { return log_; }
    std::size_t calls() const { return calls_; }

    // Call this before the events of each file, if there are several.
    void begin_file(const NamedText& file);
    // Returns how many lines the files before the current one have.
    int lines_before() const { return log_.parts.empty() ? 0 : log_.parts.back().lines_before; }

    // Returns a number for a process that is a name or a number of up to 64 bits, or else nullopt.
    std::optional<std::uint32_t> number_of_process(const Datum& process);
    bool has_process_named(std::string_view name) const { return processes_.contains(name); }

    void ignore(const Ignored& ignored, int line) { log_.ignore(ignored, line); }

    // Leaves out the event with this error, because the file ends within it. Never fails.
    Result<void> cut_off(const Diagnostic& error);
    // Returns the error for a log without operations.
    Diagnostic why_empty() const;

    // Returns false if an event came after one with a later time.
    bool is_in_order_of_times() const { return !early_; }

    // Adds an event. Returns an error if it contradicts earlier ones.
    Result<void> add(const LoggedEvent& event);

    // Returns an error if the event without a time has a smaller index than the one before it.
    Result<void> check_index(const Datum& index);

    // Call this after the last event. Returns an error if the events have to be sorted but cannot
    // be, or if they contradict each other in the order of their times.
    Result<void> finish();

    Diagnostic wrong(int line, std::string message) const {
        return log_.error_in(line, 0, std::move(message));
    }
    // `part` is a Datum or a LoggedEvent.
    Diagnostic wrong(const auto& part, std::string message) const {
        return log_.error_in(part.line, part.column, std::move(message));
    }

  private:
    // An event whose time is earlier than that of a line before it.
    struct Early {
        int line;
        int line_before;
    };

    void note_time(const LoggedEvent& event);
    Result<void> place(const LoggedEvent& event);
    Result<void> call(const LoggedEvent& event);
    Result<void> end(const LoggedEvent& event, Ending ending);
    std::optional<std::uint32_t> called_operation(const LoggedEvent& event) const;
    std::string handle_of(const LoggedEvent& event) const;
    void note_contradictions(const LoggedEvent& end, const Logged& operation);
    void take_flag_of_read(const StatedValue& flag, Logged& read);
    void take_stated_values(const LoggedEvent& end, Logged& operation);
    void note_other_fields(const LoggedEvent& event, const Logged& operation);
    Result<void> place_by_time();
    Result<void> place_simultaneous(std::vector<const LoggedEvent*> events);
    void let_simultaneous_overlap();
    std::int64_t microseconds(const LoggedEvent& event) const;
    std::string_view time_text(const LoggedEvent& event) const;

    Log log_;
    ProcessScope scope_;
    ProcessNames processes_;
    OtherFields other_fields_;
    std::optional<Diagnostic> cut_off_;
    std::size_t calls_ = 0;
    int lines_until_next_file_ = 0;
    // By process: its open operation without an ID.
    std::map<std::uint32_t, std::optional<std::uint32_t>> open_;
    IdIndex by_id_;
    std::vector<LoggedEvent> collected_;
    std::vector<const LoggedEvent*> placed_;  // by event number, if the events were sorted
    ExactTime latest_time_;
    int latest_line_ = 0;  // 0 if there was no time yet
    std::optional<Early> early_;
    std::optional<int> line_without_time_;
    std::int64_t last_index_ = -1;
};

// Returns a whole number of 64 bits. It may be in quotes, as JSON for JavaScript has it.
std::optional<std::int64_t> time_in(const Datum& datum);

// Returns the number of a process, or nullopt if `datum` is not a whole number from 0 on.
std::optional<std::uint32_t> process_of(const Datum& datum);

}  // namespace whitewater::linearizability
