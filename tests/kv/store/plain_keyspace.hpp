// Random transactions, and a model of them that is as plain as possible.
#pragma once

#include <map>

#include "kv/store/transaction.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::kv {

// Uses few keys and values, so that conditions often hold.
Transaction random_transaction(Key key, int depth = 0);

// It shares no code with the store, and undoes a failed transaction by restoring a copy.
class PlainKeyspace {
  public:
    Answer execute(const Transaction& transaction);

  private:
    using Pairs = std::map<std::string, Pair>;

    std::vector<Pair> in(const KeyRange& range, const Pairs& pairs) const;
    bool holds(const Comparison& comparison) const;
    Answer run(const Transaction& transaction);
    Answer run(const Read& read);
    Answer run(const Put& put);
    Answer run(const Delete& removal);

    Pairs pairs_;
    Pairs before_;  // the current transaction
    Revision revision_ = 1;
    Revision next_ = 2;
    bool lacks_key_ = false;
};

}  // namespace whitewater::kv
