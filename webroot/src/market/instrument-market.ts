import type { Aggressor, BookMessage } from '../../../clients/typescript/src/bourse.ts';
import type { TickSizes } from '../format/tick-sizes.ts';

/** A price level in scaled integers. */
export type Level = readonly [price: number, size: number, orders: number];

/** Number of decimals of prices and sizes. */
export interface Scale {
  readonly price: number;
  readonly size: number;
}

/** A trade in scaled integers. The time is in milliseconds since 1970 UTC. */
export interface Print {
  readonly id: string;
  readonly time: number;
  readonly price: number;
  readonly size: number;
  /** Undefined if the source does not report it. */
  readonly aggressor: Aggressor | undefined;
  /** Only the exchange reports it. */
  readonly sequence?: number | undefined;
}

export type MarketState = 'loading' | 'live' | 'stale' | 'disconnected' | 'reconnected' | 'conflated';

/** The comparison of the book on the page with the book of the exchange's core. */
export interface BookCheck {
  readonly result: 'pending' | 'equal' | 'mismatch';
  /** Sequence of the book at the last comparison. */
  readonly sequence: number;
  readonly hash: string;
  readonly mismatches: number;
}

/** All that the page knows about the trading of one instrument. A change replaces the arrays. */
export interface InstrumentMarket {
  readonly symbol: string;
  readonly state: MarketState;
  /** False if the instrument is only analysed. */
  readonly isListed: boolean;
  /** The other venue that the book is from. */
  readonly venue: string | undefined;
  /** The trading phase, such as `continuous` or `halted`. Empty if it is unknown. */
  readonly phase: string;
  /** `circuit-breaker` while that holds the instrument halted. */
  readonly haltReason?: string | undefined;
  readonly auction: BookMessage['auction'];
  readonly scale: Scale;
  /** The step of prices where the market is now, scaled. */
  readonly tick: number;
  /** The allowed prices, once a book of the exchange has arrived. */
  readonly tickSizes?: TickSizes | undefined;
  /** Levels of each side that the user may see. */
  readonly depth: number;
  /** Time of the book in milliseconds. */
  readonly time: number;
  /** The best level is the first. */
  readonly bids: readonly Level[];
  readonly asks: readonly Level[];
  /** The newest trade is the first. */
  readonly trades: readonly Print[];
  /** Price of the newest trade, scaled, and converted by the splits since. */
  readonly last: number | undefined;
  /** Time of the newest split in milliseconds, or 0. */
  readonly splitTime: number;
  /** Counts the trades that were cancelled or corrected. */
  readonly amendments: number;
  readonly check: BookCheck;
}

/** `fresh` has the trades that are new since the last call, oldest first. */
export type MarketListener = (market: InstrumentMarket, fresh: readonly Print[]) => void;
