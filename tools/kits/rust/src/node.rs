//! The kit's state for one start of a server, and the way to the one that is running.

use std::cell::{Cell, RefCell};
use std::ptr;

use crate::calls::Calls;
use crate::clock::Clock;
use crate::disk::Disk;
use crate::random::Random;
use crate::task::Executor;
use crate::{Raft, Start, abi};

/// The harness fails a call with more actions than this.
const MOST_ACTIONS: u32 = 1_000_000;

thread_local! {
    static RUNNING: Cell<*const Node> = const { Cell::new(ptr::null()) };
}

pub(crate) struct Node {
    harness: *mut abi::Harness,
    /// The number of actions in the current call.
    actions: Cell<u32>,
    /// It has failed, left, or crashed, so its actions have no effect.
    pub has_ended: Cell<bool>,
    pub is_async: Cell<bool>,
    pub is_recorded: bool,
    pub apply_delay_us: Cell<u64>,
    pub start: Start,
    pub clock: Clock,
    pub random: Random,
    pub disk: RefCell<Disk>,
    pub calls: RefCell<Calls>,
    pub executor: Executor,
}

impl Node {
    /// # Safety
    ///
    /// `harness` and `from` must be the arguments of the harness's current call.
    pub unsafe fn new(harness: *mut abi::Harness, from: &abi::Start, raft: &Raft) -> Self {
        let clock = Clock::new(from, raft.fixed_election_timeout);
        // SAFETY: Both ask what this function asks.
        let (start, disk) = unsafe { (Start::read(from, &raft.options, &clock), Disk::read(from)) };
        Self {
            harness,
            actions: Cell::new(0),
            has_ended: Cell::new(false),
            is_async: Cell::new(false),
            is_recorded: from.is_recorded != 0,
            apply_delay_us: Cell::new(from.apply_delay_us),
            start,
            clock,
            random: Random::new(from.seed),
            disk: RefCell::new(disk),
            calls: RefCell::default(),
            executor: Executor::new(from),
        }
    }

    /// Makes this the running server during `work`. A panic ends that work and the server.
    pub fn run(&self, work: impl FnOnce()) {
        self.actions.set(0);
        RUNNING.set(self);
        if std::panic::catch_unwind(std::panic::AssertUnwindSafe(work)).is_err() {
            // The hook has reported a panic already, but `resume_unwind` doesn't call it.
            crate::fail("the server unwinds without a panic");
        }
        RUNNING.set(ptr::null());
    }

    /// Passes a valid harness to `action`, unless the server has ended.
    pub fn act<T: Default>(&self, action: impl FnOnce(*mut abi::Harness) -> T) -> T {
        if self.has_ended.get() {
            return T::default();
        }
        // The harness has failed the run by now. It would end the loop with an exception, which
        // Rust can't catch.
        if self.actions.replace(self.actions.get() + 1) > MOST_ACTIONS && !std::thread::panicking()
        {
            self.abandon();
        }
        action(self.harness)
    }

    /// Ends the run because of something that the simulation can't do, so the Raft gets no blame.
    pub fn give_up(&self, sentence: &str) {
        let sentence = abi::text(sentence);
        // SAFETY: The sentence outlives the call.
        self.act(|h| unsafe { ((*h).unobservable)(h, sentence.as_ptr()) });
        self.has_ended.set(true);
    }

    fn abandon(&self) -> ! {
        self.has_ended.set(true);
        std::panic::resume_unwind(Box::new(()))
    }
}

/// Returns `None` if no server is running.
pub(crate) fn try_with<T>(work: impl FnOnce(&Node) -> T) -> Option<T> {
    // SAFETY: The pointer is set only during `Node::run`, which borrows the node.
    unsafe { RUNNING.get().as_ref() }.map(work)
}

pub(crate) fn with<T>(work: impl FnOnce(&Node) -> T) -> T {
    try_with(work).expect("this function of whitewater works only while it runs a server")
}

pub(crate) fn act<T: Default>(action: impl FnOnce(*mut abi::Harness) -> T) -> T {
    with(|node| node.act(action))
}

/// Ends the run because of a mistake in the adapter.
pub(crate) fn misused(sentence: &str) -> ! {
    with(|node| {
        node.give_up(sentence);
        node.abandon()
    })
}
