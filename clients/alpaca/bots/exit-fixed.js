// Buys 10 shares, holds them under a stop for a moment, and sells them.
import { buy, cancel, ended, lastPrice, pause, place, sell } from './careful.js';

const symbol = 'IBM';
const filled = (order) => Number(order.filledQty);

let held = filled(await ended(await buy(symbol, 10)));
if (held > 0) {
  const stopPrice = (0.95 * (await lastPrice(symbol))).toFixed(2);
  const stop = await place({ symbol, side: 'sell', qty: held, type: 'stop', stopPrice });
  await pause();
  held -= filled(await cancel(stop)); // The stop holds its shares until it has ended.
}
while (held > 0) held -= filled(await ended(await sell(symbol, held)));
process.exit(); // After a cancel, a timer of the SDK would keep Node.js running.
