// Names of log entries: an entry has an index and the term of the leader that created it.

export interface EntryName {
  index: number;
  term: number;
}

export function nameOfEntry({ index, term }: EntryName): string {
  return `entry ${index} (term ${term})`;
}
