import type { Schema } from '../../clients/typescript/src/bourse.ts';
import { Value } from './kit/value.ts';

export type Company = Schema<'Companies'>['companies'][number];

/** The companies by symbol. Only shell/services.ts sets them. */
export const named = new Value<ReadonlyMap<string, Company>>(new Map());

/** The company name for a numeric code such as `005930` or `7203.T`. Empty for a ticker, which readers recognize. */
export function nameOfCode(symbol: string): string {
  return (/^\d|\d{4}/.test(symbol) && named.value.get(symbol)?.name) || '';
}

/** The same in at most 12 characters, so that one long name does not push out a whole column. */
export function briefName(symbol: string): string {
  return nameOfCode(symbol).replace(/^(.{11}).{2,}/u, '$1…');
}

/** `AAPL`, or `005930 Samsung Electronics`. */
export function symbolLabel(symbol: string): string {
  return `${symbol} ${nameOfCode(symbol)}`.trimEnd();
}
