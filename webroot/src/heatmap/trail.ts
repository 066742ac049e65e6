import type { Level, Print } from '../market/instrument-market.ts';

/** Both are at least what market data keeps, so a trail loses nothing of the past that it loads. */
export const KEPT_BOOKS = 1_800;
const KEPT_TRADING_SECONDS = 4_096;

/** A book in one array: price and size of each level, as scaled integers. */
export interface PackedBook {
  readonly levels: Float64Array;
  readonly bid: number | undefined;
  readonly ask: number | undefined;
}

/** The trades of one aggressor. `value` is the sum of price times size, which only places a bubble. */
export interface Flow {
  size: number;
  value: number;
}

/** The trades of some seconds. */
export interface Trading extends Record<'buy' | 'sell' | 'auction', Flow> {
  open: number;
  high: number;
  low: number;
  close: number;
}

export const AGGRESSORS = ['buy', 'sell', 'auction'] as const;

export function secondOf(millis: number): number {
  return Math.floor(millis / 1_000);
}

export function pack(bids: readonly Level[], asks: readonly Level[]): PackedBook {
  const levels = new Float64Array(2 * (bids.length + asks.length));
  [...bids, ...asks].forEach(([price, size], index) => {
    levels[2 * index] = price;
    levels[2 * index + 1] = size;
  });
  return { levels, bid: bids[0]?.[0], ask: asks[0]?.[0] };
}

/**
 * The book and the trades of each recent second. Only seconds with a change count, so its size does not depend on the
 * rate of either, and it reaches further back in a quiet market.
 */
export class Trail {
  /** The newest second. */
  now: number;

  /** Oldest first. Each is in force until the next one. */
  private readonly books: { readonly from: number; readonly book: PackedBook }[] = [];
  /** Oldest first. */
  private readonly trades = new Map<number, Trading>();

  /** The trail takes nothing from before the second `start`. */
  constructor(private readonly start = 0) {
    this.now = start;
  }

  /** The oldest second with orders or trades. */
  get first(): number {
    const [traded = Infinity] = this.trades.keys();
    return Math.min(traded, this.books.find(({ book }) => book.levels.length > 0)?.from ?? Infinity);
  }

  /** Moves to a later second. The newest book stays in force. */
  advance(second: number): void {
    this.now = Math.max(this.now, second);
  }

  /** Sets the book from a second on. `to` is the second of the next book, if that is known. */
  setBook(book: PackedBook, second = this.now, to = Infinity): void {
    const from = Math.max(second, this.start);
    if (from < to) {
      const at = this.indexAt(from);
      const isSameSecond = this.books[at]?.from === from;
      this.books.splice(isSameSecond ? at : at + 1, isSameSecond ? 1 : 0, { from, book });
      this.books.splice(0, this.books.length - KEPT_BOOKS);
    }
  }

  /** Adds trades, oldest first. */
  addTrades(prints: readonly Print[]): void {
    for (const { time, price, size, aggressor = 'auction' } of prints) {
      const second = secondOf(time);
      this.advance(second);
      if (second >= this.start) {
        const trade = { ...openAt(price), [aggressor]: { size, value: price * size } };
        this.trades.set(second, join(this.trades.get(second), trade));
      }
      if (this.trades.size > KEPT_TRADING_SECONDS) {
        this.trades.delete(this.trades.keys().next().value as number);
      }
    }
  }

  book(second: number): PackedBook | undefined {
    return second > this.now ? undefined : this.books[this.indexAt(second)]?.book;
  }

  /** Bought minus sold from the second `from` on, at the end of each second before `to`. Auctions have no side. */
  cumulativeDelta(from: number, to: number): readonly number[] {
    let sum = 0;
    return Array.from({ length: to - from }, (_, column) => {
      const trades = this.trades.get(from + column);
      return (sum += trades === undefined ? 0 : trades.buy.size - trades.sell.size);
    });
  }

  /** Joins the trades of a range into intervals of `step` seconds, by the start of each. */
  trading(from: number, to: number, step: number): ReadonlyMap<number, Trading> {
    const joined = new Map<number, Trading>();
    for (let second = from - (from % step); second < to; second++) {
      const trades = this.trades.get(second);
      if (trades !== undefined) {
        const start = second - (second % step);
        joined.set(start, join(joined.get(start), trades));
      }
    }
    return joined;
  }

  /** The place of the book that is in force in a second, or -1. */
  private indexAt(second: number): number {
    let [low, high] = [0, this.books.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      [low, high] = (this.books[middle]?.from as number) <= second ? [middle + 1, high] : [low, middle];
    }
    return low - 1;
  }
}

function openAt(price: number): Trading {
  const none = (): Flow => ({ size: 0, value: 0 });
  return { open: price, high: price, low: price, close: price, buy: none(), sell: none(), auction: none() };
}

/** Adds later trades to a sum, which is created if it is missing. */
function join(earlier: Trading | undefined, later: Trading): Trading {
  const sum = earlier ?? openAt(later.open);
  sum.high = Math.max(sum.high, later.high);
  sum.low = Math.min(sum.low, later.low);
  sum.close = later.close;
  for (const side of AGGRESSORS) {
    sum[side].size += later[side].size;
    sum[side].value += later[side].value;
  }
  return sum;
}
