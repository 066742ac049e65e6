/* The orders that a price on the chart stands for. */
import type { NewOrder, Side } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, stepped, text, times } from '../format/decimal.ts';
import { tickAt, type TickSizes } from '../format/tick-sizes.ts';

/** A buy holds its money in advance, so a stop to buy needs a highest price. */
const HIGHEST_AFTER_STOP = decimal('1.02');

/** The first allowed price that is more than 2 % above a stop. */
export function highestPrice(stopPrice: string, ticks: TickSizes): string {
  const least = times(decimal(stopPrice), HIGHEST_AFTER_STOP);
  return stepped(text(least), tickAt(ticks, least) ?? '1', 1);
}

/** A limit order if it would wait at the price, and else a stop order. So no order from the chart chases the market. */
export function orderAt(side: Side, price: string, last: string, ticks: TickSizes): Omit<NewOrder, 'symbol'> {
  if (compare(decimal(price), decimal(last)) !== (side === 'buy' ? 1 : -1)) {
    return { side, orderType: 'limit', price };
  }
  return { side, orderType: 'stop', stopPrice: price, ...(side === 'buy' && { price: highestPrice(price, ticks) }) };
}
