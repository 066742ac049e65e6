// Buys 10 shares, briefly protects them with a stop, then sells them.
import { Alpaca } from '@alpacahq/alpaca-trade-api';
import { buy, cancel, ended, lastPrice, pause, place, sell } from './careful.js';

const { orders } = new Alpaca({ keyId: process.env.BOURSE_KEY, secret: process.env.BOURSE_SECRET }).trading;
const symbol = 'IBM';
const filled = (order) => Number(order.filledQty);

let held = filled(await ended(await buy(symbol, 10)));
if (held > 0) {
  const stopPrice = (0.95 * (await lastPrice(symbol))).toFixed(2);
  const stop = await place({ symbol, side: 'sell', qty: held, type: 'stop', stopPrice });
  await pause();
  // The mistake: a successful response only means that the cancel was requested.
  await orders.deleteOrderByOrderID({ orderId: stop.id }).catch(async () => (held -= filled(await cancel(stop))));
}
while (held > 0) held -= filled(await ended(await sell(symbol, held)));
process.exit(); // After a cancel, an SDK timer would keep Node.js running.
