import type { Period } from '../frame/wire.ts';
import type { Span } from '../workspace/panel.ts';
import { MAX_BARS, PAGE } from './chart-data.ts';

const MINUTE = 60_000;
/** Periods, with their length and the number of bars that a chart can go back. */
const PERIODS: readonly (readonly [period: Period, millis: number, reach: number])[] = [
  ['1s', 1_000, 480],
  ['1m', MINUTE, MAX_BARS - PAGE],
  ['5m', 5 * MINUTE, MAX_BARS - PAGE],
  ['15m', 15 * MINUTE, MAX_BARS - PAGE],
  ['1h', 60 * MINUTE, MAX_BARS - PAGE],
  ['1d', 1_440 * MINUTE, MAX_BARS - PAGE],
];
/** Bars of a span that can still be told apart. */
const MAX_SHOWN = 120;

/**
 * The shortest period in which a span fits on the screen, and whose bars reach back to it. For a single moment, bars of
 * seconds are not used.
 */
export function fittingPeriod({ from, to }: Pick<Span, 'from' | 'to'>, now: number): Period {
  const fitting = PERIODS.slice(from === to ? 1 : 0).find(
    ([, millis, reach]) => to - from <= MAX_SHOWN * millis && now - from <= reach * millis,
  );
  return fitting?.[0] ?? '1w';
}
