//! Drives a runtime of tokio step by step, for a library that can use no other.

use std::sync::Arc;
use std::time::Instant;

use tokio::runtime::{Builder, Runtime};
use tokio::sync::{Notify, mpsc};
use whitewater::Status;

use crate::process::note;
use crate::tasks::MS;

pub struct Driver {
    runtime: Runtime,
    idle: Arc<Notify>,
}

impl Driver {
    pub fn start() -> Self {
        let idle = Arc::new(Notify::new());
        let signal = idle.clone();
        let mut builder = Builder::new_current_thread();
        builder.enable_time().on_thread_park(move || signal.notify_waiters());
        let runtime = builder.build().unwrap();
        runtime.spawn(library());
        Self { runtime, idle }
    }

    pub fn run_until_idle(&self) {
        self.runtime.block_on(async {
            tokio::task::yield_now().await; // fires the timers that are due
            self.idle.notified().await;
        });
    }

    /// Asks for a tick each millisecond, because tokio doesn't tell when its next timer is due.
    pub fn status(&self) -> Status {
        crate::follower(Some(Instant::now() + MS))
    }
}

async fn library() {
    let (sender, mut receiver) = mpsc::channel(1);
    for (number, sender) in vec![sender; 16].into_iter().enumerate() {
        tokio::spawn(async move {
            let (begin, pause) = (Instant::now(), rand::random_range(1..20) * MS);
            tokio::time::sleep(pause).await;
            tokio::task::yield_now().await;
            sender.send(number).await.unwrap();
            assert!((pause..=pause + MS).contains(&begin.elapsed()));
        });
    }
    let mut order = Vec::new();
    while let Some(number) = receiver.recv().await {
        order.push(number);
    }
    note("tokio-runtime", order);
}
