//! The kit's state for one start of a server, and the access to the server that is running.
//!
//! # How a run repeats
//!
//! A seed must always give the same run. But an async library reads the clock, draws random
//! numbers, and lets a runtime choose the order of its tasks. So each start of a server gets a
//! `Node` with its own clock, generators, and executor, and a restart begins with new ones. The
//! harness calls one server at a time. `RUNNING` then points to that server's node, and
//! `process/system.rs` answers the library's calls of the C library from it.
//!
//! **Time.** The harness passes the server's time with each event, and nothing else moves the
//! clock. `Instant::now` and `SystemTime::now` both read it. So work takes no time, not even a
//! blocking save, and a timer is only a deadline in a map. The server asks the harness for a tick
//! at its earliest deadline. Any event first wakes all tasks whose deadlines have passed.
//!
//! **Order.** An event for the adapter's `handle`, such as a message, gets a new task, whose first
//! turn comes before all others. After that, the executor draws one of the ready tasks, polls it,
//! and repeats until none is ready. It ignores how long a task has been ready, and whose deadline
//! was earlier, because a runtime with threads promises no such order either.
//!
//! **Interruptions.** A real thread can lose the processor anywhere, but a future only at an
//! `await`. So each time a future of this crate is ready, the kit may end the task's turn, at the
//! scenario's rates. The task still gets the result, and runs on to its next future of this crate,
//! which is then pending even if it could be ready. A task that *yields* is ready again at once. A
//! task that *stalls* waits for a drawn time, which no wake-up shortens, while the server's other
//! tasks go on. Futures of other crates are never interrupted, but any task may stall before a
//! turn.
//!
//! Since work takes no time, a task that is always ready would stop the clock. So after 2,000 turns
//! and ready futures in one event, the next task stalls for 2 ms, even if the rates are 0. That
//! can't help a loop that neither awaits a future of this crate nor returns to the executor.
//!
//! **Randomness.** Three generators come from the seed of the start. `Node::random` serves
//! `whitewater::random` and the operating system's random bytes, which seed `rand` and `HashMap`.
//! The second chooses among the ready tasks, and the third decides on interruptions. A draw from
//! one never shifts the numbers of another. `process/mod.rs` explains why the library's own
//! generators begin afresh, too.
//!
//! **An example.** On n2, task A sleeps until 150 ms, and task B until 160 ms. Task C waits for a
//! channel. The scenario pauses n2, so its next event is a message at 170 ms.
//!
//! 1. The clock jumps to 170 ms, and A and B become ready.
//! 2. The message's task runs first. It sends into the channel, so C is ready, too.
//! 3. The executor draws B from the three, although A's deadline was earlier. B finds its sleep
//!    ready, and a stall of 3 ms is drawn. B still sends a heartbeat, but its next `lock().await`
//!    is pending, although the lock is free.
//! 4. A and C run in a drawn order, and both read 170 ms. Either may take the lock before B.
//! 5. No task is ready, so n2 asks for a tick at 173 ms. B then tries the lock.
//!
//! Another seed may run A first, or stall nobody. This seed always gives these five steps.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::ptr;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use crate::abi;
use crate::clock::Clock;
use crate::disk::contents::Disk;
use crate::random::Random;
use crate::task::executor::Executor;
use crate::task::waits::Wait;

// The limits of the harness for one call of the adapter, such as one step.
const MOST_ACTIONS: usize = 1_000_000;
const MOST_BYTES: usize = 256 << 20;

thread_local! {
    static RUNNING: Cell<*const Node> = const { Cell::new(ptr::null()) };
}

/// The kit's state for one start of a server.
pub(crate) struct Node {
    harness: *mut abi::Harness,
    /// The number of actions since the harness has last called the adapter, and their bytes.
    usage: Cell<(usize, usize)>,
    /// True once the server has failed, left, or crashed. Its actions then have no effect.
    pub has_ended: Cell<bool>,
    /// The message of the server's first panic. The kit prints it if the process aborts.
    pub first_panic: OnceCell<String>,
    pub is_async: Cell<bool>,
    /// True if the run writes a trace, so that log lines have to be formatted.
    pub is_recorded: bool,
    pub apply_delay_us: Cell<u64>,
    pub incarnation: u64,
    /// The simulated process ID. Linux has none that high, so no real process shares it.
    pub process_id: i32,
    /// The number of servers in the initial configuration.
    pub initial_members: usize,
    pub clock: Clock,
    pub random: Random,
    pub disk: RefCell<Disk>,
    pub calls: RefCell<Calls>,
    pub executor: Executor,
}

type OnReply = Box<dyn FnOnce(Vec<u8>)>;

/// The requests that a server has sent with `call`, and those that it has received.
#[derive(Default)]
pub(crate) struct Calls {
    /// The number of requests that the server has sent.
    pub count: u64,
    /// A callback for each request that still waits for its reply, by the request's number.
    pub open: BTreeMap<u64, OnReply>,
    /// One bit for each request that has arrived, by caller, incarnation, and number / 64.
    pub arrived: BTreeMap<[u64; 3], u64>,
}

impl Node {
    /// `timeout` is `Raft::fixed_election_timeout`, which sets the speed of the clock.
    ///
    /// # Safety
    ///
    /// `harness` and `from` must be the arguments of the harness's current call.
    pub unsafe fn new(
        harness: *mut abi::Harness,
        from: &abi::Start,
        timeout: Option<Duration>,
    ) -> Self {
        Self {
            harness,
            usage: Cell::default(),
            has_ended: Cell::new(false),
            first_panic: OnceCell::new(),
            is_async: Cell::new(false),
            is_recorded: from.is_recorded != 0,
            apply_delay_us: Cell::new(from.apply_delay_us),
            incarnation: from.incarnation,
            process_id: 5_000_000 + (from.seed % 1_000_000) as i32,
            initial_members: from.member_count as usize,
            clock: Clock::new(from, timeout),
            random: Random::new(from.seed),
            // SAFETY: The caller promises that `from` belongs to the harness's current call.
            disk: RefCell::new(unsafe { Disk::from_abi(from) }),
            calls: RefCell::default(),
            executor: Executor::new(from),
        }
    }

    /// Makes this the running server during `work`. A panic ends that work and the server.
    pub fn run(&self, work: impl FnOnce()) {
        self.usage.take();
        RUNNING.set(self);
        if std::panic::catch_unwind(std::panic::AssertUnwindSafe(work)).is_err() {
            // After a panic, the panic hook has already ended the server. This covers
            // `resume_unwind`, which skips the hook.
            let reason = c"the server unwinds without a panic";
            // SAFETY: The reason is static.
            self.end_with(|h| unsafe { ((*h).fail)(h, reason.as_ptr()) });
        }
        RUNNING.set(ptr::null());
    }

    /// Passes a valid harness to `action`, unless the server has ended. `items` is the number of
    /// entries and keys that the action carries, and `bytes` is the size of its data.
    ///
    /// The harness fails a step with more than `MOST_ACTIONS` or `MOST_BYTES`. At twice that, it
    /// assumes an endless loop, and throws a C++ exception, which Rust can't catch. So this unwinds
    /// the server's stack as soon as the limit is exceeded.
    pub fn act_on<T: Default>(
        &self,
        items: usize,
        bytes: usize,
        action: impl FnOnce(*mut abi::Harness) -> T,
    ) -> T {
        let (actions_before, bytes_before) = self.usage.get();
        self.usage.set((actions_before + 1 + items, bytes_before + bytes));
        let is_over_limit = actions_before > MOST_ACTIONS || bytes_before > MOST_BYTES;
        if is_over_limit && !std::thread::panicking() {
            self.unwind();
        }
        if self.has_ended.get() { T::default() } else { action(self.harness) }
    }

    /// Does the server's last action. Later ones have no effect.
    pub fn end_with(&self, action: impl FnOnce(*mut abi::Harness)) {
        self.act_on(0, 0, action);
        self.has_ended.set(true);
    }

    /// Ends the run because of something that the simulation can't do, so the Raft gets no blame.
    pub fn give_up(&self, sentence: &str) {
        let sentence = abi::text(sentence);
        // SAFETY: The sentence outlives the call.
        self.end_with(|h| unsafe { ((*h).unobservable)(h, sentence.as_ptr()) });
    }

    /// Ends the run with the error "only an AsyncServer can `action`", unless this is one.
    pub fn require_async(&self, action: &str) {
        if !self.is_async.get() {
            misused(&format!("only an AsyncServer can {action}"));
        }
    }

    /// Ends the server and unwinds its stack, without reporting a panic.
    fn unwind(&self) -> ! {
        self.usage.take();
        self.has_ended.set(true);
        std::panic::resume_unwind(Box::new(()))
    }
}

/// Calls `work` with the running server. Returns `None` if no server is running.
pub fn try_with<T>(work: impl FnOnce(&Node) -> T) -> Option<T> {
    // SAFETY: The pointer is set only during `Node::run`, which borrows the node.
    unsafe { RUNNING.get().as_ref() }.map(work)
}

/// Calls `work` with the running server. Panics if no server is running.
pub fn with<T>(work: impl FnOnce(&Node) -> T) -> T {
    try_with(work).expect("this function of whitewater works only while it runs a server")
}

/// Does an action of the running server that carries no data. See [`Node::act_on`].
pub fn act<T: Default>(action: impl FnOnce(*mut abi::Harness) -> T) -> T {
    with(|node| node.act_on(0, 0, action))
}

/// Does an action of the running server that carries these bytes. See [`Node::act_on`].
pub fn act_on(bytes: &[u8], action: impl FnOnce(*mut abi::Harness)) {
    with(|node| node.act_on(0, bytes.len(), action));
}

/// Polls a future of this crate with `attempt`, unless the running task has to yield first.
pub fn poll<T>(wait: Wait, context: &Context, attempt: impl FnOnce(&Waker) -> Poll<T>) -> Poll<T> {
    with(|node| {
        let interruptions = &node.executor.interruptions;
        let result = if interruptions.is_turn_over() {
            context.waker().wake_by_ref();
            Poll::Pending
        } else {
            attempt(context.waker())
        };
        match result {
            _ if !node.is_async.get() => {} // the adapter has an executor of its own
            Poll::Ready(_) => interruptions.after_ready_future(),
            Poll::Pending => node.executor.waits.borrow_mut().push(wait),
        }
        result
    })
}

/// Ends the run because of a mistake in the adapter.
pub fn misused(sentence: &str) -> ! {
    with(|node| {
        node.give_up(sentence);
        node.unwind()
    })
}
