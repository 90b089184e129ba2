// The checkers compare only hashes of states. This looks into the stores when two of them differ.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// Returns a clause such as `the key x is "1" at n1, but missing at n2`, or an empty string if the
// stores are equal. `here` and `there` say where they are: "at n1".
std::string difference_of(const kv::Store& first, const std::string& here, const kv::Store& second,
                          const std::string& there);

class StateDifferences {
  public:
    // Looks at new violations. Call it after each event, because the stores go on changing.
    void note(const kv::Cluster& cluster) {
        if (cluster.safety().findings().all().size() != seen_) [[unlikely]]
            look(cluster);
    }
    // Appends the description of its difference to the finding's sentence, if it has one.
    void add_to(Finding& finding) const;

  private:
    struct Seen {
        std::string id;
        sim::Seq event = 0;
        std::string sentence;
    };

    void look(const kv::Cluster& cluster);

    std::size_t seen_ = 0;
    std::vector<Seen> differences_;
};

}  // namespace whitewater::scenarios
