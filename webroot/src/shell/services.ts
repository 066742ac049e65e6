import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { applied, followActions } from '../actions/applied.ts';
import { presentSymbol } from '../actions/terms.ts';
import { openFeed } from '../connection/bridge.ts';
import type { Phase } from '../connection/health.ts';
import { closeOn, poll } from '../kit/schedule.ts';
import { Value, type Readable } from '../kit/value.ts';
import { fetchConfiguration, server, type Configuration } from '../rest.ts';
import type { Panel, PanelStatus } from '../workspace/panel.ts';

export type Company = Schema<'Companies'>['companies'][number];

const RETRY_AFTER = 1_000;
const STATUSES: Partial<Record<Phase, PanelStatus>> = {
  stale: 'stale',
  lost: 'disconnected',
  recovered: 'reconnected',
};

const offered = new Value<Configuration>({ trading: false, orderBooks: false, demo: false });
const named = new Value<ReadonlyMap<string, Company>>(new Map());

/** The page's one connection to the analysis. */
export const feed = openFeed();
/** What the server offers. It is known before the first panel is mounted. */
export const configuration: Readable<Configuration> = offered;
/** Names and sectors by symbol. An instrument may have none. */
export const companies: Readable<ReadonlyMap<string, Company>> = named;

/** Resolves when the configuration is known and the market is set up. */
export async function loadServices(): Promise<void> {
  const loadCompanies = (): Promise<Schema<'Companies'>> => retried(() => server.call('GET', 'v1/analysis/companies'));
  let loaded = loadCompanies();
  offered.set(await retried(fetchConfiguration));
  if (offered.value.starting !== undefined) {
    offered.set(await (await import('./starting.ts')).showStart(offered.value, feed));
    loaded = loadCompanies();
  }
  void loaded.then((answer) =>
    applied.watch((actions) => {
      const renamed = answer.companies.map((each) => ({ ...each, symbol: presentSymbol(actions, each.symbol) }));
      named.set(new Map(renamed.map((company) => [company.symbol, company])));
    }),
  );
  if (offered.value.trading) {
    followActions();
  }
}

/** Shows problems of the feed in a panel, until the signal aborts. */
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
