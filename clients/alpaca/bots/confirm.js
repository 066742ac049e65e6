// Buys a fraction of a share, and reports the outcome.
import { buy, pause, refresh } from './careful.js';

let order = await buy('SPY', 0.173611);
// The mistake: an accepted order can still be rejected.
while (!['filled', 'canceled', 'expired'].includes(order.status)) {
  await pause();
  order = await refresh(order);
}
console.log(order.status, order.filledQty);
