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
    let save = |bytes: &[u8], extension| {
        fs::write(&draft, bytes)?;
        fs::rename(&draft, draft.with_extension(extension))
    };
    save(&bytes, "profraw")
        .and_then(|()| for_llvm_22(&bytes).map_or(Ok(()), |older| save(&older, "profraw22")))
        .map_or_else(|error| error.raw_os_error().unwrap_or(-1), |()| 0)
}

/// Converts a raw profile of version 11 to version 10, and returns `None` for any other.
///
/// A tool of LLVM reads only its own version, and Debian's LLVM 22 is one behind Rust's. Version 11
/// only adds "uniform counters", which Rust doesn't use: three words of the header, and one word of
/// each function's record. The file has a header, binary IDs, those records, counters, and names.
fn for_llvm_22(profile: &[u8]) -> Option<Vec<u8>> {
    let words: Vec<u64> = profile.as_chunks().0.iter().copied().map(u64::from_ne_bytes).collect();
    let (header, rest) = words.split_first_chunk::<19>()?;
    let [_magic, version, size_of_ids, functions, ..] = *header;
    if version as u32 != 11 {
        return None; // the upper half holds flags
    }
    let (ids, rest) = rest.split_at_checked(size_of_ids as usize / 8)?;
    let (records, rest) = rest.split_at_checked(functions as usize * 9)?;

    let mut older = [&header[..9], &header[12..], ids].concat();
    older[1] = version - 1;
    for (index, record) in (0..).zip(records.as_chunks::<9>().0) {
        let [name, hash, counters, _uniform_counters, others @ ..] = *record;
        // This is the distance from the record, which has moved by one word for each earlier one.
        older.extend([name, hash, counters.wrapping_add(8 * index)]);
        older.extend(others);
    }
    Some(older.iter().chain(rest).flat_map(|word| word.to_ne_bytes()).collect())
}
