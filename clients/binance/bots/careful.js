// Helpers that query, place and cancel orders safely under every fault. Each buggy bot bypasses them in one place.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { errors, exchange, SYMBOL } from './venue.js';

// In milliseconds: how long a request is valid, how far queries may lag, and how long rejections may last.
const WINDOW = 2000;
const LAG = 3000;
const PATIENCE = 10_000;
exchange.options.recvWindow = WINDOW;

export const pause = () => sleep(100);
export const isOpen = (order) => order.status === 'open';

/** Timeouts, rate limits, maintenance and clock skew are transient. */
const passes = (error) => error instanceof errors.OperationFailed;
const isClosed = (error) => /Market is closed/.test(error.message);
/** A trading break or a lagging query is transient, but a delisting looks the same at first. */
const mayPass = (error) => error instanceof errors.OrderNotFound || isClosed(error);
const status = () => exchange.publicGetExchangeInfo({ symbol: exchange.marketId(SYMBOL) }).then((info) => info.symbols[0].status, () => '');
/** After any other error, the request may have been executed. */
const wasRefused = (error) => /"code":-(1003|1021|2010)/.test(error.message);

/** Retries a request with backoff. Use it only for idempotent requests. */
export async function retry(call) {
  let deadline;
  for (let wait = 100; ; wait = Math.min(2 * wait, 30_000)) {
    try {
      return await call();
    } catch (error) {
      if (isClosed(error) && (await status()) === 'HALT') deadline = undefined; // Always wait out a halt.
      if (!passes(error) && !(mayPass(error) && performance.now() < (deadline ??= performance.now() + PATIENCE))) throw error;
      await sleep(Math.max(wait, 1000 * (exchange.last_response_headers?.['Retry-After'] ?? 0)));
    }
  }
}

export function ignoreNotFound(error) {
  if (!(error instanceof errors.OrderNotFound)) throw error;
}

/** The quantity that a market buy yields after its fee, which is paid in the base asset. */
export const afterFee = (bought) => bought * (1 - exchange.market(SYMBOL).taker);

export const lastPrice = async () => (await retry(() => exchange.fetchTrades(SYMBOL, undefined, 1)))[0].price;
export const free = async (asset) => (await retry(() => exchange.fetchBalance())).free[asset] ?? 0;

/** The venue has accepted this order, so "order does not exist" is treated as transient. */
export const refresh = (order) => retry(() => exchange.fetchOrder(order.id, SYMBOL));

/** Pending while the execution report stream is down. New orders wait for it, so that no report is lost. */
let subscribed;

/** Looks up an order with an unknown outcome. It counts as not placed only once it is too late for it to appear. */
export async function find(clientOrderId) {
  const certain = performance.now() + WINDOW + LAG;
  for (;;) {
    const isLast = performance.now() > certain;
    const order = await retry(() => exchange.fetchOrder(undefined, SYMBOL, { clientOrderId }).catch(ignoreNotFound));
    if (order || isLast) return order;
    await sleep(500);
  }
}

/** Places an order exactly once. A client order ID is not enough, because a filled order's ID can be reused. */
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

/** Polls until an order reaches a final state, which cannot be stale. */
export async function ended(order) {
  while (isOpen((order = await refresh(order)))) await pause();
  return order;
}

/** Cancels an order and returns its final state, including the quantity that filled before the cancel. */
export async function cancel(order) {
  return (await retry(() => exchange.cancelOrder(order.id, SYMBOL).catch(ignoreNotFound))) ?? ended(order);
}

/** Forwards execution reports as they arrive, and reconnects when the stream drops. */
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

// A failed connection also causes an unhandled rejection in ccxt, which would crash Node.js.
process.on('unhandledRejection', (error) => {
  if (!passes(error)) throw error;
});

await retry(() => exchange.loadMarkets(true));
