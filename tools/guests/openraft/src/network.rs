//! Sends openraft's requests to other servers.

use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

use futures_util::{Stream, StreamExt};
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, stream_append_sequential};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::type_config::TypeConfigExt;
use openraft::{RaftNetworkFactory, RaftNetworkV2};
use whitewater::sync::oneshot;
use whitewater::task;

use crate::encoding::{Wire, decode};
use crate::messages::{Place, Request};
use crate::status::Observer;
use crate::types::{Address, Snapshot, Types, Vote};

type Answer<T> = Result<T, RPCError<Types>>;
type VoteAnswer = Answer<VoteResponse<Types>>;

#[derive(Clone)]
pub struct Network(pub Rc<Observer>);

impl RaftNetworkFactory<Types> for Network {
    type Network = Client;

    async fn new_client(&mut self, to: u64, address: &Address) -> Client {
        let ((alive, dropped), options) = (oneshot::channel(), &self.0.options);
        Client {
            network: self.clone(),
            to,
            address: *address,
            alive: Some(alive).into(),
            dropped: Some(dropped).into(),
            pipeline: options.is("pipeline", "on").then_some(options.start.inflight as usize),
            opens_slowly: options.is("streams", "slow"),
            has_timed_out: false.into(),
        }
    }

    async fn new_heartbeat_client(&mut self, to: u64, address: &Address) -> Client {
        Client { pipeline: None, opens_slowly: false, ..self.new_client(to, address).await }
    }
}

pub struct Client {
    network: Network,
    to: u64,
    pipeline: Option<usize>,
    opens_slowly: bool,
    has_timed_out: Cell<bool>,
    address: Address,
    /// A channel that closes when the library drops this client.
    alive: Cell<Option<oneshot::Sender<()>>>,
    dropped: Cell<Option<oneshot::Receiver<()>>>,
}

impl Client {
    /// Checks that the library drops this client once its vote or its address is outdated.
    fn watch(&self, vote: Vote) {
        let Some(dropped) = self.dropped.take() else { return };
        let (observer, to, address) = (self.network.0.clone(), self.to, self.address);
        task::spawn(async move {
            let has_moved = || observer.metrics().membership_config.get_node(&to) != Some(&address);
            let is_due = || vote != observer.vote.get() || has_moved();
            observer.answer_if("an outdated connection stays open", is_due, dropped).await
        });
    }

    /// Takes the time that a stream needs to open. If the server has lost its leadership meanwhile,
    /// or removed the target, the stream never opens, and the library must go on without it.
    async fn open_stream(&self) {
        let observer = &self.network.0;
        if !self.opens_slowly || !whitewater::random().is_multiple_of(4) {
            return;
        }
        let is_member = || observer.metrics().membership_config.get_node(&self.to).is_some();
        let (leader, was_member) = (observer.vote.get().leader_id, is_member());
        task::sleep(whitewater::random_between(Duration::ZERO, observer.options.patience)).await;
        if leader != observer.vote.get().leader_id || (was_member && !is_member()) {
            self.alive.take(); // the library keeps the client of a stream that never ends
            std::future::pending().await
        }
    }

    fn timeout(&self, request: &Request, rpc: &RPCOption) -> Duration {
        let options = &self.network.0.options;
        // For an append, the soft TTL is less than a heartbeat interval. On a slow network, no
        // append would ever succeed, so the request after a timeout gets more time.
        if options.is("timeout", "soft-ttl") && !self.has_timed_out.get() {
            return rpc.soft_ttl();
        }
        // A lost heartbeat holds back the next one, so waiting long would cause an election.
        let holds_back_others = matches!(request, Request::Append(..) | Request::Snapshot(..));
        let factor = if options.is("timeout", "long") && !holds_back_others { 10 } else { 1 };
        options.start.election_timeout_min * factor
    }

    async fn ask<T: Wire>(&self, request: Request, rpc: RPCOption) -> Answer<T> {
        let observer = &self.network.0;
        observer.sends(&request);
        if let Request::Append(append, _) = &request {
            self.watch(append.vote);
        }
        let (timeout, sent_at) = (self.timeout(&request, &rpc), Instant::now());
        let call = whitewater::call(self.to, request.message(self.to));
        let result = task::timeout(timeout, call).await;
        let is_silent = self.has_timed_out.replace(result.is_err());
        match result {
            Ok(reply) => {
                let mut answered = observer.facts.answered.borrow_mut();
                let time = answered.entry(self.to).or_insert(sent_at);
                *time = sent_at.max(*time);
                Ok(decode(&reply))
            }
            Err(error) if is_silent && observer.options.is("error", "unreachable") => {
                Err(Unreachable::new(&error).into())
            }
            Err(error) => Err(NetworkError::new(&error).into()),
        }
    }
}

impl RaftNetworkV2<Types> for Client {
    type SnapshotData = Vec<u8>;

    async fn append_entries(
        &mut self,
        mut request: AppendEntriesRequest<Types>,
        rpc: RPCOption,
    ) -> Answer<AppendResult<Types>> {
        if self.network.0.options.is("appends", "partial") {
            let count = request.entries.len();
            request.entries.truncate(whitewater::random() as usize % (4 * count + 1));
        }
        self.ask(Request::Append(request, None), rpc).await
    }

    fn stream_append<'s, S: Stream<Item = AppendEntriesRequest<Types>> + Unpin + 'static>(
        &'s mut self,
        requests: S,
        rpc: RPCOption,
    ) -> BoxFuture<'s, Answer<BoxStream<'s, Answer<AppendResult<Types>>>>> {
        Box::pin(async move {
            self.open_stream().await;
            let Some(inflight) = self.pipeline else {
                return stream_append_sequential(self, requests, rpc).await;
            };
            let (client, stream) = (&*self, whitewater::random());
            let calls = requests.enumerate().map(move |(number, request)| {
                let place = Place { stream, number: number as u64 };
                client.ask(Request::Append(request, Some(place)), rpc.clone())
            });
            Ok(calls.buffered(inflight).boxed_local())
        })
    }

    async fn vote(&mut self, request: VoteRequest<Types>, rpc: RPCOption) -> VoteAnswer {
        self.ask(Request::Vote(request), rpc).await
    }

    async fn pre_vote(&mut self, request: VoteRequest<Types>, rpc: RPCOption) -> VoteAnswer {
        self.ask(Request::PreVote(request), rpc).await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + 'static,
        rpc: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let reply = Types::cancellable_by(self.ask(Request::Snapshot(vote, snapshot), rpc), cancel);
        Ok(SnapshotResponse::new(reply.await.ok_or_else(|| ReplicationClosed::new("canceled"))??))
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<Types>,
        rpc: RPCOption,
    ) -> Answer<TransferLeaderResponse<Types>> {
        self.ask(Request::Transfer(request), rpc).await
    }
}
