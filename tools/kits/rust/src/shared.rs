//! A value that the ends of a channel, or the wakers of an executor, own together.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// State with several owners. There is only one thread, but libraries demand `Send` and `Sync`.
#[derive(Debug, Default)]
pub(crate) struct Shared<T>(Arc<Mutex<T>>);

impl<T> Shared<T> {
    pub fn new(value: T) -> Self {
        Self(Arc::new(value.into()))
    }

    /// Ignores poison, because only destructors run after a panic.
    pub fn lock(&self) -> MutexGuard<'_, T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}
