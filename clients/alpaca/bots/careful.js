// Unchanged SDK of Alpaca, with its own addresses, and the few calls that the bots need done with care.
import { randomUUID } from 'node:crypto';
import { Alpaca } from '@alpacahq/alpaca-trade-api';

const { BOURSE_KEY, BOURSE_SECRET } = process.env;
if (!BOURSE_KEY) throw new Error('Start this bot with: ./bourse crashtest -- node BOT');

const { orders } = new Alpaca({ keyId: BOURSE_KEY, secret: BOURSE_SECRET }).trading;
const ENDED = ['filled', 'canceled', 'expired', 'rejected'];

export const pause = (millis = 400) => new Promise((resolve) => setTimeout(resolve, millis));

// No answer, trouble at the broker, an order that it does not know yet, or a halt.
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

export const refresh = ({ clientOrderId }) => patiently(() => orders.getOrderByClientOrderId({ clientOrderId }));

// Alpaca takes a client order id only once, so an order can be repeated until it is known to exist.
export async function buy(symbol, qty) {
  const order = { symbol, qty, side: 'buy', clientOrderId: randomUUID() };
  try {
    return await patiently(() => orders.market(order));
  } catch (error) {
    if (/must be unique/.test(error.message)) return refresh(order);
    throw error;
  }
}

export async function ended(order) {
  while (!ENDED.includes(order.status)) {
    await pause();
    order = await refresh(order);
  }
  return order;
}
