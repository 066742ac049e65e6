import type { Level } from '../market/instrument-market.ts';
import { cumulative, middleOf } from '../market/levels.ts';

/** Cumulative sizes, and the range of prices and sizes that the chart shows. All are scaled. */
export interface DepthCurve {
  readonly bids: readonly Level[];
  readonly asks: readonly Level[];
  readonly low: number;
  readonly high: number;
  readonly maxSize: number;
}

/** The range is at most this multiple of the median distance, so that one far order does not flatten the rest. */
const WIDEST = 3;

/** Returns the curve around the middle of the spread, or undefined for an empty book. */
export function curveOf(bids: readonly Level[], asks: readonly Level[], tick: number): DepthCurve | undefined {
  const middle = middleOf(bids, asks);
  if (middle === undefined) {
    return undefined;
  }
  const distances = [...bids, ...asks].map(([price]) => Math.abs(price - middle)).sort((left, right) => left - right);
  const limit = WIDEST * (distances[distances.length >> 1] ?? 0);
  const reach = tick + Math.max(...distances.filter((distance) => distance <= limit));
  const near = (levels: readonly Level[]): Level[] =>
    cumulative(levels).filter(([price]) => Math.abs(price - middle) <= reach);
  const sides = { bids: near(bids), asks: near(asks) };
  const maxSize = Math.max(1, sides.bids.at(-1)?.[1] ?? 0, sides.asks.at(-1)?.[1] ?? 0);
  return { ...sides, low: middle - reach, high: middle + reach, maxSize };
}

/** Returns the level that is nearest to a price, or the one that is `steps` levels above it. */
export function levelNear({ bids, asks }: DepthCurve, price: number, steps = 0): Level | undefined {
  const rising = [...bids, ...asks].sort((left, right) => left[0] - right[0]);
  const distances = rising.map((level) => Math.abs(level[0] - price));
  const nearest = distances.indexOf(Math.min(...distances));
  return rising[nearest + steps] ?? rising[nearest];
}
