import type { OpenOrder, OrderChange } from '../../../clients/typescript/src/bourse.ts';
import { movedStop } from '../account/moved-stop.ts';
import { formatDecimal } from '../format/number.ts';
import { humanise } from '../format/word.ts';

/** A decimal price. With a time in milliseconds it is the end of a trend line, and without one a horizontal line. */
export interface Anchor {
  readonly price: string;
  readonly time?: number;
}

/** A line over the candles: an order, the average price, an alert or a drawing. */
export interface Figure {
  readonly key: string;
  readonly label: string;
  readonly tone: 'up' | 'down' | 'warn' | 'accent' | 'quiet';
  readonly isDashed?: boolean;
  readonly anchors: readonly Anchor[];
  /** The line stays at the new place until the result is known. */
  move?(anchor: Anchor, index: number): Promise<unknown> | void;
  readonly removal?: { readonly verb: string; run(): unknown };
}

export interface OrderCommands {
  replace(id: string, change: OrderChange): Promise<unknown>;
  cancel(id: string): unknown;
}

/** A line for the limit of an order, and one for its stop until that is triggered. */
export function figuresOfOrder(order: OpenOrder, commands: OrderCommands): Figure[] {
  const line = (field: 'price' | 'stopPrice', price: string): Figure => ({
    key: `${order.id}/${field}`,
    label: `${humanise(order.side)} ${field === 'price' ? '' : 'stop '}${formatDecimal(order.remainingQuantity)}`,
    tone: order.side === 'buy' ? 'up' : 'down',
    isDashed: field === 'stopPrice',
    anchors: [{ price }],
    move: (to) => commands.replace(order.id, field === 'price' ? { price: to.price } : movedStop(order, to.price)),
    removal: { verb: 'Cancel', run: () => commands.cancel(order.id) },
  });
  return [
    ...(order.price === undefined ? [] : [line('price', order.price)]),
    ...(order.stopPrice === undefined || order.triggered ? [] : [line('stopPrice', order.stopPrice)]),
  ];
}

/** Moves tags apart so that none covers another one, within `top` and `bottom` if they fit. Keeps their order. */
export function spread(wanted: readonly number[], distance: number, top: number, bottom: number): number[] {
  const placed = [...wanted];
  let free = top;
  [...wanted.entries()]
    .sort(([, upper], [, lower]) => upper - lower)
    .forEach(([index, y], rank) => {
      const lowest = bottom - (wanted.length - 1 - rank) * distance;
      const place = Math.max(free, Math.min(y, lowest));
      placed[index] = place;
      free = place + distance;
    });
  return placed;
}
