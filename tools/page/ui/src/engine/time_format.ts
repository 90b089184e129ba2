// Formats times and durations, and reads them. Only formatTime() shows all six decimals.

// Returns "12.345 678 s". A narrow no-break space separates milliseconds from microseconds.
export function formatTime(microseconds: number): string {
  const digits = Math.round(microseconds).toString().padStart(7, '0');
  const cut = digits.length - 6;
  const milliseconds = `${digits.slice(0, cut)}.${digits.slice(cut, cut + 3)}`;
  return `${milliseconds}\u202f${digits.slice(cut + 3)}\u202fs`;
}

// Returns "12.345 s".
export function formatSeconds(microseconds: number): string {
  return `${(microseconds / 1e6).toFixed(3)}\u202fs`;
}

// Returns "345 µs", "14.2 ms", or "1.23 s".
export function formatDuration(microseconds: number): string {
  const span = Math.abs(microseconds);
  const sign = microseconds < 0 ? '−' : '';
  if (span < 1e3) return `${sign}${Math.round(span)}\u202fµs`;
  if (span < 1e6) return `${sign}${(span / 1e3).toFixed(span < 1e5 ? 1 : 0)}\u202fms`;
  return `${sign}${(span / 1e6).toFixed(2)}\u202fs`;
}

// Returns "50 ms" or "1.5 s", without rounding.
export function durationWords(microseconds: number): string {
  if (microseconds >= 1e6) return `${microseconds / 1e6}\u202fs`;
  return microseconds >= 1e3 ? `${microseconds / 1e3}\u202fms` : `${microseconds}\u202fµs`;
}

// Returns the microseconds in a duration such as "2.5s", or undefined if it isn't one.
export function durationOf(text = ''): number | undefined {
  const [, number, unit] = /^([\d.]+)(us|ms|s)$/.exec(text) ?? [];
  const factor = { us: 1, ms: 1e3, s: 1e6 }[unit];
  return factor && Math.round(Number(number) * factor);
}
