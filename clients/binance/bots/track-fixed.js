// Bids on two levels for a moment, and logs the level of each fill.
import { cancel, lastPrice, onReport, pause, place } from './careful.js';

const levels = new Map();
await onReport((order, traded) => traded && console.log(`${traded} at ${levels.get(order.clientOrderId).share}`));

const price = await lastPrice();
for (const share of [0.997, 0.995]) {
  const id = crypto.randomUUID();
  levels.set(id, { share }); // We know the order by our own id before the venue does.
  const order = await place('buy', 1, price * share, id);
  await pause();
  await cancel(order);
}
process.exit();
