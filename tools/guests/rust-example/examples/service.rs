//! The same Raft in a service that has tasks, and a state machine of its own.

#![forbid(unsafe_code)]

#[path = "../src/raft.rs"]
mod raft;
#[path = "../src/translation.rs"]
mod translation;

use std::collections::HashMap;

use raft::{Node, Output};
use whitewater::disk::{self, Save};
use whitewater::sync::{mpsc, watch};
use whitewater::{
    Async, AsyncServer, Event, Outcome, Raft, Request, RequestId, Requests, Start, Status,
    Supports, task,
};

struct Service {
    inbox: mpsc::Sender<Event>,
    status: watch::Receiver<Status>,
}

impl AsyncServer for Service {
    fn describe() -> Raft {
        Raft {
            supports: Supports::OWN_STATE | Supports::NEVER_PRE_VOTE | Supports::NEVER_CHECK_QUORUM,
            requests: Requests::GET | Requests::PUT,
            ..Raft::new("service", "1")
        }
    }

    async fn start(start: &Start) -> Self {
        let node = translation::node(start);
        let (inbox, events) = mpsc::channel(64);
        let (publisher, status) = watch::channel(translation::status(&node));
        let core = Core { node, publisher, table: HashMap::new(), clients: HashMap::new() };
        task::spawn_named("core", core.run(events));
        Service { inbox, status }
    }

    async fn handle(&self, event: Event) {
        self.inbox.send(event).await.expect("the core runs");
    }

    fn status(&self) -> Status {
        self.status.borrow().clone()
    }
}

whitewater::export!(Async<Service>);

struct Core {
    node: Node,
    publisher: watch::Sender<Status>,
    table: HashMap<Vec<u8>, Vec<u8>>,
    /// The requests that wait for their entries, by index and term.
    clients: HashMap<(u64, u64), RequestId>,
}

impl Core {
    async fn run(mut self, mut events: mpsc::Receiver<Event>) {
        loop {
            match task::timeout_at(self.node.deadline, events.recv()).await {
                Err(task::Elapsed) => self.node.tick(),
                Ok(Some(Event::Message { from, data })) => {
                    let (term, rpc) = raft::decode(&data);
                    self.node.receive(from, term, rpc);
                }
                Ok(Some(Event::Request { id, request })) => self.propose(id, request),
                Ok(other) => unreachable!("{other:?} needs a feature that this service lacks"),
            }
            let applied_index = self.publisher.borrow().applied_index;
            self.publish(applied_index);
            self.do_outputs().await;
            self.publish(self.node.commit);
        }
    }

    fn publish(&self, applied_index: u64) {
        let status = Status { applied_index, ..translation::status(&self.node) };
        self.publisher.send(status).expect("the service keeps its receiver");
    }

    /// Begins all saves at once, so that the disk's log is always that of the published status.
    async fn do_outputs(&mut self) {
        let (mut saves, mut messages, mut commands) = (vec![], vec![], vec![]);
        for output in self.node.outputs.drain(..) {
            match output {
                Output::SaveVote { term, voted_for } => {
                    saves.push(Save::new().vote(term, voted_for).begin())
                }
                Output::SaveEntries { first_index, entries } => {
                    let entries = translation::entries(entries);
                    saves.push(Save::new().append(first_index, entries).begin());
                }
                Output::Send { to, term, rpc } => {
                    messages.push((to, translation::message(term, &rpc)))
                }
                Output::Apply { index, command } => commands.push((index, command)),
            }
        }
        for save in saves {
            save.await;
        }
        messages.into_iter().for_each(|(to, message)| whitewater::send(to, message));
        commands.into_iter().for_each(|(index, command)| self.apply(index, &command));
    }

    /// Proposes a request as a command. A command is the size of the key, the key, and for a put
    /// `=` and the value.
    fn propose(&mut self, id: RequestId, request: Request) {
        let command = match request {
            Request::Get { key } => [&key.len().to_le_bytes(), &key[..]].concat(),
            Request::Put { key, value } => {
                [&key.len().to_le_bytes(), &key[..], b"=", &value].concat()
            }
            _ => unreachable!("`describe` lists no other request"),
        };
        match self.node.propose(command) {
            Some(index) => _ = self.clients.insert((index, self.node.term), id),
            None => whitewater::refuse(id, self.node.leader),
        }
    }

    fn apply(&mut self, index: u64, command: &[u8]) {
        let (size, rest) = command.split_first_chunk().expect("`propose` has written it");
        let outcome = match rest.split_at(usize::from_le_bytes(*size)) {
            (key, []) => self.table.get(key).cloned().map_or(Outcome::NoMatch, Outcome::Found),
            (key, [_, value @ ..]) => {
                self.table.insert(key.into(), value.into());
                Outcome::Done { index: Some(index) }
            }
        };
        // Another leader may have put another command at this index.
        let term = disk::term_at(index).expect("the entry is saved");
        if let Some(id) = self.clients.remove(&(index, term)) {
            whitewater::answer(id, outcome);
        }
    }
}
