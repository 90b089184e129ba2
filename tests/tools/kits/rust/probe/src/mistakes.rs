//! Does what must end a run.

use std::time::Duration;
use std::{net, panic, thread};

use futures_util::FutureExt;
use whitewater::disk::{self, Save};
use whitewater::{Message, MessageKind, Status, call, report, send, task};

use crate::{Deed, process};

pub const DEEDS: &[Deed] = &[
    ("panic", read_past_the_end),
    ("caught-panic", || drop(panic::catch_unwind(read_past_the_end))),
    ("task-panic", || drop(task::spawn(give_up()))),
    ("nul-panic", quote_a_nul),
    ("rare-panic", || assert!(!whitewater::random().is_multiple_of(32))),
    ("double-panic", break_twice),
    ("kit-panic", await_while_reading),
    ("closure-panic", || disk::with_entries(.., |_| read_past_the_end())),
    ("deadlock", lock_twice),
    ("unwind", || panic::resume_unwind(Box::new(()))),
    ("thread", start_thread),
    ("sleep", poll_forever),
    ("timeout", wait_for_message),
    ("park", park),
    ("usleep", sleep_in_c),
    ("rusage", measure_cpu),
    ("process", start_process),
    ("socket", listen),
    ("endless-actions", || repeat(|| whitewater::take_snapshot(1))),
    ("endless-bytes", || repeat(|| send(2, message(300 << 20)))),
    ("endless-keys", || repeat(save_many_keys)),
    ("index-zero", || Save::new().truncate(0).sync()),
    ("two-appends", || Save::new().truncate(1).truncate(2).sync()),
    ("nested-save", || disk::with_entries(.., |_| Save::new().sync())),
    ("no-option", || _ = process::start().option("color")),
    ("few-matches", || report(&Status { match_index: vec![0; 2], ..Status::default() })),
    ("few-votes", || report(&Status { votes_received: vec![true; 2], ..Status::default() })),
    ("formed", whitewater::formed),
    ("retransmit", || whitewater::retransmit(2, message(1))),
    ("bare-call", || drop(call(2, message(0)))),
    ("bare-timer", || _ = task::sleep(Duration::MAX).now_or_never()),
];

fn read_past_the_end() {
    process::note("entry", &disk::entries(..)[7]);
}

async fn give_up() {
    task::yield_now().await;
    panic!("no way");
}

fn quote_a_nul() {
    panic!("before\0after");
}

fn break_twice() {
    let _spiteful = crate::tasks::Spiteful;
    panic!("the first one");
}

fn await_while_reading() {
    let save = Save::new().begin();
    disk::with_entries(.., |_| save.now_or_never());
}

fn lock_twice() {
    let lock = std::sync::Mutex::new(());
    let _guards = (lock.lock(), lock.lock());
}

fn start_thread() {
    thread::spawn(|| {});
}

fn poll_forever() {
    loop {
        thread::sleep(Duration::from_millis(1));
    }
}

fn wait_for_message() {
    let (_sender, receiver) = std::sync::mpsc::channel::<()>();
    _ = receiver.recv_timeout(Duration::from_secs(60));
}

fn park() {
    thread::park_timeout(Duration::from_millis(1));
}

#[allow(unsafe_code)]
unsafe extern "C" {
    safe fn usleep(microseconds: u32) -> i32;
    safe fn getrusage(who: i32, usage: &mut [i64; 18]) -> i32;
}

fn sleep_in_c() {
    usleep(1);
}

fn measure_cpu() {
    getrusage(0, &mut [0; 18]);
}

fn start_process() {
    _ = std::process::Command::new("true").status();
}

fn listen() {
    net::TcpListener::bind("127.0.0.1:0").unwrap();
}

fn repeat(action: fn()) {
    loop {
        action();
    }
}

fn message(size: usize) -> Message {
    Message::new(MessageKind::Plain, 0, vec![0; size])
}

fn save_many_keys() {
    (0..1000).fold(Save::new(), |save, _| save.key("", Vec::new())).sync();
}
