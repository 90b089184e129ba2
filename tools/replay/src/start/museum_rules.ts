// The rule that each bug breaks, and the reason for the rule, in the groups of the museum.

export interface BugGroup {
  id: string; // for the table of contents
  title: string;
  text: string; // the principle that these bugs break
  rules: Record<string, string>; // by the bug's name, in the museum's order
}

export const groups: BugGroup[] = [
  {
    id: 'elections', title: 'Elections',
    text: 'A term has at most one leader. A candidate needs the votes of a majority, and each ' +
      'server votes once per term.',
    rules: {
      half_is_a_quorum: 'A majority is more than half of the voters. Any two majorities share a ' +
        'server, and that server votes only once.',
      double_count_votes: 'A candidate counts each voter once, even if the network delivers its ' +
        'vote twice.',
      count_stale_votes: 'A candidate counts only votes of its current term. An old vote was ' +
        'given in another election.',
      prevote_reply_as_vote: 'A pre-vote only says that a server would vote. The server can ' +
        'still vote for another candidate, so a pre-vote doesn’t count as a vote.',
      prevote_resets_vote: 'Granting a pre-vote changes nothing. The server remembers whom it ' +
        'voted for in this term.',
      leader_grants_vote: 'A candidate votes for itself. After that, it has no vote left in this ' +
        'term, not even as a leader.',
      forget_vote_on_stepdown: 'A vote is valid for the whole term. A server that steps down ' +
        'doesn’t get it back.',
      vote_len_only: 'A voter first compares the terms of the last entries. The longer log wins ' +
        'only if these are equal. So a leader has all committed entries.',
      vote_term_and_index: 'A candidate whose last entry has an older term gets no vote, however ' +
        'long its log is. So a leader has all committed entries.',
    },
  },
  {
    id: 'disks', title: 'Disks',
    text: 'A server promises only what it will still know after a crash. So it waits for its ' +
      'disk before it votes or acknowledges an entry.',
    rules: {
      vote_before_persist: 'A vote leaves once it is on disk. After a crash, the server still ' +
        'knows that it has voted.',
      ask_before_persist: 'A candidate asks for votes once its new term is on disk. So it never ' +
        'asks twice in a term, and each vote is for the log that it has.',
      forget_vote_on_restart: 'A restarted server reads both its term and its vote from disk. So ' +
        'it can’t vote twice in a term.',
      forget_term_on_restart: 'A server writes its term and vote in two places: with new ' +
        'entries, and alone if there are none. After a restart, the newer ones count.',
      ack_before_fsync: 'A follower acknowledges an entry once it is on disk. The leader counts ' +
        'its own copy by the same rule.',
      single_node_commit_before_persist: 'An entry is committed once a majority has it on disk. ' +
        'For a cluster of one server, that is its own disk.',
      async_append_aba: 'A completed write proves only that the entries in it are on disk. It ' +
        'says nothing about entries that have replaced them since.',
      torn_tail_accepted: 'Each record on disk has a checksum. If a crash cut the last record ' +
        'short, the checksum is wrong, and the log ends before it.',
      failed_sync_ignored: 'After a failed sync, the data may be gone, even if the next sync ' +
        'succeeds. The server must stop and read its disk again.',
      rotten_log_truncated: 'A crash can only damage records that weren’t synced. If an older ' +
        'one is damaged, the server has lost what it promised to keep, and must not start.',
      truncated_entries_resurrect: 'Recovery replays truncations, too, in the order in which ' +
        'they happened.',
    },
  },
  {
    id: 'log', title: 'The log',
    text: 'Followers copy the leader’s log. If two logs have an entry with the same index and ' +
      'term, they are equal up to there.',
    rules: {
      prev_term_unchecked: 'A follower appends entries only if its previous entry has the same ' +
        'index and the same term as the leader’s. Then all earlier entries are equal, too.',
      entry_terms_unchecked: 'If an entry has another term than the leader’s, the follower ' +
        'removes it and all that follow. Then it appends the leader’s.',
      truncate_on_stale_ae: 'A follower removes an entry only if it conflicts with the leader’s. ' +
        'A message that arrives late or twice removes nothing.',
      missing_return_stale_term: 'A follower rejects messages of an earlier term and does ' +
        'nothing else with them. Their sender has been replaced.',
      rollback_on_stepdown: 'A leader that steps down keeps its log. A majority may already have ' +
        'its last entries, so they may be committed.',
      ack_own_last_index: 'A follower acknowledges only entries that the message has confirmed. ' +
        'Later entries in its log may come from another leader.',
      ack_from_old_term: 'A leader ignores acknowledgements of earlier terms. The follower may ' +
        'have replaced those entries since.',
      nack_hint_as_match: 'After a rejection, the leader tries again at an earlier index. Only ' +
        'an acknowledgement proves that the logs match there.',
      match_not_monotonic: 'A follower keeps what it has acknowledged. So an acknowledgement ' +
        'that arrives late changes nothing.',
    },
  },
  {
    id: 'commits', title: 'Commits',
    text: 'An entry is committed once every future leader must have it. Only then do servers ' +
      'execute its command.',
    rules: {
      fig8_commit_old_term: 'A leader counts copies only for entries of its own term. When it ' +
        'commits one of them, all earlier entries are committed, too.',
      progress_sort_broken: 'A leader sorts how far the logs of all voters match its own. The ' +
        'index in the middle is on a majority.',
      follower_commit_lastindex: 'A follower commits entries only up to where its log is known ' +
        'to match the leader’s.',
      heartbeat_commits_unmatched: 'A follower first checks that its log matches. Until then, ' +
        'the leader’s commit index may refer to entries that the follower doesn’t have.',
      commit_regress: 'A committed entry stays committed. So the commit index only grows, even ' +
        'if messages arrive in another order.',
      restart_commits_log: 'A restarted server doesn’t know whether its last entries are ' +
        'committed. It waits until a leader has found out.',
      apply_before_commit: 'A server executes a command only after its entry is committed. Until ' +
        'then, another leader may replace it.',
    },
  },
  {
    id: 'snapshots', title: 'Snapshots',
    text: 'A snapshot replaces the beginning of the log. Everything must work as if those ' +
      'entries were still there.',
    rules: {
      session_not_in_snapshot: 'The sessions are a part of the state. Without them, a server ' +
        'can’t tell a retry from a new command.',
      snapshot_term_wrong: 'A snapshot records the index and the term of its last entry. Later, ' +
        'they stand in for that entry when logs are compared.',
      last_term_zero_after_snapshot: 'If no entry follows the snapshot, a voter compares the ' +
        'candidate’s log with the snapshot’s last entry.',
      ack_snapshot_unpersisted: 'A follower acknowledges a snapshot like entries: only when its ' +
        'disk has it.',
      stale_snapshot_installed: 'A follower that has the snapshot’s last entry keeps its log. It ' +
        'may have acknowledged later entries.',
      snapshot_keeps_conflicting_log: 'If the log has another entry at the end of the snapshot, ' +
        'the snapshot replaces the whole log.',
      term_goes_back: 'The term of a snapshot belongs to its last entry. The server’s own term ' +
        'never decreases.',
    },
  },
  {
    id: 'members', title: 'Members',
    text: 'Servers learn of a membership change at different times. Any two majorities that ' +
      'are in use must still share a server.',
    rules: {
      conf_without_noop: 'A leader changes the members only after it has committed an entry of ' +
        'its own term. That rules out the unfinished changes of earlier leaders.',
      two_conf_in_flight: 'Only neighboring configurations are sure to overlap. So a change ' +
        'waits until the last one is committed.',
      leave_joint_early: 'The new voters decide alone only after both majorities have the ' +
        'joint configuration.',
      joint_skipped: 'A change of several voters goes through a joint configuration, which ' +
        'needs both majorities.',
      joint_single_majority: 'In a joint configuration, a candidate needs a majority of the ' +
        'old voters and one of the new.',
      union_quorum: 'The two sets of a joint configuration are counted separately.',
      learner_counted: 'A learner has no vote, so its copy protects no entry.',
      removed_leader_counts_itself: 'A leader that removes itself still leads until that is ' +
        'committed, but it no longer counts.',
      no_conf_rollback: 'A server uses the last configuration in its log. If that entry goes, ' +
        'the one before it counts again.',
      snapshot_without_config: 'Each snapshot has the configuration, even if its entry was ' +
        'compacted long ago.',
      stale_effective_membership: 'A snapshot that replaces the log also replaces all ' +
        'configurations in it.',
    },
  },
  {
    id: 'reads', title: 'Reads',
    text: 'A read returns the newest acknowledged value, even if another server has just taken ' +
      'over.',
    rules: {
      read_local_leader: 'Before a leader answers a read, a majority confirms that it still ' +
        'leads. Otherwise, a newer leader may have changed the value.',
      readindex_before_own_term: 'A new leader answers reads only after it has committed an ' +
        'entry of its own term. Before that, it doesn’t know all that is committed.',
      lease_from_answer: 'A lease counts from the sending of the heartbeat. No follower can ' +
        'have heard it earlier.',
      lease_clock_drift: 'A lease is shorter than an election timeout by the most that clocks ' +
        'can differ.',
      lease_survives_transfer: 'A leader gives up its lease before it tells a successor to ' +
        'start an election.',
      lease_without_stickiness: 'A follower that has just heard from its leader votes for ' +
        'nobody else.',
      learner_in_read_quorum: 'Only voters can confirm that there is no newer leader.',
      readindex_ctx_reuse: 'A read waits for the answers to messages that left after it ' +
        'arrived.',
    },
  },
  {
    id: 'clients', title: 'Clients',
    text: 'A client that gets no answer sends its command again. The store must still execute it ' +
      'only once.',
    rules: {
      no_dedup: 'Commands are numbered. If one arrives again, the store returns the first answer ' +
        'and doesn’t execute it a second time.',
      session_outside_state: 'Each server’s store remembers the last command of every client. So ' +
        'all servers recognize a retry in the same way.',
      session_age_not_in_snapshot: 'Sessions expire at the same entry on every server, so ' +
        'their age is part of the state.',
      expired_session_revived: 'A command of an expired session is refused. Nobody knows ' +
        'whether it is a retry.',
    },
  },
];
