// Converts between transactions and the requests for one key that a history consists of.
#pragma once

#include <optional>

#include "kv/store/command.hpp"
#include "kv/store/transaction.hpp"

namespace whitewater::kv {

// Returns a transaction with the effect of the request; nullopt for an append or a call.
std::optional<Transaction> as_transaction(const Request& request);

// Returns the get, put, delete, or cas that has the effect of the transaction, if there is one.
std::optional<Request> as_request(const Transaction& transaction);

// Returns the response that an answer amounts to. REQUIRES: it is the answer to a transaction that
// one of the functions above pairs with `request`.
Response response_to(const Request& request, const Answer& answer);

}  // namespace whitewater::kv
