/* The alerts of somebody who is not signed in. The browser keeps them, and the page checks them as a gateway does. */
import { Problem, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { applied, loadActions, pricingTime } from '../actions/applied.ts';
import { inPresentTerms, priceAfter } from '../actions/terms.ts';
import { stored } from '../kit/storage.ts';
import { server } from '../rest.ts';
import { directionTo, type AlertCalls, type AnyAlert, type Firing } from './alert.ts';

/** Release 0.2.0 has saved no type, and has left an alert that had fired in the list, with its time. */
export type KeptAlert = Omit<AnyAlert, 'type'> & { readonly pricedAt?: number; readonly firedAt?: number };
type Result = Schema<'ConditionResult'>;
type Progress = Pick<Schema<'MarketCondition'>, 'startTime' | 'searchTime' | 'splitTime'>;

/** One call checks this many. */
const MAX_ALERTS = 100;
const MAX_FIRINGS = 100;
/** Microseconds after each firing during which a repeating alert ignores signals. */
const QUIET = 60_000_000;
const TIMEOUT = 4_000;

export const keptAlerts = stored<readonly KeptAlert[]>('alerts', []);
const firings = stored<readonly Firing[]>('firings', []);
/** How far this window has searched. An alert waits from the moment at which the window first sees its terms. */
const progress = new Map<string, Progress>();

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
      throw new Problem(503, 'unavailable', 'Alerts need the analysis, which does not answer');
    } else if (now.status === 'unknown' || (terms.price !== undefined && now.price === undefined)) {
      throw new Problem(400, 'invalid-field', now.detail ?? `${terms.symbol} has no price yet`);
    } else if (others.length >= MAX_ALERTS) {
      throw new Problem(409, 'too-many-alerts', `You have ${MAX_ALERTS} alerts. Remove one first`);
    }
    const { price } = terms;
    const usual = price && { direction: directionTo(price, now.price ?? price) };
    const alert = { ...usual, ...terms, id, pricedAt: Math.max(pricingTime(), (now.splitTime ?? 0) / 1_000) };
    const index = keptAlerts.value.findIndex((each) => each.id === id);
    keptAlerts.set(index < 0 ? [alert, ...others] : keptAlerts.value.with(index, alert));
    progress.set(keyOf(alert), { startTime: now.nextTime ?? 0 });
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
  return { ...alert, type: alert.price === undefined ? 'signal' : 'price' };
}

/** An alert without its id and its state. */
export function termsOf(alert: KeptAlert): Schema<'NewAlert'> {
  const { id: _, missing: __, ...terms } = documentOf(alert);
  return terms;
}

/** Follows the splits and new symbols that the exchange has made. */
export async function convertedAlerts(alerts: readonly KeptAlert[]): Promise<readonly KeptAlert[]> {
  await loadActions();
  return inPresentTerms(applied.value, alerts, (old, convert) =>
    old.price === undefined ? old : { ...old, price: convert(old.price) },
  );
}

async function checkAll(): Promise<void> {
  const alerts = keptAlerts.read().slice(0, MAX_ALERTS);
  const keys = alerts.map(keyOf);
  [...progress.keys()].filter((key) => !keys.includes(key)).forEach((key) => progress.delete(key));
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
    replace(alert, { ...rest, symbol, ...(missing && { missing }) });
  } else if (status === 'met') {
    progress.set(key, { startTime: time + QUIET });
    fire(alert, time, result);
  } else if (status === 'waiting') {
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

/** Of several windows, only the first finds the alert still waiting. */
function fire(alert: KeptAlert, time: number, { price = alert.price, signal }: Partial<Result>, seen = false): void {
  const earlier = firings.read();
  const isTold = earlier.some((each) => each.alert.id === alert.id && Math.abs(each.time - time) < QUIET);
  if (replace(alert, alert.repeat ? alert : undefined) && !(alert.repeat && isTold)) {
    const firing: Firing = {
      id: `${alert.id}-${time}`,
      number: (earlier[0]?.number ?? 0) + 1,
      alert: documentOf(alert),
      time,
      ...(price && { price }),
      ...(signal && { signal }),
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

function keyOf({ id, price, direction, engine, class: name, pricedAt }: KeptAlert): string {
  return JSON.stringify([id, price, direction, engine, name, pricedAt]);
}

function conditionOf(alert: KeptAlert): Schema<'MarketCondition'> {
  const { repeat: _, ...terms } = termsOf(alert);
  const searched = progress.get(keyOf(alert));
  return searched === undefined ? present(terms) : { ...terms, ...searched };
}

function present({ symbol, engine, class: name }: Omit<Schema<'NewAlert'>, 'type'>): Schema<'MarketCondition'> {
  return { symbol, type: 'present', ...(engine && { engine }), ...(name && { class: name }) };
}

async function check(conditions: Schema<'MarketCondition'>[]): Promise<readonly Result[]> {
  const options = { signal: AbortSignal.timeout(TIMEOUT) };
  return (await server.call('POST', 'v1/analysis/checks', { conditions }, options)).results;
}
