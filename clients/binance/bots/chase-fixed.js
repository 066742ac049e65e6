// Buys 1: bids below the market twice, then buys the remainder at market.
import { cancel, lastPrice, pause, place } from './careful.js';

const price = await lastPrice();
let missing = 1;
for (const share of [0.995, 0.997]) {
  if (missing < 0.01) break;
  const order = await place('buy', missing, price * share);
  await pause();
  const { filled } = await cancel(order);
  missing -= filled; // The filled quantity is final only once the order is closed.
}
if (missing >= 0.01) await place('buy', missing);
