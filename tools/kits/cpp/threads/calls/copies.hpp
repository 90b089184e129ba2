// The calls that copy from a file to another descriptor.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// These answer sendfile and copy_file_range.
long send_file(const SystemCall& call);
long copy_between_files(const SystemCall& call);

}  // namespace ww::threads
