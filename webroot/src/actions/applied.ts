import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { poll } from '../kit/schedule.ts';
import { Emitter, Value, type Readable } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { server } from '../rest.ts';
import { inPresentTerms, newestTime, presentSymbol, type Action, type Priced } from './terms.ts';

const PAUSE = 2_000;
const TIMEOUT = 3_000;

const known = new Value<readonly Action[]>([]);
let isFollowing = false;
let isLoaded = false;

/** The corporate actions that have taken effect, newest first. Each has the present symbol of its instrument. */
export const applied: Readable<readonly Action[]> = known;
/** An action takes effect while the page is open. */
export const tookEffect = new Emitter<Action>();

/** Keeps `applied` up to date. Only a server with an exchange has actions. */
export function followActions(): void {
  isFollowing = true;
  poll(PAUSE, () => (document.hidden && isLoaded ? undefined : loadActions()), new AbortController().signal);
}

/** Asks for new actions. If the server fails, the known ones stay. */
export async function loadActions(): Promise<void> {
  if (!isFollowing) {
    return;
  }
  const startTime = newestTime(known.value) * 1_000;
  const path = pathOf('v1/corporateActions', { status: 'applied', startTime, limit: 1_000 });
  const page = await server.call('GET', path, undefined, { signal: AbortSignal.timeout(TIMEOUT) }).catch(() => {});
  const fresh = (page?.actions ?? []).filter(({ id }) => !known.value.some((action) => action.id === id));
  if (fresh.length > 0) {
    known.set([...fresh, ...known.value.map((action) => ({ ...action, symbol: presentSymbol(fresh, action.symbol) }))]);
    fresh.forEach((action) => isLoaded && tookEffect.emit(action));
  }
  isLoaded ||= page !== undefined;
}

/** The time for a price that the user sets now. It is after all known splits, even if the browser's clock is late. */
export function pricingTime(): number {
  return Math.max(marketTime(), newestTime(known.value));
}

/** Gives the items of a list their present symbols and prices, now and after each change. */
export function keepConverted<T extends Priced>(
  list: Value<readonly T[]>,
  withPrices: (item: T, convert: (price: string) => string) => T,
): void {
  const convert = (): void => {
    const converted = inPresentTerms(known.value, list.value, withPrices);
    if (converted !== list.value) {
      list.set(converted);
    }
  };
  [known, list].forEach((source) => source.watch(convert));
}
