//! Runs openraft under Whitewater. The library's tasks run unchanged, on the kit's executor.

#![forbid(unsafe_code)]

mod clients;
mod configuration;
mod encoding;
mod leader_id;
mod log_store;
mod machine;
mod members;
mod messages;
mod network;
mod options;
mod runtime;
mod saved;
mod server;
mod service;
mod status;
mod types;

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use openraft::async_runtime::WatchReceiver;
use openraft::errors::Fatal;
use whitewater::disk::{self, Entry, Save};
use whitewater::{Async, AsyncServer, Event, Obeys, Start, Status, Supports, task};

use encoding::{decode, encode};
use log_store::LogStore;
use machine::{Machine, Raft};
use network::Network;
use options::Options;
use server::Server;
use status::Observer;

whitewater::export!(Async<Server>);

impl AsyncServer for Server {
    // `RESUMES_TERM` is missing on purpose: in this version, a restarted leader starts a new
    // election.
    fn describe() -> whitewater::Raft {
        let version = option_env!("WHITEWATER_LIBRARY_VERSION").unwrap_or("unknown");
        whitewater::Raft {
            supports: Supports::READS
                | Supports::FOLLOWER_READS
                | Supports::LEASES
                | Supports::PRE_VOTE
                | Supports::NEVER_CHECK_QUORUM
                | Supports::MEMBERSHIP
                | Supports::LEARNERS
                | Supports::JOINT_CONSENSUS
                | Supports::PLANNED_CHANGES
                | Supports::SNAPSHOTS
                | Supports::TRANSFER
                | Supports::LATE_APPLYING
                | Supports::SHUTDOWN
                | Supports::LEARNERS_NEVER_STAND
                | Supports::PAIRED_TERMS,
            obeys: Obeys::BATCH | Obeys::INFLIGHT | Obeys::KEEP,
            options: options::SWITCHES.to_vec(),
            operations: vec!["elect", "heartbeat", "purge", "readdress", "reset-backoff"],
            min_heartbeats_per_election: 2,
            ..whitewater::Raft::new("openraft", version)
        }
    }

    async fn start(start: &Start) -> Self {
        leader_id::IS_STANDARD.set(start.option("leader-ids") == "standard");
        let first_members = configuration::initial(&start.members);
        let is_new = disk::last_index() == 0 && first_members.get_node(&start.id).is_some();
        let initializes = start.option("bootstrap") == "initialize";
        if is_new && !initializes {
            Save::new().append(1, [Entry::configuration(0, encode(&first_members))]).sync();
        }

        let options = Options::new(start);
        let observer = Rc::new(Observer::new(start.id, options.lease));
        let raft = Raft::new(
            start.id,
            options::config(start).validate().expect("the settings are valid").into(),
            Network { options, observer: observer.clone() },
            LogStore::new(options, observer.clone()),
            Machine::new(observer.clone()),
        );
        let raft = raft.await.unwrap_or_else(|error| panic!("{error}"));
        observer.watch(raft.metrics(), raft.data_metrics());
        if is_new && initializes {
            // `initialize` fails on a learner, and if another server has reached this one first.
            // Both are harmless, so the result is dropped.
            let raft = raft.clone();
            task::spawn(async move { drop(raft.initialize(first_members).await) });
        }
        task::spawn_named("supervisor", supervise(raft.clone(), start.election_timeout_min));
        Self { raft, options, observer, streams: RefCell::default() }
    }

    // Passes an event to openraft. Some results are dropped, because those calls fail only if the
    // library has stopped, which `supervise` reports. Rare and large futures are boxed, because
    // each event pays for the size of this function's future.
    async fn handle(&self, event: Event) {
        let raft = &self.raft;
        match event {
            Event::Call { data, reply, .. } => _ = self.serve(decode(&data), reply).await,
            Event::Propose { id, command } => self.write(id, command).await,
            Event::Read { id } => Box::pin(self.read(id)).await,
            Event::ChangeStep { changes, .. } => Box::pin(members::change(raft, &changes)).await,
            Event::TransferLeadership { to } => _ = raft.trigger().transfer_leader(to).await,
            Event::SnapshotTaken { .. } => _ = raft.trigger().snapshot().await,
            Event::Operation { name, random } => Box::pin(operate(raft, &name, random)).await,
            Event::ShutDown => {
                _ = raft.shutdown().await;
                whitewater::leave();
            }
            event => unreachable!("the adapter hasn't asked for {event:?}"),
        }
    }

    fn status(&self) -> Status {
        self.observer.status()
    }
}

/// Does what an administrator may do on any server at any time.
async fn operate(raft: &Raft, name: &str, random: u64) {
    let trigger = raft.trigger();
    match name {
        "elect" => _ = trigger.elect(raft.config().enable_pre_vote == Some(true)).await,
        "heartbeat" => _ = trigger.heartbeat().await,
        "purge" => _ = trigger.purge_log(disk::first_index() + random % 64).await,
        "readdress" => members::readdress(raft, random).await,
        "reset-backoff" => _ = trigger.reset_backoff([]).await,
        _ => unreachable!("the adapter has no operation {name}"),
    }
}

/// Reports a fatal error of the library, and lets a leader leave a joint configuration.
async fn supervise(raft: Raft, interval: Duration) {
    loop {
        task::sleep(interval).await;
        let state = raft.metrics().borrow_watched().running_state.clone();
        match state {
            Ok(()) if raft.is_leader() => members::leave_joint(&raft).await,
            Ok(()) => {}
            Err(Fatal::Stopped) => return,
            Err(error) => return whitewater::fail(error),
        }
    }
}
