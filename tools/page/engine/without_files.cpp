// Replaces sim/disk/own_files.cpp by empty functions, to keep the model of a file system out of
// each page. Only an external Raft writes its own files, and none runs in a page.
#include "sim/world_state.hpp"

namespace whitewater::sim {

// Returns an empty OwnDisk. No machine then has files, so change_file(), end_file_sync(), and
// lose_power() are never called.
OwnDisk SimulatedMachine::own_disk() {
    return {};
}

void World::State::change_file(Host& /*host*/, const FileChange& /*change*/) {}
void World::State::end_file_sync(Host& /*host*/, const RunningSync& /*sync*/) {}
void World::State::lose_power(Host& /*host*/, CrashStyle /*style*/) {}

std::shared_ptr<OwnFiles> World::State::durable_copy(const std::shared_ptr<OwnFiles>& /*files*/) {
    return nullptr;
}

const FileTree* World::files_at_start(NodeId /*id*/) const {
    return nullptr;
}

Seq World::first_posix_loss() const {
    return 0;
}

}  // namespace whitewater::sim
