/* The alerts of somebody who is not signed in. The browser keeps them, and the page checks them as a gateway does. */
import { Problem, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { applied, loadActions, pricingTime } from '../actions/applied.ts';
import { inPresentTerms, presentSymbol, priceAfter } from '../actions/terms.ts';
import { stored } from '../kit/storage.ts';
import { marketTime } from '../market-time.ts';
import { server } from '../rest.ts';
import { directionTo, type AlertCalls, type AnyAlert, type Firing } from './alert.ts';

/** Release 0.2.0 has saved no type, and has left an alert that had fired in the list, with its time. */
export type KeptAlert = Omit<AnyAlert, 'type'> & { readonly pricedAt?: number; readonly firedAt?: number };
type Result = Schema<'ConditionResult'>;
type Progress = Pick<Schema<'MarketCondition'>, 'startTime' | 'searchTime' | 'splitTime'>;

/** One call checks this many. */
const MAX_ALERTS = 100;
const MAX_SCANS = 10;
const MAX_FIRINGS = 100;
/** Microseconds after each firing during which a repeating alert ignores signals. */
const QUIET = 60_000_000;
const TIMEOUT = 4_000;

export const keptAlerts = stored<readonly KeptAlert[]>('alerts', []);
const firings = stored<readonly Firing[]>('firings', []);
/** How far this window has searched. An alert waits from the moment at which the window first sees its terms. */
const progress = new Map<string, Progress>();
/** The symbols that this window knows to be in each scan, and the time from which its alert may fire. */
const scanned = new Map<string, { readonly inside: readonly string[]; readonly startTime: number }>();

export const inBrowser: AlertCalls = {
  async list(known) {
    // Ignore failures: the status line shows that the server is down, and the next check resumes where this one
    // stopped.
    await (known === undefined ? undefined : checkAll().catch(() => {}));
    keptAlerts.read().forEach((alert) => alert.firedAt !== undefined && fire(alert, alert.firedAt * 1_000, {}, true));
    const list = { alerts: keptAlerts.value.map(documentOf), firings: [...firings.read()] };
    const version = JSON.stringify(list);
    return version === known ? { version } : { ...list, version };
  },

  async set(id, { type: _, ...terms }) {
    const [now] = await check([present(terms)]);
    const others = keptAlerts.read().filter((each) => each.id !== id);
    if (now === undefined || now.status === 'unavailable') {
      throw new Problem(
        503,
        'unavailable',
        now?.detail ?? 'Alerts are unavailable because the signal service is not responding',
      );
    } else if (now.status === 'unknown' || (terms.price !== undefined && now.price === undefined)) {
      throw new Problem(400, 'invalid-field', now.detail ?? `${terms.symbol} has no price yet`);
    } else if (others.length >= MAX_ALERTS) {
      throw new Problem(409, 'too-many-alerts', `You have reached the limit of ${MAX_ALERTS} alerts. Remove one first`);
    } else if (terms.scan !== undefined && others.filter(({ scan }) => scan).length >= MAX_SCANS) {
      throw new Problem(
        409,
        'too-many-alerts',
        `You have reached the limit of ${MAX_SCANS} scan alerts. Remove one first`,
      );
    }
    const { price } = terms;
    const usual = price && { direction: directionTo(price, now.price ?? price) };
    const alert = { ...usual, ...terms, id, pricedAt: Math.max(pricingTime(), (now.splitTime ?? 0) / 1_000) };
    const index = keptAlerts.value.findIndex((each) => each.id === id);
    keptAlerts.set(index < 0 ? [alert, ...others] : keptAlerts.value.with(index, alert));
    progress.set(keyOf(alert), { startTime: now.nextTime ?? 0 });
    takeScan(alert, now);
    return documentOf(alert);
  },

  async delete(id) {
    keptAlerts.set(keptAlerts.read().filter((each) => each.id !== id));
  },

  async markSeen(number) {
    firings.set(firings.read().map((each) => (each.number <= number ? { ...each, seen: true } : each)));
  },
};

export function documentOf({ pricedAt: _, firedAt: __, ...alert }: KeptAlert): AnyAlert {
  return { ...alert, type: alert.scan !== undefined ? 'scan' : alert.price === undefined ? 'signal' : 'price' };
}

/** An alert without its id and its state. */
export function termsOf(alert: KeptAlert): Schema<'NewAlert'> {
  const { id: _, missing: __, ...terms } = documentOf(alert);
  return terms;
}

/** Follows the splits and new symbols that the exchange has made. */
export async function convertedAlerts(alerts: readonly KeptAlert[]): Promise<readonly KeptAlert[]> {
  await loadActions();
  const hasSymbol = (alert: KeptAlert): alert is KeptAlert & { symbol: string } => alert.symbol !== undefined;
  return alerts.flatMap((alert) =>
    hasSymbol(alert)
      ? inPresentTerms(applied.value, [alert], (old, convert) =>
          old.price === undefined ? old : { ...old, price: convert(old.price) },
        )
      : alert,
  );
}

async function checkAll(): Promise<void> {
  const alerts = keptAlerts.read().slice(0, MAX_ALERTS);
  const keys = alerts.map(keyOf);
  for (const known of [progress, scanned]) {
    [...known.keys()].filter((key) => !keys.includes(key)).forEach((key) => known.delete(key));
  }
  if (alerts.length === 0) {
    return;
  }
  const results = await check(alerts.map(conditionOf));
  const isNew = alerts.some((alert) => alert.missing === undefined && !progress.has(keyOf(alert)));
  const converted = isNew || results.some(({ status }) => status === 'split') ? await convertedAlerts(alerts) : alerts;
  results.forEach((result, index) => {
    const [alert, now] = [alerts[index], converted[index]] as [KeptAlert, KeptAlert];
    if (now === alert) {
      take(alert, result);
    } else {
      replace(alert, now);
    }
  });
}

function take(alert: KeptAlert, result: Result): void {
  const { status, symbol = alert.symbol, missing, splitTime = 0, time = 0 } = result;
  const key = keyOf(alert);
  const before = progress.get(key);
  const { missing: _, ...rest } = alert;
  if (status === 'unavailable') {
    return;
  } else if (symbol !== alert.symbol || missing !== alert.missing) {
    replace(alert, { ...rest, ...(symbol && { symbol }), ...(missing && { missing }) });
  } else if (status === 'met') {
    progress.set(key, { startTime: time + QUIET });
    fire(alert, time, result);
  } else if (status === 'waiting') {
    takeScan(alert, result);
    progress.set(key, before ? { ...before, searchTime: result.searchTime ?? 0 } : { startTime: result.nextTime ?? 0 });
  } else if (status === 'split') {
    // Only the analysis knows the splits of a feed.
    const isIncluded = splitTime / 1_000 <= (alert.pricedAt ?? 0);
    const price = isIncluded
      ? alert.price
      : priceAfter(alert.price ?? '', result.oldShares ?? 1, result.newShares ?? 1);
    const next = isIncluded ? alert : { ...alert, price: price ?? '', pricedAt: splitTime / 1_000 };
    progress.set(keyOf(next), { ...before, splitTime });
    replace(alert, next);
  }
}

/** Fires for the symbols that are new in a scan, by the rules of a gateway. */
function takeScan(alert: KeptAlert, { symbols }: Result): void {
  const now = marketTime() * 1_000;
  const before = scanned.get(keyOf(alert));
  if (symbols === undefined || now < (before?.startTime ?? 0)) {
    return;
  }
  const known = before?.inside.map((symbol) => presentSymbol(applied.value, symbol)) ?? symbols;
  const entered = symbols.filter((symbol) => !known.includes(presentSymbol(applied.value, symbol)));
  if (before !== undefined && entered.length > 0) {
    scanned.set(keyOf(alert), { inside: symbols, startTime: now + QUIET });
    fire(alert, now, { symbols: entered });
  } else if (before === undefined || (symbols.length < known.length && now >= before.startTime + QUIET)) {
    scanned.set(keyOf(alert), { inside: symbols, startTime: now });
  }
}

/** Of several windows, only the first finds the alert still waiting. */
function fire(
  alert: KeptAlert,
  time: number,
  { price = alert.price, signal, symbols }: Partial<Result>,
  seen = false,
): void {
  const earlier = firings.read();
  const isTold = earlier.some((each) => each.alert.id === alert.id && Math.abs(each.time - time) < QUIET);
  const stays = alert.repeat === true || alert.scan !== undefined;
  if (replace(alert, stays ? alert : undefined) && !(stays && isTold)) {
    const firing: Firing = {
      id: `${alert.id}-${time}`,
      number: (earlier[0]?.number ?? 0) + 1,
      alert: documentOf(alert),
      time,
      ...(price && { price }),
      ...(signal && { signal }),
      ...(symbols && { symbols }),
      delivery: { status: 'none', attempts: 0 },
      seen,
    };
    firings.set([firing, ...earlier].slice(0, MAX_FIRINGS));
  }
}

/** Returns false if the alert was changed in between. */
function replace(alert: KeptAlert, next: KeptAlert | undefined): boolean {
  const all = keptAlerts.read();
  const index = all.findIndex((each) => keyOf(each) === keyOf(alert));
  if (index >= 0) {
    keptAlerts.set(next === undefined ? all.toSpliced(index, 1) : all.with(index, next));
  }
  return index >= 0;
}

function keyOf({ id, price, direction, engine, class: name, scan, pricedAt }: KeptAlert): string {
  return JSON.stringify([id, price, direction, engine, name, scan, pricedAt]);
}

function conditionOf(alert: KeptAlert): Schema<'MarketCondition'> {
  const { repeat: _, ...terms } = termsOf(alert);
  const searched = progress.get(keyOf(alert));
  return searched === undefined || terms.scan !== undefined ? present(terms) : { ...terms, ...searched };
}

function present({
  symbol = '',
  engine,
  class: name,
  scan,
}: Omit<Schema<'NewAlert'>, 'type'>): Schema<'MarketCondition'> {
  return scan === undefined
    ? { symbol, type: 'present', ...(engine && { engine }), ...(name && { class: name }) }
    : { type: 'scan', scan };
}

async function check(conditions: Schema<'MarketCondition'>[]): Promise<readonly Result[]> {
  const options = { signal: AbortSignal.timeout(TIMEOUT) };
  return (await server.call('POST', 'v1/analysis/checks', { conditions }, options)).results;
}
