// Buys, protects the position with a stop, and starts over once it is stopped out.
import { afterFee, ended, pause, refresh } from './careful.js';
import { placeOnce } from './journal.js';

try {
  for (;;) {
    const entry = await ended(await placeOnce('buy', 0.1));
    let held = afterFee(entry.filled);
    while (held >= 0.01) {
      const stop = await placeOnce('sell', held, undefined, { stopLossPrice: 0.95 * entry.average });
      // The mistake: a stop can also close without a fill, if a person or the venue cancels it.
      while ((await refresh(stop)).status !== 'closed') await pause();
      held = 0;
    }
  }
} catch (error) {
  console.log(`Giving up: ${error.message}`);
}
