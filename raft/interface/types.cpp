// The names of Raft's roles.
#include "raft/interface/types.hpp"

#include "sim/base/text.hpp"

namespace whitewater::raft {

const char* name_of(Role role) {
    static constexpr std::array names = {"follower", "pre_candidate", "candidate", "leader",
                                         "learner"};
    return name_in<Role::learner>(names, role);
}

}  // namespace whitewater::raft
