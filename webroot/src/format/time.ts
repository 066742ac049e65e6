/* Times are in milliseconds since 1970 UTC. The page shows them in the user's zone, with 24 hours so that they align. */
import { notation } from './language.ts';

const MINUTE = 60_000;
const DAY = 86_400_000;

function two(value: number): string {
  return value < 10 ? `0${value}` : String(value);
}

/** What to add to a time to get that of the user's wall clock. It changes with daylight saving. */
export function offsetAt(time: number): number {
  return 0 - new Date(time).getTimezoneOffset() * MINUTE;
}

/** The user's zone at a time, such as `UTC` or `UTC+5:30`. */
export function formatZone(time: number): string {
  const minutes = Math.round(offsetAt(time) / MINUTE);
  const [hours, rest] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  return minutes === 0 ? 'UTC' : `UTC${minutes > 0 ? '+' : '\u2212'}${hours}${rest === 0 ? '' : `:${two(rest)}`}`;
}

/** `14:05:09`. */
export function formatClock(time: number): string {
  const date = new Date(time);
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}`;
}

/** `14:05:09.123`. */
export function formatMillis(time: number): string {
  return `${formatClock(time)}${notation.point}${String(new Date(time).getMilliseconds()).padStart(3, '0')}`;
}

/** The date in the order of the user's language: `11/21/2026` or `21.11.2026`. */
export function formatDate(time: number): string {
  return formatDay(fieldDate(time));
}

/** As {@link formatDate} for a date of the calendar such as `2026-11-21`, which is the same in every zone. */
export function formatDay(date: string): string {
  const [year = '', month = '', day = ''] = date.split('-');
  return notation.date.replace('Y', year).replace('M', month).replace('D', day);
}

/** The date and `14:05`. */
export function formatMinute(time: number): string {
  return formatSecond(time).slice(0, -3);
}

/** The date and `14:05:09`. */
export function formatSecond(time: number): string {
  return `${formatDate(time)} ${formatClock(time)}`;
}

/** `14:05` on the day of `now`, and `Nov 21` on other days. */
export function formatRecent(time: number, now: number): string {
  return fieldDate(time) === fieldDate(now)
    ? formatClock(time).slice(0, 5)
    : new Date(time).toLocaleDateString(notation.language, { month: 'short', day: 'numeric' });
}

/** Puts a date of {@link formatDate} at the start of a text into the order of ISO 8601, to sort or to export it. */
export function plainDate(text: string): string {
  const { date } = notation;
  const form = date.replaceAll('.', '\\.').replace(/[YMD]/g, (name) => `(?<${name}>\\d{${name === 'Y' ? 4 : 2}})`);
  return text.replace(new RegExp(`^${form}`), '$<Y>-$<M>-$<D>');
}

/**
 * Returns the trading date of a bar of a day or longer, as midnight UTC. A trading day can begin up to 13 hours before
 * that midnight and up to 11 hours after it.
 */
export function dateOf(start: number): number {
  return Math.floor((start + 13 * 3_600_000) / DAY) * DAY;
}

/** The trading date of such a bar as text. */
export function formatTradingDate(start: number): string {
  return formatDay(new Date(dateOf(start)).toISOString().slice(0, 10));
}

/** The trading date of a close, given the start of any trading date. A clock change may lie between the two. */
export function formatClosingDate(time: number, dayStart: number): string {
  return formatTradingDate(dayStart + Math.floor((time - dayStart - 60 * MINUTE) / DAY) * DAY);
}

/** The value of an input of the type `datetime-local`: `2026-11-21T14:05`. */
export function fieldTime(time: number): string {
  return new Date(time + offsetAt(time)).toISOString().slice(0, 16);
}

/** The value of an input of the type `date`: `2026-11-21`. */
export function fieldDate(time: number): string {
  return fieldTime(time).slice(0, 10);
}

/** Reads the value of either input, and adds days of the calendar, which need not have 24 hours. NaN if it is none. */
export function readTime(value: string, days = 0): number {
  const date = new Date(value.includes('T') ? value : `${value}T00:00`);
  return days === 0 ? date.getTime() : date.setDate(date.getDate() + days);
}
