//! A lock that a task may hold while it waits.

use std::ops::{Deref, DerefMut};

use super::line::Line;
use crate::shared::Shared;
use crate::task::waits::Wait;

/// A lock that a task may hold while it waits. Tasks get it in the order in which they asked.
///
/// ```
/// let mutex = whitewater::sync::Mutex::new(1);
/// let mut guard = mutex.try_lock().unwrap();
/// *guard += 1;
/// assert!(mutex.try_lock().is_none());
/// drop(guard);
/// assert_eq!(*mutex.try_lock().unwrap(), 2);
/// ```
pub struct Mutex<T>(Shared<Line<Option<Box<T>>>>);

impl<T> Mutex<T> {
    /// Returns a lock that is free.
    pub fn new(value: T) -> Self {
        Self(Line::shared(Some(Box::new(value))))
    }

    /// Takes the lock once it is free.
    #[track_caller]
    pub fn lock(&self) -> impl Future<Output = MutexGuard<'_, T>> {
        Line::join(&self.0, Wait::here("a lock"), |value| self.guard(value))
    }

    /// Takes the lock if that needs no waiting.
    pub fn try_lock(&self) -> Option<MutexGuard<'_, T>> {
        let mut line = self.0.lock();
        if line.is_empty() { self.guard(&mut line.resource) } else { None }
    }

    fn guard(&self, value: &mut Option<Box<T>>) -> Option<MutexGuard<'_, T>> {
        value.is_some().then(|| MutexGuard { mutex: self, value: value.take() })
    }
}

/// A guard that gives access to the value of a [`Mutex`]. Dropping it frees the lock.
pub struct MutexGuard<'a, T> {
    mutex: &'a Mutex<T>,
    value: Option<Box<T>>,
}

impl<T> Deref for MutexGuard<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.value.as_ref().expect("only the destructor takes it")
    }
}

impl<T> DerefMut for MutexGuard<'_, T> {
    fn deref_mut(&mut self) -> &mut T {
        self.value.as_mut().expect("only the destructor takes it")
    }
}

impl<T> Drop for MutexGuard<'_, T> {
    fn drop(&mut self) {
        let mut line = self.mutex.0.lock();
        line.resource = self.value.take();
        line.advance();
    }
}
