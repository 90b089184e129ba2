//! Names the functions on a server's stack, for the ID of a panic and for error messages.

use std::backtrace::Backtrace;

use super::statics::with_persistent_statics;

/// Returns the functions of the library and its adapter that are running, the innermost first. A
/// tab and "file:line" follow each name if the backtrace has them.
pub(crate) fn callers() -> Vec<String> {
    let backtrace = Backtrace::force_capture();
    // std caches megabytes of symbols in a static. If that were reset, each run would load them
    // again, and leak them.
    callers_in(&with_persistent_statics(|| backtrace.to_string()))
}

fn callers_in(backtrace: &str) -> Vec<String> {
    const FOREIGN: [&str; 6] = ["std", "core", "alloc", "hashbrown", "__rustc", "whitewater"];
    let mut frames: Vec<String> = Vec::new();
    for line in backtrace.lines().map(str::trim_start) {
        if let (Some(place), Some(frame)) = (line.strip_prefix("at "), frames.last_mut()) {
            frame.push('\t');
            frame.push_str(place.rsplit_once(':').map_or(place, |(place, _column)| place));
        } else if let Some((_number, name)) = line.split_once(": ") {
            frames.push(plain_name(name));
        }
    }
    frames.retain(|name| name.split_once("::").is_some_and(|(root, _)| !FOREIGN.contains(&root)));
    frames
}

/// Returns `raft::Log::append` for `<raft::Log<T> as raft::Store>::append::{{closure}}`. The parts
/// that it leaves out depend on the compiler's version, and the ID of a failure must not.
fn plain_name(name: &str) -> String {
    let name = name.replace("->", "");
    let (mut plain, mut depth) = (String::new(), 0_u32);
    let mut rest = name.trim_start_matches(['<', '&']).trim_start_matches("mut ").chars();
    while let Some(letter) = rest.next() {
        match letter {
            '<' | '{' | '[' => depth += 1,
            '>' | '}' | ']' => depth = depth.saturating_sub(1),
            ' ' if depth == 0 && rest.as_str().starts_with("as ") => depth = 1,
            _ if depth == 0 => plain.push(letter),
            _ => {}
        }
    }
    let parts: Vec<_> = plain.split("::").filter(|part| !part.is_empty()).collect();
    // In `<usize as core::slice::SliceIndex>::index`, only the trait tells the crate.
    let is_builtin = name.starts_with('<') && parts.len() <= 2;
    if is_builtin { String::new() } else { parts.join("::") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_the_same_with_either_mangling() {
        for name in [
            "raft::Log<T>::append",
            "<raft::Log<mine::Store<fn() -> u8>>>::append::<u8>::{closure#0}",
            "<raft::Log<T> as raft::Store<U>>::append::{{closure}}",
            "<&mut raft::Log<T> as raft::Store>::append",
        ] {
            assert_eq!(plain_name(name), "raft::Log::append");
        }
    }

    #[test]
    fn callers_leave_out_the_runtime_the_kit_and_the_harness() {
        let backtrace = "   0: whitewater::panics::report
             at ./src/panics.rs:1:1
   1: core::panicking::panic_bounds_check
   2: <usize as core::slice::index::SliceIndex<[T]>>::index
   3: <alloc::vec::Vec<T,A> as core::ops::index::Index<I>>::index
   4: raft::Log::term
             at /raft/src/log.rs:12:5
   5: <mine::Adapter as whitewater::Server>::step
   6: _ZN10whitewater4raft5guest5Guest4stepEv
   7: <unknown>";
        let expected = ["raft::Log::term\t/raft/src/log.rs:12", "mine::Adapter::step"];
        assert_eq!(callers_in(backtrace), expected);
    }
}
