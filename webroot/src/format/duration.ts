import { formatPlain } from './number.ts';

const UNITS = [
  ['d', 86_400],
  ['h', 3_600],
  ['min', 60],
  ['s', 1],
] as const;

/** The two largest units of a duration in milliseconds, such as `2 h 5 min`. */
export function formatDuration(millis: number): string {
  const seconds = Math.floor(millis / 1_000);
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
