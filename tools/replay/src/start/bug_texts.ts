// The texts about the planted bugs. The menu “Add a bug” has the first seven.
import { extensionBugTexts } from './extension_bug_texts.js';

export interface BugText {
  title: string; // what the broken code does
  consequence: string;
  text: string; // why that is wrong
  chip: string; // follows “Bug:” on the stage
  sources: string; // follows “It was in”
  time: number; // when its run fails (µs)
}

export const bugTexts: Record<string, BugText> = {
  vote_before_persist: {
    title: 'Send a vote before it is on disk', consequence: 'two leaders',
    text: 'After a crash, the server may vote again in the same term.',
    chip: 'votes are sent before they are on disk',
    sources: 'hashicorp/raft (901ac15) and sofa-jraft (#1245)', time: 423_000,
  },
  ack_before_fsync: {
    title: 'Acknowledge a write before it is on disk', consequence: 'lost write',
    text: 'A power failure erases a write that the client was told is safe.',
    chip: 'writes are acknowledged too early',
    sources: 'TiKV (#994) and, according to Jepsen, NATS 2.12.1', time: 1_205_000,
  },
  fig8_commit_old_term: {
    title: 'Commit an old term’s entry by counting copies', consequence: 'lost write',
    text: 'A majority has the entry, but another server can still win and overwrite it. Figure 8 ' +
      'of the Raft paper shows how.',
    chip: 'copies of old entries count',
    sources: 'LogCabin (#44) and willemt/raft (97c9183)', time: 1_846_000,
  },
  read_local_leader: {
    title: 'Answer reads without asking a majority', consequence: 'stale read',
    text: 'The leader may have been replaced without knowing it.',
    chip: 'reads don’t ask a majority',
    sources: 'Consul (#54) and dqlite (#258)', time: 1_017_000,
  },
  half_is_a_quorum: {
    title: 'Treat half as a majority', consequence: 'two leaders',
    text: 'If the network splits four servers into two pairs, each pair elects a leader.',
    chip: 'half counts as a majority',
    sources: 'hashicorp/raft (adf0b6c, 163a55f)', time: 447_000,
  },
  no_dedup: {
    title: 'Apply a retried command twice', consequence: 'applied twice',
    text: 'If a reply is lost, the client sends its command again. The store doesn’t notice.',
    chip: 'retries are applied again',
    sources: 'hashicorp/raft (#142) and Khepri (#250)', time: 679_000,
  },
  prev_term_unchecked: {
    title: 'Skip the check of the previous entry', consequence: 'logs differ',
    text: 'A follower appends new entries after one that the leader doesn’t have.',
    chip: 'the previous entry isn’t checked',
    sources: 'etcd (76f1249) and WRaft (#1)', time: 1_246_000,
  },

  double_count_votes: {
    title: 'Count a vote twice', consequence: 'two leaders',
    text: 'If the network delivers a vote twice, the candidate counts it as the votes of two ' +
      'servers.',
    chip: 'a vote can count twice',
    sources: 'akka-raft (#45) and ScyllaDB (e49d5f89a5)', time: 492_000,
  },
  count_stale_votes: {
    title: 'Count votes of earlier terms', consequence: 'two leaders',
    text: 'The voter may have voted for another candidate since.',
    chip: 'old votes count',
    sources: 'Xraft (#33), little-raft (#44), and ScyllaDB (bd168d57ff)', time: 700_000,
  },
  prevote_reply_as_vote: {
    title: 'Count a pre-vote as a vote', consequence: 'two leaders',
    text: 'A pre-vote that arrives late helps a candidate to win, although nobody has voted for ' +
      'it.',
    chip: 'pre-votes count as votes',
    sources: 'ScyllaDB (bd168d57ff)', time: 482_000,
  },
  prevote_resets_vote: {
    title: 'Replace the vote when granting a pre-vote', consequence: 'two votes in one term',
    text: 'The server forgets whom it voted for in this term, so it may vote again.',
    chip: 'a pre-vote replaces the vote',
    sources: 'rabbitmq/ra (PR 608) and canonical/raft (98d8f51)', time: 767_000,
  },
  leader_grants_vote: {
    title: 'Vote for another candidate, too', consequence: 'two leaders',
    text: 'A candidate or leader has voted for itself, but gives that vote to another server.',
    chip: 'candidates vote for others, too',
    sources: 'DaosRaft (#70)', time: 285_000,
  },
  forget_vote_on_stepdown: {
    title: 'Forget the vote when stepping down', consequence: 'two votes in one term',
    text: 'A candidate or leader becomes a follower in the same term, and may vote again.',
    chip: 'stepping down erases the vote',
    sources: 'CCF (PR 8094) and Camunda (#5356)', time: 3_023_000,
  },
  vote_len_only: {
    title: 'Compare only the lengths of the logs', consequence: 'lost write',
    text: 'A long log with old entries wins against a shorter one that has all committed entries.',
    chip: 'voters only compare lengths of logs',
    sources: 'openraft (a48a3282)', time: 1_074_000,
  },
  vote_term_and_index: {
    title: 'Refuse a vote only if term and index are behind', consequence: 'lost write',
    text: 'A candidate wins if its log is longer, although its last entry has an older term.',
    chip: 'voters accept an older last term',
    sources: 'liferaft (#8)', time: 1_068_000,
  },

  ask_before_persist: {
    title: 'Ask for votes before the term is on disk', consequence: 'lost write',
    text: 'After a crash, the candidate asks again in the same term. Its log is shorter now, but ' +
      'the old votes still count.',
    chip: 'candidates don’t wait for their disk',
    sources: 'NebulaGraph (PR 3415)', time: 952_000,
  },
  forget_vote_on_restart: {
    title: 'Forget the vote in a restart', consequence: 'two leaders',
    text: 'A restarted server knows its term but not its vote, so it votes again.',
    chip: 'a restart erases the vote',
    sources: 'willemt/raft (854a06d)', time: 441_000,
  },
  forget_term_on_restart: {
    title: 'Return to an older term after a restart', consequence: 'two leaders',
    text: 'The server reads the term that it wrote with its last entries. It ignores the one ' +
      'that it wrote alone later.',
    chip: 'a restart brings back an old term',
    sources: 'redisraft (46a6ad0)', time: 441_000,
  },
  single_node_commit_before_persist: {
    title: 'Commit at once if there is only one server', consequence: 'lost write',
    text: 'The server confirms the write before its own disk has it.',
    chip: 'one server doesn’t wait for its disk',
    sources: 'etcd (#14370)', time: 1_161_000,
  },
  async_append_aba: {
    title: 'Mistake one write to the disk for another', consequence: 'commit without a majority',
    text: 'Entries are replaced while the disk still writes them. When that write completes, the ' +
      'new entries count as written.',
    chip: 'replaced entries count as written',
    sources: 'etcd (async_storage_writes_append_aba_race)', time: 1_494_000,
  },
  torn_tail_accepted: {
    title: 'Accept a record that a crash cut short', consequence: 'logs differ',
    text: 'After the restart, the log contains an entry that nobody wrote.',
    chip: 'half-written records are accepted',
    sources: 'LogCabin and ZooKeeper (Alagappan et al., FAST 2018)', time: 734_000,
  },
  failed_sync_ignored: {
    title: 'Go on after a failed sync', consequence: 'lost write',
    text: 'The servers acknowledge a write that never reached their disks.',
    chip: 'failed syncs are ignored',
    sources: 'PostgreSQL (2018) and Redis (Rebello et al., ATC 2020)', time: 1_153_000,
  },
  rotten_log_truncated: {
    title: 'Cut off the log at a flipped bit', consequence: 'lost write',
    text: 'A server forgets a write, and helps to elect a leader that never had it.',
    chip: 'damaged logs are cut off',
    sources: 'LogCabin (Alagappan et al., FAST 2018)', time: 959_000,
  },

  entry_terms_unchecked: {
    title: 'Keep entries that conflict with the leader’s', consequence: 'logs differ',
    text: 'A follower only checks whether it has an entry at that index, but not which.',
    chip: 'conflicting entries stay',
    sources: 'willemt/raft (3fc7f32) and Camunda (#5360)', time: 1_069_000,
  },
  truncate_on_stale_ae: {
    title: 'Remove entries because of an old message', consequence: 'removed entries',
    text: 'A message arrives late or twice. The follower removes all entries after those in it.',
    chip: 'old messages remove entries',
    sources: 'willemt/raft (#37), CCF (#5927), and openraft (9540c904)', time: 376_000,
  },
  missing_return_stale_term: {
    title: 'Reject a message, but process it', consequence: 'removed entries',
    text: 'A return statement is missing. So a follower obeys a leader that has been replaced.',
    chip: 'followers obey old leaders',
    sources: 'etcd (6618455)', time: 1_266_000,
  },
  rollback_on_stepdown: {
    title: 'Remove uncommitted entries when stepping down', consequence: 'removed entries',
    text: 'A majority may already have these entries, so they may be committed.',
    chip: 'stepping down removes entries',
    sources: 'CCF (#5674, #7618)', time: 935_000,
  },
  ack_own_last_index: {
    title: 'Acknowledge the whole log', consequence: 'wrong acknowledgement',
    text: 'The message confirms only some of the entries. Those after it may come from another ' +
      'leader.',
    chip: 'followers acknowledge too much',
    sources: 'CCF (#6001) and Apache Ratis (RATIS-2605)', time: 1_032_000,
  },
  ack_from_old_term: {
    title: 'Accept acknowledgements of earlier terms', consequence: 'miscounted copies',
    text: 'The follower may have replaced those entries since.',
    chip: 'old acknowledgements count',
    sources: 'willemt/raft (285fdff, 8b444aa)', time: 967_000,
  },
  nack_hint_as_match: {
    title: 'Treat a rejection as an acknowledgement', consequence: 'miscounted copies',
    text: 'A follower says where the logs may match. The leader assumes that they do.',
    chip: 'rejections count as acknowledgements',
    sources: 'CCF (#5324)', time: 1_318_000,
  },
  progress_sort_broken: {
    title: 'Sort the acknowledgements only in part', consequence: 'commit without a majority',
    text: 'A partial sort works for up to four servers. With five, two can count as a majority.',
    chip: 'two of five can commit',
    sources: 'openraft (#1802)', time: 120_000,
  },
  match_not_monotonic: {
    title: 'Let a late acknowledgement undo a newer one', consequence: 'forgotten copies',
    text: 'The leader forgets that the follower has more entries.',
    chip: 'late acknowledgements undo newer ones',
    sources: 'PySyncObj (#167) and raft.tla (#18)', time: 631_000,
  },

  follower_commit_lastindex: {
    title: 'Commit up to the end of the log', consequence: 'servers disagree',
    text: 'The last entries of a follower may come from another leader.',
    chip: 'followers commit their whole log',
    sources: 'ScyllaDB (#9965) and NuRaft (#57)', time: 1_020_000,
  },
  heartbeat_commits_unmatched: {
    title: 'Commit on a heartbeat without comparing logs', consequence: 'servers disagree',
    text: 'The follower may have other entries than the leader, or none.',
    chip: 'heartbeats commit unchecked entries',
    sources: 'etcd (31ef059) and ScyllaDB (#10578)', time: 1_020_000,
  },
  commit_regress: {
    title: 'Let the commit index go back', consequence: 'forgotten commits',
    text: 'A message arrives late, and committed entries no longer count as committed.',
    chip: 'the commit index can go back',
    sources: 'PySyncObj (#166) and raft.tla (#19)', time: 736_000,
  },
  restart_commits_log: {
    title: 'Commit the whole log after a restart', consequence: 'uncommitted data',
    text: 'The last entries may never have reached a majority.',
    chip: 'a restart commits the whole log',
    sources: 'goraft (#69)', time: 585_000,
  },
  apply_before_commit: {
    title: 'Execute commands before they are committed', consequence: 'uncommitted data',
    text: 'If another leader replaces the entry, this server has executed a command that no ' +
      'other has.',
    chip: 'commands don’t wait for the commit',
    sources: 'jgroups-raft (#26)', time: 374_000,
  },

  readindex_before_own_term: {
    title: 'Answer reads right after the election', consequence: 'stale read',
    text: 'A new leader doesn’t know yet what the previous one has committed.',
    chip: 'new leaders answer too early',
    sources: 'etcd (#7331)', time: 1_180_000,
  },

  session_outside_state: {
    title: 'Recognize retries on only one server', consequence: 'servers disagree',
    text: 'Only the server that answers the client remembers its last command. The others ' +
      'execute a retry again.',
    chip: 'only one server recognizes retries',
    sources: 'LogCabin (445f383) and Copycat (PR 134)', time: 710_000,
  },
  ...extensionBugTexts,
};
