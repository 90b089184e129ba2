//! Looks for lost wake-ups and lost values, while tasks give up their waits at random.

use std::rc::Rc;
use std::time::Duration;

use futures_util::future::join_all;
use whitewater::sync::{Mutex, RecvError, SendError, mpsc, oneshot, watch};
use whitewater::task::{sleep, spawn, timeout};

use crate::Deed;
use crate::process::note;
use crate::tasks::MS;

pub const DEEDS: &[Deed] = &[("channels", || drop(spawn(try_all())))];

async fn try_all() {
    a_queue_delivers_each_value_once_and_in_order().await;
    a_lock_has_one_holder().await;
    a_watcher_sees_the_last_value().await;
    closing_wakes_the_other_end().await;
    note("channels", true);
}

fn a_while() -> Duration {
    whitewater::random_between(Duration::ZERO, 2 * MS)
}

/// Tries again after a timeout, but then waits without one, which would hide a lost wake-up.
async fn impatiently<F: Future>(attempt: impl Fn() -> F) -> F::Output {
    match timeout(a_while(), attempt()).await {
        Ok(result) => result,
        Err(_) => attempt().await,
    }
}

async fn a_queue_delivers_each_value_once_and_in_order() {
    let (sender, mut receiver) = mpsc::channel(2);
    let weak = sender.downgrade();
    for (writer, sender) in vec![sender; 4].into_iter().enumerate() {
        spawn(async move {
            for number in 0..5 {
                impatiently(|| sender.send((writer, number))).await.unwrap();
            }
            sleep(10 * MS).await;
        });
    }
    let mut counts = [0; 4];
    while let Some((writer, number)) = receiver.recv().await {
        assert_eq!(number, counts[writer]);
        counts[writer] += 1;
        sleep(a_while()).await;
    }
    assert_eq!(counts, [5; 4]);
    assert!(weak.upgrade().is_none());
}

async fn a_lock_has_one_holder() {
    let sum = Rc::new(Mutex::new(0));
    let add = async |sum: Rc<Mutex<u32>>| {
        let mut guard = impatiently(|| sum.lock()).await;
        let before = *guard;
        sleep(a_while()).await;
        *guard = before + 1;
    };
    join_all((0..8).map(|_| spawn(add(sum.clone())))).await;
    assert_eq!(*sum.lock().await, 8);
}

async fn a_watcher_sees_the_last_value() {
    let (sender, mut receiver) = watch::channel(0);
    let watcher = spawn(async move {
        while *receiver.borrow_and_update() < 5 {
            receiver.changed().await.unwrap();
        }
    });
    for value in 1..=5 {
        sleep(a_while()).await;
        sender.send(value).unwrap();
    }
    watcher.await;
}

async fn closing_wakes_the_other_end() {
    fn drop_later(end: impl Sized + 'static) {
        spawn(async move {
            sleep(a_while()).await;
            drop(end);
        });
    }

    let (sender, receiver) = mpsc::channel(1);
    sender.try_send(0).unwrap();
    drop_later(receiver);
    let writers = [sender.clone(), sender].map(|end| spawn(async move { end.send(1).await }));
    assert_eq!(join_all(writers).await, [Err(SendError(1)); 2]);

    let (sender, receiver) = oneshot::channel::<()>();
    drop_later(sender);
    assert_eq!(receiver.await, Err(RecvError));

    let (sender, mut receiver) = watch::channel(());
    drop_later(sender);
    assert_eq!(receiver.changed().await, Err(RecvError));
}
