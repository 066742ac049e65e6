// Buys 10 shares, briefly protects them with a stop, then sells them.
import { buy, cancel, ended, lastPrice, pause, place, sell } from './careful.js';

const symbol = 'IBM';
const filled = (order) => Number(order.filledQty);

let held = filled(await ended(await buy(symbol, 10)));
if (held > 0) {
  const stopPrice = (0.95 * (await lastPrice(symbol))).toFixed(2);
  const stop = await place({ symbol, side: 'sell', qty: held, type: 'stop', stopPrice });
  await pause();
  held -= filled(await cancel(stop)); // The shares stay reserved until the stop is closed.
}
while (held > 0) held -= filled(await ended(await sell(symbol, held)));
process.exit(); // After a cancel, an SDK timer would keep Node.js running.
