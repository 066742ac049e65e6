import { scale } from '../format/number.ts';
import type { MarketWindow } from '../frame/market.ts';
import { markets } from '../market/markets.ts';

/** Returns the last price of a row. If a panel follows the exchange's trades, their price counts, so that all agree. */
export function lastPrice({ columns }: MarketWindow, place: number): number {
  const market = markets.get(columns.symbol[place] as string);
  const extraDecimals = (columns.priceDecimals[place] as number) - (market?.scale.price ?? 0);
  const isCurrent = market?.state === 'live' && market.isListed && extraDecimals >= 0;
  return isCurrent && market.last !== undefined ? market.last * scale(extraDecimals) : (columns.last[place] as number);
}
