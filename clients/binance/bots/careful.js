// Ways to ask, place and cancel that survive every fault. A bot with a mistake departs from them in one place.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { errors, exchange, SYMBOL } from './venue.js';

// In milliseconds: how long a request is valid, how far queries may lag behind, and how long a refusal may last.
const WINDOW = 2000;
const LAG = 3000;
const PATIENCE = 10_000;
exchange.options.recvWindow = WINDOW;

export const pause = () => sleep(100);
export const isOpen = (order) => order.status === 'open';

/** Timeouts, rate limits, maintenance and a wrong clock are temporary. */
const passes = (error) => error instanceof errors.OperationFailed;
const isClosed = (error) => /Market is closed/.test(error.message);
/** A break ends and a new order turns up, but a delisting looks the same at first. */
const mayPass = (error) => error instanceof errors.OrderNotFound || isClosed(error);
const status = () => exchange.publicGetExchangeInfo({ symbol: exchange.marketId(SYMBOL) }).then((info) => info.symbols[0].status, () => '');
/** After any other error, the request may have been executed. */
const wasRefused = (error) => /"code":-(1003|1021|2010)/.test(error.message);

/** Repeats a call with growing pauses. This is safe only if it does no harm when it is executed twice. */
export async function retry(call) {
  let deadline;
  for (let wait = 100; ; wait = Math.min(2 * wait, 30_000)) {
    try {
      return await call();
    } catch (error) {
      if (isClosed(error) && (await status()) === 'HALT') deadline = undefined; // A halt ends, however long it takes.
      if (!passes(error) && !(mayPass(error) && performance.now() < (deadline ??= performance.now() + PATIENCE))) throw error;
      await sleep(Math.max(wait, 1000 * (exchange.last_response_headers?.['Retry-After'] ?? 0)));
    }
  }
}

export function ignoreNotFound(error) {
  if (!(error instanceof errors.OrderNotFound)) throw error;
}

/** What is left of a buy at the market, whose fee is paid in the coin. */
export const afterFee = (bought) => bought * (1 - exchange.market(SYMBOL).taker);

export const lastPrice = async () => (await retry(() => exchange.fetchTrades(SYMBOL, undefined, 1)))[0].price;
export const free = async (asset) => (await retry(() => exchange.fetchBalance())).free[asset] ?? 0;

/** The venue has accepted this order, so we do not believe that it does not exist. */
export const refresh = (order) => retry(() => exchange.fetchOrder(order.id, SYMBOL));

/** Pending while a stream of reports is broken. An order waits for it, or its reports would be lost. */
let subscribed;

/** Looks for an order that may have been sent. It was not placed only if it is unknown when it can no longer turn up. */
export async function find(clientOrderId) {
  const certain = performance.now() + WINDOW + LAG;
  for (;;) {
    const isLast = performance.now() > certain;
    const order = await retry(() => exchange.fetchOrder(undefined, SYMBOL, { clientOrderId }).catch(ignoreNotFound));
    if (order || isLast) return order;
    await sleep(500);
  }
}

/** Places an order exactly once. Its id alone would not do, because the venue takes the id of a filled order again. */
export function place(side, amount, price, clientOrderId = randomUUID(), params = {}) {
  let inDoubt = false;
  return retry(async () => {
    const found = inDoubt && (await find(clientOrderId));
    if (found) return found;
    await subscribed;
    try {
      return await exchange.createOrder(SYMBOL, price ? 'limit' : 'market', side, amount, price, { ...params, clientOrderId });
    } catch (error) {
      inDoubt = !wasRefused(error);
      throw error;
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

// If ccxt cannot connect, it also rejects a promise that nobody waits for, which would end Node.js.
process.on('unhandledRejection', (error) => {
  if (!passes(error)) throw error;
});

await retry(() => exchange.loadMarkets(true));
