// Buys 10: bids twice below the market, and then takes what is missing.
import { cancel, lastPrice, pause, place } from './careful.js';

const price = await lastPrice();
let missing = 10;
for (const share of [0.995, 0.997]) {
  if (missing < 0.01) break;
  const order = await place('buy', missing, price * share);
  await pause();
  await cancel(order);
  missing -= order.filled; // The mistake: this is what had traded before the cancel.
}
if (missing >= 0.01) await place('buy', missing);
