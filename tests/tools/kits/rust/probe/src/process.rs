//! Uses what a library takes from its process: random numbers, clocks, variables, and loggers.

use std::cell::{Cell, OnceCell};
use std::collections::HashSet;
use std::fmt::Debug;
use std::fs::File;
use std::future::ready;
use std::io::Read;
use std::sync::Mutex;
use std::time::{Instant, SystemTime};

use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use whitewater::disk::{self, Save};
use whitewater::{Observation, Start};

use crate::Deed;

pub const DEEDS: &[Deed] = &[
    ("draw", draw),
    ("count", || note("count", (COUNT.replace(COUNT.get() + 1), leave_a_mark()))),
    ("hook", || std::panic::set_hook(Box::new(|_| {}))),
    ("talk", talk),
    ("c-clocks", read_clocks_of_c),
    ("observe-same", || observe(b"same")),
    ("observe-id", || observe(start().id.to_string().as_bytes())),
    ("save-synced", || Save::new().key("synced", "yes").sync()),
    ("save-unsynced", || assert!(!Save::new().key("unsynced", "yes").begin().is_durable())),
    ("list-keys", || note("keys", ["synced", "unsynced"].map(|name| disk::key(name).is_some()))),
    ("guard", || GUARD.set(Some(Guard("variable")))),
];

thread_local! {
    static START: OnceCell<Start> = const { OnceCell::new() };
    static COUNT: Cell<u32> = const { Cell::new(0) };
    static GUARD: Cell<Option<Guard>> = const { Cell::new(None) };
}

pub fn begin(start: &Start) {
    START.with(|cell| cell.set(start.clone()).expect("each start has new variables"));
}

pub fn start() -> Start {
    START.with(|cell| cell.get().cloned()).expect("the variable stays")
}

/// Prints a line such as `n1.2 topic 7` for the second start of n1.
pub fn note(topic: &str, value: impl Debug) {
    let Start { id, incarnation, .. } = start();
    let line = format!("n{id}.{incarnation} {topic} {value:?}\n");
    eprint!("{line}");
}

/// Returns the number of calls that these statics have seen.
pub fn leave_a_mark() -> usize {
    static MARKS: Mutex<String> = Mutex::new(String::new());
    let mut marks = MARKS.lock().unwrap();
    marks.push('x');
    marks.len()
}

/// A value whose destructor tries to act, and then says that it has run.
pub struct Guard(pub &'static str);

impl Drop for Guard {
    fn drop(&mut self) {
        Save::new().key("synced", "yes").sync();
        whitewater::fail("a destructor has acted");
        note("dropped", self.0);
    }
}

fn draw() {
    assert!(!std::thread::panicking());
    note("kit", whitewater::random());
    note("old-rand", old_rand::random::<u64>());
    note("rand", rand::random::<u64>());
    note("hash", (0..20).collect::<HashSet<_>>());
    note("instant", Instant::now());
    note("system-time", SystemTime::now());
    note("device", read_device());
    note("process-id", std::process::id());
    note("tokio-select", flip(async || tokio::select! { a = ready(0) => a, b = ready(1) => b }));
    note("tokio-watch", order_of_watchers());
    note("futures-select", flip(select_of_futures));
}

fn read_device() -> [u8; 8] {
    let mut bytes = [0; 8];
    File::open("/dev/urandom").unwrap().read_exact(&mut bytes).unwrap();
    bytes
}

fn read_clocks_of_c() {
    #[allow(unsafe_code)]
    unsafe extern "C" {
        safe fn gettimeofday(time: &mut [i64; 2], zone: usize) -> i32;
        safe fn timespec_get(time: &mut [i64; 2], base: i32) -> i32;
        safe fn time(copy: Option<&mut i64>) -> i64;
        safe fn clock() -> i64;
    }
    let (mut day, mut exact, mut copy) = ([0; 2], [0; 2], 0);
    assert_eq!((gettimeofday(&mut day, 0), timespec_get(&mut exact, 1)), (0, 1));
    assert_eq!((time(Some(&mut copy)), day[1]), (copy, exact[1] / 1000));
    note("seconds", [day[0], exact[0], time(None), clock() / 1_000_000]);
}

async fn select_of_futures() -> u64 {
    futures_util::select! { a = ready(0).fuse() => a, b = ready(1).fuse() => b }
}

fn flip(coin: impl AsyncFn() -> u64) -> u64 {
    (0..64).map(|bit| coin().now_or_never().unwrap() << bit).sum()
}

fn order_of_watchers() -> Vec<u8> {
    let sender = tokio::sync::watch::Sender::new(());
    let watch = async |number| sender.subscribe().changed().map(|_| number).await;
    let mut watchers: FuturesUnordered<_> = (0..20).map(watch).collect();
    assert_eq!(watchers.next().now_or_never(), None);
    sender.send(()).unwrap();
    watchers.collect().now_or_never().unwrap()
}

fn talk() {
    log::warn!("from log");
    log::debug!("detail of log");
    tracing::info!(term = 3, "from tracing");
    tracing::debug!("detail of tracing");
}

fn observe(data: &[u8]) {
    whitewater::observe(Observation { sequence: "mark", position: 1, data, ..Default::default() });
}
