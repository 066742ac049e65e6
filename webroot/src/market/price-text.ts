import { formatScaled, scale } from '../format/number.ts';
import type { InstrumentMarket } from './instrument-market.ts';

export type PriceText = (price: number) => string;

/** Money has two decimals, even if its tick is 0.50. */
const USUAL_DECIMALS = 2;
/** The prices of a feed without a book can be of any length. */
const MAX_DIGITS = 8;

/**
 * Returns the format for scaled prices that are shown together. All get the same decimals, so that they line up and
 * none loses its zeros: those of the tick, or more if one of the prices needs them.
 */
export function priceText(
  market: Pick<InstrumentMarket, 'scale' | 'tick' | 'isListed' | 'venue'>,
  prices: readonly number[] = [],
): PriceText {
  const all = market.scale.price;
  const hasTick = market.isListed || market.venue !== undefined;
  const steps = hasTick ? [market.tick, ...prices] : prices;
  let spare = Math.max(0, all - USUAL_DECIMALS);
  while (spare > 0 && steps.some((step) => step % scale(spare) !== 0)) {
    spare--;
  }
  if (!hasTick) {
    const digits = Math.floor(Math.log10(Math.max(1, ...prices.map(Math.abs)))) + 1;
    spare = Math.max(spare, Math.min(all - USUAL_DECIMALS, digits - MAX_DIGITS));
  }
  return (price) => formatScaled(Math.round(price / scale(spare)), all - spare);
}
