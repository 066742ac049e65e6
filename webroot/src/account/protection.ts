/* Whether the stops of an account cover its positions. */
import { html, nothing } from 'lit';
import type { AccountEvent, OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { abs, decimal, minus, sum, text } from '../format/decimal.ts';
import { formatQuantity } from '../format/number.ts';
import type { AccountStore } from './account-store.ts';
import { isRequested } from './order-text.ts';

/** A stop that has triggered and still rests has been overtaken by the market, unless it has no limit of its own. */
export function protects(order: OpenOrder): boolean {
  const { orderType, side, price, stopPrice, stopLimitPrice, triggered, activationPrice, suspended } = order;
  if (activationPrice !== undefined && suspended && orderType !== 'oco') {
    return false;
  }
  const hasNoLimit =
    orderType === 'oco' ? stopLimitPrice === undefined : orderType === 'stop' && (side === 'sell' || !price);
  return triggered ? hasNoLimit : stopPrice !== undefined;
}

/** Says which part of a position has no stop, such as `No stop for 4`. Undefined if there is no such part. */
export function missingStop(account: AccountStore, symbol: string): string | undefined {
  const held = decimal(account.position(symbol)?.quantity ?? '0');
  const side = held.units < 0n ? 'buy' : 'sell';
  const stops = account.ordersOf(symbol).filter((order) => order.side === side && protects(order));
  const bare = minus(abs(held), sum(stops.map((order) => order.remainingQuantity)));
  if (bare.units <= 0n || account.hasMoreOrders) {
    return undefined;
  }
  return stops.length === 0 ? 'No stop' : `No stop for ${formatQuantity(text(bare))}`;
}

export function protectionBadge(account: AccountStore, symbol: string): unknown {
  const missing = missingStop(account, symbol);
  return missing ? html`<span class="badge warn account-no-stop" data-testid="no-stop">${missing}</span>` : nothing;
}

/** Whether an event can take a stop away without the trader's doing. `order` is as it was before. */
export function mayEndStop(event: AccountEvent, order: OpenOrder | undefined): boolean {
  const ends = event.event === 'triggered' || (event.event === 'cancelled' && !isRequested(event.reason));
  return ends && order !== undefined && (order.stopPrice !== undefined || order.triggered === true);
}
