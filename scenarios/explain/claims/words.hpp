// Puts claims and steps into words.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/claims/claim.hpp"

namespace whitewater::kv {

// Returns the claim as one or more sentences, each with its period. They use only the claim's
// fields. Keys and values of clients appear as they are, but long ones are shortened.
std::string words_of(const Claim& claim);

// Returns the sentences of the step's claims, after the steps of the scenario that it names. Equal
// claims about several servers share a sentence.
std::string words_of(const Step& step);

// A few words that a picture can show beside a server, such as "voted twice".
struct Remark {
    NodeId server;
    std::string words;
};

// Returns what the step says that servers did wrong or lost.
std::vector<Remark> remarks_of(const Step& step);

}  // namespace whitewater::kv
