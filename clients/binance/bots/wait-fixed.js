// Buys, waits for the order to close, then sells the filled quantity.
import { afterFee, isOpen, onReport, pause, place, refresh } from './careful.js';

const done = new Map();
const note = (order) => isOpen(order) || done.set(order.id, order);
await onReport(note);

const order = await place('buy', 0.01);
while (!done.has(order.id)) {
  await pause();
  if (!done.has(order.id)) note(await refresh(order)); // Fall back to polling if the stream is silent.
}
const { filled } = done.get(order.id);
if (filled > 0) await place('sell', afterFee(filled));
process.exit();
