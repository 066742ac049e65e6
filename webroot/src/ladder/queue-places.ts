import { pathOf, type Bourse, type Schema } from '../../../clients/typescript/src/bourse.ts';
import type { InstrumentMarket, Scale } from '../market/instrument-market.ts';
import { unitsOf } from '../market/scaled.ts';
import type { OwnOrderMark } from './own-orders.ts';

/** A level can look the same after one order has left it and another has come. So it is read again after this time. */
const STALE_MILLIS = 5_000;

/** The size that trades before each own order at its price. It is counted in the exchange's book of single orders. */
export class QueuePlaces {
  private places = new Map<string, number>();
  private readFor = '';

  constructor(private readonly client: Pick<Bourse, 'call'>) {}

  /** Undefined for an order that is not in the visible book, or has just changed. */
  ahead(mark: OwnOrderMark): number | undefined {
    return this.places.get(keyOf(mark));
  }

  /** Reads the book down to the deepest own order, if a level with one has changed. Returns whether it did. */
  async refresh(market: InstrumentMarket, marks: readonly OwnOrderMark[], signal: AbortSignal): Promise<boolean> {
    const { symbol, scale, time } = market;
    const resting = marks.flatMap((mark) => {
      const levels = mark.order.side === 'buy' ? market.bids : market.asks;
      const index = levels.findIndex(([price]) => price === mark.price);
      return mark.isStop || index < 0 ? [] : [{ mark, depth: index + 1, state: [keyOf(mark), levels[index]] }];
    });
    const depth = Math.max(0, ...resting.map((each) => each.depth));
    const state = depth === 0 ? '' : [Math.floor(time / STALE_MILLIS), depth, resting.map((each) => each.state)].join();
    if (state === this.readFor) {
      return false;
    }
    // New levels can appear in front while the request is on its way.
    const path = pathOf('/v1/marketdata/orderBook/L3', { symbol, depth: Math.min(market.depth, depth + 2) });
    const book = depth === 0 ? { bids: [], asks: [] } : await this.client.call('GET', path, undefined, { signal });
    this.places = placesIn([...queued(book.bids, scale), ...queued(book.asks, scale)], marks);
    this.readFor = state;
    return true;
  }
}

interface Queued {
  readonly id: string;
  readonly price: number;
  readonly size: number;
  readonly ahead: number;
}

function queued(orders: readonly Schema<'BookOrder'>[], scale: Scale): readonly Queued[] {
  let before: Queued | undefined;
  return orders.map((order) => {
    const [price, size] = [unitsOf(order.price, scale.price), unitsOf(order.quantity, scale.size)];
    before = { id: order.id, price, size, ahead: before?.price === price ? before.ahead + before.size : 0 };
    return before;
  });
}

/**
 * The size ahead of each order. The book can lag behind the account, so an order is skipped if the book still shows it
 * as it was before a change.
 */
function placesIn(book: readonly Queued[], marks: readonly OwnOrderMark[]): Map<string, number> {
  const byId = new Map(book.map((order) => [order.id, order]));
  return new Map(
    marks.flatMap((mark) => {
      const found = byId.get(mark.order.id);
      const isSame = found?.price === mark.price && (found.size === mark.size || 'displayQuantity' in mark.order);
      return isSame && !mark.isStop ? [[keyOf(mark), found.ahead] as const] : [];
    }),
  );
}

function keyOf({ order, isStop, price, size }: OwnOrderMark): string {
  return `${order.id} ${isStop} ${price} ${size}`;
}
