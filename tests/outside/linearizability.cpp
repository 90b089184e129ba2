// Judges the history of a counter, which this project defines itself.
#include <cstdio>
#include <string>

// A name that many projects use. Whitewater's headers must neither use this macro nor replace it.
#define CHECK(condition) ((condition) || complain(#condition))

#include "kv/linearizability/models/model_checker.hpp"

namespace lin = whitewater::linearizability;

namespace {

bool complain(const char* condition) {
    std::printf("this is false: %s\n", condition);
    return false;
}

// A counter. Each call increments it and returns how often it was incremented.
struct Counter {
    using State = int;
    using Call = std::string;
    using Answer = int;
    static State initial() { return 0; }
    static bool step(State& count, const Call&, const Answer* answer) {
        ++count;
        return answer == nullptr || *answer == count;
    }
};

bool judges_a_counter() {
    const std::vector<lin::ModelOperation<Counter>> good = {{"", 2, 0, 3}, {"", 1, 1, 2}};
    const std::vector<lin::ModelOperation<Counter>> bad = {{"", 2, 0, 1}, {"", 1, 2, 3}};
    return lin::check_model<Counter>(good).judgement == lin::Judgement::ok &&
           lin::check_model<Counter>(bad).judgement == lin::Judgement::not_linearizable;
}

}  // namespace

int main() {
    return CHECK(judges_a_counter()) ? 0 : 1;
}
