import type { OpenOrder, OrderChange } from '../../../clients/typescript/src/bourse.ts';
import { decimal, minus, plus, text } from '../format/decimal.ts';

/**
 * Returns the change that moves the stop of an order. The limit of a stop order moves with it, at the same distance.
 */
export function movedStop({ orderType, price, stopPrice }: OpenOrder, target: string): OrderChange {
  return price === undefined || stopPrice === undefined || orderType === 'oco'
    ? { stopPrice: target }
    : { stopPrice: target, price: text(plus(decimal(price), minus(decimal(target), decimal(stopPrice)))) };
}
