import { poll } from '../kit/schedule.ts';
import { Value, type Readable } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { fetchNews, type NewsItem } from '../rest.ts';

const PAUSE = 3_000;
/** The number of items to load at first, and then after each pause. */
const [EARLIER, NEWEST] = [300, 20];
/** Older news does not explain the move of the day. */
const MAX_AGE = 24 * 3_600_000;

const newest = new Value<ReadonlyMap<string, NewsItem>>(new Map());
let loadedAt = -Infinity;

/** Follows the newest headline of each instrument. All scanners share one request. */
export function followHeadlines(until: AbortSignal): Readable<ReadonlyMap<string, NewsItem>> {
  const load = async (): Promise<void> => {
    const passed = performance.now() - loadedAt;
    if (passed >= PAUSE) {
      loadedAt = performance.now();
      const items = await fetchNews(undefined, passed > 3 * PAUSE ? EARLIER : NEWEST, until).catch(() => undefined);
      loadedAt = items === undefined ? -Infinity : loadedAt;
      const added = (items ?? []).flatMap((item) => item.symbols.map((symbol) => [symbol, item] as const));
      const recent = [...newest.value, ...added].filter(([, { time }]) => marketTime() - time < MAX_AGE);
      newest.set(new Map(recent.sort(([, a], [, b]) => a.time - b.time)));
    }
  };
  poll(PAUSE, load, until);
  return newest;
}
