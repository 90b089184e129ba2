//! Reports each panic of a server as a finding, with its message and the functions on its stack.

use std::backtrace::Backtrace;
use std::panic::{self, PanicHookInfo};

use crate::node::{self, Node};
use crate::{abi, process};

/// Installs a hook, because that also sees a panic that the library catches, as executors do.
pub(crate) fn install_hook() {
    let usual = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        if node::try_with(|node| report(node, panic)).is_none() {
            usual(panic);
        }
    }));
}

fn report(node: &Node, panic: &PanicHookInfo<'_>) {
    node.last_words.get_or_init(|| format!("thread 'server' {panic}"));
    if node.has_ended.get() {
        return;
    }
    let payload = panic.payload();
    let message = payload.downcast_ref::<String>().map(String::as_str);
    let message = abi::text(message.or(payload.downcast_ref().copied()).unwrap_or_default());
    if let Some(location) = panic.location() {
        crate::log(format_args!("panicked at {}", short_place(location)));
    }
    let mut names: Vec<_> = callers().iter().map(|name| abi::text(name)).collect();
    if panic.location().is_some_and(|location| is_kits(location.file())) {
        names.insert(0, c"whitewater.panic".into()); // so the library gets no blame
    }
    let frames: Vec<_> = names.iter().map(|name| name.as_ptr()).collect();
    let crash = abi::Crash {
        struct_size: abi::size::<abi::Crash>(),
        kind: c"panic".as_ptr(),
        message: message.as_ptr(),
        frames: abi::pointer(&frames),
        frame_count: frames.len() as u32,
    };
    // SAFETY: The strings outlive the call.
    node.act(|h| unsafe { ((*h).crashed)(h, &crash) });
    node.has_ended.set(true);
}

/// Returns false for the files that stand in for a runtime. A library that takes a lock twice, or
/// polls a finished future, panics in those.
fn is_kits(file: &str) -> bool {
    const STAND_INS: [&str; 4] = ["process/system.rs", "sync/", "task/mod.rs", "task/time.rs"];
    file.strip_prefix(file!().trim_end_matches("panics.rs"))
        .is_some_and(|rest| !STAND_INS.iter().any(|name| rest.starts_with(name)))
}

/// Returns `raft-0.7.0/src/raft.rs:12`, without the folders that differ between machines.
pub(crate) fn short_place(location: &panic::Location<'_>) -> String {
    let file = location.file();
    let package = file.rfind("/src/").and_then(|end| file[..end].rfind('/'));
    format!("{}:{}", &file[package.map_or(0, |slash| slash + 1)..], location.line())
}

/// Returns the functions of the library and its adapter that are running, the innermost first.
pub(crate) fn callers() -> Vec<String> {
    let backtrace = Backtrace::force_capture();
    // The standard library caches megabytes of symbols in a static.
    callers_in(&process::with_lasting_statics(|| backtrace.to_string()))
}

fn callers_in(backtrace: &str) -> Vec<String> {
    const FOREIGN: [&str; 6] = ["std", "core", "alloc", "hashbrown", "__rustc", "whitewater"];
    let frames = backtrace.lines().filter_map(|line| line.trim_start().split_once(": "));
    frames
        .map(|(_number, name)| plain_name(name))
        .filter(|name| name.split_once("::").is_some_and(|(root, _)| !FOREIGN.contains(&root)))
        .collect()
}

/// Returns `raft::Log::append` for `<raft::Log<T> as raft::Store>::append::{{closure}}`. The parts
/// that it leaves out depend on the compiler's version, and an ID must not.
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
   5: <mine::Adapter as whitewater::Server>::step
   6: _ZN10whitewater4raft5guest5Guest4stepEv
   7: <unknown>";
        assert_eq!(callers_in(backtrace), ["raft::Log::term", "mine::Adapter::step"]);
    }
}
