// Bids on two levels for a moment, and logs the level of each fill.
import { cancel, lastPrice, onReport, pause, place } from './careful.js';

const levels = new Map();
await onReport((order, traded) => traded && console.log(`${traded} at ${levels.get(order.id).share}`));

const price = await lastPrice();
for (const share of [0.997, 0.995]) {
  const order = await place('buy', 1, price * share);
  levels.set(order.id, { share }); // The mistake: a fill can arrive before the response with this ID.
  await pause();
  await cancel(order);
}
process.exit();
