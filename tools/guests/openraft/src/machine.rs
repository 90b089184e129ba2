//! Connects openraft to Whitewater's state machine.
//!
//! Only the disk's snapshot survives a crash. So a persistent state machine saves one after each
//! batch, and keeps the library's snapshots in memory.

use std::io;
use std::rc::Rc;

use futures_util::{Stream, TryStreamExt};
use openraft::RaftSnapshotBuilder;
use openraft::storage::{EntryResponder, RaftStateMachine};
use whitewater::disk::{self, Save};
use whitewater::task;

use crate::configuration::listed;
use crate::encoding::encode;
use crate::facts::{Activity, require};
use crate::saved::saved_snapshot;
use crate::status::{Machine, Observer};
use crate::types::{
    LogId, Payload, Snapshot, SnapshotMeta, StoredMembership, Types, index_of, term_of,
};

impl Machine {
    /// Returns the state machine after a restart. If that is transient, it is empty, and the
    /// library installs the saved snapshot.
    pub fn new(observer: Rc<Observer>) -> Self {
        let mut current = saved_snapshot();
        let applied = current
            .take_if(|_| observer.options.is("machine", "persistent"))
            .map(|saved| saved.meta)
            .unwrap_or_default();
        observer.applies(applied.last_log_id);
        Self { applied, current: Rc::new(current.into()), observer }
    }

    /// Makes the snapshot the current one, unless a later one has overtaken it.
    fn publish(&self, snapshot: Snapshot) {
        if snapshot.meta.last_log_id >= self.observer.facts.snapshot.get() {
            self.observer.facts.snapshot.set(snapshot.meta.last_log_id);
            self.current.replace(Some(snapshot));
        }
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
        let (_busy, mut responses) = (self.observer.facts.machine_calls.clone(), Vec::new());
        let delay = whitewater::apply_delay();
        if !delay.is_zero() && self.observer.is_running() {
            task::sleep(delay).await;
        }
        while let Some((entry, responder)) = entries.try_next().await? {
            let id = Some(entry.log_id);
            // Whitewater sees only the commands, so it would miss a gap among the other entries.
            let is_next = index_of(id) == index_of(self.applied.last_log_id) + 1;
            require(is_next, "apply skips or repeats an entry");
            let mut response = (entry.log_id, Vec::new());
            match entry.payload {
                Payload::Blank => {}
                Payload::Normal(command) => {
                    whitewater::apply(index_of(id), &command.0);
                    response.1 = command.0;
                }
                Payload::Membership(members) => {
                    self.applied.last_membership = StoredMembership::new(id, members);
                }
            }
            self.applied.last_log_id = id;
            self.observer.applies(id);
            responses.extend(responder.map(|responder| (responder, response)));
        }
        if self.observer.options.is("machine", "persistent") {
            let state = whitewater::state(index_of(self.applied.last_log_id));
            save_of(&self.applied, &state).begin().await;
        }
        responses.into_iter().for_each(|(responder, response)| responder.send(response));
        self.observer.storage_result()
    }

    async fn try_create_snapshot_builder(&mut self, force: bool) -> Option<Builder> {
        let Observer { facts, options, .. } = &*self.observer;
        require(facts.builds.is_idle(), "two snapshots are built at once");
        facts.snapshot_asked_at.update(|index| index.max(disk::last_index()));
        // An error would stop the library, so a snapshot that fails is one that is declined.
        let declines = options.is("snapshots", "declined") && whitewater::random() & 1 == 0;
        self.applied
            .last_log_id
            .filter(|_| force || !(declines || whitewater::snapshot_fails()))?;
        Some(self.get_snapshot_builder().await)
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        let state = whitewater::state(index_of(self.applied.last_log_id));
        Builder { machine: self.clone(), state, busy: Some(self.observer.facts.builds.clone()) }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, state: Vec<u8>) -> io::Result<()> {
        let _busy = self.observer.facts.machine_calls.clone();
        // While the server starts, the library installs the snapshot from its own disk, which
        // Whitewater has restored already.
        if self.observer.is_running() {
            self.observer.delay_if("snapshots", "slow", self.observer.options.patience / 2).await;
            self.observer.saves_members(save_of(meta, &state)).await;
            whitewater::restore(index_of(meta.last_log_id), &state);
        }
        self.applied = meta.clone();
        self.observer.applies(meta.last_log_id);
        self.publish(Snapshot { meta: meta.clone(), snapshot: state });
        self.observer.storage_result()
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        Ok(self.current.borrow().clone())
    }
}

/// A view of the state machine, from which a task of its own builds a snapshot.
pub struct Builder {
    machine: Machine,
    state: Vec<u8>,
    busy: Option<Activity>,
}

impl RaftSnapshotBuilder<Types> for Builder {
    type SnapshotData = Vec<u8>;

    // A later snapshot may have come from the leader meanwhile.
    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        let (_busy, Machine { applied: meta, observer, .. }) = (self.busy.take(), &self.machine);
        observer.delay_if("snapshots", "slow", observer.options.patience * 2).await;
        let index = index_of(meta.last_log_id);
        let is_new = disk::snapshot().is_none_or(|saved| saved.index < index);
        let save = if is_new { save_of(meta, &self.state) } else { Save::new() };
        save.begin().await;
        let snapshot = Snapshot { meta: meta.clone(), snapshot: self.state.clone() };
        self.machine.publish(snapshot.clone());
        observer.storage_result().map(|()| snapshot)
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
