//! Names tasks and the futures that they wait for, for reports of stalls and stuck servers.

use std::fmt;
use std::panic::Location;

/// The name of a task in reports.
pub(crate) enum TaskName {
    /// A task in which the kit calls the adapter's method of this name.
    Kit(&'static str),
    Place(&'static Location<'static>),
    Name(String),
}

/// A description of a future of this crate for reports: its kind, such as "a timer", and the line
/// of the library or its adapter that has created it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    what: &'static str,
    pub place: &'static Location<'static>,
}

impl Wait {
    #[track_caller]
    pub fn here(what: &'static str) -> Self {
        Self { what, place: Location::caller() }
    }
}

impl fmt::Display for Wait {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} at {}", self.what, short_place(self.place))
    }
}

impl fmt::Display for TaskName {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kit(method) => write!(out, "the adapter's `{method}`"),
            Self::Place(place) => write!(out, "the task from {}", short_place(place)),
            Self::Name(name) => write!(out, "the task {name:?}"),
        }
    }
}

/// Returns `raft-0.7.0/src/raft.rs:12`, without the folders that differ between machines.
pub(crate) fn short_place(location: &Location<'_>) -> String {
    let file = location.file();
    let package = file.rfind("/src/").and_then(|end| file[..end].rfind('/'));
    format!("{}:{}", &file[package.map_or(0, |slash| slash + 1)..], location.line())
}
