//! Runs openraft under Whitewater. The library's tasks run unchanged, on the kit's executor.

#![forbid(unsafe_code)]

mod configuration;
mod encoding;
mod facts;
mod leader_id;
mod log_store;
mod machine;
mod members;
mod messages;
mod metrics;
mod network;
mod operations;
mod options;
mod promises;
mod reads;
mod runtime;
mod saved;
mod server;
mod service;
mod status;
mod types;
mod writes;

use std::cell::RefCell;
use std::pin::pin;
use std::rc::Rc;

use futures_util::future::select;
use openraft::ServerState;
use whitewater::disk::{self, Entry, Save};
use whitewater::sync::watch;
use whitewater::{Async, AsyncServer, Event, Obeys, Start, Status, Supports, task};

use encoding::{decode, encode};
use facts::require;
use log_store::LogStore;
use network::Network;
use options::Options;
use server::Server;
use status::{Machine, Observer, Raft};

whitewater::export!(Async<Adapter>);

/// The server, which its background tasks share.
struct Adapter(Rc<Server>);

impl AsyncServer for Adapter {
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
            operations: operations::NAMES.split(' ').collect(),
            min_heartbeats_per_election: 2,
            ..whitewater::Raft::new("openraft", version)
        }
    }

    async fn start(start: &Start) -> Self {
        leader_id::IS_STANDARD.set(start.option("leader-ids") == "standard");
        let first_members = configuration::initial(&start.members);
        let is_new = disk::last_index() == 0 && first_members.get_node(&start.id).is_some();
        if is_new && start.option("bootstrap") == "stored" {
            Save::new().append(1, [Entry::configuration(0, encode(&first_members))]).sync();
        }

        let options = Options::new(start);
        let observer = Rc::new(Observer::new(start.id, options.clone()));
        let raft = Raft::new(
            start.id,
            options::config(start).validate().expect("the settings are valid").into(),
            Network(observer.clone()),
            LogStore::new(observer.clone()),
            Machine::new(observer.clone()),
        );
        let raft = raft.await.unwrap_or_else(|error| panic!("{error}"));
        observer.watch(&raft);
        if is_new && options.is("bootstrap", "initialize") {
            // `initialize` fails on a learner, and if another server has reached this one first.
            // Both are harmless, so the result is dropped.
            let raft = raft.clone();
            task::spawn(async move { drop(raft.initialize(first_members).await) });
        }
        task::spawn_named("audit", observer.clone().audit());
        let (streams, gathered) = (RefCell::default(), RefCell::default());
        let cancellations = watch::channel(()).0;
        let server = Rc::new(Server { raft, options, observer, streams, gathered, cancellations });
        task::spawn_named("supervisor", server.clone().supervise());
        Self(server)
    }

    // Rare and large futures are boxed, because each event pays for the size of this one.
    async fn handle(&self, event: Event) {
        let mut cancellations = self.0.cancellations.subscribe();
        match event {
            Event::Operation { name, random } => Box::pin(self.0.operate(&name, random)).await,
            Event::ShutDown => Box::pin(self.0.shut_down()).await,
            event => _ = select(pin!(self.0.call(event)), pin!(cancellations.changed())).await,
        }
    }

    fn status(&self) -> Status {
        self.0.observer.status()
    }
}

impl Server {
    /// Passes an event to openraft. Some results are dropped, because those calls fail only if the
    /// library has stopped, which `supervise` reports.
    async fn call(&self, event: Event) {
        let trigger = self.raft.trigger();
        match event {
            Event::Call { data, reply, .. } => {
                let call = self.serve(decode(&data), reply);
                self.observer.answer("a request gets no reply", call).await;
            }
            Event::Propose { id, command } => {
                self.observer.answer("a write gets no result", self.write(id, command)).await;
            }
            Event::Read { id } => Box::pin(self.read(id)).await,
            Event::ChangeStep { changes, .. } => Box::pin(self.change(&changes)).await,
            Event::TransferLeadership { to } => _ = trigger.transfer_leader(to).await,
            Event::SnapshotTaken { .. } => _ = trigger.snapshot().await,
            event => unreachable!("the adapter hasn't asked for {event:?}"),
        }
    }

    /// Stops the library, and ends the process once each call has returned.
    async fn shut_down(&self) {
        let (observer, facts) = (&self.observer, &self.observer.facts);
        facts.may_stop.set(true);
        if self.options.is("stop", "failing") {
            task::sleep(self.options.start.heartbeat_interval).await;
            let is_healthy = || !facts.has_returned_error.get();
            observer.eventually("a storage error is ignored", is_healthy).await;
        }
        _ = self.raft.shutdown().await;
        require(observer.metrics().state == ServerState::Shutdown, "the metrics miss the shutdown");
        observer.compare_views();
        let is_told = observer.until(|| facts.leadership.get().is_none());
        observer.answer("on_leader_change misses a change", is_told).await;
        observer.until(|| facts.calls.is_idle()).await;
        whitewater::leave();
    }

    /// Reports a fatal error of the library, and does what it leaves to a leader's application.
    async fn supervise(self: Rc<Self>) {
        while !self.observer.has_stopped() {
            task::sleep(self.options.start.election_timeout_min).await;
            if self.raft.is_leader() {
                if self.options.is("step-down", "never") {
                    _ = self.raft.trigger().refresh_server_state(None, None).await;
                }
                // The change may wait for a quorum, so it gets a task of its own.
                let server = self.clone();
                task::spawn(async move { server.leave_joint().await });
            }
        }
        self.observer.check_stop();
    }
}
