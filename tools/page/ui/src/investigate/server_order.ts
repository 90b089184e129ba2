// Orders the servers' rows so that the servers on one side of a partition are neighbors.
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';

// Returns the servers from top to bottom. Rows that move would be hard to follow, so a run has one
// order. The last partition up to `seq` decides it, and earlier ones order the servers of a side.
export function serversBySide(run: Run, seq: Seq): number[] {
  const partitions = run.faults.between(0, seq).filter(({ kind }) => kind === 'partition');
  const servers = [...run.servers];
  for (const { groups } of partitions) {
    const sideOf = (server: number) => groups.find((group) => group.includes(server)) ?? [server];
    // The sort is stable, so it keeps the order of earlier partitions within a side.
    servers.sort((one, other) => Math.min(...sideOf(one)) - Math.min(...sideOf(other)));
  }
  return servers;
}
