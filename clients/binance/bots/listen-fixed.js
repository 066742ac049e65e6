// Buys a slice at each of the next three ticker updates.
import { setTimeout as sleep } from 'node:timers/promises';
import { place, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

for (let slices = 0; slices < 3; ) {
  const update = retry(() => exchange.watchTicker(SYMBOL));
  // The watchdog: a connection can die without closing.
  if (await Promise.race([update, sleep(5000)])) {
    await place('buy', 0.1);
    slices++;
  } else {
    update.catch(() => {});
    await exchange.close();
  }
}
process.exit();
