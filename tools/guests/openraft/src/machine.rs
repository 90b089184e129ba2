//! Connects openraft to Whitewater's state machine, of which only snapshots survive a crash.

use std::io;
use std::rc::Rc;

use futures_util::{Stream, TryStreamExt};
use openraft::RaftSnapshotBuilder;
use openraft::storage::{EntryResponder, RaftStateMachine};
use whitewater::disk::{self, Save};
use whitewater::task;

use crate::configuration::listed;
use crate::encoding::encode;
use crate::saved::saved_snapshot;
use crate::status::Observer;
use crate::types::{
    LogId, Payload, Snapshot, SnapshotMeta, StoredMembership, Types, index_of, term_of,
};

pub type Raft = openraft::Raft<Types, Machine>;

pub struct Machine {
    applied: SnapshotMeta,
    observer: Rc<Observer>,
}

impl Machine {
    /// Returns an empty state machine. The library installs the saved snapshot.
    pub fn new(observer: Rc<Observer>) -> Self {
        Self { applied: SnapshotMeta::default(), observer }
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotData = Vec<u8>;
    type SnapshotBuilder = Builder;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        Ok((self.applied.last_log_id, self.applied.last_membership.clone()))
    }

    async fn apply<S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin>(
        &mut self,
        mut entries: S,
    ) -> io::Result<()> {
        let delay = whitewater::apply_delay();
        if !delay.is_zero() && self.observer.is_running() {
            task::sleep(delay).await;
        }
        while let Some((entry, responder)) = entries.try_next().await? {
            let id = Some(entry.log_id);
            // Whitewater sees only the commands, so it would miss a gap among the other entries.
            if index_of(id) != index_of(self.applied.last_log_id) + 1 {
                whitewater::fail("broken promise: apply skips or repeats an entry");
            }
            match entry.payload {
                Payload::Blank => {}
                Payload::Normal(command) => whitewater::apply(index_of(id), &command.0),
                Payload::Membership(members) => {
                    self.applied.last_membership = StoredMembership::new(id, members);
                }
            }
            self.applied.last_log_id = id;
            self.observer.applies(id);
            if let Some(responder) = responder {
                responder.send(());
            }
        }
        Ok(())
    }

    async fn try_create_snapshot_builder(&mut self, _force: bool) -> Option<Builder> {
        self.applied.last_log_id?;
        Some(self.get_snapshot_builder().await)
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        let state = whitewater::state(index_of(self.applied.last_log_id));
        Builder(Snapshot { meta: self.applied.clone(), snapshot: state })
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, state: Vec<u8>) -> io::Result<()> {
        // While the server starts, the library installs the snapshot from its own disk, which
        // Whitewater has restored already.
        if self.observer.is_running() {
            self.observer.saves_members(save_of(meta, &state)).await;
            whitewater::restore(index_of(meta.last_log_id), &state);
        }
        self.applied = meta.clone();
        self.observer.applies(meta.last_log_id);
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        Ok(saved_snapshot())
    }
}

pub struct Builder(Snapshot);

impl RaftSnapshotBuilder<Types> for Builder {
    type SnapshotData = Vec<u8>;

    // This runs in a task of its own, so a later snapshot may have come from the leader meanwhile.
    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        let Snapshot { meta, snapshot: state } = &self.0;
        let is_new = disk::snapshot().is_none_or(|saved| saved.index < index_of(meta.last_log_id));
        let save = if is_new { save_of(meta, state) } else { Save::new() };
        save.begin().await;
        Ok(self.0.clone())
    }
}

fn save_of(meta: &SnapshotMeta, state: &[u8]) -> Save {
    let members = listed(meta.last_membership.membership());
    Save::new().snapshot_members(members).snapshot_beside_log(disk::Snapshot {
        index: index_of(meta.last_log_id),
        term: term_of(meta.last_log_id),
        state: state.to_vec(),
        metadata: encode(meta),
    })
}
