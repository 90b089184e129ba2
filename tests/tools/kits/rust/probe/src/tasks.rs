//! An async server that tries the executor and calls.

use std::cell::RefCell;
use std::future::pending;
use std::rc::Rc;
use std::time::{Duration, Instant};

use whitewater::disk::Save;
use whitewater::sync::mpsc;
use whitewater::task::{self, sleep, spawn, timeout};
use whitewater::{AsyncServer, Event, Message, MessageKind, Raft, Start, Status};

use crate::Deed;
use crate::process::{Guard, note, start};

pub const MS: Duration = Duration::from_millis(1);

pub const DEEDS: &[Deed] = &[
    ("race", || drop(spawn(race()))),
    ("guards", hold_guards),
    ("stick", get_stuck),
    ("ask", || drop(spawn(ask()))),
    ("tell", || whitewater::send(2, message(vec![7]))),
    ("spin", || drop(spawn(spin()))),
    ("relay", || relay(Instant::now() + 5 * MS)),
    ("nap", || drop(spawn(nap()))),
    ("flush", || drop(spawn(flush()))),
];

pub struct Tasks;

impl AsyncServer for Tasks {
    fn describe() -> Raft {
        unreachable!("the probe describes all its kinds")
    }

    /// Takes a while, so the first events have to wait.
    async fn start(_: &Start) -> Self {
        sleep(MS).await;
        Tasks
    }

    async fn handle(&self, event: Event) {
        match event {
            Event::Operation { name, .. } => crate::perform(&name),
            Event::Message { data, .. } => note("message", data),
            Event::Call { data, reply, .. } => {
                note("request", &data);
                sleep(100 * MS).await;
                reply.send(message(data));
            }
            _ => {}
        }
    }

    fn status(&self) -> Status {
        crate::follower(None)
    }
}

fn message(data: Vec<u8>) -> Message {
    Message::new(MessageKind::Plain, 0, data)
}

/// Lets three tasks write their letter twice, with only futures in between that are ready.
async fn race() {
    let (letters, begin) = (Rc::new(RefCell::new(String::new())), Instant::now());
    let racers = ['a', 'b', 'c'].map(|letter| {
        let letters = letters.clone();
        task::spawn_named("racer", async move {
            for _ in 0..2 {
                sleep(Duration::ZERO).await;
                letters.borrow_mut().push(letter);
            }
        })
    });
    for racer in racers {
        racer.await;
    }
    note("order", (letters.take(), begin.elapsed()));
}

async fn hold<T>(_value: T) {
    pending().await
}

/// A value whose destructor spawns a task, and panics.
pub struct Spiteful;

impl Drop for Spiteful {
    fn drop(&mut self) {
        spawn(hold(Guard("late task")));
        panic!("its peer is gone");
    }
}

fn hold_guards() {
    spawn(hold(Guard("task")));
    spawn(hold(Spiteful));
}

fn get_stuck() {
    task::spawn_named("forgotten", pending::<()>());
    spawn(async {
        let (_sender, mut receiver) = mpsc::channel::<()>(1);
        receiver.recv().await
    });
}

async fn ask() {
    note("reply", whitewater::call(2, message(vec![start().incarnation as u8])).await);
}

async fn spin() {
    let yielding = timeout(5 * MS, async {
        loop {
            task::yield_now().await;
        }
    });
    note("yielding", yielding.await.is_err());
    let always_ready = timeout(5 * MS, async {
        loop {
            sleep(Duration::ZERO).await;
        }
    });
    note("always-ready", always_ready.await.is_err());
}

/// Runs a busy loop in which no task has a second turn.
fn relay(end: Instant) {
    spawn(async move {
        sleep(Duration::ZERO).await;
        if Instant::now() < end { relay(end) } else { note("relay", true) }
    });
}

async fn nap() {
    let begin = Instant::now();
    sleep(start().election_timeout_min).await;
    note("slept", begin.elapsed());
}

async fn flush() {
    let begin = Instant::now();
    Save::new().key("synced", "yes").begin().await;
    note("flushed", begin.elapsed() >= MS);
}
