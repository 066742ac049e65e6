// Buys 1: bids twice below the market, and then takes what is missing.
import { cancel, lastPrice, pause, place } from './careful.js';

const price = await lastPrice();
let missing = 1;
for (const share of [0.995, 0.997]) {
  if (missing < 0.01) break;
  const order = await place('buy', missing, price * share);
  await pause();
  const { filled } = await cancel(order);
  missing -= filled; // Only an order that has ended says how much has traded.
}
if (missing >= 0.01) await place('buy', missing);
