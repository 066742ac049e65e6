// Adds 1 ETH to its balance with a bid that it renews a few times.
import { cancel, free, lastPrice, pause, place } from './careful.js';

const target = (await free('ETH')) + 1;
let bid;
for (let round = 0; round < 3; round++) {
  if (bid) await cancel(bid);
  const missing = target - (await free('ETH')); // The balance is final only after the cancel.
  bid = missing >= 0.01 && (await place('buy', missing, 0.995 * (await lastPrice())));
  await pause();
}
if (bid) await cancel(bid);
