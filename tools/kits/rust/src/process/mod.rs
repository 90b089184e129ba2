//! Lets each start of a server look like a process of its own, within one shared object.
//!
//! A library gets random numbers from `rand::thread_rng`, a `HashMap`, or `select!`. Each keeps a
//! generator in a thread-local variable, and seeds it once: from the operating system, or from a
//! static counter. None can be seeded again. So a run repeats only with three things:
//!
//! - [`system`] answers the calls to the operating system.
//! - [`thread_locals`] gives each start new thread-local variables.
//! - [`statics`] gives each run new statics.
//!
//! Real processes or threads would do the same, but a switch between two takes longer than most
//! steps of a Raft. A `cdylib` holds its own copy of every crate, `std` too, so all this affects
//! only the adapter.

mod callers;
#[cfg(whitewater_coverage)]
mod coverage;
mod object;
mod stack;
mod statics;
mod system;
mod thread_locals;

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

pub(crate) use callers::callers;
pub(crate) use thread_locals::drop_thread_locals;

use crate::description::Raft;
use crate::node::Node;
use thread_locals::ThreadLocals;

/// The number of `Process` values that exist. If it is 0, the next one begins a new run.
static COUNT: AtomicUsize = AtomicUsize::new(0);

/// Redirects this shared object's calls of the C library, and saves its statics. Each run will
/// begin with the statics of this moment.
///
/// No static may own memory yet that a run can free. If the kit's panic hook were installed, a
/// library that replaces it would free it in the first run, and again in the second.
pub(crate) fn prepare() {
    // The first call of `thread::current` takes one of glibc's 1,024 keys for threads. Calling it
    // before the statics are saved keeps each run from taking another. The call also makes glibc
    // allocate this thread's variables.
    drop(std::thread::current());
    let object = object::Object::find_adapter();
    system::intercept_calls(&object);
    thread_locals::find_layout(&object);
    statics::save(&object);
}

/// The simulated process of one start of a server, which owns its thread-local variables.
pub(crate) struct Process(ThreadLocals);

impl Process {
    pub fn new(raft: &Raft) -> Self {
        if COUNT.load(Relaxed) == 0 && !raft.keeps_statics {
            // SAFETY: No server exists, so nothing borrows a static that has changed.
            unsafe { statics::reset() };
        }
        statics::behind_barrier(|| COUNT.fetch_add(1, Relaxed));
        Self(ThreadLocals::new())
    }

    /// Runs `work` with this process's thread-local variables, and with `node` as the running
    /// server. Only functions that the harness calls directly may use it.
    pub fn run(&mut self, node: &Node, work: impl FnOnce()) {
        // SAFETY: Only the harness is below us on the stack, and it borrows none of our variables.
        // `Node::run` doesn't unwind, so the second exchange always happens.
        unsafe {
            self.0.exchange();
            statics::behind_barrier(|| stack::as_outermost_frame(|| node.run(work)));
            self.0.exchange();
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        COUNT.fetch_sub(1, Relaxed);
    }
}
