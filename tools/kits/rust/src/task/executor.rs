//! Keeps the tasks and timers of a server, and chooses which task runs next.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::task::{Context, Wake, Waker};
use std::time::Instant;

use super::interruptions::{Interruptions, Resumption};
use super::{Origin, Wait};
use crate::abi;
use crate::node::Node;
use crate::random::Random;
use crate::sync::Shared;

type Work = Pin<Box<dyn Future<Output = ()>>>;

/// The waker of a task.
struct Alarm {
    slot: usize,
    /// The task is ready, stalled, or finished, so waking it does nothing.
    is_muted: AtomicBool,
    ready: Shared<Vec<usize>>,
}

impl Wake for Alarm {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        if !self.is_muted.swap(true, Relaxed) {
            self.ready.lock().push(self.slot);
        }
    }
}

pub(super) struct Task {
    work: Work,
    alarm: Arc<Alarm>,
    waker: Waker,
    resumption: Resumption,
    pub origin: Origin,
    /// The futures of this crate that were pending in its last turn.
    pub waits: Vec<Wait>,
    pub last_turn: Option<Instant>,
}

impl Task {
    /// Returns true if it waits, but nobody else holds its waker.
    pub fn is_forgotten(&self) -> bool {
        !self.alarm.is_muted.load(Relaxed) && Arc::strong_count(&self.alarm) == 2
    }
}

#[derive(Default)]
pub(crate) struct Executor {
    /// A slot is empty if it is free, or while its task runs.
    pub(super) slots: RefCell<Vec<Option<Box<Task>>>>,
    free: RefCell<Vec<usize>>,
    ready: Shared<Vec<usize>>,
    stalled: RefCell<BTreeSet<(Instant, usize)>>,
    /// The timers, by their deadline and their number.
    pub(super) timers: RefCell<BTreeMap<(Instant, u64), Waker>>,
    pub(super) timer_count: Cell<u64>,
    /// The waits of the running task.
    pub(super) waits: RefCell<Vec<Wait>>,
    order: Random,
    pub interruptions: Interruptions,
}

impl Executor {
    pub fn new(from: &abi::Start) -> Self {
        let order = Random::new(!from.seed);
        Self { interruptions: Interruptions::new(from, order.next()), order, ..Self::default() }
    }

    pub fn spawn(&self, origin: Origin, work: Work) {
        let slot = self.insert(origin, work);
        self.ready.lock().push(slot);
    }

    /// Adds a task that the caller will poll first, and returns its slot.
    pub fn insert(&self, origin: Origin, work: Work) -> usize {
        let mut slots = self.slots.borrow_mut();
        let slot = self.free.borrow_mut().pop().unwrap_or_else(|| {
            slots.push(None);
            slots.len() - 1
        });
        let alarm = Arc::new(Alarm { slot, is_muted: true.into(), ready: self.ready.clone() });
        slots[slot] = Some(Box::new(Task {
            work,
            waker: alarm.clone().into(),
            alarm,
            resumption: Resumption::MayStall,
            origin,
            waits: Vec::new(),
            last_turn: None,
        }));
        slot
    }

    /// Wakes the tasks whose timers or stalls have ended.
    pub fn begin_event(&self, now: Instant) {
        self.interruptions.begin_event();
        let pop_due = || {
            let mut timers = self.timers.borrow_mut();
            timers.first_entry().filter(|timer| timer.key().0 <= now).map(|timer| timer.remove())
        };
        std::iter::from_fn(pop_due).for_each(Waker::wake);
        let mut stalled = self.stalled.borrow_mut();
        while let Some(&(_, slot)) = stalled.first().filter(|(end, _)| *end <= now) {
            stalled.pop_first();
            self.ready.lock().push(slot);
        }
    }

    pub fn next_wake_up(&self) -> Option<Instant> {
        let timer = self.timers.borrow().keys().next().map(|timer| timer.0);
        timer.into_iter().chain(self.stalled.borrow().first().map(|stall| stall.0)).min()
    }

    /// Returns the slot of the task to poll next, or `None` if the server is idle.
    pub fn choose(&self, node: &Node) -> Option<usize> {
        loop {
            let slot = {
                let mut ready = self.ready.lock();
                let count = Some(ready.len() as u64).filter(|&count| count > 0)?;
                ready.swap_remove(self.order.below(count) as usize)
            };
            let mut slots = self.slots.borrow_mut();
            let task = slots[slot].as_mut().expect("only tasks are ready");
            let Some(stall_us) = self.interruptions.stall_before(task.resumption) else {
                return Some(slot);
            };
            task.resumption = Resumption::HasStalled;
            task.report_stall(node, stall_us);
            self.stalled
                .borrow_mut()
                .insert((node.clock.now() + node.clock.duration(stall_us), slot));
        }
    }

    pub fn poll(&self, slot: usize, now: Instant) {
        let mut task = self.slots.borrow_mut()[slot].take().expect("the slot has a task");
        task.alarm.is_muted.store(false, Relaxed);
        self.waits.borrow_mut().clear();
        let result = task.work.as_mut().poll(&mut Context::from_waker(&task.waker));
        task.resumption = self.interruptions.end_turn();
        if result.is_pending() {
            std::mem::swap(&mut task.waits, &mut self.waits.borrow_mut());
            task.last_turn = Some(now);
            self.slots.borrow_mut()[slot] = Some(task);
            return;
        }
        if task.alarm.is_muted.swap(true, Relaxed) {
            self.ready.lock().retain(|&other| other != slot);
        }
        self.free.borrow_mut().push(slot);
    }

    /// Drops all tasks, also those that a destructor spawns.
    pub fn drop_tasks(&self) {
        self.free.take();
        let pop = || self.slots.borrow_mut().pop();
        for task in std::iter::from_fn(pop) {
            // A destructor may panic because its peer is gone. A real crash would run neither.
            let _ = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| drop(task)));
        }
    }
}
