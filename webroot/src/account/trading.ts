import { Bourse, systemClock, type Instrument, type OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { applied, tookEffect } from '../actions/applied.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { hashClient, markets } from '../market/markets.ts';
import { decimalText } from '../market/scaled.ts';
import { server } from '../rest.ts';
import { AccountStore } from './account-store.ts';
import { parentOf } from './algorithms.ts';
import { askTrader } from './confirmation.ts';
import { FillMessages } from './fill-messages.ts';
import { OrderEntry, type OrderQuestion } from './order-entry.ts';
import { ALGORITHMS, describeAdjustment, describeAlgorithm, describeAmendment, describeEnd } from './order-text.ts';
import { remember, type Facts } from './outdated.ts';
import { positionText } from './profit.ts';
import { mayEndStop, missingStop, protects } from './protection.ts';
import { SessionStore } from './session-store.ts';
import { poll } from '../kit/schedule.ts';

/** Seconds for which a call is repeated before the user sees an error. */
const TIMEOUT = 4;
const REFRESH_EVERY = 2_000;
/** Time for the fills of a stop and their message, before its position counts as unprotected. */
const STOP_SETTLES = 1_000;

const bourse: Bourse = new Bourse(undefined, {
  timeout: TIMEOUT,
  cookie: true,
  askCode: async (refusal) => (await import('./code-dialog.ts')).askCode(refusal),
  ended: () => session.ended(),
});
const session = new SessionStore(bourse.session, stored('user', ''), systemClock);
const account = new AccountStore(bourse, session, systemClock, stored('firm-account', 0), stored('seen-fills', {}));
const orders = new OrderEntry(bourse, account, { ask, notify: toast, marketPrice, marketFacts });

/** The page's one client, session, account and order entry. */
export const trading = { bourse, session, account, orders };

/** A member of a firm sees in each confirmation whose account it concerns. */
function ask(question: OrderQuestion): Promise<boolean> {
  const name = account.details?.name;
  return askTrader(name === undefined ? question : { ...question, title: `${question.title} for ${name}` });
}

/** The last price of an instrument that a panel shows, or in which the account has orders or a position. */
export function marketPrice(symbol: string): string | undefined {
  const market = markets.get(symbol);
  return market?.last === undefined
    ? account.position(symbol)?.markPrice
    : decimalText(market.last, market.scale.price);
}

export function marketFacts(symbol: string): Facts {
  const market = markets.get(symbol);
  return {
    'The trading phase': market?.phase || undefined,
    'The instrument': String(applied.value.filter((action) => action.symbol === symbol).length),
  };
}

/** For a form: returns a message once another window has signed in as someone else. */
export function rememberUser(): () => string | undefined {
  const user = session.user || undefined;
  return remember(() => ({ 'The user': user && (session.user || user) }));
}

/** A listed instrument. Its market has the newest tick sizes, since an operator can change them. */
export function instrumentOf(symbol: string): Instrument | undefined {
  const instrument = account.instrument(symbol);
  return instrument && { ...instrument, ...markets.get(symbol)?.tickSizes };
}

session.watch(() => markets.setUser(session.state === 'in' ? () => bourse.session.token() : undefined));
// Only traders request hashes while signed in, because an operator's requests would fill the audit log.
session.watch(() => hashClient.set(session.role === 'trader' ? bourse : server));
poll(REFRESH_EVERY, () => (document.hidden ? undefined : account.refresh()), new AbortController().signal);
// Orders, fills and instruments have the old symbol, and no event changes it.
tookEffect.on(({ type }) => type === 'symbol-change' && account.reload());

const fills = new FillMessages(
  {
    load: () => account.refresh().then(() => (account.isStale ? undefined : account.portfolio)),
    algorithm: (id) => {
      const order = account.algorithms.get(id);
      return order && ALGORITHMS[order.algorithm];
    },
    notify: toast,
  },
  systemClock,
);
account.watch(() => fills.see(account.portfolio));
account.missed.on(({ fills: missed, hasMore }) => fills.tellMissed(missed, hasMore, account.portfolio));
account.events.on(({ event, order }) => {
  if (order !== undefined && mayEndStop(event, order)) {
    systemClock.after(STOP_SETTLES, () => {
      // A stop that has filled has done its work, even if it was only for a part of the position.
      const now = account.orders.get(order.id);
      if (event.event === 'cancelled' || (now !== undefined && !protects(now))) {
        void warnIfUnprotected(order);
      }
    });
  }
  // Do not announce the end of an algorithm's slice, because slices end all the time.
  const waited = order && parentOf(order) === undefined ? order : undefined;
  const message = describeAmendment(event) ?? describeAdjustment(event, order) ?? describeEnd(event, waited);
  if (!fills.take(event, order) && message !== undefined) {
    toast(message, 'warning');
  }
});
account.algorithms.stopped.on((order) =>
  toast(describeAlgorithm(order), order.status === 'filled' ? 'success' : 'warning'),
);

async function warnIfUnprotected({ symbol, side }: OpenOrder): Promise<void> {
  await account.refresh();
  const [position, missing] = [account.position(symbol), missingStop(account, symbol)];
  if (position && missing && position.quantity.startsWith('-') === (side === 'buy')) {
    toast(`${positionText(position)} ${symbol} is no longer protected. ${missing}.`, 'error', `no stop ${symbol}`);
  }
}
