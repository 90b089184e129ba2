// Collects what the picture shows about each server, which changes only with an event.
import { type ElectionTimer, electionTimer } from '../engine/election_timer.js';
import type { Fault } from '../engine/faults.js';
import type { Run, ServerState } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { oncePerEvent } from './moment.js';
import { isIsolated } from './flights.js';
import type { StageLayout } from './types.js';

export interface ServerFacts extends ServerState {
  timer: ElectionTimer | undefined; // only a follower has one
  isIsolated: boolean;
  membership: string; // such as "learner"; empty for a usual voter
  version: string; // such as "old version"; empty if the run has only one
  leaseEnd: number; // when its lease ends; 0: it has none
  successor: number; // the server to which it transfers its leadership; 0: none
  faults: string[]; // the labels of its faults, such as "clock 5% fast"
}

export const serversAt = oncePerEvent<StageLayout, ServerFacts[]>(({ run, seq }, layout) =>
  [...layout.servers.keys()].map((node) => factsOf(run, node, seq)));

function factsOf(run: Run, node: number, seq: Seq): ServerFacts {
  const state = run.server(node, seq);
  const isFollower = state.isUp && state.role === 'follower';
  const membership = run.configurations.membership(node, seq);
  const isAlone = isIsolated(run, node, seq);
  const faults = run.faults.activeAt(seq)
    .filter(({ isTrick, nodes }) => !isTrick && nodes.includes(node))
    .flatMap((fault) => faultWords(fault) ?? []);
  if (isAlone) faults.unshift('isolated');
  return {
    ...state, isIsolated: isAlone, faults: [...new Set(faults)],
    membership, leaseEnd: run.leadership.lease(node, seq)?.until ?? 0,
    version: run.version(node, seq),
    successor: run.leadership.transfer(node, seq)?.to ?? 0,
    timer: isFollower && run.configurations.mayStand(node, seq)
      ? electionTimer(run, node, seq) : undefined,
  };
}

const shortWords = new Map([
  ['clock_freezes', 'clock stopped'], ['disk_slow', 'slow disk'], ['disk_full', 'disk full'],
  ['sync_fails', 'disk fails'], ['sync_fails_once', 'disk fails'],
  ['read_fails', 'disk fails'], ['read_fails_once', 'disk fails'],
  ['write_fails', 'disk fails'], ['write_fails_once', 'disk fails'], ['apply_slow', 'applies late'],
]);

// Describes a fault of a clock or disk in a few words. Other faults are drawn or listed.
function faultWords({ kind, rate }: Fault): string | undefined {
  if (kind === 'clock_drift') return `clock ${Math.abs(rate)}% ${rate < 0 ? 'slow' : 'fast'}`;
  return shortWords.get(kind);
}
