import type { Period } from './wire.ts';

/** Milliseconds of the clock's units, longest first. */
const CLOCK = new Map([
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
  ['ms', 1],
]);

/** Returns a period as the server writes it, such as `1h` for `60m`, or undefined if the text is no period. */
export function parsePeriod(text: string): Period | undefined {
  const [, amount, unit = ''] = /^([1-9]\d{0,11})(ms|s|m|h|d|w|mo|t|v|val)$/.exec(text) ?? [];
  if (amount === undefined) {
    return /^(session|(0|[1-9]\d*)\.\d*[1-9](v|val))$/.test(text) ? text : undefined;
  }
  const millis = Number(amount) * (CLOCK.get(unit) ?? Number.NaN);
  const largest = [...CLOCK].find(([, length]) => millis % length === 0);
  return largest === undefined ? text : `${millis / largest[1]}${largest[0]}`;
}

/** The minutes of a daily bar. */
export const DAILY = 1_440;

/** Returns the period, or that of the feed's bars if they are longer. */
export function atLeast(period: Period, barMinutes: number): Period {
  const millis = parseInt(period) * (CLOCK.get(period.replace(/\d+/, '')) ?? Infinity);
  const ofFeed = { 60: '1h', [DAILY]: '1d' }[barMinutes] ?? `${barMinutes}m`;
  return millis >= barMinutes * 60_000 ? period : ofFeed;
}

/** Returns whether bars have a time of day. Those of days, weeks and months have only a date. */
export function isIntraday(period: Period): boolean {
  return !/(d|w|mo)$/.test(period);
}

/** Returns whether bars can start within a minute. */
export function hasSeconds(period: Period): boolean {
  return /(s|t|v|val)$/.test(period);
}
