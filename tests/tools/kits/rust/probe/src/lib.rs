//! An adapter that is no Raft, but tries the kit. The script `../kit` runs it.
//!
//! The option `kind` chooses the server, and the step `do NAME` its deed. A probe asserts what it
//! can see itself, and prints the rest to standard error.

#![deny(unsafe_code)]

mod channels;
mod mistakes;
mod process;
mod runtime;
mod storage;
mod tasks;

use std::time::{Duration, Instant};

use whitewater::{Async, Event, Raft, Role, Server, Start, Status, Supports, Switch};

/// A name for `do`, and its function.
type Deed = (&'static str, fn());

const DEEDS: [&[Deed]; 4] = [channels::DEEDS, mistakes::DEEDS, process::DEEDS, tasks::DEEDS];

fn perform(name: &str) {
    DEEDS.concat().iter().find(|deed| deed.0 == name).expect("it is declared").1();
}

fn follower(next_tick: Option<Instant>) -> Status {
    Status { role: Role::Follower, next_tick, ..Status::default() }
}

enum Probe {
    Steps,
    Tasks(Async<tasks::Tasks>),
    Storage(storage::Storage),
    Tokio(runtime::Driver),
}

impl Server for Probe {
    fn describe() -> Raft {
        let values = &["steps", "fragile", "tasks", "storage", "tokio"];
        let saves = ["save", "strangers"];
        process::leave_a_mark();
        Raft {
            supports: Supports::THREADS | Supports::OWN_STATE | Supports::SNAPSHOTS,
            options: vec![Switch { name: "kind", values }],
            operations: DEEDS.concat().iter().map(|deed| deed.0).chain(saves).collect(),
            fixed_election_timeout: std::env::var_os("SCALED").map(|_| Duration::from_secs(15)),
            keeps_statics: std::env::var_os("KEEPS_STATICS").is_some(),
            ..Raft::new("probe", "1")
        }
    }

    fn start(start: &Start) -> Self {
        process::begin(start);
        match start.option("kind") {
            "tasks" => Self::Tasks(Async::start(start)),
            "storage" => Self::Storage(storage::Storage::start()),
            "tokio" => Self::Tokio(runtime::Driver::start()),
            "fragile" if start.seed.is_multiple_of(128) => panic!("a bad start"),
            _ => Self::Steps,
        }
    }

    fn step(&mut self, event: Event) {
        match (self, event) {
            (Self::Steps, Event::Operation { name, .. }) => perform(&name),
            (Self::Steps, _) => {}
            (Self::Tasks(tasks), event) => tasks.step(event),
            (Self::Storage(storage), event) => storage.step(event),
            (Self::Tokio(driver), _) => driver.run_until_idle(),
        }
    }

    fn status(&self) -> Status {
        match self {
            // A run without any timer would count as vacuous.
            Self::Steps => follower(Some(Instant::now() + 100 * tasks::MS)),
            Self::Tasks(tasks) => tasks.status(),
            Self::Storage(storage) => storage.status(),
            Self::Tokio(driver) => driver.status(),
        }
    }
}

whitewater::export!(Probe);
