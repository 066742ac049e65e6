import {
  pathOf,
  type Aggressor,
  type Bourse,
  type CallOptions,
  type MarketStream,
  type MarketStreamListener,
  type Schema,
  type Trade,
} from '../../../clients/typescript/src/bourse.ts';

/** A trade of the exchange or of a feed. */
export interface ReportedTrade extends Omit<Trade, 'aggressor' | 'sequence'> {
  readonly aggressor?: Aggressor;
  readonly sequence?: number | undefined;
}

/** The order book at another venue. */
export type VenueBook = Schema<'VenueBook'>;

/** The calls that the store of markets makes. */
export interface MarketSource {
  stream(listener: MarketStreamListener): Pick<MarketStream, 'follow' | 'unfollow' | 'logIn' | 'stop'>;
  /** The newest trades of the exchange. */
  trades(symbol: string, limit: number): Promise<readonly Trade[]>;
  /** The newest trades of an instrument that is only analysed. */
  ticks(symbol: string): Promise<readonly ReportedTrade[]>;
  venueBook(symbol: string): Promise<VenueBook | undefined>;
  /** Makes the core hash its book. The hash arrives in the stream. */
  requestHash(symbol: string): Promise<unknown>;
}

const TIMEOUT = 5_000;
const VENUE_DEPTH = 20;

/** `hashClient` returns the client that requests hashes. */
export function sourceOf(server: Bourse, hashClient: () => Bourse): MarketSource {
  const inTime = (): CallOptions => ({ signal: AbortSignal.timeout(TIMEOUT) });
  const get = <Path extends string>(path: Path) => server.call('GET', path, undefined, inTime());
  return {
    stream: (listener) => server.marketStream(listener),
    trades: async (symbol, limit) => (await get(pathOf('v1/marketdata/trades', { symbol, limit }))).trades,
    ticks: async (symbol) => numbered(await get(`v1/analysis/states/${encodeURIComponent(symbol)}`)),
    venueBook: async (symbol) => {
      const path = pathOf(`v1/analysis/books/${encodeURIComponent(symbol)}`, { depth: VENUE_DEPTH });
      return (await get(path)).books[0];
    },
    requestHash: (symbol) =>
      hashClient().call('POST', `v1/instruments/${encodeURIComponent(symbol)}/bookHash`, undefined, inTime()),
  };
}

/** The analysis has no ids of trades. The time and the place among the trades of that time serve as one. */
function numbered({ ticks = [] }: Schema<'State'>): readonly ReportedTrade[] {
  const oldestFirst = [...ticks].reverse();
  return oldestFirst.map((tick, index) => {
    const place = index - oldestFirst.findIndex(({ time }) => time === tick.time);
    return { ...tick, id: `${tick.time}-${place}` };
  });
}
