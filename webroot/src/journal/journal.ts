/* What the journal shows of the server's report. */
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { formatPlain } from '../format/number.ts';

export type Journal = Schema<'JournalReport'>;
export type RoundTrip = Schema<'RoundTrip'>;
export type Results = Schema<'TradingResults'>;
export type EquityPoint = Schema<'EquityPoint'>;

export function formatWinRate({ wins, roundTrips }: Pick<Results, 'wins' | 'roundTrips'>): string {
  return roundTrips === 0 ? '–' : `${formatPlain((100 * wins) / roundTrips, 0)}%`;
}

/** Round values for the lines of an axis, and the decimals that they need. */
export function gridOf(low: number, high: number, maxSteps: number): { values: number[]; decimals: number } {
  const minStep = (high - low) / Math.max(1, maxSteps);
  const exponent = Math.floor(Math.log10(minStep));
  const step = [1, 2, 5, 10].map((digit) => digit * 10 ** exponent).find((size) => size >= minStep) ?? minStep;
  const first = Math.ceil(low / step);
  const values = Array.from({ length: Math.floor(high / step) - first + 1 }, (_, index) => (first + index) * step);
  return { values, decimals: Math.max(0, -Math.floor(Math.log10(step))) };
}
