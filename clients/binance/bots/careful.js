// Ways to ask, place and cancel that survive every fault. A bot with a mistake departs from them in one place.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { errors, exchange, SYMBOL } from './venue.js';

export const pause = () => sleep(100);
export const isOpen = (order) => order.status === 'open';

/** Timeouts, rate limits, maintenance, a wrong clock and halts are temporary. Any other error is the bot's fault. */
const passes = (error) => error instanceof errors.OperationFailed || /Market is closed/.test(error.message);

/** Repeats a call until it works. This is safe only if it does no harm when it is executed twice. */
export async function retry(call) {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!passes(error)) throw error;
      await pause();
    }
  }
}

export function ignoreNotFound(error) {
  if (!(error instanceof errors.OrderNotFound)) throw error;
}

/** What is left of a buy at the market, whose fee is paid in the coin. */
export const afterFee = (bought) => bought * (1 - exchange.market(SYMBOL).taker);

export const lastPrice = async () => (await retry(() => exchange.fetchTrades(SYMBOL, undefined, 1)))[0].price;
export const refresh = (order) => retry(() => exchange.fetchOrder(order.id, SYMBOL));

/** Pending while a stream of reports is broken. An order waits for it, or its reports would be lost. */
let subscribed;

/** Places an order exactly once: it has an id of ours, by which we look for it before each further attempt. */
export function place(side, amount, price, clientOrderId = randomUUID()) {
  let attempts = 0;
  const ask = () => exchange.fetchOrder(undefined, SYMBOL, { clientOrderId }).catch(ignoreNotFound);
  // The venue takes the id of a filled order again, so the id alone protects nothing. "Not found" can be stale.
  const find = async () => (await ask()) ?? pause().then(ask);
  const send = () => exchange.createOrder(SYMBOL, price ? 'limit' : 'market', side, amount, price, { clientOrderId });
  return retry(async () => {
    await subscribed;
    try {
      return (attempts++ > 0 && (await find())) || (await send());
    } catch (error) {
      // A duplicate means that the order is open after all, so we look for it again.
      throw /Duplicate order/.test(error.message) ? new errors.OperationFailed(error.message) : error;
    }
  });
}

/** Asks until an order has ended. That state is final, so it cannot be stale. */
export async function ended(order) {
  while (isOpen((order = await refresh(order)))) await pause();
  return order;
}

/** Cancels an order and returns its final state, which says how much has traded after all. */
export async function cancel(order) {
  return (await retry(() => exchange.cancelOrder(order.id, SYMBOL).catch(ignoreNotFound))) ?? ended(order);
}

/** Passes on each execution report as it comes, and connects again when the stream breaks. */
export async function onReport(listener) {
  // If ccxt cannot connect, it also rejects a promise that nobody waits for, which would end Node.js.
  process.on('unhandledRejection', (error) => {
    if (!passes(error)) throw error;
  });
  const handle = exchange.handleOrderUpdate;
  exchange.handleOrderUpdate = (client, report) => {
    handle.call(exchange, client, report);
    queueMicrotask(() => listener(exchange.parseWsOrder(report), Number(report.l)));
  };
  const subscribe = () => retry(() => exchange.authenticate());
  await subscribe();
  (async () => {
    for (;;) await exchange.watchOrders(SYMBOL).catch(() => (subscribed = pause().then(subscribe)));
  })();
}

await retry(() => exchange.loadMarkets(true));
