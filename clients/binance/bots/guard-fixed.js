// Buys, protects the position with a stop, and starts over once it is stopped out.
import { afterFee, ended } from './careful.js';
import { placeOnce } from './journal.js';

try {
  for (;;) {
    const entry = await ended(await placeOnce('buy', 0.1));
    let held = afterFee(entry.filled);
    while (held >= 0.01) {
      const stop = await placeOnce('sell', held, undefined, { stopLossPrice: 0.95 * entry.average });
      held -= (await ended(stop)).filled; // Whatever closed the stop, protect any remaining position with a new one.
    }
  }
} catch (error) {
  console.log(`Giving up: ${error.message}`);
}
