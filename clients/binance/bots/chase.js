// Buys 1: bids twice below the market, and then takes what is missing.
import { cancel, lastPrice, pause, place, refresh } from './careful.js';

const price = await lastPrice();
let missing = 1;
for (const share of [0.995, 0.997]) {
  if (missing < 0.01) break;
  const order = await place('buy', missing, price * share);
  await pause();
  const { filled } = await refresh(order);
  await cancel(order);
  missing -= filled; // The mistake: more can trade while the cancel is on its way.
}
if (missing >= 0.01) await place('buy', missing);
