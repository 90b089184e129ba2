//! Saves the counters of `-C instrument-coverage`, for `whitewater explore --coverage`.

use std::ffi::{CStr, OsStr, c_char, c_int};
use std::ops::Range;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::{fs, process};

unsafe extern "C" {
    safe fn __llvm_profile_begin_counters() -> usize;
    safe fn __llvm_profile_end_counters() -> usize;
    safe fn __llvm_profile_get_size_for_buffer() -> usize;
    fn __llvm_profile_write_buffer(buffer: *mut u8) -> c_int;
}

/// If a program defines this, LLVM writes no file into the working directory when it ends.
#[unsafe(export_name = "__llvm_profile_runtime")]
static SAVES_BY_ITSELF: c_int = 0;

/// Returns the parts of `statics` before and after the coverage counters. Only those are reset
/// between runs.
pub fn without_counters(statics: Range<usize>) -> [Range<usize>; 2] {
    let Range { start, end } = statics;
    [
        start..__llvm_profile_begin_counters().clamp(start, end),
        __llvm_profile_end_counters().clamp(start, end)..end,
    ]
}

/// Writes the coverage counters to this process's file in the folder. Returns 0, or an `errno`.
#[unsafe(no_mangle)]
unsafe extern "C" fn whitewater_save_coverage(folder: *const c_char) -> c_int {
    let mut bytes = vec![0; __llvm_profile_get_size_for_buffer()];
    // SAFETY: The buffer has the size that LLVM has asked for.
    unsafe { __llvm_profile_write_buffer(bytes.as_mut_ptr()) };
    // SAFETY: The harness passes a string.
    let folder = OsStr::from_bytes(unsafe { CStr::from_ptr(folder) }.to_bytes());
    let draft = Path::new(folder).join(process::id().to_string());
    fs::write(&draft, bytes)
        .and_then(|()| fs::rename(&draft, draft.with_extension("profraw")))
        .map_or_else(|error| error.raw_os_error().unwrap_or(-1), |()| 0)
}
