//! The state of one server. `lib.rs`, `clients.rs`, and `service.rs` have its methods.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use openraft::raft::AppendEntriesRequest;
use whitewater::Reply;
use whitewater::sync::mpsc;

use crate::machine::Raft;
use crate::options::Options;
use crate::status::Observer;
use crate::types::Types;

pub struct Server {
    pub raft: Raft,
    pub options: Options,
    pub observer: Rc<Observer>,
    pub streams: RefCell<VecDeque<Stream>>,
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
