//! Notes what each task waits for, to explain stalls, and a server that is stuck.

use std::collections::BTreeMap;
use std::fmt;
use std::panic::Location;
use std::task::{Context, Poll, Waker};

use super::executor::{Executor, Task};
use crate::abi;
use crate::node::{self, Node};
use crate::panics::short_place;

/// The name of a task in reports.
pub(crate) enum Origin {
    /// The kit calls this method of the adapter.
    Kit(&'static str),
    Place(&'static Location<'static>),
    Name(String),
}

/// A future of this crate, and the place where the library or its adapter has made it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    what: &'static str,
    place: &'static Location<'static>,
}

impl Wait {
    #[track_caller]
    pub fn here(what: &'static str) -> Self {
        Self { what, place: Location::caller() }
    }

    /// Polls the future with `attempt`, unless the task has to yield first.
    pub fn poll<T>(
        self,
        context: &Context<'_>,
        attempt: impl FnOnce(&Waker) -> Poll<T>,
    ) -> Poll<T> {
        node::with(|node| {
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
                Poll::Pending => node.executor.waits.borrow_mut().push(self),
            }
            result
        })
    }
}

impl fmt::Display for Wait {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} at {}", self.what, short_place(self.place))
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kit(method) => write!(out, "the adapter's `{method}`"),
            Self::Place(place) => write!(out, "the task from {}", short_place(place)),
            Self::Name(name) => write!(out, "the task {name:?}"),
        }
    }
}

impl Task {
    pub fn report_stall(&self, node: &Node, us: u64) {
        let place = abi::text(&match self.waits.first() {
            _ if !node.is_recorded => String::new(),
            Some(wait) => format!("{}, in {}", short_place(wait.place), self.origin),
            None => self.origin.to_string(),
        });
        // SAFETY: The place outlives the call.
        node.act(|h| unsafe { ((*h).stall)(h, us, place.as_ptr()) });
    }

    fn describe(&self) -> String {
        let mut waits: Vec<_> = self.waits.iter().map(Wait::to_string).collect();
        waits.dedup();
        match (self.is_forgotten(), waits.is_empty()) {
            (true, _) => format!("{} can never wake, because nothing holds its waker", self.origin),
            (false, true) => format!("{} waits for a future of another crate", self.origin),
            (false, false) => format!("{} waits for {}", self.origin, waits.join("\n    or for ")),
        }
    }
}

impl Executor {
    /// Lists the tasks that have waited for longer than any election timeout, those first that can
    /// never wake.
    pub fn describe_waits(&self, node: &Node) -> String {
        let (now, long) = (node.clock.now(), node.start.election_timeout_max);
        // Only events tell the time. So if no timer is due soon, any wait may have been long.
        let knows_time = self.next_wake_up().is_some_and(|next| next <= now + 2 * long);
        let mut groups = BTreeMap::new();
        for task in self.slots.borrow().iter().flatten() {
            let Some(since) = task.last_turn else { continue };
            if !knows_time || now - since > long || task.is_forgotten() {
                let key = (!task.is_forgotten(), task.describe());
                let (count, first) = groups.entry(key).or_insert((0, since));
                (*count, *first) = (*count + 1, since.min(*first));
            }
        }
        let lines = groups.into_iter().map(|((_, text), (count, since))| {
            let ms = node.clock.reading_at(since) / 1000;
            let times = if count > 1 { format!(", {count} times") } else { String::new() };
            format!("since {}.{:03}s on its clock{times}: {text}\n", ms / 1000, ms % 1000)
        });
        lines.collect()
    }
}
