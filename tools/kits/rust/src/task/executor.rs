//! Keeps the tasks and timers of a server, and chooses which task runs next.
//!
//! `node.rs` explains the rules, with an example.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::task::{Context, Wake, Waker};
use std::time::Instant;

use super::interruptions::{Interruptions, Resumption};
use super::waits::{TaskName, Wait, short_place};
use crate::abi;
use crate::clock::Clock;
use crate::random::Random;
use crate::shared::Shared;

/// The waker of a task.
struct TaskWaker {
    slot: usize,
    /// The task is ready, stalled, or finished, so waking it does nothing.
    ignores_wakes: AtomicBool,
    ready: Shared<Vec<usize>>,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        if !self.ignores_wakes.swap(true, Relaxed) {
            self.ready.lock().push(self.slot);
        }
    }
}

pub(crate) struct Task {
    work: Pin<Box<dyn Future<Output = ()>>>,
    waker: Arc<TaskWaker>,
    resumption: Resumption,
    name: TaskName,
    /// The futures of this crate that were pending in its last turn.
    waits: Vec<Wait>,
    /// The time at which the task was last polled.
    last_turn: Option<Instant>,
}

impl Task {
    /// Returns true if the task waits, but nobody else holds its waker.
    fn can_never_wake(&self) -> bool {
        !self.waker.ignores_wakes.load(Relaxed) && Arc::strong_count(&self.waker) == 1
    }

    /// Returns the line at which the task has last waited, if that is known, and the task's name.
    pub fn place(&self) -> String {
        match self.waits.first() {
            Some(wait) => format!("{}, in {}", short_place(wait.place), self.name),
            None => self.name.to_string(),
        }
    }

    /// Returns a sentence that says what the task waits for.
    fn describe(&self) -> String {
        let mut waits: Vec<_> = self.waits.iter().map(Wait::to_string).collect();
        waits.dedup();
        match (self.can_never_wake(), waits.is_empty()) {
            (true, _) => format!("{} can never wake, because nothing holds its waker", self.name),
            (false, true) => format!("{} waits for a future of another crate", self.name),
            (false, false) => format!("{} waits for {}", self.name, waits.join("\n    or for ")),
        }
    }
}

#[derive(Default)]
pub(crate) struct Executor {
    /// A slot is empty if it is free, or while its task runs.
    slots: RefCell<Vec<Option<Box<Task>>>>,
    free: RefCell<Vec<usize>>,
    ready: Shared<Vec<usize>>,
    /// The slots of the stalled tasks, each after the time at which its stall ends.
    stalled: RefCell<BTreeSet<(Instant, usize)>>,
    /// The timers, by their deadline and their number.
    pub(super) timers: RefCell<BTreeMap<(Instant, u64), Waker>>,
    pub(super) timer_count: Cell<u64>,
    /// The futures of this crate that the running task has found pending in this turn.
    pub waits: RefCell<Vec<Wait>>,
    /// The generator that chooses among the ready tasks.
    order: Random,
    election_timeout_max_us: u64,
    pub interruptions: Interruptions,
}

impl Executor {
    pub fn new(from: &abi::Start) -> Self {
        let order = Random::new(!from.seed);
        let interruptions = Interruptions::new(from, order.next());
        let election_timeout_max_us = u64::from(from.election_timeout_max_ms) * 1000;
        Self { interruptions, order, election_timeout_max_us, ..Self::default() }
    }

    pub fn spawn(&self, name: TaskName, work: impl Future<Output = ()> + 'static) {
        let slot = self.insert(name, work);
        self.ready.lock().push(slot);
    }

    /// Adds a task that the caller will poll first, and returns its slot.
    pub fn insert(&self, name: TaskName, work: impl Future<Output = ()> + 'static) -> usize {
        let mut slots = self.slots.borrow_mut();
        let slot = self.free.borrow_mut().pop().unwrap_or_else(|| {
            slots.push(None);
            slots.len() - 1
        });
        let waker = TaskWaker { slot, ignores_wakes: true.into(), ready: self.ready.clone() };
        slots[slot] = Some(Box::new(Task {
            work: Box::pin(work),
            waker: Arc::new(waker),
            resumption: Resumption::MayStall,
            name,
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

    /// Returns the earliest time at which a timer or a stall ends.
    pub fn next_wake_up(&self) -> Option<Instant> {
        let timer = self.timers.borrow().keys().next().map(|timer| timer.0);
        timer.into_iter().chain(self.stalled.borrow().first().map(|stall| stall.0)).min()
    }

    /// Returns the slot of the task to poll next, or `None` if the server is idle. Passes each
    /// task that stalls instead of running to `on_stall`, with the stall's microseconds.
    pub fn choose(&self, clock: &Clock, on_stall: impl Fn(&Task, u64)) -> Option<usize> {
        loop {
            let slot = {
                let mut ready = self.ready.lock();
                if ready.is_empty() {
                    return None;
                }
                let drawn = self.order.below(ready.len() as u64);
                ready.swap_remove(drawn as usize)
            };
            let mut slots = self.slots.borrow_mut();
            let task = slots[slot].as_mut().expect("only tasks are ready");
            let Some(stall_us) = self.interruptions.stall_before(task.resumption) else {
                return Some(slot);
            };
            task.resumption = Resumption::HasStalled;
            on_stall(task, stall_us);
            self.stalled.borrow_mut().insert((clock.now() + clock.duration(stall_us), slot));
        }
    }

    /// Gives a task one turn. If the task is still pending, this keeps what it waits for, for
    /// reports. Otherwise, it frees the slot.
    pub fn poll(&self, slot: usize, now: Instant) {
        let mut task = self.slots.borrow_mut()[slot].take().expect("the slot has a task");
        task.waker.ignores_wakes.store(false, Relaxed);
        self.waits.borrow_mut().clear();
        let waker = Waker::from(task.waker.clone());
        let result = task.work.as_mut().poll(&mut Context::from_waker(&waker));
        task.resumption = self.interruptions.end_turn();
        if result.is_pending() {
            std::mem::swap(&mut task.waits, &mut self.waits.borrow_mut());
            task.last_turn = Some(now);
            self.slots.borrow_mut()[slot] = Some(task);
            return;
        }
        // A task that woke itself during its last turn is still in the ready list.
        let is_listed = task.waker.ignores_wakes.swap(true, Relaxed);
        if is_listed {
            self.ready.lock().retain(|&other| other != slot);
        }
        self.free.borrow_mut().push(slot);
    }

    /// Drops all tasks, also those that a destructor spawns.
    pub fn drop_tasks(&self) {
        self.free.take();
        let pop = || self.slots.borrow_mut().pop();
        for task in std::iter::from_fn(pop) {
            // A destructor may panic because a task that it relies on is dropped already. A real
            // crash runs no destructors, so that is no finding.
            let _ = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| drop(task)));
        }
    }

    /// Returns a line for each task that has waited for longer than any election timeout. Tasks
    /// that can never wake come first, and equal lines are merged.
    pub fn describe_waits(&self, clock: &Clock) -> String {
        let now = clock.now();
        let longest_timeout = clock.duration(self.election_timeout_max_us);
        // The clock advances only when the server gets an event. If no timer is due soon, its last
        // event may be long past, so each wait is listed.
        let knows_time = self.next_wake_up().is_some_and(|next| next <= now + 2 * longest_timeout);
        let mut groups = BTreeMap::new();
        for task in self.slots.borrow().iter().flatten() {
            let Some(since) = task.last_turn else { continue };
            if !knows_time || now - since > longest_timeout || task.can_never_wake() {
                let key = (!task.can_never_wake(), task.describe());
                let (count, earliest) = groups.entry(key).or_insert((0, since));
                *count += 1;
                *earliest = since.min(*earliest);
            }
        }
        let lines = groups.into_iter().map(|((_, text), (count, since))| {
            let ms = clock.harness_us_at(since) / 1000;
            let times = if count > 1 { format!(", {count} times") } else { String::new() };
            format!("since {}.{:03}s on its clock{times}: {text}\n", ms / 1000, ms % 1000)
        });
        lines.collect()
    }
}
