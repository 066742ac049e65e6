/* Times are in milliseconds since 1970 UTC. The page shows UTC. */

const DAY = 86_400_000;

function two(value: number): string {
  return value < 10 ? `0${value}` : String(value);
}

/** `14:05:09`. */
export function formatClock(time: number): string {
  const second = Math.floor((((time % DAY) + DAY) % DAY) / 1000);
  return `${two(Math.floor(second / 3600))}:${two(Math.floor(second / 60) % 60)}:${two(second % 60)}`;
}

/** `2026-11-21 14:05`. */
export function formatMinute(time: number): string {
  return new Date(time).toISOString().slice(0, 16).replace('T', ' ');
}

/**
 * Returns the trading date of a bar of a day or longer, as midnight UTC. A trading day can begin up to 13 hours before
 * that midnight and up to 11 hours after it.
 */
export function dateOf(start: number): number {
  return Math.floor((start + 13 * 3_600_000) / DAY) * DAY;
}

/** `2026-11-21`. */
export function formatDate(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}

/** `14:05:09.123`. */
export function formatMillis(time: number): string {
  const millis = ((time % 1000) + 1000) % 1000;
  return `${formatClock(time)}.${String(millis).padStart(3, '0')}`;
}

/** `14:05` on the day of `now`, and `21 Nov` on other days. */
export function formatRecent(time: number, now: number): string {
  const isToday = formatDate(time) === formatDate(now);
  return isToday ? formatClock(time).slice(0, 5) : new Date(time).toUTCString().slice(5, 11);
}
