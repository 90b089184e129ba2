// The frame that boots a server.
#pragma once

#include <whitewater.h>

#include <array>
#include <climits>
#include <deque>
#include <string>
#include <threads/disk/faults.hpp>
#include <threads/pipe.hpp>
#include <vector>

namespace ww::threads {

// Keeps the frame, and the lists to which its ww_start points.
class Boot {
  public:
    explicit Boot(FrameReader frame);

    // The start lacks the faults of single files, which only the kit needs.
    const ww_start& start() const { return start_; }
    const std::vector<FileFault>& file_faults() const { return file_faults_; }

  private:
    void read_saved_state();
    void read_options();
    void read_files();
    const char* read_text();

    FrameReader frame_;
    ww_start start_{};
    std::vector<ww_member> members_;
    std::vector<ww_entry> entries_;
    std::vector<ww_key> keys_;
    std::vector<const char*> options_;
    std::vector<ww_file> files_;
    std::vector<FileFault> file_faults_;
    std::deque<std::string> texts_;
    std::array<char, PATH_MAX> folder_{};  // its length varies, so it must not be on the heap
};

// Reads the list that ends a boot or an event.
std::vector<FileFault> read_file_faults(FrameReader& frame);

}  // namespace ww::threads
