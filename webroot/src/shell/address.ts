import { parsePeriod } from '../frame/period.ts';
import type { Period } from '../frame/wire.ts';

/** Instrument and period in the address of the page, such as `#AAPL/5m`. Both are optional. */
export interface Address {
  readonly symbol: string | undefined;
  readonly period: Period | undefined;
}

export function parseAddress(hash: string): Address {
  const [symbol, period] = hash.replace(/^#/, '').split('/').map(decoded);
  return {
    symbol: symbol === '' ? undefined : symbol,
    period: parsePeriod(period ?? ''),
  };
}

export function formatAddress(symbol: string, period: Period): string {
  return `#${encodeURIComponent(symbol)}/${period}`;
}

/** Decodes a part of the address. A text that is not encoded stays as it is. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
