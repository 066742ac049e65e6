import { applied, followActions } from '../actions/applied.ts';
import { presentSymbol } from '../actions/terms.ts';
import { named, type Company } from '../companies.ts';
import { createFeed } from '../connection/bridge.ts';
import type { Phase } from '../connection/health.ts';
import { formatClosingDate, formatRecent } from '../format/time.ts';
import { DAILY } from '../frame/period.ts';
import type { Summary } from '../frame/wire.ts';
import { closeOn, poll } from '../kit/schedule.ts';
import { during, Value, type Readable } from '../kit/value.ts';
import { offered } from '../offered.ts';
import { fetchConfiguration, reader, server, type Configuration } from '../rest.ts';
import type { Panel, PanelStatus } from '../workspace/panel.ts';

const RETRY_AFTER = 1_000;
const STATUSES: Partial<Record<Phase, PanelStatus>> = {
  lost: 'disconnected',
  recovered: 'reconnected',
};

/** The value of `companies` until the first list has arrived. */
export const NOT_LOADED = named.value;

const summarised = new Value<Summary | undefined>(undefined);
const period = new Value(0);

/** The page's one connection to the analysis. */
export const feed = createFeed(async () => reader.value?.session.token());
/** What the server offers. It is known before the first panel is mounted. */
export const configuration: Readable<Configuration> = offered;
/** Names, sectors and currencies by symbol. An instrument may have none. */
export const companies: Readable<ReadonlyMap<string, Company>> = named;

/** The market summary, updated once a second. */
export const summary: Readable<Summary | undefined> = summarised;

/** The length of the feed's bars in minutes, or 0 for ticks. */
export const barMinutes: Readable<number> = period;

export function isDaily(): boolean {
  return period.value === DAILY;
}

/** The time of a price or a signal. On daily bars, that is only a trading date. */
export function formatFeedTime(time: number, intraday = (at: number) => formatRecent(at, feed.time)): string {
  return isDaily() ? formatClosingDate(time, summarised.value?.dayStart ?? 0) : intraday(time);
}

/** The ISO 4217 code that selects instruments without a currency. */
const NO_CURRENCY = 'XXX';

/** The currencies of a mixed market, the most common first. Empty if all turnovers are comparable. */
export function currencies(): readonly string[] {
  const counts = new Map<string, number>();
  named.value.forEach(({ currency }) => counts.set(currency, (counts.get(currency) ?? 0) + 1));
  return counts.size < 2 ? [] : [...counts].sort((a, b) => b[1] - a[1]).map(([code]) => code || NO_CURRENCY);
}

/** Resolves when the configuration is known, the market is set up, and `admit` has let the user in. */
export async function loadServices(admit: () => Promise<void>): Promise<void> {
  followSummary();
  offered.set(await retried(fetchConfiguration));
  reader.watch(() => feed.link.reconnect());
  const isPrivate = offered.value.access === 'private';
  if (!isPrivate) {
    feed.link.start();
  }
  if (offered.value.starting !== undefined) {
    offered.set(await (await import('./starting.ts')).showStart(offered.value, feed));
  }
  await admit();
  if (isPrivate) {
    feed.link.start();
  }
  if (offered.value.trading) {
    followActions();
  }
}

function followSummary(): void {
  const hash = new Value<number | undefined>(undefined);
  feed.summary((next) => {
    summarised.set(next);
    period.set(next.barMinutes ?? 0);
    hash.set(next.companiesHash);
  });
  during(hash, async (known, until) => {
    const response = known !== undefined && (await retried(() => server.call('GET', 'v1/analysis/companies')));
    if (response && !until.aborted) {
      applied.watch((actions) => {
        const renamed = response.companies.map((each) => ({ ...each, symbol: presentSymbol(actions, each.symbol) }));
        named.set(new Map(renamed.map((company) => [company.symbol, company])));
      }, until);
    }
  });
}

/** Shows connection problems in a panel, until the signal aborts. Only the status line reports a delayed feed. */
export function showFeedStatus(panel: Panel, until: AbortSignal): void {
  closeOn(
    until,
    feed.status(({ phase, conflated }) => panel.connection(STATUSES[phase] ?? (conflated ? 'conflated' : 'ready'))),
  );
}

function retried<T>(load: () => Promise<T>): Promise<T> {
  const loaded = new AbortController();
  return new Promise<T>((resolve) => poll(RETRY_AFTER, () => load().then(resolve), loaded.signal)).finally(() =>
    loaded.abort(),
  );
}
