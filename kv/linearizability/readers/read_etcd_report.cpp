// Reads the reports of etcd's robustness tests: client-*/operations.json.
//
// A request can concern several keys at once. It is split into operations on single keys, with the
// same calls and ends, so each key is checked for itself. What depends on more than the values of
// keys, such as revisions, is left out. Both can only hide violations, and never cause one.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

namespace {

// Finds the fields of an etcd report that this version doesn't know.

// The fields that occur both in requests and in answers.
constexpr std::array<std::string_view, 11> common_etcd_fields = {
    "Range",    "Txn", "LeaseGrant", "LeaseRevoke", "Defragment", "Compact",
    "Revision", "Key", "Value",      "Hash",        "LeaseID"};
using EtcdFields = std::array<std::string_view, 12>;
constexpr EtcdFields fields_of_etcd_requests = {"Type",
                                                "Start",
                                                "End",
                                                "Limit",
                                                "KeysOnly",
                                                "Put",
                                                "Delete",
                                                "Conditions",
                                                "ExpectedRevision",
                                                "ExpectedVersion",
                                                "OperationsOnSuccess",
                                                "OperationsOnFailure"};
constexpr EtcdFields fields_of_etcd_answers = {
    "Error",   "ClientError", "Persisted", "PersistedRevision", "member-id",   "Failure",
    "Results", "KVs",         "Count",     "Deleted",           "ModRevision", "Version"};

bool is_zero_value(const Datum& value) {
    if (value.kind != Datum::Kind::map)
        return value.integer == 0 && value.text.empty() && value.items.empty();
    for (std::size_t i = 1; i < value.items.size(); i += 2)
        if (!is_zero_value(value.items[i])) return false;
    return true;
}

// Walks through a request or an answer, and notes each field that isn't `known`.
struct FieldSearch {
    const EtcdFields& known;
    Ignored unknown;
    std::string_view file;
    Omissions& omissions;

    // Notes each unknown field in `datum`, and descends into the known ones. An unknown field with
    // Go's zero value is only counted, because Go also writes the fields that nobody has set.
    void in(const Datum& datum) const {
        if (datum.kind == Datum::Kind::list)
            for (const Datum& item : datum.items) in(item);
        if (datum.kind != Datum::Kind::map) return;
        // A map's items alternate between names and values.
        for (std::size_t i = 0; i < datum.items.size(); i += 2) {
            const Datum& name = datum.items[i];
            const Datum& value = datum.items[i + 1];
            const auto is_in = [&name](const auto& fields) {
                return std::ranges::contains(fields, name.text);
            };
            if (is_in(common_etcd_fields) || is_in(known)) {
                in(value);
                continue;
            }
            Ignored field = is_zero_value(value) ? Ignored{Ignored::Kind::field, ""} : unknown;
            field.name = name.text;
            omissions.note(field, file, name.line);
        }
    }
};

// Notes each unknown field in one operation of a report, at any depth. Go also writes unused
// fields, with their zero values, so only a field with another value makes the verdict doubtful.
//
// One in the request ("Input") could change any verdict, but one in the answer ("Output") could
// only excuse a violation.
void note_unknown_etcd_fields(const Datum& operation, std::string_view file, Omissions& omissions) {
    constexpr Ignored of_request{Ignored::Kind::field, "", Doubt::of_any_verdict,
                                 "may change what the request means"};
    constexpr Ignored of_answer{Ignored::Kind::field, "", Doubt::of_violation,
                                "may change what the answer means"};
    // The operation is a map, whose items alternate between names and values.
    for (std::size_t i = 0; i < operation.items.size(); i += 2) {
        const std::string_view name = operation.items[i].text;
        const Datum& value = operation.items[i + 1];
        if (name == "Input")
            FieldSearch{fields_of_etcd_requests, of_request, file, omissions}.in(value);
        else if (name == "Output")
            FieldSearch{fields_of_etcd_answers, of_answer, file, omissions}.in(value);
        else if (name != "ClientId" && name != "Call" && name != "Return")
            omissions.note({Ignored::Kind::field, name}, file, operation.items[i].line);
    }
}

using Text = std::string_view;
using OptionalText = std::optional<Text>;  // nullopt: the key is missing

const Datum nothing;

const Datum& at(const Datum& map, Text key) {
    const Datum* found = map.find(key);
    return found == nullptr ? nothing : *found;
}

// A part of a request, on one key or a range of keys.
struct Part {
    enum class Kind : std::uint8_t { get, put, remove };

    Kind kind = Kind::get;
    Text key;
    Text end;                // get: the first key after the range; empty if it is only `key`
    bool is_whole = true;    // get: false if a limit left out keys of the range
    Text value;              // put
    std::int64_t lease = 0;  // put
    std::vector<std::pair<Text, Text>> found;              // get: keys and values
    std::vector<std::pair<Text, std::int64_t>> revisions;  // get of keys only: those that it found
};

struct EtcdRequest {
    bool is_known = true;  // whether it took effect
    std::uint32_t process = 0;
    std::int64_t called = 0;
    std::int64_t ended = 0;
    Text file;
    int line = 0;
    std::vector<std::pair<Text, std::int64_t>> conditions;  // keys, and their expected revisions
    std::vector<Part> parts;
    std::int64_t revoked_lease = 0;
};

class EtcdReport {
  public:
    explicit EtcdReport(LogBuilder& builder) : builder_(builder), store_(*builder.log().store) {}

    Result<void> read(const NamedText& text) {
        file_ = store_.keep(text.file);
        builder_.log().file = text.file;
        constexpr std::size_t usual_count = 1'000;
        DataStore scratch;
        DataParser parser(text.text, Syntax::json, scratch);
        std::size_t count = 0;
        for (Datum object; parser.next_event(object);) {
            if (auto done = take(object); !done) return done;
            if (++count % usual_count == 0) scratch = DataStore();
        }
        return error_unless_cut_off(parser, builder_);
    }

    // Adds the operations of all requests, once all keys and revisions are known.
    Result<void> add_operations() {
        for (const EtcdRequest& request : requests_) {
            split(request);
            for (std::size_t i = 0; i < singles_.size(); ++i)
                if (auto done = add_operation(request, i, singles_[i]); !done) return done;
        }
        return {};
    }

  private:
    struct Single {
        Text f;
        Text key;
        Datum argument{};
        Datum result{};
    };

    Result<void> take(const Datum& object) {
        const Datum& input = at(object, "Input");
        const Datum& output = at(object, "Output");
        const Datum& called = at(object, "Call");
        const Datum& ended = at(object, "Return");
        const auto process = builder_.number_of_process(at(object, "ClientId"));
        const bool is_operation = input.kind == Datum::Kind::map && output.kind == Datum::Kind::map;
        if (!is_operation || !process || called.kind != Datum::Kind::integer ||
            ended.kind != Datum::Kind::integer)
            return builder_.wrong(object,
                                  "an operation needs ClientId, Input, Call, Output, and Return");
        note_unknown_etcd_fields(object, file_, builder_.log().omissions);
        EtcdRequest request;
        request.process = *process;
        request.called = called.integer;
        request.ended = ended.integer;
        request.file = file_;
        request.line = object.line;
        request.is_known = at(output, "Error").text.empty() && at(output, "Persisted").integer == 0;
        if (!at(output, "ClientError").text.empty()) return leave_out("rejected", object);
        const Text type = at(input, "Type").text;
        if (type == "range") {
            take_range(at(input, "Range"), at(output, "Range"), request);
        } else if (type == "txn") {
            if (auto done = take_txn(at(input, "Txn"), output, request); !done) return done;
        } else if (type == "leaseRevoke") {
            request.revoked_lease = at(at(input, "LeaseRevoke"), "LeaseID").integer;
        } else if (type != "leaseGrant" && type != "defragment" && type != "compact") {
            return of_another_version(object, at(input, "Type"));
        }
        if (request.parts.empty() && request.revoked_lease == 0) return leave_out(type, object);
        requests_.push_back(std::move(request));
        return {};
    }

    Result<void> leave_out(Text sort, const Datum& operation) {
        builder_.ignore({Ignored::Kind::operation, sort}, operation.line);
        return {};
    }

    Diagnostic of_another_version(const Datum& request, const Datum& type) const {
        return builder_.wrong(request,
                              fmt::format("there is no request of type {}: this may be a report of "
                                          "another version of etcd's robustness tests",
                                          to_text(type)));
    }

    Text keep(const Datum& text) { return store_.keep(text.text); }

    // Returns the text of a value. etcd's report has a hash in place of a long one.
    Text value_of(const Datum& value) {
        constexpr std::size_t longest = 19;
        const Text text = at(value, "Value").text;
        auto hash = static_cast<std::uint32_t>(at(value, "Hash").integer);
        if (text.size() > longest) {
            hash = 2'166'136'261U;  // FNV-1a
            for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619U;
        }
        const bool is_hash = text.size() > longest || (text.empty() && hash != 0);
        return store_.keep(is_hash ? fmt::format("hash {}", hash) : std::string(text));
    }

    Part range(const Datum& asked, const Datum& answer) {
        Part part;
        part.key = keep(at(asked, "Start"));
        part.end = keep(at(asked, "End"));
        if (part.end.empty()) keys_.insert(part.key);
        for (const Datum& each : at(answer, "KVs").items) {
            const Text key = *keys_.insert(keep(at(each, "Key"))).first;
            const std::int64_t revision = at(each, "ModRevision").integer;
            const Text value = value_of(at(each, "Value"));
            if (value.empty() && at(asked, "KeysOnly").integer != 0) {
                part.revisions.emplace_back(key, revision);
                continue;
            }
            part.found.emplace_back(key, value);
            written_[{key, revision}] = value;
        }
        part.is_whole = at(asked, "Limit").integer == 0;
        return part;
    }

    // Only reads of the latest revision have to be linearizable.
    void take_range(const Datum& asked, const Datum& answer, EtcdRequest& request) {
        const bool is_latest = at(asked, "Revision").integer == 0;
        if (is_latest && request.is_known) request.parts.push_back(range(asked, answer));
    }

    Result<void> take_txn(const Datum& txn, const Datum& output, EtcdRequest& request) {
        const bool is_known = request.is_known;
        const Datum& answer = at(output, "Txn");
        if (is_known && answer.kind != Datum::Kind::map)
            return builder_.wrong(txn, "the answer to this txn is missing");
        const bool succeeded = at(answer, "Failure").integer == 0;
        for (const Datum& each : at(txn, "Conditions").items)
            if (is_known && succeeded && at(each, "ExpectedVersion").integer == 0)
                request.conditions.emplace_back(keep(at(each, "Key")),
                                                at(each, "ExpectedRevision").integer);
        for (const bool success : {true, false}) {
            if (is_known && success != succeeded) continue;
            const Datum& asked = at(txn, success ? "OperationsOnSuccess" : "OperationsOnFailure");
            for (std::size_t i = 0; i < asked.items.size(); ++i) {
                const Datum::Items& results = at(answer, "Results").items;
                const Datum& result = i < results.size() ? results[i] : nothing;
                const Datum& type = at(asked.items[i], "Type");
                if (type.text != "range-operation" && type.text != "put-operation" &&
                    type.text != "delete-operation")
                    return of_another_version(asked.items[i], type);
                take_part(asked.items[i], result, at(output, "Revision").integer, request);
            }
        }
        return {};
    }

    void take_part(const Datum& asked, const Datum& result, std::int64_t revision,
                   EtcdRequest& request) {
        const Text type = at(asked, "Type").text;
        if (type == "range-operation") {
            if (request.is_known) request.parts.push_back(range(at(asked, "Range"), result));
            return;
        }
        Part part;
        part.kind = type == "put-operation" ? Part::Kind::put : Part::Kind::remove;
        const Datum& options = at(asked, part.kind == Part::Kind::put ? "Put" : "Delete");
        part.key = keep(at(options, "Key"));
        keys_.insert(part.key);
        if (part.kind == Part::Kind::put) {
            part.value = value_of(at(options, "Value"));
            part.lease = at(options, "LeaseID").integer;
            if (request.is_known) written_[{part.key, revision}] = part.value;
            if (part.lease != 0) leased_[part.lease].insert(part.key);
        }
        request.parts.push_back(std::move(part));
    }

    static Datum datum_of(OptionalText text) {
        Datum datum;
        if (!text) return datum;
        datum.kind = Datum::Kind::text;
        datum.text = *text;
        return datum;
    }

    // Returns the value that the key must have held for the request to succeed, if that is known.
    std::optional<OptionalText> expected(const EtcdRequest& request, Text key) const {
        for (const auto& [of_key, revision] : request.conditions) {
            if (of_key != key) continue;
            if (revision == 0) return OptionalText();
            const auto value = written_.find({key, revision});
            if (value != written_.end()) return value->second;
        }
        return std::nullopt;
    }

    // Sets `singles_` to the operations on single keys that the request stands for.
    void split(const EtcdRequest& request) {
        singles_.clear();
        for (const Part& part : request.parts) {
            if (part.kind == Part::Kind::get) {
                add_gets(part);
            } else if (part.kind == Part::Kind::remove) {
                singles_.push_back({"remove", part.key});
            } else if (const auto held = expected(request, part.key)) {
                const Datum pair[] = {datum_of(*held), datum_of(part.value)};
                Datum argument;
                argument.kind = Datum::Kind::list;
                argument.items = store_.keep(Datum::Items(pair, 2));
                singles_.push_back({"cas", part.key, argument});
            } else {
                singles_.push_back({"put", part.key, datum_of(part.value)});
            }
        }
        if (request.revoked_lease == 0) return;
        // Nobody knows which keys still belonged to the lease.
        for (const Text key : leased_[request.revoked_lease]) singles_.push_back({"remove", key});
    }

    // Adds a get for each key of the range. A key that was not found is missing. If the request
    // asked only for keys, their revisions may tell their values.
    void add_gets(const Part& part) {
        std::map<Text, Text> found(part.found.begin(), part.found.end());
        std::set<Text> without_value;
        for (const auto& revision : part.revisions) {
            const auto value = written_.find(revision);
            if (value == written_.end())
                without_value.insert(revision.first);
            else
                found.emplace(revision.first, value->second);
        }
        constexpr Text all_keys("\0", 1);
        for (auto key = keys_.lower_bound(part.key); key != keys_.end(); ++key) {
            const bool is_within =
                part.end.empty() ? *key == part.key : part.end == all_keys || *key < part.end;
            if (!is_within) break;
            const auto value = found.find(*key);
            if (value == found.end() && (!part.is_whole || without_value.contains(*key))) continue;
            singles_.push_back(
                {"get", *key, nothing, value == found.end() ? nothing : datum_of(value->second)});
        }
    }

    Result<void> add_operation(const EtcdRequest& request, std::size_t number,
                               const Single& single) {
        LoggedEvent event;
        event.id =
            store_.keep(number == 0 ? fmt::format("{}:{}", request.file, request.line)
                                    : fmt::format("{}:{}.{}", request.file, request.line, number));
        event.process = request.process;
        event.f = single.f;
        event.key = single.key;
        event.has_key = true;
        event.value = single.argument;
        event.has_value = true;
        event.time = request.called;
        event.has_time = true;
        event.line = request.line;
        if (auto done = builder_.add(event); !done) return done;
        const bool is_known = request.is_known && request.revoked_lease == 0;
        event.type = is_known ? LoggedEvent::Type::ok : LoggedEvent::Type::info;
        event.value = single.result;
        event.time = request.ended;
        return builder_.add(event);
    }

    LogBuilder& builder_;
    DataStore& store_;
    Text file_;  // that is being read
    std::vector<EtcdRequest> requests_;
    std::vector<Single> singles_;  // of one request
    std::set<Text> keys_;
    std::map<std::pair<Text, std::int64_t>, Text> written_;  // by key and revision
    std::map<std::int64_t, std::set<Text>> leased_;          // by lease: keys that were put with it
};

}  // namespace

Result<void> read_etcd_report(const std::vector<NamedText>& files, LogBuilder& builder) {
    EtcdReport report(builder);
    for (const NamedText& file : files)
        if (auto done = report.read(file); !done) return done;
    builder.log().file = name_of_files(files);
    return report.add_operations();
}

}  // namespace whitewater::linearizability
