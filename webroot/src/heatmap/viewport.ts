import type { PackedBook, Trail } from './trail.ts';

/** Scaled prices at the lower and upper edge. */
export interface PriceRange {
  readonly low: number;
  readonly high: number;
}

/** Pixels beside and below the map. */
export const TIME_AXIS = 20;
const THINNEST_ROW = 3;
const MIN_TICKS = 6;
/** Levels on each side of the prices that the map makes room for. */
const LEVELS_AROUND = 18;
const TIME_STEPS = [1, 2, 3, 5, 10, 15, 30, 60, 120, 300, 600];

/** Converts between seconds, scaled prices and pixels. */
export class Viewport {
  /** Height of a row as a price. It is a multiple of the tick. */
  readonly rowStep: number;
  readonly rows: number;
  /** The lowest price of the first row, which is at the top. */
  private readonly top: number;

  /** Shows the seconds from `from` up to, but without, `to`. */
  constructor(
    readonly seconds: { readonly from: number; readonly to: number },
    readonly prices: PriceRange,
    readonly tick: number,
    readonly width: number,
    readonly height: number,
  ) {
    this.rowStep = tick * Math.ceil(((prices.high - prices.low) / tick / height) * THINNEST_ROW);
    this.top = Math.ceil(prices.high / this.rowStep) * this.rowStep;
    this.rows = this.rowOf(prices.low) + 1;
  }

  get columns(): number {
    return this.seconds.to - this.seconds.from;
  }

  x(second: number): number {
    return ((second - this.seconds.from) / this.columns) * this.width;
  }

  y(price: number): number {
    return ((this.prices.high - price) / (this.prices.high - this.prices.low)) * this.height;
  }

  secondAt(x: number): number {
    return Math.min(this.seconds.to - 1, this.seconds.from + Math.floor((x / this.width) * this.columns));
  }

  /** The nearest price that is a multiple of the tick. */
  priceAt(y: number): number {
    const { low, high } = this.prices;
    return Math.round((high - (y / this.height) * (high - low)) / this.tick) * this.tick;
  }

  rowOf(price: number): number {
    return this.top / this.rowStep - Math.floor(price / this.rowStep);
  }

  /** The upper edge of a row. */
  rowY(row: number): number {
    return this.y(this.top - (row - 1) * this.rowStep - this.tick / 2);
  }

  /** A round number of seconds that is at least this wide. */
  timeStep(pixels: number): number {
    return TIME_STEPS.find((step) => (step / this.columns) * this.width >= pixels) ?? this.columns;
  }

  /** A round number of ticks that is at least this high, as a price. */
  priceStep(pixels: number): number {
    const ticks = Math.max(1, ((this.prices.high - this.prices.low) / this.tick / this.height) * pixels);
    const power = 10 ** Math.floor(Math.log10(ticks));
    return ([1, 2, 5].find((factor) => factor * power >= ticks) ?? 10) * power * this.tick;
  }
}

/** The range with the trades of these seconds, the last best prices, and the levels around them, if there are any. */
export function rangeOf(trail: Trail, from: number, to: number, tick: number): PriceRange | undefined {
  const book = trail.book(to - 1);
  const traded = [...trail.trading(from, to, 10).values()].flatMap(({ low, high }) => [low, high]);
  const prices = [...traded, book?.bid, book?.ask].filter((price) => price !== undefined);
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  const margin = Math.max(MIN_TICKS * tick, book === undefined ? 0 : reachOf(book), (high - low) / 10);
  return prices.length === 0 ? undefined : { low: low - margin, high: high + margin };
}

/** Uses the median distance of levels, so that one order far from the market does not shrink the picture. */
function reachOf({ levels }: PackedBook): number {
  const prices = levels.filter((_, index) => index % 2 === 0).sort();
  const gaps = prices
    .subarray(1)
    .map((price, index) => price - (prices[index] as number))
    .sort();
  return (gaps[(gaps.length - 1) >> 1] ?? 0) * Math.min(LEVELS_AROUND, prices.length / 2 + 1);
}

/** Keeps the range that is shown while it is close to the wanted one, so that the axis rarely moves. */
export function steady(shown: PriceRange | undefined, wanted: PriceRange): PriceRange {
  const slack = (wanted.high - wanted.low) / 14;
  const isClose = (spare: number): boolean => spare > -slack && spare < 3 * slack;
  return shown && isClose(wanted.low - shown.low) && isClose(shown.high - wanted.high) ? shown : wanted;
}
