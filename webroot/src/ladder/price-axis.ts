import type { Side } from '../../../clients/typescript/src/bourse.ts';
import type { InstrumentMarket, Level } from '../market/instrument-market.ts';
import { cumulative, middleOf, roundStep } from '../market/levels.ts';

type Book = Pick<InstrumentMarket, 'bids' | 'asks' | 'tick' | 'last'>;

/** With fewer gaps between levels, a book says nothing about its usual one. */
const LEAST_GAPS = 6;

/** The scaled prices of the ladder's rows, from the top. Immutable, so only the user can move it. */
export class PriceAxis {
  constructor(
    readonly top: number,
    readonly step: number,
  ) {}

  /**
   * Returns an axis with the market in its middle row, or undefined if there is no price.
   *
   * @param ticks ticks in a row, or 0 for the usual gap between the levels
   */
  static around(book: Book, rows: number, ticks: number): PriceAxis | undefined {
    const middle = middleOf(book.bids, book.asks) ?? book.last;
    const step = book.tick * (ticks || usualGap(book));
    return middle === undefined ? undefined : new PriceAxis((Math.round(middle / step) + (rows >> 1)) * step, step);
  }

  priceOf(row: number): number {
    return this.top - row * this.step;
  }

  /** A price between two rows belongs to the one that is worse for its side. */
  rowOf(price: number, side: Side): number {
    return (side === 'buy' ? Math.ceil : Math.floor)((this.top - price) / this.step);
  }

  scrolled(rows: number): PriceAxis {
    return new PriceAxis(this.priceOf(rows), this.step);
  }

  /** Returns the sizes of a side by row. */
  sizes(levels: readonly Level[], side: Side, isCumulative: boolean): ReadonlyMap<number, number> {
    const sizes = new Map<number, number>();
    for (const [price, size] of isCumulative ? cumulative(levels) : levels) {
      const row = this.rowOf(price, side);
      sizes.set(row, size + (isCumulative ? 0 : (sizes.get(row) ?? 0)));
    }
    return sizes;
  }
}

function usualGap({ bids, asks, tick }: Book): number {
  const gaps = [bids, asks]
    .flatMap((levels) => levels.slice(1).map(([price], index) => Math.abs(price - (levels[index] as Level)[0])))
    .sort((left, right) => left - right);
  return gaps.length < LEAST_GAPS ? 1 : roundStep((gaps[gaps.length >> 1] as number) / tick);
}
