import { systemClock } from '../../../clients/typescript/src/bourse.ts';
import { server } from '../rest.ts';
import { sourceOf } from './market-source.ts';
import { MarketStore } from './market-store.ts';

/** The page's one store of books, trades and last prices. */
export const markets = new MarketStore(sourceOf(server), systemClock);
