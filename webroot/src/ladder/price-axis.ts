import type { Side } from '../../../clients/typescript/src/bourse.ts';
import type { InstrumentMarket, Level } from '../market/instrument-market.ts';
import { middleOf, roundStep } from '../market/levels.ts';
import { unitsOf } from '../market/scaled.ts';

type Book = Pick<InstrumentMarket, 'bids' | 'asks' | 'tick' | 'last'> &
  Partial<Pick<InstrumentMarket, 'scale' | 'tickSizes'>>;

/** A range of a tick table: its lowest price and its step, scaled, and the number of allowed prices below it. */
type Range = readonly [from: number, step: number, place: number];

/** With fewer gaps between levels, the usual gap of a book cannot be estimated. */
const MIN_GAPS = 6;

/**
 * The scaled prices of the ladder's rows, from the top. Immutable, so only the user can move it.
 * With a tick table, `top` and `step` count allowed prices, so that each row has one.
 */
export class PriceAxis {
  constructor(
    readonly top: number,
    readonly step: number,
    private readonly ranges: readonly Range[] = [],
  ) {}

  /**
   * Returns an axis with the market in its middle row, or undefined if there is no price.
   *
   * @param ticks ticks in a row, or 0 for the usual gap between the levels
   */
  static around(book: Book, rows: number, ticks: number): PriceAxis | undefined {
    const middle = middleOf(book.bids, book.asks) ?? book.last;
    const ranges = rangesOf(book);
    const step = (ranges.length === 0 ? book.tick : 1) * (ticks || usualGap(book));
    return middle === undefined
      ? undefined
      : new PriceAxis((Math.round(placeOf(middle, ranges) / step) + (rows >> 1)) * step, step, ranges);
  }

  priceOf(row: number): number {
    const place = this.top - row * this.step;
    const [from, step, first] = this.ranges.filter((range) => range[2] <= place).at(-1) ?? this.ranges[0] ?? [0, 1, 0];
    return from + (place - first) * step;
  }

  /** A price between two rows belongs to the one that is worse for its side. */
  rowOf(price: number, side: Side): number {
    return (side === 'buy' ? Math.ceil : Math.floor)((this.top - placeOf(price, this.ranges)) / this.step);
  }

  scrolled(rows: number): PriceAxis {
    return new PriceAxis(this.top - rows * this.step, this.step, this.ranges);
  }

  /** Returns sizes by row. Cumulative ones add all that come before them. */
  sizes(
    levels: Iterable<readonly [price: number, size: number, ...unknown[]]>,
    side: Side,
    isCumulative: boolean,
  ): ReadonlyMap<number, number> {
    const sizes = new Map<number, number>();
    let sum = 0;
    for (const [price, size] of levels) {
      const row = this.rowOf(price, side);
      sum += size;
      sizes.set(row, isCumulative ? sum : size + (sizes.get(row) ?? 0));
    }
    return sizes;
  }
}

function rangesOf({ tickSizes, scale }: Book): readonly Range[] {
  const ranges: Range[] = [];
  for (const row of tickSizes?.tickTable ?? []) {
    const from = unitsOf(row.from, scale?.price ?? 0);
    ranges.push([from, unitsOf(row.tickSize, scale?.price ?? 0), placeOf(from, ranges)]);
  }
  return ranges;
}

function placeOf(price: number, ranges: readonly Range[]): number {
  const [from, step, first] = ranges.findLast((range) => range[0] <= price) ?? [0, 1, 0];
  return first + (price - from) / step;
}

function usualGap({ bids, asks, tick }: Book): number {
  const gaps = [bids, asks]
    .flatMap((levels) => levels.slice(1).map(([price], index) => Math.abs(price - (levels[index] as Level)[0])))
    .sort((left, right) => left - right);
  return gaps.length < MIN_GAPS ? 1 : roundStep((gaps[gaps.length >> 1] as number) / tick);
}
