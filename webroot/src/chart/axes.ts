import { decimal } from '../format/decimal.ts';
import { decimalsOf, scale } from '../format/number.ts';
import { tickAt, type TickSizes } from '../format/tick-sizes.ts';
import type { BarTuple } from '../frame/wire.ts';
import { decimalText, unitsOf } from '../market/scaled.ts';

/* The time axis counts bars, and leaves out times without trades. A place is the index of a bar, with a fraction. */

/** Upper bound for prices, because a logarithmic axis that is zoomed out can reach any number. */
const HIGHEST = 1e9;

/** The index of the last bar that starts at or before a time, or -1. */
export function barAt(bars: readonly BarTuple[], time: number): number {
  let [low, high] = [0, bars.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    [low, high] = startOf(bars, middle) <= time ? [middle + 1, high] : [low, middle];
  }
  return low - 1;
}

export function placeOf(bars: readonly BarTuple[], time: number): number {
  const index = barAt(bars, time);
  const nearest = Math.max(0, index);
  return nearest + (time - startOf(bars, nearest)) / lengthAt(bars, index);
}

export function timeAt(bars: readonly BarTuple[], place: number): number {
  const index = Math.floor(place);
  const nearest = Math.max(0, Math.min(bars.length - 1, index));
  return Math.round(startOf(bars, nearest) + (place - nearest) * lengthAt(bars, index));
}

/** Returns the multiple of the tick that is nearest to a position on the price axis, as an exact decimal text. */
export function snap(position: number, tick: string): string {
  const decimals = decimalsOf(tick);
  const step = unitsOf(tick, decimals);
  return decimalText(Math.round((position * scale(decimals)) / step) * step, decimals);
}

/** Returns the nearest price that an order can have. The tick can depend on the price. */
export function allowedPrice(position: number, ticks: TickSizes): string {
  const smallest = tickAt(ticks, undefined) ?? '1';
  const near = snap(Math.min(HIGHEST, Math.max(position, Number(smallest))), smallest);
  return snap(Number(near), tickAt(ticks, decimal(near)) ?? smallest);
}

function startOf(bars: readonly BarTuple[], index: number): number {
  return bars[index]?.[0] ?? 0;
}

/** Beyond both ends, the axis continues with the shortest distance among the newest bars. */
function lengthAt(bars: readonly BarTuple[], index: number): number {
  if (index >= 0 && index < bars.length - 1) {
    return startOf(bars, index + 1) - startOf(bars, index);
  }
  const newest = bars.slice(-10);
  return newest.length < 2 ? 60_000 : Math.min(...newest.slice(1).map((bar, at) => bar[0] - startOf(newest, at)));
}
