import type { OpenOrder, OrderChange } from '../../../clients/typescript/src/bourse.ts';
import { movedStop } from '../account/moved-stop.ts';
import { formatQuantity } from '../format/number.ts';
import { humanise } from '../format/word.ts';

/** A decimal price. With a time in milliseconds it is the end of a trend line, and without one a horizontal line. */
export interface Anchor {
  readonly price: string;
  readonly time?: number;
}

/** If the lane is too short for all tags, the earlier kinds stay. */
export const KINDS = ['position', 'exit', 'order', 'alert', 'drawing'] as const;

/** A line over the candles: an order, the average price, an alert or a drawing. */
export interface Figure {
  readonly key: string;
  readonly kind: (typeof KINDS)[number];
  readonly label: string;
  readonly tone: 'up' | 'down' | 'warn' | 'accent' | 'quiet';
  readonly isDashed?: boolean;
  readonly anchors: readonly Anchor[];
  /** The profit or loss that the tag shows while the line is at a price. */
  result?(price: string): string;
  /** The line stays at the new place until the result is known. */
  move?(anchor: Anchor, index: number): Promise<unknown> | void;
  readonly removal?: { readonly verb: string; run(): unknown };
  /** Lines that do not exist yet. The user drags them out of the tag, by a grip with these letters. */
  readonly offers?: readonly (Figure & { readonly letters: string })[];
}

export interface OrderCommands {
  replace(order: OpenOrder, change: OrderChange): Promise<unknown>;
  cancel(order: OpenOrder): unknown;
}

/** A line for the limit of an order, and one for its stop until that is triggered. */
export function figuresOfOrder(order: OpenOrder, commands: OrderCommands): Figure[] {
  const line = (field: 'price' | 'stopPrice', price: string): Figure => ({
    key: `${order.id}/${field}`,
    kind: 'order',
    label: `${humanise(order.side)} ${field === 'price' ? '' : 'stop '}${formatQuantity(order.remainingQuantity)}`,
    tone: order.side === 'buy' ? 'up' : 'down',
    isDashed: field === 'stopPrice',
    anchors: [{ price }],
    move: (to) => commands.replace(order, field === 'price' ? { price: to.price } : movedStop(order, to.price)),
    removal: { verb: 'Cancel', run: () => commands.cancel(order) },
  });
  const stop = order.triggered ? undefined : order.stopPrice;
  // The price of a stop buy only caps its cost, so it gets no line.
  const limit = stop !== undefined && order.orderType === 'stop' ? undefined : order.price;
  return [
    ...(limit === undefined ? [] : [line('price', limit)]),
    ...(stop === undefined ? [] : [line('stopPrice', stop)]),
  ];
}
