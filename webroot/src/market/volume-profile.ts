import { pathOf, type Bourse } from '../../../clients/typescript/src/bourse.ts';
import type { InstrumentMarket } from './instrument-market.ts';
import { unitsOf } from './scaled.ts';

/** Milliseconds after which the profile is loaded again, since no message reports the end of a day. */
const RELOAD = 30_000;
const RETRY = 3_000;

/** The volume of the trading day at each price. Market data has its beginning, and the stream adds the new trades. */
export class VolumeProfile {
  /** Sizes by price, both scaled. It is empty for an instrument that the exchange does not list. */
  readonly volumes = new Map<number, number>();
  /** False if market data has only a part of the day. */
  isComplete = true;

  /** The newest trade that is counted. Undefined until the first answer. */
  private lastId: bigint | undefined;
  private loadedFor = '';
  private due = 0;
  private isLoading = false;

  /** @param loaded is called after each answer */
  constructor(
    private readonly client: Pick<Bourse, 'call'>,
    private readonly loaded: () => void,
    private readonly until: AbortSignal,
  ) {}

  /** Follows one instrument. Call it after each change of its market, and at least once a second. */
  update(market: InstrumentMarket, now: number): void {
    if (!market.isListed || market.state === 'loading') {
      this.volumes.clear();
      this.lastId = undefined;
      this.due = 0;
      return;
    }
    this.addTrades(market);
    if (!this.isLoading && market.state !== 'disconnected' && (pastOf(market) !== this.loadedFor || now >= this.due)) {
      void this.load(market, now);
    }
  }

  private async load(market: InstrumentMarket, now: number): Promise<void> {
    this.isLoading = true;
    this.loadedFor = pastOf(market);
    this.due = now + RETRY;
    const path = pathOf('/v1/marketdata/volumeProfile', { symbol: market.symbol });
    const answer = await this.client.call('GET', path, undefined, { signal: this.until }).catch(() => undefined);
    this.isLoading = false;
    if (answer !== undefined && market.isListed) {
      const { scale } = market;
      this.volumes.clear();
      answer.levels.forEach(({ price, volume }) => this.add(unitsOf(price, scale.price), unitsOf(volume, scale.size)));
      this.lastId = BigInt(answer.lastTradeId);
      this.isComplete = answer.complete;
      this.due = now + RELOAD;
      this.addTrades(market);
      this.loaded();
    }
  }

  private addTrades({ trades }: InstrumentMarket): void {
    const { lastId } = this;
    if (lastId !== undefined) {
      const known = trades.findIndex(({ id }) => BigInt(id) <= lastId);
      const fresh = known < 0 ? trades : trades.slice(0, known);
      fresh.forEach(({ price, size }) => this.add(price, size));
      this.lastId = BigInt(fresh[0]?.id ?? lastId);
    }
  }

  private add(price: number, size: number): void {
    this.volumes.set(price, (this.volumes.get(price) ?? 0) + size);
  }
}

/** Changes whenever trades may have been missed or rewritten, or a new day may have begun. */
function pastOf({ scale, splitTime, amendments, phase, state }: InstrumentMarket): string {
  return [scale.price, scale.size, splitTime, amendments, phase, state].join();
}
