//! The loop that the library's documentation asks for: send, save, apply, advance.

use raft::Ready;
use whitewater::disk::SaveId;

use crate::adapter::{Adapter, Write};
use crate::options::Loop;
use crate::{configuration, promises};

impl Adapter {
    /// Handles Readies and applies committed entries, until nothing more can be done without
    /// waiting.
    pub fn work(&mut self) {
        while self.unfinished.is_none() {
            if self.node.has_ready() {
                self.begin_ready();
                self.finish_writes();
            } else if self.has_due_batch() {
                self.apply_due_batches();
                self.advance_apply();
            } else {
                return self.announced.check(&self.node);
            }
        }
    }

    fn begin_ready(&mut self) {
        let mut ready = self.node.ready();
        self.announced.follow(&ready);
        promises::check_entries(&ready);
        self.limits.check_uncommitted(&self.node, &ready);
        if ready.ss().is_some() && self.leads() {
            self.settings.newer.set_on_leader(&mut self.node.raft);
        }
        self.send(ready.take_messages());
        self.serve_reads(ready.take_read_states());
        let mut save = SaveId::default();
        for part in self.node.mut_store().prepare(&ready) {
            if self.settings.ready == Loop::SyncEach {
                part.sync();
            } else {
                save = part.begin();
            }
        }
        let snapshot = (!ready.snapshot().is_empty()).then(|| ready.snapshot().clone());
        if snapshot.is_some() {
            // The library already uses the snapshot's members. A waiting batch may hold an older
            // change of members, which must not be applied on top of them.
            self.batches.clear();
            self.members = configuration::listed(&self.node.store().members);
        }
        let messages = ready.take_persisted_messages();
        self.writes.push_back(Write { save, number: ready.number(), snapshot, messages });
        self.apply_soon(ready.take_committed_entries());
        if self.settings.ready == Loop::Async {
            self.node.advance_append_async(ready);
        } else {
            self.apply_due_batches();
            self.unfinished = Some(ready);
        }
    }

    /// Ends each Ready whose save is durable.
    pub fn finish_writes(&mut self) {
        while self.has_durable_write() {
            let write = self.writes.pop_front().expect("it has a front");
            if let Some(snapshot) = write.snapshot {
                self.applied = snapshot.get_metadata().index;
                whitewater::restore(self.applied, &snapshot.data);
            }
            self.send(write.messages);
            match self.unfinished.take() {
                Some(ready) => self.advance(ready),
                None if !self.settings.reports_each_ready && self.has_durable_write() => continue,
                None => self.node.on_persist_ready(write.number),
            }
            self.advance_apply();
        }
    }

    fn has_durable_write(&self) -> bool {
        self.writes.front().is_some_and(|write| write.save.is_durable())
    }

    fn advance(&mut self, ready: Ready) {
        let mut light = if self.batches.is_empty() {
            let light = self.node.advance(ready);
            promises::check_applied(&self.node, self.applied);
            light
        } else {
            self.node.advance_append(ready)
        };
        if let Some(index) = light.commit_index() {
            self.node.mut_store().commit = index;
            self.announced.hard.commit = index;
        }
        self.send(light.take_messages());
        self.apply_soon(light.take_committed_entries());
        self.apply_due_batches();
    }

    fn advance_apply(&mut self) {
        if self.applied > self.node.raft.raft_log.applied() {
            // Both calls mean the same if all that the library has handed out is applied.
            if self.batches.is_empty() && self.writes.is_empty() {
                self.node.advance_apply();
            } else {
                self.node.advance_apply_to(self.applied);
            }
            promises::check_applied(&self.node, self.applied);
        }
        self.leave_joint_configuration();
    }
}
