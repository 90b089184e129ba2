// What each note of the tour claims, and how a reader solves each task.
//
// A row has words from a note's heading, and then its claims. “n1 n2: term 1, saved 2” means that
// factsOf() in tour_reader.mjs finds both facts for both servers. In a log, t1 is an entry of term
// 1 that writes nothing. The last row is about the solved task.
//
// `moves` are items of a server's menu, a client's commands, a drag above a server’s row, or
// `skip`. All moves but the last must leave the task unsolved, however long the reader waits.
export const tour = {
  terms: {
    notes: [
      ['can fail', 'n1 n2 n3: follower'],
      ['agree', 'n1: leader', 'n2 n3: follows n1'],
      ['Every change', 'c1: put city Pune, waiting, sends request', 'n1: log t1'],
      ['passed the write on', 'n1 n2 n3: log t1 Pune, shows city = Pune', 'c1: ok', 'n1: leader'],
      ['has crashed', 'n1: down', 'n2 n3: follower'],
      ['takes over', 'n2: leader', 'n2 n3: term 2'],
      ['survived', 'c1: get city, Pune', 'n1: down'],
      ['higher term', 'n1: term 2, follows n2, shows city = Pune'],
      ['The lesson', 'n1 n2 n3: log t1 Pune t2'],
      ['term 3', 'n2: leader, term 2'],
      ['You did it', 'n1 n3: term 3'],
    ],
    moves: ['n2 Crash'],
  },
  elections: {
    notes: [
      ['wait for a leader', 'n1 n2 n3 n4 n5: follower, term 0'],
      ['long enough', 'n1: candidate, term 1, voted n1, sends request_vote'],
      ['one vote', 'n2 n3 n4 n5: voted n1, sends request_vote_reply', 'n1: candidate'],
      ['Three votes', 'n1: leader', 'count: 3 of 5 votes'],
      ['Heartbeats', 'n1: leader, sends append_entries', 'n2 n3 n4 n5: committed 1'],
      ['a tie', 'n2 n5: candidate, term 2, 2 votes', 'n1: down', 'count: 2 of 5 votes'],
      ['Chance', 'n2: leader, term 3'],
      ['The lesson', 'n3 n4 n5: follower, term 3'],
      ['elect a leader', 'n1 n2 n3: down', 'count: 2 of 5 votes'],
      ['You did it', 'count: 3 of 5 votes'],
    ],
    moves: ['n3 Restart'],
  },
  replication: {
    notes: [
      ['keeps a log', 'n1 n2 n3: log t1'],
      ['becomes an entry', 'n1: log t1 Pune, sends append_entries', 'n2 n3: log t1'],
      ['same place', 'n2 n3: log t1 Pune, sends append_entries_reply'],
      ['fall behind', 'n3: down, log t1 Pune', 'n1 n2: log t1 Pune Lima Oslo'],
      ['no gaps', 'n3: log t1 Pune, refuses'],
      ['fills the gap', 'n1 n2 n3: log t1 Pune Lima Oslo'],
      ['The lesson', 'n1 n2 n3: applied 4'],
      ['secret', 'n2: follower'],
      ['You did it', 'n1 n3: applied 5', 'n2: log t1 Pune Lima Oslo'],
    ],
    moves: ['n2 Crash', 'c1 Put'],
  },
  committing: {
    notes: [
      ['promise', 'n3 n4 n5: down', 'n1: leader'],
      ['Two copies', 'n1 n2: log t1 Pune, committed 1', 'n3 n4 n5: down, log t1', 'c1: waiting'],
      ['commits', 'n1 n2 n3: saved 2', 'n1: committed 2', 'c1: waiting'],
      ['Only now', 'c1: ok', 'n1 n2 n3: applied 2', 'n4 n5: log t1'],
      ['can’t win', 'n4: candidate, log t1, 2 votes', 'n2 n3: refuses'],
      ['winner', 'n2: leader', 'n2 n4 n5: log t1 Pune t3'],
      ['The lesson', 'n2 n3 n4 n5: committed 2'],
      ['Lima', 'n1 n3 n4 n5: down', 'n2: log t1 Pune t3 Lima, committed 3'],
      ['You did it', 'n2: down', 'count: 3 of 5 votes'],
    ],
    moves: ['n2 Crash', 'n3 Restart', 'n4 Restart', 'n5 Restart'],
  },
  partitions: {
    notes: [
      ['Networks fail', 'n1: reaches n2', 'n3: reaches n4 n5'],
      ['small side', 'n1 n2: log t1 Lima, committed 1', 'n3 n4 n5: log t1', 'c1: waiting'],
      ['two servers', 'n1: leader, term 1', 'n4: leader, term 2'],
      ['Only one', 'n3 n4 n5: log t1 t2 Oslo', 'n4: committed 3', 'c2: ok'],
      ['disagree', 'n1 n2: log t1 Lima, committed 1', 'n4: log t1 t2 Oslo', 'c1: timeout'],
      ['log wins', 'n1 n2: follows n4, log t1 t2 Oslo'],
      ['The lesson', 'n1 n2 n3 n4 n5: committed 3'],
      ['again', 'n4: leader, reaches n1 n2 n3 n5'],
      ['You did it', 'n4: leader, term 2', 'n1 n2 n3: term 4', 'n4: reaches n5'],
    ],
    moves: ['drag n4'],
  },
  disks: {
    notes: [
      ['in memory', 'n1 n2 n3: log t1 Pune, saved 1'],
      ['doesn’t count', 'n1 n2 n3: saved 1, committed 1', 'c1: waiting'],
      ['First the disks', 'n1 n2 n3: saved 2', 'n1: committed 2', 'c1: ok'],
      ['power cut', 'n1 n2 n3: log t1 Pune Lima, saved 2', 'n1: leader'],
      ['is gone', 'n1 n2 n3: down, log t1 Pune', 'c1: waiting'],
      ['the vote', 'n1 n2 n3: follower, term 1, voted n1'],
      ['green lines', 'n1 n2 n3: committed 0'],
      ['The lesson', 'c1: get city, Pune', 'n1 n2 n3: committed 3'],
      ['lose a write', 'c1: put city Lima, ok', 'n1 n2 n3: log t1 Pune Lima, saved 2'],
      ['You did it', 'c1: ok', 'n1: log t1 Pune'],
    ],
    moves: ['n1 Crash', 'n2 Crash', 'n3 Crash', 'n2 Restart', 'n3 Restart'],
  },
  figure_8: {
    notes: [
      ['a catch', 'n1 n2 n3 n4 n5: log t1'],
      ['In term 1', 'n1 n2: log t1 Pune, committed 1', 'n3 n4 n5: log t1', 'n1: reaches n2'],
      ['In term 2', 'n5: down, log t1 t2', 'n3 n4: voted n5, log t1'],
      ['In term 3', 'n1: leader, log t1 Pune t3', 'n4: down', 'n2 n3: voted n1'],
      ['Is it safe', 'n3: down, log t1 Pune', 'n1 n2: log t1 Pune t3', 'n1: leader, committed 0'],
      ['still win', 'n5: leader', 'n3: voted n5, log t1 Pune', 'n1 n2: down'],
      ['overwritten', 'n1 n2 n3 n4 n5: log t1 t2 t4'],
      ['The lesson', 'n5: term 4, committed 3'],
      ['lose a committed', 'n1: term 3, log t1 Pune t3, committed 2'],
      ['You did it', 'n5: leader'],
    ],
    moves: ['n1 Crash', 'n2 Crash', 'n3 Restart', 'n4 Restart', 'n5 Restart'],
  },
  stale_reads: {
    notes: [
      ['looks easy', 'n1: leader, log t1 Pune, applied 2'],
      ['first asks', 'c1: get city, waiting', 'n1: sends append_entries, log t1 Pune'],
      ['It answers', 'c1: Pune'],
      ['has changed', 'n1: leader, log t1 Pune', 'n2: leader, committed 4', 'c2: put city Oslo, ok'],
      ['no answer', 'c1: get city, waiting', 'n1: leader, reaches nobody'],
      ['right answer', 'c1: Oslo', 'n1: follows n2'],
      ['The lesson', 'n1 n2 n3: log t1 Pune t2 Oslo'],
      ['stale read', 'n1: leader, log t1 Pune, reaches n2 n3'],
      ['You did it', 'c2: put city Mumbai, ok', 'c1: get city, Pune'],
    ],
    moves: ['n1 Isolate', 'skip', 'c2 Put', 'skip', 'c1 Get n1'],
  },
  snapshots: {
    notes: [
      ['forever', 'n1 n2: log t1 Pune Lima Oslo, snapshot 0'],
      ['replaces', 'n1: snapshot 4', 'n2: snapshot 0'],
      ['still needs', 'n3: down, log t1'],
      ['instead', 'n1: sends install_snapshot', 'n3: log t1'],
      ['caught up', 'n3: snapshot 4, applied 4'],
      ['The lesson', 'n1 n2 n3: applied 4'],
      ['send n2', 'n2: follower, snapshot 0'],
      ['You did it', 'n2: snapshot 5'],
    ],
    moves: ['n2 Crash', 'c1 Put', 'skip', 'n1 Take', 'n2 Restart'],
  },
  members: {
    notes: [
      ['replaced', 'n1: voters n1 n2 n3', 'n4 n5: not a member'],
      ['dangerous', 'n2 n3: voters n1 n2 n3'],
      ['learners', 'n4 n5: learner, saved 2', 'n1: voters n1 n2 n3'],
      ['both groups', 'n1: voters n1 n2 n3 and n1 n4 n5, saved 3, committed 2'],
      ['takes over', 'n1 n4 n5: voters n1 n4 n5, committed 4'],
      ['The lesson', 'n2 n3: not a member'],
      ['broken', 'n5: down'],
      ['You did it', 'n1: voters n1 n2 n4'],
    ],
    moves: ['n2 Add', 'n5 Remove'],
  },
};
