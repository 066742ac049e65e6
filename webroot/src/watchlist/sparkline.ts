/* The small chart of a day. Its prices are only drawn, so they are plain numbers. */

/** The width and the height of the drawing. */
export const SIZE = 100;
/** A line has about this number of points at most. */
export const MAX_POINTS = 80;

const MINUTES = [1, 5, 15, 30, 60];

/** The shortest candle, in minutes, with which a session of this length fits into a line. */
export function minutesFor(sessionMillis: number): number {
  return MINUTES.find((minutes) => minutes * 60_000 * (MAX_POINTS - 1) >= sessionMillis) ?? 240;
}

/** The paths of the prices, and of the level from which the change counts. Both are empty without a line. */
export function sparkline(prices: readonly number[], reference: number): { line: string; level: string } {
  if (prices.length < 2) {
    return { line: '', level: '' };
  }
  const all = Number.isFinite(reference) ? [...prices, reference] : prices;
  const [low, high] = [Math.min(...all), Math.max(...all)];
  const y = (price: number): number => Math.round(high > low ? (SIZE * (high - price)) / (high - low) : SIZE / 2);
  const points = prices.map((price, index) => `${Math.round((SIZE * index) / (prices.length - 1))} ${y(price)}`);
  return { line: `M${points.join(' ')}`, level: all === prices ? '' : `M0 ${y(reference)}H${SIZE}` };
}
