// Reads the maps that Jepsen and its relatives write, in EDN or JSON, and Porcupine's test data.
#include <fmt/format.h>

#include "tools/importers/histories/formats.hpp"
#include "tools/importers/histories/jepsen.hpp"
#include "tools/importers/histories/parse_data.hpp"
#include "tools/importers/histories/records.hpp"
#include "tools/importers/histories/times.hpp"

namespace whitewater::linearizability {
namespace {

using Problem = std::optional<Diagnostic>;

// The fields of an operation that matter, or nullptr.
struct Fields {
    const Datum* type = nullptr;
    const Datum* process = nullptr;
    const Datum* f = nullptr;
    const Datum* value = nullptr;
    const Datum* key = nullptr;
    const Datum* time = nullptr;
    const Datum* index = nullptr;

    // Adds the names and values of all other fields to `others`.
    Fields(const Datum& map, const Renamings& renamings, std::vector<Datum>& others) {
        for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
            const Datum** field = named(map.items[i].text);
            if (field == nullptr || *field != nullptr)
                others.insert(others.end(), {map.items[i], map.items[i + 1]});
            else if (field == &value || !map.items[i + 1].is_nil())
                *field = &map.items[i + 1];
        }
        for (const auto& [ours, theirs] : renamings)
            for (auto other = others.begin(); other != others.end(); other += 2) {
                const Datum** field = renamed(ours);
                if (field == nullptr || !is_same_word(other->text, theirs)) continue;
                if (!other[1].is_nil() || (field == &value && value == nullptr))
                    *field = map.field(theirs);
                others.erase(other, other + 2);
                break;
            }
    }

    const Datum** renamed(std::string_view ours) {
        if (ours == "client") return &process;
        if (ours == "op") return &f;
        return ours == "result" ? &value : named(ours);
    }

    const Datum** named(std::string_view name) {
        if (is_same_word(name, "type")) return &type;
        if (is_same_word(name, "process")) return &process;
        if (is_same_word(name, "f")) return &f;
        if (is_same_word(name, "value")) return &value;
        if (is_same_word(name, "key")) return &key;
        if (is_same_word(name, "time")) return &time;
        return is_same_word(name, "index") ? &index : nullptr;
    }
};

// Reads maps such as {:process 0, :type :invoke, :f :read, :value nil}. In Porcupine's data they
// also have a :key. Elle needs no :f, and no :process if the operations don't overlap.
class JepsenMaps {
  public:
    JepsenMaps(LogBuilder& builder, const Renamings& renamings)
        : builder_(builder), renamings_(renamings) {}

    Problem take(const Datum& map) {
        event_.clear();
        event_.line = map.line;
        if (map.kind != Datum::Kind::map)
            return builder_.wrong(map.line, fmt::format("{} is not an operation", to_text(map)));
        const Fields fields(map, renamings_, event_.other_fields);
        if (is_first_) is_anonymous_ = fields.process == nullptr;
        is_first_ = false;
        if (fields.type == nullptr || is_anonymous_ != (fields.process == nullptr))
            return incomplete();
        if (Problem problem = take_time(fields)) return problem;
        if (fields.f != nullptr)
            event_.f = builder_.log().store->keep(
                standard_name_of(*fields.f, renamings_, is_known_operation));
        if (fields.value != nullptr) event_.value = *fields.value;
        event_.has_value = fields.value != nullptr;
        if (fields.f == nullptr && is_transaction(event_.value)) event_.f = "txn";
        Datum only_process;
        only_process.kind = Datum::Kind::integer;
        const Datum& process = is_anonymous_ ? only_process : *fields.process;
        if (Problem problem = take_type_and_process(*fields.type, process, builder_, event_))
            return problem;
        if (event_.type == LoggedEvent::Type::disturbance) return add_disturbance();
        if (event_.f.empty() && event_.type == LoggedEvent::Type::invoke) {
            if (!event_.value.is_list_of(0)) return incomplete();
            event_.f = "txn";
        }
        if (fields.key != nullptr) event_.take_key(*fields.key, *builder_.log().store);
        event_.key_field = name_of_field(fields.key);
        event_.value_field = name_of_field(fields.value);
        Problem problem = builder_.add(event_);
        if (problem && is_anonymous_) problem->message += " (the events have no :process)";
        return problem;
    }

  private:
    Diagnostic incomplete() const {
        return builder_.wrong(event_.line, "an operation needs :type, :process and :f");
    }

    Problem take_time(const Fields& fields) {
        if (fields.time == nullptr)
            return fields.index == nullptr ? std::nullopt : builder_.check_index(*fields.index);
        const bool is_date = !time_in(*fields.time);
        if ((is_date && !date_in(fields.time->text)) || !event_.take_time(*fields.time))
            return builder_.wrong(
                *fields.time,
                ":time should be a whole number of nanoseconds, below 2^63, or an ISO time");
        if (is_date) event_.time *= 1'000;
        return std::nullopt;
    }

    Problem add_disturbance() {
        std::string what(event_.f);
        if (event_.has_value) what += ' ' + to_text(event_.value);
        event_.f = builder_.log().store->keep(what);
        return builder_.add(event_);
    }

    LogBuilder& builder_;
    const Renamings& renamings_;
    LoggedEvent event_;
    bool is_first_ = true;
    bool is_anonymous_ = false;
};

}  // namespace

std::optional<Diagnostic> read_edn(std::string_view text, LogBuilder& builder) {
    return read_maps(text, builder, {});
}

std::optional<Diagnostic> read_maps(std::string_view text, LogBuilder& builder,
                                    const Renamings& renamings) {
    const Syntax syntax = builder.log().format == Format::jepsen_json ? Syntax::json : Syntax::edn;
    DataParser parser(text, syntax, *builder.log().store, builder.lines_before() + 1);
    JepsenMaps maps(builder, renamings);
    for (Datum map; parser.next_event(map);)
        if (Problem problem = maps.take(map)) return problem;
    return error_unless_cut_off(parser, builder);
}

}  // namespace whitewater::linearizability
