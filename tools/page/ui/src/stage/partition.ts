// The geometry of a partition: lines between the rows separate its groups.
import { edgeAbove } from './layout.js';
import type { Place, StageLayout } from './types.js';

const shortest = 40; // px; a shorter drag separates nothing

// Returns the groups that a drag makes, the smaller one first. A drag along the rows separates
// those above it from those below. A drag up or down separates the rows that it spans from the
// rest. Undefined: the drag is too short, or all servers are on one side.
export function partitionThrough(
  { servers }: StageLayout, from: Place, to: Place): number[][] | undefined {
  const [dx, dy] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)];
  const middle = (from.y + to.y) / 2;
  const isInside = ({ y }: Place) => (dx > dy ? y < middle : Math.abs(y - middle) <= dy / 2);
  const groups = [true, false].map((side) =>
    [...servers].filter(([, place]) => isInside(place) === side).map(([node]) => node));
  groups.sort((a, b) => a.length - b.length);
  return Math.max(dx, dy) >= shortest && groups[0].length > 0 ? groups : undefined;
}

// Returns the heights of the lines between rows of different groups. Servers without a group were
// healed, so they separate nothing.
export function partitionLines(layout: StageLayout, groups: number[][]): number[] {
  const groupOf = (node: number) => groups.find((group) => group.includes(node));
  const rows = [...layout.servers].filter(([node]) => groupOf(node));
  return rows.filter(([node], i) => i > 0 && groupOf(node) !== groupOf(rows[i - 1][0]))
    .map(([, place]) => edgeAbove(layout, place));
}

// Returns "side A" or "side B" if the lines alone would mislead, and otherwise ''. The two groups
// of n1 n5 | n2 n3 n4 need two lines, and so look like three groups.
export function sideOf(layout: StageLayout, groups: number[][], node: number): string {
  const sides = groups.filter((group) => group.some((member) => layout.servers.has(member)));
  const side = sides.findIndex((group) => group.includes(node));
  const isSplit = partitionLines(layout, groups).length >= sides.length;
  return side >= 0 && isSplit ? `side ${String.fromCharCode(65 + side)}` : '';
}
