//! The kit's state for one start of a server, and the way to the one that is running.

use std::cell::{Cell, OnceCell, RefCell};
use std::ptr;

use crate::calls::Calls;
use crate::clock::Clock;
use crate::disk::Disk;
use crate::random::Random;
use crate::task::Executor;
use crate::{Raft, Start, abi};

// The harness fails a call that does more than this.
const MOST_ACTIONS: usize = 1_000_000;
const MOST_BYTES: usize = 256 << 20;

thread_local! {
    static RUNNING: Cell<*const Node> = const { Cell::new(ptr::null()) };
}

pub(crate) struct Node {
    harness: *mut abi::Harness,
    /// The number of actions in the current call, and their bytes.
    demand: Cell<(usize, usize)>,
    /// It has failed, left, or crashed, so its actions have no effect.
    pub has_ended: Cell<bool>,
    /// Its first panic in the words of std, in case the process aborts before the call returns.
    pub last_words: OnceCell<String>,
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
            demand: Cell::default(),
            has_ended: Cell::new(false),
            last_words: OnceCell::new(),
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
        self.demand.take();
        RUNNING.set(self);
        if std::panic::catch_unwind(std::panic::AssertUnwindSafe(work)).is_err() {
            // The hook has reported a panic already, but `resume_unwind` doesn't call it.
            crate::fail("the server unwinds without a panic");
        }
        RUNNING.set(ptr::null());
    }

    /// Passes a valid harness to `action`, unless the server has ended.
    pub fn act<T: Default>(&self, action: impl FnOnce(*mut abi::Harness) -> T) -> T {
        self.act_on(0, 0, action)
    }

    /// Like `act`, for an action with data. Each entry or key is an item.
    ///
    /// The harness fails a call that exceeds a limit. At twice the limit, it assumes an endless
    /// loop, and throws an exception, which Rust can't catch. So this ends the loop in between.
    pub fn act_on<T: Default>(
        &self,
        items: usize,
        bytes: usize,
        action: impl FnOnce(*mut abi::Harness) -> T,
    ) -> T {
        let (actions_before, bytes_before) = self.demand.get();
        self.demand.set((actions_before + 1 + items, bytes_before + bytes));
        if (actions_before > MOST_ACTIONS || bytes_before > MOST_BYTES) && !std::thread::panicking()
        {
            self.abandon();
        }
        if self.has_ended.get() { T::default() } else { action(self.harness) }
    }

    /// Ends the run because of something that the simulation can't do, so the Raft gets no blame.
    pub fn give_up(&self, sentence: &str) {
        let sentence = abi::text(sentence);
        // SAFETY: The sentence outlives the call.
        self.act(|h| unsafe { ((*h).unobservable)(h, sentence.as_ptr()) });
        self.has_ended.set(true);
    }

    pub fn require_async(&self, deed: &str) {
        if !self.is_async.get() {
            misused(&format!("only an AsyncServer can {deed}"));
        }
    }

    fn abandon(&self) -> ! {
        self.demand.take();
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

pub(crate) fn act_on(bytes: &[u8], action: impl FnOnce(*mut abi::Harness)) {
    with(|node| node.act_on(0, bytes.len(), action));
}

/// Ends the run because of a mistake in the adapter.
pub(crate) fn misused(sentence: &str) -> ! {
    with(|node| {
        node.give_up(sentence);
        node.abandon()
    })
}
