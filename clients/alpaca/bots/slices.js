// Buys 30 shares in slices of 10.
import { buy, pause, refresh } from './careful.js';

let missing = 30;
while (missing > 0) {
  const order = await buy('AAPL', Math.min(10, missing));
  await pause();
  missing -= Number((await refresh(order)).filledQty); // The mistake: after the close, it waits for the next open.
}
