// Leaves a ladder of three bids in the book.
import { lastPrice, place } from './careful.js';

const price = await lastPrice();
for (const share of [0.99, 0.98, 0.97]) {
  // Assigns a client order ID, and polls for it until it is too late for the order to appear.
  await place('buy', 0.1, price * share);
}
