//! Passes the requests of other servers to openraft, and sends its replies.

use std::collections::BTreeMap;
use std::pin::pin;

use futures_util::{StreamExt, stream};
use openraft::raft::{AppendError, AppendResult};
use whitewater::sync::mpsc;
use whitewater::{Message, MessageKind as Kind, Reply, task};

use crate::messages::{self, Place, Request};
use crate::options::Options;
use crate::server::{Append, Server, Stream};
use crate::types::{Types, Vote};

/// No message says that a stream has ended, so a server closes its oldest one beyond this number.
const MOST_STREAMS: usize = 8;

impl Server {
    /// Passes a request to the library, and sends its reply. If the library has stopped, returns
    /// `None`, and the caller gets no reply.
    pub async fn serve(&self, request: Request, reply: Reply) -> Option<()> {
        let raft = &self.raft;
        let message = match request {
            Request::Vote(rpc) => {
                messages::vote_reply(Kind::RequestVoteReply, &raft.vote(rpc).await.ok()?)
            }
            Request::PreVote(rpc) => {
                messages::vote_reply(Kind::PreVoteReply, &raft.pre_vote(rpc).await.ok()?)
            }
            Request::Append(rpc, Some(place)) => return self.add_to_stream(place, (rpc, reply)),
            Request::Append(rpc, None) => {
                append_reply(&self.options, rpc.vote, raft.append_entries(rpc).await.ok()?)
            }
            Request::Snapshot(vote, snapshot) => {
                let last = snapshot.meta.last_log_id;
                let response = Box::pin(raft.install_full_snapshot(vote, snapshot)).await.ok()?;
                messages::snapshot_reply(&vote, last, &response.vote)
            }
            Request::Transfer(rpc) => {
                messages::plain(&Box::pin(raft.handle_transfer_leader(rpc)).await.ok()?)
            }
            Request::Read => messages::plain(&Box::pin(self.barrier_for_follower()).await),
        };
        reply.send(message);
        Some(())
    }

    fn add_to_stream(&self, place: Place, append: Append) -> Option<()> {
        let mut streams = self.streams.borrow_mut();
        let position = streams.iter().position(|stream| stream.id == place.stream);
        if position.is_none() {
            streams.push_front(self.open_stream(place.stream));
            streams.truncate(MOST_STREAMS);
        }
        let stream = &mut streams[position.unwrap_or(0)];
        stream.early.insert(place.number, append);
        while let Some(append) = stream.early.remove(&stream.next) {
            stream.ordered.try_send(append).ok()?; // the library ends a stream at a rejection
            stream.next += 1;
        }
        Some(())
    }

    fn open_stream(&self, id: u64) -> Stream {
        let (ordered, appends) = mpsc::channel::<Append>(usize::MAX);
        let (queue, mut callers) = mpsc::channel(usize::MAX);
        let requests = stream::unfold((appends, queue), async |(mut appends, queue)| {
            let (request, reply) = appends.recv().await?;
            queue.try_send((request.vote, reply)).ok()?;
            Some((request, (appends, queue)))
        });
        let (results, observer) = (self.raft.stream_append(requests), self.observer.clone());
        task::spawn_named("replies of a stream", async move {
            let mut results = pin!(results);
            while let Some((leader, reply)) = callers.recv().await
                && let Some(Ok(result)) =
                    observer.answer("a request gets no reply", results.next()).await
            {
                reply.send(append_reply(&observer.options, leader, result));
            }
        });
        Stream { id, next: 0, early: BTreeMap::new(), ordered }
    }
}

fn append_reply(options: &Options, leader: Vote, mut result: AppendResult<Types>) -> Message {
    if let Err(AppendError::Conflict { hint, .. }) = &mut result
        && !options.is("hints", "on")
    {
        *hint = None;
    }
    messages::append_reply(&leader, &result)
}
