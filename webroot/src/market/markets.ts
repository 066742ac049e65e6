import { systemClock } from '../../../clients/typescript/src/bourse.ts';
import { applied } from '../actions/applied.ts';
import { Value } from '../kit/value.ts';
import { offered } from '../offered.ts';
import { server } from '../rest.ts';
import { sourceOf } from './market-source.ts';
import { MarketStore } from './market-store.ts';

/** The client that requests hashes of books. A trader's may request more than a visitor's. */
export const hashClient = new Value(server);

/** The page's one store of books, trades and last prices. */
export const markets = new MarketStore(
  sourceOf(server, () => hashClient.value),
  systemClock,
  () => offered.value.orderBooks,
);
applied.watch((actions) => markets.setActions(actions));
