// Replaces sim/world/posix and raft/guest by empty functions, to keep them out of each page. They
// serve only an external Raft, and none runs in a page.
#include "raft/guest/adapter.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

// Returns an empty OwnDisk. No machine then has files, so change_file(), end_file_sync(), and
// lose_power() are never called.
OwnDisk SimulatedMachine::own_disk() {
    return {};
}

void World::State::change_file(Host& /*host*/, const FileChange& /*change*/) {}
void World::State::end_file_sync(Host& /*host*/, const RunningSync& /*sync*/) {}
void World::State::lose_power(Host& /*host*/, CrashStyle /*style*/) {}
void World::State::damage_files(Host& /*host*/) {}

bool World::State::can_damage(const Host& /*host*/, const MachineFault& /*damage*/) const {
    return false;
}

std::string World::why_undamaged(NodeId /*id*/, const MachineFault& /*damage*/) const {
    return {};
}

std::shared_ptr<OwnFiles> durable_copy(const std::shared_ptr<OwnFiles>& /*files*/) {
    return nullptr;
}

const FileTree* World::files_at_start(NodeId /*id*/) const {
    return nullptr;
}

Seq World::first_posix_loss() const {
    return 0;
}

void Streams::write(const Host& /*host*/, std::uint32_t /*slot*/, const Fate& /*fate*/) {}
void Streams::stall(std::uint32_t /*slot*/, DropCause /*why*/) {}
void Streams::retry(const Event& /*event*/) {}

bool Streams::admit(const Host& /*receiver*/, std::uint32_t /*slot*/) {
    return true;
}

}  // namespace whitewater::sim

namespace whitewater::raft::guest {

std::vector<Option> Adapter::options() const {
    return {};
}

bool Adapter::has_files(const std::vector<std::string>& /*values*/) const {
    return false;
}

bool Adapter::detects_rot(const std::vector<std::string>& /*values*/) const {
    return false;
}

std::vector<std::string> Adapter::checked_files(DiskRots::Area /*area*/) const {
    return {};
}

}  // namespace whitewater::raft::guest
