// Reads the fields of a start in the order in which Whitewater writes them to the pipe.
#include <algorithm>
#include <threads/boot.hpp>
#include <utility>
#include <whitewater/views.hpp>

namespace ww::threads {

Boot::Boot(FrameReader frame) : frame_(std::move(frame)) {
    frame_.number();  // the handle; this process has only one server
    start_.struct_size = sizeof start_;
    frame_.read(start_.id, start_.incarnation, start_.seed, start_.now_us);
    members_.resize(frame_.number());
    for (ww_member& member : members_) frame_.read(member.id, member.voter);
    start_.members = members_.data();
    start_.member_count = static_cast<std::uint32_t>(members_.size());
    frame_.read(start_.pre_vote, start_.check_quorum, start_.election_timeout_min_ms,
                start_.election_timeout_max_ms, start_.heartbeat_interval_ms);
    read_saved_state();
    read_options();
    frame_.read(start_.is_recorded, start_.yield_ppm, start_.stall_ppm, start_.longest_stall_us,
                start_.apply_delay_us);
    read_files();
    frame_.read(start_.next_file, start_.disk_faults, start_.snapshot_every);
    file_faults_ = read_file_faults(frame_);
    frame_.read(start_.mixes_versions, start_.forces_cluster);
}

// The frame has some settings between the snapshot and the keys.
void Boot::read_saved_state() {
    frame_.read(start_.term, start_.voted_for, start_.first_index);
    entries_.resize(frame_.number());
    for (ww_entry& entry : entries_) frame_.read(entry.term, entry.kind, entry.tag, entry.data);
    start_.entries = entries_.data();
    start_.entry_count = entries_.size();
    frame_.read(start_.snapshot.index, start_.snapshot.term, start_.snapshot.state,
                start_.snapshot.metadata, start_.keep, start_.lease_reads, start_.drift_bound_ppm,
                start_.batch, start_.inflight, start_.chunk);
    keys_.resize(frame_.number());
    for (ww_key& key : keys_) frame_.read(key.key, key.value);
    start_.keys = keys_.data();
    start_.key_count = keys_.size();
}

void Boot::read_options() {
    options_.resize(frame_.number());
    for (const char*& value : options_) value = read_text();
    start_.options = options_.data();
    start_.option_count = static_cast<std::uint32_t>(options_.size());
}

void Boot::read_files() {
    const ww_bytes folder = frame_.bytes();
    const std::size_t length = std::min(folder.size, folder_.size() - 1);
    std::copy_n(static_cast<const char*>(folder.data), length, folder_.data());
    if (length > 0) start_.folder = folder_.data();
    files_.resize(frame_.number());
    for (ww_file& file : files_) {
        file.number = frame_.number();
        file.path = read_text();
    }
    start_.files = files_.data();
    start_.file_count = files_.size();
}

const char* Boot::read_text() {
    return texts_.emplace_back(internal::text_of(frame_.bytes())).c_str();
}

std::vector<FileFault> read_file_faults(FrameReader& frame) {
    std::vector<FileFault> faults(frame.number());
    for (FileFault& fault : faults) {
        fault.pattern = internal::text_of(frame.bytes());
        frame.read(fault.flags);
    }
    return faults;
}

}  // namespace ww::threads
