/* Times on the chart. Those within a day are in the user's zone. A bar of a day or longer has its trading date everywhere. */
import { notation } from '../format/language.ts';
import { formatClock, formatMinute, formatSecond, formatTradingDate, offsetAt } from '../format/time.ts';
import { hasSeconds, isIntraday } from '../frame/period.ts';
import type { Period } from '../frame/wire.ts';

const HOUR = 3_600_000;
/** The axis prefers labels of a high weight. These are the numbers of the library. */
const [YEAR, MONTH, DAY, MINUTE] = [70, 60, 50, 20];
const CLOCK_WEIGHTS = [
  [12 * HOUR, 33],
  [6 * HOUR, 32],
  [3 * HOUR, 31],
  [HOUR, 30],
  [HOUR / 2, 22],
  [HOUR / 12, 21],
  [HOUR / 60, MINUTE],
  [1_000, 10],
] as const;

export function barTime(start: number, period: Period): string {
  if (hasSeconds(period)) {
    return formatSecond(start);
  }
  return isIntraday(period) ? formatMinute(start) : formatTradingDate(start);
}

/** Weighs a bar by the largest unit of time that has begun since the bar before it. Dates are midnights of UTC. */
export function weightOf(time: number, previous: number, isDate: boolean): number {
  const [now, before] = [wallClock(time, isDate), wallClock(previous, isDate)];
  if (now.getUTCFullYear() !== before.getUTCFullYear()) {
    return YEAR;
  }
  if (now.getUTCMonth() !== before.getUTCMonth()) {
    return MONTH;
  }
  if (now.getUTCDate() !== before.getUTCDate()) {
    return DAY;
  }
  // When daylight saving ends, the clock goes back. Both times are measured by the new clock.
  const [end, start] = [now.getTime(), now.getTime() - (time - previous)];
  return CLOCK_WEIGHTS.find(([unit]) => Math.floor(end / unit) !== Math.floor(start / unit))?.[1] ?? 0;
}

export function axisText(time: number, weight: number, isDate: boolean): string {
  if (weight < DAY) {
    return formatClock(time).slice(0, weight < MINUTE ? 8 : 5);
  }
  const parts: Intl.DateTimeFormatOptions =
    weight === YEAR ? { year: 'numeric' } : weight === MONTH ? { month: 'short' } : { month: 'short', day: 'numeric' };
  const options = { ...parts, timeZone: 'UTC', calendar: 'gregory', numberingSystem: 'latn' };
  return wallClock(time, isDate).toLocaleDateString(notation.language, options);
}

/** A date whose UTC fields show the user's local time. */
function wallClock(time: number, isDate: boolean): Date {
  return new Date(isDate ? time : time + offsetAt(time));
}
