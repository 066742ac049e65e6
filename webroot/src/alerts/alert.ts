import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal } from '../format/decimal.ts';

export type AnyAlert = Schema<'Alert'>;
export type Firing = Schema<'Firing'>;
export type AlertList = Schema<'AlertList'>;

/** An alert that waits for a price, which is a decimal text. */
export interface Alert {
  readonly id: string;
  readonly symbol: string;
  readonly price: string;
  readonly direction: 'rises' | 'falls';
  /** Only those that release 0.2.0 has saved can have it. */
  readonly firedAt?: number;
}

/** The way from the last price to that of an alert. */
export function directionTo(price: string, last: string): Alert['direction'] {
  return compare(decimal(price), decimal(last)) >= 0 ? 'rises' : 'falls';
}

/** The alerts of a list that wait for a price. */
export function onPrices({ alerts = [] }: AlertList): readonly Alert[] {
  return alerts.flatMap(({ id, symbol, price, direction }) =>
    price === undefined || direction === undefined ? [] : [{ id, symbol, price, direction }],
  );
}
