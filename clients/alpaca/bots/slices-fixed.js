// Buys 30 shares in slices of 10.
import { buy, ended } from './careful.js';

let missing = 30;
while (missing > 0) {
  const order = await buy('AAPL', Math.min(10, missing));
  missing -= Number((await ended(order)).filledQty); // An order can still fill until it reaches a final state.
}
