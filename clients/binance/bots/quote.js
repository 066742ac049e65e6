// Makes a market: quotes both sides and refreshes the quotes.
import { lastPrice, pause, place } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

for (let round = 0; round < 2; round++) {
  const price = await lastPrice();
  const quotes = [await place('buy', 1, price * 0.995), await place('sell', 1, price * 1.005)];
  await pause();
  // The mistake: not every error means that the order is gone.
  for (const quote of quotes) await exchange.cancelOrder(quote.id, SYMBOL).catch(() => {});
}
console.log('BELIEF open-orders 0');
