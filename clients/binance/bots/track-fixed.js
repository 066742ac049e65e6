// Bids on two levels for a moment, and logs the level of each fill.
import { cancel, lastPrice, onReport, pause, place } from './careful.js';

const levels = new Map();
await onReport((order, traded) => traded && console.log(`${traded} at ${levels.get(order.clientOrderId).share}`));

const price = await lastPrice();
for (const share of [0.997, 0.995]) {
  const id = crypto.randomUUID();
  levels.set(id, { share }); // Track the order by its client order ID, which is known before it is sent.
  const order = await place('buy', 1, price * share, id);
  await pause();
  await cancel(order);
}
process.exit();
