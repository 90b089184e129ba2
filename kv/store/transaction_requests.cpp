// The transactions that stand for get, put, delete, and cas.
#include "kv/store/transaction_requests.hpp"

#include "sim/base/overloaded.hpp"

namespace whitewater::kv {

namespace {

// Asks for the first key from `key` on, so that it depends on the order of the keys, too.
Action read_from(const std::string& key) {
    return {Read{.keys = {key, std::string(KeyRange::no_end)}, .limit = 1}};
}

std::optional<Request> as_request(const Action& action) {
    using Found = std::optional<Request>;
    const Overloaded convert{
        [](const Read& read) {
            const bool is_plain = read == Read{.keys = {read.keys.key},
                                               .limit = read.limit,
                                               .sort_by = read.sort_by,
                                               .order = read.order};
            return is_plain ? Request::get(read.keys.key) : Found();
        },
        [](const Put& put) {
            return put.value && !put.must_exist ? Request::put(put.key, *put.value) : Found();
        },
        [](const Delete& removal) {
            return removal.keys.end.empty() ? Request::remove(removal.keys.key) : Found();
        },
        [](const Transaction&) { return Found(); }};
    return std::visit(convert, action.what);
}

}  // namespace

std::optional<Transaction> as_transaction(const Request& request) {
    const Action put{Put{request.key, request.argument}};
    switch (request.kind) {
        case OperationKind::get:
            return only(read_from(request.key));
        case OperationKind::put:
            return only(put);
        case OperationKind::remove:
            return only({Delete{{request.key}}});
        case OperationKind::cas:
            return Transaction{{{.keys = {request.key}, .text = request.expected}},
                               {put},
                               {read_from(request.key)}};
        case OperationKind::append:
        case OperationKind::call:
            break;
    }
    return std::nullopt;
}

std::optional<Request> as_request(const Transaction& transaction) {
    if (transaction.on_success.size() != 1) return std::nullopt;
    std::optional<Request> request = as_request(transaction.on_success.front());
    if (!request || transaction.conditions.empty()) return request;

    const std::string& expected = transaction.conditions.front().text;
    const std::vector<Comparison> is_expected{{.keys = {request->key}, .text = expected}};
    const std::vector<Action>& otherwise = transaction.on_failure;
    const bool only_looks =
        otherwise.empty() ||
        (otherwise.size() == 1 && as_request(otherwise.front()) == Request::get(request->key));
    if (request->kind != OperationKind::put || transaction.conditions != is_expected || !only_looks)
        return std::nullopt;
    return Request::cas(request->key, expected, request->argument);
}

Response response_to(const Request& request, const Answer& answer) {
    linearizability::Value seen;
    for (const Answer& part : answer.parts)
        if (!part.pairs.empty() && part.pairs.front().key == request.key)
            seen = part.pairs.front().value;
    if (request.kind == OperationKind::get) return Response::read(seen);
    if (answer.succeeded) return Response::done();
    return answer.parts.empty() ? Response::cas_failed() : Response::cas_failed_seeing(seen);
}

}  // namespace whitewater::kv
