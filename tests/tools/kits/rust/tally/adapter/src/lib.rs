//! The adapter for a cluster of one server, which counts with the library `tally`.

use tally::Tally;
use whitewater::disk::{self, Entry, Save};
use whitewater::{Event, Raft, Role, Server, Start, Status};

struct Alone;

impl Server for Alone {
    fn describe() -> Raft {
        let name = if cfg!(feature = "older") { "older tally" } else { "tally" };
        Raft::new(name, option_env!("WHITEWATER_LIBRARY_VERSION").unwrap_or("unknown"))
    }

    fn start(start: &Start) -> Self {
        let term = match disk::term() {
            #[cfg(not(feature = "older"))]
            0 => tally::first_term(),
            term => Tally(term as u32).next(),
        };
        Save::new().vote(term, Some(start.id)).sync();
        for (index, entry) in (1..).zip(disk::entries(..)) {
            whitewater::apply(index, &entry.data);
        }
        Alone
    }

    fn step(&mut self, event: Event) {
        if let Event::Propose { command, .. } = event {
            let index = Tally(disk::last_index()).next();
            Save::new().append(index, [Entry::command(disk::term(), command.clone())]).sync();
            whitewater::apply(index, &command);
        }
    }

    fn status(&self) -> Status {
        let (term, commit_index) = (disk::term(), disk::last_index());
        Status { role: Role::Leader, term, commit_index, ..Status::default() }
    }
}

whitewater::export!(Alone);
