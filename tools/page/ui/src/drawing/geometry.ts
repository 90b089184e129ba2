// Points, their distances from lines, and the room that text takes.

export interface Place {
  x: number;
  y: number;
}

// A rectangle. Its place is its top left corner.
export interface Box extends Place {
  width: number;
  height: number;
}

export function awayFromRun(place: Place, run: Place[]): number {
  return Math.min(...run.map((from, i) => awayFromLine(place, from, run[i + 1] ?? from)));
}

export function awayFromLine({ x, y }: Place, a: Place, b: Place): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = dx * dx + dy * dy;
  const share = length === 0 ? 0 : ((x - a.x) * dx + (y - a.y) * dy) / length;
  const at = Math.max(0, Math.min(1, share));
  return Math.hypot(a.x + at * dx - x, a.y + at * dy - y);
}

// Tracks where text is drawn. Text that would overlap is left out.
export class LabelSpace {
  private readonly taken: { from: number; to: number; y: number }[] = [];

  isFree(from: number, to: number, y: number): boolean {
    return !this.taken.some((other) =>
      from < other.to && to > other.from && Math.abs(y - other.y) < 12);
  }

  // Reserves a horizontal range at height `y`. Returns false if it isn't free.
  take(from: number, to: number, y: number): boolean {
    const isFree = this.isFree(from, to, y);
    if (isFree) this.reserve(from, to, y);
    return isFree;
  }

  // Reserves a range for a symbol that text must not cover.
  reserve(from: number, to: number, y: number): void {
    this.taken.push({ from, to, y });
  }
}
