// Makes a market: quotes both sides and refreshes the quotes.
import { cancel, lastPrice, pause, place } from './careful.js';

for (let round = 0; round < 2; round++) {
  const price = await lastPrice();
  const quotes = [await place('buy', 1, price * 0.995), await place('sell', 1, price * 1.005)];
  await pause();
  // Keep tracking an order until the venue confirms that it is closed.
  for (const quote of quotes) await cancel(quote);
}
console.log('BELIEF open-orders 0');
