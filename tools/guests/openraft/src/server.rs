//! The state of one server. The other files add methods to it, each for one concern.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use openraft::raft::AppendEntriesRequest;
use whitewater::sync::{mpsc, watch};
use whitewater::{Reply, RequestId};

use crate::options::Options;
use crate::status::{Observer, Raft};
use crate::types::{Command, Types};

pub struct Server {
    pub raft: Raft,
    pub options: Options,
    pub observer: Rc<Observer>,
    pub streams: RefCell<VecDeque<Stream>>,
    /// The commands for the next batch.
    pub gathered: RefCell<Vec<(RequestId, Command)>>,
    /// Makes the application drop the futures of all calls that are in progress.
    pub cancellations: watch::Sender<()>,
}

/// A request in a pipeline, and the way to answer it.
pub type Append = (AppendEntriesRequest<Types>, Reply);

/// The receiving end of a pipeline, which restores the order of its requests, as TCP does.
///
/// openraft relies on that. If entry 6 overtook entry 5, the leader would hear first that the
/// follower has entry 5, and then that it lacks it.
pub struct Stream {
    pub id: u64,
    pub next: u64,
    pub early: BTreeMap<u64, Append>,
    pub ordered: mpsc::Sender<Append>,
}
