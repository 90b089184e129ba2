// Writes a term and a log in the way in which a running server would.
#include "raft/storage/saved_files.hpp"

#include <algorithm>
#include <utility>

#include "raft/storage/storage.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

DiskImage image_of(const SavedFiles& files) {
    DiskImage image;
    std::ranges::copy(files, image.files);
    image.log_begin = files.log_begin;
    return image;
}

void apply(const FileWrite& write, ByteView bytes, SavedFiles& files) {
    Bytes& file = files[std::to_underlying(write.file)];
    const auto at =
        static_cast<std::size_t>(write.offset - (write.file == FileId::log ? files.log_begin : 0));
    file.resize(std::max(file.size(), at + bytes.size()));
    std::ranges::copy(bytes, file.data() + at);
}

void cut_log(const Effects& effects, SavedFiles& files) {
    Bytes& log = files[std::to_underlying(FileId::log)];
    if (effects.log_end) log.resize(static_cast<std::size_t>(*effects.log_end - files.log_begin));
}

SavedFiles files_with(Term term, const std::vector<Term>& log) {
    Log entries;
    for (const Term each : log) entries.append({each, EntryKind::noop, {}});
    Persist write;
    write.token = {1};
    write.hard_state.term = term;
    write.first = log.empty() ? Index{} : Index{1};
    write.last = entries.last().index;
    Bytes gathered;
    Storage storage;
    Effects effects;
    storage.persist(write, log.empty() ? ByteView() : entries.gather({1}, write.last, gathered),
                    effects);
    SavedFiles files;
    for (const FileWrite& each : effects.writes) apply(each, effects.view(each.bytes), files);
    // With empty disks, a scenario would pass without testing anything.
    const auto result = recover(image_of(files));
    const auto* found = std::get_if<Recovered>(&result);
    CHECK(found != nullptr && found->hard_state.term == term && found->log.size() == log.size(),
          "the files lack the log of the setup");
    return files;
}

}  // namespace whitewater::raft
