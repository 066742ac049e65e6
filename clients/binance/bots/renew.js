// Keeps one bid below the market, and refreshes it until the bot is stopped.
import { setTimeout as sleep } from 'node:timers/promises';
import { cancel, lastPrice, pause, place, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

const isOurs = (order) => order.clientOrderId.startsWith('renew-');

try {
  for (; ; await pause()) {
    const open = await retry(() => exchange.fetchOpenOrders(SYMBOL));
    for (const leftOver of open.filter(isOurs)) await cancel(leftOver);
    if (open.length > 0) continue; // The mistake: it also waits for orders that it did not place, which never close.
    const bid = await place('buy', 0.1, 0.99 * (await lastPrice()), `renew-${Date.now()}`);
    await sleep(500);
    await cancel(bid);
  }
} catch (error) {
  console.log(`Giving up: ${error.message}`);
}
