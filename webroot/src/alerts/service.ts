/* The page's copy of the alerts. Those of a user wait on the server, and those of a visitor in the browser. */
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { poll } from '../kit/schedule.ts';
import { toast } from '../kit/toast.ts';
import { during, Value, type Readable } from '../kit/value.ts';
import { onPrices, type Alert, type AlertCalls, type AlertList } from './alert.ts';

const PAUSE = 1_000;
/** While no alert is waiting, the page polls only once in this many turns. */
const IDLE_TURNS = 3;

const { bourse, session } = trading;
const list = new Value<AlertList | undefined>(undefined);
const waiting = new Value<readonly Alert[]>([]);
/** Counts the changes that make a pending answer outdated. */
let changes = 0;

/** Alerts, firings and webhook. Undefined until they are loaded. */
export const alertList: Readable<AlertList | undefined> = list;
/** The alerts that wait for a price, newest first. */
export const alerts: Readable<readonly Alert[]> = waiting;

/** Returns where the alerts are kept: on the server for a signed-in user, and in the browser for a visitor. */
export async function keeper(): Promise<{ readonly alerts: AlertCalls }> {
  return session.state === 'in' ? bourse : { alerts: (await import('./in-browser.ts')).inBrowser };
}

/** Makes a change. When it resolves, the page has the list after it. */
export async function changeAlerts<T>(call: Promise<T>): Promise<T> {
  changes++;
  try {
    return await call;
  } finally {
    changes++;
    await load().catch(() => {});
  }
}

/** Moves an alert to another price. */
export function saveAlert(alert: Alert): void {
  const { id, symbol, price, direction } = alert;
  waiting.set(waiting.value.map((each) => (each.id === id ? alert : each)));
  changeAlerts(keeper().then(({ alerts }) => alerts.set(id, { symbol, type: 'price', price, direction }))).catch(
    refused,
  );
}

export function removeAlert({ id }: Pick<Alert, 'id'>): void {
  waiting.set(waiting.value.filter((each) => each.id !== id));
  changeAlerts(keeper().then(({ alerts }) => alerts.delete(id))).catch(refused);
}

/** Follows the alerts of the user or the visitor, whichever panels are open. */
export function watchAlerts(): void {
  const user = new Value<string | undefined>(undefined);
  session.watch(() => user.set({ in: session.user, out: '', enrolling: '', restoring: undefined }[session.state]));
  list.watch(showWaiting);
  during(user, (name, until) => {
    changes++;
    list.set(undefined);
    if (name !== undefined) {
      let turn = 0;
      const isDue = (): boolean =>
        (list.value?.alerts?.length ?? 1) > 0 || (!document.hidden && ++turn % IDLE_TURNS === 0);
      // Failures are not reported here, because the status line shows that the server is down.
      poll(
        PAUSE,
        () => (isDue() ? load(list.value?.version) : undefined),
        until,
        () => {},
      );
      void import('./announcer.ts').then(async ({ announce }) => announce(list, (await keeper()).alerts, until));
    }
    if (name) {
      void import('./earlier.ts').then(({ importEarlierAlerts }) => importEarlierAlerts(until));
    }
  });
}

async function load(version?: string): Promise<void> {
  const asked = changes;
  const answer = await (await keeper()).alerts.list(version);
  if (asked === changes && answer.alerts !== undefined) {
    list.set(answer);
  }
}

function showWaiting(): void {
  waiting.set(list.value === undefined ? [] : onPrices(list.value));
}

function refused(error: unknown): void {
  showWaiting();
  toast(`Could not update the alert. ${messageOf(error)}`, 'error');
}
