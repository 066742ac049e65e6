import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { tookEffect } from '../actions/applied.ts';
import { poll } from '../kit/schedule.ts';
import { marketTime } from '../market-time.ts';
import { fetchState, server } from '../rest.ts';
import { isDaily } from '../shell/services.ts';
import { minutesFor, MAX_POINTS } from './sparkline.ts';

/** Daily bars have no intraday prices, so their line shows about a month. */
const DAYS = 22;
const PAUSE = 250;
const RENEW_AFTER = 60_000;
const RETRY_AFTER = 10_000;

/** The prices of the present session of some instruments. They are loaded one after the other, and again each minute. */
export class DayPrices {
  /** The instruments on the screen. */
  wanted: readonly string[] = [];

  private readonly loaded = new Map<string, { readonly prices: readonly number[]; readonly due: number }>();

  constructor(
    private readonly changed: () => void,
    private readonly until: AbortSignal,
  ) {
    // A split changes all earlier prices.
    tookEffect.on(({ symbol }) => this.loaded.delete(symbol), until);
    poll(PAUSE, () => this.loadDue(), until);
  }

  of(symbol: string): readonly number[] | undefined {
    return this.loaded.get(symbol)?.prices;
  }

  private async loadDue(): Promise<void> {
    const isDue = (symbol: string): boolean => (this.loaded.get(symbol)?.due ?? 0) <= performance.now();
    for (const symbol of this.wanted) {
      if (isDue(symbol) && this.wanted.includes(symbol) && !document.hidden && !this.until.aborted) {
        const prices = await this.load(symbol).catch(() => undefined);
        const due = performance.now() + (prices === undefined ? RETRY_AFTER : RENEW_AFTER);
        this.loaded.set(symbol, { prices: prices ?? this.of(symbol) ?? [], due });
        this.changed();
      }
    }
    this.loaded.forEach((_, symbol) => isDue(symbol) && !this.wanted.includes(symbol) && this.loaded.delete(symbol));
  }

  private async load(symbol: string): Promise<readonly number[]> {
    const signal = AbortSignal.any([this.until, AbortSignal.timeout(RETRY_AFTER)]);
    if (isDaily()) {
      const path = pathOf('v1/analysis/candles', { symbol, period: '1d', limit: DAYS });
      const { candles } = await server.call('GET', path, undefined, { signal });
      return candles.flatMap(({ close }) => (close ? Number(close) : []));
    }
    const start = (await fetchState(symbol, signal)).session?.start ?? 0;
    const since = async (time: number) => {
      const path = pathOf('v1/analysis/candles', { symbol, period: `${periodSince(time)}m`, limit: MAX_POINTS });
      const { candles } = await server.call('GET', path, undefined, { signal });
      return candles.filter(({ end, close }) => end / 1_000 > start && close !== undefined);
    };
    const coarse = await since(start);
    // A session can begin long before its first trade.
    const opened = Math.max(start, (coarse[0]?.start ?? 0) / 1_000);
    const candles = periodSince(opened) < periodSince(start) ? await since(opened) : coarse;
    return [...candles.slice(0, 1).map(({ open }) => Number(open)), ...candles.map(({ close }) => Number(close))];
  }
}

function periodSince(time: number): number {
  return minutesFor(marketTime() - time);
}
