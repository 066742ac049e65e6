// Buys a slice at each of the next three ticker updates.
import { place, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

for (let slices = 0; slices < 3; slices++) {
  await retry(() => exchange.watchTicker(SYMBOL)); // The bug: a connection can die without closing.
  await place('buy', 0.1);
}
process.exit();
