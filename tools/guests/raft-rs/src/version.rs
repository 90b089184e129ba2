//! The differences from 0.7.0 of a later checkout, which gets the feature `unreleased`, and of
//! 0.6.0, which gets `raft06`.

use raft::{Config, Raft, RawNode};
use whitewater::{Start, Switch};

use crate::store::Store;

/// Whether the library has `disable_proposal_forwarding`.
pub const CAN_DISABLE_FORWARDING: bool = cfg!(feature = "unreleased");

pub const OPTIONS: &[Switch] = &[
    // The number of committed entries that a leader may apply before its own disk has them.
    #[cfg(feature = "apply-unpersisted")]
    Switch { name: "apply-unpersisted", values: &["0", "2", "1024"] },
];

/// Fails to compile if the library is newer than 0.7.0 and the features for that are off. The
/// builder then tries again with each feature. The library's function that this names got a third
/// parameter together with the first new switch.
#[cfg(not(feature = "apply-unpersisted"))]
const _: fn(Store, slog::Logger) -> raft::RaftLog<Store> = raft::RaftLog::new;

pub fn config(start: &Start) -> Config {
    Config {
        #[cfg(feature = "unreleased")]
        disable_proposal_forwarding: start.option("forwarding") == "off",
        ..Config::new(start.id)
    }
}

/// 0.6.0 has no negative priorities.
pub fn set_priority(node: &mut RawNode<Store>, priority: i64) {
    #[cfg(feature = "raft06")]
    let priority = priority.try_into().unwrap_or(0);
    node.set_priority(priority);
}

/// 0.6.0 lets its caller choose the index, so it gets the one that 0.7.0 chooses.
pub fn request_snapshot(node: &mut RawNode<Store>) -> raft::Result<()> {
    node.request_snapshot(
        #[cfg(feature = "raft06")]
        node.raft.raft_log.last_index(),
    )
}

/// The library's settings that it resets whenever it becomes a follower, and at its start.
pub struct Switches {
    #[cfg(feature = "apply-unpersisted")]
    apply_unpersisted: u64,
}

#[cfg_attr(not(feature = "apply-unpersisted"), expect(unused_variables))]
impl Switches {
    pub fn new(start: &Start) -> Self {
        Self {
            #[cfg(feature = "apply-unpersisted")]
            apply_unpersisted: start.option("apply-unpersisted").parse().expect("it is a number"),
        }
    }

    pub fn set_on_leader(&self, raft: &mut Raft<Store>) {
        #[cfg(feature = "apply-unpersisted")]
        raft.set_max_apply_unpersisted_log_limit(self.apply_unpersisted);
    }
}
