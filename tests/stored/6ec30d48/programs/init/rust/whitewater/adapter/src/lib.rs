//! The adapter for a Raft that runs step by step. `raft` is only an example: use yours instead.

#![forbid(unsafe_code)]

mod raft;
mod translation;

use raft::{Node, Output};
use whitewater::disk::Save;
use whitewater::{Event, Raft, Server, Start, Status, Supports};

struct Adapter {
    node: Node,
}

impl Server for Adapter {
    fn describe() -> Raft {
        let supports = Supports::NEVER_PRE_VOTE | Supports::NEVER_CHECK_QUORUM;
        Raft { supports, ..Raft::new("example (not your Raft)", "1") }
    }

    fn start(start: &Start) -> Self {
        Adapter { node: translation::node(start) }
    }

    fn step(&mut self, event: Event) {
        match event {
            Event::Tick => self.node.tick(),
            Event::Message { from, data } => {
                let (term, rpc) = raft::decode(&data);
                self.node.receive(from, term, rpc);
            }
            Event::Propose { id, command } => {
                let index = self.node.propose(command);
                if index.is_none() {
                    whitewater::refuse(id, self.node.leader);
                }
            }
            _ => {}
        }
        for output in self.node.outputs.drain(..) {
            match output {
                Output::SaveVote { term, voted_for } => Save::new().vote(term, voted_for).sync(),
                Output::SaveEntries { first_index, entries } => {
                    Save::new().append(first_index, translation::entries(entries)).sync();
                }
                Output::Send { to, term, rpc } => {
                    whitewater::send(to, translation::message(term, &rpc));
                }
                Output::Apply { index, command } => whitewater::apply(index, &command),
            }
        }
    }

    fn status(&self) -> Status {
        translation::status(&self.node)
    }
}

whitewater::export!(Adapter);

#[test]
fn whitewater_finds_no_new_bug() {
    whitewater::search();
}
