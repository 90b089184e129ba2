//! This test shows that raft-rs can lose an acknowledged write with `batch_append`.
//! The leader adds entries to an empty append, even if they don't follow that message's index. The
//! follower then acknowledges an entry that it doesn't have.
//!
//! The network only delays and loses messages. Run the test with `cargo test`.

use raft::prelude::{Config, Entry, Message, RawNode};
use raft::storage::MemStorage;

#[test]
fn acknowledged_write_survives_crash_of_leader() {
    let [mut n1, mut n2, mut n3] = [1, 2, 3].map(Server::new);
    n1.node.campaign().unwrap();
    settle(&mut [&mut n1, &mut n2, &mut n3]);

    // n3 hears no more from n1. The append with "a" is slow on its way to n2.
    n1.propose("a");
    let slow_append = n1.work();

    // A heartbeat shows that n2 is behind, so n1 sends an empty append "after a". n2 rejects it.
    let heartbeat_reply = n2.answer(n1.heartbeat());
    let rejection = n2.answer(n1.answer(heartbeat_reply));

    // Now "a" arrives, but n2's reply is lost.
    n2.answer(slow_append);

    // n1 gets the reply to another heartbeat, and then the rejection, before its next `Ready`.
    // The first makes it queue an empty append "after a", and the second makes it resend "a".
    let heartbeat_reply = n2.answer(n1.heartbeat());
    let acknowledgement = n2.answer(n1.answer([heartbeat_reply, rejection].concat()));

    // n1 applies "b", and so may acknowledge it.
    n1.propose("b");
    n1.receive(acknowledgement);
    settle(&mut [&mut n1, &mut n2]);
    assert_eq!(n1.applied, ["a", "b"], "setup: n1 didn't apply both writes");

    // n1 crashes, and n2 takes over. Another write shows what precedes it in the log.
    drop(n1);
    n2.node.campaign().unwrap();
    settle(&mut [&mut n2, &mut n3]);
    n2.propose("c");
    settle(&mut [&mut n2, &mut n3]);
    assert!(n2.applied.contains(&"c".into()), "setup: n2 didn't apply its own write");
    assert!(
        n2.applied.contains(&"b".into()),
        "lost write: \"b\" was acknowledged, but the next leader applied {:?}",
        n2.applied
    );
}

struct Server {
    node: RawNode<MemStorage>,
    applied: Vec<String>,
}

impl Server {
    fn new(id: u64) -> Self {
        let config = Config { id, batch_append: true, ..Config::default() };
        let disk = MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Self { node: RawNode::new(&config, disk, &logger).unwrap(), applied: vec![] }
    }

    fn propose(&mut self, value: &str) {
        self.node.propose(vec![], value.into()).unwrap();
    }

    /// Lets the interval of heartbeats pass, and returns the messages to send.
    fn heartbeat(&mut self) -> Vec<Message> {
        for _ in 0..Config::default().heartbeat_tick {
            self.node.tick();
        }
        self.work()
    }

    /// Takes the messages that are for this server. The others are lost.
    fn receive(&mut self, messages: Vec<Message>) {
        for message in messages {
            if message.to == self.node.raft.id {
                self.node.step(message).unwrap();
            }
        }
    }

    fn answer(&mut self, messages: Vec<Message>) -> Vec<Message> {
        self.receive(messages);
        self.work()
    }

    /// Follows "Processing the `Ready` State" in the library's documentation, and returns the
    /// messages to send.
    fn work(&mut self) -> Vec<Message> {
        let mut messages = vec![];
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            messages.extend(ready.take_messages());
            self.apply(ready.take_committed_entries());
            self.node.store().wl().append(ready.entries()).unwrap();
            if let Some(state) = ready.hs() {
                self.node.store().wl().set_hardstate(state.clone());
            }
            messages.extend(ready.take_persisted_messages());
            let mut rest = self.node.advance(ready);
            messages.extend(rest.take_messages());
            self.apply(rest.take_committed_entries());
            self.node.advance_apply();
        }
        messages
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        let writes = entries.iter().filter(|entry| !entry.data.is_empty());
        self.applied.extend(writes.map(|entry| String::from_utf8_lossy(&entry.data).into()));
    }
}

/// Delivers the messages among these servers, until they send no more. No clock ticks.
fn settle(servers: &mut [&mut Server]) {
    let mut messages = vec![];
    for _ in 0..100 {
        messages = servers.iter_mut().flat_map(|server| server.answer(messages.clone())).collect();
        if messages.is_empty() {
            return;
        }
    }
    panic!("setup: the servers never stop sending");
}
