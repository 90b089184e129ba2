// Compares an operation with the types in tests/robustness/model of etcd 3.6 and 3.7.
#include "tools/importers/histories/etcd_fields.hpp"

#include <algorithm>
#include <array>

namespace whitewater::linearizability {
namespace {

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
                return std::find(fields.begin(), fields.end(), name.text) != fields.end();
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

}  // namespace

// Searches the request ("Input") and the answer ("Output") of one operation for unknown fields. One
// in the request could change any verdict, but one in the answer could only excuse a violation.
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

}  // namespace whitewater::linearizability
