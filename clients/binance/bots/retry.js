// Leaves a ladder of three bids in the book.
import { lastPrice, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

const price = await lastPrice();
for (const share of [0.99, 0.98, 0.97]) {
  // The mistake: an order that has timed out may be in the book.
  await retry(() => exchange.createOrder(SYMBOL, 'limit', 'buy', 0.1, price * share));
}
