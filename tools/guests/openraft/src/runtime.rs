//! Gives openraft the kit's tasks, timers, and channels in place of tokio's.

use std::convert::Infallible;
use std::time::{Duration, Instant};

use futures_util::future::Map;
use futures_util::{FutureExt, TryFutureExt};
use openraft::async_runtime as rt;
use whitewater::sync::{self, mpsc, oneshot, watch};
use whitewater::task;

#[derive(Debug)]
pub struct Runtime;

/// A type of the kit, which needs a wrapper to implement a trait of openraft.
#[derive(Clone)]
pub struct Kit<T>(T);

impl rt::AsyncRuntime for Runtime {
    type JoinError = Infallible; // a panic ends the run
    type JoinHandle<T: 'static> = Map<task::JoinHandle<T>, fn(T) -> Result<T, Infallible>>;
    type Sleep = task::Sleep;
    type Instant = Instant;
    type TimeoutError = task::Elapsed;
    type Timeout<R, F: Future<Output = R>> = task::Timeout<F>;
    type ThreadLocalRng = rand::rngs::ThreadRng;
    type Mpsc = Self;
    type Watch = Self;
    type Oneshot = Self;
    type Mutex<T: 'static> = Kit<sync::Mutex<T>>;

    #[track_caller]
    fn spawn<F: Future + 'static>(future: F) -> Self::JoinHandle<F::Output> {
        task::spawn(future).map(Ok)
    }

    fn spawn_blocking<F: FnOnce() -> T + 'static, T: Send + 'static>(
        work: F,
    ) -> impl Future<Output = std::io::Result<T>> + Send {
        task::spawn(async { Ok(work()) })
    }

    #[track_caller]
    fn sleep(duration: Duration) -> task::Sleep {
        task::sleep(duration)
    }

    #[track_caller]
    fn sleep_until(deadline: Instant) -> task::Sleep {
        task::sleep_until(deadline)
    }

    #[track_caller]
    fn timeout<R, F: Future<Output = R>>(duration: Duration, future: F) -> task::Timeout<F> {
        task::timeout(duration, future)
    }

    #[track_caller]
    fn timeout_at<R, F: Future<Output = R>>(deadline: Instant, future: F) -> task::Timeout<F> {
        task::timeout_at(deadline, future)
    }

    fn is_panic(error: &Infallible) -> bool {
        match *error {}
    }

    fn thread_rng() -> Self::ThreadLocalRng {
        rand::rng()
    }

    fn new(_threads: usize) -> Self {
        Self
    }

    fn block_on<F: Future<Output = T>, T>(&mut self, _: F) -> T {
        panic!("a simulated server has one thread, which must not block")
    }
}

impl rt::Mpsc for Runtime {
    type Sender<T> = Kit<mpsc::Sender<T>>;
    type Receiver<T> = Kit<mpsc::Receiver<T>>;
    type WeakSender<T> = Kit<mpsc::WeakSender<T>>;

    fn channel<T>(capacity: usize) -> (Self::Sender<T>, Self::Receiver<T>) {
        let (sender, receiver) = mpsc::channel(capacity);
        (Kit(sender), Kit(receiver))
    }
}

impl<T> rt::MpscSender<Runtime, T> for Kit<mpsc::Sender<T>> {
    #[track_caller]
    fn send(&self, value: T) -> impl Future<Output = Result<(), rt::SendError<T>>> {
        self.0.send(value).map_err(|error| rt::SendError(error.0))
    }

    fn downgrade(&self) -> Kit<mpsc::WeakSender<T>> {
        Kit(self.0.downgrade())
    }
}

impl<T> rt::MpscWeakSender<Runtime, T> for Kit<mpsc::WeakSender<T>> {
    fn upgrade(&self) -> Option<Kit<mpsc::Sender<T>>> {
        self.0.upgrade().map(Kit)
    }
}

impl<T> rt::MpscReceiver<T> for Kit<mpsc::Receiver<T>> {
    #[track_caller]
    fn recv(&mut self) -> impl Future<Output = Option<T>> {
        self.0.recv()
    }

    fn try_recv(&mut self) -> Result<T, rt::TryRecvError> {
        self.0.try_recv().map_err(|error| match error {
            mpsc::TryRecvError::Empty => rt::TryRecvError::Empty,
            mpsc::TryRecvError::Disconnected => rt::TryRecvError::Disconnected,
        })
    }
}

impl rt::Watch for Runtime {
    type Sender<T> = Kit<watch::Sender<T>>;
    type Receiver<T> = Kit<watch::Receiver<T>>;
    type Ref<'a, T: 'a> = watch::Ref<'a, T>;

    fn channel<T>(value: T) -> (Self::Sender<T>, Self::Receiver<T>) {
        let (sender, receiver) = watch::channel(value);
        (Kit(sender), Kit(receiver))
    }
}

impl<T> rt::WatchSender<Runtime, T> for Kit<watch::Sender<T>> {
    fn send(&self, value: T) -> Result<(), rt::watch::SendError<T>> {
        self.0.send(value).map_err(|error| rt::watch::SendError(error.0))
    }

    fn send_if_modified<F: FnOnce(&mut T) -> bool>(&self, modify: F) -> bool {
        self.0.send_if_modified(modify)
    }

    fn borrow_watched(&self) -> watch::Ref<'_, T> {
        self.0.borrow()
    }

    fn subscribe(&self) -> Kit<watch::Receiver<T>> {
        Kit(self.0.subscribe())
    }
}

impl<T> rt::WatchReceiver<Runtime, T> for Kit<watch::Receiver<T>> {
    #[track_caller]
    fn changed(&mut self) -> impl Future<Output = Result<(), rt::RecvError>> {
        self.0.changed().map_err(|_| rt::RecvError(()))
    }

    fn borrow_watched(&self) -> watch::Ref<'_, T> {
        self.0.borrow()
    }

    fn borrow_and_update(&mut self) -> watch::Ref<'_, T> {
        self.0.borrow_and_update()
    }
}

impl rt::Oneshot for Runtime {
    type Sender<T> = Kit<oneshot::Sender<T>>;
    type Receiver<T> = oneshot::Receiver<T>;
    type ReceiverError = sync::RecvError;

    #[track_caller]
    fn channel<T>() -> (Self::Sender<T>, Self::Receiver<T>) {
        let (sender, receiver) = oneshot::channel();
        (Kit(sender), receiver)
    }
}

impl<T> rt::OneshotSender<T> for Kit<oneshot::Sender<T>> {
    fn send(self, value: T) -> Result<(), T> {
        self.0.send(value)
    }
}

impl<T: 'static> rt::Mutex<T> for Kit<sync::Mutex<T>> {
    type Guard<'a> = sync::MutexGuard<'a, T>;

    fn new(value: T) -> Self {
        Kit(sync::Mutex::new(value))
    }

    #[track_caller]
    fn lock(&self) -> impl Future<Output = Self::Guard<'_>> {
        self.0.lock()
    }
}
