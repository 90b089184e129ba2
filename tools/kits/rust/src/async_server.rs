//! Wraps an `AsyncServer`, whose Raft has tasks, as a `Server`, which runs step by step.

use std::cell::OnceCell;
use std::collections::VecDeque;
use std::rc::Rc;

use crate::description::{Raft, Supports};
use crate::event::Event;
use crate::node::{self, Node};
use crate::server::Server;
use crate::start::Start;
use crate::status::{Role, Status, report};
use crate::task::waits::TaskName;
use crate::{abi, calls, disk};

/// One start of one server of a Raft that has [tasks](crate::task).
///
/// A crash drops the value and all tasks. Their destructors run, but can neither save nor send.
///
/// ```
/// use whitewater::sync::{mpsc, watch};
/// use whitewater::{Async, AsyncServer, Event, Raft, Start, Status, task};
/// # async fn main_loop(_: Start, _: mpsc::Receiver<Event>, _: watch::Sender<Status>) {}
///
/// struct Mine {
///     inbox: mpsc::Sender<Event>,
///     status: watch::Receiver<Status>,
/// }
///
/// impl AsyncServer for Mine {
///     fn describe() -> Raft {
///         Raft::new("mine", "1.0")
///     }
///
///     async fn start(start: &Start) -> Self {
///         let (inbox, events) = mpsc::channel(64);
///         let (publisher, status) = watch::channel(Status::default());
///         task::spawn_named("main loop", main_loop(start.clone(), events, publisher));
///         Mine { inbox, status }
///     }
///
///     async fn handle(&self, event: Event) {
///         self.inbox.send(event).await.expect("the main loop runs");
///     }
///
///     fn status(&self) -> Status {
///         self.status.borrow().clone()
///     }
/// }
///
/// whitewater::export!(Async<Mine>);
/// ```
#[expect(async_fn_in_trait, reason = "the executor has one thread, so no future must be Send")]
pub trait AsyncServer: Sized + 'static {
    /// Describes the library. Whitewater fits its search to that.
    fn describe() -> Raft;

    /// Creates the server from what has survived on its [`disk`]. Events wait until it returns.
    async fn start(start: &Start) -> Self;

    /// Passes an event to the library. Each call has a task of its own, and they begin in the order
    /// of the events. The kit keeps `Tick` and `Saved` to itself.
    async fn handle(&self, event: Event);

    /// Returns the library's state. The kit asks whenever a task has run, and another task may hold
    /// an async lock then. It ignores `next_tick`.
    fn status(&self) -> Status;
}

/// Makes a [`Server`] of an [`AsyncServer`], for [`export!`](crate::export).
pub struct Async<S> {
    /// The adapter's server, which is missing until the adapter's `start` has returned.
    server: Rc<OnceCell<S>>,
    /// The events that have not been passed to `handle` yet.
    inbox: VecDeque<Event>,
    status: Status,
    /// The highest term that the adapter's status has had.
    highest_term: u64,
}

impl<S: AsyncServer> Server for Async<S> {
    fn describe() -> Raft {
        let raft = S::describe();
        Raft { supports: raft.supports | Supports::THREADS, ..raft }
    }

    /// Spawns the adapter's `start` as the first task, and runs tasks until none is ready. Until
    /// `start` has returned, the status is that of a follower with its snapshot.
    fn start(start: &Start) -> Self {
        let commit_index = disk::snapshot().map_or(0, |snapshot| snapshot.index);
        let status = Status { role: Role::Follower, commit_index, ..Status::default() };
        let mut this =
            Self { server: Rc::default(), inbox: VecDeque::new(), status, highest_term: 0 };
        let (server, start) = (this.server.clone(), start.clone());
        node::with(|node| {
            node.is_async.set(true);
            // Saves block during `start`, because the server has no status yet that the checks
            // could read while it waits for its disk.
            node.disk.borrow_mut().is_blocking = true;
            node.executor.spawn(TaskName::Kit("start"), async move {
                let started = S::start(&start).await;
                server.get_or_init(|| started);
                node::with(|node| {
                    node.disk.borrow_mut().is_blocking = false;
                    node.executor.interruptions.enable();
                });
            });
            this.run_until_idle(node);
        });
        this
    }

    fn step(&mut self, event: Event) {
        node::with(|node| {
            self.inbox.extend(match event {
                Event::Tick | Event::Saved(_) => None,
                Event::Message { from, data } => calls::receive(node, from, data),
                other => Some(other),
            });
            self.run_until_idle(node);
        });
    }

    fn status(&self) -> Status {
        Status { next_tick: node::with(|node| node.executor.next_wake_up()), ..self.status.clone() }
    }
}

impl<S: AsyncServer> Async<S> {
    /// Polls tasks until none is ready. During one event, a leader may commit an entry in one task,
    /// and step down in the next. The checks need that order, so this reports a changed status
    /// before it polls the next task.
    fn run_until_idle(&mut self, node: &Node) {
        let now = node.clock.now();
        node.executor.begin_event(now);
        let mut has_changed = false;
        while !node.has_ended.get() {
            let Some(task) = self.spawn_handler(node).or_else(|| choose_task(node)) else { break };
            if has_changed {
                report(&self.status);
            }
            node.executor.poll(task, now);
            has_changed = self.update_status();
        }
    }

    /// Adds a task for the oldest event in the inbox, and returns its slot. Returns `None` if there
    /// is no event, or if the server hasn't started yet.
    fn spawn_handler(&mut self, node: &Node) -> Option<usize> {
        self.server.get()?;
        let (event, server) = (self.inbox.pop_front()?, self.server.clone());
        let handler = async move { server.get().expect("it has started").handle(event).await };
        Some(node.executor.insert(TaskName::Kit("handle"), handler))
    }

    /// Asks the adapter for its status. Returns true if the role, the term, the commit index, or
    /// the index of the members has changed.
    fn update_status(&mut self) -> bool {
        let essentials =
            |status: &Status| (status.role, status.term, status.commit_index, status.members_index);
        let before = essentials(&self.status);
        if let Some(server) = self.server.get() {
            self.status = server.status();
            self.highest_term = self.highest_term.max(self.status.term);
        }
        // n1 leads term 4, and hears of term 5. Its task saves that term, and publishes its new
        // state only when the save is durable. The checks take n1 to be in term 5 from the start of
        // the save, so this reports n1 as a follower in term 5 meanwhile.
        if self.highest_term < disk::term() {
            let status = &mut self.status;
            (status.term, status.leader, status.lease_end) = (disk::term(), None, None);
            status.match_index.clear();
            status.votes_received.clear();
            if !matches!(status.role, Role::Learner | Role::Unknown) {
                status.role = Role::Follower;
            }
        }
        essentials(&self.status) != before
    }
}

/// Returns the slot of the task to poll next, and tells the harness of each task that stalls.
fn choose_task(node: &Node) -> Option<usize> {
    node.executor.choose(&node.clock, |task, us| {
        let place = abi::text(&if node.is_recorded { task.place() } else { String::new() });
        // SAFETY: The string `place` outlives the call.
        node::act(|h| unsafe { ((*h).stall)(h, us, place.as_ptr()) });
    })
}
