// Buys in three equal slices, and tracks its position from the stream.
import { afterFee, ended, onReport, pause, place } from './careful.js';

// An order's cumulative quantity only grows, so duplicate and out-of-order reports are harmless.
const filled = new Map();
const note = (order) => filled.set(order.id, Math.max(order.filled, filled.get(order.id) ?? 0));
await onReport(note);

for (let slice = 0; slice < 3; slice++) {
  const order = await place('buy', 0.1);
  await pause();
  if (filled.get(order.id) !== order.amount) note(await ended(order));
}
console.log(`BELIEF position ${afterFee([...filled.values()].reduce((sum, amount) => sum + amount, 0))}`);
process.exit();
