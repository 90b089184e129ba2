//! Reports each panic of a server as a finding, with its message and the functions on its stack.

use std::panic::{self, PanicHookInfo};

use crate::node::{self, Node};
use crate::task::waits::short_place;
use crate::{abi, actions, process};

/// Installs a panic hook that reports each panic of a server. `catch_unwind` alone would miss a
/// panic that the library catches itself, as executors do.
pub(crate) fn install_hook() {
    let earlier_hook = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        if node::try_with(|node| report(node, panic)).is_none() {
            earlier_hook(panic);
        }
    }));
}

/// Ends the server with a crash that has the panic's message and its stack. A panic after the
/// server has ended, as in a destructor, is no finding.
fn report(node: &Node, panic: &PanicHookInfo<'_>) {
    node.first_panic.get_or_init(|| format!("thread 'server' {panic}"));
    if node.has_ended.get() {
        return;
    }
    let message = abi::text(panic.payload_as_str().unwrap_or_default());
    if let Some(location) = panic.location() {
        actions::log(format_args!("panicked at {}", short_place(location)));
    }
    let mut names: Vec<_> = process::callers().iter().map(|name| abi::text(name)).collect();
    if panic.location().is_some_and(|location| is_fault_of_kit(location.file())) {
        names.insert(0, c"whitewater.panic".into()); // marks the panic as the kit's own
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
    node.end_with(|h| unsafe { ((*h).crashed)(h, &crash) });
}

/// Returns true if a panic in this source file is the kit's fault. The files that replace an async
/// runtime or the C library don't count. A library that takes a lock twice, or polls a finished
/// future, panics in those by its own fault.
fn is_fault_of_kit(file: &str) -> bool {
    const STAND_INS: [&str; 4] = ["process/system.rs", "sync/", "task/mod.rs", "task/time.rs"];
    file.strip_prefix(file!().trim_end_matches("panics.rs"))
        .is_some_and(|rest| !STAND_INS.iter().any(|name| rest.starts_with(name)))
}
