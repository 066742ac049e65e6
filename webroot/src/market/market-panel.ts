import { formatDecimal, formatQuantity } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { closeOn } from '../kit/schedule.ts';
import type { Panel, PanelStatus } from '../workspace/panel.ts';
import type { InstrumentMarket, MarketListener } from './instrument-market.ts';
import { markets } from './markets.ts';

/**
 * Follows the market of a panel's instrument while the panel is visible, and shows its state.
 *
 * @param emptyText says why the panel has nothing to show, if that is so
 */
export function followMarket(panel: Panel, listener: MarketListener, emptyText = emptyBookText): void {
  panel.status('empty', 'Select an instrument.');
  panel.whileShowing((symbol, until) => {
    let connection: PanelStatus | undefined;
    const stop = markets.watch(symbol, (market, fresh) => {
      listener(market, fresh);
      panel.status(...statusOf(market, market.state === 'loading' ? undefined : emptyText(market)));
      const state = market.state === 'live' ? 'ready' : market.state;
      if (state !== connection) {
        connection = state;
        panel.connection(state);
      }
    });
    closeOn(until, stop);
  });
}

export function emptyBookText({ symbol, isListed, bids, asks }: InstrumentMarket): string | undefined {
  if (bids.length + asks.length > 0) {
    return undefined;
  }
  return isListed ? `The ${symbol} order book is empty.` : `No order book is available for ${symbol}.`;
}

/** The status of a panel in the trading phase. */
export function statusOf(
  { phase, haltReason, auction }: InstrumentMarket,
  empty: string | undefined,
): [PanelStatus, string?] {
  if (phase === '' || phase === 'continuous') {
    return empty === undefined ? ['ready'] : ['empty', empty];
  }
  if (phase === 'halted' || phase === 'closed') {
    return ['halted', haltReason === undefined ? `Trading is ${phase}.` : 'The circuit breaker has halted the market.'];
  }
  const result = auction ? `${formatQuantity(auction.volume)} at ${formatDecimal(auction.price)}` : 'no price yet';
  return ['auction', `${humanise(phase.replaceAll('-', '_'))}: ${result}`];
}
