// Reads histories whose form we don't define: objects of JSON and rows of CSV, with any names.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/readers/log_builder.hpp"

namespace whitewater::linearizability {

// The conventions of one history: the user's names for its fields, and the form of its times.
struct HistoryConventions {
    const Renamings& renamings;
    std::optional<bool> has_dates{};  // false: they are numbers; nullopt: none was read yet
    bool keeps_spaces = false;        // true: those spaces of CSV cells that are no padding count
    bool has_spaces = false;          // true once a CSV cell has had such spaces
    bool has_map_values = false;      // true once an object of JSON has been written as a value
    bool has_two_answers = false;     // true once a read has had both a value and a result

    bool renames(std::string_view ours) const {
        return std::ranges::any_of(renamings,
                                   [ours](const auto& pair) { return pair.first == ours; });
    }
    // Returns what the user has said that the value means, such as "fail", or an empty string.
    std::string_view meaning_of(const Datum& value) const {
        for (const auto& [ours, theirs] : renamings)
            if (theirs == to_text(value) || is_same_word(theirs, text_of(value))) return ours;
        return {};
    }
};

// Turns each record into one event or, if it has a start, into the two events of an operation.
class RecordReader {
  public:
    RecordReader(LogBuilder& builder, HistoryConventions& dialect)
        : builder_(builder), dialect_(dialect), record_(dialect.renamings) {}

    // Adds the events of one record, or returns an error. A record with a start and an end needs a
    // builder that sorts by time. Otherwise, this sets Log::has_whole_operations and fails, and the
    // caller must read all files again.
    Result<void> take(const Datum& map);

    // Gives other texts for some cells of the next CSV rows. Each replaces the cell in its column,
    // but only if that is a key or a value.
    void replace_data(std::vector<Datum> cells) { replacements_ = std::move(cells); }

  private:
    const Datum* data_of(const Datum* cell) const;
    Datum list_in(const Datum& value) const;
    Result<void> take_event(LoggedEvent& event);
    Result<void> take_operation(LoggedEvent& call, const Datum& start);
    Result<void> take_outcome(LoggedEvent& end);
    Result<void> take_result(LoggedEvent& end);
    Result<void> take_time(const Datum* time, LoggedEvent& event);
    void take_argument(LoggedEvent& event);
    void take_error(const Datum& error, LoggedEvent& end);
    void take_stated_values(LoggedEvent& end);
    const Datum* take_returned_value();
    bool are_maps_envelopes() const;
    std::optional<LoggedEvent::Type> type_of(const Datum& word) const;
    Result<void> add(LoggedEvent& event);

    LogBuilder& builder_;
    HistoryConventions& dialect_;
    FieldFinder record_;
    std::vector<Datum> replacements_;
    bool has_client_ = false;  // true once a record has named its client
};

// Returns the field that names the operation, or nullptr.
inline const Datum* take_operation_name(FieldFinder& record) {
    return record.take({"op", "f", "operation"});
}

}  // namespace whitewater::linearizability
