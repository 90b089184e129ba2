//! Handles the writes of clients, and checks their results.

use futures_util::StreamExt;
use openraft::errors::{ClientWriteError, RaftError};
use openraft::raft::{WriteOption, WriteResult};
use whitewater::{RequestId, task};

use crate::facts::require;
use crate::server::Server;
use crate::types::{Command, Types};

impl Server {
    pub async fn write(&self, id: RequestId, command: Vec<u8>) {
        let command = Command(command);
        if !self.options.is("writes", "single") {
            return Box::pin(self.write_batch(id, command)).await;
        }
        match self.raft.client_write(command.clone()).await {
            Ok(response) => self.finish(id, command, Ok(response.into())),
            Err(RaftError::APIError(error)) => self.finish(id, command, Err(error)),
            Err(RaftError::Fatal(_)) => self.observer.check_stop(),
        }
    }

    /// Waits a moment for further commands, and proposes them in one call. That has none if an
    /// earlier task has taken them along.
    async fn write_batch(&self, id: RequestId, command: Command) {
        self.gathered.borrow_mut().push((id, command));
        task::sleep(self.options.start.heartbeat_interval / 32).await;
        let last = self.observer.last_log();
        let conditions = self.options.is("writes", "conditional");
        let choice = if conditions { whitewater::random() % 8 } else { 7 };
        let option = match (last, choice) {
            (Some(last), 0) => WriteOption::expect_last_log_id(last),
            (Some(last), 1..4) => WriteOption::expect_leader(last.leader_id),
            _ => WriteOption::default(),
        };
        let (batch, mut previous) = (self.gathered.take(), last.filter(|_| choice == 0));
        let commands = batch.iter().map(|write| write.1.clone());
        let Ok(mut results) = self.raft.client_write_many(commands, option).await else { return };
        for (id, command) in batch {
            let Some(Ok(result)) = results.next().await else { return self.observer.check_stop() };
            if let Ok(done) = result.as_ref().map(|done| done.log_id) {
                let follows = previous.replace(done).is_none_or(|it| it.index + 1 == done.index);
                let has_leader =
                    last.is_none_or(|it| it.leader_id == done.leader_id || choice == 0);
                require(follows && (has_leader || choice >= 4), "a batch is misplaced");
            }
            self.finish(id, command, result);
        }
    }

    /// Refuses a command only if the library hasn't appended it, because another leader may still
    /// commit an entry that this server has discarded.
    fn finish(&self, id: RequestId, command: Command, result: WriteResult<Types>) {
        match result {
            Ok(it) => require(it.response == (it.log_id, command.0), "results are mixed up"),
            Err(ClientWriteError::ForwardToLeader(to)) => whitewater::refuse(id, to.leader_id),
            Err(ClientWriteError::LogEntryDiscarded(_)) => {}
            Err(_) if self.options.is("writes", "conditional") => whitewater::refuse(id, None),
            Err(_) => require(false, "a write fails for an undocumented reason"),
        }
    }
}
