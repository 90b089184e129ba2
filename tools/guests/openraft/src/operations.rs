//! The calls that an administrator may make on any server at any time. Their results are dropped if
//! they fail only once the library has stopped.

use openraft::raft::RuntimeConfigHandle as Switches;
use whitewater::{disk, task};

use crate::facts::require;
use crate::members::Edit;
use crate::server::Server;
use crate::types::index_of;

pub const NAMES: &str = "elect heartbeat purge readdress reset-backoff pre-elect transfer blank \
    refresh suspend cancel misuse";

impl Server {
    pub async fn operate(&self, name: &str, random: u64) {
        let (raft, observer, trigger) = (&self.raft, &self.observer, self.raft.trigger());
        match name {
            "elect" => _ = trigger.elect(raft.config().enable_pre_vote == Some(true)).await,
            "pre-elect" => _ = trigger.elect(true).await,
            "heartbeat" => _ = trigger.heartbeat().await,
            "purge" => {
                let index = disk::first_index() + random % 64;
                let covered = index_of(observer.metrics().snapshot).min(index);
                _ = trigger.purge_log(index).await;
                // A leader keeps the entries that a follower needs.
                let is_done = || index_of(observer.metrics().purged) >= covered || raft.is_leader();
                observer.eventually("a purge never happens", is_done).await;
            }
            "readdress" => self.readdress(random).await,
            "reset-backoff" => _ = trigger.reset_backoff([]).await,
            // The target may be this server, a learner, or no member.
            "transfer" => _ = trigger.transfer_leader(1 + random % 6).await,
            "blank" => _ = observer.answer("a write gets no result", raft.write_blank()).await,
            "refresh" => _ = (trigger.tick().await, trigger.refresh_server_state(None, None).await),
            "suspend" => {
                let switches = [Switches::tick, Switches::heartbeat, Switches::elect];
                let set = |is_on| switches[random as usize % 3](&raft.runtime_config(), is_on);
                set(false);
                task::sleep(self.options.patience * (random >> 8 & 7) as u32 / 2).await;
                set(true);
            }
            "cancel" => _ = self.cancellations.send(()),
            "misuse" => {
                let base = observer.metrics().membership_config.clone();
                let edits = [Edit::ReplaceAllVoters, Edit::RemoveNodes];
                let ids = base.voter_ids().filter(|_| random & 1 == 1).collect();
                let after = self.propose(&base, edits[random as usize & 1](ids), true).await;
                require(after.is_none(), "a change leaves no voter, or no address of one");
            }
            _ => unreachable!("the adapter has no operation {name}"),
        }
    }
}
