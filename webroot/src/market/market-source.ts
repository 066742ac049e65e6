import {
  pathOf,
  type Aggressor,
  type Bourse,
  type MarketStream,
  type MarketStreamListener,
  type Trade,
} from '../../../clients/typescript/src/bourse.ts';

/** A trade of the exchange or of a feed. */
export interface ReportedTrade extends Omit<Trade, 'aggressor'> {
  readonly aggressor?: Aggressor;
}

/** The order book at another venue. */
export interface VenueBook {
  readonly venue: string;
  readonly time?: number;
  readonly bids: readonly { readonly price: string; readonly quantity: string }[];
  readonly asks: VenueBook['bids'];
}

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

interface AnalysedTrades {
  /** Newest first. */
  readonly ticks: readonly Omit<ReportedTrade, 'id'>[];
}

const TIMEOUT = 5_000;
const VENUE_DEPTH = 20;

/** `hashClient` returns the client that requests hashes. */
export function sourceOf(server: Bourse, hashClient: () => Bourse): MarketSource {
  const call = <T>(path: string, method = 'GET', client = server): Promise<T> =>
    client.call<T>(method, path, undefined, { signal: AbortSignal.timeout(TIMEOUT) });
  return {
    stream: (listener) => server.marketStream(listener),
    trades: async (symbol, limit) =>
      (await call<{ trades: Trade[] }>(pathOf('v1/marketdata/trades', { symbol, limit }))).trades,
    ticks: async (symbol) => numbered(await call<AnalysedTrades>(`v1/analysis/states/${encodeURIComponent(symbol)}`)),
    venueBook: async (symbol) => {
      const path = pathOf(`v1/analysis/books/${encodeURIComponent(symbol)}`, { depth: VENUE_DEPTH });
      return (await call<{ books: VenueBook[] }>(path)).books[0];
    },
    requestHash: (symbol) => call(`v1/instruments/${encodeURIComponent(symbol)}/bookHash`, 'POST', hashClient()),
  };
}

/** The analysis has no ids of trades. The time and the place among the trades of that time serve as one. */
function numbered({ ticks }: AnalysedTrades): readonly ReportedTrade[] {
  const oldestFirst = [...ticks].reverse();
  return oldestFirst.map((tick, index) => {
    const place = index - oldestFirst.findIndex(({ time }) => time === tick.time);
    return { ...tick, id: `${tick.time}-${place}` };
  });
}
