/* Converts between the texts of forms and tables, and the values of the API. */

import { formatSecond, readTime } from '../format/time.ts';
import { humanise } from '../format/word.ts';

const MICROS = 1_000;

/** The texts of a form by the names of their fields. */
export type Values = Readonly<Record<string, string>>;

/** Limits by name. `null` is no limit. */
export type Limits = Readonly<Record<string, string | number | null>>;

/** Leaves out the empty fields. */
export function filled<T>(values: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));
}

/** Returns only the edited limits, so that the changes of another operator stay. An empty field removes its limit. */
export function editedLimits(before: Limits, values: Values): Limits {
  const edited = Object.entries(values).filter(([name, text]) => text !== String(before[name] ?? ''));
  return Object.fromEntries(edited.map(([name, text]) => [name, text === '' ? null : text]));
}

/** The times from the start of one date to the end of another, in the user's zone. An empty date sets no bound. */
export function periodOf(from = '', to = ''): Record<string, number> {
  return {
    ...(from !== '' && { startTime: readTime(from) * MICROS }),
    ...(to !== '' && { endTime: readTime(to, 1) * MICROS }),
  };
}

/** Formats a time of the API with its date and `14:05:09`. */
export function timeText(micros: number): string {
  return formatSecond(micros / MICROS);
}

/** Formats `opening-auction` as `Opening auction`. */
export function wordText(word: string): string {
  return humanise(word.replaceAll('-', ' '));
}

/** Formats the fields of an object in one line. */
export function fieldsText(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(', ');
}
