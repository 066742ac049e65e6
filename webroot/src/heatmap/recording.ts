import {
  pathOf,
  type Answer,
  type Bourse,
  type OrderBook,
  type Query,
} from '../../../clients/typescript/src/bourse.ts';
import type { InstrumentMarket, Level, Print, Scale } from '../market/instrument-market.ts';
import { unitsOf } from '../market/scaled.ts';
import { pack, secondOf, Trail } from './trail.ts';

/** Limits of market data. */
const PAST_BOOKS = 600;
const PAST_TRADES = 4_096;
/** Small pages appear sooner, and reading one does not hold up a frame. */
const PAGE = 75;

/** Fills a trail with the past from REST and with the present from the stream, as long as that has no gap. */
export class Recording {
  readonly trail: Trail;

  private readonly scale: Scale;
  private readonly depth: number;
  private readonly splitTime: number;
  private readonly amendments: number;
  private readonly startSecond: number;
  /** Id of the newest trade from REST. Live trades wait until it is known. */
  private newestPast: number | undefined;

  /** `now` is the time of the server in milliseconds. */
  constructor(
    private market: InstrumentMarket,
    now: number,
  ) {
    this.scale = market.scale;
    this.depth = market.depth;
    this.splitTime = market.splitTime;
    this.amendments = market.amendments;
    // Start at the last split, which would look like a crash next to the earlier prices.
    this.trail = new Trail(Math.ceil(market.splitTime / 1_000));
    this.trail.advance(secondOf(now));
    this.add(market, []);
    this.startSecond = secondOf(market.time);
    this.trail.setBook(pack(market.bids, market.asks), this.startSecond);
  }

  /** False if the decimals, the user's entitlement or the past have changed. */
  fits({ scale, depth, splitTime, amendments }: InstrumentMarket): boolean {
    const hasSamePast = splitTime === this.splitTime && amendments === this.amendments;
    return hasSamePast && scale.price === this.scale.price && scale.size === this.scale.size && depth === this.depth;
  }

  add(market: InstrumentMarket, fresh: readonly Print[]): void {
    const { trail, newestPast = Infinity } = this;
    this.market = market;
    trail.advance(secondOf(market.time));
    trail.setBook(pack(market.bids, market.asks));
    trail.addTrades(market.isListed ? fresh.filter(({ id }) => Number(id) > newestPast) : fresh);
  }

  /** Loads the past with the entitlement of this client. No past is available for other venues. */
  async loadPast(client: Pick<Bourse, 'call'>, signal: AbortSignal): Promise<void> {
    const { symbol, isListed } = this.market;
    const get: Get = (path, query) => client.call('GET', pathOf(path, { symbol, ...query }), undefined, { signal });
    if (isListed) {
      await Promise.all([this.loadBooks(get), this.loadTrades(get)]);
    }
  }

  private async loadBooks(get: Get): Promise<void> {
    const { depth } = this;
    const levels = (side: OrderBook['bids']): Level[] =>
      side.map(({ price, quantity, orders }) => [
        unitsOf(price, this.scale.price),
        unitsOf(quantity, this.scale.size),
        orders,
      ]);
    let end = this.startSecond;
    for (let loaded = 0, hasMore = end > 0; hasMore && loaded < PAST_BOOKS; loaded += PAGE) {
      const { books = [] } = await get('/v1/marketdata/orderBook/L2', { depth, endTime: end * 1e6, limit: PAGE });
      for (const { time, bids, asks } of books.toReversed()) {
        const start = secondOf(time / 1_000);
        this.trail.setBook(pack(levels(bids), levels(asks)), start, end);
        end = start;
      }
      hasMore = books.length === PAGE;
    }
  }

  private async loadTrades(get: Get): Promise<void> {
    try {
      const { trades } = await get('/v1/marketdata/trades', { limit: PAST_TRADES });
      this.trail.addTrades(
        trades.map(({ id, time, price, quantity, aggressor }) => ({
          id,
          aggressor,
          time: time / 1_000,
          price: unitsOf(price, this.scale.price),
          size: unitsOf(quantity, this.scale.size),
        })),
      );
      this.newestPast = Number(trades.at(-1)?.id ?? -1);
    } finally {
      this.newestPast ??= -1;
      this.add(this.market, this.market.trades.toReversed());
    }
  }
}

type Get = <Path extends string>(path: Path, query: Query) => Promise<Answer<'GET', `${Path}?${string}`>>;
