// Buys 1: bids below the market twice, then buys the remainder at market.
import { cancel, lastPrice, pause, place, refresh } from './careful.js';

const price = await lastPrice();
let missing = 1;
for (const share of [0.995, 0.997]) {
  if (missing < 0.01) break;
  const order = await place('buy', missing, price * share);
  await pause();
  const { filled } = await refresh(order);
  await cancel(order);
  missing -= filled; // The mistake: more can fill while the cancel is in flight.
}
if (missing >= 0.01) await place('buy', missing);
