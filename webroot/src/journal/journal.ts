/* What the journal shows of the server's report. */
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { formatPlain } from '../format/number.ts';

export type Journal = Schema<'JournalReport'>;
export type RoundTrip = Schema<'RoundTrip'>;
export type Results = Schema<'TradingResults'>;
export type EquityPoint = Schema<'EquityPoint'>;

const UNITS = [
  ['d', 86_400],
  ['h', 3_600],
  ['min', 60],
  ['s', 1],
] as const;

/** The two largest units of a time in microseconds, such as `2 h 5 min`. */
export function formatHeld(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000);
  const first = UNITS.findIndex(([, size]) => seconds >= size);
  if (first < 0) {
    return '< 1 s';
  }
  return UNITS.slice(first, first + 2)
    .map(([name, size], index) => ({ name, count: Math.floor((index ? seconds % UNITS[first]![1] : seconds) / size) }))
    .filter(({ count }) => count > 0)
    .map(({ name, count }) => `${formatPlain(count, 0)} ${name}`)
    .join(' ');
}

export function formatWinRate({ wins, roundTrips }: Pick<Results, 'wins' | 'roundTrips'>): string {
  return roundTrips === 0 ? '–' : `${formatPlain((100 * wins) / roundTrips, 0)}%`;
}

/** Round values for the lines of an axis, and the decimals that they need. */
export function gridOf(low: number, high: number, most: number): { values: number[]; decimals: number } {
  const least = (high - low) / Math.max(1, most);
  const exponent = Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((digit) => digit * 10 ** exponent).find((size) => size >= least) ?? least;
  const first = Math.ceil(low / step);
  const values = Array.from({ length: Math.floor(high / step) - first + 1 }, (_, index) => (first + index) * step);
  return { values, decimals: Math.max(0, -Math.floor(Math.log10(step))) };
}
