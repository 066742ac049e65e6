import type { OpenOrder, OrderChange } from '../../../clients/typescript/src/bourse.ts';
import { movedStop } from '../account/moved-stop.ts';
import type { Scale } from '../market/instrument-market.ts';
import { decimalText, unitsOf } from '../market/scaled.ts';

/** A price at which an own order waits, scaled. A one-cancels-other order has two. */
export interface OwnOrderMark {
  readonly order: OpenOrder;
  readonly isStop: boolean;
  readonly price: number;
  readonly size: number;
}

export function marksOf(orders: readonly OpenOrder[], scale: Scale): readonly OwnOrderMark[] {
  return orders.flatMap((order) => {
    const size = unitsOf(order.remainingQuantity, scale.size);
    const mark = (text: string | undefined, isStop: boolean): OwnOrderMark[] =>
      text === undefined ? [] : [{ order, isStop, price: unitsOf(text, scale.price), size }];
    const stop = order.triggered ? undefined : order.stopPrice;
    const rests = stop === undefined || order.orderType === 'oco';
    return [...mark(rests ? order.price : undefined, false), ...mark(stop, true)];
  });
}

/** Returns the change that moves a mark to a price. */
export function changeOf({ order, isStop }: OwnOrderMark, target: number, scale: Scale): OrderChange {
  const text = decimalText(target, scale.price);
  return isStop ? movedStop(order, text) : { price: text };
}
