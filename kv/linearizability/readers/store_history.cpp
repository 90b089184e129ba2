// Interprets the operations of a log as those of a store.
#include "kv/linearizability/readers/store_history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "kv/linearizability/readers/formats.hpp"

namespace whitewater::linearizability {
namespace {

std::optional<Kind> kind_named(std::string_view f) {
    if (f == "get" || f == "read" || f == "r") return Kind::get;
    if (is_put(f)) return Kind::put;
    if (is_remove(f)) return Kind::remove;
    if (f == "append") return Kind::append;
    if (f == "cas") return Kind::cas;
    return std::nullopt;
}

struct StoreModelRow {
    std::string_view name;
    bool has_remove, has_append, has_cas;  // all have get and put
    std::string_view operations;           // in words
};

// The rows have the order of StoreModel.
constexpr StoreModelRow store_models[] = {
    {"kv", true, true, true, "get, put, remove, append, and cas"},
    {"register", false, false, false, "read and write"},
    {"cas-register", false, false, true, "read, write, and cas"},
    {"append", false, true, false, "get, put, and append"},
};

bool allows(const StoreModelRow& model, Kind kind) {
    if (kind == Kind::remove) return model.has_remove;
    return kind == Kind::append ? model.has_append : kind != Kind::cas || model.has_cas;
}

void add_texts(const Datum& datum, std::set<std::string_view>& texts) {
    if (datum.kind == Datum::Kind::text) texts.insert(datum.text);
    for (const Datum& item : datum.items) add_texts(item, texts);
}

// Returns true if every value is [key value], as Jepsen's `independent` writes it.
bool has_keys_in_values(const Log& log, StoreModel model) {
    return is_of_jepsen(log) && model == StoreModel::kv;
}

class Translation {
  public:
    Translation(const Log& log, StoreModel model, const std::optional<Value>& given)
        : log_(log), model_(model), has_keys_in_values_(has_keys_in_values(log, model)) {
        Value initial;
        if (log.format == Format::porcupine) initial = "";
        if (log.initial) initial = value_of(*log.initial);
        if (given) initial = *given;
        history_ =
            History(initial, log.has_times ? History::Clock::moments : History::Clock::lines);
        history_.reserve(log.operations.size());
    }

    Result<History> run() {
        constexpr std::uint32_t none = std::numeric_limits<std::uint32_t>::max();
        std::vector<std::uint32_t> ended(log_.events, none);  // by event: the operation that ended
        for (std::uint32_t i = 0; i < log_.operations.size(); ++i)
            if (log_.operations[i].ending) ended[log_.operations[i].ended] = i;
        std::uint32_t next = 0;  // the next operation to call; they are in the order of their calls
        for (std::uint32_t event = 0; event < log_.events && !error_; ++event) {
            if (next < log_.operations.size() && log_.operations[next].called == event) {
                call(OperationId{next + std::uint64_t{1}}, log_.operations[next]);
                ++next;
            } else if (ended[event] != none) {
                end(OperationId{ended[event] + std::uint64_t{1}}, log_.operations[ended[event]]);
            }
        }
        if (error_) return *error_;
        return std::move(history_);
    }

  private:
    // The number 1.0 equals 1, unless the log also has the text "1.0".
    std::string text_for(const Datum& datum) {
        std::string text = text_of(datum);
        if (datum.kind != Datum::Kind::name || text == datum.text) return text;
        if (!texts_) {
            texts_.emplace();
            for (const Logged& logged : log_.operations) {
                add_texts(logged.argument, *texts_);
                add_texts(logged.result, *texts_);
            }
        }
        return texts_->contains(datum.text) ? std::string(datum.text) : text;
    }
    // Does the same, but copies no text. Other values are written to `memory`.
    std::string_view text_for(const Datum& datum, std::string& memory) {
        if (datum.kind == Datum::Kind::text) return datum.text;
        return memory = text_for(datum);
    }
    Value value_of(const Datum& datum) { return datum.is_nil() ? Value() : text_for(datum); }

    void fail_in_call(const Logged& logged, std::string message) {
        error_ = log_.error_in(logged.call_line, logged.call_column, std::move(message));
    }
    void fail_in_end(const Logged& logged, std::string message) {
        error_ = log_.error_in(logged.end_line, logged.end_column, std::move(message));
    }

    // Returns true if the format names a key for each operation.
    bool must_name_key() const {
        if (log_.format == Format::porcupine) return true;
        const bool has_keys = model_ == StoreModel::kv || model_ == StoreModel::append;
        return log_.format == Format::json_lines && has_keys;
    }

    // Returns the moment of an event or, if the log has no times, its line.
    Time moment(std::int64_t time, int line, std::string_view text) {
        if (!log_.has_times || !log_.quotes_times) return Time{log_.has_times ? time : line};
        return text.empty() ? history_.quote(to_text(Time{time})) : history_.quote(text);
    }

    void call(OperationId id, const Logged& logged) {
        const auto kind = kind_named(logged.f);
        const StoreModelRow& model = store_models[std::to_underlying(model_)];
        if (!kind || !allows(model, *kind))
            return fail_in_call(logged, fmt::format("the model has no operation '{0}'; it has {1}. "
                                                    "Give other names as in --field put={0}",
                                                    logged.f, model.operations));
        if (must_name_key() && !logged.has_key)
            return fail_in_call(logged, fmt::format("this {} has no key; name its field with "
                                                    "--field key=NAME, or add --model cas-register",
                                                    logged.f));
        RequestView request;
        request.kind = *kind;
        request.key = logged.key;
        const Datum* argument = &logged.argument;
        if (has_keys_in_values_ && !logged.has_key) {
            if (!argument->is_list_of(2))
                return fail_in_call(logged, "with the model kv, a value should be [key value]");
            request.key = key_ = text_of(argument->items[0]);
            argument = &argument->items[1];
        }
        if (!has_keys_in_values_ && !logged.has_key) request.key = "the register";
        if (*kind == Kind::cas) {
            if (!argument->is_list_of(2)) return fail_in_call(logged, "a cas needs [expected new]");
            const Datum& expected = argument->items[0];
            request.expects_none = expected.is_nil();
            if (!expected.is_nil()) request.expected = text_for(expected, expected_);
            argument = &argument->items[1];
        }
        const bool writes = *kind == Kind::put || *kind == Kind::append || *kind == Kind::cas;
        if (writes && argument->is_nil())
            return fail_in_call(logged, fmt::format("this {} has no value", logged.f));
        if (writes) request.argument = text_for(*argument, value_);
        history_.invoke(id, client(logged.process), request,
                        moment(logged.call_time, logged.call_line, logged.call_time_text));
    }

    void end(OperationId id, const Logged& logged) {
        const Time now = moment(logged.end_time, logged.end_line, logged.end_time_text);
        const Kind kind = history_.operations()[id.value - 1].request.kind;
        if (*logged.ending == Ending::info) return history_.abandon(id, now);
        if (*logged.ending == Ending::fail) {
            const bool observed = log_.format == Format::etcd && logged.is_mismatch;
            return history_.complete(id, observed ? Response::cas_failed() : Response::not_done(),
                                     now);
        }
        if (kind == Kind::get) return end_get(id, logged, now);
        if (!logged.is_mismatch) return history_.complete(id, Response::done(), now);
        history_.complete(id,
                          logged.has_result ? Response::cas_failed_seeing(value_of(logged.result))
                                            : Response::cas_failed(),
                          now);
    }

    void end_get(OperationId id, const Logged& logged, Time now) {
        error_ = log_.missing_value_error(logged);
        if (error_) return;
        const Datum* result = &logged.result;
        if (has_keys_in_values_ && !logged.has_key) {
            if (!result->is_list_of(2))
                return fail_in_end(logged, "with the model kv, a value should be [key value]");
            if (text_of(result->items[0]) != history_.operations()[id.value - 1].request.key)
                return fail_in_end(logged, fmt::format("this has the key {}, but its call has {}",
                                                       to_text(result->items[0]),
                                                       to_text(logged.argument.items[0])));
            result = &result->items[1];
        }
        ResponseView response;
        response.outcome = Outcome::ok;
        if (!result->is_nil()) response.value = text_for(*result, value_);
        history_.complete(id, response, now);
    }

    const Log& log_;
    const StoreModel model_;
    const bool has_keys_in_values_;
    History history_;
    std::optional<Diagnostic> error_;
    std::string key_, expected_, value_;               // of the current event
    std::optional<std::set<std::string_view>> texts_;  // all in the log, once they are needed
};

}  // namespace

std::optional<StoreModel> store_model_named(std::string_view name) {
    for (std::size_t i = 0; i < std::size(store_models); ++i)
        if (store_models[i].name == name) return static_cast<StoreModel>(i);
    return std::nullopt;
}

std::optional<StoreModel> suggested_store_model(const Log& log) {
    if (!log.model.empty()) return store_model_named(log.model);
    const bool is_of_store = std::ranges::all_of(
        log.operations, [](const Logged& logged) { return kind_named(logged.f).has_value(); });
    if (!is_of_store) return std::nullopt;
    if (!is_of_jepsen(log)) return StoreModel::kv;
    const bool has_keys = std::ranges::all_of(log.operations, [](const Logged& logged) {
        const bool is_cas = logged.f == "cas";
        const Datum& value = logged.argument;
        return logged.has_key || (value.is_list_of(2) && (!is_cas || value.items[1].is_list_of(2)));
    });
    return has_keys ? StoreModel::kv : StoreModel::cas_register;
}

Result<History> store_history(const Log& log, StoreModel model,
                              const std::optional<Value>& initial) {
    return Translation(log, model, initial).run();
}

}  // namespace whitewater::linearizability
