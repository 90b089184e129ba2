// Groups items by a key. Row r is items[starts[r]] up to items[starts[r + 1] - 1].

type Keys = Uint8Array | Uint16Array | Uint32Array;

export class Rows {
  private constructor(
    private readonly starts: Uint32Array, private readonly items: Uint32Array) {}

  // Puts each item i of the column, from `first` on, into row column[i].
  static byColumn(column: Keys, rows: number, first: number): Rows {
    const starts = counted(column, first, new Uint32Array(rows + 1));
    for (let row = 0; row < rows; ++row) starts[row + 1] += starts[row];
    return new Rows(starts, placed(column, first, starts.slice(), new Uint32Array(starts[rows])));
  }

  row(row: number): Uint32Array {
    return this.items.subarray(this.starts[row], this.starts[row + 1]);
  }
}

// The long loops are separate functions. The JavaScript engine optimizes a function while its loop
// runs, and compiles it again when code after the loop runs for the first time.
function counted(column: Keys, first: number, counts: Uint32Array): Uint32Array {
  for (let item = first; item < column.length; ++item) ++counts[column[item] + 1];
  return counts;
}

function placed(column: Keys, first: number, next: Uint32Array, items: Uint32Array): Uint32Array {
  for (let item = first; item < column.length; ++item) items[next[column[item]]++] = item;
  return items;
}

// Returns the number of items that are at most `limit`. REQUIRES: `items` is sorted.
export function countUpTo(items: ArrayLike<number>, limit: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (items[middle] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

// Returns the last item that is at most `limit`, or 0. REQUIRES: `items` is sorted.
export function lastUpTo(items: ArrayLike<number>, limit: number): number {
  const count = countUpTo(items, limit);
  return count === 0 ? 0 : items[count - 1];
}

// Returns the items from `first` to `last`. REQUIRES: `items` is sorted.
export function within(items: number[], first: number, last: number): number[] {
  return items.slice(countUpTo(items, first - 1), countUpTo(items, last));
}

// Returns the nearest item above (1) or below (-1) an integer. REQUIRES: `items` is sorted.
export function beside(items: ArrayLike<number>, at: number, side: 1 | -1): number | undefined {
  return items[side > 0 ? countUpTo(items, at) : countUpTo(items, at - 1) - 1];
}
