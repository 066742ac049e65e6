import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal } from '../format/decimal.ts';

export type AnyAlert = Schema<'Alert'>;
/** An alert on one instrument, as far as it is known when its form opens. */
export type AlertDraft = Partial<AnyAlert> & { readonly symbol: string };
export type Firing = Schema<'Firing'>;
export type AlertList = Schema<'AlertList'>;

/** The client's alert calls. For a visitor, the browser implements them instead of the server. */
export interface AlertCalls {
  list(version?: string): Promise<AlertList>;
  set(id: string, alert: Schema<'NewAlert'>): Promise<AnyAlert>;
  delete(id: string): Promise<unknown>;
  markSeen(number: number): Promise<unknown>;
}

/** An alert that waits for a price, which is a decimal text. */
export interface Alert {
  readonly id: string;
  readonly symbol: string;
  readonly price: string;
  readonly direction: 'rises' | 'falls';
}

/** Whether the last price must rise or fall to reach an alert's price. */
export function directionTo(price: string, last: string): Alert['direction'] {
  return compare(decimal(price), decimal(last)) >= 0 ? 'rises' : 'falls';
}

/** The alerts of a list that wait for a price. */
export function onPrices({ alerts = [] }: AlertList): readonly Alert[] {
  return alerts.flatMap(({ id, symbol, price, direction }) =>
    symbol === undefined || price === undefined || direction === undefined ? [] : [{ id, symbol, price, direction }],
  );
}
