// The unmodified Alpaca SDK with its default URLs, plus fault-tolerant helpers that the bots share.
import { randomUUID } from 'node:crypto';
import { Alpaca } from '@alpacahq/alpaca-trade-api';

const { BOURSE_KEY, BOURSE_SECRET } = process.env;
if (!BOURSE_KEY) throw new Error('Start this bot with: ./bourse crashtest -- node BOT');

const alpaca = new Alpaca({ keyId: BOURSE_KEY, secret: BOURSE_SECRET });
const { orders } = alpaca.trading;
const ENDED = ['filled', 'canceled', 'expired', 'rejected'];

export const pause = (millis = 400) => new Promise((resolve) => setTimeout(resolve, millis));

// No response, a server error, an order that is not visible yet, or a trading halt.
const passes = ({ status, message }) => !status || status >= 500 || [404, 429].includes(status) || /halt/.test(message);

async function patiently(call) {
  for (let millis = 200; ; millis = Math.min(2 * millis, 2000)) {
    try {
      return await call();
    } catch (error) {
      if (!passes(error)) throw error;
      await pause(millis);
    }
  }
}

export const lastPrice = (symbol) => patiently(() => alpaca.marketData.getLatestPrice(symbol));
export const refresh = ({ clientOrderId }) => patiently(() => orders.getOrderByClientOrderId({ clientOrderId }));

// Alpaca accepts each client order ID only once, so it is safe to retry until the order is confirmed.
export async function place(terms) {
  const order = { type: 'market', clientOrderId: randomUUID(), ...terms };
  try {
    return await patiently(() => orders.submit(order));
  } catch (error) {
    if (/must be unique/.test(error.message)) return refresh(order);
    throw error;
  }
}

export const buy = (symbol, qty) => place({ symbol, qty, side: 'buy' });
export const sell = (symbol, qty) => place({ symbol, qty, side: 'sell' });

export async function ended(order) {
  while (!ENDED.includes(order.status)) {
    await pause();
    order = await refresh(order);
  }
  return order;
}

// Returns the order's final state. Status 422 means that the order is closed or a cancel is already pending.
export async function cancel(order) {
  await patiently(() => orders.deleteOrderByOrderID({ orderId: order.id })).catch((error) => {
    if (error.status !== 422) throw error;
  });
  const { replacedBy } = await refresh(order); // A split replaces an open order.
  if (replacedBy) return cancel(await patiently(() => orders.getOrderByOrderID({ orderId: replacedBy })));
  return ended(order);
}
