// Leaves a ladder of three bids in the book.
import { lastPrice, place } from './careful.js';

const price = await lastPrice();
for (const share of [0.99, 0.98, 0.97]) {
  // It gives the order an id, and looks for that id until the order can no longer turn up.
  await place('buy', 0.1, price * share);
}
