/* What corporate actions have made of symbols and prices. Times are milliseconds since 1970. */
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { average, decimal, text, times, trimmed } from '../format/decimal.ts';

export type Action = Schema<'CorporateAction'>;

/** A converted price gets up to this many more decimals. */
const EXTRA_DECIMALS = 4;

export function presentSymbol(actions: readonly Action[], symbol: string): string {
  return actions.find(({ oldSymbol }) => oldSymbol === symbol)?.symbol ?? symbol;
}

/**
 * The old shares and the new ones of all splits of an instrument after a time. Within that millisecond, which never ends
 * in a paused sandbox, the sequence decides.
 */
export function splitSince(
  actions: readonly Action[],
  symbol: string,
  time: number,
  sequence = Infinity,
): readonly [number, number] {
  const isLater = (action: Action): boolean => {
    const actionTime = Math.floor(action.updateTime / 1_000);
    return actionTime === time ? action.sequence > sequence : actionTime > time;
  };
  return actions
    .filter((action) => action.symbol === symbol && isLater(action))
    .reduce(([old, now], { oldShares = 1, newShares = 1 }) => [old * oldShares, now * newShares], [1, 1]);
}

/** Converts a price of an earlier time into that of a present share. */
export function presentPrice(actions: readonly Action[], symbol: string, time: number, price: string): string {
  return priceAfter(price, ...splitSince(actions, symbol, time));
}

/** Converts a price by a split. */
export function priceAfter(price: string, old: number, now: number): string {
  if (old === now) {
    return price;
  }
  const before = decimal(price);
  const whole = (shares: number) => ({ units: BigInt(shares), decimals: 0 });
  const after = average(times(before, whole(old)), whole(now), before.decimals + EXTRA_DECIMALS);
  return text(trimmed(after ?? before, before.decimals));
}

/** Something of the user that has prices. */
export interface Priced {
  readonly symbol: string;
  /** The time up to which its prices include the splits. */
  readonly pricedAt?: number;
}

/** Follows new symbols and splits. Returns the same list if none concerns it. */
export function inPresentTerms<T extends Priced>(
  actions: readonly Action[],
  all: readonly T[],
  withPrices: (item: T, convert: (price: string) => string) => T,
): readonly T[] {
  const next = all.map((item) => {
    const { pricedAt = 0 } = item;
    const symbol = presentSymbol(actions, item.symbol);
    const [old, now] = splitSince(actions, symbol, pricedAt);
    const convert = (price: string): string => presentPrice(actions, symbol, pricedAt, price);
    return old === now && symbol === item.symbol
      ? item
      : { ...withPrices(item, convert), symbol, pricedAt: Math.max(pricedAt, newestTime(actions)) };
  });
  return next.some((item, index) => item !== all[index]) ? next : all;
}

export function newestTime(actions: readonly Action[]): number {
  return actions.reduce((newest, { updateTime }) => Math.max(newest, Math.floor(updateTime / 1_000)), 0);
}

/** The terms in a few words, such as `2 for 1`. */
export function termsText(action: Action): string {
  const { type, newShares, oldShares, cashInLieuPrice, amount, asset, oldSymbol, newSymbol } = action;
  if (type === 'split') {
    const cash = cashInLieuPrice ? `, cash in lieu at ${cashInLieuPrice} ${asset} per pre-split share` : '';
    return `${newShares} for ${oldShares}${cash}`;
  }
  return type === 'dividend' ? `${amount} ${asset} per share` : `${oldSymbol} becomes ${newSymbol}`;
}
