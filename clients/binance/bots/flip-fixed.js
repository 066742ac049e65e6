// Buys, then sells with an immediate-or-cancel order to limit slippage.
import { afterFee, lastPrice, pause, place } from './careful.js';

let held = afterFee((await place('buy', 0.1)).filled);
while (held >= 0.01) {
  await pause();
  const sale = await place('sell', held, 0.998 * (await lastPrice()), undefined, { timeInForce: 'IOC' });
  held -= sale.filled; // The remainder expired.
}
