// Finds the fault or step that made a server campaign, and the one that left it a stale entry.
import { nameOf } from '../engine/names.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import {
  faultBehind, type Influence, lastEvent, leadingTo, linkStep,
} from './spotlight_influence.js';
import { keptAway, onMessage, silencers } from './spotlight_messages.js';

const mostSearched = 200; // entries of a log, or events after an append

// Returns what began the election that a decision belongs to. That is so for a vote, for any
// decision of a candidate, and for that of a leader who has yet to commit an entry of its own term.
export function electionBehind(run: Run, seq: Seq): Influence[] {
  const { node, peer } = run.trace.events;
  const isVote = ['vote', 'vote_sent'].includes(run.kindName(seq)) && peer[seq] !== 0;
  const server = isVote ? peer[seq] : node[seq];
  const { committed, role, term } = run.server(server, seq);
  const isNew = role === 'leader' && run.entry(server, committed, seq)?.term !== term;
  if (!isVote && !isNew && role !== 'candidate' && !run.isElection(seq)) return [];
  const wanted = isVote || run.isElection(seq) ? run.trace.events.term[seq] : term;
  return campaignCauses(run,
    lastEvent(run, [server, seq], 'term', (event) => run.trace.events.term[event] === wanted));
}

// Returns why a server has entered a new term to campaign. The first election needs no reason.
function campaignCauses(run: Run, campaign: Seq): Influence[] {
  const { cause, msg, node, term, time } = run.trace.events;
  const server = node[campaign];
  const election = lastElection(run, campaign);
  if (election === 0) return [];
  const campaigns = `${nameOf(server)} campaigns for term ${term[campaign]}`;
  const order = lastEvent(run, [server, campaign], 'deliver',
    (event) => run.label(event) === 'timeout_now');
  if (order > 0 && !run.messages.isLate(time[campaign] - time[order])) {
    return [
      ...leadingTo(onMessage(run, msg[order], order), `, at which ${campaigns}`),
      ...linkStep(run, transferBehind(run, msg[order]), campaign, campaigns),
    ];
  }
  const heard = lastEvent(run, [server, campaign], 'deliver', (event) =>
    run.label(event) === 'append_entries' && term[event] >= run.value(server, 'term', event));
  // With pre-vote, or after a split vote, the server has left the leader before this campaign.
  const start = run.kinds.of('role').find((event) => event > Math.max(heard, election) &&
    event < campaign && node[event] === server &&
    run.label(event).endsWith('candidate')) ?? campaign;
  if (run.kindName(cause[start]) === 'requested')
    return linkStep(run, cause[start], start, campaigns);
  const trick = run.faults.all.findLast(({ isTrick, off, on }) =>
    isTrick && on < campaign && (off === 0 || off > start));
  return [
    ...leadingTo(timeoutCauses(run, election, heard, start).slice(0, 1), `, so ${campaigns}`),
    ...linkStep(run, cause[trick?.on ?? 0], campaign, campaigns),
  ];
}

// Returns the faults that foiled a leader's transfer before it handles a client's request.
export function failedTransfer(run: Run, seq: Seq): Influence[] {
  const { node, op, peer } = run.trace.events;
  const server = node[seq];
  if (op[seq] === 0 || run.role(server, seq) !== 'leader') return [];
  const election = run.leadership.election(server, seq);
  const order = lastEvent(run, [server, seq, election], 'send',
    (event) => run.label(event) === 'timeout_now');
  return leadingTo(keptAway(run, order, seq), `, so ${nameOf(peer[order])} doesn’t take over`);
}

// Returns the request for which a leader has sent TimeoutNow, or 0.
function transferBehind(run: Run, send: Seq): Seq {
  return run.kinds.of('requested').findLast((request) => request < send &&
    run.label(request) === 'transfer' &&
    run.details.nodes(request, 'nodes').includes(run.trace.events.peer[send])) ?? 0;
}

// Returns the faults that made a server time out at `start`. It last heard a leader at `heard`.
function timeoutCauses(run: Run, election: Seq, heard: Seq, start: Seq): Influence[] {
  const { node, peer, time } = run.trace.events;
  const [leader, server] = [node[election], node[start]];
  const crash = run.kinds.byNode('crash')(leader).find((event) =>
    event > election && event < start && run.role(leader, event - 1) === 'leader');
  const clocks = (kind: string, owner: number) => run.faults.activeAt(start)
    .filter((fault) => fault.kind === kind && !fault.isTrick && fault.nodes.includes(owner));
  const jumps = clocks('clock_step', server)
    .filter(({ by, on }) => by > 0 && on > heard && !run.messages.isLate(time[start] - time[on]));
  const pause = run.pausesOf(leader).find(({ from, to }) => from < start && to > start);
  const send = lastEvent(run, [leader, start, election], 'send', (event) =>
    peer[event] === server && run.messages.isOverdue(time[start] - time[event]));
  // A leader whose clock is frozen still sends entries. If those get lost, that is the reason.
  const isSilent = run.role(leader, start) === 'leader' && !run.messages.isLost(send);
  const silence = { seq: start, node: leader, effect: `silences the leader ${nameOf(leader)}` };
  const silent = [...silencers(run, leader, server, start), ...clocks('clock_freezes', leader)];
  return [
    ...faultBehind(run, crash ?? 0, 'brings down the leader'),
    ...jumps.map((fault) => ({ fault, seq: start, node: server, effect: 'fires the timer' })),
    ...faultBehind(run, pause?.from ?? 0, 'pauses the leader'),
    ...keptAway(run, send, start),
    ...isSilent ? silent.map((fault) => ({ fault, ...silence })) : [],
  ];
}

// Returns the election with the highest term up to `seq`, or 0.
function lastElection(run: Run, seq: Seq): Seq {
  const { term } = run.trace.events;
  return run.kinds.of('role').reduce((best, event) =>
    (event <= seq && term[event] >= term[best] && run.isElection(event) ? event : best), 0);
}

// Returns the faults that left a server with an entry that the latest leader has replaced. Say n2
// appends entry 4 as leader of term 2, and a cut loses its messages. Much later, n2 mistakes that
// entry for entry 4 of term 9. The cut matters, however many faults have come since.
export function staleEntryCauses(run: Run, decision: Seq): Influence[] {
  const { node, time } = run.trace.events;
  const server = node[decision];
  // The server may have just removed or committed the entry, so look at its log before that.
  const isRecent = (event: Seq) => !run.messages.isLate(time[decision] - time[event]);
  const seq = Math.min(...['truncate', 'commit']
    .map((kind) => lastEvent(run, [server, decision], kind, isRecent) || decision));
  const leader = node[lastElection(run, decision)];
  const { committed, last } = run.server(server, seq - 1);
  for (let index = committed + 1; index <= Math.min(last, committed + mostSearched); ++index) {
    const term = run.entry(server, index, seq - 1)?.term ?? Infinity;
    if ((run.entry(leader, index, decision)?.term ?? 0) <= term) continue;
    return leadingTo(whyUncommitted(run, run.logs.creationOf(index, term)).slice(0, 1),
      `; ${nameOf(server)} keeps a stale entry ${index} (term ${term})`);
  }
  return [];
}

// Returns the faults that kept a new entry from the next leader or, without any, ended its term.
function whyUncommitted(run: Run, created: Seq): Influence[] {
  const { node, peer, term } = run.trace.events;
  const election =
    run.kinds.of('role').find((event) => term[event] > term[created] && run.isElection(event)) ?? 0;
  const [author, successor] = [node[created], node[election]];
  const events = run.eventsAt(author);
  const first = countUpTo(events, created);
  const sends = [...events.subarray(first, first + mostSearched)].filter((event) =>
    run.kindName(event) === 'send' && peer[event] === successor && term[event] === term[created]);
  const effect = `keeps ${nameOf(successor)} from hearing ${nameOf(author)}`;
  return [
    ...sends.flatMap((send) => keptAway(run, send, election)),
    ...silencers(run, author, successor, created)
      .map((fault) => ({ fault, seq: created, node: author, effect })),
    ...campaignCauses(run, lastEvent(run, [successor, election], 'term')),
  ];
}
