//! Runs a Raft under Whitewater, a deterministic simulator.
//!
//! An *adapter* is a library crate that connects your Raft to the simulated network, disk, and
//! state machine. It implements [`Server`] if the Raft runs step by step, or [`AsyncServer`] if it
//! has tasks, and calls [`export!`] once. The manual's `rust.md` is the guide.
//!
//! This is a whole adapter, for a cluster of one server:
//!
//! ```
//! use whitewater::disk::{self, Entry, Save};
//! use whitewater::{Event, Raft, Role, Server, Start, Status};
//!
//! struct Alone;
//!
//! impl Server for Alone {
//!     fn describe() -> Raft {
//!         Raft::new("alone", "1.0")
//!     }
//!
//!     fn start(start: &Start) -> Self {
//!         Save::new().vote(disk::term() + 1, Some(start.id)).sync();
//!         for (index, entry) in (1..).zip(disk::entries(..)) {
//!             whitewater::apply(index, &entry.data);
//!         }
//!         Alone
//!     }
//!
//!     fn step(&mut self, event: Event) {
//!         if let Event::Propose { command, .. } = event {
//!             let index = disk::last_index() + 1;
//!             Save::new().append(index, [Entry::command(disk::term(), command.clone())]).sync();
//!             whitewater::apply(index, &command);
//!         }
//!     }
//!
//!     fn status(&self) -> Status {
//!         let (term, commit_index) = (disk::term(), disk::last_index());
//!         Status { role: Role::Leader, term, commit_index, ..Status::default() }
//!     }
//! }
//!
//! whitewater::export!(Alone);
//! ```
//!
//! # The rules
//!
//! - The functions of this crate act for the server that is running, so they need no handle. They
//!   panic if no server is running.
//! - Actions take effect in the order of your calls, and a crash can fall between any two.
//! - Servers, indexes, and terms count from 1. If your log begins at index 0, add 1 to each index.
//!
//! # What is simulated
//!
//! - [`Instant`](std::time::Instant) and [`SystemTime`](std::time::SystemTime) read the server's
//!   simulated clock. So do the clocks of the C library, but `getrusage` and `times` end the run.
//! - The operating system's random numbers come from the seed. So do those of `rand` and
//!   `/dev/urandom`, and the order of a `HashMap`.
//! - Each start of a server has its own thread-local variables. Statics are shared by the servers,
//!   but begin afresh whenever none is running: see [`Raft::keeps_statics`].
//! - Each panic is a finding, even if the library catches it.
//! - Each start of a server has its own process ID.
//! - Starting a thread or a process, sleeping, waiting with a timeout, or opening a socket ends the
//!   run, and names the caller. So does blocking the thread, as with a `std::sync::Mutex` that
//!   another task holds.
//!
//! # Rarer limits
//!
//! - The clock stands still during a step, so a loop that waits for it must await something.
//! - `select!` of `futures` makes the same choices for each seed, because a counter seeds it.
//! - Files, name resolution, and system calls that bypass the C library's wrappers are real. So is
//!   everything in another shared library that the adapter loads.
//! - A search formats no log lines. So a replay may differ from it if the arguments of a log line
//!   draw random numbers or create a `HashMap`.
//! - The servers share their statics, so don't install a global logger in `start`.
//! - The ID of a panic lacks its function if the adapter is stripped, replaces the panic hook, or
//!   has `panic = "abort"`.

#[cfg(not(all(
    target_os = "linux",
    target_env = "gnu",
    any(target_arch = "x86_64", target_arch = "aarch64")
)))]
compile_error!("Whitewater needs Linux with glibc, on x86-64 or AArch64");

// The layers, from the bottom up. A file uses only its own layer and those below, and no files form
// a circle: tests/source/circles checks that. So take a name from its module, not from this file.
//
// 1. abi has the C structs of the harness, which is the part of Whitewater that calls an adapter.
// 2. The parts of one server's state never call the harness: clock, random, shared,
//    disk/{entry, log, contents}, and task/{waits, interruptions, executor}.
// 3. node owns those parts, knows which server is running, and guards the calls of the harness.
// 4. The functions and types for adapters act on the running node: actions, status, sync, the rest
//    of disk and task, message, description, start, own_state, event, and calls.
// 5. server is the trait that an adapter implements, and async_server implements it for tasks.
// 6. process isolates the servers, panics and bridge report panics and log lines, and export gives
//    the harness its entry points.
//
// node.rs explains how clocks, tasks, and random numbers follow the seed.
//
// search stands apart. It runs in `cargo test`, and starts the program.
mod abi;
mod actions;
mod async_server;
mod bridge;
mod calls;
mod clock;
mod description;
pub mod disk;
mod event;
mod export;
mod message;
mod node;
mod own_state;
mod panics;
mod process;
mod random;
mod search;
mod server;
mod shared;
mod start;
mod status;
pub mod sync;
pub mod task;

pub use abi::{Quorum, RequestId};
pub use actions::{
    apply, apply_delay, fail, formed, is_recorded, leave, log, random, random_between, refuse,
    restore, restore_fails, serve_read, snapshot_fails, state, take_snapshot,
};
pub use async_server::{Async, AsyncServer};
pub use calls::{Call, call};
pub use description::{Needs, Obeys, Raft, Requests, Supports, Switch, paired_term};
pub use event::{Change, Event};
#[doc(hidden)]
pub use export::describe_to_harness;
pub use message::{Message, MessageKind, Reply, retransmit, send};
pub use own_state::{Observation, Outcome, Request, answer, observe};
pub use search::{Search, search};
pub use server::Server;
pub use start::Start;
pub use status::{Member, Role, Status, Suffrage, report};

/// Makes this crate the adapter for a [`Server`]. For an [`AsyncServer`], write
/// `export!(Async<Mine>)`.
///
/// It also chooses the system's allocator, so another `#[global_allocator]` doesn't compile. That
/// one would keep its free lists in statics and thread-local variables, which the kit replaces.
#[macro_export]
macro_rules! export {
    ($server:ty) => {
        #[global_allocator]
        static WHITEWATER_NEEDS_THE_SYSTEM_ALLOCATOR: ::std::alloc::System = ::std::alloc::System;

        #[unsafe(no_mangle)]
        extern "C" fn whitewater_raft() -> *const ::std::ffi::c_void {
            $crate::describe_to_harness::<$server>()
        }
    };
}
