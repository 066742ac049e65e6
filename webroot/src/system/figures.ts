import { formatScaled } from '../format/number.ts';

const UNITS = ['ns', 'µs', 'ms', 's'];
/** The ends of the logarithmic scale as powers of ten: 1 µs and 10 s. */
const [FASTEST, SLOWEST] = [3, 10];

/** Formats nanoseconds with three digits, such as `1.25 ms`. */
export function formatNanos(nanos: number): string {
  const rounded = Number(nanos.toPrecision(3));
  const unit = Math.min(UNITS.length - 1, Math.floor((String(rounded).length - 1) / 3));
  return `${rounded / 1_000 ** unit} ${UNITS[unit]}`;
}

export function formatCount(count: number): string {
  return formatScaled(count, 0);
}

/** The place of a latency on the logarithmic scale, from 0 to 1. */
export function placeOf(nanos: number): number {
  return Math.min(1, Math.max(0, (Math.log10(nanos) - FASTEST) / (SLOWEST - FASTEST)));
}

/** Reduces windows to at most a number of columns. Each has its highest count, since a mean would hide a burst. */
export function peaks(counts: readonly number[], columns: number): number[] {
  const length = Math.min(columns, counts.length);
  const edge = (column: number): number => Math.floor((column * counts.length) / length);
  return Array.from({ length }, (_, column) => Math.max(...counts.slice(edge(column), edge(column + 1))));
}
